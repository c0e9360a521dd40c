id: ceph-paused
rules: ceph-unhealthy
when: health.fields.how=paused
subject: Ceph
stage: storage
goal: Unset the `pause` flag of Ceph.
cautions:
  - Do not unset the flag while the maintenance for which it was set is still in progress.
steps:
  - role: change
    text: Unset the flag. The waiting I/O of the guests then continues.
    on: "{node}"
    command: timeout -k 5 20 ceph osd unset pause
  - role: verify
    text: Verify that Ceph serves I/O.
    on: "{node}"
    command: timeout -k 5 20 ceph health detail
    expect: Neither `pauserd` nor `pausewr` is listed.
examples:
  - name: the flag was left set
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph health detail
        HEALTH_WARN pauserd,pausewr,noout flag(s) set
        [WRN] OSDMAP_FLAGS: pauserd,pausewr,noout flag(s) set
    expect: {commands: [ceph osd unset pause]}
  - name: another flag
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph health detail
        HEALTH_WARN noout flag(s) set
        [WRN] OSDMAP_FLAGS: noout flag(s) set
    expect: {repair: false}
