id: report-commands-hang
class: service_failure
title: "`{failure.fields.command}` timed out[[ on {node}]]"
summary: "`{failure.fields.command}` timed out while the system report[[ of {node}]] was generated[[ at {failure.start}]]."
check: "Timeouts of status commands in the system report"
course: fault
headline:
  subject: "`{failure.fields.command}`[[ on {node}]]"
  says: "timed out"
  since: "has been timing out"
  now: "times out"
  consequence: "This usually indicates an unresponsive storage or cluster service."
criticality: medium
severity_reason: "a status command that hangs usually indicates an unresponsive storage or service"
confidence: 0.9
per: node
merge: 1m
find:
  - {as: failure, snapshot: report_failure, where: {command: [pvesm status, qm list, pct list, pvecm status, pvecm nodes, ha-manager status, zpool status, zpool list -v, zfs list, pvs, vgs, lvs, df --human -T, findmnt --ascii], error: {contains: got timeout}}, on: same}
causes:
  - name: storage
    cause: storage_stall
    prior: 0.0
    for:
      - {weight: 2.0, because: "a command that queries the storages timed out", snapshot: report_failure, where: {command: [pvesm status, zpool status, zpool list -v, zfs list, pvs, vgs, lvs, df --human -T, findmnt --ascii], error: {contains: got timeout}}, on: same}
    decided_by: "each storage with `pvesm status --storage <id>`"
  - name: cluster
    cause: daemon_crash
    prior: -0.3
    for:
      - {weight: 2.0, because: "a command that queries pmxcfs or corosync timed out", snapshot: report_failure, where: {command: [pvecm status, pvecm nodes, ha-manager status, qm list, pct list], error: {contains: got timeout}}, on: same}
    decided_by: "the output of `systemctl status pve-cluster corosync` and whether `ls /etc/pve` returns"
diagnose:
  - text: "List the processes that are blocked on I/O and the kernel function that each is waiting in"
    on: "{node}"
    command: "ps -eo pid,stat,wchan:32,comm | awk '$2 ~ /D/'"
    expect: "no output. `nfs_...` or `rpc_...` indicates a blocked NFS share, and `zio_...` or `txg_...` a blocked ZFS pool."
avoid: []
fix:
  - text: "Reconnect the storage or restart the service that the blocked processes are waiting for"
    aim: restore
why: |
  A storage or service that blocks a status command can also block pvestatd, backups and the web interface.
not_to_confuse:
  - "A command that failed immediately because it is not installed."
references:
  - https://pve.proxmox.com/pve-docs/pvereport.1.html
examples:
  - name: the storages do not answer
    files:
      alpha/report.txt: |

        ==== general system info ====

        # hostname
        alpha

        # date -R
        Sat, 14 Mar 2026 02:20:00 +0000

        ==== info about storage ====

        # pvesm status

        ERROR: command 'pvesm status' failed: got timeout

    expect: {fires: {nodes: [alpha], cause: storage_stall}}
  - name: it answers
    files:
      alpha/report.txt: |

        ==== general system info ====

        # hostname
        alpha

        # date -R
        Sat, 14 Mar 2026 02:20:00 +0000

        ==== info about storage ====

        # pvesm status
        Name             Type     Status           Total            Used       Available        %
        local             dir     active        98497780        12345678        81132476   12.53%

    expect: {fires: false}
  - name: no report
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
