id: filesystem-damaged
class: storage_failure
title: "The file system on {fs.fields.dev}[[ ({fs.fields.owner})]][[ of {node}]] {fs.fields.how}"
summary: "The file system on {fs.fields.dev}[[ of {node}]] {fs.fields.how}.[[ It belongs to {fs.fields.owner}.]][[ Its volume is {fs.fields.volume}.]][[ It was mounted at {fs.fields.mount}.]][[ The problem was detected at {fs.start}.]][[ Message: “{fs.quote}”.]][[ Guests with disks on this file system: {fs.fields.lying}.]]"
course: fault
headline:
  subject: "{fs.fields.place}"
  says: "{fs.fields.how}"
  since: "has been {fs.fields.condition}"
  now: "is {fs.fields.condition}"
  recovered: "was mounted again"
  because: "[[{fs.fields.metadata} found damaged metadata in the file system]]"
  lead: "[[The file system was mounted again at {unchecked.at} with its errors unrepaired.]][[ At {fs.fields.clean_at}, it was mounted without a warning about errors, which indicates a repair.]]"
  reason: "the file system on {fs.fields.dev}[[ of {elsewhere}]] reported errors"
  mechanism: "A file system that the kernel has made read-only or shut down should be checked before it is used again."
phrases:
  fs.fields.place:
    guest: "The file system of {fs.fields.owner}"
    "": "The file system on {fs.fields.dev}[[ of {node}]]"
    "/": "The root file system[[ of {node}]]"
    "*": "File system {fs.fields.mount}[[ ({fs.fields.storages})]][[ on {node}]]"
  fs.fields.condition: {stopped: "shut down", readonly: "read-only", errors: "reporting errors", unrepaired: "in need of repair"}
  fs.fields.how:
    stopped: "shut down after an error"
    readonly: "became read-only after an error"
    errors: "reported I/O or data errors"
    unrepaired: "reported unrepaired errors"
impact: {effect: unknown, text: "Disk on the failed file system", harm: damages_data}
check: "File system errors"
criticality: high
severity_reason: "a file system with errors can lose data or stop accepting writes"
criticality_when:
  - {to: low, because: "the kernel only reported errors that had been recorded earlier", when: {state: filesystem.damaged, where: {dev: "{fs.fields.dev}", how: unrepaired, condition: "{fs.fields.how}"}, on: same}}
confidence: 0.95
per: node
merge: 1h
find:
  - {as: fs, state: filesystem.damaged, on: same}
  - {as: failed, state: filesystem.damaged, where: {dev: "{fs.fields.dev}", how: [stopped, readonly]}, on: same, between: [fs.start, fs.start], optional: true}
  - {as: unchecked, event: storage.fs_unrepaired, where: {dev: "{failed.fields.dev}", what: {contains: mounting}}, on: same, between: [failed.start, failed.end + 10m], pick: first, optional: true}
causes:
  - name: disk
    cause: hardware
    prior: 0.5
    for:
      - {weight: 2.5, because: "a disk of the node had I/O errors around that time", state: [disk.failing, disk.failing_together], dependency: true, on: same, between: [fs.start - 1h, fs.end + 10m]}
    decided_by: "the SMART data of the underlying disk"
  - name: storage
    cause: storage_stall
    prior: -0.5
    for:
      - {weight: 3.0, because: "a storage of the node was offline or full around that time", state: [storage.offline, storage.full], dependency: true, on: same, between: [fs.start - 1h, fs.end + 10m]}
    decided_by: "the state of the underlying thin pool or network storage, if there is one"
  - {name: unknown, cause: unknown, prior: 0.0, decided_by: "the result of a file system check"}
guests: "{fs.fields.guests}"
storages: "{fs.fields.ids}"
diagnose:
  - text: "Identify the mount point of the device and the guest that it belongs to"
    on: "{node}"
    command: "lsblk -o NAME,KNAME,FSTYPE,MOUNTPOINT; dmesg --level=emerg,alert,crit,err | tail -n 50"
    where: {how: [errors, unrepaired], place: ""}
    expect: "the device is listed. A name such as `vm-105-disk-0` is a guest disk, and the mount point `/` is the root file system of the node."
avoid:
  - text: "Do not repair the file system while it is mounted or before you have copied important data"
fix:
  - text: "Unmount the file system, check it with `fsck` or `xfs_repair`, and mount it again (use a rescue system for the root file system)"
    aim: restore
    where: {how: [errors, unrepaired]}
    requires:
      text: "Check that the disk or storage below the file system works, and save an image or the important data"
      expect: "the kernel logs no new I/O errors, and the data is saved elsewhere."
why: |
  After a serious error, the kernel can shut a file system down or remount it read-only. If this affects the root file
  system, the node stops writing logs and its services fail.
not_to_confuse:
  - "A journal replay after an unclean shutdown, which does not indicate damage."
references:
  - https://docs.kernel.org/admin-guide/ext4.html
examples:
  - name: ext4 becomes read-only
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs error (device dm-4): ext4_journal_check_start:83: comm rsyslogd: Detected aborted journal
        Mar 14 02:13:08 alpha kernel: EXT4-fs (dm-4): Remounting filesystem read-only
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: XFS shuts itself down
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: XFS (sdd1): log I/O error -5
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a journal is replayed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs (dm-4): recovery complete
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
  - name: a later reminder of recorded errors does not lower the severity of the failure
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
        Mar 17 02:13:07 alpha kernel: EXT4-fs (sdb1): error count since last fsck: 3
    expect: {fires: {criticality: high}}
