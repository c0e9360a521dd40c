id: storage-hangs
class: storage_failure
title: "{hang.fields.layer}[[ (storage {hang.fields.storage})]][[ on {node}]] does not respond"
summary: "{hang.fields.layer}[[ (storage {hang.fields.storage})]][[ on {node}]] did not respond when the bundle was collected[[ at {hang.start}]].[[ `{hang.fields.command}` timed out.]][[ The process list shows {hang.fields.waiting} waiting for it.]]"
check: "Storage timeouts and waiting processes during the collection"
course: fault
kind: state
headline:
  subject: "{hang.fields.layer}[[ (storage {hang.fields.storage})]][[ on {node}]]"
  says: "did not respond"
  since: "has not responded"
  now: "does not respond"
  consequence: "[[The hang blocks {hang.fields.waiting}.]]"
  reason: "a storage[[ on {elsewhere}]] did not respond"
  mechanism: "A process that accesses a hung storage waits without an error, so the logs may not show when the hang began."
phrases:
  hang.fields.layer:
    fuse: "A FUSE mount"
    nfs: "An NFS share"
    cifs: "An SMB share"
    cephfs: "A CephFS mount"
    zfs: "A ZFS pool"
    disk: "A block device"
    "": "A file system"
guests: "{hang.fields.backing_up}"
impact: {effect: unknown, text: "Backup hangs"}
storages: "{hang.fields.storage}"
criticality: medium
severity_reason: "every process that accesses the storage hangs, including backups and the status updates of pvestatd"
criticality_when:
  - {to: high, because: "guests with disks on this storage cannot read or write", when: {state: mount.hung, where: {layer: [zfs, disk], signs: {above: 1}}, on: same}}
confidence: 0.75
confidence_when:
  - {add: 0.2, because: "several commands or processes were waiting", when: {state: mount.hung, where: {signs: {above: 1}}, on: same}}
per: node
find:
  - {as: hang, state: mount.hung, on: same}
  - as: unexplained  # An outage that the logs show to be in progress has a finding of its own, which names the storage.
    absence: {state: storage.offline, where: {closed_by: "", lapsed_at: "", phase: "", source: {not: dump}}, on: same}
    coverage: best_effort
diagnose:
  - text: "Check which processes are still waiting, and whether the server process of a FUSE mount is stopped (state T)"
    on: "{node}"
    command: "ps -eo pid,stat,etimes,wchan:32,comm | awk '$2 ~ /^[DT]/ || $4 ~ /^(request_wait|rpc_wait|wait_for_resp)/'"
    expect: "no process stays in the list."
  - text: "Check which mount does not respond"
    on: "{node}"
    command: "awk '$3 ~ /^(nfs4?|cifs|smb3|ceph|fuse(\\..*)?)$/ {print $2}' /proc/mounts | while read -r m; do timeout -s KILL 5 stat -f \"$m\" >/dev/null || echo \"$m\"; done"
    expect: "no output. Each mount that is printed did not respond within 5 seconds."
    where: {layer: [fuse, nfs, cifs, cephfs, ""], storage: ""}
  - text: "Check the kernel log for disk errors and a suspended pool"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel[[ --until {hang.start}]] -r -n 100 | tac"
    where: {layer: [zfs, disk, ""]}
avoid:
  - text: "Do not unlock a guest whose backup is hanging, because the task continues when the storage responds again"
fix:
  - text: "Reconnect the disks or the storage that the processes are waiting for"
    aim: restore
    where: {layer: [zfs, disk, ""]}
    follows_check: true
why: |
  A process that accesses an unresponsive file system waits without a time limit and usually logs nothing. While
  pvestatd waits, the web interface shows the node and its guests with a question mark.
not_to_confuse:
  - "A busy backup or guest, which waits briefly for each access."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: the pool commands timed out
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\nlimit\tcommands/zpool-status.txt\tzpool status: timed out after 20 s\nhangs\tcommands/zfs-list.txt\tzfs list -p: hung\n"
    expect: {fires: {nodes: [alpha], criticality: high, at_least: 0.95}}
  - name: a quick command has long been waiting for an SMB share
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        7001 6990 S      900 wait_for_response df
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: a long list of snapshots and a busy backup
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\nlimit\tcommands/zfs-snapshots.txt\tzfs list -p -t snapshot: timed out after 60 s\n"
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        7001 6990 D      900 rpc_wait_bit_killable zstd
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
