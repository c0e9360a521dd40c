# Messages from the storage layer in Proxmox VE 5 to 9.
- id: zfs-open-missing
  kind: storage.dataset_missing
  says: A required ZFS dataset or pool does not exist on this node, or the pool is suspended.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'cannot open ''(?P<dataset>[^'']+)'': (?P<reason>dataset does not exist|no such pool(?: or dataset)?|pool I/O is currently suspended)'
  versions: PVE 4-9
  source: 'openzfs/zfs:lib/libzfs/libzfs_dataset.c; lib/libzfs/libzfs_util.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1501]: zfs error: cannot open ''rpool/data/subvol-201-disk-0'': dataset does not exist'
      fields:
        dataset: 'rpool/data/subvol-201-disk-0'
        reason: 'dataset does not exist'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''nas1'' - directory ''/mnt/pve/nas1'' does not exist'
- id: st-not-online
  kind: storage.offline
  says: A network storage did not respond to the connection check.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '^[^<]*storage ''(?P<storage>[^'']+)'' is not online'
  versions: PVE 2-9
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: storage ''nas1'' is not online'
      fields:
        storage: 'nas1'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''nas1'' is disabled'
- id: st-check-failed
  kind: storage.offline
  says: The connection check for a network storage failed.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'connection check for storage ''(?P<storage>[^'']+)'' failed - (?P<reason>.+)'
  versions: PVE 7.1-9.x
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: connection check for storage ''nas1'' failed - command ''/sbin/showmount --no-headers --exports 192.0.2.5'' failed: got timeout'
      fields:
        storage: 'nas1'
        reason: 'command ''/sbin/showmount --no-headers --exports 192.0.2.5'' failed: got timeout'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: command ''/sbin/vgs --separator : --noheadings --units b --unbuffered --nosuffix --options vg_name,vg_size,vg_free'' failed: got timeout'
- id: st-dir-unreachable
  kind: storage.unreachable
  says: The directory of a storage is missing or unreachable, for example because its mount is unresponsive.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'unable to activate storage ''(?P<storage>[^'']+)'' - directory ''(?P<dir>[^'']+)'' does not exist or is unreachable'
  versions: PVE 5-9
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''nas1'' - directory ''/mnt/pve/nas1'' does not exist or is unreachable'
      fields:
        storage: 'nas1'
        dir: '/mnt/pve/nas1'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''nas1'' - directory ''/mnt/pve/nas1'' does not exist'
- id: st-dir-missing
  kind: storage.unreachable
  says: The directory of a storage does not exist.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'unable to activate storage ''(?P<storage>[^'']+)'' - directory ''(?P<dir>[^'']+)'' does not exist\s*$'
  versions: PVE 2-9
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''nas1'' - directory ''/mnt/pve/nas1'' does not exist'
      fields:
        storage: 'nas1'
        dir: '/mnt/pve/nas1'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''nas1'' - directory ''/mnt/pve/nas1'' does not exist or is unreachable'
- id: st-not-mounted
  kind: storage.not_mounted
  says: A storage could not be activated because its file system is not mounted.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'unable to activate storage ''(?P<storage>[^'']+)'' - directory is expected to be a mount point but is not mounted: ''(?P<dir>[^'']+)'''
  versions: PVE 4-9
  source: 'proxmox/pve-storage:src/PVE/Storage/DirPlugin.pm; proxmox/pve-storage:src/PVE/Storage/BTRFSPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''usb'' - directory is expected to be a mount point but is not mounted: ''/mnt/usb'''
      fields:
        storage: 'usb'
        dir: '/mnt/usb'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''nas1'' - directory ''/mnt/pve/nas1'' does not exist'
- id: st-mount-error
  kind: storage.mount_failed
  says: A storage could not be mounted or unmounted.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '\b(?P<what>u?mount) error: (?P<reason>.+)'
  versions: PVE 2-9
  source: 'proxmox/pve-storage:src/PVE/Storage/{NFS,CIFS,CephFS}Plugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: mount error: mount.nfs: Connection timed out'
      fields:
        what: 'mount'
        reason: 'mount.nfs: Connection timed out'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: rbd error: rbd: couldn''t connect to the cluster!'
- id: st-zfs-activate
  kind: storage.pool_missing
  says: The ZFS pool of a storage could not be imported.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'could not activate storage ''(?P<storage>[^'']+)'', (?P<reason>.+)'
  versions: PVE 5-9
  source: 'proxmox/pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: could not activate storage ''tank'', zfs error: cannot import ''tank'': no such pool available'
      fields:
        storage: 'tank'
        reason: 'zfs error: cannot import ''tank'': no such pool available'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to activate storage ''nas1'' - directory ''/mnt/pve/nas1'' does not exist or is unreachable'
- id: zpool-import-failed
  kind: storage.import_failed
  says: A ZFS pool could not be imported.
  program: zpool
  tagged: true
  match: 'cannot import ''(?P<pool>[^'']+)'': (?P<reason>.+)'
  versions: all
  source: 'openzfs/zfs:cmd/zpool/zpool_main.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha zpool[801]: cannot import ''tank'': no such pool available'
      fields:
        pool: 'tank'
        reason: 'no such pool available'
  not:
    - 'Mar  4 02:14:31 alpha zpool[801]: no pools available to import'
- id: st-no-space
  kind: storage.full
  says: A storage does not have enough free space for a new disk.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'not enough free space \((?P<free>\d+) < (?P<size>\d+)\)'
  versions: PVE 3-9
  source: 'proxmox/pve-storage:src/PVE/Storage/LVMPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1501]: not enough free space (1048576 < 33554432)'
      fields:
        free: '1048576'
        size: '33554432'
  not:
    - 'Mar 14 02:13:30 alpha pvestatd[1820]: status update time (36.214 seconds)'
- id: st-pbs-fetch
  kind: storage.pbs_error
  says: The list of datastores could not be retrieved from the Proxmox Backup Server.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?:Backup of VM (?P<vmid>\d+) failed - (?:could not activate storage \S+ )?)?(?:(?P<storage>[A-Za-z][\w.-]*): )?error fetching datastores - (?P<reason>.+)'
  versions: PVE 6.2-9
  source: 'proxmox/pve-storage:src/PVE/Storage/PBSPlugin.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: pbs1: error fetching datastores - 500 Can''t connect to 192.0.2.9:8007 (No route to host)'
      fields:
        storage: 'pbs1'
        reason: '500 Can''t connect to 192.0.2.9:8007 (No route to host)'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: rbd error: rbd: couldn''t connect to the cluster!'
- id: st-pbs-missing
  kind: storage.pbs_error
  says: The datastore does not exist on the Proxmox Backup Server, or the user lacks permission to access it.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?P<storage>[A-Za-z][\w.-]*): Cannot find datastore ''(?P<datastore>[^'']+)'', check permissions and existence!'
  versions: PVE 6.2-9
  source: 'proxmox/pve-storage:src/PVE/Storage/PBSPlugin.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: pbs1: Cannot find datastore ''main'', check permissions and existence!'
      fields:
        storage: 'pbs1'
        datastore: 'main'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: pbs1: error fetching datastores - 500 Can''t connect to 192.0.2.9:8007 (No route to host)'
- id: st-rbd-error
  kind: storage.rbd_error
  says: An operation on a Ceph RBD storage failed.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'rbd error: (?P<reason>.+)'
  versions: PVE 3-9
  source: 'proxmox/pve-storage:src/PVE/Storage/RBDPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: rbd error: rbd: couldn''t connect to the cluster!'
      fields:
        reason: 'rbd: couldn''t connect to the cluster!'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: pbs1: error fetching datastores - 500 Can''t connect to 192.0.2.9:8007 (No route to host)'
- id: st-deactivate
  kind: storage.deactivate_failed
  timeline: true
  unused_because: A task can succeed despite it, and a failed task is reported.
  says: A volume could not be deactivated, usually because it is still in use.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'volume deactivation failed: (?P<volids>.+)'
  versions: PVE 3-9
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: volume deactivation failed: san:vm-101-disk-0 at /usr/share/perl5/PVE/Storage.pm line 1251.'
      fields:
        volids: 'san:vm-101-disk-0 at /usr/share/perl5/PVE/Storage.pm line 1251.'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: timeout: no zvol device link for ''vm-101-disk-0'' found after 300 sec.'
- id: pvestatd-metrics-error
  kind: service.metrics_not_sent
  says: The metrics could not be sent to an external metric server.
  program: [pvestatd]
  match: '(?:metrics send error|connection for plugin) ''(?P<exporter>[^'']+)''(?: failed)?: (?P<reason>.+)'
  versions: PVE 6-9
  source: 'proxmox/pve-manager:PVE/Status/Plugin.pm, PVE/ExtMetric.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: qemu status update error: metrics send error ''graphs'': failed to send metrics: Connection refused'
      fields:
        exporter: 'graphs'
        reason: 'failed to send metrics: Connection refused'
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: connection for plugin ''graphs'' failed: timeout'
      fields:
        exporter: 'graphs'
        reason: 'timeout'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: storage status update error: got timeout'
- id: pvestatd-part-error
  kind: service.status_error
  says: Part of the periodic status update failed.
  program: [pvestatd]
  match: '(?:(?P<part>node|qemu|lxc|openvz|storage|ceph|sdn|network|notes|external metric server) )?(?:status update|version info update|auto ballooning) error: (?P<reason>couldn''t create \w+ socket \[(?P<metric_server>[^\]]+)\].*|.+)'
  versions: PVE 2-9
  source: 'proxmox/pve-manager:PVE/Service/pvestatd.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: storage status update error: got timeout'
      fields:
        part: 'storage'
        reason: 'got timeout'
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: qemu status update error: couldn''t create carbon socket [192.0.2.92]:2003 - Connection refused'
      fields:
        part: 'qemu'
        reason: 'couldn''t create carbon socket [192.0.2.92]:2003 - Connection refused'
        metric_server: '192.0.2.92'
  not:
    - 'Mar 14 02:13:30 alpha pvestatd[1820]: status update time (36.214 seconds)'
