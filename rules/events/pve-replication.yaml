# Replication messages in the journal and in the job logs of Proxmox VE 5 to 9.
# The job results from /var/log/pve/replicate/<job> are listed first because they quote errors that other signatures also match.
- id: repl-end-error
  kind: replication.job_failed
  says: A storage replication job failed.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): end replication job with error: (?P<error>.+)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: warning
  samples:
    - line: 'pvesr: 101-0: end replication job with error: No common base snapshot on volume(s) local-zfs:vm-101-disk-0'
      fields:
        jobid: '101-0'
        error: 'No common base snapshot on volume(s) local-zfs:vm-101-disk-0'
  not:
    - 'pvesr: 101-0: end replication job'
- id: repl-end-ok
  kind: replication.run_ok
  says: A storage replication job finished successfully.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): end replication job\s*$'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: end replication job'
      fields:
        jobid: '101-0'
  not:
    - 'pvesr: 101-0: end replication job with error: got timeout'
- id: repl-delete-stale-error
  kind: replication.snapshot_cleanup_failed
  timeline: true
  unused_because: The replication run continues.
  says: A stale replication snapshot could not be deleted. The deletion will be retried later.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): )?delete stale replication snapshot error: (?P<error>.+)'
  versions: PVE 5.2-9.x
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: delete stale replication snapshot error: zfs error: cannot destroy snapshot rpool/data/vm-101-disk-0@__replicate_101-0_1709510400__: dataset is busy'
      fields:
        jobid: '101-0'
        error: 'zfs error: cannot destroy snapshot rpool/data/vm-101-disk-0@__replicate_101-0_1709510400__: dataset is busy'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-101-disk-0'
- id: repl-no-common-base
  kind: replication.divergence
  says: The replica can no longer be updated because it has no snapshot in common with its source.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?No common base snapshot on volume\(s\) (?P<volids>(?:[^\s:]+:(?:vm-(?P<vmid>\d{3,9})|subvol-(?P<ctid>\d{3,9}))-)?\S+)'
  versions: 'libpve-guest-common-perl >= 5.1.0 (PVE 8.2) - 9.x'
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-101-disk-0'
      fields:
        jobid: '101-0'
        vmid: '101'
        volids: 'local-zfs:vm-101-disk-0'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - missing replicate feature on volume ''local-lvm:vm-101-disk-2'''
- id: repl-no-common-base-old
  kind: replication.divergence
  says: The replica can no longer be updated because it has no snapshot in common with its source.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?No common base to restore the job state'
  versions: libpve-guest-common-perl 2.0-16 - 5.0.x (PVE 5.2 - 8.1)
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvesr[1501]: 101-0: got unexpected replication job error - No common base to restore the job state'
      fields:
        jobid: '101-0'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-101-disk-0'
- id: repl-missing-feature
  kind: replication.config_error
  says: The replication job failed because a guest disk is on a storage that does not support replication.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?missing replicate feature on volume ''(?P<volid>[^'']+)'''
  versions: PVE 5.0-9.x
  source: 'proxmox/qemu-server:src/PVE/QemuConfig.pm; proxmox/pve-container:src/PVE/LXC/Config.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - missing replicate feature on volume ''local-lvm:vm-101-disk-2'''
      fields:
        jobid: '101-0'
        volid: 'local-lvm:vm-101-disk-2'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-101-disk-0'
- id: repl-unable-volume
  kind: replication.config_error
  says: The replication job failed because a disk or mount point of the guest cannot be replicated.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?unable to replicate (?P<what>volume|local file/device|mountpoint type) ''(?P<object>[^'']+)''(?:, type ''(?P<vtype>[^'']+)'')?'
  versions: PVE 5.0-9.x
  source: 'proxmox/qemu-server:src/PVE/QemuConfig.pm; proxmox/pve-container:src/PVE/LXC/Config.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - unable to replicate mountpoint type ''bind'''
      fields:
        jobid: '101-0'
        what: 'mountpoint type'
        object: 'bind'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - storage ''local-dir'' is not replicatable'
