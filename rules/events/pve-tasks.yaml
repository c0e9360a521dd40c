# Task messages in the journal and in the task logs of Proxmox VE 5 to 9.
- id: task-listed-error
  kind: task.listed_error
  says: The task list of the web interface shows a failed task.
  match: '(?:^|\s)(?:(?P<user>[\w.@-]+@[\w.!-]+)\s+)?(?:(?P<gtype>VM|CT)|VM/CT|HA) (?P<vmid>\d{3,9}) - (?P<action>[^\W\d][\w ()]*?)\s+Error: (?P<reason>\S.*)'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:www/manager6/dc/Tasks.js'
  severity: notice
  samples:
    - line: 'Apr 11 10:40:51  alpha  admin@pve  VM 610 - Reboot  Error: VM quit/powerdown failed'
      fields:
        user: 'admin@pve'
        gtype: 'VM'
        vmid: '610'
        action: 'Reboot'
        reason: 'VM quit/powerdown failed'
    - line: 'Apr 11 10:41:07 alpha pve-tasks: root@pam  VM/CT 610 - Backup  Error: job errors'
      fields: {user: 'root@pam', vmid: '610', action: 'Backup', reason: 'job errors'}
  not:
    - 'Apr 11 10:39:42  alpha  root@pam  VM 610 - Start  OK'
- id: task-listed-error-of-node
  kind: task.listed_error
  says: The task list of the web interface shows a failed task that names no guest.
  match: '(?:^|\s)(?P<user>[\w.@-]+@[\w.!-]+)  (?P<action>[A-Z][\w ()/.@-]{1,80}?)  Error: (?P<reason>\S.*)'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:www/manager6/dc/Tasks.js'
  severity: notice
  samples:
    - line: 'Apr 11 02:14:09 alpha pve-tasks: root@pam  Backup Job  Error: job errors'
      fields: {user: 'root@pam', action: 'Backup Job', reason: 'job errors'}
  not:
    - 'Apr 11 02:14:09 alpha pve-tasks: root@pam  Backup Job  OK'
- id: task-listed-success
  kind: task.listed_success
  says: The task list of the web interface shows a successful task of a guest.
  # With short repetitions, the scan searches for "VM 100 - ". With {3,9}, it would examine every line that has "VM 100".
  match: '(?:^|\s)(?:(?P<gtype>VM|CT)|VM/CT|HA) (?P<vmid>[0-9]{3}[0-9]{0,3}[0-9]{0,3}) - (?P<action>[^\W\d]\w*)  OK$'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:www/manager6/dc/Tasks.js'
  severity: info
  samples:
    - line: 'Apr 11 10:39:42 alpha pve-tasks: root@pam  VM 610 - Start  OK'
      fields: {gtype: 'VM', vmid: '610', action: 'Start'}
  not:
    - 'Apr 11 10:39:42 alpha pve-tasks: root@pam  VM 610 - Start  Unknown'
- id: unlock-executed
  kind: lock.manual_unlock
  says: A user manually removed the lock from a guest.
  program: [qm, pct]
  match: 'executed ''(?P<tool>qm|pct) unlock (?P<vmid>\d+)'''
  versions: 'pct: PVE 4-9; qm: only qemu-server >= 9.1.11 (2026)'
  source: 'proxmox/qemu-server:src/PVE/CLI/qm.pm; proxmox/pve-container:src/PVE/CLI/pct.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pct[77120]: executed ''pct unlock 201'''
      fields:
        tool: 'pct'
        vmid: '201'
  not:
    - 'Mar  4 02:27:15 alpha pve-guests[1988]: removed left over backup lock from ''101''!'
- id: vzdump-global-lock
  kind: lock.vzdump_waiting
  says: A backup job had to wait for another backup job on this node.
  program: [vzdump, pvescheduler, pvedaemon, pvesh]
  match: 'INFO: (?P<what>trying to get global lock - waiting\.\.\.|got global lock)'
  versions: PVE 3-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha vzdump[28817]: INFO: trying to get global lock - waiting...'
      fields:
        what: 'trying to get global lock - waiting...'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: trying to acquire cfs lock ''storage-nas1'' ...'
- id: task-start
  kind: task.start
  says: A task started.
  program: [pvedaemon, pveproxy, pve-guests, pvescheduler, pve-ha-lrm, qm, qmrestore, pct, vzdump, termproxy, pvesh, pvecm, pvenode]
  routine: true
  match: '<(?P<actor>[^>\s]+)> starting task (?P<upid>UPID:(?P<node>[A-Za-z0-9.-]+):(?P<pid>[0-9A-Fa-f]{8}):(?P<pstart>[0-9A-Fa-f]{8,9}):(?P<starttime>[0-9A-Fa-f]{8}):(?P<type>[^:\s]+):(?P<tid>[^:\s]*):(?P<user>[^:\s]+):)'
  versions: PVE 2-9
  source: 'proxmox/pve-common:src/PVE/RESTEnvironment.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
      fields:
        actor: 'root@pam'
        upid: 'UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
        node: 'alpha'
        pid: '003BC91D'
        pstart: '0A31F7C2'
        starttime: '65E52C97'
        type: 'qmstart'
        tid: '101'
        user: 'root@pam'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[3918109]: start VM 101: UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
- id: task-end
  kind: task.end
  quoting: true
  says: A task ended and logged its exit status.
  program: [pvedaemon, pveproxy, pve-guests, pvescheduler, pve-ha-lrm, qm, qmrestore, pct, vzdump, termproxy, pvesh, pvecm, pvenode]
  routine: ': OK'
  match: '<(?P<actor>[^>\s]+)> end task (?P<upid>UPID:(?P<node>[A-Za-z0-9.-]+):(?P<pid>[0-9A-Fa-f]{8}):(?P<pstart>[0-9A-Fa-f]{8,9}):(?P<starttime>[0-9A-Fa-f]{8}):(?P<type>[^:\s]+):(?P<tid>[^:\s]*):(?P<user>[^:\s]+):) (?P<status>OK|WARNINGS: \d+|unexpected status|.{3,})'
  versions: PVE 2-9
  source: 'proxmox/pve-common:src/PVE/RESTEnvironment.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam: start failed: QEMU exited with code 1'
      fields:
        actor: 'root@pam'
        upid: 'UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
        node: 'alpha'
        pid: '003BC91D'
        pstart: '0A31F7C2'
        starttime: '65E52C97'
        type: 'qmstart'
        tid: '101'
        user: 'root@pam'
        status: 'start failed: QEMU exited with code 1'
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam: OK'
      fields:
        actor: 'root@pam'
        upid: 'UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
        node: 'alpha'
        pid: '003BC91D'
        pstart: '0A31F7C2'
        starttime: '65E52C97'
        type: 'qmstart'
        tid: '101'
        user: 'root@pam'
        status: 'OK'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam: O'
# This follows task.end, because a task that ends with this error must be seen to end.
- id: client.not_ready
  kind: cluster_not_ready_error
  quoting: true
  says: An action was refused because the node has no quorum.
  match: 'cluster not ready - no quorum\?(?: \((?P<code>500)\))?'
  storm: true
  versions: PVE 4-9
  source: 'proxmox/pve-cluster:src/PVE/Cluster.pm (check_cfs_quorum)'
  severity: err
  samples:
    - line: 'Mar 14 02:15:02 alpha pvedaemon[20001]: cluster not ready - no quorum?'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam: start failed: QEMU exited with code 1'
- id: task-log-interrupted
  kind: task.interrupted
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: A task was interrupted or ended without a result.
  program: [pvedaemon]
  match: '^(?P<what>unexpected status|interrupted by signal|received interrupt)\b'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/RESTEnvironment.pm; proxmox/pve-common:src/PVE/Tools.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[3918109]: interrupted by signal'
      fields:
        what: 'interrupted by signal'
  not:
    - 'Mar 14 02:13:15 alpha pve-ha-lrm[2094]: received signal TERM'
- id: vm-action
  kind: task.guest_action
  timeline: true
  says: A task began to start, stop, shut down, suspend, resume or destroy a VM.
  program: [pvedaemon, qm, qmrestore, pve-ha-lrm, pve-guests, pvesh, pvenode]
  match: '\b(?P<action>start|stop|shutdown|suspend|resume|destroy) VM (?P<vmid>\d+): (?P<upid>UPID:(?P<node>[A-Za-z0-9.-]+):(?P<pid>[0-9A-Fa-f]{8}):(?P<pstart>[0-9A-Fa-f]{8,9}):(?P<starttime>[0-9A-Fa-f]{8}):(?P<type>[^:\s]+):(?P<tid>[^:\s]*):(?P<user>[^:\s]+):)'
  versions: PVE 2-9
  source: 'proxmox/qemu-server:src/PVE/API2/Qemu.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[3918109]: start VM 101: UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
      fields:
        action: 'start'
        vmid: '101'
        upid: 'UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
        node: 'alpha'
        pid: '003BC91D'
        pstart: '0A31F7C2'
        starttime: '65E52C97'
        type: 'qmstart'
        tid: '101'
        user: 'root@pam'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[3918109]: starting CT 201: UPID:alpha:003BC91D:0A31F7C2:65E52C97:vzstart:201:root@pam:'