- id: nfs-not-responding
  kind: storage.nfs_down
  says: An NFS server is not responding. Any process that accesses the mount is blocked.
  program: [kernel]
  match: '(?P<service>nfs|lockd): server (?P<server>\S+) not responding, still trying'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:net/sunrpc/clnt.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, still trying'
      fields:
        service: 'nfs'
        server: '192.0.2.5'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, timed out'
- id: nfs-timed-out
  kind: storage.nfs_down
  says: An NFS request timed out because the server did not respond.
  program: [kernel]
  match: '(?P<service>nfs|lockd): server (?P<server>\S+) not responding, timed out'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:net/sunrpc/clnt.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, timed out'
      fields:
        service: 'nfs'
        server: '192.0.2.5'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, still trying'
- id: nfs-ok
  kind: storage.nfs_up
  says: An NFS server is responding again.
  program: [kernel]
  match: '(?P<service>nfs|lockd): server (?P<server>\S+) OK\s*$'
  versions: all PVE kernels
  source: 'torvalds/linux:net/sunrpc/clnt.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 OK'
      fields:
        service: 'nfs'
        server: '192.0.2.5'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, timed out'
- id: nfs-mounted
  kind: storage.share_mounted
  says: An NFS share was mounted. udev then runs nfsrahead, which sets its read-ahead.
  program: [nfsrahead]
  match: '^setting (?P<path>/\S+) readahead to \d+$'
  versions: PVE 8-9
  source: 'nfs-utils:tools/nfsrahead/main.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha nfsrahead[472]: setting /mnt/pve/nas readahead to 128'
      fields:
        path: '/mnt/pve/nas'
  not:
    - 'Mar  4 02:14:31 alpha nfsrahead[472]: unable to find device 0:52'
- id: nfs-stale
  kind: storage.nfs_stale
  says: A file handle on a network storage is stale, for example because the export was recreated or moved.
  program: [pvestatd, pvedaemon, pvescheduler, vzdump, pve-ha-lrm, kernel]
  match: '[Ss]tale (?:NFS )?file handle'
  storm: true
  versions: all
  source: strerror(ESTALE), glibc
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to open file ''/mnt/pve/nas1/.tmp'' - Stale file handle'
      fields: {}
  not:
    - 'Mar 14 02:15:06 alpha pvestatd[1820]: unable to open file ''/etc/pve/nodes/alpha/lrm_status.tmp'' - Transport endpoint is not connected'
- id: nfs-fileid-changed
  kind: storage.nfs_files_replaced
  says: The NFS server responds, but identifies a file differently than before. The export was likely recreated, so the mount is stale.
  program: [kernel]
  match: 'NFS: server (?P<server>\S+) error: fileid changed'
  storm: true
  versions: all
  source: 'torvalds/linux:fs/nfs/inode.c (nfs_update_inode)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: NFS: server 192.0.2.5 error: fileid changed'
      fields:
        server: '192.0.2.5'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, timed out'
- id: ceph-key-refused
  kind: storage.ceph_key_refused
  says: The Ceph monitors refused the authentication of a client on this node.
  program: [kernel]
  match: 'libceph: auth (?:protocol ''\w+'' \w+ authentication failed: |method ''\w+'' error )-(?:13|1)\b'
  storm: true
  versions: all
  source: 'torvalds/linux:net/ceph/auth.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: libceph: auth protocol ''cephx'' mauth authentication failed: -13'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: libceph: auth method ''x'' error -110'
- id: cifs-not-responding
  kind: storage.cifs_down
  says: An SMB server is not responding.
  program: [kernel]
  match: 'CIFS:? VFS: (?:Server )?\\{0,2}(?P<server>\S+) has not responded in (?P<seconds>\d+) seconds\. Reconnecting\.\.\.'
  versions: 'kernel >= 5.4 with backslashes (180 = 3 x echo interval 60); older: ''CIFS VFS: Server %s has not responded in 120 seconds.'''
  source: 'torvalds/linux:fs/cifs/connect.c, fs/smb/client/connect.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: VFS: \\nas2.example.net has not responded in 180 seconds. Reconnecting...'
      fields:
        server: 'nas2.example.net'
        seconds: '180'
  not:
    - 'Mar 14 02:14:07 alpha kernel: INFO: task pmxcfs:1411 blocked for more than 120 seconds.'
- id: iscsi-ping-timeout
  kind: storage.iscsi_down
  says: An iSCSI target is not responding.
  program: [kernel]
  match: 'connection(?P<conn>\d+:\d+): ping timeout of (?P<seconds>\d+) secs expired'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/scsi/libiscsi.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel:  connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 4298193245, last ping 4298194496, now 4298195776'
      fields:
        conn: '1:0'
        seconds: '5'
  not:
    - 'Mar  4 02:14:31 alpha kernel:  connection1:0: detected conn error (1022)'
- id: iscsi-conn-error
  kind: storage.iscsi_down
  says: The connection to an iSCSI target failed.
  program: [kernel]
  match: 'connection(?P<conn>\d+:\d+): detected conn error \((?P<code>\d+)\)'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/scsi/scsi_transport_iscsi.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel:  connection1:0: detected conn error (1022)'
      fields:
        conn: '1:0'
        code: '1022'
  not:
    - 'Mar  4 02:14:31 alpha kernel:  session1: session recovery timed out after 120 secs'
- id: iscsi-recovery-timeout
  kind: storage.iscsi_lost
  says: An iSCSI session did not recover within the timeout, so I/O on this session now fails.
  program: [kernel]
  match: 'session(?P<session>\d+): session recovery timed out after (?P<seconds>\d+) secs'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/scsi/scsi_transport_iscsi.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel:  session1: session recovery timed out after 120 secs'
      fields:
        session: '1'
        seconds: '120'
  not:
    - 'Mar  4 02:14:31 alpha kernel:  connection1:0: detected conn error (1022)'
- id: iscsid-error
  kind: storage.iscsi_down
  says: The connection to an iSCSI target failed.
  program: [iscsid]
  match: 'Kernel reported iSCSI connection (?P<conn>\d+:\d+) error \((?P<code>\d+) - (?P<text>[^)]*)\) state \((?P<state>\d+)\)'
  storm: true
  versions: open-iscsi 2.0.874+ (PVE 5-9)
  source: 'open-iscsi/open-iscsi:usr/initiator.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: Kernel reported iSCSI connection 1:0 error (1022 - ISCSI_ERR_NOP_TIMEDOUT: A NOP has timed out) state (3)'
      fields:
        conn: '1:0'
        code: '1022'
        text: 'ISCSI_ERR_NOP_TIMEDOUT: A NOP has timed out'
        state: '3'
  not:
    - 'Mar  4 02:14:31 alpha iscsid[912]: Nop-out timedout after 5 seconds on connection 1:0 state (3). Dropping session.'
- id: iscsid-recovered
  kind: storage.iscsi_up
  says: The connection to an iSCSI target has recovered.
  program: [iscsid]
  match: 'connection(?P<conn>\d+:\d+) is operational after recovery \((?P<attempts>\d+) attempts\)'
  versions: PVE 4-9
  source: 'open-iscsi/open-iscsi:usr/initiator.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: connection1:0 is operational after recovery (3 attempts)'
      fields:
        conn: '1:0'
        attempts: '3'
  not:
    - 'Mar  4 02:14:31 alpha kernel:  session1: session recovery timed out after 120 secs'
- id: iscsid-nop
  kind: storage.iscsi_down
  says: An iSCSI target is not responding.
  program: [iscsid]
  match: 'Nop-out timedout after (?P<seconds>\d+) seconds on connection (?P<conn>\d+:\d+)'
  storm: true
  versions: PVE 4-9
  source: 'open-iscsi/open-iscsi:usr/initiator.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: Nop-out timedout after 5 seconds on connection 1:0 state (3). Dropping session.'
      fields:
        seconds: '5'
        conn: '1:0'
  not:
    - 'Mar  4 02:14:31 alpha iscsid[912]: Kernel reported iSCSI connection 1:0 error (1022 - ISCSI_ERR_NOP_TIMEDOUT: A NOP has timed out) state (3)'
- id: mp-path-failed
  kind: storage.path_failed
  says: A path to a multipath device failed.
  program: [multipathd]
  match: '(?P<path>\S+): mark as failed'
  versions: multipath-tools 0.7-0.11 (PVE 5-9)
  source: 'opensvc/multipath-tools:multipathd/main.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha multipathd[655]: 8:32: mark as failed'
      fields:
        path: '8:32'
  not:
    - 'Mar  4 02:14:31 alpha multipathd[655]: 8:32: reinstated'
- id: mp-path-reinstated
  kind: storage.path_restored
  timeline: true
  says: A path to a multipath device has recovered.
  program: [multipathd]
  match: '(?P<path>\S+): reinstated'
  versions: PVE 5-9
  source: 'opensvc/multipath-tools:multipathd/main.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha multipathd[655]: 8:32: reinstated'
      fields:
        path: '8:32'
  not:
    - 'Mar  4 02:14:31 alpha multipathd[655]: 8:32: mark as failed'
- id: mp-remaining
  kind: storage.paths_remaining
  says: The multipath daemon reported how many active paths to a device remain.
  program: [multipathd]
  match: '(?P<map>\S+): remaining active paths: (?P<count>\d+)'
  versions: PVE 5-9
  source: 'opensvc/multipath-tools:multipathd/main.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha multipathd[655]: mpatha: remaining active paths: 0'
      fields:
        map: 'mpatha'
        count: '0'
  not:
    - 'Mar  4 02:14:31 alpha multipathd[655]: mpatha: Entering recovery mode: max_retries=12'
