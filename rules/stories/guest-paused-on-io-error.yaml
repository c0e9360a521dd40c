id: guest-paused-on-io-error
title: QEMU pauses a VM after a failed write
rules: guest-paused-on-io-error
sentences:
  - role: effect
    text: "When a write fails, QEMU pauses the VM instead of losing the data. The collected status of {guests} is io-error, and no log shows since when."
    cite: pause
    link: io-error
    replaces: guests
  - role: effect
    text: "A paused VM does not resume automatically, and `qm list` still shows it as running."
examples:
  - name: only the metrics show the error
    files:
      alpha/etc/pve/.rrd: |
        pve2.3-vm/100:86400:erp:io-error:0:1773455395:2:0:2147483648:1073741824:34359738368:0:1000:1000:1000:1000
    expect: {says: [status of VM 100 is io-error]}