- id: ct-action
  kind: task.guest_action
  timeline: true
  says: A task began to start, stop, shut down, suspend or resume a container.
  program: [pvedaemon, pct, pve-ha-lrm, pve-guests, pvesh, pvenode]
  match: '\b(?P<action>starting|stopping|shutdown|suspend|resume) CT (?P<vmid>\d+): (?P<upid>UPID:(?P<node>[A-Za-z0-9.-]+):(?P<pid>[0-9A-Fa-f]{8}):(?P<pstart>[0-9A-Fa-f]{8,9}):(?P<starttime>[0-9A-Fa-f]{8}):(?P<type>[^:\s]+):(?P<tid>[^:\s]*):(?P<user>[^:\s]+):)'
  versions: PVE 4-9
  source: 'proxmox/pve-container:src/PVE/API2/LXC/Status.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[3918109]: starting CT 201: UPID:alpha:003BC91D:0A31F7C2:65E52C97:vzstart:201:root@pam:'
      fields:
        action: 'starting'
        vmid: '201'
        upid: 'UPID:alpha:003BC91D:0A31F7C2:65E52C97:vzstart:201:root@pam:'
        node: 'alpha'
        pid: '003BC91D'
        pstart: '0A31F7C2'
        starttime: '65E52C97'
        type: 'vzstart'
        tid: '201'
        user: 'root@pam'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[3918109]: start VM 101: UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
- id: vm-reboot-requested
  kind: task.guest_action
  timeline: true
  says: A reboot of a VM was requested.
  program: [pvedaemon, qm, pvesh, pvenode]
  match: 'requesting reboot of VM (?P<vmid>\d+): (?P<upid>UPID:(?P<node>[A-Za-z0-9.-]+):(?P<pid>[0-9A-Fa-f]{8}):(?P<pstart>[0-9A-Fa-f]{8,9}):(?P<starttime>[0-9A-Fa-f]{8}):(?P<type>[^:\s]+):(?P<tid>[^:\s]*):(?P<user>[^:\s]+):)'
  versions: PVE 6-9
  source: 'proxmox/qemu-server:src/PVE/API2/Qemu.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[3918109]: requesting reboot of VM 101: UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmreboot:101:root@pam:'
      fields:
        vmid: '101'
        upid: 'UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmreboot:101:root@pam:'
        node: 'alpha'
        pid: '003BC91D'
        pstart: '0A31F7C2'
        starttime: '65E52C97'
        type: 'qmreboot'
        tid: '101'
        user: 'root@pam'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[3918109]: start VM 101: UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
- id: vm-started-pid
  kind: task.vm_started
  says: The QEMU process of a VM started.
  program: [pvedaemon, qm, qmrestore, pve-ha-lrm, pve-guests, pvesh, pvenode, pvescheduler, vzdump]
  match: 'VM (?P<vmid>\d+) started with PID (?P<pid>\d+)(?: using (?P<qemu>[^\s]+(?: [^\s]+)*))?\.'
  versions: PVE 8.3-9.x (package part in 9.x)
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 beta pve-ha-lrm[402101]: VM 101 started with PID 402117.'
      fields:
        vmid: '101'
        pid: '402117'
  not:
    - 'Mar 14 02:13:15 alpha pve-ha-lrm[2094]: service status vm:100 started'
- id: vzdump-job-start
  kind: backup.job_start
  says: A backup job started.
  program: [vzdump, pvescheduler, pvedaemon, pvesh]
  match: 'INFO: starting new backup job: (?P<cmd>.+)'
  versions: PVE 3-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: starting new backup job: vzdump 101 102 --mode snapshot --storage nas1 --quiet 1'
      fields:
        cmd: 'vzdump 101 102 --mode snapshot --storage nas1 --quiet 1'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Starting Backup of VM 101 (qemu)'
- id: vzdump-guest-start
  kind: backup.guest_start
  says: The backup of a guest started. The guest is locked while the backup is running.
  program: [vzdump, pvescheduler, pvedaemon, pvesh]
  routine: true
  match: 'INFO: Starting Backup of VM (?P<vmid>\d+) \((?P<gtype>qemu|lxc|openvz)\)'
  versions: PVE 3-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Starting Backup of VM 101 (qemu)'
      fields:
        vmid: '101'
        gtype: 'qemu'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Finished Backup of VM 101 (00:03:12)'
- id: vzdump-guest-end
  kind: backup.guest_end
  says: The backup of a guest finished.
  program: [vzdump, pvescheduler, pvedaemon, pvesh]
  routine: true
  match: 'INFO: Finished Backup of VM (?P<vmid>\d+) \((?P<duration>\d+:\d\d:\d\d)\)'
  versions: PVE 3-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Finished Backup of VM 101 (00:03:12)'
      fields:
        vmid: '101'
        duration: '00:03:12'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Starting Backup of VM 101 (qemu)'
- id: vzdump-guest-error
  kind: backup.guest_failed
  says: The backup of a guest failed.
  program: [vzdump, pvescheduler, pvedaemon, pvesh]
  match: 'ERROR: Backup of VM (?P<vmid>\d+) failed(?: - (?P<reason>.+))?'
  versions: PVE 3-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[28817]: ERROR: Backup of VM 102 failed - VM is locked (migrate)'
      fields:
        vmid: '102'
        reason: 'VM is locked (migrate)'
    - line: 'Mar  4 02:14:31 alpha pvescheduler[28817]: ERROR: Backup of VM 102 failed'
      fields:
        vmid: '102'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Starting Backup of VM 101 (qemu)'
- id: vzdump-job-end
  kind: backup.job_end
  routine: essfully
  says: A backup job ended.
  program: [vzdump, pvescheduler, pvedaemon, pvesh]
  match: '(?:INFO: Backup job finished (?P<result>successfully|with errors)|ERROR: Backup job failed - (?P<reason>.+))'
  versions: PVE 3-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Backup job finished with errors'
      fields:
        result: 'with errors'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: ERROR: Backup of VM 102 failed - VM is locked (migrate)'
- id: vzdump-job-errors
  kind: backup.job_end
  says: A backup job finished, but at least one of its backups failed.
  program: [pvescheduler]
  match: '^job errors\s*$'
  versions: PVE 7-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm (exec_backup)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[28817]: job errors'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C2A8:vzdump::root@pam: job errors'
