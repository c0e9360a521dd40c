id: guest-start-error
stage: guests
restores: "running:{guest}"
goal: Fix the error that keeps {label} from starting.
goal_many: Fix the errors that keep {subjects} from starting.
steps:
  - {include: check-guest-storage}
  - role: change
    text: "{fix}.[[ The related command is `{look}`.]][[ {warning}]]"
    each: fixes
examples:
  - name: virtualization is disabled
    files:
      alpha/terminal.txt: |
        root@alpha:~# qm start 140
        KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.
    expect: {commands: [qm start 140], says: [firmware]}
  - name: Ceph blocks the disk, and no daemon is down
    files:
      alpha/terminal.txt: |
        root@alpha:~# qm start 140
        timeout waiting on systemd
        root@alpha:~# ceph health detail
        HEALTH_WARN 96 slow ops, oldest one blocked for 900 sec, daemons [osd.3,osd.5] have slow ops.
        [WRN] SLOW_OPS: 96 slow ops, oldest one blocked for 900 sec, daemons [osd.3,osd.5] have slow ops.
    expect: {commands: [ceph -s, qm start 140], says: [Stop until Ceph works]}
  - name: the pool is unavailable
    files:
      alpha/terminal.txt: |
        root@alpha:~# qm start 140
        timeout waiting on systemd
        root@alpha:~# zpool status
          pool: tank
         state: UNAVAIL
        config:

        	NAME        STATE     READ WRITE CKSUM
        	tank        UNAVAIL      0     0     0  insufficient replicas
        	  sdb       FAULTED      3     9     0  too many errors
    expect: {commands: [zpool list -o name,health, qm start 140]}
