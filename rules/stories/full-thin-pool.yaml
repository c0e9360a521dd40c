id: full-thin-pool
title: An LVM thin pool is full
rules: thin-pool-full
facts: thin_pool
sentences:
  - text: "{warning.at}, LVM began to warn that the thin pool[[ {pool}]] was {warning}% full."
  - role: trigger
    text:
      - {text: "The thin pool {pool} has {size} for {disks} with a total size of {provisioned}.", when: is_ongoing}
      - "The thin pool {pool} had {size} for {disks} with a total size of {provisioned}."
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: [thin pool, was full]
    topic: explanation
  - text:
      - "A disk of {largest} uses {largest_share} of the thin pool."
      - "{writer} wrote nearly all of the data in the hour before the pool filled up."
    topic: explanation
  - role: effect
    text: "{rejected.at}, the kernel began to reject writes that needed new blocks, so the file systems of running guests need a check."
    link: reject
examples:
  - name: one guest filled an overcommitted pool
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (queue IO) mode
        Mar 14 02:14:08 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (error IO) mode
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/storage.cfg: |
        lvmthin: local-lvm
            thinpool data
            vgname pve
            content images
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        name: web
        cores: 2
        scsi0: local-lvm:vm-100-disk-0,size=100G
      alpha/lvs.txt: |
        LV            VG  Attr       LSize   Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert
        data          pve twi-aotzD- 100.00g             100.00 3.11
        vm-100-disk-0 pve Vwi-aotz-- 100.00g data        80.00
        vm-101-disk-0 pve Vwi-aotz--  50.00g data        40.00
    expect:
      says:
        - pve/data has 100 GiB for 2 guest disks with a total size of 150 GiB
        - A disk of VM 100 (web) uses 80% of the thin pool
        - At 02:14:08, the kernel began to reject
  - name: only the first kernel message
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (queue IO) mode
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [was full], never: [reject, volume group]}
