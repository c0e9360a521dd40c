id: pmxcfs-not-running
class: service_failure
title: "pmxcfs (/etc/pve) was not running[[ on {node}]]"
summary: "At least one process[[ on {node}]] could not connect to pmxcfs (/etc/pve)[[, as logged at {trouble.start}]]: “{trouble.quote}”."
check: "Unexplained connection errors to pmxcfs"
impact: {interrupts: cluster}
course: outage
headline:
  subject: "pmxcfs (/etc/pve)[[ on {node}]]"
  says: "was not running"
  since: "has not been running"
  now: "is not running"
  consequence: "Guests on a node cannot be managed without /etc/pve."
  reason: "pmxcfs[[ on {elsewhere}]] was not running"
criticality: high
severity_reason: "guests cannot be managed without /etc/pve"
criticality_when:
  - {to: catastrophic, because: "the HA watchdog was armed, and HA needs pmxcfs to renew its lock", when: {state: ha.armed, on: same, between: [trouble.start, trouble.start]}}
confidence: 0.85
per: node
merge: 2m
find:
  - as: trouble
    any:
      - {state: service.blocked, where: {unit: pve-cluster, how: refused}, on: same}
      - {event: [pmxcfs_not_mounted, etc_pve_transport_endpoint], on: same}
  - as: alive
    absence: {any: [{state: service.stopped, on: same, between: [trouble.start, trouble.start]}, {state: service.down, where: {unit: pve-cluster}, on: same, between: [trouble.start - 1m, trouble.end + 1m]}, {event: [boot_started, pmxcfs_started, pmxcfs_stopping], on: same, between: [trouble.start - 30s, trouble.end + 30s]}]}
    coverage: best_effort
causes:
  - name: full
    cause: configuration
    prior: 0.0
    for:
      - {weight: 3.0, because: "pmxcfs could not start", event: pmxcfs_start_failed, on: same}
    decided_by: "the output of `systemctl status pve-cluster`, the host name in /etc/hosts and the free space on /var"
  - {name: crash, cause: daemon_crash, prior: 0.3, decided_by: "the output of `coredumpctl list pmxcfs`"}
  - name: disk-full
    cause: disk_full
    prior: -1.0
    for:
      - {weight: 4.5, because: "a file system of the node was full at some point", state: filesystem.full, on: same}
    decided_by: "the output of `df -h` and `df -i`"
diagnose:
  - text: "Check the journal of pve-cluster on {node} for the reason that pmxcfs ended"
    on: "{node}"
    command: "journalctl -u pve-cluster[[ --until {trouble.end}]] -r -n 100 | tac"
avoid: []
fix: []
why: |
  pmxcfs provides the configuration in /etc/pve. Without it, the web interface does not work, guests cannot be started,
  and HA cannot renew its lock.
not_to_confuse:
  - "The first seconds of a boot, or a restart during an upgrade."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: refused for a minute
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused
        Mar 14 02:13:17 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused
        Mar 14 02:13:27 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused
        Mar 14 02:13:37 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: only the HA services report it
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: could not read manager status: Connection refused
        Mar 14 02:13:17 alpha pve-ha-lrm[1962]: updating service status from manager failed: Connection refused
    expect: {fires: {nodes: [alpha]}}
  - name: nothing is mounted there
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: unable to open file '/etc/pve/storage.cfg' - Transport endpoint is not connected
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: for a second, as it was restarted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused
        Mar 14 02:13:07 alpha pvestatd[1820]: ipcc_send_rec[2] failed: Connection refused
        Mar 14 02:13:07 alpha pvestatd[1820]: ipcc_send_rec[3] failed: Connection refused
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
