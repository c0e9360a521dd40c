id: storage-command-failed
class: storage_failure
title: "A storage command failed[[ on {node}]]"
summary: "A storage command failed[[ on {node}]][[ at {refused.start}]]: “{refused.quote}”."
course: event
headline:
  subject: "A storage command"
  says: "failed"
  nodes_after: on
  detail: "{refused.quote}"
  reason: "a storage command[[ on {elsewhere}]] failed"
check: "Storage command errors"
error: {text: "{refused.quote}"}
criticality: medium
severity_reason: "tasks that depend on this command fail for as long as it fails"
confidence: 0.85
per: node
merge: 1h
find:
  - as: refused
    any:
      - {event: [storage.mount_failed, storage.rbd_error], on: same}
      - {snapshot: shell_failure, where: {about: storage}, on: same}
      - {event: storage.zfs_error, where: {error: {contains: cannot}}, on: same}
      - {event: command.failed, where: {command: {contains: --login}}, on: same}
      - {event: command.failed, where: {command: {contains: /mount}}, on: same}
  - as: known
    absence: {any: [{state: task.failed, where: {told: {contains: "{refused.quote}"}}, on: same}, {state: [storage.offline, storage.slow, storage.full, storage.degraded], on: same}, {state: task.failed, on: same, between: [refused.start - 10m, refused.end + 10m]}, {state: node.ended, where: {manner: [clean, unclean, unknown]}, on: same, between: [refused.start - 1m, refused.end + 1m]}]}
    coverage: best_effort
causes:
  - {name: network, cause: network, prior: 0.3, decided_by: "whether the node can reach the storage server with `ping` and on the port of the service"}
  - {name: configuration, cause: configuration, prior: 0.3, decided_by: "the entry in storage.cfg against the exports, names and permissions on the server"}
diagnose:
  - text: "Check that all storages are active"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "every enabled storage is `active`."
avoid: []
fix:
  - text: "Compare the server address and the export or pool name in /etc/pve/storage.cfg, and the credentials in /etc/pve/priv/, with the settings on the storage server"
    aim: restore
    while: lasting
    explained: false
why: |
  pvestatd tries to activate each storage every ten seconds. While a storage is inactive, guests with disks on it cannot
  start, and backups to it fail.
not_to_confuse:
  - "An error that names its storage, which is reported as a separate finding."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: the server refuses
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: mount error: mount.nfs: access denied by server while mounting
        Mar 14 02:13:17 alpha pvestatd[1820]: mount error: mount.nfs: access denied by server while mounting
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: all is well
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
