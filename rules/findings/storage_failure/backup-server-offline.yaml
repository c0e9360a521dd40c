id: backup-server-offline
class: storage_failure
title: "Backup server[[ {store.fields.ids}]] was unavailable[[ on {node}]]"
summary: "{node} could not use the Proxmox Backup Server[[ of storage {store.fields.ids}]].[[ The problem was detected at {store.start}.]][[ Message: “{store.quote}”.]][[ The storage holds {store.fields.serves}.]][[ A backup of {store.fields.backing_up} was running when the failure was first logged.]]"
course: outage
headline:
  subject: "The backup server[[ {store.fields.ids}]]"
  says: "was unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  recovered: "became available again"
  nodes_after: to
  reason: "the backup server[[ {store.fields.ids}]] was unavailable"
impact: {effect: unknown, text: "Disk on the unavailable storage", harm: backup_status, interrupts: backups}
check: "Offline backup servers"
component: pbs
error: {text: "{store.quote}"}
criticality: low
severity_reason: "backups to this storage fail while it is unavailable"
confidence: 0.9
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {kind: pbs, phase: "", refused: "", backed_up_server: ""}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the status of the backup storage"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --content backup"
    expect: "the status of the backup storage[[ {store.fields.ids}]] is `active`."
avoid: []
fix:
  - text: "Check the backup server and its certificate fingerprint and API token in storage.cfg, because backups fail until the connection works"
    aim: restore
    while: lasting
    urgency: unprotected
    explained: false
prevent:
  - text: "Enable fleecing for the backup jobs (Proxmox VE 8.2 or later), so that guest writes do not wait for the backup server during a backup"
    goal: fleecing
    where: {backing_up: {not: ""}}
why: |
  Backups fail while the backup server is unavailable. Guests normally keep running, but a guest that is being backed
  up at that time can hang.
not_to_confuse:
  - "A failure of a storage that holds guest disks. Guests do not run from a backup server."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_pbs
examples:
  - name: connection refused
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: pbs1: error fetching datastores - 500 Can't connect to 192.0.2.20:8007 (Connection refused)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: another daemon's refusal
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
