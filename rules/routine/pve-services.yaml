# Routine messages of pvestatd, pvescheduler, replication and the storage plugins. See docs/development/rule-files.md.

- id: routine.pvestatd-memory-restart
  kind: routine
  says: The pvestatd service restarted itself to release memory, as it is designed to do.
  program: [pvestatd]
  match: '^restarting server after \d+ cycles to reduce memory usage'
  source: 'proxmox/pve-manager:PVE/Service/pvestatd.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: restarting server after 412 cycles to reduce memory usage (free 151204 (15512) KB)'
- id: routine.pvestatd-container-cpus
  kind: routine
  says: The pvestatd service moved a container to other CPU cores to balance the load.
  program: [pvestatd]
  match: '^modified cpu set for lxc/\d+: '
  source: 'proxmox/pve-manager:PVE/Service/pvestatd.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: modified cpu set for lxc/193: 0-1'
- id: routine.pvestatd-stale-console
  kind: routine
  says: The pvestatd service ended a leftover console process of a container.
  program: [pvestatd]
  match: '^remove stale lxc-console for CT \d+'
  source: 'proxmox/pve-manager:PVE/Service/pvestatd.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: remove stale lxc-console for CT 193'
- id: routine.scheduler-workers-adopted
  kind: routine
  says: The scheduler was reloaded and took over the jobs that were still running.
  program: [pvescheduler]
  match: '^got workers from previous daemon run: '
  source: 'proxmox/pve-manager:PVE/Service/pvescheduler.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pvescheduler[2061]: got workers from previous daemon run: jobs:4711;'
- id: routine.replication-stale-snapshot
  kind: routine
  says: Replication deleted a snapshot of an earlier run that is no longer needed as a base.
  program: [pvescheduler, pvesr, pvedaemon]
  match: 'delete stale replication snapshot ''[^'']+'' on \S+'
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pvescheduler[2061]: 105-0: delete stale replication snapshot ''__replicate_105-0_1773450000__'' on tank:vm-105-disk-0'
- id: routine.storage-plugin-older-api
  kind: routine
  says: >-
    A third-party storage plugin uses an older version of the storage API that is still supported. Update the plugin
    before the next major upgrade.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '^Plugin "[^"]+" is implementing an older storage API'
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: Plugin "PVE::Storage::Custom::SanPlugin" is implementing an older storage API, an upgrade is recommended'
