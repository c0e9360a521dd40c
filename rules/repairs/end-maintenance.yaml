id: end-maintenance
rules: move-refused-in-maintenance
subject: "{node}"
stage: services
goal: End the HA maintenance mode of {node} if the work on it is complete.[[ It began at {at}.]]
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: No replicated guest returned to the node.
  stopped_when: a replica on the node had writes of its own
steps:
  - role: check
    text: Confirm that the work on {node} is complete, and that its former containers may be restarted now.
    expect: "{node} is ready to run guests."
    otherwise: Stop, and leave it in maintenance mode.
  - role: check
    when: may_be_overwritten
    text: Check that no replica on {node} holds data of its own, because a returning guest overwrites it.
    on: "{node}"
    command: zfs list -o name,written | grep -E '/(vm|subvol)-[0-9]+-'
    expect: the last column is 0 for each disk of a guest on another node.
    otherwise: Stop until you have saved the data of that replica.
  - role: change
    text: End the maintenance mode. HA then moves the former guests of {node} back, which restarts containers.
    on: "{node}"
    command: ha-manager crm-command node-maintenance disable {node}
    acts: [reconnect nodes]
  - role: verify
    text: "Verify the mode[[, and then repeat the migration of {guests} if it is still needed]]."
    on: "{node}"
    command: ha-manager status
    expect: the LRM of {node} is `active` or `idle` within 30 seconds.
    otherwise: Check that the master is `active`. The request waits until pve-ha-crm runs on a node.
examples:
  - name: a request during the maintenance
    base: move-to-maintenance-node
    expect: {commands: [ha-manager crm-command node-maintenance disable beta]}
  - name: enabled during an outage
    base: repaired-start
    files:
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pve-ha-crm[1950]: node 'alpha': state changed from 'online' => 'maintenance'
      alpha/ha-manager-status.txt: |
        quorum OK
        master alpha (active, Sat Mar 14 03:00:00 2026)
        lrm alpha (maintenance mode, watchdog standby, Sat Mar 14 03:00:00 2026)
    expect: {commands: [node-maintenance disable alpha, ha-manager status]}
