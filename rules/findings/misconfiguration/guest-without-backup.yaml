id: guest-without-backup
class: misconfiguration
title: "No backup job covers {bomb.fields.count} of the guests on {nodes}"
summary: "No enabled backup job in jobs.cfg covers {bomb.fields.guests}."
check: "Backup coverage of guests"
course: fault
phrases:
  bomb.fields.count: {"1": "one"}
criticality: low
severity_reason: "it only matters when a guest has to be restored"
confidence: 0.75
per: node
find:
  - {as: bomb, state: config.backup, where: {what: none}, on: same}
look:
  - text: "See which guests no job covers"
    on: "any node"
    command: "pvesh get /cluster/backup-info/not-backed-up"
hold: []
press: []
later:
  - text: "Add them to a backup job (Datacenter, Backup), best to one with `all` and the exceptions by name"
why: |
  Replication and HA copy damage as faithfully as data. When a disk's history has split, or a replica was rolled back, the backup is what is
  left.
not_to_confuse:
  - "Backups by other means: inside the guest, another product, pve-zsync."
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
