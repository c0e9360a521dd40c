# Everyday messages about disks, file systems, ZFS, LVM, network storage and Ceph.

- id: routine.smart-temperature
  program: smartd
  match: '^Device: .*, SMART (?:Usage|Prefailure) Attribute: \d+ (?:Airflow_)?Temperature_\w+ changed from .*'
  says: The temperature attribute of a disk changed. The numbers are normalized values, which on many disks are not degrees.
  source: smartmontools, smartd.cpp
  samples: ['smartd[760]: Device: /dev/sdc [SAT], SMART Usage Attribute: 190 Airflow_Temperature_Cel changed from 64 to 63']
  not: ['smartd[760]: Device: /dev/sdc [SAT], Temperature 61 Celsius reached critical limit of 60 Celsius (Min/Max 30/61)']

- id: routine.smart-attribute
  program: smartd
  match: '^Device: .*, SMART (?:Usage|Prefailure) Attribute: \d+ \S+ changed from '
  unless: 'Realloc|Uncorr|Pending|Spin_Retry|End-to-End|Bad_Bl|Fail_C|Helium'
  says: The normalized value of a SMART attribute changed. "Prefailure" is the type of the attribute and not a prediction.
  when: Small changes in both directions are normal, especially in error rates. Check the disk if a value keeps falling toward its threshold.
  diagnose: [smart]
  source: smartmontools, smartd.cpp
  samples: ['smartd[760]: Device: /dev/sdc [SAT], SMART Prefailure Attribute: 1 Raw_Read_Error_Rate changed from 79 to 80']
  not: ['smartd[760]: Device: /dev/sdc [SAT], SMART Prefailure Attribute: 5 Reallocated_Sector_Ct changed from 100 to 92']

- id: routine.smart-start
  program: smartd
  match:
    - '^Copyright \(C\) [\d-]+, Bruce Allen'
    - '^Opened configuration file '
    - '^Drive: DEVICESCAN, implied '
    - '^Configuration file \S+ (?:was )?parsed'
    - '^Device: [^,]+, (?:opened$|type changed from |state (?:read from|written to) |is SMART capable\. Adding to|(?:not )?found in smartd database)'
    - '^Device: [^,]+, [^,]+, S/N:.*'
    - '^Device: [^,]+, \[[^\]]+\], lu id: .*'
    - '^Device: [^,]+, can''t monitor \S+ count - no Attribute \d+'
    - '^Monitoring \d+ ATA/SATA, \d+ SCSI/SAS and \d+ NVMe devices'
    - '^smartd is exiting \(exit status 0\)'
  says: The SMART monitoring started or stopped, and listed the disks and the attributes that it can monitor.
  source: smartmontools, smartd.cpp
  samples: ['smartd[760]: Device: /dev/sdd [SAT], can''t monitor Offline_Uncorrectable count - no Attribute 198', 'smartd[760]: Device: /dev/sdd [SAT], not found in smartd database 7.3/5319.']

- id: routine.smart-self-test
  program: smartd
  match:
    - '^Device: [^,]+, (?:starting scheduled [\w ]+ Self-Test|self-test in progress, \d+% remaining|previous self-test completed without error)'
    - '^Device: [^,]+, is in (?:STANDBY|SLEEP|IDLE)\w* mode, suspending checks'
    - '^Device: [^,]+, is back in ACTIVE or IDLE mode, resuming checks'
    - '^Device: [^,]+, CHECK POWER STATUS spins up disk'
  says: A disk ran a self-test without errors so far, or changed its power mode.
  source: smartmontools, smartd.cpp
  samples: ['smartd[760]: Device: /dev/sdc [SAT], previous self-test completed without error']
  not: ['smartd[760]: Device: /dev/sdc [SAT], previous self-test completed with error (read test element)']

