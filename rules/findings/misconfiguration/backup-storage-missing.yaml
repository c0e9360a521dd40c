id: backup-storage-missing
class: misconfiguration
title: "A backup job targets the unusable storage {bomb.fields.storage}"
summary: "Backup job {bomb.fields.job} writes to storage {bomb.fields.storage}, which is {bomb.fields.fault}."
check: "Target storages of backup jobs"
course: fault
headline:
  subject: "Backup job {bomb.fields.job}"
  says: "targeted an unusable storage"
  since: "has targeted an unusable storage"
  now: "targets an unusable storage"
  because: "storage {bomb.fields.storage} is {bomb.fields.fault}"
  consequence: "The job cannot create backups until the storage is available."
criticality: medium
severity_reason: "the job cannot create backups"
confidence: 0.95
per: node
find:
  - {as: bomb, state: config.backup, where: {what: no_storage}, on: same}
storages: "{bomb.fields.storage}"
look:
  - text: "See where the job writes to, and which storages there are"
    on: "any node"
    command: "cat /etc/pve/jobs.cfg /etc/pve/storage.cfg"
hold: []
press:
  - text: "Enable or define the storage {bomb.fields.storage}, or let the job write to another one: until then there are no backups"
    haste: unprotected
why: |
  Each run of the job fails, and the newest backup grows older until somebody needs it.
not_to_confuse:
  - "A job that is disabled too."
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
