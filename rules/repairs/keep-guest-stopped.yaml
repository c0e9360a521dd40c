# The check comes first, because HA shuts down a running guest that is set to `disabled`.
id: keep-guest-stopped
steps:
  - role: check
    text: Check that {guest} is still stopped, because a repair destroys a disk that is in use.
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: Stop, and collect again.
  # A stopped container is mounted by `pct mount` and during its backup.
  - role: check
    text: Check that nothing else is working on the disks of {guest}.
    on: "{node}"
    command: "{tool} config {vmid} | grep ^lock"
    expect: No output.
    otherwise: Stop until that task has finished, or the container is unmounted.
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
    otherwise: Wait, and repeat this check.
