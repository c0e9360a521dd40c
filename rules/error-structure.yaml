# How to tell what an error is about if no signature in events/ knows its words.
# Every `match` is searched for in the message, ignoring case. The first entry of a list that fits a line counts.

# Groups of programs, each as an expression for the whole lowercase name. The group `unnamed` is for bare messages.
programs:
  proxmox: 'pve(?:daemon|statd|proxy|scheduler|sh|sm|sr|cm|ceph|node|-guests|-zsync|-ha-(?:lrm|crm)|-firewall)|qm|qmrestore|qmeventd|pct|vzdump|spiceproxy|ha-manager'
  guest: 'qm|qmrestore|qmeventd|pct|vzdump|pve-guests|kvm|qemu|lxc(?:-\w+)?'
  replication: 'pvesr|pve-zsync|syncoid|znapzend'
  ha: 'pve-ha-(?:lrm|crm)|ha-manager'
  backup_server: 'proxmox-backup-(?:proxy|api|manager)'
  corosync: 'corosync(?:-qdevice|-qnetd)?'
  cluster: 'pmxcfs|watchdog-mux|proxmox-firewall'
  storage: 'lvm|dmeventd|multipathd?|iscsid|iscsiadm|zed|zfs|zpool|ceph-(?:mon|osd|mds)|mount(?:\.\w+)?|fsck|systemd-fsck|pvesm|pveceph|glusterfs|drbd\w*'
  hardware: 'smartd|mdadm|mdmonitor|mcelog|rasdaemon|ipmievd|memtester|stressapptest'
  network: 'networking|ifup|ifreload|ifupdown2|/usr/sbin/if(?:up|reload)|ovs-vswitchd'
  packages: 'dpkg|apt|apt-get'
  kernel: 'kernel'
  systemd: 'systemd'
  unnamed: ''

# The things that a message can name. The first group that matches is the name, unless the entry has a `name`.
subjects:
  - {kind: job, match: '^(?:\S+ \S+ )?(\d{3,9}-\d{1,9}): |\bjob ''?(\d{3,9}-\d{1,9})\b|__replicate_(\d{3,9}-\d+)_'}
  - {kind: storage, match: '\b(?:storage|storage ID|storeid):? [''"]([a-z][\w.-]*)[''"]|''storage-([a-z][\w.-]*)''|/mnt/pve/([a-z][\w.-]*)(?<!\.)|(?<![\w:./-])([a-z][\w.-]*):(?:\d+/|(?:vm|base|subvol)-\d|(?:iso|backup|vztmpl)/)'}
  - {kind: datastore, match: '\b(?:data)?store:? [''"]([a-z][\w.-]*)[''"]'}
  - {kind: pool, match: '\b(?:pool|import|volume group) [''"]([a-z][\w./-]*)[''"]|\bpool=''?([a-z][\w.-]*)|\b(?:thin pool|VG) ([a-z][\w.-]*(?:/[\w.-]+|\d))'}
  - {kind: filesystem, match: '^(?:EXT[234]-fs|XFS|BTRFS|F2FS-fs|JBD2)\b[\w ]*\((?:device )?([\w-]+)'}
  - {kind: disk, match: '(?-i:\b(sd[a-z]{1,2})(?:\d+)?\b(?<!sdn)(?<!sdk)|\b(nvme\d+)(?:n\d+(?:p\d+)?)?\b|^(ata\d+)[.:])'}
  - {kind: disk, match: '^(?:sd|scsi) (\d+(?::\d+){3}):'}
  - {kind: device, match: '(?-i:\b(dm-\d+|md\d+|zd\d+|rbd\d+|drbd\d+|mpath[a-z]{1,2})\b)'}
  - {kind: device, match: '^device-mapper: [\w-]+: (\d+:\d+):|\b((?:[0-9a-f]{4}:|(?<=\[))[0-9a-f]{2}:[0-9a-f]{2}\.\d)\b'}
  - {kind: mount, match: '^failed to mount (?:\S+\.mount - )?(/\S*[^\s.])'}
  - {kind: address, match: '\b(?:host|server|portal|to) \[?(\d{1,3}(?:\.\d{1,3}){3})\b|^nfs: server ([\w.-]+)|\\\\([\w.-]+)'}
  - {kind: backend, match: '\b(?:libceph|rados|ceph)\b', name: Ceph}
  - {kind: backend, match: 'iscsi|^(?:connection\d+:\d+|session\d+):', name: iSCSI}
  - {kind: nic, match: '(?-i:\b(en[opsx]\d\w*|enx[0-9a-f]{12}|(?:eth|nic|bond|vmbr)\d+|ibp\d\w*)\b)'}
  - {kind: vm, match: '\b(?:VM|VMID|guest)[ :]''?(\d{3,9})\b|\bvm-(\d{3,9})-|/qemu-server/(\d{3,9})\.|\bUPID:(?:[^:]*:){4}qm\w+:(\d{3,9}):'}
  - {kind: ct, match: '\b(?:CT|container)[ :]''?(\d{3,9})\b|\bsubvol-(\d{3,9})-|/lxc/(\d{3,9})\b|\bUPID:(?:[^:]*:){4}vz(?!dump)\w+:(\d{3,9}):|^lxc-\w+:? (\d{3,9})\b'}
  - {kind: service, match: '\bipcc_\w+|/PVE/IPCC\.pm|\bpmxcfs\b|/etc/pve/.*transport endpoint', name: pve-cluster}
  - {kind: service, match: '(?<![\w@.-])((?:pve[\w-]*|corosync[\w-]*|watchdog-mux|ceph-\w+@[\w.-]+?|zfs-[\w-]+|networking|multipathd|iscsid|open-iscsi))\.service\b'}