- id: routine.nvme-error-log
  program: smartd
  match: '^Device: /dev/nvme\S+, (?:number of Error Log entries increased from|NVMe error count increased from \d+ to \d+ \(0 new).*'
  says: The error log of an NVMe drive has new entries. Many drives add one at every boot for a command that they do not support.
  when: It is harmless if the count rises only at boot and the drive reports no media errors.
  diagnose: [smart, kernel-log]
  source: smartmontools, smartd.cpp
  samples: ['smartd[760]: Device: /dev/nvme1, NVMe error count increased from 40 to 42 (0 new, 2 ignored, 0 unknown)']

- id: routine.zed-status
  program: zed
  match:
    - '^Processing events since eid='
    - '^eid=\d+ class=(?:config_sync|pool_import|history_event|trim_start|trim_finish|trim_resume|scrub_start|vdev_autoexpand) '
  says: The ZFS event daemon started or recorded routine work, such as an import, a trim or the start of a scrub.
  source: OpenZFS, zed
  samples: ['zed[850]: Processing events since eid=0']

- id: routine.zfs-nothing-to-import
  program: [zpool, zvol_wait]
  match: ['^no pools available to import$', '^No zvols found, nothing to do', '^Testing \d+ zvol links', '^All zvol links are now present']
  says: At boot, the node searched for ZFS pools and volumes that were not yet active.
  when: It is harmless if the node has no ZFS pools, or if all of them are imported.
  diagnose: [pools]
  source: OpenZFS
  samples: ['zpool[720]: no pools available to import']

- id: routine.lvm-activation
  program: [lvm, dmeventd]
  match:
    - '\d+ logical volume\(s\) in volume group "[^"]+" (?:monitored|unmonitored)$'
    - '\b[1-9]\d* logical volume\(s\) in volume group "[^"]+" now active$'
    - 'PV \S+ online, VG \S+ is complete'
    - 'VG \S+ (?:finished|run autoactivation|skip autoactivation)\.?$'
    - '^dmeventd ready for processing'
  says: LVM activated a volume group, or began or ended the monitoring of its volumes.
  source: LVM2
  samples: ['lvm[480]:   7 logical volume(s) in volume group "pve" monitored', 'dmeventd[470]: dmeventd ready for processing.']
  not: ['lvm[480]: PV /dev/sdb online, VG data incomplete (need 1).']

- id: routine.file-system-mounted
  program: kernel
  match:
    - '^EXT4-fs \(\S+\): (?:mounted filesystem|unmounting filesystem|mounting ext[23] file system using|re-mounted\. |re-mounted \S+ r/w|re-mounted \S+\.$)'
    - '^EXT4-fs \(\S+\): write access unavailable, skipping orphan cleanup'
    - '^XFS \(\S+\): (?:Mounting V\d Filesystem|Ending clean mount|Unmounting Filesystem)'
    - '^BTRFS: device (?:fsid|label) '
    - '^BTRFS info \(device \S+\): (?:first mount of|last unmount of|using |disk space caching is|has skinny extents|enabling ssd|auto enabling async)'
    - '^loop\d+: detected capacity change from '
    - '^Adding \d+k swap on '
    - 'filesystem being (?:re)?mounted at \S+ supports timestamps until 2038'
  says: A file system or swap space was mounted or unmounted. Containers and their backups do this regularly.
  source: Linux, fs
  samples: ['kernel: EXT4-fs (dm-9): write access unavailable, skipping orphan cleanup', 'kernel: loop0: detected capacity change from 0 to 16777216']
  not: ['kernel: EXT4-fs (dm-9): mounting fs with errors, running e2fsck is recommended']

- id: routine.multi-mount-wait
  program: kernel
  match: 'ext4_multi_mount_protect:\d+: MMP interval \d+ higher than expected, please wait'
  says: Before mounting a container volume, ext4 waited to verify that no other node uses it.
  when: It is harmless if the container starts within about a minute. It is expected after an unclean stop.
  diagnose: [guests]
  source: Linux, fs/ext4/mmp.c
  samples: ['kernel: EXT4-fs warning (device dm-9): ext4_multi_mount_protect:328: MMP interval 42 higher than expected, please wait.']

