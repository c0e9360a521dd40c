id: stale-lock
stage: guests
restores: "unlocked:{guest}"
goal: "Remove the[[ {lock}]] lock from {guest} if no task holds it."
goal_many: "Remove the locks from {subjects} if no task holds them."
table: {Guest: guest, Node: node, Lock: lock}
cautions:
  - {text: "Do not start {guest} before you repeat the rollback. Its disks can be from different times.", when: lock=rollback}
  - {text: "Do not start {guest}, and turn off its start at boot. Its disks are incomplete unless its creation, import, restore or clone has finished.", when: lock=create|import|clone}
  - {text: "Do not start {guest}. Its removal has begun, and disks may be missing.", when: lock=destroyed}
  - {text: "Do not unlock {guest} while its HA state is `started`, because HA would start it with incomplete disks.", when: [is_incomplete, is_ha], unless: is_stale}
  - {text: "Do not delete a copy of a disk of {guest} until the guest works again. The interrupted task may have left a partial copy beside the complete one.", when: lock=migrate|disk}
forbids:
  - {text: "{tool} start {vmid}", when: is_incomplete}
  - {text: "ha-manager set {guest} --state started", when: is_incomplete}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a killed backup of an HA container. Migration and snapshot locks were set manually, and no others were tested.
  stopped_when: a backup of the guest was running
