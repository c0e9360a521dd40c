# The check comes first, because HA shuts down a running guest that is set to `disabled`.
id: keep-guest-stopped
steps:
  - role: check
    text: Check that {guest} is still stopped, because a repair destroys a disk that is in use.
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: Stop, and collect again.
  - role: protect
    when: is_ha
    text: Keep HA from starting {guest} during the repair.
    on: "{node}"
    command: ha-manager set {guest} --state disabled
  - role: check
    when: is_ha
    text: Wait until HA has applied that.
    on: "{node}"
    command: ha-manager status | grep -w {guest}
    expect: "`disabled`, within about 20 seconds."
    otherwise: Do not continue before it has.
