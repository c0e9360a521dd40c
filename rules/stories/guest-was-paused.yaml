id: guest-was-paused
title: A VM was paused on a full storage
rules: guest-was-paused
when: pause.fields.storage
sentences:
  - role: trigger
    text: "{pause.at}, storage {pause.fields.storage} filled up, which likely paused {guests}."
    link: filled up
    replaces: guests
    topic: failure
    basis: likely
  - text: "When a write fails, QEMU pauses the VM instead of losing the data. It logs nothing, and a resume lasts only if there is free space again."
    cite: pause
    topic: explanation
examples:
  - name: a VM is resumed after its storage was full
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/102.conf: |
        cores: 1
        memory: 512
        scsi0: ssd:102/vm-102-disk-0.qcow2,size=8G
      alpha/var/lib/rrdcached/journal/rrd.journal.1773000000.0: |
        update /var/lib/rrdcached/db/pve2-storage/alpha/ssd 1773454257:1000:600
        update /var/lib/rrdcached/db/pve2-storage/alpha/ssd 1773454267:1000:1000
        update /var/lib/rrdcached/db/pve2-storage/alpha/ssd 1773454377:1000:600
    lines:
      alpha: |
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam:
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam: OK
    expect: {says: ["storage ssd filled up, which likely paused VM 102"]}
