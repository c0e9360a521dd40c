id: ha-left-disarmed
class: misconfiguration
title: "HA is disarmed"
summary: "HA is disarmed. It does not fence a failed node or recover any guest until it is armed again."
headline:
  subject: "HA"
  says: "was disarmed"
  since: "has been disarmed"
  now: "is disarmed"
  consequence: "It will not recover the guests of a failed node."
check: "HA that is still disarmed"
component: ha
course: fault
kind: state
criticality: medium
severity_reason: "disarmed HA does not recover the guests of a failed node"
confidence: 0.95
per: cluster
find:
  - {as: disarmed, state: ha.left_disarmed, on: any}
  - {as: harmless, absence: {state: guest.stuck, where: {ha: disarmed, waiting: "yes"}, on: any}, coverage: best_effort}
diagnose: []
avoid: []
fix:
  - text: "Check that the maintenance is complete and all nodes are online. Then arm HA again with `ha-manager crm-command arm-ha`"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: prevent
why: |
  `disarm-ha` releases the watchdogs of all nodes for maintenance. HA stays disarmed across reboots until it is armed again.
not_to_confuse:
  - "The fencing status `standby`, which HA leaves automatically when it has guests to manage."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the state file of the manager
    files:
      alpha/etc/pve/ha/manager_status: |
        {"master_node":"alpha","node_status":{"alpha":"online"},"service_status":{},"disarm":{"state":"disarmed","mode":"freeze"},"timestamp":1773450000}
    expect: {fires: {criticality: medium}}
  - name: armed again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: HA stack fully disarmed, releasing CRM watchdog
        Mar 14 02:18:07 alpha pve-ha-crm[1950]: re-arming HA stack
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