- id: migration-net-ip
  kind: migration.network_missing
  timeline: true
  says: The IP address of a node in the migration network could not be determined.
  program: [pvescheduler]
  match: '(?:\b(?P<jobid>\d{3,9}-\d{1,9}): .*?)?failed to get ip for node ''(?P<node>[^'']+)'' in network ''(?P<network>[^'']+)'''
  versions: PVE 5-9
  source: 'proxmox/pve-cluster:src/PVE/SSHInfo.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - failed to get ip for node ''beta'' in network ''198.51.100.0/24'''
      fields:
        jobid: '101-0'
        node: 'beta'
        network: '198.51.100.0/24'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - unable to replicate mountpoint type ''bind'''
- id: guest-locked
  kind: lock.guest_locked
  says: An action was refused because the guest is locked.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?P<gtype>VM|CT)(?: (?P<vmid>\d+))? is locked(?: \((?P<lock>[a-z-]+)\))?'
  versions: 'PVE 4-9 (a few releases print the VMID between type and ''is locked''; CLI helpers may omit the reason)'
  source: 'proxmox/pve-guest-common:src/PVE/AbstractConfig.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: VM is locked (snapshot-delete)'
      fields:
        gtype: 'VM'
        lock: 'snapshot-delete'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[3918109]: QEMU exited with code 1'
- id: cfs-lock-code-timeout
  kind: lock.cfs_code_timeout
  says: An operation was aborted because it held a cluster-wide lock for more than 60 seconds.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:''(?P<lockid>[^'']+)''-locked command timed out - aborting|got lock timeout - aborting command)'
  versions: second form up to about PVE 6.3, first form since
  source: 'proxmox/pve-cluster:src/PVE/Cluster.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: ''storage-nas1''-locked command timed out - aborting'
      fields:
        lockid: 'storage-nas1'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''old-nfs'' does not exist'
- id: boot-lock-removed
  kind: lock.stuck_lock_removed
  says: A leftover backup lock was removed at boot. This indicates that the node went down during a backup.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'removed left over (?P<lock>backup) lock from ''(?P<vmid>\d+)''!'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:PVE/API2/Nodes.pm (startall)'
  severity: warning
  samples:
    - line: 'Mar  4 02:27:15 alpha pve-guests[1988]: removed left over backup lock from ''101''!'
      fields:
        lock: 'backup'
        vmid: '101'
  not:
    - 'Mar 14 02:14:20 beta pve-ha-crm[2061]: removed leftover lock ''backup'' from recovered service ''vm:100'' to allow its start.'
- id: boot-startup-delay
  kind: task.startup_delay
  says: The start of all guests is waiting for the startup delay of the guest that it has just started.
  program: [pvesh]
  match: '^Waiting for (?P<seconds>\d+) seconds \(startup delay\)'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:PVE/API2/Nodes.pm (startall)'
  severity: info
  samples:
    - line: 'Mar  4 02:27:15 alpha pvesh[1988]: Waiting for 1800 seconds (startup delay)'
      fields:
        seconds: '1800'
  not:
    - 'Mar  4 02:27:15 alpha pvesh[1988]: waiting for quorum ...'
- id: vm-start-failed
  kind: guest.start_failed
  says: A guest could not be started.
  program: [pvedaemon, pve-ha-lrm, qm, pve-guests, pvesh, pvescheduler, vzdump, pvenode]
  match: 'start failed: (?P<reason>(?:command ''/usr/bin/kvm -id (?P<vmid>\d+)\b)?.+)'
  versions: PVE 3-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: start failed: QEMU exited with code 1'
      fields:
        reason: 'QEMU exited with code 1'
    - line: 'Mar  4 02:14:31 alpha pve-guests[1501]: start failed: command ''/usr/bin/kvm -id 118'' failed: got timeout'
      fields:
        reason: 'command ''/usr/bin/kvm -id 118'' failed: got timeout'
        vmid: '118'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[3918109]: QEMU exited with code 1'
- id: qemu-exit-code
  kind: guest.start_failed
  says: QEMU exited with an error, so the VM did not start.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'QEMU exited with code (?P<code>-?\d+)'
  versions: PVE 5-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[3918109]: QEMU exited with code 1'
      fields:
        code: '1'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: VM is locked (snapshot-delete)'
- id: migrate-local-devices
  kind: migration.local_resource
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: A migration was refused because the VM uses local devices.
  program: [pve-ha-lrm]
  match: 'can''t migrate VM which uses local devices: (?P<devices>.+)'
  versions: PVE 3-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-ha-lrm[1501]: migration aborted (duration 00:00:03): can''t migrate VM which uses local devices: hostpci0, usb0'
      fields:
        devices: 'hostpci0, usb0'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: migration aborted (duration 00:00:03): can''t migrate VM which uses local devices: hostpci0'
- id: migrate-missing-mapped
  kind: migration.local_resource
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: A migration was refused because mapped devices are missing on the target node.
  program: [pve-ha-lrm]
  match: 'can''t migrate to ''(?P<node>[^'']+)'': missing mapped devices (?P<devices>.+)'
  versions: PVE 8-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-ha-lrm[1501]: migration aborted (duration 00:00:01): can''t migrate to ''beta'': missing mapped devices hostpci0'
      fields:
        node: 'beta'
        devices: 'hostpci0'
  not:
    - 'Mar  4 02:14:31 alpha pve-ha-lrm[1501]: migration aborted (duration 00:00:03): can''t migrate VM which uses local devices: hostpci0, usb0'
- id: migrate-local-mp
  kind: migration.local_resource
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: A migration was refused because the container has a local mount point.
  program: [pve-ha-lrm]
  match: 'cannot migrate local (?P<kind>bind|device|\w+) mount point ''(?P<mp>[^'']+)'''
  versions: PVE 4-9
  source: 'proxmox/pve-container:src/PVE/LXC/Migrate.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-ha-lrm[1501]: migration aborted (duration 00:00:00): cannot migrate local bind mount point ''mp0'''
      fields:
        kind: 'bind'
        mp: 'mp0'
  not:
    - 'Mar  4 02:14:31 alpha pve-ha-lrm[1501]: migration aborted (duration 00:00:01): can''t migrate to ''beta'': missing mapped devices hostpci0'
- id: migrate-local-cdrom
  kind: migration.local_resource
  timeline: true
  says: A migration was refused because the VM uses a CD-ROM image on local storage.
  program: [pve-ha-lrm]
  match: 'local cdrom image'
  versions: PVE 3-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-ha-lrm[1501]: Problem found while scanning volumes - can''t migrate ''local:iso/debian-12.iso'': local cdrom image'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pve-ha-lrm[1501]: migration aborted (duration 00:00:03): can''t migrate VM which uses local devices: hostpci0, usb0'
- id: migration-aborted
  kind: migration.aborted
  says: A migration was aborted. The guest remains on the source node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'migration aborted \(duration (?P<duration>\d+:\d\d:\d\d)\): (?P<reason>.+)'
  versions: PVE 2-9
  source: 'proxmox/pve-guest-common:src/PVE/AbstractMigrate.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: migration aborted (duration 00:00:03): can''t migrate VM which uses local devices: hostpci0'
      fields:
        duration: '00:00:03'
        reason: 'can''t migrate VM which uses local devices: hostpci0'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such serial device'
- id: cluster-node-add
  kind: change.node_added
  says: A node is being added to the cluster.
  program: [pvedaemon, pvecm, pvesh]
  match: 'adding node (?P<node>\S+) to cluster'
  versions: PVE 5.x-9.x
  source: 'proxmox/pve-cluster:src/PVE/API2/ClusterConfig.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> adding node delta to cluster'
      fields:
        node: 'delta'
  not:
    - 'Mar  4 02:14:31 alpha pvecm[81222]: <root@pam> deleting node delta from cluster'
- id: cluster-node-del
  kind: change.node_removed
  says: A node is being removed from the cluster.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'deleting node (?P<node>\S+) from cluster'
  versions: PVE 5.x-9.x
  source: 'proxmox/pve-cluster:src/PVE/API2/ClusterConfig.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvecm[81222]: <root@pam> deleting node delta from cluster'
      fields:
        node: 'delta'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> adding node delta to cluster'
- id: vol-not-exist
  kind: guest.volume_missing
  says: A disk or image that a guest requires does not exist on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'volume ''(?P<volid>[^'']+:[^'']+)'' does not exist'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm; proxmox/pve-container:src/PVE/LXC.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: volume ''local:iso/debian-12.iso'' does not exist'
      fields:
        volid: 'local:iso/debian-12.iso'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''old-nfs'' does not exist'
- id: zvol-timeout
  kind: guest.volume_missing
  says: The device link for a guest's ZFS volume did not appear before the timeout expired.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'timeout: no zvol device link for ''(?P<volname>[^'']+)'' found after (?P<seconds>\d+) sec(?: found)?\.'
  versions: 'PVE 4-9; trailing ''found'' up to PVE 8.0; 300 s in a worker task, 10 s elsewhere'
  source: 'proxmox/pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: timeout: no zvol device link for ''vm-101-disk-0'' found after 300 sec.'
      fields:
        volname: 'vm-101-disk-0'
        seconds: '300'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: USB device mapping not found for ''dongle1'''
- id: lv-activate
  kind: guest.volume_missing
  says: The LVM volume of a guest could not be activated or deactivated on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:can''t (?:de)?activate LV ''(?P<lv>[^'']+)''|activating LV ''(?P<lv2>[^'']+)'' failed): ?(?P<reason>.*)'
  versions: PVE 4-9
  source: 'proxmox/pve-storage:src/PVE/Storage/LVMPlugin.pm; proxmox/pve-storage:src/PVE/Storage/LvmThinPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t activate LV ''/dev/pve/vm-101-disk-0'':   Failed to find logical volume "pve/vm-101-disk-0"'
      fields:
        lv: '/dev/pve/vm-101-disk-0'
        reason: '  Failed to find logical volume "pve/vm-101-disk-0"'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: volume deactivation failed: san:vm-101-disk-0 at /usr/share/perl5/PVE/Storage.pm line 1251.'
- id: lv-missing
  kind: guest.volume_missing
  says: The LVM volume of a guest was not found on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'no such logical volume (?P<vg>[^/\s]+)/(?P<lv>\S+)'
  versions: PVE 4-9 (on pool activation and, from PVE 7, on volume activation)
  source: 'proxmox/pve-storage:src/PVE/Storage/LvmThinPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such logical volume pve/vm-101-disk-0'
      fields:
        vg: 'pve'
        lv: 'vm-101-disk-0'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such volume group ''vg_san'''
- id: vg-missing
  kind: storage.vg_missing
  says: A volume group was not found on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'no such volume group ''(?P<vg>[^'']+)'''
  versions: PVE 4-9
  source: 'proxmox/pve-storage:src/PVE/Storage/LVMPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such volume group ''vg_san'''
      fields:
        vg: 'vg_san'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such logical volume pve/vm-101-disk-0'
