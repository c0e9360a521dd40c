id: incomplete-guest
stage: guests
goal: Replace the incomplete disks of {guest}.
cautions:
  - Do not start {guest}, and turn off its start at boot. A task did not finish writing its disks, and an unlock does not repair them.
forbids: ["{tool} start {vmid}", "ha-manager set {guest} --state started"]
tested: {extent: none, limits: "No import has failed in the lab."}
steps:
  - role: check
    text: Check that {guest} has not been repaired or started since that task failed.
    on: "{node}"
    command: "{tool} status {vmid}; pvenode task list --source all --vmid {vmid} --limit 50"
    expect: "`status: stopped`. The failed task is listed, and no later creation, restore, rollback or start is running or has ended with `OK` or `WARNINGS`."
    otherwise: Stop, wait for any running task, and collect again. If it was only started, save its new data, and check its file systems.
  - role: protect
    text: Keep HA from starting {guest}.
    on: "{node}"
    command: ha-manager set {guest} --state disabled
    when: is_ha
  - role: change
    text: Fix any error in the log of that task. Repeat the rollback with `{tool} rollback {vmid}` and the name of the same snapshot. This discards all changes since that snapshot.
    on: "{node}"
    when: task=rollback
    hands_over: true
  - role: change
    text: Fix the error in the log of that task, and repeat the import or restore with a new VMID. Remove {guest} only after the new guest works, because it may have data that was written during the task.
    unless: task=rollback
    hands_over: true
examples:
  - name: a failed live import was unlocked
    base: guest-on-nas
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: 1 69B3D010 VM is locked (import)
        UPID:alpha:00001000:00002000:69B3CF10:qmcreate:100:root@pam: 1 69B3D000 live-restore failed
    expect: {commands: [qm status 100], says: [Do not start, new VMID], never: [qm start, qm unlock]}
  - name: a failed rollback was unlocked
    base: ha-guest-on-nas
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: 1 69B3D010 VM is locked (rollback)
        UPID:alpha:00001000:00002000:69B3CF10:qmrollback:100:root@pam: 1 69B3D000 received interrupt
    expect: {commands: [qm status 100, --state disabled], says: [Repeat the rollback], never: [qm start, --state started]}
  - name: a restore failed before it wrote to the disks
    base: guest-on-nas
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: 1 69B3D010 storage 'nas' is not online
        UPID:alpha:00001000:00002000:69B3CF10:qmrestore:100:root@pam: 1 69B3D000 storage 'nas' is not online
    expect: {repair: false}
