# Routine messages of the HA services and watchdog-mux. See docs/development/rule-files.md.

- id: routine.empty-crs-ignored
  kind: routine
  says: >-
    The file datacenter.cfg has a `crs:` line without a value. This version ignores the line and removes it when the
    datacenter options are next saved.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-crm, pve-ha-lrm]
  match: 'ignoring empty ''crs:'' line in datacenter\.cfg'
  source: 'proxmox/pve-cluster:src/PVE/DataCenterConfig.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: ignoring empty ''crs:'' line in datacenter.cfg'
- id: routine.ha-scheduler-mode
  kind: routine
  says: The HA master reports which scheduler it uses to select nodes for guests.
  program: [pve-ha-crm]
  match: '^(?:using scheduler mode ''\w+''|switching scheduler mode from ''\w+'' to ''\w+'')'
  source: 'proxmox/pve-ha-manager:src/PVE/HA/Manager.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: using scheduler mode ''static'''
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: switching scheduler mode from ''basic'' to ''static'''
- id: routine.ha-request-not-needed
  kind: routine
  says: HA skipped a request because the guest, the node or HA itself was already in the requested state.
  program: [pve-ha-crm, pve-ha-lrm]
  match: '^(?:ignore crm command - service already on target node|ignoring crm command - node \S+ is already in maintenance|ignoring (?:dis)?arm-ha command - |ignore service ''[^'']+'' \w+ request - service already |service ''[^'']+'' - rebalance-on-start request ignored|ignoring rebalance-on-start for service )'
  source: 'proxmox/pve-ha-manager:src/PVE/HA/Manager.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ignore crm command - service already on target node: migrate vm:105 beta'
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ignoring crm command - node beta is already in maintenance state'
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ignoring arm-ha command - HA stack is not disarmed'
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ignoring disarm-ha command - already in disarm state (disarmed)'
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ignore service ''vm:105'' stop request - service already stopped'
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: service ''vm:105'' - rebalance-on-start request ignored - service already running'
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ignoring rebalance-on-start for service vm:105 - already running'
- id: routine.ha-start-node-selected
  kind: routine
  says: The HA scheduler selected the node on which a guest starts, because rebalancing on start is enabled.
  program: [pve-ha-crm]
  match: '^service \S+: re-balance selected \w+ node \S+ for startup'
  source: 'proxmox/pve-ha-manager:src/PVE/HA/Manager.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: service vm:105: re-balance selected new node beta for startup'
- id: routine.ha-group-conversion
  kind: routine
  says: >-
    The HA master reports a step in the conversion of HA groups to HA rules, which follows the upgrade to Proxmox VE 9.
  program: [pve-ha-crm]
  match: '^(?:start ha groups? migration|ha groups? migration: (?:node ''[^'']+'' (?:is in state|has version)|lrm ''[^'']+'' is in state|.* successful$))'
  source: 'proxmox/pve-ha-manager:src/PVE/HA/Manager.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: start ha group migration...'
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ha groups migration: node ''beta'' has version ''9.0.3'''
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ha groups migration: lrm ''beta'' is in state ''idle'' and mode ''active'''
    - 'Mar 14 02:13:07 alpha pve-ha-crm[2061]: ha groups migration: group config deletion successful'
- id: routine.watchdog-mux-reload
  kind: routine
  says: The watchdog-mux service ignored a reload signal and keeps running.
  program: [watchdog-mux]
  match: '^got SIGHUP - ignored'
  source: 'proxmox/pve-ha-manager:src/watchdog-mux.c'
  samples:
    - 'Mar 14 02:13:07 alpha watchdog-mux[2061]: got SIGHUP - ignored'
