id: higher-class-blocks
class: ha_replication_mismatch
title: "HA would try to start {guests} only where the start fails, although {place.fields.lower} could be used"
summary: "If {place.fields.home} fails, HA tries the online nodes with the highest priority ({place.fields.nodes}). The start would fail there because {place.fields.why}. HA does not try {place.fields.lower}, where the guest could start, because of the lower priority."
headline:
  subject: "{guests}"
  says: "could not fail over to {place.fields.lower}"
  since: "has been unable to fail over to {place.fields.lower}"
  since_many: "have been unable to fail over to {place.fields.lower}"
  now: "cannot fail over to {place.fields.lower}"
  because: "HA gives priority to {place.fields.nodes}, where the start would fail"
check: "HA node priorities"
predicts: start_fails
component: ha
course: fault
impact: {effect: unknown, text: "Failover would fail"}
criticality: high
severity_reason: "HA would try only nodes on which the guest cannot start"
confidence: 0.9
per: node
merge: 0s
find:
  - {as: place, state: guest.placement, where: {lower: {not: ""}}, on: same}
diagnose:
  - text: "Check the allowed nodes and their priorities for {guests}"
    on: "any node"
    command: "cat /etc/pve/ha/groups.cfg /etc/pve/ha/rules.cfg"
    expect: "one of the two files lists the nodes and priorities. The other file may be missing, depending on the version."
avoid: []
fix:
  - text: "Assign the same priority to all nodes that can run {guests}, and exclude the other nodes with a strict rule or a restricted group"
    aim: prevent
why: |
  HA selects a node with a lower priority only if no node with a higher priority is online. A failed start does not
  change that, so the service can enter the error state although another node could run it.
not_to_confuse:
  - "Different priorities among nodes that can all start the guest."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the node with the replica has the lowest priority
    base: guest-on-zfs
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
          group g
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target gamma
          source alpha
      alpha/etc/pve/ha/groups.cfg: |
        group: g
          nodes alpha:3,beta:2,gamma:1
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/gamma":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: it has the highest
    base: guest-on-zfs
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
          group g
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target gamma
          source alpha
      alpha/etc/pve/ha/groups.cfg: |
        group: g
          nodes alpha:3,beta:1,gamma:2
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/gamma":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
