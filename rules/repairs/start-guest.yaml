id: start-guest
steps:
  - {include: arm-ha, when: is_ha}
  - role: change
    text: Start the guests in their startup order.
    when: batch
    on: "{node}"
    command: pvenode startall --force 1 --vms {batch}
  - role: change
    text: Start {every_guest}.
    unless: [is_ha, batch]
    on: "{node}"
    command: "{tool} start {vmid}"
    acts: ["ha-manager set {guest} --state started"]
  - role: change
    text: Request the start of {every_guest} from HA.
    when: is_ha
    on: "{node}"
    command: ha-manager set {guest} --state started
    acts: ["{tool} start {vmid}"]
    needs: ["unlocked {vmid}"]
  - role: verify
    text: Verify the start.
    unless: [is_ha, batch]
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
    otherwise: Read the error of the start task, and collect again.
  - role: verify
    text: Verify the start.
    when: batch
    on: "{node}"
    command: qm list; pct list
    expect: each of these guests is `running`.
  # HA may choose another node, on which alone `qm status` would work.
  - role: verify
    text: Verify that HA has started {every_guest}.
    when: is_ha
    on: "{any_node}"
    command: ha-manager status
    expect: The state is `started` within two minutes, and the LRM of that node is `active`.
    otherwise: Read the error of the start task, and collect again.
