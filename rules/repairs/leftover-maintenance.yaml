id: leftover-maintenance
stage: leftovers
goal: End the HA maintenance mode of {node}, which began at {at}.
tested: {extent: none}
steps:
  - include: end-maintenance
examples:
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