- id: routine.trim
  program: fstrim
  match: '^\S+: [\d.]+ \w+ \(\d+ bytes\) trimmed'
  says: The weekly trim job released the unused blocks of a file system.
  source: util-linux, fstrim
  samples: ['fstrim[9500]: /: 41.2 GiB (44238163968 bytes) trimmed on /dev/mapper/pve-root']

- id: routine.disk-detected
  program: kernel
  match:
    - '^s[dr] \d+:\d+:\d+:\d+: \[\w+\] (?:[1-9]\d* \d+-byte logical blocks|\d+-byte physical blocks|Write Protect is off|Mode Sense: |Write cache: |Attached SCSI |Preferred minimum I/O size|Optimal transfer size|supports TCG Opal|scsi3-mmc drive)'
    - '^(?:sd|sr|scsi|ses) \d+:\d+:\d+:\d+: (?:Attached (?:scsi|Enclosure) |Direct-Access |CD-ROM |Enclosure |RAID +\w|alua: (?:supports |device |transition timeout set))'
    - '^scsi host\d+: (?:ahci|ata_piix|usb-storage|uas$|Virtio SCSI HBA|Fusion MPT|Avago SAS|hpsa|smartpqi)'
    - ': (?:[SP]ATA max |ATA-\d+: |ATAPI: |DUMMY$|\d+ sectors, multi |configured for (?:UDMA/1|MWDMA)|Features: |supports DRM functions and may not be fully accessible|Enabling discard_zeroes_data|NCQ Send/Recv Log not supported)'
    - '^nvme nvme\d+: (?:\d+/\d+/\d+ default/read/poll queues|allocated \d+ MiB host memory buffer|(?:Shutdown timeout|D3 entry latency) set to |missing or invalid SUBNQN field)'
    - '^virtio_blk virtio\d+: (?:\d+/\d+/\d+ default|\[\w+\] \d+ \d+-byte)'
    - '^ahci \S+: (?:version |AHCI |flags: |\d+/\d+ ports implemented|SSS flag set)'
  unless: 'device error'
  says: The kernel detected a disk or a controller and listed its properties.
  when: It is expected at boot and when a disk or LUN is added. At any other time, it can follow a reset or a lost connection of the disk.
  diagnose: [kernel-log]
  source: Linux, drivers/scsi, ata and nvme
  samples: ['kernel: sd 3:0:0:0: [sdd] Write cache: enabled, read cache: enabled, doesn''t support DPO or FUA', 'kernel: nvme nvme1: missing or invalid SUBNQN field.']
  not: ['kernel: sd 3:0:0:0: [sdd] 0 512-byte logical blocks: (0 B/0 B)', 'kernel: sd 3:0:0:0: [sdd] Write Protect is on', 'kernel: scsi host6: uas_eh_device_reset_handler FAILED', 'kernel: ata2.00: configured for UDMA/133 (device error ignored)']

- id: routine.disk-feature-missing
  program: kernel
  match:
    - '\[sd\w+\] (?:No Caching mode page found|Assuming drive cache: write through|Asking for cache data failed)'
    - '^nvme nvme\d+: failed to set APST feature'
    - 'Read log 0x\w+ page 0x\w+ failed, Emask 0x1$'
  says: A disk did not respond to a query for an optional feature, so the kernel uses a default.
  when: It is harmless when the disk is detected, especially for USB disks and virtual media. Check the disk if I/O errors accompany it.
  diagnose: [kernel-log]
  source: Linux, drivers/scsi, ata and nvme
  samples: ['kernel: sd 8:0:0:0: [sdf] No Caching mode page found']

- id: routine.sata-port-unused
  program: kernel
  match: ': failed to resume link \(SControl 0\)'
  says: The kernel could not activate a SATA port.
  when: It is harmless at boot if no disk is connected to that port.
  diagnose: [disks]
  source: Linux, drivers/ata
  samples: ['kernel: ata6: failed to resume link (SControl 0)']

- id: routine.pnfs-pipe
  program: blkmapd
  match: '^open pipe file \S+/nfs/blocklayout failed: No such file or directory'
  says: The helper for pNFS block layouts found that this feature is not in use. Ordinary NFS mounts do not need it.
  source: nfs-utils, blkmapd
  samples: ['blkmapd[880]: open pipe file /run/rpc_pipefs/nfs/blocklayout failed: No such file or directory']

