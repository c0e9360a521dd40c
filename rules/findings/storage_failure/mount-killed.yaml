id: mount-killed
class: storage_failure
title: "Stopping {kill.fields.unit} killed a storage mount[[ on {node}]]"
summary: "systemd killed {kill.fields.process}, the process that served a mounted file system[[ on {node}]][[, at {kill.start}]]. The process belonged to {kill.fields.unit}, which was being stopped."
course: fault
headline:
  subject: "A storage[[ on {node}]]"
  says: "lost its mount"
  since: "has had a broken mount"
  now: "has a broken mount"
  because: "stopping {kill.fields.unit} killed {kill.fields.process}"
  reason: "stopping {kill.fields.unit} killed a storage mount[[ on {elsewhere}]]"
check: "Storage mounts killed with a service"
criticality: high
severity_reason: "guests lose access to their disks when the process behind a mount is killed"
confidence: 0.93
per: node
merge: 1h
find:
  - {as: kill, event: storage.mount_killed, on: same}
  - {as: down, absence: {any: [{event: [node_shutdown_requested, node_reboot_requested, node_poweroff_requested, clean_reboot_requested, clean_poweroff_requested, clean_kexec_requested], on: same, between: [kill.start - 10m, kill.start + 5m]}, {state: node.ended, where: {manner: clean}, on: same, between: [kill.start - 10m, kill.start + 5m]}]}, coverage: best_effort}
diagnose:
  - text: "Check which storages are still mounted"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status; grep fuse /proc/mounts"
    expect: "every storage is `active`. A lost mount shows `inactive` or reports `Transport endpoint is not connected`."
avoid:
  - text: "Do not restart {kill.fields.unit} again while guests use the storage"
fix:
  - text: "Mount the storage outside of {kill.fields.unit} (from /etc/fstab or a separate mount unit), then start the guests that have disks on it"
    aim: restore
why: |
  Proxmox VE mounts a storage from the first process that needs it. If that process is a daemon, the FUSE process of the
  mount runs in the same systemd service and is killed when that service stops.
not_to_confuse:
  - "A node shutdown, during which all storages are unmounted."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: pvestatd is restarted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Killing process 40211 (glusterfs) with signal SIGKILL.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the daemon itself is killed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Killing process 1820 (pvestatd) with signal SIGKILL.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the node is rebooted on purpose
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:07 alpha systemd[1]: pvestatd.service: Killing process 40211 (glusterfs) with signal SIGKILL.
        Mar 14 02:12:20 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:12:21 alpha systemd-journald[301]: Journal stopped
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