- id: mp-recovery-mode
  kind: storage.all_paths_down
  says: All paths to a multipath device are down.
  program: [multipathd]
  match: '(?P<map>\S+): (?:Entering recovery mode: max_retries=(?P<retries>\d+)|Disable queueing)'
  versions: PVE 5-9
  source: 'opensvc/multipath-tools:libmultipath/structs_vec.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha multipathd[655]: mpatha: Entering recovery mode: max_retries=12'
      fields:
        map: 'mpatha'
        retries: '12'
  not:
    - 'Mar  4 02:14:31 alpha multipathd[655]: mpatha: remaining active paths: 0'
- id: mp-kernel-fail
  kind: storage.path_failed
  says: The kernel marked a path to a multipath device as failed.
  program: [kernel]
  match: 'device-mapper: multipath: (?:(?P<map>\S+): )?Failing path (?P<path>\d+:\d+)\.'
  storm: true
  versions: the map name is included since kernel 5.x
  source: 'torvalds/linux:drivers/md/dm-mpath.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: multipath: 252:3: Failing path 8:32.'
      fields:
        map: '252:3'
        path: '8:32'
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: switching pool to read-only mode'
- id: zfs-resumed
  kind: storage.pool_resumed
  says: A suspended ZFS pool is being resumed.
  program: [kernel]
  match: 'WARNING: Pool ''(?P<pool>[^'']+)'' was suspended and is being resumed'
  versions: OpenZFS 2.x (PVE 7-9)
  source: 'openzfs/zfs:module/zfs/zio.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: WARNING: Pool ''tank'' was suspended and is being resumed. Failed I/O will be retried.'
      fields:
        pool: 'tank'
  not:
    - 'Mar  4 02:14:31 alpha kernel: WARNING: MMP writes to pool ''tank'' have not succeeded in over 60004 ms; suspending pool. Hrtime 190022'
- id: zfs-mmp
  kind: storage.pool_suspended
  says: A ZFS pool was suspended because its multihost protection (MMP) writes did not succeed in time.
  program: [kernel]
  match: 'WARNING: MMP writes to pool ''(?P<pool>[^'']+)'' have not succeeded in over (?P<duration>\d+ ?m?s)(?:[;.,] suspending pool)?'
  versions: 'OpenZFS 0.7-2.x (''over 5s'' in 0.7)'
  source: 'openzfs/zfs:module/zfs/mmp.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: WARNING: MMP writes to pool ''tank'' have not succeeded in over 60004 ms; suspending pool. Hrtime 190022'
      fields:
        pool: 'tank'
        duration: '60004 ms'
  not:
    - 'Mar 14 02:14:07 alpha kernel: WARNING: Pool ''rpool'' has encountered an uncorrectable I/O failure and has been suspended.'
- id: zfs-zio
  kind: storage.disk_error
  says: ZFS encountered an I/O error on one of its disks.
  program: [kernel]
  match: 'zio pool=(?P<pool>\S+) vdev=(?P<vdev>\S+) error=(?P<error>\d+) type=(?P<type>\d+)'
  storm: true
  versions: OpenZFS 0.8-2.x
  source: 'openzfs/zfs:module/zfs/vdev_disk.c / zio.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: zio pool=tank vdev=/dev/disk/by-id/ata-DISK1-part1 error=5 type=1 offset=270336 size=8192 flags=721089'
      fields:
        pool: 'tank'
        vdev: '/dev/disk/by-id/ata-DISK1-part1'
        error: '5'
        type: '1'
  not:
    - 'Mar  4 02:14:31 alpha kernel: WARNING: MMP writes to pool ''tank'' have not succeeded in over 60004 ms; suspending pool. Hrtime 190022'
- id: zed-event
  kind: storage.zed_event
  says: ZFS reported an error, a device state change or a resilver event for a pool.
  program: [zed]
  match: 'eid=(?P<eid>\d+) class=(?P<class>(?:ereport\.fs\.zfs\.)?(?:statechange|io|checksum|data|delay|deadman|io_failure|probe_failure|removed|resilver_start|resilver_finish)) pool=''?(?P<pool>[^''\s]+)''?(?:.*\bvdev=(?P<vdev>\S+))?(?:.*\bvdev_state=(?P<vdev_state>\S+))?'
  versions: 'OpenZFS 2.x; older: eid=%d class=%s pool_guid=0x..'
  source: 'openzfs/zfs:cmd/zed/zed.d/all-syslog.sh'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha zed[20110]: eid=44 class=resilver_finish pool=''tank'' vdev=sdc1 vdev_state=ONLINE'
      fields:
        eid: '44'
        class: 'resilver_finish'
        pool: 'tank'
        vdev: 'sdc1'
        vdev_state: 'ONLINE'
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: switching pool to read-only mode'
- id: zed-scrub
  kind: storage.zed_event
  routine: true
  says: A scrub of a ZFS pool started or finished.
  program: [zed]
  match: 'eid=(?P<eid>\d+) class=(?P<class>scrub_start|scrub_finish) pool=''?(?P<pool>[^''\s]+)'
  versions: 'OpenZFS 2.x'
  source: 'openzfs/zfs:cmd/zed/zed.d/all-syslog.sh'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha zed[20110]: eid=46 class=scrub_finish pool=''tank'''
      fields:
        eid: '46'
        class: 'scrub_finish'
        pool: 'tank'
  not:
    - 'Mar  4 02:14:31 alpha zed[20110]: eid=44 class=resilver_finish pool=''tank'' vdev=sdc1 vdev_state=ONLINE'
- id: zed-device-removed
  kind: storage.zed_event
  routine: true
  says: A device was removed from a ZFS pool because it was detached or replaced.
  program: [zed]
  match: 'eid=(?P<eid>\d+) class=(?P<class>vdev_remove) pool=''?(?P<pool>[^''\s]+)'
  versions: 'OpenZFS 2.x'
  source: 'openzfs/zfs:module/zfs/spa.c (spa_vdev_detach)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha zed[20110]: eid=47 class=vdev_remove pool=''tank'' vdev=sdc1 vdev_state=ONLINE'
      fields:
        eid: '47'
        class: 'vdev_remove'
        pool: 'tank'
  not:
    - 'Mar  4 02:14:31 alpha zed[20110]: eid=48 class=vdev_attach pool=''tank'' vdev=sdd1 vdev_state=ONLINE'
- id: zed-everyday
  kind: storage.zed_event
  timeline: true
  says: ZFS reported a routine event for a pool.
  program: [zed]
  match: 'eid=(?P<eid>\d+) class=(?P<class>\S+) pool=''?(?P<pool>[^''\s]+)'
  versions: 'OpenZFS 2.x'
  source: 'openzfs/zfs:cmd/zed/zed.d/all-syslog.sh'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha zed[20110]: eid=45 class=history_event pool=''tank'''
      fields:
        eid: '45'
        class: 'history_event'
        pool: 'tank'
  not:
    - 'Mar  4 02:14:31 alpha zed[20110]: Processing events since eid=44'
- id: thin-lowwater
  kind: storage.thin_filling
  says: A thin pool is nearly full.
  program: [kernel]
  match: 'device-mapper: thin: (?P<dev>\S+): reached low water mark for (?P<what>data|metadata) device'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/md/dm-thin.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: reached low water mark for data device: sending event.'
      fields:
        dev: '252:4'
        what: 'data'
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode'
- id: thin-out-of-space
  kind: storage.thin_full
  says: A thin pool is full. Writes that need new space are queued or fail.
  program: [kernel]
  match: 'device-mapper: thin: (?:(?P<dev>\S+): )?switching pool to out-of-data-space \((?P<mode>queue IO|error IO)\) mode'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/md/dm-thin.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode'
      fields:
        dev: '252:4'
        mode: 'queue IO'
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: switching pool to read-only mode'
- id: thin-readonly
  kind: storage.thin_full
  says: A thin pool switched to read-only or failure mode because it is full or damaged, or it returned to normal write mode.
  program: [kernel]
  match: 'device-mapper: thin: (?:(?P<dev>\S+): )?switching pool to (?P<mode>read-only|failure|failed|write) mode'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/md/dm-thin.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: switching pool to read-only mode'
      fields:
        dev: '252:4'
        mode: 'read-only'
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode'
- id: thin-dmeventd
  kind: storage.thin_filling
  says: The usage of a thin pool crossed a warning threshold.
  program: [dmeventd, lvm]
  match: 'WARNING: Thin pool (?P<pool>\S+) (?P<what>data|metadata) is now (?P<percent>\d+(?:\.\d+)?)% full'
  versions: PVE 4-9
  source: 'lvmteam/lvm2:daemons/dmeventd/plugins/thin/dmeventd_thin.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha dmeventd[518]: WARNING: Thin pool deltaata-tpool data is now 95.31% full.'
      fields:
        pool: 'deltaata-tpool'
        what: 'data'
        percent: '95.31'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1501]: zfs error: cannot open ''rpool/data/subvol-201-disk-0'': dataset does not exist'
- id: lvm-thin-nospace
  kind: storage.thin_full
  says: A new volume could not be created because the thin pool has reached its usage threshold.
  program: [pvedaemon, pvestatd, pveproxy, pvescheduler, pve-ha-lrm, pvesm, qm, pct, pvesh, pvenode]
  match: 'Cannot create new thin volume, free space in thin pool (?P<pool>\S+) reached threshold'
  versions: PVE 4-9
  source: 'lvmteam/lvm2:lib/metadata/thin_manip.c, tools/lvcreate.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]:   Cannot create new thin volume, free space in thin pool pve/data reached threshold.'
      fields:
        pool: 'pve/data'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: Cannot live-migrate replicated VM to node ''gamma'' - not a replication target. Use ''force'' to override.'