- id: routine.nfs-client-start
  program: [rpc.statd, sm-notify, kernel]
  match:
    - '^Flags: TI-RPC'
    - '^Failed to read /var/lib/nfs/state: Success'
    - '^Initializing NSM state'
    - '^RPC: Registered '
    - '^NFS: Registering the id_resolver key type'
    - '^nfs4\w*filelayout_init: '
    - '^(?:FS-Cache: (?:Loaded|Netfs )|netfs: FS-Cache loaded)'
  says: The NFS client started, as it does at boot or before the first mount.
  source: nfs-utils and Linux
  samples: ['rpc.statd[2100]: Failed to read /var/lib/nfs/state: Success']

- id: routine.smb-mount
  program: kernel
  match: ['^CIFS: Attempting to mount ', 'No dialect specified on mount\. Default has changed.*', '^CIFS: enabling force[ug]id mount option']
  says: The node began to mount an SMB share. The line does not show the result.
  when: One line for each mount is normal. If it repeats every 10 seconds, the mount is failing.
  diagnose: [storages]
  source: Linux, fs/smb/client
  samples: ['kernel: CIFS: Attempting to mount //192.0.2.40/backup']

- id: routine.iscsi-start
  program: [iscsid, iscsiadm, kernel]
  match:
    - 'iSCSI logger with pid=\d+ started'
    - '^Login to \[iface: .*\] successful\.'
    - '^Loading iSCSI transport class'
    - '^iscsi: registered transport'
  says: The iSCSI initiator started or logged in to a target.
  source: open-iscsi
  samples: ['iscsid[990]: iSCSI logger with pid=991 started!']

- id: routine.multipath-new-path
  program: multipathd
  match: ['failed to get (?:udev|sysfs|sgio) uid', 'spurious uevent, path already in pathvec']
  says: The multipathd daemon could not yet identify a new block device, or was notified of it twice.
  when: It is harmless for local disks, and for SAN paths that appear in their map afterward.
  diagnose: [paths]
  source: multipath-tools
  samples: ['multipathd[600]: sdk: failed to get udev uid: No data available']

- id: routine.ceph-log-rotation
  program: [ceph-osd, ceph-mon, ceph-mgr, ceph-mds, radosgw]
  match: 'received +signal: Hangup from .*'
  says: The daily log rotation asked a Ceph daemon to reopen its log. The daemon keeps running.
  source: Ceph, signal_handler.cc
  samples: ['ceph-osd[2210]: 2026-03-14T00:00:04.120+0000 7f3a5e7fc6c0 -1 received  signal: Hangup from killall -q -1 ceph-mon ceph-mgr ceph-mds ceph-osd (PID: 8210) UID: 0']
  not: ['ceph-osd[2210]: 2026-03-14T00:00:04.120+0000 7f3a5e7fc6c0 -1 received  signal: Terminated from /sbin/init (PID: 1) UID: 0']

- id: routine.ceph-start
  program: [ceph-osd, ceph-mon, ceph-mgr, ceph-mds]
  match:
    - 'mgr\[py\] Module \w+ has missing NOTIFY_TYPES member'
    - 'set_numa_affinity unable to identify public interface .*'
    - 'log_to_monitors (?:true|\{default=true\})'
    - 'Falling back to public interface'
  says: A Ceph daemon logged a notice about an optional feature while it started.
  source: Ceph
  samples: ['ceph-mgr[2100]: 2026-03-14T02:00:04.120+0000 7f3a5e7fc6c0 -1 mgr[py] Module status has missing NOTIFY_TYPES member']

