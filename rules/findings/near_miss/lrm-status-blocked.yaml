id: lrm-status-blocked
class: near_miss
check: "Failed LRM status updates"
component: ha
title: "The LRM[[ on {node}]] could not write its status"
summary: "The LRM[[ on {node}]] reported[[ at {block.at}]] that it could not write its status to /etc/pve. The same fault can block the renewal of the HA lock."
headline:
  subject: "The HA LRM[[ on {node}]]"
  says: "could not write its status"
criticality: medium
severity_reason: "the same fault can block the HA lock and lead to fencing"
confidence: 0.8
course: event
per: node
merge: 2m
find:
  - {as: block, event: lrm_status_write_failed, on: same}
  - {as: alive, absence: {any: [{state: node.ended, where: {manner: [unclean, clean]}, on: same, between: [block.at - 30s, block.at + 3m]}, {event: [watchdog_expired, watchdog_client_died], on: same, between: [block.at - 1m, block.at + 3m]}, {event: [ha_daemon_stopping, node_shutdown_requested, clean_reboot_requested, clean_poweroff_requested, pmxcfs_stopping], on: same, between: [block.at - 2m, block.at + 30s]}]}, coverage: best_effort}
  - {as: inquorate, state: node.inquorate, on: same, between: [block.at - 5s, block.at + 5s], optional: true}
causes:
  - {name: network, cause: network, prior: 0.0, for: [{weight: 2.3, because: "the node had corosync or NIC errors around that time", state: node.network_trouble, where: {explained_by: ""}, on: same, between: [block.at - 2m, block.at + 30s]}], asks_for: node_log, decided_by: "the corosync log for the preceding minutes"}
  - {name: storage-stall, cause: storage_stall, prior: 0.0, for: [{weight: 2.5, because: "the kernel reported hung tasks or storage errors at about that time", event: [hung_task, disk_io_error, zfs_pool_suspended], on: same, between: [block.at - 5m, block.at + 30s]}], asks_for: node_log, decided_by: "the kernel log for the preceding minutes"}
  - {name: unknown, cause: unknown, prior: 0.3, asks_for: node_log, decided_by: "the journal of pve-cluster and corosync for the preceding five minutes"}
diagnose:
  - text: "Review the pmxcfs, corosync and LRM messages from the time when the LRM could not write its status"
    where: {inquorate.fields.closed_by: ""}
    on: "{node}"
    command: "journalctl -u pve-cluster -u corosync -u pve-ha-lrm --since {block.at} --no-pager | head -n 200"
avoid: []
fix: []
prevent:
  - text: "Check quorum, the corosync links and the root disk of {node}, and fix the one that blocked the write"
why: |
  The LRM writes its status in every loop, about every 10 s. A failed write can be an early sign of a fault that leads
  to fencing.
not_to_confuse:
  - "Failed writes while the node is shutting down."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: permission denied while the node has no quorum
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: unable to write lrm status file - unable to open file '/etc/pve/nodes/alpha/lrm_status.tmp.1900' - Permission denied
        Mar 14 02:13:30 alpha pmxcfs[1411]: [status] notice: node has quorum
        Mar 14 02:13:35 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the node is being rebooted
    lines:
      alpha: |
        Mar 14 02:13:20 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:13:21 alpha pmxcfs[1411]: [main] notice: teardown filesystem
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: unable to write lrm status file - unable to open file '/etc/pve/nodes/alpha/lrm_status.tmp.1900' - Permission denied
        Mar 14 02:13:30 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:16:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    expect: {fires: false}
  - name: no HA line
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