- id: lvm-nospace
  kind: storage.full
  says: The volume group does not have enough free space.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '(?:Insufficient free space: (?P<need>\d+) extents needed, but only (?P<have>\d+) available|Volume group "(?P<vg>[\w.+-]+)" has insufficient free space \((?P<have2>\d+) extents\): (?P<need2>\d+) required)'
  versions: PVE 3-9
  source: 'lvmteam/lvm2:lib/metadata'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]:   Volume group "pve" has insufficient free space (4095 extents): 8192 required.'
      fields:
        vg: 'pve'
        have2: '4095'
        need2: '8192'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]:   Cannot create new thin volume, free space in thin pool pve/data reached threshold.'
- id: ceph-mon-lost
  kind: storage.ceph_down
  says: The Ceph kernel client lost its session with a monitor.
  program: [kernel]
  match: 'libceph: mon(?P<mon>\d+) (?P<addr>\S+) session lost, hunting for new mon'
  versions: all PVE kernels
  source: 'torvalds/linux:net/ceph/mon_client.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: libceph: mon1 (1)203.0.113.2:6789 session lost, hunting for new mon'
      fields:
        mon: '1'
        addr: '(1)203.0.113.2:6789'
  not:
    - 'Mar  4 02:14:31 alpha kernel: libceph: osd4 (1)203.0.113.3:6801 socket closed (con state OPEN)'
- id: ceph-osd-away
  kind: storage.ceph_osd_away
  says: A Ceph OSD is down or unreachable.
  program: [kernel]
  match: 'libceph: osd(?P<osd>\d+) (?:\S+ )?(?P<what>down|socket error on \w+|connect error)'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:net/ceph/osdmap.c, messenger.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha kernel: libceph: osd4 (1)198.51.100.13:6801 connect error'
      fields:
        osd: '4'
        what: 'connect error'
  not:
    - 'Mar  4 02:14:31 alpha kernel: libceph: osd4 (1)203.0.113.3:6801 socket closed (con state OPEN)'
- id: ceph-osd
  kind: storage.ceph_osd
  says: A Ceph OSD came up, its weight changed, or a connection to it was closed.
  program: [kernel]
  match: 'libceph: (?:osd(?P<osd>\d+)) (?:\S+ )?(?P<what>up|weight \S+|socket closed \(con state \w+\))'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:net/ceph/osdmap.c, messenger.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: libceph: osd4 (1)203.0.113.3:6801 socket closed (con state OPEN)'
      fields:
        osd: '4'
        what: 'socket closed (con state OPEN)'
  not:
    - 'Mar  4 02:14:31 alpha kernel: libceph: mon1 (1)203.0.113.2:6789 session lost, hunting for new mon'
- id: thin-metadata-full
  kind: storage.thin_metadata_full
  says: A thin pool has run out of metadata space, so its volumes are read-only.
  program: [kernel]
  match: 'device-mapper: (?:thin: (?P<dev>\S+): (?:metadata operation ''\w+'' failed: error = -28\b|no free metadata space available)|space map metadata: unable to allocate new metadata block)'
  versions: all
  source: 'torvalds/linux:drivers/md/dm-thin.c, persistent-data'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 253:9: metadata operation ''dm_pool_alloc_data_block'' failed: error = -28'
      fields:
        dev: '253:9'
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 253:9: no free metadata space available.'
      fields:
        dev: '253:9'
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: space map metadata: unable to allocate new metadata block'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 253:9: metadata operation ''dm_pool_commit_metadata'' failed: error = -5'
- id: thin-metadata-bad
  kind: storage.thin_damaged
  says: The metadata of a thin pool is damaged or cannot be written. Its volumes are read-only or inaccessible.
  program: [kernel]
  match: 'device-mapper: (?:thin: (?P<dev>\S+): (?:metadata operation ''\w+'' failed|unable to service pool target messages in READ_ONLY or FAIL mode|aborting current metadata transaction|failed to abort metadata transaction|needs_check flag set)|btree spine: node_check failed|space map common: dm_tm_shadow_block\(\) failed)'
  versions: all
  source: 'torvalds/linux:drivers/md/dm-thin.c, persistent-data'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 253:9: metadata operation ''dm_pool_commit_metadata'' failed: error = -5'
      fields:
        dev: '253:9'
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: btree spine: node_check failed: blocknr 0 != wanted 77'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: thin: 253:9: growing the data device from 4096 to 8192 blocks'
- id: thin-check-failed
  kind: storage.thin_damaged
  says: LVM did not activate a thin pool because the metadata check failed. The pool must be repaired manually.
  program: "*"
  match: 'Check of pool (?P<pool>\S+) failed \(status:\s?\d+\)\. Manual repair required'
  versions: all
  source: 'lvmteam/lvm2:lib/activate/dev_manager.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   Check of pool vg1/thin failed (status:1). Manual repair required!'
      fields:
        pool: 'vg1/thin'
  not:
    - 'Mar  4 02:14:31 alpha lvm[912]:   2 logical volume(s) in volume group "vg1" now active'
- id: lvm-disk-missing
  kind: storage.lvm_disk_missing
  says: A physical volume is missing from an LVM volume group. The logical volumes stored on it are unavailable.
  program: "*"
  match: '(?:WARNING: )?(?:VG (?P<vg>\S+) is missing PV (?P<uuid>\S+)|Couldn''t find device with uuid (?P<uuid2>[\w-]{6,})|Refusing activation of partial LV (?P<volume>\S+?)\.\s)'
  versions: all
  source: 'lvmteam/lvm2:lib/metadata/metadata.c, lib/activate/activate.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   WARNING: VG vg1 is missing PV sAmPLe-0000-1111-2222-3333-4444-sAmPLe (last written to /dev/sdf).'
      fields:
        vg: 'vg1'
        uuid: 'sAmPLe-0000-1111-2222-3333-4444-sAmPLe'
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   WARNING: Couldn''t find device with uuid sAmPLe-0000-1111-2222-3333-4444-sAmPLe.'
      fields:
        uuid2: 'sAmPLe-0000-1111-2222-3333-4444-sAmPLe'
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   Refusing activation of partial LV vg1/vm-940-disk-0.  Use ''--activationmode partial'' to override.'
      fields:
        volume: 'vg1/vm-940-disk-0'
  not:
    - 'Mar  4 02:14:31 alpha lvm[912]:   2 logical volume(s) in volume group "vg1" now active'
- id: lvm-name-twice
  kind: storage.vg_twice
  says: Two volume groups have the same name, so LVM cannot activate either of them by name.
  program: "*"
  match: '(?:VG name (?P<vg>\S+) is used by VGs? (?P<one>[\w-]+) and (?P<other>[\w-]+)|Multiple VGs found with the same name: skipping (?P<vg2>\S+)|Cannot activate LVs in VG (?P<vg3>\S+) while PVs appear on duplicate devices)'
  versions: all
  source: 'lvmteam/lvm2:lib/cache/lvmcache.c, tools/toollib.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   WARNING: VG name vg1 is used by VGs sAmPLe-aaaa and sAmPLe-bbbb.'
      fields:
        vg: 'vg1'
        one: 'sAmPLe-aaaa'
        other: 'sAmPLe-bbbb'
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   Multiple VGs found with the same name: skipping vg1'
      fields:
        vg2: 'vg1'
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   Cannot activate LVs in VG vg1 while PVs appear on duplicate devices.'
      fields:
        vg3: 'vg1'
  not:
    - 'Mar  4 02:14:31 alpha lvm[912]:   Found volume group "vg1" using metadata type lvm2'
- id: storage-check-failed
  kind: storage.offline
  says: A storage plugin could not reach its storage.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '(?:storage|Storage) ''(?P<storage>[^'']+)'' (?:status check failed|is offline|is unreachable|not reachable)'
  versions: all
  source: 'third-party storage plugins (seen in public logs)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[912]: [Filer] status: storage ''vault7'' status check failed: connection refused by the API'
      fields:
        storage: 'vault7'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[912]: storage ''vault7'' status check took 1.2 seconds'
- id: storage-not-ready
  kind: storage.unreachable
  says: The activation of a storage timed out.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'unable to activate storage ''(?P<storage>[^'']+)'' - (?P<reason>got timeout|connection timed out)'
  versions: all
  source: 'pve-storage:src/PVE/Storage.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[912]: unable to activate storage ''vault7'' - got timeout'
      fields:
        storage: 'vault7'
        reason: 'got timeout'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[912]: storage ''vault7'' is not online'
- id: pbs-client-failed
  kind: storage.pbs_error
  says: The Proxmox Backup Server is unreachable, is not responding or denied access.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'proxmox-backup-client failed: Error: (?P<reason>http request timed out|error trying to connect: .+|client error \(Connect\).*|permission check failed.*|authentication failed.*)'
  versions: all
  source: 'pve-storage:src/PVE/Storage/PBSPlugin.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[912]: proxmox-backup-client failed: Error: error trying to connect: tcp connect error: deadline has elapsed'
      fields:
        reason: 'error trying to connect: tcp connect error: deadline has elapsed'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[912]: proxmox-backup-client failed: Error: snapshot not found'
- id: pbs-status-failed
  kind: storage.pbs_error
  says: The status of a datastore on the Proxmox Backup Server could not be read.
  program: [pvestatd]
  match: '^proxmox-backup-client failed: Error: (?P<reason>.+)'
  versions: PVE 6-9
  source: 'proxmox/pve-storage:src/PVE/Storage/PBSPlugin.pm (status)'
  severity: err
  samples:
    - line: 'Mar 14 02:14:31 alpha pvestatd[912]: proxmox-backup-client failed: Error: unable to open chunk store at /a'
      fields: {reason: 'unable to open chunk store at /a'}
  not:
    - 'Mar 14 02:14:31 alpha pvedaemon[912]: proxmox-backup-client failed: Error: snapshot not found'