- id: storage-not-on-node
  kind: guest.storage_not_on_node
  says: A required storage is not configured for the specified node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'storage ''(?P<storage>[^'']+)'' is not available on node ''(?P<node>[^'']+)'''
  versions: PVE 3-9
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''nas1'' is not available on node ''beta'''
      fields:
        storage: 'nas1'
        node: 'beta'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''nas1'' is disabled'
- id: storage-disabled
  kind: guest.storage_disabled
  says: A required storage is disabled.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'storage ''(?P<storage>[^'']+)'' is disabled'
  versions: PVE 3-9
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''nas1'' is disabled'
      fields:
        storage: 'nas1'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''nas1'' is not available on node ''beta'''
- id: storage-undefined
  kind: guest.storage_undefined
  says: A referenced storage does not exist in the storage configuration.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'storage ''(?P<storage>[^'']+)'' does not exist'
  versions: PVE 3-9
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''old-nfs'' does not exist'
      fields:
        storage: 'old-nfs'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: bridge ''vmbr2'' does not exist'
- id: pci-missing
  kind: guest.device_missing
  says: A PCI device that a guest requires was not found on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:no PCI device found for|PCI device mapping not found for) ''(?P<device>[^'']+)'''
  versions: 'PVE 6-9 (mapping: PVE 8-9)'
  source: 'proxmox/qemu-server:src/PVE/QemuServer/PCI.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: no PCI device found for ''0000:41:00.0'''
      fields:
        device: '0000:41:00.0'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: USB device mapping not found for ''dongle1'''
- id: pci-mapping-invalid
  kind: guest.device_missing
  says: A device mapping no longer matches the hardware of this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?P<kind>PCI|USB) device mapping invalid \(hardware probably changed\): (?P<detail>.+)'
  versions: PVE 8-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer/PCI.pm; proxmox/qemu-server:src/PVE/QemuServer/USB.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: PCI device mapping invalid (hardware probably changed): missing expected property ''iommugroup'''
      fields:
        kind: 'PCI'
        detail: 'missing expected property ''iommugroup'''
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: USB device mapping not found for ''dongle1'''
- id: pci-vfio
  kind: guest.device_missing
  says: A PCI device could not be prepared for passthrough on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:cannot prepare PCI pass-through, IOMMU not present|can''t (?:unbind/bind PCI group to VFIO|reset PCI device) ''(?P<device>[^'']+)'')'
  versions: PVE 5-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer/PCI.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: cannot prepare PCI pass-through, IOMMU not present'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: bridge ''vmbr2'' does not exist'
- id: usb-mapping-missing
  kind: guest.device_missing
  says: A USB device mapping is not defined for this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'USB device mapping not found for ''(?P<device>[^'']+)'''
  versions: PVE 8-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer/USB.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: USB device mapping not found for ''dongle1'''
      fields:
        device: 'dongle1'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: no PCI device found for ''0000:41:00.0'''
- id: serial-missing
  kind: guest.device_missing
  says: A serial or parallel device that a guest requires was not found on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'no such (?P<kind>serial|parallel) device'
  versions: PVE 3-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such serial device'
      fields:
        kind: 'serial'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such logical volume pve/vm-101-disk-0'
- id: bridge-missing
  kind: guest.bridge_missing
  says: A network bridge that a guest requires does not exist on this node.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'bridge ''(?P<bridge>[^'']+)'' does not exist'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Network.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: bridge ''vmbr2'' does not exist'
      fields:
        bridge: 'vmbr2'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''old-nfs'' does not exist'
- id: hookscript-error
  kind: guest.hookscript_failed
  says: The hookscript of a guest failed or is missing.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:hookscript error for (?P<vmid>\d+) on (?P<phase>[\w-]+): (?P<reason>.+)|script ''(?P<script>[^'']+)'' does not exist)'
  versions: PVE 5.4-9
  source: 'proxmox/pve-guest-common:src/PVE/GuestHelpers.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: hookscript error for 101 on pre-start: command ''/var/lib/vz/snippets/hook.pl 101 pre-start'' failed: exit code 2'
      fields:
        vmid: '101'
        phase: 'pre-start'
        reason: 'command ''/var/lib/vz/snippets/hook.pl 101 pre-start'' failed: exit code 2'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam: start failed: QEMU exited with code 1'
- id: ha-rule-dropped
  kind: ha.rule_dropped
  timeline: true
  unused_because: Conflicts are judged from the HA rules themselves.
  says: An HA rule is not applied because it is inconsistent or conflicts with the cluster configuration.
  program: [pve-ha-crm]
  match: 'Drop rule ''(?P<rule>[^'']+)'', because (?P<reason>.+)\.'
  versions: PVE 9
  source: 'proxmox/pve-ha-manager:src/PVE/HA/Rules.pm (log level of the caller may differ between releases)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-ha-crm[1511]: Drop rule ''keep-apart'', because rule defines more services than available nodes.'
      fields:
        rule: 'keep-apart'
        reason: 'rule defines more services than available nodes'
  not:
    - 'Mar 14 02:14:20 beta pve-ha-crm[2061]: node ''alpha'' in fence state but no services to-fence! admin interference?!'
- id: qmp-connect
  kind: guest.qmp_timeout
  says: The QMP or guest agent socket of a VM is not accepting connections.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'unable to connect to VM (?P<vmid>\d+) (?P<sock>qmp|qga) socket - timeout after (?P<retries>\d+) retries'
  versions: PVE 3-9
  source: 'proxmox/qemu-server:src/PVE/QMPClient.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: VM 101 qmp command failed - VM 101 qmp command ''query-proxmox-support'' failed - unable to connect to VM 101 qmp socket - timeout after 51 retries'
      fields:
        vmid: '101'
        sock: 'qmp'
        retries: '51'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: VM 101 qmp command ''query-proxmox-support'' failed - got timeout'
- id: guest-files-held
  kind: guest.files_held
  says: The file systems of a guest may still be frozen, which blocks any process that writes to them.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: '(?:VM (?P<vmid>\d+) q(?:ga|mp) command(?: failed - VM \d+ q(?:ga|mp) command)? ''(?P<command>guest-fsfreeze-thaw)'' failed|skipping guest filesystem freeze - already frozen)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/VZDump/QemuServer.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha vzdump[1501]: VM 310 qga command ''guest-fsfreeze-thaw'' failed - got timeout'
      fields:
        vmid: '310'
        command: 'guest-fsfreeze-thaw'
  not:
    - 'ERROR: VM 310 qga command ''guest-fsfreeze-freeze'' failed - got timeout'
- id: qmp-failed
  kind: guest.qmp_error
  says: A QMP command to a VM failed, usually because the QEMU process did not respond.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'VM (?P<vmid>\d+) qmp command ''(?P<cmd>[^'']+)'' failed - (?P<reason>.+)'
  versions: PVE 3-9
  source: 'proxmox/qemu-server:src/PVE/QMPClient.pm; proxmox/qemu-server:src/PVE/QemuServer/Monitor.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: VM 101 qmp command ''query-proxmox-support'' failed - got timeout'
      fields:
        vmid: '101'
        cmd: 'query-proxmox-support'
        reason: 'got timeout'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: connection check for storage ''nas1'' failed - command ''/sbin/showmount --no-headers --exports 192.0.2.5'' failed: got timeout'
- id: qmeventd-restart
  kind: guest.restarting
  says: A VM has shut down for a requested reboot, and qmeventd is starting it again.
  program: [qmeventd]
  match: '^Restarting VM (?P<vmid>\d+)$'
  versions: PVE 6-9
  source: 'proxmox/qemu-server:src/PVE/CLI/qm.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha qmeventd[870]: Restarting VM 101'
      fields:
        vmid: '101'
  not:
    - 'Mar  4 02:14:31 alpha qmeventd[870]: Starting cleanup for 101'
- id: qmeventd-cleanup
  kind: guest.cleanup
  says: The QEMU process of a VM exited, and qmeventd started or finished the cleanup.
  program: [qmeventd]
  match: '(?P<what>Starting|Finished) cleanup for (?P<vmid>\d+)'
  versions: PVE 6-9
  source: 'proxmox/qemu-server:src/PVE/CLI/qm.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha qmeventd[870]: Starting cleanup for 101'
      fields:
        what: 'Starting'
        vmid: '101'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: Starting Backup of VM 101 (qemu)'
- id: qmeventd-kill
  kind: guest.killed
  says: The QEMU process of a VM did not exit and was terminated with SIGKILL.
  program: [qmeventd]
  match: 'cleanup failed, terminating pid ''(?P<pid>\d+)'' with SIGKILL'
  versions: PVE 6.4-9
  source: 'proxmox/qemu-server:src/qmeventd/qmeventd.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha qmeventd[870]: cleanup failed, terminating pid ''40211'' with SIGKILL'
      fields:
        pid: '40211'
  not:
    - 'Mar  4 02:14:31 alpha qmeventd[870]: error parsing vmid for 40211: no matching pidfile option'