- id: repl-start-before-last
  kind: replication.clock_problem
  says: The replication job was aborted because the node's clock is behind the time of the last recorded sync.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?start time before last sync \((?P<start>\d+) <= (?P<last>\d+)\) - abort sync'
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - start time before last sync (1709514900 <= 1709518000) - abort sync'
      fields:
        jobid: '101-0'
        start: '1709514900'
        last: '1709518000'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - failed to get ip for node ''beta'' in network ''198.51.100.0/24'''
- id: repl-prepare-noresult
  kind: replication.remote_failed
  timeline: true
  says: The target node returned no result when the replication job tried to prepare it.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?prepare remote node failed - no result'
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - prepare remote node failed - no result'
      fields:
        jobid: '101-0'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - guest ''101'' is on local node'
- id: repl-guest-local-on-target
  kind: replication.location_conflict
  says: The target node refused the replication because it considers itself the owner of the guest.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?guest ''(?P<vmid>\d+)'' is on local node'
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-manager:PVE/CLI/pvesr.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - guest ''101'' is on local node'
      fields:
        jobid: '101-0'
        vmid: '101'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - storage ''local-dir'' is not replicatable'
- id: repl-not-replicatable
  kind: replication.config_error
  says: The target storage does not support replication.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?storage ''(?P<storage>[^'']+)'' is not replicatable'
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-manager:PVE/CLI/pvesr.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - storage ''local-dir'' is not replicatable'
      fields:
        jobid: '101-0'
        storage: 'local-dir'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - guest ''101'' is on local node'
- id: repl-manual-run-error
  kind: replication.manual_run_refused
  timeline: true
  says: A manually requested replication run was refused.
  program: [pvesr]
  match: '(?P<error>no such job ''[^'']+''|job ''[^'']+'' is disabled|no such guest ''\d+''|guest ''\d+'' is not on local node|unable to sync to local node)'
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-manager:PVE/API2/Replication.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pvesr[1501]: guest ''101'' is not on local node'
      fields:
        error: 'guest ''101'' is not on local node'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: storage ''nas1'' is not online'
- id: repl-pvesr-lock
  kind: replication.scheduler_blocked
  says: The node's replication lock could not be acquired, usually because another replication run held it for too long.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'can''t lock file ''/var/lock/pvesr\.lck'' - (?P<reason>got timeout|.+)'
  storm: true
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-manager:PVE/API2/Replication.pm; proxmox/pve-common:src/PVE/Tools.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:17:12 alpha pvescheduler[3918400]: replication: can''t lock file ''/var/lock/pvesr.lck'' - got timeout'
      fields:
        reason: 'got timeout'
  not:
    - 'Mar  4 02:18:02 alpha pvescheduler[3918500]: 101-0: got unexpected replication job error - can''t lock file ''/var/lock/pve-manager/pve-migrate-101'' - got timeout'
- id: repl-guest-migrate-lock
  kind: replication.guest_busy
  says: A replication run was postponed because the guest is already being migrated or replicated.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?can''t lock file ''/var/lock/pve-manager/pve-migrate-(?P<vmid>\d+)'' - (?P<reason>got timeout|.+)'
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-guest-common:src/PVE/GuestHelpers.pm; proxmox/pve-common:src/PVE/Tools.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:18:02 alpha pvescheduler[3918500]: 101-0: got unexpected replication job error - can''t lock file ''/var/lock/pve-manager/pve-migrate-101'' - got timeout'
      fields:
        jobid: '101-0'
        vmid: '101'
        reason: 'got timeout'
  not:
    - 'Mar  4 02:17:12 alpha pvescheduler[3918400]: replication: can''t lock file ''/var/lock/pvesr.lck'' - got timeout'
- id: repl-duplicate-job
  kind: replication.config_error
  says: A replication job was discarded because the guest already has a job with the same target node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'delete job (?P<jobid>\d{3,9}-\d{1,9}): replication job for guest ''(?P<vmid>\d+)'' to target ''(?P<target>[^'']+)'' already exists'
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-guest-common:src/PVE/ReplicationConfig.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: delete job 101-1: replication job for guest ''101'' to target ''local/beta'' already exists'
      fields:
        jobid: '101-1'
        vmid: '101'
        target: 'local/beta'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - guest ''101'' is on local node'
- id: repl-state-json-bad
  kind: replication.state_corrupt
  says: The replication state file is corrupt.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'invalid json data in ''(?P<path>/var/lib/pve-manager/pve-replication-state\.json)'''
  versions: PVE 5.0-9.x
  source: 'proxmox/pve-guest-common:src/PVE/ReplicationState.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:20:01 alpha pvescheduler[3918600]: replication: invalid json data in ''/var/lib/pve-manager/pve-replication-state.json'''
      fields:
        path: '/var/lib/pve-manager/pve-replication-state.json'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[3918300]: replication: can''t open ''/etc/pve/replication.cfg'' - Input/output error'
