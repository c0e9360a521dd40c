id: silence-between-changes
title: The traffic of a guest ended with one change and returned with another
rules: [guest-silent-between-changes]
sentences:
  - role: effect
    text:
      - "{guests} kept running, but its {cut.fields.direction} traffic fell from {cut.fields.usual} to {cut.fields.remaining}."
      - "{guests} kept running, but its {cut.fields.direction} traffic fell from {cut.fields.usual} to almost nothing."
    cite: [cut]
    replaces: [guests]
  - role: unknown
    text: "Which option was changed. Proxmox VE does not log that for containers."
    unless: cut.fields.changed
    replaces: [unknown]
examples:
  - name: a VLAN tag is changed and set back
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:06:58 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:01:03,bridge=vmbr0,tag=30
        Mar 14 02:12:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:01:03,bridge=vmbr0,tag=20
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {says: [fell from 36 kB/s to almost nothing], never: [Which option]}
