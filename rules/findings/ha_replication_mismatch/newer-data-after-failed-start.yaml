id: newer-data-after-failed-start
class: ha_replication_mismatch
title: "Replication can overwrite the newest data of {moved.fields.guest} on {moved.fields.node_before}"
summary: "HA recovered {moved.fields.guest} from {moved.fields.node_before} to {moved.fields.node_after}, where it did not start. Replication job {moved.fields.jobid} now points to {moved.fields.node_before}, and its first run discards everything written to the replicated disks there since the last sync.[[ That had likely happened by {moved.fields.ran_back_by}, because {moved.fields.node_before} logged the logins of a whole run, and no error followed.]]"
headline:
  subject: "{moved.fields.guest}"
  says: "was moved away from its newest data on {moved.fields.node_before}"
  since: "has been separated from its disks on {moved.fields.node_before}"
  now: "{newest.fields.ran_back_by}"
  consequence: "Replication to {moved.fields.node_before} discards the last writes to its replicated disks."
phrases:
  newest.fields.ran_back_by:
    "": "can lose the last writes to its replicated disks on {moved.fields.node_before} if replication runs"
    "*": "has likely lost the last writes to its replicated disks, which replication had overwritten on {moved.fields.node_before} by {moved.fields.ran_back_by}"
check: "Data on the old node after a failed HA recovery"
component: replication
course: fault
impact: {effect: unknown, text: "Newest data is only on the old node", harm: overwrites_data}
criticality: high
severity_reason: "the newest data was left on the old node, where replication overwrites it"
confidence: 0.9
per: node
find:
  - {as: moved, state: guest.on_unused_replica, on: same}
  - {as: newest, state: guest.on_unused_replica, where: {guest: "{moved.fields.guest}"}, on: same, between: [moved.start, moved.start], optional: true}
jobs: "{moved.fields.jobid}"
why: |
  A replication job reverses its direction as soon as HA moves the guest's configuration, even if the guest cannot start.
  Until the guest has run on its replica, moving the configuration back loses nothing.
not_to_confuse:
  - "A guest that has started on its replica. Both nodes then have data that the other one lacks."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the start on the replica failed
    base: failed-on-replica
    expect: {fires: {nodes: [beta]}}
  - name: the guest started on its replica
    base: recovered-onto-replica
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
