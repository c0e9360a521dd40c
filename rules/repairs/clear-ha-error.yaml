id: clear-ha-error
steps:
  - role: check
    text: "Check that {guest} is still stopped, because disabling it in HA shuts it down."
    on: "{node}"
    command: "pvesh get /cluster/resources --type vm | grep -w -e qemu/{vmid} -e lxc/{vmid}"
    expect: "`stopped`."
    otherwise: "Stop, and collect again."
  - role: change
    text: "Disable {every_guest} in HA, which is the only request that the error state accepts."
    on: "{node}"
    command: "ha-manager set {guest} --state disabled"
  - role: verify
    text: "Wait until HA has applied that."
    on: "{node}"
    command: "ha-manager status | grep -w {guest}"
    expect: "`disabled`, within about 20 seconds."
