# Errors of the storage plugins when they activate a storage or access a volume.

- id: st-content-directory
  kind: storage.content_directory_failed
  says: >-
    A storage could not be activated because the directory for one of its content types could not be created. The share
    is usually read-only or denies write access to root.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'failed to create content directory ''(?P<dir>/mnt/pve/(?P<storage>[A-Za-z][\w.-]*)/[^'':]*|/[^'':]*)'' for content ''(?P<content>\w+)'' - (?P<reason>.+?)(?: - ensure that you have.*)?$'
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm (activate_storage)'
  severity: err
  general: true
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: failed to create content directory ''/mnt/pve/nas1/dump'' for content ''backup'' - Permission denied - ensure that you have read and write access to your storage!'
      fields: {dir: '/mnt/pve/nas1/dump', storage: 'nas1', content: 'backup', reason: 'Permission denied'}
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: failed to create content directory ''/srv/images/template/iso'' for content ''iso'' - Input/output error'
      fields: {dir: '/srv/images/template/iso', content: 'iso', reason: 'Input/output error'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: failed to create temporary receive directory at ''/srv/pool/tmp'' - File exists'
- id: st-content-directory-old
  kind: storage.content_directory_failed
  says: >-
    A storage could not be activated because a directory on it could not be created. The share is read-only or denies
    write access to root.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'mkdir (?P<dir>/mnt/pve/(?P<storage>[A-Za-z][\w.-]*)/[^'':]*|/[^'':]*): (?P<reason>Permission denied|Read-only file system) at /usr/share/perl5/PVE/Storage/Plugin\.pm'
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm (activate_storage)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: mkdir /mnt/pve/nas1/images: Read-only file system at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.'
      fields: {dir: '/mnt/pve/nas1/images', storage: 'nas1', reason: 'Read-only file system'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: mkdir /mnt/pve/nas1: File exists at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.'
- id: st-package-missing
  kind: storage.setup_error
  says: A storage cannot be used because the package with its client is not installed on this node.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '(?P<package>no iscsi support - please install open-iscsi|Proxmox backup client not installed|pve-esxi-import-tools package not installed)'
  source: 'proxmox/pve-storage:src/PVE/Storage/ISCSIPlugin.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: error: no iscsi support - please install open-iscsi'
      fields: {package: 'no iscsi support - please install open-iscsi'}
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: executable not found ''/usr/bin/proxmox-backup-client''! Proxmox backup client not installed?'
      fields: {package: 'Proxmox backup client not installed'}
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: pve-esxi-import-tools package not installed, cannot proceed'
      fields: {package: 'pve-esxi-import-tools package not installed'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: iscsi session scan failed: got timeout'
- id: st-plugin-not-loaded
  kind: storage.setup_error
  says: >-
    A third-party storage plugin could not be loaded, often because it does not support this Proxmox VE version. Its
    storages are unavailable on this node.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'Error loading storage plugin "(?P<plugin>[^"]+)": .+'
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: Error loading storage plugin "PVE::Storage::Custom::SanPlugin": API version too old, please update the plugin (8 < 9)'
      fields: {plugin: 'PVE::Storage::Custom::SanPlugin'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: Plugin "PVE::Storage::Custom::SanPlugin" is implementing an older storage API, an upgrade is recommended'
- id: st-key-unusable
  kind: storage.setup_error
  says: >-
    The encryption key or Ceph keyring of a storage is missing, unreadable or invalid, so operations that need it fail.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '(?P<key>but no (?:encryption )?key file found|failed to open (?:encryption|master public) key: |Not a proper \w+ authentication file: ).*'
  source: 'proxmox/pve-storage:src/PVE/Storage/PBSPlugin.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: encryption configured (''1'') but no encryption key file found!'
      fields: {key: 'but no encryption key file found'}
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: master public key configured but no key file found!'
      fields: {key: 'but no key file found'}
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: failed to open encryption key: /etc/pve/priv/storage/pbs1.enc: Input/output error'
      fields: {key: 'failed to open encryption key: '}
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: Not a proper rbd authentication file: /etc/pve/priv/ceph/rbd1.keyring'
      fields: {key: 'Not a proper rbd authentication file: '}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: failed to delete encryption key! Input/output error'
- id: st-definition-invalid
  kind: storage.setup_error
  says: A storage cannot be used because its entry in /etc/pve/storage.cfg is incomplete or inconsistent.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'storage ''(?P<storage>[^'']+)'' uses directory \S+ for multiple content types|storage definition has no path|base storage ID ''[^'']+'' does not exist|: unknown iscsi provider\.|Target Portal Group (?:not set|has invalid value)'
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: storage ''nas1'' uses directory /mnt/pve/nas1/data for multiple content types'
      fields: {storage: 'nas1'}
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: storage definition has no path'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: base storage ID ''san1'' does not exist'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: tgt: unknown iscsi provider. Available [comstar, istgt, iet, LIO]'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: Target Portal Group not set, aborting!'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: storage ''nas1'' does not exist'
- id: st-other-file-system
  kind: storage.setup_error
  says: >-
    The path of a storage is on another file system than the configured one. The intended file system is not mounted
    there.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '''[^'']+'' is not a btrfs file system|A filesystem is already mounted on /\S+'
  source: 'proxmox/pve-storage:src/PVE/Storage/BTRFSPlugin.pm'
  severity: err
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: ''/srv/pool'' is not a btrfs file system'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: A filesystem is already mounted on /mnt/pve/cephfs'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: mount error: exit code 32'
- id: st-target-not-configured
  kind: storage.setup_error
  says: The server of a ZFS over iSCSI storage has no usable configuration for the iSCSI target.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'No configuration found\. Install targetcli on \S+|target portal group tpg\d+ not found|Invalid lun definition in config'
  source: 'proxmox/pve-storage:src/PVE/Storage/LunCmd/LIO.pm'
  severity: err
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: No configuration found. Install targetcli on 192.0.2.50'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: target portal group tpg1 not found!'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: LUN already exists!'
- id: st-rbd-image
  kind: storage.volume_error
  says: >-
    A Ceph RBD image could not be found, mapped or unmapped. A guest cannot start without its image, and an image that
    is still in use cannot be unmapped.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'can''t (?:un)?map rbd (?:volume|device) \S.*|rbd volume info on ''[^'']+'' failed|got no (?:matching )?images? from rbd du'
  source: 'proxmox/pve-storage:src/PVE/Storage/RBDPlugin.pm'
  severity: err
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: can''t map rbd volume vm-105-disk-0: rbd: sysfs write failed'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: can''t unmap rbd device /dev/rbd0: rbd: sysfs write failed'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: rbd volume info on ''vm-105-disk-0'' failed'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: got no matching image from rbd du'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: could not get usage stats for pool ''vms'''
- id: st-lun-missing
  kind: storage.volume_error
  says: The iSCSI LUN of a guest disk is not exported by its target, or has no block device on this node.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'Could not find lu_name for zvol \S+|could not find lun_number for guid \S+|failed to (?:get realpath for|query device path for) ''.+|resolved realpath ''[^'']+'' is not a block device|'' not part of target ''.+'
  source: 'proxmox/pve-storage:src/PVE/Storage/ZFSPlugin.pm'
  severity: err
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: Could not find lu_name for zvol vm-105-disk-0'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: could not find lun_number for guid 600144f0'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: failed to get realpath for ''/dev/disk/by-id/scsi-3600'': No such device'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: resolved realpath ''/dev/sdx'' is not a block device'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: volume ''0.0.1.scsi-3600'' not part of target ''iqn.2026-01.example:san'''
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: no iscsi session'
- id: st-lv-not-refreshed
  kind: storage.volume_error
  says: LVM could not reload or deactivate a volume. The volume is still in use, or its physical volume is unavailable.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'can''t refresh LV .+|can''t deactivate VG ''.+|deactivate_volume ''[^'']+'' error.*'
  source: 'proxmox/pve-storage:src/PVE/Storage/LVMPlugin.pm'
  severity: err
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: can''t refresh LV ''/dev/san/vm-105-disk-0'' for activation: device-mapper: reload ioctl failed'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: can''t deactivate VG ''san'': 1 open logical volume(s)'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: deactivate_volume ''pve/vm-105-disk-0'' error: Logical volume in use.'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: can''t activate LV ''/dev/san/vm-105-disk-0'''
- id: st-image-unreadable
  kind: storage.volume_error
  says: >-
    The size or format of a guest disk could not be read. The disk is missing or damaged, or its storage did not
    respond.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'failed to query (?:file information|size information for ''[^'']+'') with qemu-img|could not parse qemu-img info command output.*|Could not get zfs volume size|stat for ''/[^'']+'' failed - .+'
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm'
  severity: err
  general: true
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: failed to query file information with qemu-img'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: Could not get zfs volume size'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: stat for ''/srv/images/105/vm-105-disk-0.raw'' failed - Input/output error'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: qemu-img finished'
- id: st-snapshot-chain
  kind: storage.volume_error
  says: >-
    Deleting a snapshot failed while its data was being merged within the volume chain. Do not roll back to that
    snapshot or clone it.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'The state of \S+ is now invalid\. Don''t try to clone or rollback it|error (?:committ?ing \S+ to|rebase \S+ from) \S+; .+'
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm (volume_snapshot_delete)'
  severity: err
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: The state of nightly is now invalid. Don''t try to clone or rollback it. You can only try to delete it again later'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: error commiting current to nightly; Input/output error'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: error rebase current from weekly; Input/output error'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: can''t delete snapshot for this image format'
- id: st-image-missing
  kind: storage.volume_error
  says: >-
    A file or path that a storage operation needs is missing or inaccessible. Its file system may not be mounted, or the
    file was deleted.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '^volume /\S+ is missing|can''t find file ''[^'']+''|statfs on ''[^'']+'' failed - .+'
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm'
  severity: err
  general: true
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: volume /srv/images/105/snap-nightly-vm-105-disk-0.qcow2 is missing'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: can''t find file ''/srv/iso/install.iso'''
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: statfs on ''/srv/pool'' failed - No such file or directory'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: volume ''nas1:iso/install.iso'' does not exist'
- id: st-volume-change-failed
  kind: storage.volume_error
  says: >-
    The storage refused to create, resize, rename, snapshot or delete a volume. The end of the line gives the reason.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '^(?:lv(?:create|remove|rename)|lvm rollback|rbd (?:create|rm|resize|rename|clone|snapshot|snap purge)) .*''[^'']+'' error: .+|^(?:error resizing volume ''|unable to create image: |can''t allocate new volume ).+'
  source: 'proxmox/pve-storage:src/PVE/Storage/LVMPlugin.pm'
  severity: err
  general: true
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: lvremove ''pve/vm-105-disk-0'' error: Logical volume pve/vm-105-disk-0 in use.'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: lvcreate snapshot ''pve/snap_vm-105-disk-0_nightly'' error: Aborting.'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: rbd rm ''vm-105-disk-0'' error: image still has watchers'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: unable to create image: Input/output error'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: Logical volume vm-105-disk-0 created.'
- id: st-rados-failed
  kind: storage.rbd_error
  says: >-
    The Ceph client could not connect to its cluster. The monitors are unreachable, or ceph.conf or the keyring is
    missing or wrong.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '(?:rados_connect|rados_conf_read_file) failed - (?P<reason>.+)'
  source: 'proxmox/librados2-perl:RADOS.xs'
  severity: err
  general: true
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: rados_connect failed - Permission denied'
      fields: {reason: 'Permission denied'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: mon_command failed - Invalid argument'
- id: st-rbd-output
  kind: storage.rbd_error
  says: >-
    An `rbd` command returned output that could not be parsed, so images or snapshots of a Ceph storage could not be
    listed.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '(?:got unexpected data from|invalid JSON output from) ''?rbd \w+'
  source: 'proxmox/pve-storage:src/PVE/Storage/RBDPlugin.pm'
  severity: err
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: got unexpected data from rbd ls: ''x'''
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: invalid JSON output from ''rbd snap ls vm-105-disk-0'': malformed JSON string'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: rbd ls finished'
- id: st-rbd-pool-unlisted
  kind: storage.setup_error
  says: >-
    Ceph responded but does not list the pool of an RBD storage. The pool was deleted or renamed, or its name in
    storage.cfg is wrong.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'could not get usage stats for pool ''(?P<pool>[^'']+)'''
  source: 'proxmox/pve-storage:src/PVE/Storage/RBDPlugin.pm (status)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: could not get usage stats for pool ''vms'''
      fields: {pool: 'vms'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: got no images from rbd du'
- id: st-server-unresolved
  kind: storage.setup_error
  says: The name of a storage server could not be resolved to an address.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'unable to (?:resolve address for server|parse/resolve portal address) ''(?P<server>[^'']+)'''
  source: 'proxmox/pve-storage:src/PVE/Storage.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: unable to resolve address for server ''nas.example.net'''
      fields: {server: 'nas.example.net'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: storage ''nas1'' is not online'
- id: st-iscsi-scan
  kind: storage.volume_error
  says: An iSCSI tool failed to list the sessions or LUNs of a storage.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'iscsi session scan failed: .+|^iscsi error: .+'
  source: 'proxmox/pve-storage:src/PVE/Storage/ISCSIPlugin.pm'
  severity: err
  general: true
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: iscsi session scan failed: got timeout'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: iscsi error: Login failed'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: no iscsi session'
- id: st-mountpoint-differs
  kind: storage.mountpoint_differs
  says: The mount point of a ZFS storage in storage.cfg differs from the one of its dataset.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: 'warning for (?P<storage>\S+) - mountpoint: \S+ does not match current mount point'
  source: 'proxmox/pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm'
  severity: warning
  timeline: true
  unused_because: It is logged only when the storage is added, and names its own fix.
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: warning for tank - mountpoint: /tank does not match current mount point: /mnt/tank'
      fields: {storage: 'tank'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: warning for tank'
- id: st-ceph-conf-line
  kind: storage.ceph_setting_ignored
  says: Proxmox VE ignored a line or a file of the Ceph configuration, so that setting does not apply to the storage.
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-ha-lrm, pvesr, pvesm, vzdump, qm, pct, pvesh, pve-guests, pvenode]
  match: '^(?:failed to parse (?:section|key from line|(?:quoted )?value)|unexpected remainder after \w+|expected ''='' after key|no section header) - skip: |ignoring custom ceph config for storage '''
  source: 'proxmox/pve-storage:src/PVE/CephConfig.pm'
  severity: warning
  timeline: true
  unused_because: The storage works without the setting or logs its own error.
  samples:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: no section header - skip: fsid = 1'
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: ignoring custom ceph config for storage ''rbd1'', ''monhost'' is not set (assuming pveceph managed cluster)!'
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: No ceph config specified'
- id: st-smb-check-failed
  kind: storage.smb_error
  says: An SMB server rejected the connection check of a storage. The message does not name the storage.
  program: [pvestatd]
  match: '^(?:session setup|tree connect) failed: NT_STATUS_(?P<status>\w+)'
  versions: PVE 5-9
  source: 'proxmox/pve-storage:src/PVE/Storage/CIFSPlugin.pm (check_connection)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: tree connect failed: NT_STATUS_ACCESS_DENIED'
      fields: {status: 'ACCESS_DENIED'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: storage ''nas1'' is not online'
- id: st-poll-timeout
  kind: storage.poll_failed
  general: true
  says: A status query of pvestatd timed out, usually that of a slow or hung share. The message does not name the storage.
  program: [pvestatd]
  match: '^got timeout$'
  versions: PVE 5-9
  source: 'proxmox/pve-common:src/PVE/Tools.pm (run_fork_with_timeout)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: got timeout'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: zfs error: got timeout'
- id: st-mount-point-unusable
  kind: storage.unreachable
  general: true
  says: A storage could not be activated because its mount point is unusable, as that of a hung or stale share is.
  program: [pvestatd]
  match: '^mkdir (?P<dir>/mnt/pve/(?P<storage>[A-Za-z][\w.-]*)[^:]*): (?:File exists|Input/output error|Host is down) at /usr/share/perl5/PVE/Storage/'
  versions: PVE 5-8
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm (activate_storage)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: mkdir /mnt/pve/nas1: File exists at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.'
      fields: {dir: '/mnt/pve/nas1', storage: 'nas1'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: mkdir /mnt/pve/nas1/images: Permission denied at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.'
- id: st-directory-io-error
  kind: storage.unreachable
  general: true
  says: A directory storage could not be activated because its file system returns I/O errors.
  program: [pvestatd]
  match: '^mkdir (?P<dir>/[^:]+): Input/output error at /usr/share/perl5/PVE/Storage/'
  versions: PVE 5-8
  source: 'proxmox/pve-storage:src/PVE/Storage/Plugin.pm (activate_storage)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[2061]: mkdir /mnt/ssd/images: Input/output error at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.'
      fields: {dir: '/mnt/ssd/images'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[2061]: mkdir /mnt/ssd/images: Permission denied at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.'
