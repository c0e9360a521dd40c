id: leftover-low-space
stage: leftovers
goal: Free up more space on {name}[[, which is {high_percent}% full]].[[ At its current growth, it will fill up again in about {time_left}.]]
goal_many: Free up more space on {subjects}, which will soon be full again.
steps:
  - role: check
    text: Check the usage of the storages.
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "The usage of {name} is {percent}% or more."
    otherwise: Stop, because space has been freed since.
  - role: change
    text: Move data that is not needed there to another storage, or enlarge {name}.
examples:
  - name: the pool was extended only a little
    files:
      alpha/etc/pve/storage.cfg: "lvmthin: local-lvm\n\tthinpool data\n\tvgname pve\n\tcontent images\n"
      alpha/pvesm-status.txt: |
        ### [alpha] pvesm status ###
        # began 2026-03-14T02:41:00+0000, limit 20 s
        Name      Type    Status Total Used Available %
        local-lvm lvmthin active 1000  960  40        96.00%
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (queue IO) mode
        Mar 14 02:30:00 alpha kernel: device-mapper: thin: 253:4: switching pool to write mode
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [96% full]}