steps:
  - role: check
    text: "Check that the lock of {every_guest} is unchanged."
    on: "{node}"
    command: "{tool} config {vmid} | grep ^lock"
    expect: "a `lock:` line[[ with `{lock}`]]."
    otherwise: That lock has been released, and any other lock needs its own steps. Skip to {next_step}.
    skip_past: resume
  - role: check
    text: "Confirm that {guest} was not migrated to another cluster, which leaves the old copy locked on purpose."
    expect: "no other cluster has this guest."
    otherwise: "Stop, and keep the lock. Both copies would run with the same addresses."
    when: lock=migrate
    unless: was_interrupted
  - role: check
    text: "Check that the migration left no second instance of {guest}."
    on: "{item}"
    each: task_nodes
    command: "ps -eo args | grep -owE '([k]vm -id|[l]xc-start.* -n) {vmid}'"
    expect: "no node other than {node} lists a process."
    otherwise: Stop, and keep the lock. Collect again.
    when: lock=migrate
  # A backup job for several guests has no ID, and a clone has that of its source, so the list is not filtered.
  - role: check
    text: "Check that no task holds the lock. A backup job or a clone does not show the ID of the guest that it locks."
    on: "{item}"
    each: task_nodes
    command: "pvenode task list --source active"
    expect: "no task is running, other than consoles (`vncproxy`, `vncshell`)."
    otherwise: Wait for the task to finish, because two tasks could modify the same disks. Then repeat this check.
    when: is_stale
  - role: check
    text: "Check that no process uses the mounted file systems of {guest}."
    on: "{node}"
    command: "ls -l /proc/*/cwd /proc/*/fd 2>/dev/null | grep /var/lib/lxc/{vmid}/rootfs"
    expect: "no output. Only in that case, run `pct unmount {vmid}`, which also removes the lock."
    otherwise: "Wait until that work is finished."
    when: lock=mounted
    last: true
  - role: check
    text: "Check that {guest} is no longer being trimmed."
    on: "{node}"
    command: "ps -eo args | grep '[f]strim'"
    expect: "no output. Only in that case, run `pct unlock {vmid}`."
    otherwise: "Wait for the command to finish."
    when: lock=fstrim
    last: true
  - role: check
    text: "Check whether a task holds the lock. A backup job or a clone does not show the ID of the guest that it locks."
    on: "{item}"
    each: task_nodes
    command: "pvenode task list --source active"
    expect: "no task is running, other than consoles (`vncproxy`, `vncshell`). Only in that case, run `{tool} unlock {vmid}` on {node}."
    otherwise: "Wait for the task to finish, because two tasks could modify the same disks."
    unless: is_stale
    last: true
  - role: check
    text: "Check that the memory image of {guest} is still missing."
    on: "{node}"
    command: "timeout -k 5 20 pvesm list {image_storage} --vmid {vmid}"
    expect: "the command succeeds and does not list {image}."
    otherwise: Stop, and keep the lock. The guest can resume once its image is available.
    when: [lock=suspended, image]
  # A rollback stops the guest first, so a running one was started despite its lock and has newer data.
  - role: check
    text: "Check that {guest} has not been started since its rollback failed."
    on: "{node}"
    command: "{tool} status {vmid}; pvenode task list --source all --vmid {vmid} --limit 50"
    expect: "`status: stopped`. The failed rollback is listed, and no later start is running or has ended with `OK` or `WARNINGS`."
    otherwise: Stop, and save its new data first, because another rollback discards it.
    when: lock=rollback
  # A live import or restore runs the guest, which can outlive its task.
  - role: check
    text: "Check that {guest} is not running, because the next step would shut it down."
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: Stop, and keep the lock. Save the data of the guest, because it may not start again. Then shut it down from inside, and repeat this repair.
    when: [is_incomplete, is_ha]
    unless: lock=rollback
  - role: protect
    text: "Keep HA from starting {guest} after the unlock."
    on: "{node}"
    command: "ha-manager set {guest} --state disabled"
    when: [is_incomplete, is_ha]
  - role: change
    text: "Remove the lock."
    on: "{node}"
    command: "{tool} unlock {vmid}"
  - role: change
    text: "Discard the unusable memory image of {guest}. Its next start is a normal boot."
    on: "{node}"
    command: "qm set {vmid} --delete vmstate"
    when: [lock=suspended|suspending, image]
  - role: check
    text: "Check that snapshot {item} of {guest} is still incomplete."
    on: "{node}"
    each: incomplete_snapshots
    command: "{tool} config {vmid} --snapshot {item} | grep ^snapstate"
    expect: "a `snapstate` line."
    otherwise: Keep that snapshot, and skip to {next_step}.
    skip_past: delete-snapshot
  - role: check
    text: "Check the holds on {error_snapshot}, which kept the task from deleting it."
    on: "{node}"
    command: "zfs holds {error_snapshot}"
    expect: "no hold is listed."
    otherwise: >-
      The tag names the tool that set the hold, which may need this snapshot for its next backup or sync. If it does not, remove the hold with `zfs release`, and repeat this check.
      If it does, keep the snapshot for now, and skip to {next_step}.
    when: [incomplete_snapshots, error=snapshot-held]
    skip_past: delete-snapshot
  - role: change
    text: "Fix the error with which the task failed: “{task_error}”."
    when: [incomplete_snapshots, task_error]
    unless: error=snapshot-held|snapshot-not-on-storage
  # With `--force`, each error of a storage is only a warning (pve-guest-common:src/PVE/AbstractConfig.pm).
  - role: change
    text: "Remove snapshot {item} from the configuration of {guest}. This needs `--force`, because a disk no longer has that snapshot."
    on: "{node}"
    each: incomplete_snapshots
    command: "{tool} delsnapshot {vmid} {item} --force"
    expect: "any warning says only that the snapshot was not found."
    otherwise: "The snapshot in that warning is still on its storage, hidden from Proxmox VE. Fix the error, and delete that snapshot there, but not its volume."
    when: error=snapshot-not-on-storage
  - role: change
    name: delete-snapshot
    text: "Delete the incomplete snapshot {item} of {guest}."
    on: "{node}"
    each: incomplete_snapshots
    command: "{tool} delsnapshot {vmid} {item}"
    expect: "no error."
    otherwise: >-
      Run `{tool} unlock {vmid}`, because the failure locks the guest again. Add `--force` only if the error says that a disk does not have the snapshot.
      Fix any other error and repeat this step, because `--force` would leave the snapshot on its storage, hidden from Proxmox VE.
    unless: error=snapshot-not-on-storage
  # Neither the task nor the configuration records which snapshot was chosen.
  - role: change
    text: "Repeat the rollback with `{tool} rollback {vmid}` and the name of the same snapshot[[ (the guest has {snapshots})]]. This discards all changes since that snapshot."
    on: "{node}"
    when: lock=rollback
  - role: verify
    text: "Verify that the lock is gone."
    on: "{node}"
    command: "{tool} config {vmid} | grep ^lock"
    expect: "no output."
    unless: repeats_start
  - {include: start-guest, when: repeats_start}
  - role: change
    text: "Once the rollback has succeeded, start {guest} if it should run."
    when: lock=rollback
    hands_over: true
  - role: change
    text: "Repeat the creation, import, restore or clone with a new VMID. Remove {guest} only after the new guest works."
    when: lock=create|import|clone
    hands_over: true
  - role: change
    name: resume
    text: "Resume {guest} if it is paused."
    on: "{node}"
    command: "qm resume {vmid}"
    when: lock=suspending
