id: swap-not-usable
class: resource_exhaustion
title: "The swap device of {node} had I/O errors"
summary: "The kernel of {node} logged I/O errors on its swap device[[ from {error.start}]][[ to {error.end}]] ({times} times): “{error.quote}”."
course: event
headline:
  subject: "The swap device of {node}"
  says: "had I/O errors"
  reason: "the swap device[[ on {elsewhere}]] had I/O errors"
check: "Swap I/O errors"
criticality: high
severity_reason: "the kernel cannot free or restore memory pages when swap I/O fails"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: error, event: host.swap_failed, on: same}
look:
  - text: "See what the swap space lies on, and how full it and the memory are"
    on: "{node}"
    command: "cat /proc/swaps; head -n 5 /proc/meminfo"
    expect: "`/dev/zram0`: it lies in memory, and is full when that is. Any other device: see what the kernel says of its disk."
hold: []
press:
  - text: "Stop a guest, or take memory away from some"
    while: lasting
why: |
  Compressed swap in memory (zram) refuses pages when memory itself is short: then nothing can be freed any more, and the kernel begins to kill
  programs. On a disk the same line means that the disk failed.
not_to_confuse:
  - "Swap space that is nearly full: that alone is no error."
references:
  - https://pve.proxmox.com/wiki/Zram
examples:
  - name: zram is full
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: Write-error on swap-device (252:0:16318728)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: swap is added
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha kernel: Adding 8388604k swap on /dev/mapper/pve-swap.  Priority:-2 extents:1 across:8388604k FS
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
