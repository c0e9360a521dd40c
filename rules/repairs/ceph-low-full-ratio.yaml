id: ceph-low-full-ratio
stage: storage
goal: Restore the full ratio of Ceph, which blocks writes at only {usage}% usage.
cautions:
  - "Do not delete data, stop an OSD or mark one as out before you have checked the full ratio."
tested:
  extent: repair
  version: Ceph 18.2.7
  limits: The cluster had one OSD and no guests.
steps:
  - role: check
    text: Compare the usage of the OSDs with the limits.
    on: "{node}"
    command: "timeout -k 5 20 ceph osd df tree; timeout -k 5 20 ceph osd dump | grep full_ratio"
    expect: "`full_ratio` is below the default of 0.95, and `%USE` of every OSD is below 90."
    otherwise: If `%USE` is 90 or more, add OSDs. In either case, skip to {next_step}.
    skip_past: restore-ratio
  - role: change
    name: restore-ratio
    text: Unless the limit was lowered on purpose, restore it with `ceph osd set-full-ratio 0.95`. If the other two are low as well, run `ceph osd set-backfillfull-ratio 0.9` and `ceph osd set-nearfull-ratio 0.85`.
  - role: verify
    text: Verify that Ceph accepts writes.
    on: "{node}"
    command: "timeout -k 5 20 ceph health detail"
    expect: "Neither `OSD_FULL` nor `POOL_FULL` is listed after 30 seconds."
examples:
  - name: all OSDs are full at a low usage
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph status
            health: HEALTH_ERR
                    3 full osd(s)
          services:
            osd: 3 osds: 3 up (since 2h), 3 in (since 2h)
          data:
            usage:   900 GiB used, 2.1 TiB / 3 TiB avail
    expect: {commands: [ceph osd df tree, ceph health detail], says: [only 29% usage]}
  - name: one OSD is full in an unbalanced cluster
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph status
            health: HEALTH_ERR
                    1 full osd(s)
          services:
            osd: 3 osds: 3 up (since 2h), 3 in (since 2h)
          data:
            usage:   900 GiB used, 2.1 TiB / 3 TiB avail
    expect: {repair: false}
  - name: all OSDs are really full
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph status
            health: HEALTH_ERR
                    3 full osd(s)
          services:
            osd: 3 osds: 3 up (since 2h), 3 in (since 2h)
          data:
            usage:   2.9 TiB used, 140 GiB / 3 TiB avail
    expect: {repair: false}
