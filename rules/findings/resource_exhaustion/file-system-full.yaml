id: file-system-full
class: resource_exhaustion
title: "A file system[[ on {node}]] ran out of space[[ ({full.fields.path})]]"
summary: "Writes[[ on {node}]] failed for lack of space ({full.fields.path}).[[ This was logged at {full.start}.]][[ A backup to storage `local` failed at {backup.end}.]]"
course: fault
headline:
  subject: "A file system[[ on {node}]][[ ({full.fields.path})]]"
  says: "ran out of space"
  since: "has been full"
  now: "is full"
  recovered: "had free space again"
  reason: "a file system[[ on {elsewhere}]] ran out of space"
phrases:
  full.fields.path: {root: "path not determined"}
check:
  name: "Write errors from full file systems"
  denied_by_errors: [full]
  except_errors: [volume-group-full, thin-pool-threshold]
criticality: high
severity_reason: "services cannot write their state, logs or locks to a full file system"
criticality_when:
  - {to: catastrophic, because: "the HA watchdog of the node was armed, and pmxcfs cannot write without free space", when: {state: ha.armed, on: same, between: [full.start, full.start]}}
confidence: 0.92
per: node
merge: 1h
find:
  - {as: full, state: filesystem.full, on: same}
  - {as: backup, state: task.failed, where: {how: backup, target: local}, on: same, between: [full.start - 2m, full.start + 2m], optional: true}
storages: "{full.fields.ids}"
diagnose:
  - text: "Check the free space and inodes"
    on: "{node}"
    command: "df -h / /var/lib/pve-cluster; df -i /"
    expect: "`Use%` and `IUse%` are below 95%."
avoid: []
fix: []
why: |
  pmxcfs, logs and locks need free space on the root file system. If it is full, the node cannot change its
  configuration, and an armed HA watchdog can reset the node.
not_to_confuse:
  - "A full share below /mnt/pve."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: rsyslog cannot write
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha rsyslogd[812]: file '/var/log/syslog'[7] write error - see https://www.rsyslog.com/solving-rsyslog-write-errors/ for help OS error: No space left on device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the scheduler cannot write its state
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[812]: jobs: unable to open file '/var/lib/pve-manager/jobs/vzdump-night.json.tmp.812' - No space left on device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the share is full
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: mkdir /mnt/pve/nas/template: No space left on device at /usr/share/perl5/PVE/Storage/Plugin.pm line 1323.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
  - name: the limit of inotify watches has the same error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha rsyslogd[702]: imfile: cannot watch directory '/var/log/app': No space left on device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
