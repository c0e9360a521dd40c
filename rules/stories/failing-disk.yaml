id: failing-disk
title: A disk has I/O errors
rules: disk-errors
facts: failing_disk
when: operation=READ|WRITE
sentences:
  - role: trigger
    text:
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: I/O errors
    topic: failure
  - text:
      - {text: "A write failed first[[, at sector {sector}]], so that data did not reach the disk.", when: operation=WRITE}
      - "A read failed first[[, at sector {sector}]], so the disk could not return that data."
    link: failed first
  - text: "ZFS can compensate for such errors only if pool {disk.fields.pool} has another copy of the data."
examples:
  - name: an unreadable sector
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: critical medium error, dev sda, sector 12345678 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:13:09 alpha kernel: critical medium error, dev sda, sector 12345680 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [disk sda on alpha had I/O errors, "A read failed first, at sector 12345678"], never: ZFS}
