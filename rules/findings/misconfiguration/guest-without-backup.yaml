id: guest-without-backup
class: misconfiguration
title: "No backup job covers {risk.fields.total} of the guests on {nodes}"
summary: "No enabled backup job in jobs.cfg covers {risk.fields.all_guests}."
check:
  name: "Backup coverage of guests"
  second_input: {kind: guest_config, name: "guest configuration files"}
course: fault
phrases:
  risk.fields.total: {"1": "one"}
criticality: low
severity_reason: "it only matters when a guest has to be restored"
confidence: 0.75
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.backup, where: {what: none}, on: same}
diagnose:
  - text: "List the guests that no backup job covers"
    on: "any node"
    command: "pvesh get /cluster/backup-info/not-backed-up"
avoid: []
fix: []
prevent:
  - text: "Add these guests to a backup job (Datacenter > Backup), preferably one that selects all guests and excludes exceptions by ID"
why: |
  Replication and HA do not replace backups, because replication also copies damaged data. After replicas diverge or are
  rolled back, a backup may be the only intact copy.
not_to_confuse:
  - "Backups made inside the guest, with another product or with pve-zsync."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the only job is disabled
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: backup-1
          schedule 02:00
          enabled 0
          all 1
          storage nas
          mode snapshot
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: the guest is excluded
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: backup-1
          schedule 02:00
          enabled 1
          all 1
          exclude 100
          storage nas
          mode snapshot
    expect: {fires: {nodes: [alpha]}}
  - name: all guests are covered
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