# The class of an error. An entry fits if the program is in one of its groups (`from`), the message has its `match`, and
# the message `names` a subject of one of these kinds. `about` lists the kinds that can be the subject, the best one first.
# With `program` in that list, the error is otherwise about the program itself. A line that no entry fits stays unrecognized.
classes:
  - because: a client of the web interface or of the API caused the error, and the node works
    from: [proxmox, cluster]
    match: 'problem with client|client (?:closed|disconnected)|authentication fail|permission check failed|invalid (?:ticket|csrf)|\b40[014] |vncproxy|termproxy|spiceproxy:|apt-get update|subscription'
  - because: the backup server refused a request or lost a client, which happens in normal operation
    from: [backup_server]
    match: '^(?:GET|HEAD) |\b40[134] |authentication fail|permission|subscription|\bapt\b|handshake|connection (?:error|reset|closed)|broken pipe'
  - because: the backup server reported an error of its chunk store or of the file system below it
    class: storage_failure
    from: [backup_server]
    match: '^(?!TASK ERROR).*(?:\bchunks?\b|no space left|input/output error|read-only file system|stale file handle|quota exceeded)'
    about: [datastore]
  - because: a task or job of the backup server failed
    class: task_failure
    from: [backup_server]
    match: '^TASK ERROR|\b(?:garbage collection|verif\w+|sync|prune|tape backup|job)\b.*\bfailed'
    about: [datastore]
  - because: the error concerns a guest or a removable medium, and the node works
    from: [kernel]
    match: '\b(?:tap|veth|fwbr|fwpr|fwln)\d+[ip]\d|^(?:kvm|x86/split)\b.*\b(?:vcpu|guest|msr)|\bloop\d|\b(?:sr|fd)\d\b|^overlayfs|^(?:ex)?FAT-fs|memory cgroup'
  - because: the error states that the node ran out of a resource
    class: resource_exhaustion
    from: [proxmox, corosync, cluster, kernel, storage]
    match: 'out of memory|cannot allocate memory|allocation failure|too many open files|\btable (?:is )?(?:full|overflow)|\bfork\b.*(?:fail|unavailable)|(?:can''t|cannot|unable to|failed to) fork|swap-device'
    about: []
  - because: a file system of the node itself is full
    class: resource_exhaustion
    from: [proxmox, corosync, cluster, packages]
    match: '(?<![\w/])/(?:var|tmp|run|etc|dev/shm|boot)\b(?!/lib/vz).*no space left'
    about: []
  - because: the program writes only to the file systems of the node, and one of them is full
    class: resource_exhaustion
    from: [corosync, cluster, packages]
    match: 'no space left|disk is full'
    about: []
  - because: the wait for a lock timed out, or a guest is locked
    class: stuck_lock
    from: [proxmox]
    match: '\block(?:ed)?(?: request| command)? time(?:out|d out)|\b(?:can''t|cannot|unable to|failed to) (?:lock|(?:acquire|get) [\w ]{0,20}lock)\b.*\btime|\bis locked\b'
    about: [vm, ct, storage]
  - because: /etc/pve was unavailable, which says nothing about the storage or guest that needed it
    class: service_failure
    from: [proxmox]
    match: 'no quorum|not quorate|cluster filesystem not online|/etc/pve/\S+ (?:- |failed: )?(?:permission denied|input/output error)'
    about: [program]
  - because: a service could not parse a configuration file of the cluster
    class: misconfiguration
    from: [ha, cluster]
    match: '^(?=.*(?:\.cfg\b|\.conf\b|\bconfig))(?=.*\b(?:pars(?:e|ing)|syntax|format|invalid|duplicate)\b)'
    about: [program]
  - because: pmxcfs rejected a version of the corosync configuration
    class: misconfiguration
    from: [cluster]
    match: '^(?!.*\b(?:read|write|open|rename)\b).*\bcorosync(?:\.conf| config)'
    about: [program]
  - because: the message names another service that failed, whichever program noticed it
    class: service_failure
    from: [proxmox]
    names: [service]
    about: [service]
  - because: the line belongs to a replication job
    class: replication_failure
    from: [proxmox, unnamed]
    names: [job]
    about: [job]
  - because: the replication code or its transfer reported the error
    class: replication_failure
    from: [proxmox]
    match: '\breplicat(?:ion|ed)\b|/PVE/(?:API2/)?Replication'
    about: [vm, ct]
  - because: the program only replicates
    class: replication_failure
    from: [replication]
    about: [vm, ct]
  - because: a migration, backup or restore failed as a whole, whichever storage it used
    class: task_failure
    from: [proxmox]
    match: '^(?:ERROR: )?(?:storage )?(?:migration|backup|restore)\b'
    about: [vm, ct]
  - because: the message names a storage or a pool
    class: storage_failure
    from: [proxmox, guest, storage, unnamed]
    names: [storage, pool]
    about: [storage, pool]
  - because: a storage plugin or one of the commands that it runs reported the error
    class: storage_failure
    from: [proxmox, guest]
    match: '/PVE/(?:Storage/|(?:CephConfig|RADOS)\b)|\b(?:zfs|zpool|zvol|rbd|rados\w*|lv[ms]|lv(?:create|change|remove|extend)|vg(?:s|change|scan)|iscsi\w*|multipath|mount(?:\.\w+)?|showmount|smbclient|proxmox-backup-client|datastore)\b|\b(?:logical|thin) volume|volume group|(?-i:\bLV\b)|stale file handle|\bPVE::Storage\b|\bstorage (?:plugin|definition|server)'
    about: [device, disk, backend]
  - because: Perl names a storage plugin as the origin of a bare message
    class: storage_failure
    from: [unnamed]
    match: '/PVE/Storage/'
    about: []
  - because: the message is about a resource of the HA manager
    class: ha_failure
    from: [proxmox]
    match: '\b(?:service|resource) ''?(?:vm|ct):\d|/PVE/HA/'
    about: [vm, ct]
  - because: the HA manager reported the error
    class: ha_failure
    from: [ha]
    about: [vm, ct]
  - because: corosync rejected its configuration
    class: misconfiguration
    from: [corosync]
    match: '\bconfig(?:ure|uration)?\b|corosync\.conf|authkey'
    about: [program]
  - because: a call to the operating system failed inside corosync, and the errno text is not about the network
    class: service_failure
    from: [corosync]
    match: 'resource (?:temporarily unavailable|deadlock)|invalid argument|already in use|bad file descriptor'
    about: [program]
  - because: corosync could not set up its event loop, its knet handle or a socket, none of which involves another node
    class: service_failure
    from: [corosync]
    match: '\bqb_\w+|\bknet_handle_\w+|\b[gs]etsockopt\b|\bsocket (?:buffer|option)|\b(?:epoll|pthread|mutex|rwlock)'
    about: [program]
  - because: the transport layers of corosync, or its connection to the QDevice server, reported the error
    class: network_failure
    from: [corosync]
    match: '^\[(?:KNET|TOTEM) *\]|\bconnect|\bserver\b|\becho\b'
    about: [nic]
  - because: a node could not reach another one with SSH
    class: network_failure
    from: [proxmox]
    match: '^ssh: |host key verification'
    about: [address]
  - because: the message names a guest
    class: task_failure
    from: [proxmox, guest]
    names: [vm, ct]
    about: [vm, ct]
  - because: the code that manages guests reported the error
    class: task_failure
    from: [proxmox, unnamed]
    match: '/PVE/(?:API2/)?(?:Qemu|LXC|VZDump|Abstract(?:Config|Migrate))|\bUPID:'
    about: [vm, ct]
  - because: the message names a type of storage or one of its objects, or has an errno text that only a file system returns
    class: storage_failure
    from: [proxmox]
    match: '\b(?:btrfs|cephfs|nfs|cifs|glusterfs|lun|dataset|subvolume|mount ?point)(?![a-z])|input/output error|read-only file system|structure needs cleaning|disk quota exceeded'
    about: [device, disk, backend]
  - because: the message is about running a guest or passing a device to it
    class: task_failure
    from: [proxmox]
    match: '\b(?:qemu|kvm|qmp|vcpus?|hookscript|vfio|iommu\w*|pci|usb|bridge|snapshot|migrat\w+|tunnel|vm|vmid|container|hostpci\d*|(?:serial|parallel) (?:device|port)|machine (?:type|version)|cpu (?:model|type|flag)|ovmf|efidisk\d?|swtpm|cloud-?init|rootfs)\b(?! status update)'
    about: [vm, ct]
  - because: the program only manages guests
    class: task_failure
    from: [guest]
    about: [vm, ct, device]
  - because: the program is a service of the cluster
    class: service_failure
    from: [proxmox, corosync, cluster]
    about: [program]
  - because: systemd reported the error about a unit that Proxmox VE needs
    class: service_failure
    from: [systemd]
    names: [service]
    about: [service]
  - because: systemd could not mount a file system
    class: storage_failure
    from: [systemd]
    match: '^failed to mount\b'
    about: [storage, mount]
  - because: the package manager reported the error
    class: service_failure
    from: [packages]
    about: [program]
  - because: a member of a software RAID failed
    class: hardware_error
    from: [storage]
    match: '\braid\d*\b'
    about: [device, disk]
  - because: the program is part of the storage stack
    class: storage_failure
    from: [storage]
    about: [device, disk, address, backend]
  - because: the program monitors hardware
    class: hardware_error
    from: [hardware]
    about: [device, disk]
  - because: the program configures the network
    class: network_failure
    from: [network]
    about: [nic]
  - because: the driver that passes a PCI device to a VM reported the error
    class: task_failure
    from: [kernel]
    match: '^vfio-pci\b'
    about: [device]
  - because: a file system, the device mapper or a client of network storage reported the error
    class: storage_failure
    from: [kernel]
    match: '^(?:EXT[234]-fs|XFS|BTRFS|F2FS|JBD2|ZFS|zio|device-mapper|nfsd?\d?|lockd|CIFS|libceph|ceph|rbd|(?:block )?(?:drbd|nbd)\d*|connection\d+:\d+|session\d+|rport-|qla2xxx|lpfc|ocfs2|gfs2)\b|\bpool ''|\biscsi|\bjournal on device'
    about: [pool, filesystem, device, address, backend]
  - because: the message names a network interface
    class: network_failure
    from: [kernel]
    names: [nic]
    about: [nic]
  - because: the driver of a NIC reported the error
    class: network_failure
    from: [kernel]
    match: '^\[?(?:e1000e?|ig[bc]|ixgbe|i40e|ice|iavf|bnx2x?|bnxt_en|tg3|mlx[45]_\w+|r81\d\d|atlantic|be2net|qede?|sfc|cxgb\d|bonding|NETDEV)\b'
    about: [device]
  - because: the message names a disk
    class: hardware_error
    from: [kernel]
    names: [disk]
    about: [disk]
  - because: the message names a block device that is built on other devices
    class: storage_failure
    from: [kernel]
    match: '\b(?:dm-|zd|rbd|drbd)\d+\b'
    about: [device]
  - because: the driver of a disk controller, or the error reporting of a CPU, the memory or a PCIe port, reported the error
    class: hardware_error
    from: [kernel]
    match: '^(?:sd \d|scsi\d*|nvme|ahci|mpt\dsas\w*|mpi3mr\w*|megaraid\w*|hpsa|smartpqi|aacraid|arcmsr\w*|md/raid\d*|pcieport|mce|EDAC|DMAR|AMD-Vi|irq \d+|memory failure|thermal\w*)\b|\bAER:|hardware error|machine check|\bNMI\b'
    about: [device]
  - because: the kernel reported a fault of its own
    class: kernel_crash
    from: [kernel]
    match: '(?-i:\bBUG\b|\bOops\b|\bPANIC\b)|kernel panic|\blockup\b|^general protection fault|^invalid opcode|\brcu\w*\b.* stall'
    about: []