- id: qmeventd-error
  kind: guest.cleanup_error
  timeline: true
  says: The cleanup for a VM encountered an error.
  program: [qmeventd]
  match: '(?:error parsing vmid for (?P<pid>\d+): (?P<reason>.+)|VM cleanup: QEMU process (?P<pid2>\d+) for VM (?P<vmid>\d+) still running|aborting cleanup, VM is still running after (?P<seconds>\d+) seconds)'
  versions: 'PVE 6-9 (later forms: PVE 9)'
  source: 'proxmox/qemu-server:src/qmeventd/qmeventd.c; proxmox/qemu-server:src/PVE/CLI/qm.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha qmeventd[870]: error parsing vmid for 40211: no matching pidfile option'
      fields:
        pid: '40211'
        reason: 'no matching pidfile option'
  not:
    - 'Mar  4 02:14:31 alpha qmeventd[870]: Starting cleanup for 101'
# Untagged output from ssh, zfs and other tools in task logs and replication job logs.
- id: repl-freeze-thaw
  kind: replication.fs_freeze
  timeline: true
  says: A replication job froze the file systems of a guest before a snapshot or thawed them afterward.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): (?P<action>freeze|thaw) guest filesystem'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: freeze guest filesystem'
      fields:
        jobid: '101-0'
        action: 'freeze'
  not:
    - 'pvesr: 101-0: start replication job'
- id: repl-transmission
  kind: replication.transport
  timeline: true
  says: A replication job logged its transmission mode and rate limit.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): using (?P<mode>secure|insecure) transmission(?: over (?P<network>\S+))?, rate limit: (?P<rate>none|[\d.]+ MByte/s)'
  versions: 'network part since libpve-guest-common-perl 6.0.1 (PVE 9)'
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvesr: 101-0: using secure transmission, rate limit: none'
      fields:
        jobid: '101-0'
        mode: 'secure'
        rate: 'none'
  not:
    - 'pvesr: 101-0: using a bandwidth limit of 10000000 bytes per second for transferring ''local-zfs:vm-101-disk-0'''
- id: repl-job-removal
  kind: replication.job_removed
  timeline: true
  says: A replication job is being removed. In `full` mode, the replicas on the target node are also deleted.
  match: '(?P<jobid>\d{3,9}-\d{1,9}): (?:start job removal - mode ''(?P<mode>local|full)''|job removed\b)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: notice
  samples:
    - line: 'pvesr: 101-0: start job removal - mode ''full'''
      fields:
        jobid: '101-0'
        mode: 'full'
  not:
    - 'pvesr: 101-0: start replication job'
- id: repl-migrate-not-target
  kind: replication.migration_off_target
  says: A guest is being migrated to a node that is not one of its replication targets.
  match: 'Node ''(?P<target>[^'']+)'' is not a replication target\. Existing replication jobs will fail after migration!'
  versions: PVE 7-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm'
  severity: warning
  samples:
    - line: 'pvedaemon: WARNING: Node ''gamma'' is not a replication target. Existing replication jobs will fail after migration!'
      fields:
        target: 'gamma'
  not:
    - 'pvedaemon: storage ''local-zfs'' is not available on node ''gamma'''
- id: repl-migrate-expected
  kind: replication.migration_failed
  says: A disk that should have been replicated during a migration was not replicated.
  match: 'expected volume ''(?P<volid>[^'']+)'' to get replicated, but it wasn''t'
  versions: PVE 5-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm'
  severity: err
  samples:
    - line: 'qm: expected volume ''local-zfs:vm-101-disk-1'' to get replicated, but it wasn''t'
      fields:
        volid: 'local-zfs:vm-101-disk-1'
  not:
    - 'pvedaemon: volume ''local-zfs:vm-101-disk-1'' does not exist'
- id: repl-transfer-state
  kind: replication.state_transfer_failed
  says: A guest was migrated, but the state or direction of its replication job could not be updated.
  match: '(?P<what>transfer replication state|switch replication job target) failed - (?P<error>.+)'
  versions: PVE 5-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm; proxmox/pve-container:src/PVE/LXC/Migrate.pm'
  severity: err
  samples:
    - line: 'qm: switch replication job target failed - can''t open ''/etc/pve/replication.cfg'''
      fields:
        what: 'switch replication job target'
        error: 'can''t open ''/etc/pve/replication.cfg'''
  not:
    - 'pvesr: 101-0: end replication job with error: prepare remote node failed - no result'
- id: repl-rollback-removed
  kind: replication.base_removed_by_rollback
  timeline: true
  unused_because: The replication run that fails because of it is reported.
  says: A rollback removed a snapshot that replication requires as its base.
  match: 'removing replication snapshot ''(?P<volid>[^''@]+)@(?P<snap>[^'']+)'''
  versions: PVE 7-9
  source: 'proxmox/pve-guest-common:src/PVE/AbstractConfig.pm'
  severity: warning
  samples:
    - line: 'pvedaemon: WARN: removing replication snapshot ''local-zfs:vm-101-disk-0@__replicate_101-0_1709514000__'''
      fields:
        volid: 'local-zfs:vm-101-disk-0'
        snap: '__replicate_101-0_1709514000__'
  not:
    - 'pvesr: 101-0: delete previous replication snapshot ''__replicate_101-0_1709514000__'' on local-zfs:vm-101-disk-0'
- id: zfs-recv-modified
  kind: replication.divergence
  says: The replica on the target has been modified since its most recent snapshot.
  match: 'cannot receive incremental stream: destination (?P<dataset>(?:\S*[/:](?:vm-(?P<vmid>\d+)|subvol-(?P<ctid>\d+))-disk-\d+)?[^\s'']*) has been modified'
  versions: all
  source: 'openzfs/zfs:lib/libzfs/libzfs_sendrecv.c'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot receive incremental stream: destination rpool/data/vm-101-disk-0 has been modified'
      fields:
        vmid: '101'
        dataset: 'rpool/data/vm-101-disk-0'
  not:
    - 'pvesr: 101-0: cannot receive incremental stream: destination ''rpool/data/vm-101-disk-0'' does not exist'
- id: zfs-recv-dest-missing
  kind: replication.target_missing
  says: The replica no longer exists on the target.
  match: 'cannot receive incremental stream: destination ''(?P<dataset>[^'']+)'' does not exist'
  versions: all
  source: 'openzfs/zfs:lib/libzfs/libzfs_sendrecv.c'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot receive incremental stream: destination ''rpool/data/vm-101-disk-0'' does not exist'
      fields:
        dataset: 'rpool/data/vm-101-disk-0'
  not:
    - 'pvesr: 101-0: cannot receive incremental stream: destination rpool/data/vm-101-disk-0 has been modified'
- id: zfs-recv-bad-stream
  kind: replication.transfer_broken
  says: A ZFS send stream could not be received.
  match: 'cannot receive(?: incremental stream| new filesystem stream| resume stream)?: (?P<reason>checksum mismatch|invalid (?:backup )?stream|incomplete stream|failed to read from stream|dataset is busy|I/O error)'
  versions: all
  source: 'openzfs/zfs:lib/libzfs/libzfs_sendrecv.c'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot receive incremental stream: checksum mismatch or incomplete stream.'
      fields:
        reason: 'checksum mismatch'
  not:
    - 'pvesr: 101-0: cannot receive incremental stream: destination rpool/data/vm-101-disk-0 has been modified'
- id: zfs-recv-restore-exists
  kind: replication.target_conflict
  says: A snapshot or dataset with the same name already exists on the target.
  match: 'cannot restore to (?P<dataset>\S+): destination already exists'
  versions: all
  source: 'openzfs/zfs:lib/libzfs/libzfs_sendrecv.c'
  severity: err
  samples:
    - line: 'pvesr: 101-0: cannot restore to rpool/data/vm-101-disk-0@__replicate_101-0_1709514900__: destination already exists'
      fields:
        dataset: 'rpool/data/vm-101-disk-0@__replicate_101-0_1709514900__'
  not:
    - 'pvesr: 101-0: cannot receive incremental stream: destination ''rpool/data/vm-101-disk-0'' does not exist'
- id: zfs-send-warning
  kind: replication.transfer_broken
  says: A ZFS send operation was aborted.
  match: 'warning: cannot send ''(?P<snap>[^'']+)'': (?P<reason>.+)'
  versions: all
  source: 'openzfs/zfs:lib/libzfs/libzfs_sendrecv.c'
  severity: err
  samples:
    - line: 'pvesr: 101-0: warning: cannot send ''rpool/data/vm-101-disk-0@__replicate_101-0_1709514900__'': signal received'
      fields:
        snap: 'rpool/data/vm-101-disk-0@__replicate_101-0_1709514900__'
        reason: 'signal received'
  not:
    - 'pvesr: 101-0: cannot receive incremental stream: checksum mismatch or incomplete stream.'
