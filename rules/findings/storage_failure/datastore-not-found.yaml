id: datastore-not-found
class: storage_failure
title: "The datastore of storage {store.fields.storage} was not found[[ by {node}]]"
summary: "The backup server of storage {store.fields.storage} responded, but did not list its datastore.[[ The problem was detected at {store.start}.]][[ The storage holds {store.fields.serves}.]]"
course: outage
headline:
  subject: "Storage {store.fields.storage}"
  says: "was unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  recovered: "became available again"
  nodes_after: on
  reason: "the datastore of storage {store.fields.storage} was not found"
check: "Missing datastores on backup servers"
impact: {interrupts: backups}
component: pbs
error: {text: "{store.fields.error}"}
criticality: medium
severity_reason: "backups to this storage fail while its datastore is not found"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {how: no_datastore}, on: same}
storages: "{store.fields.ids}"
diagnose:
  - text: "Check that the storage is active"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "the status of the storage[[ {store.fields.ids}]] is `active`."
avoid: []
fix:
  - text: "Check that the datastore exists on the backup server and that the user or API token has permissions on it"
    aim: restore
    explained: false
    while: lasting
    urgency: unprotected
why: |
  A backup server lists only the datastores that the user may see. The message is therefore the same for a datastore
  that does not exist and for one without permissions.
not_to_confuse:
  - "A backup server that does not respond or rejects the login."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_pbs
examples:
  - name: the datastore is not listed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: pbs1: Cannot find datastore 'main', check permissions and existence!
        Mar 14 02:13:17 alpha pvestatd[1820]: pbs1: Cannot find datastore 'main', check permissions and existence!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the login is rejected
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: pbs1: error fetching datastores - 401 Unauthorized
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