- id: repl-migrate-refused
  kind: replication.migration_refused
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: A live migration was refused because the target node is not a replication target for the VM.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'Cannot live-migrate replicated VM to node ''(?P<node>[^'']+)'' - not a replication target'
  versions: PVE 6.2-9.x
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: Cannot live-migrate replicated VM to node ''gamma'' - not a replication target. Use ''force'' to override.'
      fields:
        node: 'gamma'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t acquire lock ''/var/run/vzdump.lock'' - got timeout'
- id: zsync-job-error
  kind: pvezsync.job_failed
  says: A pve-zsync job failed.
  program: [pve-zsync, CRON]
  match: 'Job --source (?P<source>\S+) --name (?P<name>\S+) got an ERROR!!!'
  versions: pve-zsync 1.x-2.3
  source: 'proxmox/pve-zsync:pve-zsync'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-zsync[1501]: Job --source 101 --name nightly got an ERROR!!!'
      fields:
        source: '101'
        name: 'nightly'
  not:
    - 'Mar  4 02:14:31 alpha pve-zsync[1501]: Job --source 101 --name nightly is already scheduled to sync'
- id: zsync-already
  kind: pvezsync.job_overlap
  timeline: true
  says: A pve-zsync run was skipped because another run of the job is already waiting or because the job is disabled.
  program: [pve-zsync, CRON]
  match: 'Job --source (?P<source>\S+) --name (?P<name>\S+) (?P<state>is already scheduled to sync|has been disabled)'
  storm: true
  versions: pve-zsync 2.x
  source: 'proxmox/pve-zsync:pve-zsync'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-zsync[1501]: Job --source 101 --name nightly is already scheduled to sync'
      fields:
        source: '101'
        name: 'nightly'
        state: 'is already scheduled to sync'
  not:
    - 'Mar  4 02:14:31 alpha pve-zsync[1501]: Job --source 101 --name nightly got an ERROR!!!'
# Messages in the job log, /var/log/pve/replicate/<job>. This log uses local time and is truncated at each run.
- id: repl-job-start
  kind: replication.run_start
  says: A storage replication job started.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): start replication job\b'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: start replication job'
      fields:
        jobid: '101-0'
  not:
    - 'pvesr: 101-0: end replication job'
- id: repl-guest-running
  kind: replication.run_guest
  says: A replication job logged which guest it replicates and whether that guest is running.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): guest => (?P<gtype>VM|CT) (?P<vmid>\d+), running => (?P<running>\d+)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: guest => VM 101, running => 2291'
      fields:
        jobid: '101-0'
        gtype: 'VM'
        vmid: '101'
        running: '2291'
  not:
    - 'pvesr: 101-0: start replication job'
- id: repl-volumes
  kind: replication.run_volumes
  says: A replication job listed the volumes that it replicates.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): volumes => (?P<volids>\S*)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: volumes => local-zfs:vm-101-disk-0,local-zfs:vm-101-disk-1'
      fields:
        jobid: '101-0'
        volids: 'local-zfs:vm-101-disk-0,local-zfs:vm-101-disk-1'
  not:
    - 'pvesr: 101-0: start replication job'
- id: repl-create-snapshot
  kind: replication.snapshot_create
  says: A replication job created a snapshot to send. The timestamp in the snapshot name is the start time of the run.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): create snapshot ''(?P<snap>__replicate_(?P<snapjob>\d+-\d+)_(?P<epoch>\d+)__)'' on (?P<volid>\S+)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: create snapshot ''__replicate_101-0_1709514900__'' on local-zfs:vm-101-disk-0'
      fields:
        jobid: '101-0'
        snap: '__replicate_101-0_1709514900__'
        snapjob: '101-0'
        epoch: '1709514900'
        volid: 'local-zfs:vm-101-disk-0'
  not:
    - 'pvesr: 101-0: delete previous replication snapshot ''__replicate_101-0_1709514000__'' on local-zfs:vm-101-disk-0'
