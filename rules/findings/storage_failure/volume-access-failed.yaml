id: volume-access-failed
class: storage_failure
title: "An operation on a volume failed[[ on {node}]]"
summary: "An operation on a volume failed[[ on {node}]][[ at {failed.start}]]: “{failed.quote}”."
headline:
  subject: "An operation on a volume"
  says: "failed"
  nodes_after: on
  detail: "{failed.quote}"
  reason: "an operation on a volume[[ on {elsewhere}]] failed"
check: "Volume errors outside of tasks"
error: {text: "{failed.quote}"}
course: event
criticality: low
severity_reason: "the logs show no failed task or offline storage at that time"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: failed, event: storage.volume_error, on: same}
  - {as: alone, absence: {state: [task.failed, storage.offline], where: {ordinary: {not: refused}}, on: same, between: [failed.start - 10m, failed.end + 10m]}, coverage: best_effort}
diagnose:
  - text: "Check that all storages are active, and whether a task failed"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status; pvenode task list --errors 1"
    expect: "every enabled storage is `active`."
avoid: []
fix:
  - text: "Check that the volume exists on its storage and that no other process is using it"
    aim: restore
    explained: false
why: |
  A storage plugin could not map, inspect or release a volume. The guest that owns the volume may fail to start or migrate.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: an image cannot be mapped
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[4101]: can't map rbd volume vm-105-disk-0: rbd: sysfs write failed
    expect: {fires: {nodes: [alpha]}}
  - name: the storage is offline, which is its own finding
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:00 alpha pvestatd[1820]: storage 'san1' is not online
        Mar 14 02:13:07 alpha pvestatd[1820]: iscsi session scan failed: got timeout
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