- id: iscsi-no-connection
  kind: storage.iscsi_connect_failed
  says: An iSCSI target is unreachable or has refused the login.
  program: [iscsid, iscsiadm]
  match: '(?:connect to (?P<portal>\S+) failed \((?P<reason>[^)]+)\)|cannot make connection to (?P<portal2>[^:\s]+): (?P<reason2>.+)|(?:session |conn |connection)\d+(?::\d+)? login rejected: (?P<reason3>.+)|Login failed to authenticate with target|connection login retries \(reopen_max\) \d+ exceeded)'
  versions: all
  source: 'open-iscsi/open-iscsi:usr/io.c, initiator.c, login.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: connect to 198.51.100.30:3260 failed (No route to host)'
      fields:
        portal: '198.51.100.30:3260'
        reason: 'No route to host'
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: session 2 login rejected: Initiator failed authentication with target'
      fields:
        reason3: 'Initiator failed authentication with target'
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: conn 0 login rejected: initiator error - target not found (02/03)'
      fields:
        reason3: 'initiator error - target not found (02/03)'
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: connection8:0 login rejected: initiator error - target not found (02/03)'
      fields:
        reason3: 'initiator error - target not found (02/03)'
    - line: 'Mar  4 02:14:31 alpha iscsid[912]: connection login retries (reopen_max) 5 exceeded'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha iscsid[912]: connection2:0 is operational after recovery (1 attempts)'
- id: mp-path-down
  kind: storage.path_failed
  says: A path to a multipath device is down.
  program: [multipathd]
  match: '(?:checker failed path (?P<path>\S+) in map (?P<map>\S+)|(?P<map2>\S+): (?P<path2>\S+) - (?:path offline|\w+ checker reports path is down))'
  versions: all
  source: 'opensvc/multipath-tools:multipathd/main.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha multipathd[912]: checker failed path 65:16 in map mpathf'
      fields:
        path: '65:16'
        map: 'mpathf'
    - line: 'Mar  4 02:14:31 alpha multipathd[912]: mpathf: sdq - tur checker reports path is down'
      fields:
        map2: 'mpathf'
        path2: 'sdq'
    - line: 'Mar  4 02:14:31 alpha multipathd[912]: mpathf: sdq - path offline'
      fields:
        map2: 'mpathf'
        path2: 'sdq'
  not:
    - 'Mar  4 02:14:31 alpha multipathd[912]: mpathf: sdq - tur checker reports path is up'
- id: mp-path-up
  kind: storage.paths_back
  says: A path to a multipath device has recovered.
  program: [multipathd]
  match: '(?P<map>\S+): (?:\S+ - \w+ checker reports path is up|Recovered to normal mode)'
  versions: all
  source: 'opensvc/multipath-tools:multipathd/main.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha multipathd[912]: mpathf: sdq - tur checker reports path is up'
      fields:
        map: 'mpathf'
    - line: 'Mar  4 02:14:31 alpha multipathd[912]: mpathf: Recovered to normal mode'
      fields:
        map: 'mpathf'
  not:
    - 'Mar  4 02:14:31 alpha multipathd[912]: mpathf: sdq - tur checker reports path is down'
- id: lun-deleted
  kind: storage.lun_deleted
  says: Proxmox VE deleted a LUN on the storage as part of a requested operation.
  program: [pvedaemon, pvestatd, pve-ha-lrm, qm, pvesh]
  match: 'PVE::Storage::LunCmd::\w+::(?:run_delete_lu|\w+_remove_extent) '
  versions: all
  source: 'ZFS over iSCSI plugins (seen in public logs)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[912]: PVE::Storage::LunCmd::Sample::run_delete_lu : called with (lun=7)'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[912]: PVE::Storage::LunCmd::Sample::run_create_lu : called with (lun=7)'
- id: fc-lost
  kind: storage.fc_lost
  says: The connection to a Fibre Channel storage was lost.
  program: [kernel]
  match: '(?:qla2xxx \[(?P<port>[0-9a-f:.]+)\]-\w+:\d+: (?P<what>LOOP DOWN detected)|lpfc (?P<port2>[0-9a-f:.]+): .*(?P<what2>Link Down Event)|(?P<port3>rport-[\d:-]+): (?P<what3>blocked FC remote port time out))'
  versions: all
  source: 'torvalds/linux:drivers/scsi/qla2xxx, lpfc, scsi_transport_fc.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: qla2xxx [0000:3b:00.0]-500b:3: LOOP DOWN detected (2 3 0 0).'
      fields:
        port: '0000:3b:00.0'
        what: 'LOOP DOWN detected'
    - line: 'Mar  4 02:14:31 alpha kernel: lpfc 0000:3b:00.0: 1:1305 Link Down Event x2 received Data: x2 x20 x800110 x0 x0'
      fields:
        port2: '0000:3b:00.0'
        what2: 'Link Down Event'
    - line: 'Mar  4 02:14:31 alpha kernel:  rport-3:0-4: blocked FC remote port time out: removing target and saving binding'
      fields:
        port3: 'rport-3:0-4'
        what3: 'blocked FC remote port time out'
  not:
    - 'Mar  4 02:14:31 alpha kernel: qla2xxx [0000:3b:00.0]-500a:3: LOOP UP detected (16 Gbps).'
- id: fc-back
  kind: storage.fc_back
  says: The connection to a Fibre Channel storage has recovered.
  program: [kernel]
  match: '(?:qla2xxx \[(?P<port>[0-9a-f:.]+)\]-\w+:\d+: LOOP UP detected|lpfc (?P<port2>[0-9a-f:.]+): .*Link Up Event)'
  versions: all
  source: 'torvalds/linux:drivers/scsi/qla2xxx, lpfc'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: qla2xxx [0000:3b:00.0]-500a:3: LOOP UP detected (16 Gbps).'
      fields:
        port: '0000:3b:00.0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: qla2xxx [0000:3b:00.0]-500b:3: LOOP DOWN detected (2 3 0 0).'
- id: network-disk-lost
  kind: storage.network_disk_lost
  says: A network block device (NVMe over Fabrics, NBD, DRBD or RBD) is not responding.
  program: [kernel]
  match: '(?:nvme (?P<disk>nvme\d+): (?P<what>starting error recovery|failed nvme_keep_alive_end_io)|block (?P<disk2>nbd\d+): (?P<what2>Connection timed out)|block (?P<disk3>drbd\d+): (?P<what3>local (?:READ|WRITE) IO error)|drbd (?P<disk4>\S+) \S+: conn\( Connected -> (?P<what4>NetworkFailure|Timeout|BrokenPipe)|rbd: (?P<disk5>rbd\d+): (?P<what5>encountered watch error: -\d+|(?:read|write) at objno .+ result -\d+))'
  versions: all
  source: 'torvalds/linux:drivers/nvme/host/tcp.c, drivers/block/nbd.c, rbd.c; LINBIT/drbd'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme3: starting error recovery'
      fields:
        disk: 'nvme3'
        what: 'starting error recovery'
    - line: 'Mar  4 02:14:31 alpha kernel: block nbd4: Connection timed out'
      fields:
        disk2: 'nbd4'
        what2: 'Connection timed out'
    - line: 'Mar  4 02:14:31 alpha kernel: drbd vm-940-disk-1 beta: conn( Connected -> NetworkFailure ) peer( Secondary -> Unknown )'
      fields:
        disk4: 'vm-940-disk-1'
        what4: 'NetworkFailure'
    - line: 'Mar  4 02:14:31 alpha kernel: rbd: rbd3: encountered watch error: -107'
      fields:
        disk5: 'rbd3'
        what5: 'encountered watch error: -107'
  not:
    - 'Mar  4 02:14:31 alpha kernel: drbd vm-940-disk-1 beta: conn( Connecting -> Connected ) peer( Unknown -> Secondary )'
- id: drbd-split-brain-solved
  kind: storage.copies_rejoined
  says: A DRBD split-brain was resolved by discarding the changes of one side.
  program: [kernel]
  match: '(?:drbd|block) (?P<disk>[\w.-]+)(?:/(?P<volume>\d+))?(?: \S+)*: Split-Brain detected, (?:manually|\d primaries, automatically) solved'
  versions: all
  source: 'LINBIT/drbd:drbd/drbd_receiver.c'
  severity: info
  samples:
    - line: 'Mar 14 02:14:31 alpha kernel: block drbd3: Split-Brain detected, manually solved. Sync from peer node'
      fields: {disk: 'drbd3'}
    - line: 'Mar 14 02:14:31 alpha kernel: drbd r0/1 drbd8 beta: Split-Brain detected, 1 primaries, automatically solved. Sync from this node'
      fields: {disk: 'r0', volume: '1'}
  not:
    - 'Mar 14 02:14:31 alpha kernel: block drbd3: Split-Brain detected but unresolved, dropping connection!'
- id: drbd-split-brain
  kind: storage.copies_apart
  says: DRBD detected a split-brain. Both replicas of a volume were modified while they were disconnected from each other.
  program: [kernel]
  match: '(?:drbd|block) (?P<disk>[\w.-]+)(?:/(?P<volume>\d+))?(?: \S+)*: Split-Brain detected but unresolved'
  versions: DRBD 8-9
  source: 'LINBIT/drbd:drbd/drbd_receiver.c'
  severity: alert
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: drbd vm-940-disk-1/0 drbd8 beta: Split-Brain detected but unresolved, dropping connection!'
      fields:
        disk: 'vm-940-disk-1'
        volume: '0'
    - line: 'Mar  4 02:14:31 alpha kernel: block drbd3: Split-Brain detected but unresolved, dropping connection!'
      fields:
        disk: 'drbd3'
  not:
    - 'Mar  4 02:14:31 alpha kernel: block drbd3: Split-Brain detected, manually solved. Sync from peer node'
    - 'Mar  4 02:14:31 alpha kernel: drbd vm-940-disk-1/0 drbd8 beta: helper command: /sbin/drbdadm initial-split-brain'