- id: repl-incremental
  kind: replication.sync_incremental
  says: A replication job started an incremental sync of a volume.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): incremental sync ''(?P<volid>[^'']+)'' \((?P<base>\S+) => (?P<snap>\S+)\)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: incremental sync ''local-zfs:vm-101-disk-0'' (__replicate_101-0_1709514000__ => __replicate_101-0_1709514900__)'
      fields:
        jobid: '101-0'
        volid: 'local-zfs:vm-101-disk-0'
        base: '__replicate_101-0_1709514000__'
        snap: '__replicate_101-0_1709514900__'
  not:
    - 'pvesr: 101-0: full sync ''local-zfs:vm-101-disk-1'' (__replicate_101-0_1709514900__)'
- id: repl-full
  kind: replication.sync_full
  says: A replication job started a full sync of a volume.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): full sync ''(?P<volid>[^'']+)'' \((?P<snap>\S+)\)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: full sync ''local-zfs:vm-101-disk-1'' (__replicate_101-0_1709514900__)'
      fields:
        jobid: '101-0'
        volid: 'local-zfs:vm-101-disk-1'
        snap: '__replicate_101-0_1709514900__'
  not:
    - 'pvesr: 101-0: incremental sync ''local-zfs:vm-101-disk-0'' (__replicate_101-0_1709514000__ => __replicate_101-0_1709514900__)'
- id: repl-delete-previous
  kind: replication.snapshot_cleanup
  timeline: true
  says: A replication job deleted a snapshot that it no longer needs.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): delete previous replication snapshot ''(?P<snap>\S+)'' on (?P<volid>\S+)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: delete previous replication snapshot ''__replicate_101-0_1709514000__'' on local-zfs:vm-101-disk-0'
      fields:
        jobid: '101-0'
        snap: '__replicate_101-0_1709514000__'
        volid: 'local-zfs:vm-101-disk-0'
  not:
    - 'pvesr: 101-0: create snapshot ''__replicate_101-0_1709514900__'' on local-zfs:vm-101-disk-0'
- id: repl-expected-missing
  kind: replication.divergence
  says: The snapshot from the last replication run is missing on the source or the target.
  match: 'expected snapshot (?P<snap>(?:__replicate_(?P<warned_job>\d+-\d+)_)?\S+) not present for (?P<volid>(?:\S*[/:](?:vm-(?P<vmid>\d+)|subvol-(?P<ctid>\d+))-disk-\d+)?\S*?), not removing others'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: warning
  samples:
    - line: 'pvesr: 101-0: expected snapshot __replicate_101-0_1709514000__ not present for local-zfs:vm-101-disk-0, not removing others'
      fields:
        snap: '__replicate_101-0_1709514000__'
        warned_job: '101-0'
        volid: 'local-zfs:vm-101-disk-0'
        vmid: '101'
  not:
    - 'pvesr: 101-0: delete previous replication snapshot ''__replicate_101-0_1709514000__'' on local-zfs:vm-101-disk-0'
- id: zfs-recv-not-match
  kind: replication.divergence
  says: The most recent snapshot on the target does not match the base snapshot of the incremental stream.
  match: 'cannot receive incremental stream: most recent snapshot of (?P<dataset>(?:\S*[/:](?:vm-(?P<vmid>\d+)|subvol-(?P<ctid>\d+))-disk-\d+)?\S*) does not'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot receive incremental stream: most recent snapshot of rpool/data/vm-101-disk-0 does not'
      fields:
        dataset: 'rpool/data/vm-101-disk-0'
        vmid: '101'
  not:
    - 'pvesr: 101-0: cannot receive incremental stream: out of space'
- id: zfs-recv-dest-exists
  kind: replication.target_conflict
  says: A volume with the same name already exists on the target.
  match: 'cannot receive new filesystem stream: destination ''(?P<dataset>[^'']+)'' exists'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot receive new filesystem stream: destination ''rpool/data/vm-101-disk-0'' exists'
      fields:
        dataset: 'rpool/data/vm-101-disk-0'
  not:
    - 'pvesr: 101-0: cannot receive new filesystem stream: out of space'
- id: zfs-recv-dest-has-snaps
  kind: replication.target_conflict
  says: A volume with the same name already exists on the target and has snapshots or child datasets.
  match: 'cannot receive new filesystem stream: destination has (?P<what>snapshots|children) \(eg\. (?P<example>[^)]+)\)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot receive new filesystem stream: destination has snapshots (eg. rpool/data/vm-101-disk-0@__replicate_101-0_1709514000__)'
      fields:
        what: 'snapshots'
        example: 'rpool/data/vm-101-disk-0@__replicate_101-0_1709514000__'
  not:
    - 'pvesr: 101-0: cannot receive new filesystem stream: out of space'
