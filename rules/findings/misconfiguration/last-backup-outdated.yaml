id: last-backup-outdated
class: misconfiguration
title: "The last known good backup of {old.fields.guests} is {old.fields.age} old"
summary: "The bundle shows no backup of {old.fields.guests} in the last {old.fields.age}. {old.fields.disabled}."
headline:
  subject: "The last known good backup of {old.fields.guests}"
  says: "was {old.fields.age} old"
  since: "has been outdated"
  now: "is {old.fields.age} old"
  consequence: "{old.fields.disabled}."
phrases:
  old.fields.disabled:
    "yes": "The backup job is disabled"
    "no": "The backup job is enabled, but may have been changed since"
check: {name: "Age of the last backups", fallback: true}
course: fault
criticality: medium
severity_reason: "a restore would lose all changes since that backup"
confidence: 0.9
per: node
find:
  - {as: old, state: backup.outdated, on: same}
fix:
  - {text: "Enable the job under Datacenter > Backup, or remove it if it is no longer needed", where: {disabled: "yes"}, aim: prevent}
  - {text: "Back up {old.fields.guests} now, and check the result of the next scheduled run", acts: [vzdump], aim: prevent}
why: |
  A job that was disabled for maintenance is easily forgotten, because it sends no notification.
not_to_confuse:
  - "Backups made inside the guest or with another product."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html#vzdump_jobs
examples:
  - name: the job was disabled three months ago
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: nightly
            schedule 01:00
            storage nas
            vmid 100
            enabled 0
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:6938C610:vzdump:100:root@pam: 6938C700 OK
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: no backup is known
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: nightly
            schedule 01:00
            storage nas
            vmid 100
    expect: {fires: false}
  - name: no jobs in the bundle
    base: three-nodes
    expect: {could_not_check: true}
