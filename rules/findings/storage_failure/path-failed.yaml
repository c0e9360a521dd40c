id: path-failed
class: storage_failure
title: "{node} lost a multipath path"
summary: "{node} marked a path to a multipath device as failed[[ at {path.start}]] ({times} times): “{path.quote}”. I/O continues as long as another path works."
course: fault
headline:
  says: "lost a multipath path"
  many: "lost multipath paths"
  since: "has had a failed multipath path"
  since_many: "have had failed multipath paths"
  now: "has a failed multipath path"
  now_many: "have failed multipath paths"
  reason: "a multipath path[[ on {elsewhere}]] failed"
check: "Multipath path failures"
component: san
criticality: low
severity_reason: "the logs show reduced path redundancy, but no loss of all paths"
confidence: 0.85
per: node
merge: 10m
find:
  - as: path
    any:
      - {event: storage.path_failed, on: same}
      - {event: storage.paths_remaining, where: {count: {above: 0}}, on: same}
  - {as: known, absence: {any: [{state: [storage.offline, storage.degraded], on: same}, {event: storage.lun_deleted, on: any, between: [path.start - 5m, path.start + 1m]}]}, coverage: best_effort}
look:
  - text: "See which paths are down"
    on: "{node}"
    command: "multipath -ll"
    expect: "`active ready running` behind each path: all are back."
hold:
  - text: "Pull no other cable of the storage before this path is back: it may be the last one"
press:
  - text: "Follow the path: cable, port of the switch, controller of the storage"
    while: lasting
why: |
  Two paths are there so that one may fail. Until it is mended the next fault takes the disks of all guests there.
not_to_confuse:
  - "All paths at once: then the storage itself is gone."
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
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
