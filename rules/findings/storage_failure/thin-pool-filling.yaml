id: thin-pool-filling
class: storage_failure
title: "LVM thin pool {fill.fields.pool}[[ on {node}]] was nearly full"
summary: "LVM reported[[ at {fill.start}]] that thin pool {fill.fields.pool}[[ on {node}]] was using {fill.fields.percent}% of its {fill.fields.what} space."
course: fault
headline:
  subject: "LVM thin pool {fill.fields.pool}[[ on {node}]]"
  says: "was nearly full ({fill.fields.what} {fill.fields.percent}%)"
  since: "has been nearly full ({fill.fields.what} {fill.fields.percent}%)"
  now: "is nearly full ({fill.fields.what} {fill.fields.percent}%)"
  reason: "thin pool {fill.fields.pool}[[ on {elsewhere}]] was nearly full"
check: "Thin pool usage warnings of 90% or more"
component: lvm
criticality: medium
severity_reason: "writes that need new blocks hang or fail once the pool is full"
confidence: 0.95
per: node
merge: 1d
find:
  - {as: fill, event: storage.thin_filling, where: {percent: {above: 89}}, pick: last, on: same}
  - {as: room, absence: {state: storage.offline, where: {kind: lvmthin}, on: same}, coverage: best_effort}
diagnose:
  - text: "Check the data and metadata usage of the pool and the free space in the volume group"
    on: "{node}"
    command: "lvs -a -o+data_percent,metadata_percent; vgs"
avoid:
  - text: "Do not create snapshots or restore guests on this pool"
fix:
  - text: "Remove old snapshots and unused disks, run `fstrim` inside the guests, or extend the pool with `lvextend`"
    caution: "A volume that no guest lists can be the only copy of its data, as after a failed restore or a failover."
    aim: prevent
why: |
  When a thin pool fills up, writes that need new blocks hang or fail for all guests on it.
not_to_confuse:
  - "Warnings at 80% or 85% usage, at which many pools run for months."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_lvm
examples:
  - name: ninety-five per cent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha dmeventd[518]: WARNING: Thin pool vg1-data-tpool data is now 95.02% full.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: eighty per cent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha dmeventd[518]: WARNING: Thin pool vg1-data-tpool data is now 80.01% full.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
