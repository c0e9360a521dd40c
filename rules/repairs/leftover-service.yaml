id: leftover-service
stage: leftovers
goal: Start {unit} on {node} again. It was stopped at {at}.
goal_many: Start {subjects} again.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only pve-firewall was tested.
  stopped_when: a rule blocked SSH
steps:
  - include: check-firewall-rules
    when: unit=pve-firewall|proxmox-firewall
  - {include: check-cluster-network, when: unit=pve-ha-lrm|pve-ha-crm}
  - role: change
    when: startup=masked
    text: Unmask {every_unit}.
    on: "{node}"
    command: systemctl unmask {unit}
  - role: change
    when: startup=masked|disabled
    text: Let {every_unit} start at boot.
    on: "{node}"
    command: systemctl enable {unit}
  - role: change
    risks: [data_loss, node_reset, lockout]
    text: Start {every_unit}.
    on: "{node}"
    command: systemctl start {unit}
    allow: {check: each unit with a risk has its own check above or a guard}
  - role: verify
    text: Verify the start.
    on: "{node}"
    command: systemctl is-active {unit}
    expect: "`active`."
examples:
  - name: the firewall was stopped and disabled during an outage
    base: repaired-start
    files:
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha systemd[1]: Stopped pve-firewall.service - Proxmox VE firewall.
      alpha/commands/unit-properties.txt: |
        ### [alpha] query unit_properties ###
        # began 2026-03-14T03:00:00+0000, limit 15 s
        unit=pve-firewall.service	load=loaded	active=inactive	sub=dead	startup=disabled
        # ended 2026-03-14T03:00:00+0000, ok, exit 0
    expect: {commands: [systemctl enable pve-firewall, systemctl start pve-firewall]}