afterward:
  - {text: "If {guest} has disks on ZFS, check both nodes for a leftover `__migration__` snapshot or a partial copy, which can make the next migration fail.", when: lock=migrate}
  - {text: "Back up {guest} again.", when: lock=backup, unless: allows_fuse}
  - {text: "Back up {guest} again while it is shut down, because a backup can leave a running container with FUSE mounts frozen.", when: [lock=backup, allows_fuse]}
  - {text: "Check {failing_disks:disk|disks} {failing_disks} before that backup, because a full read strains a disk that has errors.", when: [lock=backup, failing_disks]}
  - {text: "Fix the cause of the I/O error before that backup.", when: [lock=backup, unreadable_guests], unless: failing_disks}
examples:
  - name: an interrupted backup
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: backup
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam: 1 69B3D000 received interrupt
    expect: {commands: [grep ^lock, pvenode task list, qm unlock 100, grep ^lock], never: [qm start, ha-manager]}
  - name: the lock refused a start
    base: guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: backup
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: 1 69B3D010 VM is locked (backup)
        UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam: 1 69B3D000 interrupted by signal
    expect: {commands: [qm unlock 100, qm start 100]}
  - name: a job for all guests is running
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: backup
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdump::root@pam: 0
    expect: {repair: false}
  - name: an interrupted snapshot
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: snapshot
        memory: 2048
        scsi0: nas:100/a.qcow2

        [before]
        snapstate: prepare
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmsnapshot:100:root@pam: 1 69B3D000 received interrupt
    expect: {commands: [qm unlock 100, --snapshot before, qm delsnapshot 100 before], never: [--force]}
  - name: a hold kept a snapshot from being deleted
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: snapshot-delete
        memory: 2048
        scsi0: fast:vm-100-disk-0

        [monday]
        snapstate: delete
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmdelsnapshot:100:root@pam: 1 69B3D000 zfs error: cannot destroy snapshot fast/vm-100-disk-0@monday: it's being held.
    expect: {commands: [qm unlock 100, zfs holds fast/vm-100-disk-0@monday, qm delsnapshot 100 monday], never: [--force]}
  - name: a clone depends on the snapshot
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: snapshot-delete
        memory: 2048
        scsi0: fast:vm-100-disk-0

        [monday]
        snapstate: delete
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmdelsnapshot:100:root@pam: 1 69B3D000 zfs error: cannot destroy 'fast/vm-100-disk-0@monday': snapshot has dependent clones
    expect: {commands: [qm unlock 100, qm delsnapshot 100 monday], never: [--force], says: [dependent clones]}
  - name: the storage no longer has the snapshot
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: snapshot-delete
        memory: 2048
        scsi0: fast:vm-100-disk-0

        [monday]
        snapstate: delete
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmdelsnapshot:100:root@pam: 1 69B3D000 zfs error: could not find any snapshots to destroy; check snapshot names.
    expect: {commands: [qm unlock 100, qm delsnapshot 100 monday --force]}
  - name: an interrupted rollback
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: rollback
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmrollback:100:root@pam: 1 69B3D000 received interrupt
    expect: {commands: [qm status 100, --state disabled, qm unlock 100], never: [qm start], says: [Repeat the rollback]}
  - name: an interrupted restore
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: create
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmrestore:100:root@pam: 1 69B3D000 received interrupt
    expect: {commands: [qm status 100, --state disabled, qm unlock 100], says: [Do not start]}
  - name: an interrupted migration
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: migrate
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmigrate:100:root@pam: 1 69B3D000 received interrupt
    expect: {commands: [ps -eo, pvenode task list, qm unlock 100]}
  - name: an interrupted hibernation
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: suspending
        memory: 2048
        scsi0: nas:100/a.qcow2
        vmstate: nas:100/state.raw
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmsuspend:100:root@pam: 1 69B3D000 received interrupt
    expect: {commands: [grep ^lock, qm unlock 100, --delete vmstate]}
  - name: a mounted container is unmounted instead
    lines:
      alpha: |
        Mar 14 02:10:00 alpha pvedaemon[4021]: CT 120 is locked (mounted)
    expect: {commands: [pct config 120], never: [pct unlock], says: [pct unmount 120]}
