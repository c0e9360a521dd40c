id: moved-by-the-balancer
class: ha_failure
title: "The HA load balancer moved {guests} repeatedly"
summary: "HA began at least four migrations of {guests} within ten minutes.[[ The first was logged at {move.start}.]] The automatic load balancer ordered at least two of them."
headline:
  subject: "{guests}"
  says: "was moved repeatedly by the HA load balancer"
  many: "were moved repeatedly by the HA load balancer"
check: "Repeated migrations by the HA load balancer"
component: ha
course: event
intermittent: true
impact: {effect: unknown, text: "Migrated repeatedly"}
proof: [balanced, move]
criticality: medium
severity_reason: "repeated migrations load the network and restart containers"
confidence: 0.9
per: cluster
merge: {within: 15m, on: any}
find:
  - {as: first, event: crm_service_state_changed, where: {to: [migrate, relocate]}, on: any}
  - {as: move, threshold: {event: crm_service_state_changed, where: {sid: "{first.fields.sid}", to: [migrate, relocate]}, on: any, between: [first.at, first.at + 10m]}, count: 4, within: 10m}
  - {as: balanced, event: ha_auto_rebalance, where: {sid: "{first.fields.sid}"}, on: any, between: [first.at - 30s, first.at + 10m], count: 2}
  - as: arrived
    absence: {event: ha_migration_failed, where: {sid: "{first.fields.sid}"}, on: any, between: [first.at, first.at + 10m]}
    coverage: best_effort
  # The last migration ends when the service is started on its target.
  - {as: span, threshold: {event: crm_service_state_changed, where: {sid: "{first.fields.sid}", to: [migrate, relocate, started]}, on: any, between: [first.at, move.end + 5m]}, count: 4, within: 10m}
end: span.end
guests: "{first.fields.sid}"
diagnose:
  - text: "Check where the HA guests are running and whether a migration is in progress"
    on: "any node"
    command: "ha-manager status"
    expect: "no service is in the `migrate` state."
avoid:
  - text: "Do not migrate {guests} manually while HA is migrating it"
fix: []
prevent:
  - text: "Raise `ha-auto-rebalance-threshold`, `ha-auto-rebalance-margin` or `ha-auto-rebalance-hold-duration` in the `crs` option of /etc/pve/datacenter.cfg, or set `ha-auto-rebalance=0` there"
why: |
  Each migration uses network bandwidth and memory on both nodes. It also pauses a VM briefly and restarts a container.
not_to_confuse:
  - "A rolling upgrade, in which each guest is migrated once or twice."
references:
  - https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=debian/changelog
examples:
  - name: four moves by the load balancer
    lines:
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 beta pvestatd[1820]: starting server
        Mar 14 02:07:00 beta sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:14:20 beta pve-ha-crm[2061]: auto rebalance - relocate ct:140 to gamma (expected change for imbalance from 0.41 to 0.32)
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = alpha, target = gamma)
        Mar 14 02:15:20 beta pve-ha-crm[2061]: auto rebalance - relocate ct:140 to alpha (expected change for imbalance from 0.41 to 0.32)
        Mar 14 02:15:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = gamma, target = alpha)
        Mar 14 02:16:20 beta pve-ha-crm[2061]: auto rebalance - relocate ct:140 to gamma (expected change for imbalance from 0.41 to 0.32)
        Mar 14 02:16:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = alpha, target = gamma)
        Mar 14 02:17:20 beta pve-ha-crm[2061]: auto rebalance - relocate ct:140 to alpha (expected change for imbalance from 0.41 to 0.32)
        Mar 14 02:17:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = gamma, target = alpha)
        Mar 14 02:40:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {count: 1}}
  - name: four moves without it
    lines:
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 beta pvestatd[1820]: starting server
        Mar 14 02:07:00 beta sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = alpha, target = gamma)
        Mar 14 02:15:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = gamma, target = alpha)
        Mar 14 02:16:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = alpha, target = gamma)
        Mar 14 02:17:20 beta pve-ha-crm[2061]: service 'ct:140': state changed from 'started' to 'relocate'  (node = gamma, target = alpha)
        Mar 14 02:40:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
