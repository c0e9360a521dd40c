id: blocked-ceph
title: Ceph blocks I/O
rules: ceph-unhealthy
facts: ceph
when: [health.fields.io=blocked, health.fields.cause=osds_down|osds_filled|osd_is_full|no_quorum]
sentences:
  - role: trigger
    text: "{stopped.at}, a stop of {stopped} was requested."
    unless: is_first # The hint of the rule then says this.
    link: a stop
  - text:
      - {text: "[[{failure.at}, ]]Ceph reported inactive placement groups, with {health.fields.lost_names} down.", when: health.fields.cause=osds_down}
      - {text: "{failure.at}, at least one of {health.fields.who} had reached the full ratio.", when: [health.fields.cause=osds_filled, are_several_full]}
      - {text: "[[{failure.at}, ]]{health.fields.who} had reached the full ratio.", when: health.fields.cause=osds_filled|osd_is_full}
      - {text: "With {health.fields.absent_monitors} down as well, the[[ {health.fields.mons}]] Ceph monitors lost their majority.", when: [health.fields.cause=no_quorum, stopped], unless: is_first}
      - "[[{failure.at}, ]]{failure}[[{reason}]]."
    at: failure
    cite: failure
    link: [inactive placement groups, full ratio, lost their majority]
  - text:
      - {text: "The pools keep {replicas} copies, and Ceph blocks reads and writes of data with fewer than {min_size} (min_size).", when: health.fields.cause=osds_down}
      - {text: "Ceph blocks reads and writes of data that has fewer copies than min_size.", when: health.fields.cause=osds_down}
      - {text: "To protect its data, Ceph blocks writes to every pool that uses a full OSD.", when: health.fields.cause=osds_filled|osd_is_full}
      - "Without a quorum of monitors, Ceph commands hang and no guest can open its disks."
    topic: explanation
  - text: "Ceph is only {low_usage}% used, and the default full ratio is 95%."
    when: [health.fields.cause=osds_filled|osd_is_full, is_ongoing]
    link: used
  - role: effect
    text: "{guests} {guests:has|have} disks on Ceph."
    unless: health.fields.cause=osds_filled|osd_is_full
    topic: explanation
examples:
  - name: a full OSD
    files:
      alpha/ceph-health-detail.txt: |
        HEALTH_ERR 1 full osd(s); 1 pool(s) full
        [ERR] OSD_FULL: 1 full osd(s)
            osd.2 is full
        [WRN] POOL_FULL: 1 pool(s) full
            pool 'vmpool' is full (no space)
    expect: {says: [osd.2 had reached the full ratio, blocks writes to every pool], never: min_size}
  - name: the OSDs fill up one after another at a low usage
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph status
            health: HEALTH_ERR
                    3 full osd(s)
          services:
            osd: 3 osds: 3 up (since 2h), 3 in (since 2h)
          data:
            usage:   900 GiB used, 2.1 TiB / 3 TiB avail
      alpha/ceph-health-detail.txt: |
        HEALTH_ERR 3 full osd(s)
        [ERR] OSD_FULL: 3 full osd(s)
            osd.0 is full
            osd.1 is full
            osd.2 is full
      alpha/var/log/ceph/ceph.log: |
        2026-03-14T02:13:07.000000+0000 mon.alpha (mon.0) 348 : cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)
        2026-03-14T02:13:27.000000+0000 mon.alpha (mon.0) 352 : cluster [ERR] Health check update: 3 full osd(s) (OSD_FULL)
    expect: {says: ["02:13:07, at least one of osd.0", only 29% used]}
