id: lock-holder
rules: lock-held-by-task
when: lock.fields.why=unfinished
unless: lock.fields.closed_by
answers: [lock-file-timeout, task-failed, guest-start-failed]
stage: guests
goal: End the {lock.fields.task} task that keeps {label} locked.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a VM that ignores its shutdown, with and without HA.
  stopped_when: the task had ended
steps:
  - role: check
    text: Check that the {lock.fields.task} task is still running.
    on: "{node}"
    command: pvenode task status {lock.fields.upid}
    expect: the status is `running`.
    otherwise: Stop, because the task has released its lock.
  - role: change
    text: Stop the task, which releases the lock.
    on: "{node}"
    command: pvesh delete /nodes/{node}/tasks/{lock.fields.upid}
  - role: verify
    text: Verify that the task has ended.
    on: "{node}"
    command: pvenode task status {lock.fields.upid}
    expect: the status is `stopped` within 10 seconds.
    otherwise: The task is likely waiting for a storage that hangs. Restore that storage first.
  - role: change
    when: lock.fields.task=shutdown|reboot
    unless: is_ha
    text: Shut down {guest} from its console. If it does not respond there, run `{tool} stop {vmid}`, which loses its unsaved data. Then start it if it should run.
    on: "{node}"
  - role: change
    unless: [lock.fields.task=shutdown|reboot, is_ha]
    text: Repeat the request that the lock had blocked.
afterward:
  # A stop that the lock refuses puts the guest into the error state, and HA restarts a guest that shuts itself down.
  - text: Repeat the blocked request once {guest} is not in the HA error state, in which HA refuses it.
    when: is_ha
  - text: If {guest} ignores its shutdown again, run `{tool} stop {vmid}`, which loses its unsaved data.
    when: [is_ha, lock.fields.task=shutdown|reboot]
examples:
  - name: a VM ignores its shutdown
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmshutdown:100:root@pam: 0
        UPID:alpha:00001100:00008000:69B3D010:qmstop:100:root@pam: 1 69B3D01A can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
    expect:
      commands: [pvenode task status, "pvesh delete /nodes/alpha/tasks/UPID:alpha:00001000:"]
      never: [qm unlock]
      says: [qm stop 100]
  - name: HA could not stop its guest
    base: ha-guest-on-nas
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmreboot:100:root@pam: 0
        UPID:alpha:00001100:00008000:69B3D010:qmstop:100:root@pam: 1 69B3D01A can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
    expect: {commands: [pvenode task status, pvesh delete], says: [not in the HA error state]}
  - name: the shutdown has timed out since
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmshutdown:100:root@pam: 1 69B3D168 VM quit/powerdown failed - got timeout
        UPID:alpha:00001100:00008000:69B3D010:qmstop:100:root@pam: 1 69B3D01A can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
    expect: {repair: false}
