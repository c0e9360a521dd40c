# Kernel messages about disks, controllers and file systems in Proxmox VE 5 to 9.
- id: ext4.recovery
  kind: filesystem_recovery
  says: An ext4 file system was not unmounted cleanly, so the kernel is recovering it from its journal.
  program: [kernel]
  match: 'EXT4-fs \((?P<dev>[^)]+)\): (?:recovery complete|INFO: recovery required on readonly filesystem|write access will be enabled during recovery|orphan cleanup on readonly fs|(?P<n>\d+) orphan inodes? deleted)'
  versions: all
  source: 'torvalds/linux:fs/ext4/super.c, orphan.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-1): recovery complete'
      fields:
        dev: 'dm-1'
  not:
    - 'Mar 14 02:14:07 alpha kernel: EXT4-fs (dm-1): Remounting filesystem read-only'
- id: xfs.recovery
  kind: filesystem_recovery
  says: An XFS file system was not unmounted cleanly, so the kernel is recovering it from its log.
  program: [kernel]
  match: 'XFS \((?P<dev>[^)]+)\): (?:Starting recovery|Ending recovery)'
  versions: all
  source: 'torvalds/linux:fs/xfs/xfs_log.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:20:42 alpha kernel: XFS (sda3): Starting recovery (logdev: internal)'
      fields:
        dev: 'sda3'
  not:
    - 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-1): recovery complete'
- id: fat.dirty
  kind: filesystem_dirty
  says: A FAT file system, usually the EFI system partition, was not unmounted cleanly. This may date from any earlier boot.
  program: [kernel]
  match: 'FAT-fs \((?P<dev>[^)]+)\): Volume was not properly unmounted'
  versions: all
  source: 'torvalds/linux:fs/fat/inode.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:20:44 alpha kernel: FAT-fs (sda2): Volume was not properly unmounted. Some data may be corrupt. Please run fsck.'
      fields:
        dev: 'sda2'
  not:
    - 'Mar 14 02:14:07 alpha kernel: WARNING: Pool ''rpool'' has encountered an uncorrectable I/O failure and has been suspended.'
- id: fsck.recovering
  kind: filesystem_recovery
  says: The file system check (fsck) is recovering a file system that was not unmounted cleanly.
  program: [systemd-fsck]
  match: '^(?P<dev>\S+): (?:recovering journal|Clearing orphaned inode.*)'
  versions: all
  source: e2fsprogs fsck.ext4 output through systemd-fsck
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha systemd-fsck[388]: /dev/mapper/pve-root: recovering journal'
      fields:
        dev: '/dev/mapper/pve-root'
  not:
    - 'Mar 14 02:20:42 alpha systemd-fsck[388]: /dev/mapper/pve-root: clean, 61234/1048576 files, 812345/4194304 blocks'
- id: fsck.dirty
  kind: filesystem_recovery
  says: The file system check (fsck) found the dirty bit set on a FAT file system, which means that it was not unmounted cleanly.
  program: [systemd-fsck]
  match: 'Dirty bit is set\. Fs was not properly unmounted'
  versions: all
  source: 'dosfstools:src/boot.c (check_boot)'
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha systemd-fsck[388]: Dirty bit is set. Fs was not properly unmounted and some data may be corrupt.'
      fields: {}
  not:
    - 'Mar 14 02:20:42 alpha systemd-fsck[388]: /dev/sda2: 5 files, 86/261628 clusters'
- id: fsck.clean
  kind: filesystem_clean
  timeline: true
  says: The file system check (fsck) reported a file system as clean.
  program: [systemd-fsck]
  match: '^(?P<dev>\S+): clean, (?P<files>\d+/\d+) files'
  versions: all
  source: e2fsprogs fsck.ext4 output through systemd-fsck
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha systemd-fsck[388]: /dev/mapper/pve-root: clean, 61234/1048576 files, 812345/4194304 blocks'
      fields:
        dev: '/dev/mapper/pve-root'
        files: '61234/1048576'
  not:
    - 'Mar 14 02:20:42 alpha systemd-fsck[388]: /dev/mapper/pve-root: recovering journal'
- id: ext4.mounted
  kind: filesystem.mounted
  routine: true
  says: An ext4 file system was mounted, remounted or unmounted. Containers do this at each start and stop.
  program: [kernel]
  match: 'EXT4-fs \((?P<dev>[^)]+)\): (?P<what>mounted filesystem|unmounting filesystem|re-mounted)(?: (?P<uuid>[0-9a-f-]{36}))?(?: r/w| with |\.)'
  versions: all
  source: 'torvalds/linux:fs/ext4/super.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-8): mounted filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd r/w with ordered data mode. Quota mode: none.'
      fields:
        dev: 'dm-8'
        what: 'mounted filesystem'
        uuid: '0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd'
  not:
    - 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-10): mounted filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd ro without journal. Quota mode: none.'
- id: xfs.mounted
  kind: filesystem.mounted
  routine: true
  says: An XFS file system was mounted or unmounted.
  program: [kernel]
  match: 'XFS \((?P<dev>[^)]+)\): (?P<what>Mounting V\d Filesystem|Ending clean mount|Unmounting Filesystem)(?: (?P<uuid>[0-9a-f-]{36}))?'
  versions: all
  source: 'torvalds/linux:fs/xfs/xfs_log.c, xfs_super.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha kernel: XFS (sdb1): Ending clean mount'
      fields:
        dev: 'sdb1'
        what: 'Ending clean mount'
  not:
    - 'Mar 14 02:20:42 alpha kernel: XFS (sdb1): log mount failed'
- id: thin-needs-check
  kind: storage.thin_damaged
  says: A thin pool stays read-only until its metadata has been checked and repaired.
  program: [kernel]
  match: 'device-mapper: thin: (?P<dev>\d+:\d+): unable to switch pool to write mode until repaired'
  versions: all
  source: 'torvalds/linux:drivers/md/dm-thin.c (set_pool_mode)'
  severity: err
  samples:
    - line: 'Mar 14 02:20:42 alpha kernel: device-mapper: thin: 253:4: unable to switch pool to write mode until repaired.'
      fields:
        dev: '253:4'
  not:
    - 'Mar 14 02:20:42 alpha kernel: device-mapper: thin: 253:4: switching pool to write mode'