- id: ceph-osd-unheard
  kind: storage.ceph_osd_unheard
  says: A Ceph OSD did not respond to the heartbeats of another OSD within the grace period (20 seconds by default).
  match: 'osd\.(?P<by>\d+) \d+ heartbeat_check: no reply from (?:(?P<addr>[0-9.]+):[0-9]+ |\S+ )?osd\.(?P<osd>\d+)'
  storm: true
  versions: Ceph 0.5x-19
  source: 'ceph/ceph:src/osd/OSD.cc (heartbeat_check)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-osd[2027]: 2026-03-04T02:14:31.123+0100 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.13:6806 osd.5 since back 2026-03-04T02:14:08.123456+0100 front 2026-03-04T02:14:08.123456+0100 (oldest deadline 2026-03-04T02:14:30.123456+0100)'
      fields:
        addr: '198.51.100.13'
        by: '3'
        osd: '5'
    - line: 'Mar  4 02:14:31 alpha ceph-osd[2027]: 2013-03-04 02:14:31.211993 7fcc71190700 -1 osd.0 815 heartbeat_check: no reply from osd.1 since 2013-03-04 02:14:10.986327 (cutoff 2013-03-04 02:14:11.211992)'
      fields:
        by: '0'
        osd: '1'
  not:
    - 'Mar  4 02:14:31 alpha kernel: libceph: osd4 down'
- id: cephfs-lost
  kind: storage.ceph_down
  says: The Ceph kernel client lost contact with a CephFS metadata server or a monitor.
  program: [kernel]
  match: '(?:ceph: (?:\[\S+ \d+\]: )?mds(?P<mds>\d+) (?:hung|caps stale)|libceph: mon(?P<mon>\d+) (?P<addr>\S+) (?:socket error on \w+|connect error))'
  storm: true
  versions: all
  source: 'torvalds/linux:fs/ceph/mds_client.c, net/ceph/messenger.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: ceph: mds1 hung'
      fields:
        mds: '1'
    - line: 'Mar  4 02:14:31 alpha kernel: ceph: mds1 caps stale'
      fields:
        mds: '1'
    - line: 'Mar  4 02:14:31 alpha kernel: libceph: mon2 (1)198.51.100.13:6789 socket error on write'
      fields:
        mon: '2'
        addr: '(1)198.51.100.13:6789'
  not:
    - 'Mar  4 02:14:31 alpha kernel: ceph: mds1 reconnect success'
- id: cifs-refused
  kind: storage.cifs_down
  says: An SMB share is unreachable or does not exist, or the server refused the login.
  program: [kernel]
  match: 'CIFS:? VFS: (?:\\\\(?P<server>[^\\\s]+)\S* (?P<what>BAD_NETWORK_NAME|Send error in SessSetup = -\d+|cifs_mount failed)|(?P<what2>cifs_mount failed w/return code = -\d+|Error connecting to socket))'
  versions: all
  source: 'torvalds/linux:fs/smb/client/connect.c, smb2pdu.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: VFS: \\198.51.100.31\vault BAD_NETWORK_NAME: \\198.51.100.31\vault'
      fields:
        server: '198.51.100.31'
        what: 'BAD_NETWORK_NAME'
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: VFS: cifs_mount failed w/return code = -113'
      fields:
        what2: 'cifs_mount failed w/return code = -113'
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: VFS: \\198.51.100.31 Send error in SessSetup = -13'
      fields:
        server: '198.51.100.31'
        what: 'Send error in SessSetup = -13'
  not:
    - 'Mar  4 02:14:31 alpha kernel: CIFS: Attempting to mount \\198.51.100.31\vault'
- id: cifs-share-unknown
  kind: storage.cifs_down
  says: An SMB server has no share of the requested name.
  program: [kernel]
  match: 'CIFS:? VFS: +(?P<what>BAD_NETWORK_NAME): \\\\(?P<server>[^\\\s]+)'
  versions: all
  source: 'torvalds/linux:fs/smb/client/smb2pdu.c (SMB2_tcon)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: VFS:  BAD_NETWORK_NAME: \\198.51.100.31\vault'
      fields:
        what: 'BAD_NETWORK_NAME'
        server: '198.51.100.31'
  not:
    - 'Mar  4 02:14:31 alpha kernel: CIFS: Attempting to mount \\198.51.100.31\vault'
- id: mount-helper-failed
  kind: storage.mount_failed
  general: true
  says: An NFS or SMB share could not be mounted.
  program: [mount]
  match: '^(?P<reason>mount error\(\d+\): .+|mount\.nfs4?: (?:Connection (?:timed out|refused)|No route to host|Network is unreachable|access denied by server|[Ff]ailed to|mounting \S+ failed|Protocol not supported|requested NFS version|Operation not permitted).*)'
  versions: all
  source: 'nfs-utils:utils/mount/error.c; cifs-utils:mount.cifs.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha mount[912]: mount.nfs: No route to host'
      fields:
        reason: 'mount.nfs: No route to host'
  not:
    - 'Mar  4 02:14:31 alpha mount[912]: mount.nfs: mount(2): Protocol not supported'
- id: share-path-unreachable
  kind: storage.unreachable
  general: true
  says: A file on a storage could not be accessed because its server is unreachable.
  match: '/mnt/pve/(?P<storage>[A-Za-z][\w.-]*).{0,200}?(?:: |- )(?:Host is down|Transport endpoint is not connected|No route to host)'
  versions: all
  source: 'Linux errno EHOSTDOWN, ENOTCONN, EHOSTUNREACH'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha sh[912]: du: cannot read directory ''/mnt/pve/vault/dump'': Host is down'
      fields:
        storage: 'vault'
  not:
    - 'Mar  4 02:14:31 alpha sh[912]: du: cannot access ''/mnt/pve/vault/dump'': No such file or directory'
- id: pool-of-another-host
  kind: storage.pool_foreign
  says: A ZFS pool was not imported because it was last used by another host.
  program: "*"
  match: 'pool ''(?P<pool>[^'']+)'' could not be loaded as it was last accessed by another system(?: \(host: (?P<host>\S+))?'
  versions: all
  source: 'openzfs/zfs:module/zfs/spa.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: WARNING: pool ''vault7'' could not be loaded as it was last accessed by another system (host: beta hostid: 0x0badc0de). See: https://openzfs.github.io/openzfs-docs/msg/ZFS-8000-EY'
      fields:
        pool: 'vault7'
        host: 'beta'
  not:
    - 'Mar  4 02:14:31 alpha kernel: WARNING: Pool ''vault7'' has encountered an uncorrectable I/O failure and has been suspended.'
- id: usb-disconnect
  kind: hardware.usb_gone
  says: A USB device was unplugged or lost its connection.
  program: [kernel]
  match: 'usb (?P<port>[\d.-]+): USB disconnect, device number \d+'
  versions: all
  source: 'torvalds/linux:drivers/usb/core/hub.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: usb 2-4: USB disconnect, device number 7'
      fields:
        port: '2-4'
  not:
    - 'Mar  4 02:14:31 alpha kernel: usb 2-4: new SuperSpeed USB device number 7 using xhci_hcd'
- id: usb-connect
  kind: hardware.usb_back
  says: A USB device was plugged in or reconnected.
  program: [kernel]
  match: 'usb (?P<port>[\d.-]+): new \S+ USB device number \d+'
  versions: all
  source: 'torvalds/linux:drivers/usb/core/hub.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: usb 2-4: new SuperSpeed USB device number 7 using xhci_hcd'
      fields:
        port: '2-4'
  not:
    - 'Mar  4 02:14:31 alpha kernel: usb 2-4: USB disconnect, device number 7'
- id: ceph-health
  kind: storage.ceph_health
  says: The Ceph monitors reported a failed health check.
  program: "*"
  match: 'Health check (?:failed|update): (?P<what>.+) \((?P<code>[A-Z_]{4,40})\)'
  versions: all
  source: 'ceph/ceph:src/mon/HealthMonitor.cc'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000000+0000 mon.alpha (mon.0) 5120 : cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)'
      fields:
        what: '1 full osd(s)'
        code: 'OSD_FULL'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] Health check cleared: OSD_FULL (was: 1 full osd(s))'
- id: ceph-health-overall
  kind: storage.ceph_health
  says: The Ceph monitors logged a summary of the current health warnings and errors.
  program: "*"
  match: '(?:overall|Health detail:) HEALTH_(?:WARN|ERR) (?P<what>\S.+)'
  versions: all
  source: 'ceph/ceph:src/mon/HealthMonitor.cc; src/mon/Monitor.cc (do_health_to_clog)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000000+0000 mon.alpha (mon.0) 5121 : cluster [WRN] overall HEALTH_WARN 1/3 mons down, quorum alpha,beta; 1 osds down'
      fields:
        what: '1/3 mons down, quorum alpha,beta; 1 osds down'
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN] Health detail: HEALTH_WARN no active mgr'
      fields:
        what: 'no active mgr'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] overall HEALTH_OK'
- id: ceph-flags-of-part
  kind: storage.ceph_flags_of_part
  says: Flags such as `noout` are set for one OSD or host.
  program: "*"
  match: '(?P<what>(?:osd\.\d+|host [\w.-]+) has flags no[a-z,]+)'
  versions: Ceph 14 and later
  source: 'ceph/ceph:src/osd/OSDMap.cc (check_health)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN]     host beta has flags noin,noout'
      fields:
        what: 'host beta has flags noin,noout'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN]     osd.7 (root=default,host=beta) is down'
