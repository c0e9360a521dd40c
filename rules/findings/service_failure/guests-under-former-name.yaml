id: guests-under-former-name
class: service_failure
title: "{node} was renamed, but its guest configurations remain under the old name {renamed.fields.former}"
summary: "Node {renamed.fields.former} was renamed to {renamed.fields.actual}[[ and started under that name at {renamed.start}]]. It reads /etc/pve/nodes/{renamed.fields.actual}, but the configurations of {renamed.fields.guests} are still in /etc/pve/nodes/{renamed.fields.former}, so it cannot start these guests. The rename does not affect their disks."
check: "Guest configurations after a node rename"
course: fault
headline:
  subject: "{node}"
  says: "lost access to its guests"
  since: "has had no access to its guests"
  now: "has no access to its guests"
  because: "the configurations remain under its old hostname {renamed.fields.former}"
  lead: "The node was renamed to {renamed.fields.actual} and no longer reads /etc/pve/nodes/{renamed.fields.former}."
  reason: "node {renamed.fields.former} was renamed to {renamed.fields.actual}"
  weight: 20
impact: {effect: down, text: "Cannot be started"}
criticality: catastrophic
severity_reason: "the node cannot start the guests that are configured under its old name"
confidence: 0.97
per: node
guests: "{renamed.fields.sids}"
find:
  - {as: renamed, state: node.renamed, on: same}
diagnose:
  - text: "Check which node directory holds the configuration of {renamed.fields.guests}"
    on: "{node}"
    command: "ls /etc/pve/nodes/*/qemu-server /etc/pve/nodes/*/lxc"
    expect: "all configurations are under {renamed.fields.actual}. Guests that are listed under {renamed.fields.former} cannot be started."
avoid:
  - text: "Do not recreate these guests or delete their disks. The rename does not affect their data"
prevent:
  - text: "Replace the old name in /etc/hosts, storage.cfg (`nodes`), backup jobs and the HA configuration. Do not rename a node that is in a cluster"
why: |
  Proxmox VE stores the configuration of a node in a directory that is named after the host. A new host name takes
  effect at the next reboot, which can be long after the change.
not_to_confuse:
  - "Directories of nodes that were removed from the cluster."
references:
  - https://pve.proxmox.com/wiki/Renaming_a_PVE_node
examples:
  - name: renamed while it ran, and restarted later
    lines:
      alpha: |
        Mar 12 02:00:00 attic CRON[2101]: (root) CMD (true)
        Mar 12 02:05:00 attic pvestatd[1820]: status update time (7.123 seconds)
        Mar 12 02:13:07 alpha systemd-hostnamed[2967]: Changed static hostname to 'alpha'
        Mar 12 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:13:07 alpha systemd[1]: Reached target shutdown.target - System Shutdown.
        Mar 14 02:13:08 alpha systemd-journald[412]: Journal stopped
        Mar 14 02:14:07 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/attic/qemu-server/100.conf: "name: web\nmemory: 2048\nscsi0: local-lvm:vm-100-disk-0,size=8G\n"
    expect: {fires: {nodes: [alpha]}}
  - name: the configurations lie where they belong
    lines:
      alpha: |
        Mar 14 02:14:07 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:08 alpha systemd[1]: Set hostname to <alpha>.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nmemory: 2048\nscsi0: local-lvm:vm-100-disk-0,size=8G\n"
    expect: {fires: false}
  - name: a folder is left of a node that was removed
    lines:
      alpha: |
        Mar 14 02:14:07 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:08 alpha systemd[1]: Set hostname to <alpha>.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: "name: web\nmemory: 2048\nscsi0: local-lvm:vm-100-disk-0,size=8G\n"
    expect: {fires: false}
  - name: no configuration of a guest
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