- id: zfs-recv-nospace
  kind: replication.target_full
  says: The target pool is full, or the target dataset has exceeded its quota.
  match: 'cannot receive(?: (?:incremental|new filesystem) stream)?: (?:out of space|destination (?P<dataset>\S+) space quota exceeded)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot receive incremental stream: out of space'
      fields: {}
  not:
    - 'pvesr: 101-0: cannot receive incremental stream: most recent snapshot of rpool/data/vm-101-disk-0 does not'
- id: zfs-send-no-incsource
  kind: replication.divergence
  says: The base snapshot is missing on the source.
  match: 'incremental source \((?P<snap>(?:\S*[/:](?:vm-(?P<vmid>\d+)|subvol-(?P<ctid>\d+))-disk-\d+)?[^)]*)\) does not exist'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'pvesr: 101-0: incremental source (rpool/data/vm-101-disk-0@__replicate_101-0_1709514000__) does not exist'
      fields:
        snap: 'rpool/data/vm-101-disk-0@__replicate_101-0_1709514000__'
        vmid: '101'
  not:
    - 'pvesr: 101-0: full sync ''local-zfs:vm-101-disk-1'' (__replicate_101-0_1709514900__)'
- id: pvesm-import-nobase
  kind: replication.divergence
  says: The base snapshot is missing on the target.
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?base snapshot ''(?P<dataset>(?:[^''@]*/(?:vm-(?P<vmid>\d+)|subvol-(?P<ctid>\d+))-disk-)?[^''@]+)@(?P<snap>[^'']+)'' doesn''t exist'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: err
  samples:
    - line: 'pvesr: 101-0: base snapshot ''rpool/data/vm-101-disk-0@__replicate_101-0_1709514000__'' doesn''t exist'
      fields:
        jobid: '101-0'
        vmid: '101'
        dataset: 'rpool/data/vm-101-disk-0'
        snap: '__replicate_101-0_1709514000__'
  not:
    - 'pvesr: 101-0: create snapshot ''__replicate_101-0_1709514900__'' on local-zfs:vm-101-disk-0'
- id: repl-remote-line
  kind: replication.remote_output
  says: A replication job logged output from the target node.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): \((?P<phase>remote_prepare_local_job|remote_finalize_local_job)\) (?P<line>.+)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: (remote_prepare_local_job) delete stale volume local-zfs:vm-101-disk-2'
      fields:
        jobid: '101-0'
        phase: 'remote_prepare_local_job'
        line: 'delete stale volume local-zfs:vm-101-disk-2'
  not:
    - 'pvesr: 101-0: start replication job'
- id: zsync-copy-failed
  kind: replication.transfer_broken
  says: A pve-zsync transfer failed.
  program: [pve-zsync]
  match: '(?P<reason>Pool \S+ does not exist|COMMAND: zfs send .+)'
  versions: all
  source: 'proxmox/pve-zsync:pve-zsync'
  severity: err
  samples:
    - line: 'Mar 14 02:14:06 alpha pve-zsync[2771]: Pool backup1 does not exist'
      fields:
        reason: 'Pool backup1 does not exist'
  not:
    - 'Mar 14 02:14:06 alpha pve-zsync[2771]: GET ERROR: none'
- id: repl-target-refused
  kind: replication.config_error
  says: The replication target refused a job because it lists no volume, or a volume that is not a disk of this guest.
  program: [pvescheduler, pvesr, pvedaemon]
  match: 'volume ''(?P<volid>[^'']+)'' has wrong (?:owner|vtype \(.*\))|^(?:\d{3,9}-\d{1,9}: .*)?no volumes specified'
  source: 'proxmox/pve-manager:PVE/CLI/pvesr.pm'
  severity: warning
  general: true
  samples:
    - line: 'Mar 14 02:13:07 alpha pvescheduler[2061]: volume ''tank:vm-106-disk-0'' has wrong owner'
      fields: {volid: 'tank:vm-106-disk-0'}
    - line: 'Mar 14 02:13:07 alpha pvescheduler[2061]: volume ''local:iso/a.iso'' has wrong vtype (iso != ''images'')'
      fields: {volid: 'local:iso/a.iso'}
    - 'Mar 14 02:13:07 alpha pvescheduler[2061]: no volumes specified'
  not:
    - 'Mar 14 02:13:07 alpha pvescheduler[2061]: volume ''tank:vm-106-disk-0'' does not exist'
