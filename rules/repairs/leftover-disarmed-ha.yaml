id: leftover-disarmed-ha
stage: leftovers
goal: Arm HA again. It has been disarmed since {at}.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  stopped_when: a node was unreachable
steps:
  - include: arm-ha
  - role: verify
    text: Verify the HA status.
    on: "{any_node}"
    command: ha-manager status
    expect: fencing is `armed` within 30 seconds.
examples:
  - name: disarmed during an outage
    base: repaired-start
    files:
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pve-ha-crm[1950]: HA stack fully disarmed, releasing CRM watchdog
    expect: {commands: [corosync-cfgtool -n, ha-manager crm-command arm-ha]}
