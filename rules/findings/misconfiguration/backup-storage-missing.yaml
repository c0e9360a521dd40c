id: backup-storage-missing
class: misconfiguration
title: "A backup job targets the unusable storage {risk.fields.storage}"
summary: "Backup job {risk.fields.job} writes to storage {risk.fields.storage}, which is {risk.fields.fault}."
check:
  name: "Target storages of backup jobs"
  second_input: {kind: storage_cfg, name: "/etc/pve/storage.cfg"}
course: fault
headline:
  subject: "Backup job {risk.fields.job}"
  says: "targeted an unusable storage"
  since: "has targeted an unusable storage"
  now: "targets an unusable storage"
  because: "storage {risk.fields.storage} is {risk.fields.fault}"
  consequence: "The job cannot create backups until the storage is available."
criticality: medium
severity_reason: "the job cannot create backups"
confidence: 0.95
per: node
find:
  - {as: risk, state: config.backup, where: {what: no_storage}, on: same}
storages: "{risk.fields.storage}"
diagnose: []
avoid: []
fix:
  - text: "Enable or define storage {risk.fields.storage}, or select another storage for the backup job"
    aim: prevent
    urgency: unprotected
why: |
  A backup job fails on every run while its target storage is unusable, so the latest backup keeps getting older.
not_to_confuse:
  - "A job that is also disabled."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the storage was removed
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: backup-1
          schedule 02:00
          enabled 1
          all 1
          storage gone
          mode snapshot
    expect: {fires: true}
  - name: it is there
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: backup-1
          schedule 02:00
          enabled 1
          all 1
          storage nas
          mode snapshot
    expect: {fires: false}
  - name: no jobs.cfg
    base: guest-on-nas
    expect: {could_not_check: true}