- id: ceph-pool-quota
  kind: storage.ceph_health
  says: A Ceph pool has reached its configured quota and no longer accepts writes.
  program: "*"
  match: '(?P<what>pool ''[^'']+'' is full \((?:reached|running out of) quota[^)]*\))'
  versions: all
  source: 'ceph/ceph:src/mon/OSDMonitor.cc (update_pools_status)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN] pool ''ssd'' is full (reached quota''s max_bytes: 2 TiB)'
      fields:
        what: 'pool ''ssd'' is full (reached quota''s max_bytes: 2 TiB)'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] pool ''ssd'' no longer out of quota; removing NO_QUOTA flag'
- id: ceph-clock-skew
  kind: storage.ceph_health
  says: The clock skew of a Ceph monitor exceeds the allowed maximum.
  program: "*"
  match: '(?P<what>(?:mon\.[\w.-]+ (?:\S+ )?|\d+ )?clock skew [\d.]+s > max [\d.]+s)'
  versions: all
  source: 'ceph/ceph:src/mon/Monitor.cc (timecheck_report)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000000+0000 mon.alpha (mon.0) 77 : cluster [WRN] mon.2 203.0.113.3:6789/0 clock skew 0.31s > max 0.05s'
      fields:
        what: 'mon.2 203.0.113.3:6789/0 clock skew 0.31s > max 0.05s'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] Health check cleared: MON_CLOCK_SKEW (was: clock skew detected on mon.beta)'
- id: ceph-osd-failed
  kind: storage.ceph_osd_failed
  says: The Ceph monitors marked an OSD as failed because other OSDs reported it as unreachable.
  program: "*"
  match: '(?P<osd>osd\.\d+) (?:[\d\[][^ ]* )?failed \((?:[^)]*host=(?P<host>[\w.-]+)[^)]*\) \()?(?:\d+ reporters|connection refused)'
  versions: all
  source: 'ceph/ceph:src/mon/OSDMonitor.cc (check_failure, prepare_failure)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] osd.4 failed (root=default,host=beta) (2 reporters from different host after 21.4 >= grace 20.0)'
      fields:
        osd: 'osd.4'
        host: 'beta'
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] osd.4 203.0.113.3:6800/3014 failed (2 reporters from different host after 21.4 >= grace 20.0)'
      fields:
        osd: 'osd.4'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] osd.4 marked itself down'
- id: ceph-daemon-down
  kind: storage.ceph_daemon_down
  says: The Ceph monitors named an OSD or a monitor that is down.
  program: "*"
  match: '\[(?:WRN|ERR|INF)\][ :]+(?P<daemon>osd\.\d+|mon\.[\w-]+) (?:\((?:[^)]*host=(?P<host>[\w.-]+))?[^)]*\) (?:addr \S+ )?)?(?:is down|marked itself down)'
  versions: all
  source: 'ceph/ceph:src/mon/HealthMonitor.cc; src/mon/OSDMonitor.cc (prepare_mark_me_down)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN]     osd.4 (root=default,host=beta) is down'
      fields: {daemon: 'osd.4', host: 'beta'}
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN]     mon.beta (rank 1) addr [v2:192.0.2.2:3300/0] is down (out of quorum)'
      fields: {daemon: 'mon.beta'}
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] osd.4 marked itself down and dead'
      fields: {daemon: 'osd.4'}
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN]     host beta (root=default) (1 osds) is down'

- id: ceph-healthy-again
  kind: storage.ceph_healthy
  says: The Ceph monitors reported that the cluster is healthy.
  program: "*"
  match: 'overall HEALTH_OK|Cluster is now healthy'
  versions: all
  source: 'ceph/ceph:src/mon/HealthMonitor.cc; src/mon/Monitor.cc (do_health_to_clog)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] Cluster is now healthy'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN] overall HEALTH_WARN 1 osds down'
- id: ceph-health-cleared
  kind: storage.ceph_healthy
  says: The Ceph monitors reported that a health warning or error has cleared.
  program: "*"
  match: 'Health check cleared: (?P<code>[A-Z_]{4,40})'
  versions: all
  source: 'ceph/ceph:src/mon/HealthMonitor.cc'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] Health check cleared: OSD_FULL (was: 1 full osd(s))'
      fields:
        code: 'OSD_FULL'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)'
- id: scsi-reserved
  kind: storage.disk_error
  says: I/O to a disk was rejected because another host holds a SCSI reservation on it.
  program: [kernel]
  match: '(?P<what>reservation conflict) error, dev (?P<dev>[\w-]+), sector (?P<sector>\d+)'
  versions: all
  source: 'torvalds/linux:block/blk-core.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: reservation conflict error, dev sdq, sector 81920 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 2'
      fields:
        what: 'reservation conflict'
        dev: 'sdq'
        sector: '81920'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdq] Attached SCSI disk'
- id: nvme-power-saving
  kind: storage.nvme_asleep
  says: An NVMe disk no longer responds on the PCIe bus. The kernel suspects a power-saving state from which it does not wake up.
  program: [kernel]
  match: 'nvme (?P<dev>nvme\d+): (?:Does your device have a faulty power saving mode enabled|Try "nvme_core\.default_ps_max_latency_us=0 )'
  versions: Linux 5.19 and later
  source: 'torvalds/linux:drivers/nvme/host/pci.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme0: Does your device have a faulty power saving mode enabled?'
      fields: {dev: nvme0}
  not:
    - 'Mar  4 02:14:31 alpha kernel: nvme nvme0: 8/0/0 default/read/poll queues'
- id: ata-link-up
  kind: storage.disk_link_up
  says: A SATA port has a link to its disk, as at boot, after a reset of the port or when a disk is plugged in.
  program: [kernel]
  match: '(?P<port>ata\d+): SATA link up [36]\.0 Gbps '
  versions: all
  source: 'torvalds/linux:drivers/ata/libata-core.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: ata5: SATA link up 6.0 Gbps (SStatus 133 SControl 300)'
      fields: {port: ata5}
  not:
    - 'Mar  4 02:14:31 alpha kernel: ata5: SATA link down (SStatus 0 SControl 300)'
- id: scsi-attached
  kind: storage.disk_attached
  says: The kernel attached a SCSI disk and assigned it a device name.
  program: [kernel]
  match: 'sd (?P<addr>\d+:\d+:\d+:\d+): \[(?P<dev>\w+)\] Attached SCSI disk'
  versions: all
  source: 'torvalds/linux:drivers/scsi/sd.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdq] Attached SCSI disk'
      fields:
        addr: '3:0:0:0'
        dev: 'sdq'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdq] Write Protect is off'
- id: snapshot-lost
  kind: storage.snapshot_lost
  says: An LVM snapshot became invalid, usually because it ran out of space.
  program: [kernel, dmeventd]
  match: '(?:device-mapper: snapshots: Invalidating snapshot: (?P<reason>.+)|WARNING: Snapshot (?P<name>\S+) changed state to: Invalid)'
  versions: all
  source: 'torvalds/linux:drivers/md/dm-snap.c; lvmteam/lvm2:daemons/dmeventd/plugins/snapshot'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: snapshots: Invalidating snapshot: Unable to allocate exception.'
      fields:
        reason: 'Unable to allocate exception.'
    - line: 'Mar  4 02:14:31 alpha dmeventd[912]: WARNING: Snapshot vg1-before changed state to: Invalid and should be removed.'
      fields:
        name: 'vg1-before'
  not:
    - 'Mar  4 02:14:31 alpha dmeventd[912]: WARNING: Snapshot vg1-before is now 85.00% full.'
- id: cifs-login-failed
  kind: storage.cifs_down
  says: An SMB server rejected the credentials.
  program: [kernel]
  match: 'CIFS: Status code returned 0x[0-9a-f]+ (?P<what>STATUS_(?:LOGON_FAILURE|NO_SUCH_USER|ACCOUNT_(?:LOCKED_OUT|DISABLED|EXPIRED|RESTRICTION)|PASSWORD_(?:EXPIRED|MUST_CHANGE)|ACCESS_DENIED))'
  versions: all
  source: 'torvalds/linux:fs/smb/client/smb2maperror.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: Status code returned 0xc000006d STATUS_LOGON_FAILURE'
      fields:
        what: 'STATUS_LOGON_FAILURE'
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: Status code returned 0xc0000072 STATUS_ACCOUNT_DISABLED'
      fields:
        what: 'STATUS_ACCOUNT_DISABLED'
  not:
    - 'Mar  4 02:14:31 alpha kernel: CIFS: Attempting to mount \\198.51.100.31\vault'
- id: cifs-no-kerberos-ticket
  kind: storage.cifs_down
  says: An SMB share could not be mounted because the node has no Kerberos ticket.
  program: [kernel]
  match: 'CIFS:? VFS: (?P<what>Verify user has a krb5 ticket) and keyutils is installed'
  versions: all
  source: 'torvalds/linux:fs/smb/client/smb2pdu.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: CIFS: VFS: Verify user has a krb5 ticket and keyutils is installed'
      fields:
        what: 'Verify user has a krb5 ticket'
  not:
    - 'Mar  4 02:14:31 alpha kernel: Key type cifs.spnego registered'
- id: lvm-cannot-read
  kind: storage.disk_error
  says: LVM could not read from a disk.
  program: "*"
  match: '(?P<what>Error reading device|read failed after \d+ of \d+ at \d+: Input/output error:?) (?P<dev>/dev/(?:sd|nvme|vd|hd)\w+)'
  versions: all
  source: 'lvmteam/lvm2:lib/label/label.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   Error reading device /dev/sdq at 0 length 512.'
      fields:
        what: 'Error reading device'
        dev: '/dev/sdq'
  not:
    - 'Mar  4 02:14:31 alpha lvm[912]:   Error reading device /dev/mapper/mpathf at 0 length 512.'
