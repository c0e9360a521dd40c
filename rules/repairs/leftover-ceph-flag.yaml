id: leftover-ceph-flag
stage: leftovers
goal: Unset the Ceph flag {flag}, which has been set since {at}.
goal_many: Unset the Ceph flags {subjects}.
steps:
  - role: check
    text: Check that all OSDs are up.
    on: "{any_node}"
    command: timeout -k 5 20 ceph osd stat
    expect: all OSDs are `up` and `in`.
    otherwise: Stop, unless the remaining OSDs have enough free space for Ceph to rebuild the missing data.
  - role: change
    text: Unset {every_flag}.
    on: "{any_node}"
    command: timeout -k 5 20 ceph osd unset {flag}
  - role: verify
    text: Verify the health of Ceph.
    on: "{any_node}"
    command: timeout -k 5 20 ceph health
    expect: no flag is listed.
examples:
  - name: one of two flags was unset again
    base: repaired-start
    files:
      alpha/var/log/ceph/ceph.log: |
        2026-03-14T02:12:00.000000+0000 mon.alpha (mon.0) 101 : cluster [WRN] Health check failed: noout,norebalance flag(s) set (OSDMAP_FLAGS)
        2026-03-14T02:40:00.000000+0000 mon.alpha (mon.0) 102 : cluster [WRN] Health check update: noout flag(s) set (OSDMAP_FLAGS)
    expect: {commands: [ceph osd unset noout], never: [norebalance]}
