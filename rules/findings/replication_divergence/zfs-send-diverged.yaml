id: zfs-send-diverged
class: replication_divergence
title: "The {send.fields.tool} replica[[ of {send.fields.datasets}]] has diverged from its source"
summary: "Replication with {send.fields.tool}[[ on {node}]] failed[[ for {send.fields.datasets}]][[ at {send.start}]] because {send.fields.how}.[[ The affected replicas are {send.fields.replicas}.]][[ The source holds data of {guests}.]] {send.fields.closed_by}"
headline:
  subject: "Replication[[ of {send.fields.datasets}]] with {send.fields.tool}"
  says: "failed"
  since: "failed and has had no logged success"
  now: "failed in its last logged run"
  recovered: "ran again without an error"
  because: "{send.fields.how}"
phrases:
  send.fields.how:
    no_common: "the source and the target[[ {send.fields.replica}]] had no common snapshot"
    modified: "the target[[ {send.fields.replica}]] had been modified since its last snapshot"
    other_snapshot: "the target[[ {send.fields.replica}]] had a snapshot that did not match the source"
    exists: "the target[[ {send.fields.replica}]] already existed"
    base_missing: "the base snapshot no longer existed on the source"
  send.fields.closed_by:
    succeeded: "A later transfer logged no error."
    "": "The replica stays outdated until this is resolved, and it may hold data that the source does not have."
check: "Diverged replicas of syncoid, znapzend and pve-zsync"
component: zfs
course: fault
impact: {effect: unknown, text: "Replica not updated", harm: copies_only}
criticality: high
severity_reason: "the replica is no longer updated, so a recovery from it would use old data"
criticality_when:
  - {to: medium, because: "the replica was not updated for a time, but a later transfer logged no error", when: {state: send.diverged, where: {closed_by: succeeded, datasets: "{send.fields.datasets}"}, on: same, between: [send.start, send.start]}}
confidence: 0.95
per: node
find:
  - {as: send, state: send.diverged, on: same}
guests: "{send.fields.guests}"
diagnose:
  - text: "List the snapshots of the source and of the target, and compare their GUIDs"
    on: "the source and the target host"
    command: "zfs list -t snapshot -o name,guid,creation -s creation"
    expect: "a GUID that appears on both sides is a common snapshot. Newer snapshots on the target hold data that the source may not have."
    while: lasting
  - text: "Check whether anything was written to {send.fields.target} after its last snapshot"
    on: "the target host"
    command: "zfs get written,readonly {send.fields.target}"
    expect: "`written` is 0. A higher value means that a guest or a program used the replica, so inspect its data first."
    where: {target: {not: ""}}
    while: lasting
avoid:
  - text: "Do not run syncoid with `--force-delete`, and do not destroy or roll back the target, because that deletes data that only the target may have"
    where: {tool: syncoid}
    while: lasting
  - text: "Do not follow znapzend's hint to destroy the existing snapshots, because that deletes the backup history on the target"
    where: {tool: znapzend}
    while: lasting
  - text: "Do not destroy or roll back the target or force the receive with `-F`, even if the error suggests it, because that discards the target's data"
    where: {tool: [pve-zsync, zfs send]}
    while: lasting
fix:
  - text: "Once the source is confirmed as current, keep the old replica by renaming it with the prefix `old-`, then run a full transfer with {send.fields.tool}"
    aim: restore
    caution: "The target pool needs free space for both replicas. Keep the old one until the new one is complete."
    follows_check: true
    while: lasting
prevent:
  - text: "Set `readonly=on` on the replica, and do not mount it or start guests from it"
    where: {how: modified}
  - text: "Keep snapshots or bookmarks on the source for longer than the target can be offline, and take no snapshots on the target"
    where: {how: {not: modified}}
why: |
  An incremental ZFS transfer needs a snapshot that both sides have, and a target that has not changed since. The tools
  can only continue by discarding data on the target, which may be the only backup. Renaming the target keeps that data.
not_to_confuse:
  - "The built-in storage replication of Proxmox VE, which does not manage or show these transfers."
references:
  - https://pve.proxmox.com/wiki/ZFS_on_Linux
  - https://openzfs.github.io/openzfs-docs/man/master/8/zfs-receive.8.html
examples:
  - name: syncoid finds no common snapshot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha syncoid[1501]: CRITICAL ERROR: Target cold/vm-120-disk-0 exists but has no snapshots matching with rpool/data/vm-120-disk-0!
    expect: {fires: {nodes: [alpha], criticality: high, count: 1}}
  - name: the built-in replication has the same error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: cannot receive incremental stream: destination rpool/data/vm-120-disk-0 has been modified
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