- id: routine.ceph-status
  match:
    - 'cluster \[DBG\] (?:pgmap v\d+: \d+ pgs: (?:\d+ active\+clean(?:\+scrubbing(?:\+deep)?|\+snaptrim(?:_wait)?)?[,;] )+\d[\d.]* \w+ data.*)'
    - '\b\d+\.[0-9a-f]+ (?:deep-)?scrub (?:starts|ok)$'
    - '\boverall HEALTH_OK$'
  says: Ceph reported that it is healthy or that all placement groups are clean, or a scrub began or found no errors.
  source: Ceph, cluster log
  samples: ['ceph-osd[2210]: log_channel(cluster) log [DBG] : 2.1f deep-scrub ok']
  not: ['ceph-mgr[2100]: cluster [DBG] pgmap v91: 33 pgs: 30 active+clean, 3 active+undersized; 12 GiB data']

- id: routine.ceph-crash-uploader
  program: ceph-crash
  match:
    - '^INFO:ceph-crash:(?:monitoring path|pinging cluster).*'
    - 'unable to find a keyring on /etc/pve/priv/ceph\.client\.\S+: \(13\) Permission denied'
  says: The service that uploads Ceph crash reports started, or tried a keyring that it may not read.
  when: Storage is not affected. It is harmless unless it repeats, which means that a crash report is waiting for its upload.
  diagnose: [ceph]
  source: Ceph, ceph-crash
  samples:
    - 'ceph-crash[780]: INFO:ceph-crash:monitoring path /var/lib/ceph/crash, delay 600s'
    - 'ceph-crash[780]: auth: unable to find a keyring on /etc/pve/priv/ceph.client.crash.keyring: (13) Permission denied'

- id: routine.ceph-client
  program: kernel
  match: ['^libceph: (?:loaded |client\d+ fsid )', '^(?:ceph|rbd): loaded \(', '^rbd: rbd\d+: capacity \d+ features ']
  says: The kernel client connected to Ceph or mapped an RBD image, as it does when a container starts.
  source: Linux, net/ceph
  samples: ['kernel: rbd: rbd2: capacity 8589934592 features 0x3d']

- id: routine.guest-partition-table
  program: kernel
  match:
    - '^GPT: ?(?:Primary header thinks Alt\. header is not at the end|Alternate GPT header not at the end|Use GNU Parted to correct GPT errors)'
    - '^Alternate GPT is invalid, using primary GPT'
  says: The backup copy of a partition table is not at the end of its disk. This follows when a disk is enlarged or an image is written to a larger one.
  when: It is harmless if the disk belongs to a guest and was enlarged or imported. Otherwise, check the partition table of that disk.
  diagnose: [disks]
  source: Linux, block/partitions/efi.c
  samples: ['kernel: GPT:Primary header thinks Alt. header is not at the end of the disk.']

- id: routine.disk-notice
  program: kernel
  match:
    - '^nvme nvme\d+: using unchecked data buffer'
    - '^block nvme\w+: No UUID available providing old NGUID'
    - ': ACPI cmd \S+?(?: ?\([A-Z ]+\))? (?:filtered out|succeeded)$'
    - '^ahci \S+: port does not support device sleep'
    - '^device-mapper: thin: Data device \(\S+\) (?:discard unsupported|max discard sectors smaller than a block): Disabling discard passdown'
    - '^mpt[23]sas_cm\d+: overriding NVDATA EEDPTagMode setting'
  says: The kernel noted that a disk or controller lacks an optional feature, or that it skipped an optional command.
  source: Linux, drivers/ata, nvme and md
  samples: ['kernel: ata2.00: ACPI cmd f5/00:00:00:00:00:00(SECURITY FREEZE LOCK) filtered out', 'kernel: nvme nvme1: using unchecked data buffer']

- id: routine.smart-degrees
  program: smartd
  match: '^Device: [^,]+, (?:Temperature changed [+-]\d+ Celsius to|initial Temperature is) \d+ Celsius'
  says: The SMART monitoring reported the temperature of a disk.
  when: It is harmless if the temperature is within the range of the drive, usually up to 55 °C for hard disks and 70 °C for SSDs.
  source: smartmontools, smartd.cpp
  samples: ['smartd[760]: Device: /dev/sdc [SAT], Temperature changed +3 Celsius to 41 Celsius (Min/Max 29/44)']