- id: thin-unmonitored
  kind: storage.thin_unmonitored
  routine: true
  says: LVM stopped monitoring a thin pool, as it does whenever it deactivates or changes the pool.
  program: [dmeventd, lvm]
  match: '^No longer monitoring thin pool (?P<pool>\S+)\.$'
  versions: all
  source: 'lvmteam/lvm2:daemons/dmeventd/plugins/thin/dmeventd_thin.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha dmeventd[470]: No longer monitoring thin pool pve-data-tpool.'
      fields:
        pool: 'pve-data-tpool'
  not:
    - 'Mar 14 02:20:42 alpha dmeventd[470]: Monitoring thin pool pve-data-tpool.'
- id: thin-monitored
  kind: storage.thin_active
  routine: true
  says: LVM began to monitor a thin pool, as it does whenever it activates or changes the pool.
  program: [dmeventd, lvm]
  match: '^Monitoring thin pool (?P<pool>\S+)\.$'
  versions: all
  source: 'lvmteam/lvm2:daemons/dmeventd/plugins/thin/dmeventd_thin.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:42 alpha dmeventd[470]: Monitoring thin pool pve-data-tpool.'
      fields:
        pool: 'pve-data-tpool'
  not:
    - 'Mar 14 02:20:42 alpha dmeventd[470]: No longer monitoring thin pool pve-data-tpool.'
- id: zfs.suspended
  kind: zfs_pool_suspended
  says: A ZFS pool was suspended after an uncorrectable I/O failure. All I/O to the pool is blocked.
  program: [kernel]
  match: 'WARNING: Pool ''(?P<pool>[^'']+)'' has encountered an uncorrectable I/O failure and has been suspended\.'
  versions: all
  source: 'openzfs/zfs:module/zfs/zio.c (zio_suspend)'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: WARNING: Pool ''rpool'' has encountered an uncorrectable I/O failure and has been suspended.'
      fields:
        pool: 'rpool'
  not:
    - 'Mar  4 02:14:31 alpha kernel: WARNING: MMP writes to pool ''tank'' have not succeeded in over 60004 ms; suspending pool. Hrtime 190022'
- id: zfs.panic
  kind: zfs_panic
  says: ZFS panicked after an internal error. I/O to the affected pool may hang.
  program: [kernel]
  match: 'PANIC(?: at (?P<file>\S+?):(?P<line>\d+):(?P<func>\w+)\(\)|: (?P<msg>.+))'
  versions: all
  source: 'openzfs/zfs:module/os/linux/spl/spl-err.c (spl_panic)'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: PANIC at zio.c:341:zio_data_buf_alloc()'
      fields:
        file: 'zio.c'
        line: '341'
        func: 'zio_data_buf_alloc'
  not:
    - 'Mar  4 02:14:31 alpha kernel: neighbour: arp_cache: neighbor table overflow!'
- id: kernel.remount_ro
  kind: filesystem_readonly
  says: An ext4 file system was remounted read-only after an error. Any logs stored on it end at this point.
  program: [kernel]
  match: 'EXT4-fs \((?P<dev>[^)]+)\): Remounting filesystem read-only'
  versions: all
  source: 'torvalds/linux:fs/ext4/super.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: EXT4-fs (dm-1): Remounting filesystem read-only'
      fields:
        dev: 'dm-1'
  not:
    - 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-1): recovery complete'
- id: buffer-io-error
  kind: storage.disk_error
  says: The kernel could not read or write a block on a device.
  program: [kernel]
  match: 'Buffer I/O error on dev(?:ice)? (?P<dev>[^,\s]+), logical block (?P<block>\d+)'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:fs/buffer.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: Buffer I/O error on dev dm-7, logical block 31457264, async page read'
      fields:
        dev: 'dm-7'
        block: '31457264'
  not:
    - 'Mar 14 02:14:07 alpha kernel: I/O error, dev sda, sector 123456789 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2'