- id: zfs-destroy-busy
  kind: storage.dataset_busy
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: A ZFS dataset or snapshot could not be destroyed because it is in use, has a hold or has dependent datasets.
  match: 'cannot destroy (?:snapshot )?''?(?P<dataset>[^\s'':]+)''?: (?P<reason>dataset is busy|it''s being held|snapshot has dependent clones|filesystem has children|volume has children)'
  versions: all
  source: 'openzfs/zfs:lib/libzfs/libzfs_dataset.c'
  severity: warning
  samples:
    - line: 'pvedaemon: cannot destroy ''rpool/data/vm-101-disk-0'': dataset is busy'
      fields:
        dataset: 'rpool/data/vm-101-disk-0'
        reason: 'dataset is busy'
  not:
    - 'pvedaemon: zfs error: cannot open ''tank'': no such pool'
- id: pvesm-import-exists
  kind: replication.target_conflict
  says: A full transfer was refused because a volume with the same name already exists on the target.
  match: 'volume ''(?P<dataset>(?:[^'']*?\b(?:(?:vm|base)-(?P<vmid>\d{3,9})|(?:subvol|basevol)-(?P<ctid>\d{3,9}))-)?[^'']+)'' already exists(?:$| ?[^ -])'
  versions: PVE 5-9
  source: 'proxmox/pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm (volume_import)'
  severity: err
  samples:
    - line: 'pvesr: 101-0: volume ''rpool/data/vm-101-disk-0'' already exists'
      fields:
        dataset: 'rpool/data/vm-101-disk-0'
        vmid: '101'
  not:
    - 'pvedaemon: volume ''local-zfs:vm-101-disk-1'' does not exist'
    - 'pvesr: volume ''rpool/data/vm-101-disk-0'' already exists - importing with a different name'
- id: pvesm-import-exists-bare
  kind: migration.volume_exists
  says: A disk transfer was refused because a volume or file with the same name already exists on the migration target.
  match: '(?:volume|file|disk image) ''?(?P<dataset>/?(?:[\w.+-]+/)+(?:(?:vm|base)-(?P<vmid>\d{3,9})|(?:subvol|basevol)-(?P<ctid>\d{3,9}))-[\w.-]+)''? already exists(?:$| ?[^ -])'
  versions: PVE 5-9
  source: 'proxmox/pve-storage:src/PVE/Storage/LVMPlugin.pm, Plugin.pm (volume_import)'
  severity: notice
  samples:
    - line: 'pvedaemon: volume pve/vm-101-disk-0 already exists'
      fields:
        dataset: 'pve/vm-101-disk-0'
        vmid: '101'
    - line: 'pvedaemon: file ''/var/lib/vz/images/101/vm-101-disk-0.qcow2'' already exists'
      fields:
        dataset: '/var/lib/vz/images/101/vm-101-disk-0.qcow2'
        vmid: '101'
  not:
    - 'pvedaemon: volume pve/vm-101-disk-0 already exists - importing with a different name'
    - 'pvedaemon: volume ''local-zfs:vm-101-disk-1'' does not exist'
- id: storage-migration-failed
  kind: migration.copy_refused
  says: A disk could not be copied to the target node during a migration.
  match: 'storage migration for ''(?P<volume>[^'']+)''(?: to storage ''(?P<storage>[^'']+)'')? failed'
  versions: PVE 6-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm (sync_offline_local_volumes)'
  severity: err
  samples:
    - line: "pvedaemon: storage migration for 'local-zfs:vm-101-disk-0' to storage 'local-zfs' failed - exit code 255"
      fields:
        volume: 'local-zfs:vm-101-disk-0'
        storage: 'local-zfs'
  not:
    - 'pvedaemon: migration finished successfully (duration 00:02:31)'
- id: migrate-cleanup-snap
  kind: migration.transfer_failed
  says: A disk transfer to another node failed, or its temporary snapshot could not be removed.
  match: '(?:send/receive failed, cleaning up snapshot\(s\)|could not remove source snapshot: (?P<error>.+))'
  versions: PVE 5-9
  source: 'proxmox/pve-storage:src/PVE/Storage.pm (storage_migrate)'
  severity: err
  samples:
    - line: 'pvedaemon: send/receive failed, cleaning up snapshot(s)..'
      fields: {}
  not:
    - 'pvedaemon: migration aborted (duration 00:00:03): can''t migrate VM which uses local devices: hostpci0'
- id: insecure-migration-failed
  kind: migration.transfer_failed
  says: A transfer to another node over a direct, unencrypted connection failed.
  match: 'failed to (?:run insecure migration: (?P<error>.+)|connect to tunnel at (?P<addr>\S+))'
  versions: PVE 6-9
  source: 'proxmox/pve-storage:src/PVE/Storage.pm (storage_migrate)'
  severity: err
  samples:
    - line: 'pvedaemon: failed to connect to tunnel at 192.0.2.12:60001'
      fields:
        addr: '192.0.2.12:60001'
  not:
    - 'pvedaemon: send/receive failed, cleaning up snapshot(s)..'
- id: ssh-hostkey
  kind: ssh.host_key_failed
  says: An SSH connection to another node was aborted because the host key could not be verified.
  match: '(?:Host key verification failed\.|REMOTE HOST IDENTIFICATION HAS CHANGED)'
  versions: all
  source: 'openssh/openssh-portable:sshconnect.c'
  severity: err
  samples:
    - line: 'pvedaemon: Host key verification failed.'
      fields: {}
  not:
    - 'pvedaemon: ssh: connect to host 192.0.2.12 port 22: No route to host'
- id: ssh-connect
  kind: ssh.connect_failed
  says: A node could not connect to another node over SSH.
  match: 'ssh: connect to host (?P<host>\S+) port (?P<port>\d+): (?P<reason>Connection refused|Connection timed out|No route to host|Network is unreachable)'
  versions: all
  source: 'openssh/openssh-portable:sshconnect.c'
  severity: err
  samples:
    - line: 'pvedaemon: ssh: connect to host 192.0.2.12 port 22: No route to host'
      fields:
        host: '192.0.2.12'
        port: '22'
        reason: 'No route to host'
  not:
    - 'pvedaemon: Host key verification failed.'
- id: lock-remove-mismatch
  kind: lock.unlock_mismatch
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: The lock on a guest was removed or replaced while the task that set it was still running.
  match: '(?:no lock found trying to remove (?P<wanted>''[a-z-]+''|any)\s+lock|found lock ''(?P<found>[a-z-]+)'' trying to remove ''(?P<wanted2>[a-z-]+)'' lock)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/AbstractConfig.pm (remove_lock)'
  severity: warning
  samples:
    - line: 'pvedaemon: no lock found trying to remove ''backup''  lock'
      fields:
        wanted: '''backup'''
  not:
    - 'pvedaemon: VM is locked (backup)'
- id: lock-snapshot-mismatch
  kind: lock.unlock_mismatch
  timeline: true
  unused_because: It is reported through the failed task or job that it belongs to.
  says: A snapshot operation did not find the lock that it expected. The snapshot section of the guest configuration may be incomplete.
  match: '(?:encountered invalid lock, expected ''(?P<expected>[a-z-]+)''|missing snapshot lock|got wrong lock)'
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/AbstractConfig.pm'
  severity: warning
  samples:
    - line: 'pvedaemon: encountered invalid lock, expected ''snapshot'''
      fields:
        expected: 'snapshot'
  not:
    - 'pvedaemon: VM is locked (snapshot)'
- id: kvm-error-line
  kind: guest.qemu_error
  says: QEMU reported an error that prevents a VM from starting or running.
  match: '(?:^|\s)kvm: (?P<error>-(?:drive|blockdev|device|netdev|incoming|chardev|vnc|cpu|machine|object|bios|readconfig)\b.+)'
  versions: all
  source: 'qemu/qemu:util/error-report.c; options as qemu-server:src/PVE/QemuServer.pm passes them'
  severity: err
  samples:
    - line: 'pvedaemon: kvm: -drive file=/dev/zvol/rpool/data/vm-101-disk-0,if=none,id=drive-scsi0: Could not open ''/dev/zvol/rpool/data/vm-101-disk-0'': No such file or directory'
      fields:
        error: '-drive file=/dev/zvol/rpool/data/vm-101-disk-0,if=none,id=drive-scsi0: Could not open ''/dev/zvol/rpool/data/vm-101-disk-0'': No such file or directory'
  not:
    - 'kernel: kvm: SMP vm created on host with unstable TSC; guest TSC will not be reliable'
- id: startall-guest
  kind: task.guest_of_all
  quoting: true
  says: A bulk start, stop, suspend or migration failed for one of the guests.
  match: '^(?P<action>Starting|Stopping|Suspending|Migrating) (?P<gtype>VM|CT) (?P<vmid>\d+) failed: (?P<error>.+)'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:PVE/API2/Nodes.pm (startall, stopall, migrateall)'
  severity: err
  samples:
    - line: 'pvedaemon: Starting VM 101 failed: status'
      fields:
        action: 'Starting'
        gtype: 'VM'
        vmid: '101'
        error: 'status'
  not:
    - 'pvedaemon: Starting VM 101'
