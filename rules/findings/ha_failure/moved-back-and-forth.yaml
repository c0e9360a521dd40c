id: moved-back-and-forth
class: ha_failure
title: "HA moved {guests} back and forth"
summary: "HA began {move.count} migrations of {guests} in quick succession[[, starting at {move.start}]]."
headline:
  subject: "{guests}"
  says: "was moved back and forth by HA"
  many: "were moved back and forth by HA"
check: "Repeated HA migrations"
component: ha
course: event
intermittent: true
impact: {effect: unknown, text: "Migrated repeatedly"}
proof: [move]
criticality: medium
severity_reason: "repeated migrations load the network and restart containers"
confidence: 0.9
per: cluster
merge: {within: 15m, on: any}
find:
  - {as: first, event: crm_service_state_changed, where: {to: [migrate, relocate]}, on: any}
  - {as: move, threshold: {event: crm_service_state_changed, where: {sid: "{first.fields.sid}", to: [migrate, relocate]}, on: any, between: [first.at, first.at + 10m]}, count: 4, within: 10m}
  - as: arrived
    absence: {event: ha_migration_failed, where: {sid: "{first.fields.sid}"}, on: any, between: [first.at, first.at + 10m]}
    coverage: best_effort
guests: "{first.fields.sid}"
look:
  - text: "See where HA has its guests now, and whether it still moves one"
    on: "any node"
    command: "ha-manager status"
    expect: "No service in the state `migrate`: the moves are over."
hold:
  - text: "Do not move {guests} by hand while HA still does"
press: []
later:
  - text: "Look whether rules or priorities of HA contradict each other"
why: |
  Each move costs network and memory of both nodes, and the guest stands still for a moment each time.
not_to_confuse:
  - "Nodes that are emptied one after the other for an upgrade: there each guest moves once or twice."
references:
  - https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=debian/changelog
examples:
  - name: four moves in four minutes
    lines:
      beta: |
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:140': state changed from 'started' to 'migrate'  (node = alpha, target = gamma)
        Mar 14 02:15:20 beta pve-ha-crm[2061]: service 'vm:140': state changed from 'started' to 'migrate'  (node = gamma, target = alpha)
        Mar 14 02:16:20 beta pve-ha-crm[2061]: service 'vm:140': state changed from 'started' to 'migrate'  (node = alpha, target = gamma)
        Mar 14 02:17:20 beta pve-ha-crm[2061]: service 'vm:140': state changed from 'started' to 'migrate'  (node = gamma, target = alpha)
    expect: {fires: {count: 1}}
  - name: four guests move once
    lines:
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 beta pvestatd[1820]: starting server
        Mar 14 02:07:00 beta sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:140': state changed from 'started' to 'migrate'  (node = alpha, target = gamma)
        Mar 14 02:15:20 beta pve-ha-crm[2061]: service 'vm:141': state changed from 'started' to 'migrate'  (node = alpha, target = gamma)
        Mar 14 02:16:20 beta pve-ha-crm[2061]: service 'vm:142': state changed from 'started' to 'migrate'  (node = alpha, target = gamma)
        Mar 14 02:17:20 beta pve-ha-crm[2061]: service 'vm:143': state changed from 'started' to 'migrate'  (node = alpha, target = gamma)
        Mar 14 02:40:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
