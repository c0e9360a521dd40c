id: ran-on-old-replica
split_from: [came-back-with-old-data]
class: ha_replication_mismatch
title: "{away.fields.guest}[[ ({away.fields.name})]] temporarily ran on an old replica on {away.fields.node_after}"
summary: "{away.fields.guest} was started on its replica on {away.fields.node_after}, with {away.fields.data}. It returned to its original disks on {away.fields.node_before}[[ at {away.end}]]. Replication had not overwritten them, because the two copies had no common snapshot."
headline:
  subject: "{away.fields.guest}"
  says: "ran on an old replica on {away.fields.node_after}"
  since: "has been running on an old replica on {away.fields.node_after}"
  now: "is running on an old replica on {away.fields.node_after}"
  recovered: "ran on its original disks again"
check: "Return from an old replica"
component: replication
course: fault
impact: {effect: data_lost, text: "Temporarily ran on an old replica"}
criticality: high
severity_reason: "the guest served outdated data until it returned to its original disks"
confidence: 0.9
per: node
find:
  - {as: away, state: guest.ran_on_replica, on: same}
jobs: "{away.fields.jobid}"
diagnose:
  - text: "Check whether other systems took over outdated data from {away.fields.guest} while it ran on {away.fields.node_after}"
avoid: []
fix: []
prevent:
  - text: "Monitor the replication jobs, because HA also starts a guest on a replica that is out of date"
why: |
  A replication job without a common snapshot fails before it changes its target. The original disks therefore lack
  only what the guest wrote while it ran on the replica.
not_to_confuse:
  - "A migration back to the old node, which replaces the original disks with the replica."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the copies still have no common snapshot after the return
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:00:01 alpha systemd[1]: Started x.service.
        Mar 14 01:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:05:00 alpha pvescheduler[1600]: 100-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-100-disk-0
        Mar 14 01:10:00 alpha pvedaemon[900]: <root@pam> starting task UPID:alpha:0000A1B2:00000010:69B4B568:qmshutdown:100:root@pam:
        Mar 14 01:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:0000A1B2:00000010:69B4B568:qmshutdown:100:root@pam: OK
        Mar 14 01:22:00 alpha pvedaemon[900]: <root@pam> starting task UPID:alpha:0000A1B2:00000022:69B4B838:qmstart:100:root@pam:
        Mar 14 01:22:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:0000A1B2:00000022:69B4B838:qmstart:100:root@pam: OK
        Mar 14 01:23:00 alpha pvescheduler[1600]: 100-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-100-disk-0
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:00:01 beta systemd[1]: Started x.service.
        Mar 14 01:00:02 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:12:00 beta pvedaemon[900]: <root@pam> starting task UPID:beta:0000A1B2:00000012:69B4B5E0:qmstart:100:root@pam:
        Mar 14 01:12:02 beta pvedaemon[900]: <root@pam> end task UPID:beta:0000A1B2:00000012:69B4B5E0:qmstart:100:root@pam: OK
        Mar 14 01:20:00 beta pvedaemon[900]: <root@pam> starting task UPID:beta:0000A1B2:00000020:69B4B7C0:qmshutdown:100:root@pam:
        Mar 14 01:20:02 beta pvedaemon[900]: <root@pam> end task UPID:beta:0000A1B2:00000020:69B4B7C0:qmshutdown:100:root@pam: OK
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        scsi0: local-zfs:vm-100-disk-0,size=32G
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
          source alpha
    expect: {fires: {nodes: [beta]}}
  - name: a run may have succeeded before the return
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:00:01 alpha systemd[1]: Started x.service.
        Mar 14 01:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:05:00 alpha pvescheduler[1600]: 100-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-100-disk-0
        Mar 14 01:10:00 alpha pvedaemon[900]: <root@pam> starting task UPID:alpha:0000A1B2:00000010:69B4B568:qmshutdown:100:root@pam:
        Mar 14 01:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:0000A1B2:00000010:69B4B568:qmshutdown:100:root@pam: OK
        Mar 14 01:22:00 alpha pvedaemon[900]: <root@pam> starting task UPID:alpha:0000A1B2:00000022:69B4B838:qmstart:100:root@pam:
        Mar 14 01:22:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:0000A1B2:00000022:69B4B838:qmstart:100:root@pam: OK
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:00:01 beta systemd[1]: Started x.service.
        Mar 14 01:00:02 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:12:00 beta pvedaemon[900]: <root@pam> starting task UPID:beta:0000A1B2:00000012:69B4B5E0:qmstart:100:root@pam:
        Mar 14 01:12:02 beta pvedaemon[900]: <root@pam> end task UPID:beta:0000A1B2:00000012:69B4B5E0:qmstart:100:root@pam: OK
        Mar 14 01:20:00 beta pvedaemon[900]: <root@pam> starting task UPID:beta:0000A1B2:00000020:69B4B7C0:qmshutdown:100:root@pam:
        Mar 14 01:20:02 beta pvedaemon[900]: <root@pam> end task UPID:beta:0000A1B2:00000020:69B4B7C0:qmshutdown:100:root@pam: OK
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        scsi0: local-zfs:vm-100-disk-0,size=32G
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
          source alpha
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