- id: migration-end
  kind: migration.finished
  says: A migration finished. The result "with problems" means that a step failed, such as the cleanup on the source node.
  match: 'migration finished (?P<result>successfully|with problems) \(duration (?P<duration>\d+:\d\d:\d\d)\)'
  versions: PVE 4-9
  source: 'proxmox/pve-guest-common:src/PVE/AbstractMigrate.pm'
  severity: info
  samples:
    - line: 'pvedaemon: migration finished successfully (duration 00:02:31)'
      fields:
        result: 'successfully'
        duration: '00:02:31'
  not:
    - 'pvedaemon: migration aborted (duration 00:00:03): can''t migrate VM which uses local devices: hostpci0'
- id: migration-replica-updated
  kind: migration.replica_updated
  says: A migration updated the replica on its target, and deleted the snapshot of the previous replication run there.
  match: '^\(remote_finalize_local_job\) delete stale replication snapshot ''__replicate_(?P<job>\d+-\d+)_(?P<previous_run>\d+)__'''
  versions: all
  source: 'proxmox/pve-guest-common:src/PVE/Replication.pm'
  severity: info
  samples:
    - line: 'pvedaemon: (remote_finalize_local_job) delete stale replication snapshot ''__replicate_101-0_1709514000__'' on local-zfs:vm-101-disk-0'
      fields:
        job: '101-0'
        previous_run: '1709514000'
  not:
    - 'pvesr: 101-0: (remote_finalize_local_job) delete stale replication snapshot ''__replicate_101-0_1709514000__'' on local-zfs:vm-101-disk-0'
- id: vzdump-online-again
  kind: backup.guest_paused
  timeline: true
  says: A guest is running again after it was suspended or stopped for a backup.
  match: 'guest is online again after (?P<seconds>-?\d+) seconds'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: info
  samples:
    - line: 'vzdump: INFO: guest is online again after 14 seconds'
      fields:
        seconds: '14'
  not:
    - 'vzdump: INFO: Finished Backup of VM 101 (00:02:31)'
- id: backup-bandwidth-limit
  kind: backup.bandwidth_limit
  says: The backup of a guest runs with a bandwidth limit.
  match: 'INFO: bandwidth limit: (?P<kib>\d{1,12}) Ki?B/s'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm'
  severity: info
  samples:
    - line: 'vzdump: INFO: bandwidth limit: 51200 KiB/s'
      fields:
        kib: '51200'
  not:
    - 'vzdump: INFO: ionice priority: 7'
- id: guest-start-refused
  kind: guest.start_refused
  says: A guest cannot start on this node with its current configuration.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: '(?P<reason>KVM virtualisation configured, but not available|MAX \d+ vcpus allowed per VM on this node|hugepage allocation failed|Installed QEMU version ''[^'']+'' is too old to run machine type ''[^'']+''|PCI device ''[^'']+'' already in use by VMID ''?\d+''?|timeout waiting on systemd|CT \d+ does not support running in a pure cgroupv2 environment|cannot set up guest memory ''[^'']+'': Cannot allocate memory|Failed to get \"write\" lock|Image is corrupt; cannot be opened read/write|Configuration file ''[^'']+'' does not exist)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm; proxmox/pve-container:src/PVE/LXC.pm; qemu/qemu:block/file-posix.c; lxc/lxc:src/lxc/start.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: MAX 12 vcpus allowed per VM on this node'
      fields:
        reason: 'MAX 12 vcpus allowed per VM on this node'
    - line: 'Mar 14 02:13:07 alpha QEMU[4711]: kvm: Failed to get "write" lock'
      fields:
        reason: 'Failed to get "write" lock'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: VM 310 qmp command ''query-status'' failed - got timeout'
- id: guest-stop-failed
  kind: guest.stop_failed
  says: A guest did not shut down when requested.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: '(?P<reason>VM quit/powerdown failed|container did not stop|VM still running - terminating now with SIGKILL)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm; proxmox/pve-container:src/PVE/LXC.pm'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: VM quit/powerdown failed - got timeout'
      fields:
        reason: 'VM quit/powerdown failed'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: stopping CT 311: UPID:alpha:000A1B2C:00C3D4E5:69AD8F00:vzstop:311:root@pam:'
- id: migration-step-failed
  kind: migration.failed
  says: An error occurred during a migration.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: '(?P<reason>online migrate failure - .+|migration status error: failed|Can''t connect to destination address \(\S+\) using public key|can''t open (?:migration )?tunnel - .+|tunnel replied ''ERR: .+|resuming VM failed: .+|Failed to complete storage migration: .+|removing local copy of ''[^'']+'' failed - .+|block job \(mirror\) error: .+|can''t migrate VM - check log|^migration problems|^migration aborted\s*$|storage migration failed: .+)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/QemuMigrate.pm, src/PVE/QemuServer/BlockJob.pm; proxmox/pve-guest-common:src/PVE/AbstractMigrate.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: can''t open tunnel - no quorum on target node'
      fields:
        reason: 'can''t open tunnel - no quorum on target node'
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: block job (mirror) error: drive-virtio1: ''mirror'' has been cancelled'
      fields:
        reason: 'block job (mirror) error: drive-virtio1: ''mirror'' has been cancelled'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: migration finished successfully (duration 00:02:31)'
- id: snapshot-step-failed
  kind: guest.snapshot_failed
  says: A snapshot could not be created or was not found.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: '(?P<reason>could not find snapshot ''[^'']+'' for volume ''[^'']+''|unable to save VM state and RAM - .+)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/QemuConfig.pm, src/PVE/API2/Qemu.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: unable to save VM state and RAM - query-savevm returned status ''failed'''
      fields:
        reason: 'unable to save VM state and RAM - query-savevm returned status ''failed'''
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: snapshot ''before'' already exists'
- id: backup-step-failed
  kind: backup.failed
  says: An error occurred during a backup.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: '(?P<reason>job failed with err -\d+ - [A-Z][\w /]+|backup (?:write data|connect|close image|register image|finish) failed: .+|PBS backups are not supported by the running QEMU version|The number of protected backups per guest is limited to \d+ on storage ''[^'']+''|unable to create temporary directory ''[^'']+''|Error: (?:http request timed out|authentication failed.*|unable to open chunk store .+|error trying to connect: .+)|certificate validation failed - .+|prune ''[^'']+'': .+ failed: .+)'
  versions: PVE 4-9
  source: 'proxmox/pve-manager:PVE/VZDump.pm; proxmox/qemu-server:src/PVE/VZDump/QemuServer.pm; proxmox/proxmox-backup-qemu:src/lib.rs'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: backup write data failed: command error: protocol canceled'
      fields:
        reason: 'backup write data failed: command error: protocol canceled'
    - line: 'Mar 14 02:13:07 alpha vzdump[1501]: Error: http request timed out'
      fields:
        reason: 'Error: http request timed out'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: INFO: Finished Backup of VM 310 (00:03:12)'
- id: guest-agent-silent
  kind: guest.agent_silent
  general: true
  says: A command to the QEMU guest agent failed, usually because the agent did not respond.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: 'VM (?P<vmid>\d+) qga command(?: failed - VM \d+ qga command)? ''(?P<command>[\w-]+)'' failed - (?P<reason>.+)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/QMPClient.pm'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: VM 310 qga command ''guest-ping'' failed - got timeout'
      fields:
        vmid: '310'
        command: 'guest-ping'
        reason: 'got timeout'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: VM 310 qmp command ''query-status'' failed - got timeout'
- id: notification-failed
  kind: notification.failed
  says: A notification could not be delivered.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init,
            proxmox-mail-forward, pvenode]
  match: 'could not (?:notify(?: via (?:target|endpoint)\S* ?`?(?P<target>[\w.@-]+)`?)?|forward mail for Proxmox [\w ]+|read mail from STDIN): (?P<reason>.+)'
  versions: PVE 4-9
  source: 'proxmox/proxmox:proxmox-notify/src/lib.rs; proxmox/pve-manager:PVE/VZDump.pm; proxmox/proxmox-mail-forward:src/main.rs'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha vzdump[1501]: could not notify via target `ops-mail`: could not notify via endpoint(s): ops-mail'
      fields:
        target: 'ops-mail'
        reason: 'could not notify via endpoint(s): ops-mail'
    - line: 'Mar 14 02:13:07 alpha proxmox-mail-forward[1501]: could not forward mail for Proxmox VE: could not deserialize configuration'
      fields:
        reason: 'could not deserialize configuration'
  not:
    - 'INFO: notified via target `ops-mail`'
- id: notification-failed-in-library
  kind: notification.failed
  says: A notification could not be delivered. The library logs under the name perl, with the PID of its caller.
  match: '^could not notify via target `(?P<target>[\w.@-]+)`: (?P<reason>.+)'
  general: true
  versions: PVE 8.1 and later
  source: 'proxmox/proxmox:proxmox-notify/src/lib.rs; proxmox/proxmox-perl-rs:common/src/logger.rs'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha perl[1679]: could not notify via target `ops-smtp`: permanent error (535)'
      fields:
        target: 'ops-smtp'
        reason: 'permanent error (535)'
  not:
    - 'Mar 14 02:13:07 alpha perl[1679]: notified via target `pager`'