# A program states with these words that a message is less than an error.
mild: '^\s*(?:\[[\w ]+\] +)?(?:warn(?:ing)?|notice|note)\b|\[WRN\]'
# A program states with these words that a message is an error that it cannot continue from.
grave: '^\s*(?:\[[\w ]+\] +)?(?:crit(?:ical)?|fatal|alert|emerg)\b'
# With these words in its program or its message, a line is about a disk, the memory or a file system.
# Such an error can damage data while everything seems to work, so a new one is never background.
data_at_risk: '^(?:smartd|mdadm|mdmonitor|mcelog|rasdaemon|memtester|zed|lvm|dmeventd|multipathd?|(?:systemd-)?fsck):|\b(?:disks?|drives?|ssd|sd[a-z]{1,2}\d*(?<!sdn)(?<!sdk)|nvme\w*|scsi\d*|s?ata\d*|ahci|mpt\w*sas\w*|mpi3mr\w*|\w*raid\w*|hpsa|smartpqi|sectors?|(?:dm-|md|zd|rbd|drbd)\d+|device-mapper|(?:thin)?pools?|file ?systems?|ext[234]|xfs|btrfs|f2fs|ocfs2|gfs2|bcachefs|jbd2|zfs|zio|zpool|inodes?|superblock|i/o|input/output|no space left|quota exceeded|needs cleaning|checksums?|corrupt\w*|memory|allocation failure|dimm\w*|edac|ecc|mce|machine check|hardware error|swap)\b'
# These lines are about the way to a storage. Single ones are common, so only a new one that continues is no background.
storage_path: '^(?:iscsid|rpc\.\w+|mount\.\w+|ceph-fuse|gluster\w*|dlm_controld):|^kernel: .*\b(?:nfs\w*|(?:sun)?rpc|lockd|cifs|smb\d*|(?:lib)?ceph|rbd|drbd|iscsi\w*|connection\d+:\d+|mpath\w+|multipath|qla2xxx|lpfc|rport|dlm|o2\w+|fuse|bcache|nbd\d*|lustre\w*)\b'
