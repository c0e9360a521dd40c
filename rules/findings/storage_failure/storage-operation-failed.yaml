id: storage-operation-failed
class: storage_failure
title: "An operation on storage {failed.fields.storage} failed[[ on {node}]]"
summary: "An operation on storage {failed.fields.storage} failed[[ on {node}]][[ at {failed.start}]] while it held the cluster-wide lock of the storage."
check: "Failed operations under a storage lock"
course: event
headline:
  subject: "An operation on storage {failed.fields.storage}"
  says: "failed"
  nodes_after: on
  detail: "{failed.fields.reason}"
  reason: "an operation on storage {failed.fields.storage} failed"
error: {text: "{failed.fields.reason}"}
criticality: low
severity_reason: "the error shows only that one operation failed"
confidence: 0.9
per: node
merge: 10m
find:
  - {as: failed, event: cfs_lock_error, where: {storage: {not: ""}, reason: {contains: ["command '", "error:", "failed:"]}}, on: same}
  - as: known
    absence: {state: [task.failed, storage.offline, storage.full], on: same, between: [failed.start - 1m, failed.end + 1m]}
    coverage: best_effort
storages: "{failed.fields.storage}"
diagnose:
  - text: "Check that the storage is active"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --storage {failed.fields.storage}"
avoid: []
fix: []
why: |
  Proxmox VE locks a shared storage while it creates or removes a volume. An error of the storage's own command is then
  reported with the name of that lock, although the lock did not cause it.
not_to_confuse:
  - "A timeout while waiting for the lock, which another task holds."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: a command times out
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[900]: error during cfs-locked 'storage-san' operation: command '/sbin/lvs' failed: got timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the lock is not granted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[900]: error during cfs-locked 'storage-san' operation: got lock request timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
