# advice/plan/command_effects.toml puts this before every step that stops a guest which has to start again.
id: guard-restart
steps:
  - role: check
    when: restart_obstacles
    text: Check what would leave {guest} down. It cannot start again while {restart_obstacles}.
    expect: That no longer applies[[, apart from the failure of {mount}]].
    otherwise: Stop until that is resolved, and leave the guest running.
  - role: check
    when: [tool, vmid]
    text: Check that no lock or pending change keeps {every_guest} from starting again.
    on: "{node}"
    command: "{tool} pending {vmid}"
    expect: No `lock` is listed, and each `new` or `del` line is intended. The listed volumes exist, and any `hookscript` works.
    otherwise: Stop until that is resolved, and leave the guest running. If a task such as a backup holds the lock, wait for it to end.
  - role: check
    text: Check that the node can start guests.
    on: "{node}"
    command: timeout -k 5 20 pvesm status; ip -br link; grep quorate /etc/pve/.members
    expect: The storages of each guest are `active`[[, apart from any on {mount}]], and its bridges are listed. In a cluster, `quorate` is 1.
    otherwise: Stop until that is resolved, and leave the guest running.
