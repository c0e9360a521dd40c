id: start-guest-if-safe
steps:
  - role: protect
    text: Do not start {guest} yet. {prohibition}
    when: prohibition
    last: true
  - role: protect
    text: Do not start {every_guest} until the failure is repaired. Then collect again for the remaining steps.
    when: waits_for_repair
    last: true
  - role: check
    text: Find the node and the state of {every_guest}, which the bundle does not show.
    unless: node
    on: "{any_node}"
    command: pvesh get /cluster/resources --type vm
    expect: The status is `running`.
    otherwise: Start the guest on the listed node, once that node and the guest's storage work.
    last: true
  - role: verify
    text: Verify that the running backup has started {every_guest} again.
    when: awaits_backup
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: running`, once the backup has ended."
    otherwise: Do not unlock the guest while its backup is running. If it stays down after that, collect again.
    last: true
  - role: change
    text: "Repair this failure before you start {guest}: {obstacle_without_fix}."
    when: obstacle_without_fix
  - role: check
    text: Check that {node} has enough memory for {guest}, because the OOM killer could otherwise terminate it or another guest again.
    when: [was_out_of_memory, is_vm]
    on: "{node}"
    command: "grep MemAvailable /proc/meminfo; qm config {vmid} | grep ^memory"
    expect: "`MemAvailable` (in KiB) is well above the `memory` of the VM (in MiB)."
    otherwise: Lower the memory of the VM with `qm set {vmid} --memory SIZE`, or free memory on the node, such as that of the ZFS ARC, and repeat this check.
  - role: check
    text: Check which addresses {guest} and {address_owner} use. Both are configured with {shared_address}, but a VM can override its cloud-init settings.
    when: shared_address
    expect: Their addresses differ.
    otherwise: Give one of them another address, and repeat this check.
  - {include: check-guest-storage, unless: starts_by_itself}
  - {include: start-guest, unless: starts_by_itself}
  - role: verify
    text: Verify that “Start at boot” has started {every_guest}.
    when: starts_by_itself
    unless: is_ha
    on: "{node}"
    command: "{tool} list"
    expect: "`running`, after any startup delays."
    otherwise: Read the log of the task “Bulk start VMs and Containers”, and use `{tool} start`.
  - role: verify
    text: Verify that HA has started {every_guest}.
    when: [starts_by_itself, is_ha]
    on: "{any_node}"
    command: ha-manager status
    expect: The state is `started` within two minutes, and the LRM of that node is `active`.
    otherwise: Read the error of the start task, and collect again.
afterward:
  - text: If the storage is late at every boot, delay the start of the guests with `pvenode config set --startall-onboot-delay 120`. If a guest serves it, give that guest the first startup order and a delay.
    when: was_storage_late
  - text: To start {every_guest} automatically after a reboot, enable “Start at boot” (`onboot`) in the guest's options.
    when: stays_down=no_onboot