- id: nvme-timeout
  kind: storage.disk_timeout
  says: An I/O request to an NVMe drive timed out.
  program: [kernel]
  match: 'nvme (?P<dev>nvme\d+)?:? ?I/O (?:tag )?(?P<tag>\d+) (?:\([0-9a-f]{4}\) )?(?:opcode 0x[0-9a-f]+ )?(?:\([^)]+\) )?QID (?P<qid>\d+) timeout, (?P<what>.+)'
  versions: '''tag'' form in newer kernels (about 6.x)'
  source: 'torvalds/linux:drivers/nvme/host/pci.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme0: I/O tag 214 (60d6) QID 5 timeout, aborting req_op:READ(0) size:4096'
      fields:
        dev: 'nvme0'
        tag: '214'
        qid: '5'
        what: 'aborting req_op:READ(0) size:4096'
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme0: I/O tag 9 (a009) opcode 0x2 (I/O Cmd) QID 6 timeout, reset controller'
      fields:
        dev: 'nvme0'
        tag: '9'
        qid: '6'
        what: 'reset controller'
  not:
    - 'Mar  4 02:14:31 alpha kernel: bnxt_en 0000:81:00.0 enp129s0f0np0: TX timeout detected, starting reset task!'
- id: nvme-down
  kind: storage.disk_lost
  says: The controller of an NVMe drive stopped responding, and the kernel is resetting it.
  program: [kernel]
  match: 'nvme (?P<dev>nvme\d+): controller is down; will reset: CSTS=(?P<csts>0x[0-9a-f]+)'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/nvme/host/pci.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme0: controller is down; will reset: CSTS=0xffffffff, PCI_STATUS=0x10'
      fields:
        dev: 'nvme0'
        csts: '0xffffffff'
  not:
    - 'Mar 14 02:14:07 alpha kernel: BUG: kernel NULL pointer dereference, address: 0000000000000010'
- id: ata-error
  kind: storage.disk_error
  says: The kernel reported an error on a SATA disk or its link.
  program: [kernel]
  match: '(?P<port>ata\d+(?:\.\d\d)?): (?P<what>exception Emask 0x[0-9a-f]+|hard resetting link|failed command: .+|SATA link down|disabled|COMRESET failed)'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/ata/libata-eh.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: ata3.00: exception Emask 0x0 SAct 0x0 SErr 0x0 action 0x6 frozen'
      fields:
        port: 'ata3.00'
        what: 'exception Emask 0x0'
  not:
    - 'Mar 14 02:14:07 alpha kernel: Kernel panic - not syncing: Fatal exception in interrupt'
- id: scsi-offline
  kind: storage.disk_lost
  says: The kernel took a disk or LUN offline.
  program: [kernel]
  match: '(?:sd |scsi)(?P<addr>\d+:\d+:\d+:\d+|\d+ \([\d:]+\)): (?:\[(?P<dev>\w+)\] )?(?P<what>rejecting I/O to offline device|Device offlined - not ready after error recovery)'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/scsi/scsi_lib.c, scsi_error.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sd 4:0:0:1: rejecting I/O to offline device'
      fields:
        addr: '4:0:0:1'
        what: 'rejecting I/O to offline device'
    - line: 'Mar  4 02:14:31 alpha kernel: scsi2 (0:1): rejecting I/O to offline device'
      fields:
        addr: '2 (0:1)'
        what: 'rejecting I/O to offline device'
  not:
    - 'Mar 14 02:20:42 alpha kernel: XFS (sda3): Starting recovery (logdev: internal)'
- id: ext4-journal
  kind: storage.fs_error
  says: The journal of an ext4 file system was aborted, so the file system no longer accepts writes.
  program: [kernel]
  match: 'EXT4-fs error \(device (?P<dev>[^)]+)\): ext4_journal_check_start:(?P<line>\d+): (?:comm [^:]+: )?Detected aborted journal'
  storm: true
  versions: all PVE kernels
  source: 'torvalds/linux:fs/ext4/ext4_jbd2.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: EXT4-fs error (device dm-1): ext4_journal_check_start:83: comm journalctl: Detected aborted journal'
      fields:
        dev: 'dm-1'
        line: '83'
  not:
    - 'Mar  4 02:14:31 alpha kernel: EXT4-fs error (device dm-1): ext4_find_entry:1682: inode #131074: comm pvestatd: reading directory lblock 0'
- id: ext4-error
  kind: storage.fs_error
  says: An ext4 file system reported an error. Either the file system is corrupted or its disk is unavailable.
  program: [kernel]
  match: 'EXT4-fs error \(device (?P<dev>[^)]+)\)(?: in)?:? (?P<detail>.+)'
  versions: all PVE kernels
  source: 'torvalds/linux:fs/ext4/super.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: EXT4-fs error (device dm-1): ext4_find_entry:1682: inode #131074: comm pvestatd: reading directory lblock 0'
      fields:
        dev: 'dm-1'
        detail: 'ext4_find_entry:1682: inode #131074: comm pvestatd: reading directory lblock 0'
  not:
    - 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-1): recovery complete'
- id: hung-task-mutex
  kind: kernel.hung_task
  says: The kernel identified the lock that a hung task is waiting for.
  program: [kernel]
  match: 'INFO: task (?P<task>.+):(?P<pid>\d+) is blocked on (?:a|an) (?P<what>mutex|semaphore|rw-semaphore)(?:,| ).*'
  versions: kernel 6.16 and later (approximately)
  source: 'torvalds/linux:kernel/hung_task.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: INFO: task kvm:40211 is blocked on a mutex likely owned by task txg_sync:911.'
      fields:
        task: 'kvm'
        pid: '40211'
        what: 'mutex'
  not:
    - 'Mar 14 02:14:07 alpha kernel: INFO: task pmxcfs:1411 blocked for more than 120 seconds.'
- id: hung-task-suppressed
  kind: kernel.hung_task_limit
  timeline: true
  says: The kernel reached its limit for hung task warnings and will not log any more of them.
  program: [kernel]
  match: 'Future hung task reports are suppressed'
  versions: newer kernels
  source: 'torvalds/linux:kernel/hung_task.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: Future hung task reports are suppressed, see sysctl kernel.hung_task_warnings'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: INFO: task kvm:40211 is blocked on a mutex likely owned by task txg_sync:911.'
- id: smartd-sectors
  kind: disk.health_warning
  says: SMART monitoring found unreadable sectors on a disk.
  program: [smartd]
  match: 'Device: (?P<dev>/dev/[^\s,]+)(?: \[[^\]]+\])?(?: \[[^\]]+\])?, (?P<count>\d+) (?P<what>Currently unreadable \(pending\)|Offline uncorrectable) sectors'
  versions: all
  source: 'smartmontools:smartd.cpp'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], 24 Currently unreadable (pending) sectors'
      fields:
        dev: '/dev/sdf'
        count: '24'
        what: 'Currently unreadable (pending)'
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], 3 Offline uncorrectable sectors (changed +1)'
      fields:
        dev: '/dev/sdf'
        count: '3'
        what: 'Offline uncorrectable'
  not:
    - 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], SMART Usage Attribute: 194 Temperature_Celsius changed from 112 to 109'
- id: smartd-failing
  kind: disk.health_warning
  says: The SMART data of a disk indicates that the disk is failing or worn out.
  program: [smartd]
  match: 'Device: (?P<dev>/dev/[^\s,]+)(?: \[[^\]]+\])?(?: \[[^\]]+\])?, (?P<what>FAILED SMART self-check|SMART Failure: .+|Failed SMART usage Attribute: \d+ \S+|Critical Warning \(0x[0-9a-f]{2}\): .+|Self-Test Log error count increased from \d+ to \d+|ATA error count increased from \d+ to \d+)'
  versions: all
  source: 'smartmontools:smartd.cpp'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], FAILED SMART self-check. BACK UP DATA NOW!'
      fields:
        dev: '/dev/sdf'
        what: 'FAILED SMART self-check'
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/nvme2, Critical Warning (0x04): Reliability'
      fields:
        dev: '/dev/nvme2'
        what: 'Critical Warning (0x04): Reliability'
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], Self-Test Log error count increased from 0 to 1'
      fields:
        dev: '/dev/sdf'
        what: 'Self-Test Log error count increased from 0 to 1'
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], Failed SMART usage Attribute: 5 Reallocated_Sector_Ct.'
      fields:
        dev: '/dev/sdf'
        what: 'Failed SMART usage Attribute: 5 Reallocated_Sector_Ct.'
  not:
    - 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], previous self-test completed without error'
    - 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/nvme2, NVMe error count increased from 4 to 5 (0 new, 1 ignored, 0 unknown)'
- id: smartd-silent
  kind: disk.health_warning
  says: The smartd service could not read the SMART data of a disk.
  program: [smartd]
  match: 'Device: (?P<dev>/dev/[^\s,]+)(?: \[[^\]]+\])?(?: \[[^\]]+\])?, (?P<what>unable to open (?:ATA|SCSI|NVMe) device|not capable of SMART self-check|failed to read (?:SMART|NVMe SMART/Health) (?:Attribute Data|Information))'
  versions: all
  source: 'smartmontools:smartd.cpp'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], unable to open ATA device'
      fields:
        dev: '/dev/sdf'
        what: 'unable to open ATA device'
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], failed to read SMART Attribute Data'
      fields:
        dev: '/dev/sdf'
        what: 'failed to read SMART Attribute Data'
  not:
    - 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], is SMART capable. Adding to "monitor" list.'
- id: smartd-hot
  kind: disk.health_warning
  says: The temperature of a disk reached the critical limit.
  program: [smartd]
  match: 'Device: (?P<dev>/dev/[^\s,]+)(?: \[[^\]]+\])?(?: \[[^\]]+\])?, (?P<what>Temperature (?P<degrees>\d+) Celsius reached critical limit of \d+ Celsius)'
  versions: all
  source: 'smartmontools:smartd.cpp'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], Temperature 63 Celsius reached critical limit of 60 Celsius (Min/Max 24/63)'
      fields:
        dev: '/dev/sdf'
        what: 'Temperature 63 Celsius reached critical limit of 60 Celsius'
        degrees: '63'
  not:
    - 'Mar  4 02:14:31 alpha smartd[912]: Device: /dev/sdf [SAT], initial Temperature is 33 Celsius (Min/Max 24/41)'
- id: nvme-given-up
  kind: storage.disk_lost
  says: The kernel disabled an NVMe drive that did not become ready after a reset.
  program: [kernel]
  match: 'nvme (?P<dev>nvme\d+): (?P<what>Device not ready; aborting (?:reset|initialisation)|Disabling device after reset failure|Removing after probe failure)'
  versions: all
  source: 'torvalds/linux:drivers/nvme/host/core.c, pci.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme1: Device not ready; aborting reset, CSTS=0x1'
      fields:
        dev: 'nvme1'
        what: 'Device not ready; aborting reset'
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme1: Disabling device after reset failure: -19'
      fields:
        dev: 'nvme1'
        what: 'Disabling device after reset failure'
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme1: Removing after probe failure status: -19'
      fields:
        dev: 'nvme1'
        what: 'Removing after probe failure'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nvme nvme1: 8/0/0 default/read/poll queues'
- id: nvme-command-failed
  kind: storage.disk_error
  says: An I/O command failed on an NVMe drive.
  program: [kernel]
  match: '(?P<dev>nvme\d+(?:c\d+)?n\d+): (?P<op>Read|Write|Flush|Write Zeroes|Dataset Management)\(0x[0-9a-f]+\) @ LBA (?P<sector>\d+), \d+ blocks, (?P<what>.+?) \(sct 0x'
  versions: 'kernel >= 5.18'
  source: 'torvalds/linux:drivers/nvme/host/core.c (nvme_log_error)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nvme1n1: Read(0x2) @ LBA 777216, 8 blocks, Unrecovered Read Error (sct 0x2 / sc 0x81) DNR'
      fields:
        dev: 'nvme1n1'
        op: 'Read'
        sector: '777216'
        what: 'Unrecovered Read Error'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nvme nvme1: 8/0/0 default/read/poll queues'
- id: scsi-sense
  kind: storage.disk_error
  says: A disk reported a hardware error or a bad sector.
  program: [kernel]
  match: 'sd (?P<addr>\d+:\d+:\d+:\d+): \[(?P<dev>\w+)\] (?:tag#\d+ )?(?P<what>Sense Key : (?:Hardware|Medium) Error|Add\. Sense: (?:Unrecovered read error|Write error|Peripheral device write fault|Internal target failure|Logical unit failure|Logical unit communication failure|Failure prediction threshold exceeded|Data phase CRC error))'
  versions: all
  source: 'torvalds/linux:drivers/scsi/constants.c, scsi_logging.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 Sense Key : Hardware Error [current]'
      fields:
        addr: '3:0:0:0'
        dev: 'sdf'
        what: 'Sense Key : Hardware Error'
    - line: 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 Add. Sense: Unrecovered read error - auto reallocate failed'
      fields:
        addr: '3:0:0:0'
        dev: 'sdf'
        what: 'Add. Sense: Unrecovered read error'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 Sense Key : Illegal Request [current]'
    - 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] Attached SCSI disk'
- id: scsi-vanished
  kind: storage.disk_lost
  says: A disk became unavailable before its write cache could be flushed.
  program: [kernel]
  match: 'sd (?P<addr>\d+:\d+:\d+:\d+): \[(?P<dev>\w+)\] (?P<what>Synchronize Cache\(\d+\) failed: Result: hostbyte=(?:DID_BAD_TARGET|DID_NO_CONNECT|DID_ERROR))'
  versions: all
  source: 'torvalds/linux:drivers/scsi/sd.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK'
      fields:
        addr: '3:0:0:0'
        dev: 'sdf'
        what: 'Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] Synchronizing SCSI cache'
- id: scsi-timeout
  kind: storage.disk_timeout
  says: A command to a disk timed out.
  program: [kernel]
  match: '(?:sd (?P<addr>\d+:\d+:\d+:\d+): (?:\[(?P<dev>\w+)\] )?(?:tag#\d+ )?(?P<what>timing out command, waited \d+s|attempting task abort|task abort: FAILED)|(?P<controller>mpt[23]sas(?:_cm)?\d+): (?P<asked>attempting (?:task abort|(?:device|target|host) reset)))'
  versions: all
  source: 'torvalds/linux:drivers/scsi/scsi_lib.c; drivers/scsi/mpt3sas/mpt3sas_scsih.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 timing out command, waited 180s'
      fields:
        addr: '3:0:0:0'
        dev: 'sdf'
        what: 'timing out command, waited 180s'
    - line: 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: attempting task abort!scmd(0x00000000c0ffee12), outstanding for 30144 ms & timeout 30000 ms'
      fields:
        addr: '3:0:0:0'
        what: 'attempting task abort'
    - line: 'Mar  4 02:14:31 alpha kernel: mpt2sas3: attempting device reset! scmd(ffff880000c0ffee)'
      fields:
        controller: 'mpt2sas3'
        asked: 'attempting device reset'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] Attached SCSI disk'
- id: ata-fault
  kind: storage.disk_error
  says: A SATA disk reported a bad sector or a transfer error (CRC), or it failed to respond after a reset.
  program: [kernel]
  match: '(?P<port>ata\d+(?:\.\d\d)?): (?P<what>error: \{ (?:\w+ )*(?:UNC|ICRC|IDNF|AMNF) (?:\w+ )*\}|disable device|revalidation failed|failed to IDENTIFY|SRST failed|reset failed, giving up)'
  versions: all
  source: 'torvalds/linux:drivers/ata/libata-eh.c, libata-core.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: ata5.00: error: { ICRC ABRT }'
      fields:
        port: 'ata5.00'
        what: 'error: { ICRC ABRT }'
    - line: 'Mar  4 02:14:31 alpha kernel: ata5.00: error: { UNC }'
      fields:
        port: 'ata5.00'
        what: 'error: { UNC }'
    - line: 'Mar  4 02:14:31 alpha kernel: ata5.00: disable device'
      fields:
        port: 'ata5.00'
        what: 'disable device'
    - line: 'Mar  4 02:14:31 alpha kernel: ata5.00: revalidation failed (errno=-5)'
      fields:
        port: 'ata5.00'
        what: 'revalidation failed'
  not:
    - 'Mar  4 02:14:31 alpha kernel: ata5.00: configured for UDMA/133'
    - 'Mar  4 02:14:31 alpha kernel: ata5.00: status: { DRDY ERR }'
- id: scsi-command-failed
  kind: storage.disk_error
  says: A command to a disk failed on its way through the controller or the cable.
  program: [kernel]
  match: 'sd (?P<addr>\d+:\d+:\d+:\d+): \[(?P<dev>\w+)\] (?:tag#\d+ )?(?P<what>FAILED Result: hostbyte=(?:DID_(?:SOFT_ERROR|ERROR|TIME_OUT|ABORT|RESET|BUS_BUSY|PARITY|BAD_TARGET|NO_CONNECT)|DID_OK driverbyte=DRIVER_TIMEOUT)|Sense Key : Aborted Command)'
  versions: all
  source: 'torvalds/linux:drivers/scsi/scsi_logging.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 FAILED Result: hostbyte=DID_TIME_OUT driverbyte=DRIVER_OK cmd_age=30s'
      fields:
        addr: '3:0:0:0'
        dev: 'sdf'
        what: 'FAILED Result: hostbyte=DID_TIME_OUT'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 FAILED Result: hostbyte=DID_OK driverbyte=DRIVER_OK cmd_age=0s'
- id: scsi-query-command
  kind: storage.disk_query
  says: The SCSI command in the adjacent message was a query, such as one for SMART data, and no read or write.
  program: [kernel]
  match: '\[(?P<dev>sd\w+)\] (?:tag#\d+ )?CDB: (?:ATA command pass through|Log Sense|Mode Sense|Inquiry|Report supported operation codes)'
  versions: all
  source: 'torvalds/linux:drivers/scsi/scsi_logging.c, constants.c'
  severity: info
  samples:
    - line: 'Mar 14 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 CDB: ATA command pass through(16) 85 06 2c 00'
      fields: {dev: 'sdf'}
  not:
    - 'Mar 14 02:14:31 alpha kernel: sd 3:0:0:0: [sdf] tag#7 CDB: Read(10) 28 00 00 00'
- id: ext4-write-lost
  kind: storage.fs_error
  says: Data could not be written to an ext4 file system.
  program: [kernel]
  match: 'EXT4-fs (?:warning )?\((?:device )?(?P<dev>[^)]+)\): (?P<what>ext4_end_bio:\d+: I/O error|Delayed block allocation failed|failed to convert unwritten extents|I/O error while writing superblock)'
  versions: all
  source: 'torvalds/linux:fs/ext4/page-io.c, inode.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: EXT4-fs warning (device dm-9): ext4_end_bio:343: I/O error 10 writing to inode 1310 starting block 90112)'
      fields:
        dev: 'dm-9'
        what: 'ext4_end_bio:343: I/O error'
    - line: 'Mar  4 02:14:31 alpha kernel: EXT4-fs (dm-9): Delayed block allocation failed for inode 1310 at logical offset 0 with max blocks 16 with error 28'
      fields:
        dev: 'dm-9'
        what: 'Delayed block allocation failed'
  not:
    - 'Mar  4 02:14:31 alpha kernel: EXT4-fs (dm-9): mounted filesystem with ordered data mode. Quota mode: none.'
- id: ext4-errors-kept
  kind: storage.fs_unrepaired
  says: An ext4 file system has recorded errors that fsck has not yet repaired. The kernel repeats this reminder once a day.
  program: [kernel]
  match: 'EXT4-fs \((?P<dev>[^)]+)\): (?P<what>error count since last fsck: (?P<count>\d+)|warning: mounting fs with errors)'
  versions: all
  source: 'torvalds/linux:fs/ext4/super.c (print_daily_error_info)'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: EXT4-fs (dm-9): error count since last fsck: 4'
      fields:
        dev: 'dm-9'
        what: 'error count since last fsck: 4'
        count: '4'
  not:
    - 'Mar  4 02:14:31 alpha kernel: EXT4-fs (dm-9): recovery complete'
- id: jbd2-aborted
  kind: storage.fs_error
  says: The kernel could not write the journal or the journaled data of a file system.
  program: [kernel]
  match: '(?P<what>JBD2: Detected IO errors while flushing file data on|Aborting journal on device|JBD2: Error -?\d+ detected when updating journal superblock for|JBD2: I/O error (?:detected )?when updating journal superblock for) (?P<dev>[\w-]+?)-\d+(?:\.|\s|$)'
  versions: all
  source: 'torvalds/linux:fs/jbd2/commit.c, journal.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: JBD2: Detected IO errors while flushing file data on dm-9-8'
      fields:
        what: 'JBD2: Detected IO errors while flushing file data on'
        dev: 'dm-9'
    - line: 'Mar  4 02:14:31 alpha kernel: Aborting journal on device dm-9-8.'
      fields:
        what: 'Aborting journal on device'
        dev: 'dm-9'
  not:
    - 'Mar  4 02:14:31 alpha kernel: EXT4-fs (dm-9): recovery complete'
- id: xfs-error
  kind: storage.fs_error
  says: An XFS file system reported corruption or an I/O error. The file system may have been shut down as a result.
  program: [kernel]
  match: 'XFS \((?P<dev>[^)]+)\): (?P<what>log I/O error|[Mm]etadata I/O [Ee]rror|Log I/O Error|I/O Error Detected|Corruption (?:of in-memory data|detected)|Metadata (?:corruption|CRC error) detected|Filesystem has been shut down|writeback error)'
  versions: all
  source: 'torvalds/linux:fs/xfs/xfs_fsops.c, xfs_buf.c, xfs_log.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: XFS (dm-9): log I/O error -5'
      fields:
        dev: 'dm-9'
        what: 'log I/O error'
    - line: 'Mar  4 02:14:31 alpha kernel: XFS (dm-9): Filesystem has been shut down due to log error (0x2).'
      fields:
        dev: 'dm-9'
        what: 'Filesystem has been shut down'
    - line: 'Mar  4 02:14:31 alpha kernel: XFS (dm-9): metadata I/O error in "xfs_da_read_buf+0xd9/0x130" at daddr 0x9c40 len 8 error 5'
      fields:
        dev: 'dm-9'
        what: 'metadata I/O error'
    - line: 'Mar  4 02:14:31 alpha kernel: XFS (dm-9): Corruption of in-memory data (0x8) detected at xfs_trans_cancel+0x12f/0x150 [xfs] (fs/xfs/xfs_trans.c:1098).  Shutting down filesystem.'
      fields:
        dev: 'dm-9'
        what: 'Corruption of in-memory data'
  not:
    - 'Mar  4 02:14:31 alpha kernel: XFS (dm-9): Ending clean mount'
- id: btrfs-readonly
  kind: filesystem_readonly
  says: A Btrfs file system was forced read-only after an error.
  program: [kernel]
  match: 'BTRFS(?: info| warning| error)?:? \(device (?P<dev>[^\s):]+)[^)]*\): (?P<what>forced readonly)'
  versions: all
  source: 'torvalds/linux:fs/btrfs/messages.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: BTRFS info (device sdf2: state E): forced readonly'
      fields:
        dev: 'sdf2'
        what: 'forced readonly'
    - line: 'Mar  4 02:14:31 alpha kernel: BTRFS info (device sdf2 state EA): forced readonly'
      fields:
        dev: 'sdf2'
        what: 'forced readonly'
  not:
    - 'Mar  4 02:14:31 alpha kernel: BTRFS info (device sdf2): enabling ssd optimizations'
- id: btrfs-error
  kind: storage.fs_error
  says: A Btrfs file system reported an error. Either the file system is corrupted or one of its disks is failing.
  program: [kernel]
  match: 'BTRFS(?: error| critical| warning| info)?:?(?: error)? \(device (?P<dev>[^\s):]+)[^)]*\):? (?P<what>Transaction \d+ aborted|in \w+:\d+: errno=-\d+ \w[\w ]*|csum failed|checksum (?:error|verify failed)|parent transid verify failed|bad tree block|open_ctree failed|failed to read (?:chunk|tree) root|unable to fixup|corrupt leaf)'
  versions: all
  source: 'torvalds/linux:fs/btrfs/messages.c, disk-io.c, inode.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: BTRFS error (device sdf2 state A): Transaction 5120 aborted (error -5)'
      fields:
        dev: 'sdf2'
        what: 'Transaction 5120 aborted'
    - line: 'Mar  4 02:14:31 alpha kernel: BTRFS: error (device sdf2: state A) in btrfs_commit_transaction:2523: errno=-5 IO failure'
      fields:
        dev: 'sdf2'
        what: 'in btrfs_commit_transaction:2523: errno=-5 IO failure'
    - line: 'Mar  4 02:14:31 alpha kernel: BTRFS warning (device sdf2): csum failed root 5 ino 300 off 0 csum 0x0badc0de expected csum 0x600dc0de mirror 1'
      fields:
        dev: 'sdf2'
        what: 'csum failed'
  not:
    - 'Mar  4 02:14:31 alpha kernel: BTRFS info (device sdf2): using crc32c (crc32c-intel) checksum algorithm'
- id: btrfs-disk-errors
  kind: storage.fs_error
  says: Btrfs recorded I/O or corruption errors on one of its disks.
  program: [kernel]
  match: 'BTRFS error \(device (?P<dev>[^\s):]+)[^)]*\): (?P<what>bdev (?P<disk>\S+) errs: wr \d+, rd \d+, flush \d+, corrupt \d+, gen \d+)'
  versions: all
  source: 'torvalds/linux:fs/btrfs/volumes.c (btrfs_dev_stat_inc_and_print)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: BTRFS error (device sdf2): bdev /dev/sdf2 errs: wr 0, rd 3, flush 0, corrupt 0, gen 0'
      fields:
        dev: 'sdf2'
        what: 'bdev /dev/sdf2 errs: wr 0, rd 3, flush 0, corrupt 0, gen 0'
        disk: '/dev/sdf2'
  not:
    - 'Mar  4 02:14:31 alpha kernel: BTRFS info (device sdf2): bdev /dev/sdf2 errs: wr 0, rd 3, flush 0, corrupt 0, gen 0'
- id: zfs-assertion
  kind: zfs_panic
  says: An internal consistency check (assertion) failed in ZFS. Processes that access the affected pool hang from this point on.
  program: [kernel]
  match: '(?P<msg>VERIFY[3U]?S?(?:64|0|_\w+)?\(.+\) failed(?: \(.+\))?)'
  versions: all
  source: 'openzfs/zfs:include/os/linux/spl/sys/debug.h'
  severity: emerg
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: VERIFY3(0 == dmu_bonus_hold_by_dnode(dn, FTAG)) failed (0 == 5)'
      fields:
        msg: 'VERIFY3(0 == dmu_bonus_hold_by_dnode(dn, FTAG)) failed (0 == 5)'
  not:
    - 'Mar  4 02:14:31 alpha kernel: ZFS: Loaded module v2.3.4-pve1, ZFS pool version 5000, ZFS filesystem version 5'
- id: controller-down
  kind: hardware.controller_error
  says: A disk controller crashed, is resetting or stopped responding. I/O to all of its disks is blocked.
  program: [kernel]
  match: '(?P<controller>mpt[23]sas_cm\d+|megaraid(?:_sas(?: [0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7])?)?|(?:smartpqi|hpsa|aacraid|arcmsr|ahci) [0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]|aacraid|arcmsr\d+)(?: mbox| abort)?: (?P<what>fault_state\(0x[0-9a-f]+\)|sending diag reset|SAS host is non-operational|FW detected to be in fault state|\S+ waiting for \d+ commands to complete|Fatal firmware error|controller is offline|controller lockup detected|Host adapter (?:abort request|dead|reset request)|Controller reset type|Adapter health|Wait for \d+ commands|aborting-\d+|critical hardware error)'
  versions: all
  source: 'torvalds/linux:drivers/scsi/mpt3sas, megaraid, smartpqi, hpsa, aacraid'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: fault_state(0x2622)!'
      fields:
        controller: 'mpt3sas_cm0'
        what: 'fault_state(0x2622)'
    - line: 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: SAS host is non-operational !!!!'
      fields:
        controller: 'mpt3sas_cm0'
        what: 'SAS host is non-operational'
    - line: 'Mar  4 02:14:31 alpha kernel: megaraid_sas: FW detected to be in fault state, restarting it...'
      fields:
        controller: 'megaraid_sas'
        what: 'FW detected to be in fault state'
    - line: 'Mar  4 02:14:31 alpha kernel: megaraid mbox: Wait for 12 commands to complete:170'
      fields:
        controller: 'megaraid'
        what: 'Wait for 12 commands'
    - line: 'Mar  4 02:14:31 alpha kernel: smartpqi 0000:3b:00.0: controller is offline: status code 0x6100c'
      fields:
        controller: 'smartpqi 0000:3b:00.0'
        what: 'controller is offline'
    - line: 'Mar  4 02:14:31 alpha kernel: aacraid: Host adapter abort request (1,0,3,0)'
      fields:
        controller: 'aacraid'
        what: 'Host adapter abort request'
  not:
    - 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: port enable: SUCCESS'
    - 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: log_info(0x31080000): originator(PL), code(0x08), sub_code(0x0000)'
- id: controller-complains
  kind: hardware.controller_complaint
  says: A disk controller logged a disk or cable error, which indicates a fault if it occurs frequently. Codes that begin with 0x30 are excluded because they only indicate an unsupported request.
  program: [kernel]
  match: '(?P<controller>mpt[23]sas(?:_cm)?\d+): log_info\((?P<what>0x31[0-9a-f]+)\)'
  storm: true
  versions: all
  source: 'torvalds/linux:drivers/scsi/mpt3sas/mpt3sas_base.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: log_info(0x31080000): originator(PL), code(0x08), sub_code(0x0000)'
      fields:
        controller: 'mpt3sas_cm0'
        what: '0x31080000'
  not:
    - 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: log_info(0x30030109): originator(IOP), code(0x03), sub_code(0x0109)'
    - 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: fault_state(0x2622)!'
- id: md-disk-out
  kind: storage.raid_degraded
  says: A disk in a software RAID array has failed or is missing.
  program: [kernel]
  match: 'md/raid\d*:(?P<array>md\w+): (?:Disk failure on (?P<disk>\w+), disabling device|read error not correctable \(sector \d+ on (?P<disk2>\w+)\)|active with (?P<left>\d+) out of (?P<of>\d+) mirrors|not enough operational devices)'
  versions: all
  source: 'torvalds/linux:drivers/md/raid1.c, raid5.c, raid10.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: md/raid1:md127: Disk failure on sdd1, disabling device.'
      fields:
        array: 'md127'
        disk: 'sdd1'
    - line: 'Mar  4 02:14:31 alpha kernel: md/raid1:md127: active with 1 out of 2 mirrors'
      fields:
        array: 'md127'
        left: '1'
        of: '2'
    - line: 'Mar  4 02:14:31 alpha kernel: md/raid:md5: read error not correctable (sector 81920 on sdd1).'
      fields:
        array: 'md5'
        disk2: 'sdd1'
  not:
    - 'Mar  4 02:14:31 alpha kernel: md127: detected capacity change from 0 to 1953260544'
- id: raid-controller-degraded
  kind: storage.raid_degraded
  says: A RAID controller reported that a virtual drive is degraded or offline.
  program: [kernel]
  match: 'megaraid_sas (?P<array>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): .*\bVD (?P<disk>\S+) is now (?P<what>(?:PARTIALLY )?DEGRADED|OFFLINE)'
  versions: all
  source: 'torvalds/linux:drivers/scsi/megaraid/megaraid_sas_base.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: megaraid_sas 0000:3b:00.0: 2210 (771234567s/0x0001/CRIT) - VD 01/1 is now DEGRADED'
      fields:
        array: '0000:3b:00.0'
        disk: '01/1'
        what: 'DEGRADED'
  not:
    - 'Mar  4 02:14:31 alpha kernel: megaraid_sas 0000:3b:00.0: 2214 (771239999s/0x0001/info) - VD 01/1 is now OPTIMAL'
- id: mdadm-degraded
  kind: storage.raid_degraded
  says: The mdadm monitor reported a failed or missing disk in a software RAID array.
  program: [mdadm, mdmonitor]
  match: '(?:Fail|DegradedArray|FailSpare) event detected on md device (?P<array>[\w/]+)(?:, component device (?P<disk>[\w/]+))?'
  versions: all
  source: 'md-raid-utilities/mdadm:Monitor.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha mdadm[912]: Fail event detected on md device /dev/md127, component device /dev/sdd1'
      fields:
        array: '/dev/md127'
        disk: '/dev/sdd1'
    - line: 'Mar  4 02:14:31 alpha mdadm[912]: DegradedArray event detected on md device /dev/md127'
      fields:
        array: '/dev/md127'
  not:
    - 'Mar  4 02:14:31 alpha mdadm[912]: RebuildFinished event detected on md device /dev/md127'
- id: lvm-raid-disk-out
  kind: storage.raid_degraded
  says: A disk in an LVM RAID volume has failed.
  program: [dmeventd, lvm]
  match: '(?:WARNING: )?(?:Device #\d+ of raid\w+ array, (?P<array>[\w.+-]+), has failed|Primary sources for new RAID, (?P<array2>[\w.+-]+), have failed)'
  versions: all
  source: 'lvmteam/lvm2:daemons/dmeventd/plugins/raid/dmeventd_raid.c'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha dmeventd[912]: WARNING: Device #0 of raid1 array, vg1-mirror, has failed.'
      fields:
        array: 'vg1-mirror'
    - line: 'Mar  4 02:14:31 alpha dmeventd[912]: Primary sources for new RAID, vg1-mirror, have failed.'
      fields:
        array2: 'vg1-mirror'
  not:
    - 'Mar  4 02:14:31 alpha dmeventd[912]: WARNING: Thin pool vg1-pool data is now 81.20% full.'
- id: filesystem-not-mounted
  kind: filesystem.not_mounted
  says: The kernel could not mount an ext4 file system. Either its metadata is damaged or the device contains a different file system type.
  program: [kernel]
  match: 'EXT4-fs \((?P<dev>[^)]+)\): (?P<what>VFS: Found ext4 filesystem with invalid superblock checksum|VFS: Can''t find ext4 filesystem|bad geometry|unable to read superblock|group descriptors corrupted)'
  versions: all
  source: 'torvalds/linux:fs/ext4/super.c (__ext4_fill_super)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:06 alpha kernel: EXT4-fs (dm-14): VFS: Found ext4 filesystem with invalid superblock checksum.  Run e2fsck?'
      fields:
        dev: 'dm-14'
        what: 'VFS: Found ext4 filesystem with invalid superblock checksum'
  not:
    - 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-1): recovery complete'
- id: zfs-not-loaded
  kind: storage.zfs_not_loaded
  says: The ZFS kernel module is not loaded or could not be loaded.
  program: [kernel, zfs, zpool, systemd-modules-load, modprobe]
  match: '(?P<what>ZFS: Failed to Load ZFS Filesystem.*|The ZFS modules (?:are not loaded|cannot be auto-loaded)|FATAL: Module zfs not found.*|Failed to (?:insert|find) module ''zfs''.*)'
  versions: all
  source: 'openzfs/zfs:module/os/linux/zfs/zfs_ioctl_os.c; lib/libzfs/os/linux/libzfs_util_os.c'
  severity: err
  samples:
    - line: 'Mar 14 02:14:06 alpha kernel: ZFS: Failed to Load ZFS Filesystem v2.3.1-pve1, rc = -12'
      fields:
        what: 'ZFS: Failed to Load ZFS Filesystem v2.3.1-pve1, rc = -12'
  not:
    - 'Mar 14 02:14:06 alpha kernel: ZFS: Loaded module v2.3.1-pve1, ZFS pool version 5000, ZFS filesystem version 5'
- id: disk-without-capacity
  kind: storage.disk_lost
  says: A disk stopped responding before the kernel could read its capacity.
  program: [kernel]
  match: '\[(?P<dev>sd\w+)\] (?P<what>Read Capacity\(\d+\) failed): Result: hostbyte=(?:DID_(?:ERROR|NO_CONNECT|BAD_TARGET|TIME_OUT|TRANSPORT_\w+)|0x0[1347])\b'
  versions: 'all PVE kernels'
  source: 'torvalds/linux:drivers/scsi/sd.c (read_capacity_error)'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sd 8:0:0:0: [sdf] Read Capacity(16) failed: Result: hostbyte=DID_ERROR driverbyte=DRIVER_OK'
      fields:
        dev: 'sdf'
        what: 'Read Capacity(16) failed'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sd 8:0:0:0: [sdf] Read Capacity(10) failed: Result: hostbyte=DID_OK driverbyte=DRIVER_SENSE'
- id: device-too-small
  kind: storage.device_too_small
  says: A volume extends beyond the end of its disk as detected by this node. Either the node has not detected the new disk size or the disk was shrunk.
  program: "*"
  match: '(?:device-mapper: table: \d+:\d+: |Device /dev/)(?P<disk>\S+) (?:too small for target: start=\d+, len=\d+, dev_size=\d+|has size of \d+ sectors which is smaller than corresponding PV size of \d+ sectors)'
  versions: all
  source: 'torvalds/linux:drivers/md/dm-table.c (device_area_is_invalid); lvmteam/lvm2:lib/metadata/metadata.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: table: 252:9: sdb too small for target: start=4299163648, len=419430400, dev_size=4294967296'
      fields:
        disk: 'sdb'
    - line: 'Mar  4 02:14:31 alpha lvm[912]:   WARNING: Device /dev/sdb has size of 4294967296 sectors which is smaller than corresponding PV size of 8589934592 sectors. Was device resized?'
      fields:
        disk: 'sdb'
  not:
    - 'Mar  4 02:14:31 alpha kernel: sdb: detected capacity change from 4294967296 to 8589934592'
- id: disk-resized
  kind: storage.device_resized
  says: The kernel detected that the size of a disk changed.
  program: [kernel]
  match: '(?P<disk>(?:sd|vd|dm-|nvme)\w+): detected capacity change from [1-9]\d* to [1-9]\d*'
  versions: all
  source: 'torvalds/linux:block/genhd.c (set_capacity_and_notify)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: sdb: detected capacity change from 4294967296 to 8589934592'
      fields:
        disk: 'sdb'
  not:
    - 'Mar  4 02:14:31 alpha kernel: loop0: detected capacity change from 0 to 131072'
- id: dm-table-refused
  kind: storage.table_refused
  timeline: true
  says: The device mapper could not set up a volume. The preceding log message gives the reason.
  program: [kernel]
  match: 'device-mapper: (?:core: Cannot calculate initial queue limits|ioctl: unable to set up device queue for new table)'
  versions: all
  source: 'torvalds/linux:drivers/md/dm.c, dm-ioctl.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: device-mapper: core: Cannot calculate initial queue limits'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: device-mapper: uevent: version 1.0.3'