- id: ceph-mon-alone
  kind: storage.ceph_mon_alone
  says: A Ceph monitor is reporting slow operations because it has been unable to form a quorum with the other monitors.
  program: [ceph-mon]
  match: 'mon\.(?P<mon>[\w.-]+)@-?\d+\((?P<phase>probing|electing)\) e\d+ get_health_metrics reporting (?P<ops>\d+) slow ops'
  storm: true
  versions: all
  source: 'ceph/ceph:src/mon/Monitor.cc (get_health_metrics)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 mon.alpha@0(probing) e3 get_health_metrics reporting 12 slow ops, oldest is log(1 entries from seq 40 at 2026-03-04T02:10:01.000+0000)'
      fields:
        mon: 'alpha'
        phase: 'probing'
        ops: '12'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 mon.alpha@0(leader) e3 get_health_metrics reporting 2 slow ops, oldest is log(1 entries from seq 40 at 2026-03-04T02:10:01.000+0000)'
- id: ceph-osd-slow
  kind: storage.ceph_osd_slow
  says: A Ceph OSD has requests that have been waiting for longer than the complaint time (30 seconds by default).
  program: [ceph-osd]
  match: 'osd\.(?P<osd>\d+) \d+ get_health_metrics reporting (?P<ops>\d+) slow ops'
  storm: true
  versions: Ceph 13-19
  source: 'ceph/ceph:src/osd/OSD.cc (get_health_metrics)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-osd[2027]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 osd.4 310 get_health_metrics reporting 7 slow ops, oldest is osd_op(client.51.0:88 2.1f)'
      fields:
        osd: '4'
        ops: '7'
  not:
    - 'Mar  4 02:14:31 alpha ceph-osd[2027]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 osd.4 310 log_to_monitors true'
- id: ceph-mon-no-space
  kind: storage.ceph_mon_no_space
  says: A Ceph monitor stopped because the file system that holds its data is nearly full.
  program: [ceph-mon]
  match: 'error: monitor data filesystem reached concerning levels of available storage space \(available: (?P<percent>\d+)% (?P<left>[^)]+)\)'
  versions: all
  source: 'ceph/ceph:src/ceph_mon.cc'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 error: monitor data filesystem reached concerning levels of available storage space (available: 3% 0.9 GiB)'
      fields:
        percent: '3'
        left: '0.9 GiB'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [WRN] Health check failed: mon alpha is low on available space (MON_DISK_LOW)'
- id: ceph-daemon-key-refused
  kind: storage.ceph_daemon_refused
  says: The Ceph monitors refused the key of a Ceph daemon on this node.
  program: [ceph-osd, ceph-mgr, ceph-mds]
  match: 'monclient\b.*: handle_auth_bad_method (?:failed to auth|server allowed_methods)'
  storm: true
  versions: all
  source: 'ceph/ceph:src/mon/MonClient.cc'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-osd[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha ceph-osd[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 0 monclient(hunting): authenticate timed out after 300'
- id: ceph-osd-store-unusable
  kind: storage.ceph_osd_damaged
  says: A Ceph OSD cannot start because it cannot open its object store.
  program: [ceph-osd]
  match: '(?:(?P<osd>osd\.\d+) \d+ )?OSD:init: unable to mount object store|ERROR: osd init failed: .+|_open_db erroring opening db'
  storm: true
  versions: all
  source: 'ceph/ceph:src/osd/OSD.cc, src/ceph_osd.cc, src/os/bluestore/BlueStore.cc'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-osd[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 osd.2 0 OSD:init: unable to mount object store'
      fields:
        osd: 'osd.2'
  not:
    - 'Mar  4 02:14:31 alpha ceph-osd[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 osd.2 41 log_to_monitors true'
# OSDs use RocksDB too, so its messages are about a monitor only if the line shows that.
- id: ceph-mon-database-corrupt
  kind: storage.ceph_mon_damaged
  says: A Ceph monitor cannot start because its data store is corrupt or unreadable.
  program: [ceph-mon]
  tagged: true
  match: '(?P<what>rocksdb: Corruption|Corruption: (?:block checksum mismatch|bad block))'
  storm: true
  versions: all
  source: 'facebook/rocksdb:table/block_fetcher.cc'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: rocksdb: Corruption: bad record length'
      fields:
        what: 'rocksdb: Corruption'
  not:
    - 'rocksdb: Corruption: bad record length'
- id: ceph-database-corrupt
  kind: storage.ceph_database_corrupt
  says: The RocksDB database of a Ceph daemon is corrupt.
  general: true
  match: '(?:rocksdb: Corruption|Corruption: (?:block checksum mismatch|bad block))(?:: [A-Za-z ]+)?'
  program: [ceph-osd]
  storm: true
  versions: all
  source: 'facebook/rocksdb:table/block_fetcher.cc'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-osd[912]: rocksdb: Corruption: bad record length'
  not:
    - 'Mar  4 02:14:31 alpha ceph-osd[912]: rocksdb: Shutdown complete'
- id: ceph-mon-damaged
  kind: storage.ceph_mon_damaged
  says: A Ceph monitor cannot start because its data store is corrupt or unreadable.
  program: [ceph-mon]
  match: '(?P<what>error opening mon data directory|unable to read magic from mon data|Corruption: .*/store\.db/)'
  storm: true
  versions: all
  source: 'ceph/ceph:src/ceph_mon.cc; facebook/rocksdb:table/block_fetcher.cc'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 error opening mon data directory at ''/var/lib/ceph/mon/ceph-alpha'': (22) Invalid argument'
      fields:
        what: 'error opening mon data directory'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: 2026-03-04T02:14:31.000+0000 7f1200000700 -1 received  signal: Terminated from /sbin/init  (PID: 1) UID: 0'
- id: ceph-mon-quorum
  kind: storage.ceph_mon_quorum
  says: The Ceph monitors elected a leader and have quorum.
  program: "*"
  match: 'mon\.(?P<mon>[\w.-]+) is new leader, mons (?P<mons>\S+) in quorum'
  versions: all
  source: 'ceph/ceph:src/mon/Monitor.cc (win_election)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] mon.alpha is new leader, mons alpha,beta in quorum (ranks 0,1)'
      fields:
        mon: 'alpha'
        mons: 'alpha,beta'
  not:
    - 'Mar  4 02:14:31 alpha ceph-mon[912]: cluster [INF] mon.alpha calling monitor election'
- id: nfs-lease-lost
  kind: storage.nfs_down
  says: The NFS client could not renew or recover the state of its open files on the server.
  program: [kernel]
  match: 'NFS: state manager: (?P<what>[\w ]+) failed on NFSv4 server (?P<server>\S+) with error \d+'
  versions: all
  source: 'linux:fs/nfs/nfs4state.c'
  severity: err
  samples:
    - line: 'Mar 14 02:14:06 alpha kernel: NFS: state manager: lease expired failed on NFSv4 server 192.0.2.50 with error 13'
      fields:
        what: 'lease expired'
        server: '192.0.2.50'
  not:
    - 'Mar 14 02:14:06 alpha kernel: nfs: server 192.0.2.50 OK'
- id: st-file-unreadable
  kind: guest.volume_missing
  says: The size of a disk image could not be read.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, vzdump, pvesm, qm, pvesh, pvenode]
  match: '(?:file_size_info|volume_size_info) on ''(?P<volid>[^'']+)'' failed'
  versions: all
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:14:06 alpha pvestatd[1820]: file_size_info on ''/mnt/pve/san2/images/310/vm-310-disk-0.qcow2'' failed'
      fields:
        volid: '/mnt/pve/san2/images/310/vm-310-disk-0.qcow2'
  not:
    - 'Mar 14 02:14:06 alpha pvestatd[1820]: storage ''nas'' is not online'
- id: libceph-back
  kind: storage.ceph_session_established
  says: The Ceph kernel client established a session with a monitor.
  program: [kernel]
  match: 'libceph: (?P<mon>mon\d+) .*session established'
  versions: 'all PVE kernels'
  source: 'torvalds/linux:net/ceph/mon_client.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: libceph: mon0 (1)192.0.2.11:6789 session established'
      fields:
        mon: 'mon0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: libceph: mon1 (1)192.0.2.12:6789 session lost, hunting for new mon'
- id: storage-plugin-error
  kind: storage.plugin_error
  general: true
  storm: true
  says: A storage plugin reported an error.
  program: [pvestatd]
  match: '^(?:(?P<trace>ERROR:\s*|.+ called)|(?P<warning>Use of uninit|Argument "|Subroutine |Odd number|Wide character|Smartmatch|Redundant arg|Missing arg|"my" var|.{1,60} is deprecated)?(?P<reason>.+)) at /usr/share/perl5/PVE/Storage/(?:Custom/)?(?P<plugin>\w+Plugin)\.pm line'
  source: 'Perl appends the file and line to a `die` message without a newline; proxmox/pve-storage:src/PVE/Storage.pm (storage_info) logs it'
  severity: err
  samples:
    - line: 'Mar 14 02:15:10 alpha pvestatd[1820]: no session at /usr/share/perl5/PVE/Storage/Custom/SanPlugin.pm line 12.'
      fields: {reason: no session, plugin: SanPlugin}
    - line: 'Mar 14 02:15:10 alpha pvestatd[1820]: San::connect() called at /usr/share/perl5/PVE/Storage/Custom/SanPlugin.pm line 12.'
      fields: {trace: 'San::connect() called', plugin: SanPlugin}
  not:
    - 'Mar 14 02:15:10 alpha pvestatd[1820]: no session at /usr/share/perl5/PVE/Status/InfluxDB.pm line 12.'
