id: path-failed
class: storage_failure
title: "{node} lost a multipath path"
summary: "{node} logged a failed path of a multipath device[[ at {path.start}]]: “{path.quote}”. I/O continues as long as another path works."
course: fault
headline:
  says: "lost a multipath path"
  many: "lost multipath paths"
  since: "has had at least one multipath path failure"
  since_many: "have had multipath path failures"
  now: "has had a multipath path failure"
  now_many: "have had multipath path failures"
  reason: "a multipath path[[ on {elsewhere}]] failed"
check: "Multipath path failures"
component: san
criticality: low
severity_reason: "path redundancy is reduced, but no loss of all paths was detected"
confidence: 0.85
per: node
merge: 10m
find:
  # The count of remaining paths proves no failure, because it is also logged when a path returns.
  - {as: path, event: storage.path_failed, on: same}
  - {as: known, absence: {any: [{state: [storage.offline, storage.degraded], where: {phase: ""}, on: same}, {state: [storage.offline, storage.degraded], on: same, between: [path.start - 2m, path.end + 2m]}, {event: storage.lun_deleted, on: any, between: [path.start - 5m, path.start + 1m]}]}, coverage: best_effort}
diagnose:
  - text: "Check the state of the multipath paths"
    on: "{node}"
    command: "multipath -ll"
    expect: "every path shows `active ready running`."
avoid:
  - text: "Do not unplug any other storage cable until the failed path is restored, because it could carry the last working path"
fix:
  - text: "Check the cable, switch port and storage controller of the failed path before another path fails"
    aim: restore
    while: lasting
why: |
  Multipath tolerates the failure of a path. Until that path is restored, a further failure can disconnect all guest
  disks on the storage.
not_to_confuse:
  - "The failure of all paths, which makes the storage unreachable."
references:
  - https://pve.proxmox.com/wiki/Multipath
examples:
  - name: a path by its number
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: multipath: 252:2: Failing path 8:16.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it is back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha multipathd[911]: 8:16: reinstated
        Mar 14 02:13:07 alpha multipathd[911]: mpatha: remaining active paths: 2
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
