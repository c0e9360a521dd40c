id: ordering-cycle
class: service_failure
title: "systemd[[ on {node}]] skipped {cycle.fields.unit} because of an ordering cycle"
summary: "systemd[[ on {node}]] dropped the start of {cycle.fields.unit}[[ at {cycle.start}]] to break an ordering cycle[[ involving {cycle.fields.first}]]."
check: "Units skipped because of systemd ordering cycles"
course: fault
headline:
  subject: "{cycle.fields.unit}[[ on {node}]]"
  says: "was skipped"
  since: "has been at risk of being skipped"
  now: "can be skipped at boot"
  because: "systemd found an ordering cycle"
  reason: "systemd[[ on {elsewhere}]] skipped {cycle.fields.unit} in an ordering cycle"
criticality: medium
severity_reason: "an ordering cycle can make systemd skip a unit at every boot"
criticality_when:
  - {to: high, because: "systemd skipped a unit that storage, networking, cluster services or guests depend on", when: {event: service.ordering_cycle, where: {unit: [dbus.socket, dbus.service, zfs-mount.service, zfs-import-cache.service, zfs-import-scan.service, local-fs.target, remote-fs.target, networking.service, network.target, network-online.target, pve-cluster.service, corosync.service, lvm2-monitor.service, pve-storage.target, pve-guests.service]}, on: same, between: [cycle.start, cycle.end]}}
confidence: 0.95
per: node
merge: {within: 2m, subjects: any}
find:
  - {as: cycle, event: service.ordering_cycle, where: {job: start}, on: same}
diagnose:
  - text: "List the units in the ordering cycle and the local changes to unit files"
    on: "{node}"
    command: "journalctl --since {cycle.start} --no-pager | grep -E 'ordering cycle|Found dependency' | head; systemd-delta --type=extended,overridden"
avoid: []
fix:
  - text: "Remove the dependency that closes the cycle (often a network mount in /etc/fstab), then start the skipped unit"
    aim: restore
    on: "{node}"
    command: "systemctl daemon-reload && systemctl start {cycle.fields.unit}"
    while: lasting
why: |
  systemd breaks an ordering cycle by skipping one of its units, and it can choose a different one at each boot. A node
  can then appear healthy although a pool, mount or service is missing.
not_to_confuse:
  - "A unit that is skipped because its condition is not met."
references:
  - https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html
examples:
  - name: a pool is not mounted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:00:05 alpha systemd[1]: local-fs.target: Found ordering cycle on zfs-mount.service/start
        Mar 14 02:00:05 alpha systemd[1]: local-fs.target: Found dependency on network-online.target/start
        Mar 14 02:00:05 alpha systemd[1]: local-fs.target: Job zfs-mount.service/start deleted to break ordering cycle starting with local-fs.target/start
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: the web interface is unavailable, and the log omits the first unit of the cycle
    lines:
      alpha: |
        Mar 14 02:00:05 alpha systemd[1]: ceph-mds@alpha.service: Found ordering cycle on pve-cluster.service/start
        Mar 14 02:00:05 alpha systemd[1]: ceph-mds@alpha.service: Job pve-cluster.service/start deleted to break ordering cycle
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: a unit is skipped
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:00:05 alpha systemd[1]: Condition check resulted in Corosync Cluster Engine being skipped.
        Mar 14 02:10:00 alpha pvestatd[1820]: starting server
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
