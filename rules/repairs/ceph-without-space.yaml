id: ceph-without-space
stage: storage
goal: Make room in Ceph[[ pool {pool}]] so that it accepts writes again.
cautions:
  - {text: "Do not stop a full OSD or mark it as out, because its data would fill the others.", unless: pool}
tested:
  extent: repair
  version: Ceph 18.2.7
  limits: The cluster had one OSD and no guests.
steps:
  - role: check
    text: Check that Ceph has room for a higher quota.
    on: "{node}"
    command: "timeout -k 5 20 ceph df detail"
    expect: "`%RAW USED` is below 80."
    otherwise: Add OSDs, and repeat this check.
    when: pool
  - role: change
    text: Raise the quota that was reached with `ceph osd pool set-quota {pool}`, followed by `max_bytes` or `max_objects` and the new limit. Keep `%RAW USED` below 80, counting every replica.
    when: pool
  - role: check
    text: Compare the usage of the OSDs with the limit.
    on: "{node}"
    command: "timeout -k 5 20 ceph osd df tree; timeout -k 5 20 ceph osd dump | grep full_ratio"
    expect: "`full_ratio` is at least the default of 0.95, and `%USE` of an OSD has reached it."
    otherwise: If the limit was lowered by mistake, restore it with `ceph osd set-full-ratio 0.95`. In either case, skip to {next_step}.
    skip_past: free-space
    unless: pool
  - role: change
    name: free-space
    text: Add OSDs, or delete disks and snapshots that you know to be unneeded. A volume that no guest lists can be the only copy of its data, as after a failed restore or a failover. If deleting hangs, run `ceph osd set-full-ratio 0.96`, and return to 0.95 afterward. Do not go higher, because a completely full OSD may not start again.
    unless: pool
  - role: verify
    text: Verify that Ceph accepts writes.
    on: "{node}"
    command: "timeout -k 5 20 ceph health detail"
    expect: "Neither `OSD_FULL` nor `POOL_FULL` is listed after 30 seconds."
examples:
  - name: an OSD is full
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph health detail
        HEALTH_ERR 1 full osd(s)
        [ERR] OSD_FULL: 1 full osd(s)
            osd.2 is full
    expect: {commands: [ceph osd df tree, ceph health detail], never: [ceph df detail], says: [after 30 seconds]}
