id: guest-paused
rules: [guest-paused, guest-paused-on-io-error, guest-paused-by-migration]
stage: guests
restores: "unpaused:{guest}"
starts: included
goal: Bring the paused {label} back into service.
goal_many: Bring the paused {subjects} back into service.
cautions:
  - text: Do not stop or reset {every_guest}, because the pending writes would be lost.
    when: pause.fields.status=io-error
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered SIGSTOP and a requested pause of HA guests, and the option `freeze`.
steps:
  - role: check
    text: Check that the storage of {every_guest} is active and has free space.
    when: pause.fields.status=io-error
    unless: pause.fields.blocked_by
    on: "{node}"
    command: timeout -k 5 20 pvesm status
    expect: The status is `active`, and `Available` is above 0.
    otherwise: Repair the storage, or the VM pauses again. Then repeat this check.
  - role: change
    text: Resume {every_guest}.
    when: pause.fields.status=io-error|paused|suspended|prelaunch
    on: "{node}"
    command: qm resume {vmid}
  # `pct resume` would restore a checkpoint instead.
  - role: change
    text: Thaw {every_guest}.
    when: pause.fields.status=frozen
    on: "{node}"
    command: echo 0 | tee /sys/fs/cgroup/lxc/{vmid}/cgroup.freeze /sys/fs/cgroup/lxc/{vmid}/ns/cgroup.freeze
  - role: change
    text: Keep the next start from pausing again.
    when: pause.fields.status=prelaunch
    on: "{node}"
    command: qm set {vmid} --delete freeze
  - role: change
    text: Let the QEMU process continue.
    when: pause.fields.status=signaled
    on: "{node}"
    command: kill -CONT {pause.fields.pid}
  - role: check
    text: Check that the status of {every_guest} is unchanged.
    when: pause.fields.status=internal-error|guest-panicked|watchdog
    on: "{node}"
    command: qm status {vmid}
    expect: "`status: {pause.fields.status}`."
    otherwise: Skip to {next_step}.
    skip_past: restart
  - role: change
    name: restart
    text: Stop {every_guest} with `qm stop`, and start it again once its status is `stopped`. It cannot be resumed from this state, so its unwritten data is lost.
    acts: [restart guest]
    when: pause.fields.status=internal-error|guest-panicked|watchdog
  - role: verify
    text: Verify that {every_guest} responds.
    unless: is_vm
    on: "{node}"
    command: timeout -k 5 20 pct exec {vmid} -- uptime
    expect: It prints the uptime.
  - role: verify
    text: Verify the status after a minute.
    when: is_vm
    on: "{node}"
    command: qm status {vmid}
    expect: "`status: running`."
    otherwise: Check the kernel log for storage and hardware errors, and collect again.
examples:
  - name: an I/O error
    files:
      alpha/etc/pve/.rrd: |
        pve2.3-vm/100:86400:erp:io-error:0:1773455395:2:0:2147483648:1073741824:34359738368:0:1000:1000:1000:1000
    expect: {commands: [pvesm status, qm resume 100, qm status 100], never: [qm start]}
  - name: the VM is running
    files:
      alpha/etc/pve/.rrd: |
        pve2.3-vm/100:86400:erp:running:0:1773455395:2:0:2147483648:1073741824:34359738368:0:1000:1000:1000:1000
    expect: {repair: false}