- id: mail-undelivered
  kind: mail.undelivered
  says: The node could not deliver a mail message.
  program: [postfix/smtp, postfix/local, postfix/error]
  match: ', status=(?:bounced|deferred) \((?P<reason>.+)\)'
  storm: true
  versions: all
  source: 'postfix:src/global/log_adhoc.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha postfix/local[6702]: 7D2A41C0E: to=<root@alpha.example.net>, relay=local, delay=0.02, dsn=4.3.0, status=deferred (alias database unavailable)'
      fields:
        reason: 'alias database unavailable'
  not:
    - 'Mar 14 02:13:07 alpha postfix/smtp[6100]: 7D2A41C0E: to=<ops@example.net>, relay=mx.example.net[192.0.2.25]:25, delay=1, dsn=2.0.0, status=sent (250 OK)'
- id: mail-aliases-missing
  kind: mail.undelivered
  says: Postfix cannot deliver local mail because its alias database is missing.
  program: [postfix/local]
  match: '(?P<reason>open database /etc/aliases\.db: No such file.*)'
  storm: true
  versions: all
  source: 'postfix:src/util/dict_db.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha postfix/local[6702]: error: open database /etc/aliases.db: No such file or directory'
      fields:
        reason: 'open database /etc/aliases.db: No such file or directory'
  not:
    - 'Mar 14 02:13:07 alpha postfix/local[6702]: warning: database /etc/aliases.db is older than source file /etc/aliases'
- id: package-list-failed
  kind: packages.refresh_failed
  says: The package list could not be refreshed. The usual cause is an enterprise repository that is enabled without a subscription.
  program: [pveupdate, pvedaemon]
  match: "^command 'apt-get update' failed: exit code 100"
  versions: PVE 4-9
  source: 'proxmox/pve-manager:PVE/API2/APT.pm'
  severity: warning
  samples:
    - line: "Mar 14 02:13:07 alpha pveupdate[8100]: command 'apt-get update' failed: exit code 100"
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pveupdate[8100]: update new package list: /var/lib/pve-manager/pkgupdates'
- id: guest-setting-ignored
  kind: guest.setting_ignored
  storm: true
  says: An invalid line in a guest configuration was ignored.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: '\b(?P<gtype>vm|ct|CT) (?P<vmid>\d+) - unable to parse (?:value of ''(?P<key>[^'']+)'' - (?P<reason>.+)|config: (?P<line>.+))'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/QemuServer.pm (parse_vm_config); proxmox/pve-container:src/PVE/LXC/Config.pm'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: vm 310 - unable to parse value of ''net3'' - format error'
      fields:
        gtype: 'vm'
        vmid: '310'
        key: 'net3'
        reason: 'format error'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: update VM 310: -delete net3'
- id: qemu-stopped-by-signal
  kind: guest.process_ended
  says: The QEMU process of a VM was terminated by a signal. This is normal at the end of a VM shutdown.
  program: [pvedaemon, pveproxy, pve-ha-lrm, pvescheduler, pve-guests, pvestatd, vzdump, qm, pct, pvesh, kvm, QEMU, lxc-start, tar, lxc_init, pvenode]
  match: 'terminating on signal (?P<signal>\d+) from pid (?P<pid>\d+) \((?P<by>[^)]+)\)'
  versions: PVE 4-9
  source: 'qemu/qemu:system/runstate.c'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha QEMU[4711]: kvm: terminating on signal 15 from pid 870 (/usr/sbin/qmeventd)'
      fields:
        signal: '15'
        pid: '870'
        by: '/usr/sbin/qmeventd'
  not:
    - 'Mar 14 02:13:07 alpha QEMU[4711]: kvm: virtio: bogus descriptor or out of resources'
- id: container-start-failed
  kind: guest.container_start_failed
  says: A container failed to start.
  program: [pvedaemon, pve-ha-lrm, pve-guests, pct, pvesh, lxc-start, lxc_init, pvenode]
  match: '(?P<reason>(?:Failed to run lxc\.hook\.[\w-]+ for|Failed to initialize|startup for) container ["''](?P<vmid>\d+)["''](?: failed)?)'
  versions: PVE 4-9
  source: 'lxc/lxc:src/lxc/start.c; proxmox/pve-container:src/PVE/LXC.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: startup for container ''311'' failed'
      fields:
        reason: 'startup for container ''311'' failed'
        vmid: '311'
    - line: 'Mar 14 02:13:07 alpha lxc-start[7703]: lxc-start: 311: ../src/lxc/start.c: __lxc_start: 2027 Failed to initialize container "311"'
      fields:
        reason: 'Failed to initialize container "311"'
        vmid: '311'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: starting CT 311: UPID:alpha:000A1B2C:00C3D4E5:69AD8F00:vzstart:311:root@pam:'
- id: lxc-hook-output
  kind: guest.container_hook_said
  says: A hook printed output during the startup of a container. The output usually explains why the container failed to start.
  match: '(?:lxc-start:? )?(?P<vmid>\d{3,9})(?:: | \d{14}\.\d{3} ).*produced output:\s+(?P<reason>\S.*)'
  versions: PVE 4-9
  source: 'lxc/lxc:src/lxc/conf.c (run_buffer)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha lxc-start[7703]: lxc-start: 311: conf.c: run_buffer: 312 Script exec /usr/share/lxc/hooks/lxc-pve-prestart-hook 311 lxc pre-start produced output: unsupported alpine version ''9.1'''
      fields:
        vmid: '311'
        reason: 'unsupported alpine version ''9.1'''
  not:
    - 'Mar 14 02:13:07 alpha lxc-start[7703]: lxc-start: 311: conf.c: run_buffer: 321 Script exited with status 2'
- id: container-mount-failed
  kind: guest.container_mount_failed
  says: A volume of a container could not be mounted.
  program: [pvedaemon, pve-ha-lrm, pve-guests, pct, pvesh, mount, pvenode]
  match: '^mount: /var/lib/lxc/(?P<vmid>\d+)/rootfs\S*: (?P<reason>.*[^.\s])'
  versions: PVE 5-9
  source: 'util-linux/util-linux:libmount/src/context_mount.c (mnt_context_get_mount_excode)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pct[7703]: mount: /var/lib/lxc/311/rootfs: cannot mount /dev/loop0 read-only.'
      fields:
        vmid: '311'
        reason: 'cannot mount /dev/loop0 read-only'
  not:
    - 'Mar 14 02:13:07 alpha mount[7703]: mount: /mnt/usb: special device /dev/sdx1 does not exist.'
- id: lxc-start-error
  kind: guest.container_start_failed
  says: LXC reported an error while starting a container.
  program: [lxc-start, lxc]
  match: '(?:lxc-start:? )?(?P<vmid>\d{3,9})(?:: (?:\.\./)*[\w/]+\.c: \w+: \d+| \d{14}\.\d{3} ERROR\s.+?:\d+ -) (?P<reason>.*(?:Failed to|failed to start|Script exited with status|instead of "RUNNING"|Permission denied).*)'
  versions: PVE 4-9
  source: 'lxc/lxc:src/lxc/lxccontainer.c, conf.c, start.c, tools/lxc_start.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha lxc-start[7703]: lxc-start: 311: lxccontainer.c: wait_on_daemonized_start: 861 Received container state "ABORTING" instead of "RUNNING"'
      fields:
        vmid: '311'
        reason: 'Received container state "ABORTING" instead of "RUNNING"'
    - line: 'Mar 14 02:13:07 alpha lxc-start[7703]: lxc-start: 311: conf.c: run_buffer: 321 Script exited with status 2'
      fields:
        vmid: '311'
        reason: 'Script exited with status 2'
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: starting CT 311: UPID:alpha:000A1B2C:00C3D4E5:69AD8F00:vzstart:311:root@pam:'
- id: disk-not-removed
  kind: task.disk_left
  says: A guest was deleted, but one of its disks could not be removed.
  match: 'Could not remove disk ''(?P<volume>(?P<storage>[^'':]+):[^'']+)'', check manually: (?P<reason>.+)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:PVE/QemuServer.pm (destroy_vm)'
  severity: warning
  samples:
    - line: "Mar  4 02:14:31 alpha pvedaemon[1501]: Could not remove disk 'local-lvm:vm-101-disk-0', check manually: can't lock file '/var/lock/pve-manager/pve-storage-local-lvm' - got timeout"
      fields:
        storage: 'local-lvm'
        volume: 'local-lvm:vm-101-disk-0'
        reason: "can't lock file '/var/lock/pve-manager/pve-storage-local-lvm' - got timeout"
  not:
    - "Mar  4 02:14:31 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout"
