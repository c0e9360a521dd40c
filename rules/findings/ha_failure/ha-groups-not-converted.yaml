id: ha-groups-not-converted
class: ha_failure
title: "HA could not convert its groups to rules"
summary: "HA tried to convert its groups to rules and gave up with “{last.fields.reason}”. It tries again every minute. Until that succeeds, the groups stay in effect, and HA rules cannot be created or changed."
check: "Conversion of HA groups to rules"
component: ha
course: fault
intermittent: true
headline:
  subject: "HA"
  says: "could not convert its groups to rules"
  since: "has been unable to convert its groups to rules"
  now: "cannot convert its groups to rules"
  detail: "{last.fields.reason}"
  consequence: "The groups stay in effect, but HA rules cannot be changed."
criticality: low
severity_reason: "the groups stay in effect, and only changes to HA rules are blocked"
confidence: 0.95
per: node
merge: {within: 30d, on: any}
find:
  - {as: attempts, threshold: {event: ha_group_migration_aborted, on: same}, count: 2, in_excerpt: 1, within: 10m}
  - {as: last, event: ha_group_migration_aborted, on: any, between: [attempts.start, attempts.end + 30d], pick: last}
  - {as: open, absence: {event: ha_group_migration_ended, where: {result: successful}, on: any, between: [attempts.start, attempts.end + 30d]}, coverage: best_effort}
proof: [last]
diagnose:
  - text: "Check the state of each node in HA"
    on: "any node"
    command: "ha-manager status"
    expect: "every `lrm` is `active` or `idle`, and none is in maintenance mode."
avoid:
  - text: "Do not delete /etc/pve/ha/groups.cfg, because HA would lose the node preferences of its guests"
fix: []
prevent:
  - text: "Upgrade all nodes to Proxmox VE 9, bring them online and end their maintenance mode. HA then converts the groups automatically"
why: |
  Proxmox VE 9 replaces HA groups with rules. HA converts them only while every node is upgraded, online and out of
  maintenance mode, so these messages are expected during a rolling upgrade.
not_to_confuse:
  - "A failed migration of a guest."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: one node is not upgraded yet
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: abort ha groups migration: node 'gamma' needs at least pve-manager version '9.0.0~16'
        Mar 14 02:14:07 alpha pve-ha-crm[1950]: abort ha groups migration: node 'gamma' needs at least pve-manager version '9.0.0~16'
    expect: {fires: {count: 1, criticality: low}}
  - name: a later attempt succeeds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: abort ha groups migration: node 'gamma' is not online
        Mar 14 02:14:07 alpha pve-ha-crm[1950]: abort ha groups migration: node 'gamma' is not online
        Mar 14 02:15:07 alpha pve-ha-crm[1950]: ha groups migration successful
        Mar 14 03:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
