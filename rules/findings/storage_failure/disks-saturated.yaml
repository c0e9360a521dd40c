id: disks-saturated
class: storage_failure
title: "{node} was overloaded with disk I/O"
summary: "The metrics of {node} show an I/O overload[[ that began at about {burden.start}]], during which the node stalled or went down.[[ The I/O wait reached {burden.fields.iowait}%.]][[ The load was {burden.fields.load} on {burden.fields.cpus} CPUs.]][[ Disk {burden.fields.disk} was {burden.fields.busy}% busy and needed {burden.fields.latency_ms} ms per request.]]"
course: event
headline:
  says: "was overloaded with disk I/O[[ on {burden.fields.disk}]]"
  many: "were overloaded with disk I/O"
  reason: "the node[[ {elsewhere}]] was overloaded with disk I/O[[ on {burden.fields.disk}]]"
  lead: "[[Disk {burden.fields.disk} needed {burden.fields.latency_ms} ms per request. ]][[The I/O wait was {burden.fields.iowait}%, and the load was {burden.fields.load}.]]"
check: "Disk overload before a node failure"
criticality: medium
severity_reason: "cluster services that wait for a disk can miss their timeouts"
confidence: 0.9
per: node
merge: 10m
applies:
  because: "the bundle has no metrics that show an overload"
  when: {state: node.burdened, where: {how: io}, on: same}
find:
  - {as: burden, state: node.burdened, where: {how: io}, on: same}
  - as: failure  # Heavy I/O without such a failure, as during a backup, is normal.
    any:
      - {state: node.paused, on: same, between: [burden.start, burden.end]}
      - {event: [watchdog_expired, watchdog_about_to_expire], on: same, between: [burden.start, burden.end]}
      - {state: node.ended, where: {manner: unclean}, on: same, between: [burden.start, burden.end]}
      - {state: node.fence_claimed, where: {planned: "no", own_log: "no"}, on: same, between: [burden.start, burden.end + 2m]}
diagnose:
  - text: "Check whether processes on {node} are still waiting for I/O, and which disks have requests in progress"
    on: "{node}"
    command: "cat /proc/pressure/io; grep . /sys/block/*/inflight"
    expect: "`full avg60` is below 10, and no disk keeps a long queue of requests over several runs."
avoid: []
fix: []
prevent:
  - text: "Limit the bandwidth of backups, restores and replication on {node}, and keep guest disks off its system disk"
why: |
  Processes that read or write a saturated disk can block for many seconds. If pmxcfs or the HA services are among them,
  the node misses its timeouts, which can look like a network failure.
not_to_confuse:
  - "A node that swaps because it is short of memory, which also causes a high I/O wait."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html#vzdump_configuration
examples:
  - name: corosync stalls while a disk is saturated
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:14:00+00:00 alpha corosync[1532]:   [MAIN  ] Corosync main process was not scheduled (@1773454440000) for 5100.1000 ms (threshold is 2920.0000 ms). Consider token timeout increase.
        2026-03-14T02:50:00+00:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/sar.txt: |
        Linux 6.8.12-4-pve (alpha)  2026-03-14  _x86_64_  (8 CPU)
        02:00:01  DEV  tps  await  %util
        02:10:01  sdb  4.00  1.20  3.00
        02:10:01  sda  12.00  840.00  99.80
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the node keeps running
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:50:00+00:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/sar.txt: |
        Linux 6.8.12-4-pve (alpha)  2026-03-14  _x86_64_  (8 CPU)
        02:00:01  DEV  tps  await  %util
        02:10:01  sda  12.00  840.00  99.80
    expect: {fires: false}
always_tells: "the rule applies only if metrics show an overload"
