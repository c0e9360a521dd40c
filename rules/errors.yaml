# What error texts mean, each with its wording and its remedy. The first entry that matches counts.
# docs/development/rule-files.md describes the keys. Most texts are those of `die` in proxmox/qemu-server, pve-container,
# pve-storage, pve-manager and pve-guest-common. The others come from the programs that these run.

# The hooks of a container exit with errno, so `Script exited with status N` stands for that error.

# Replicas

- id: replica-diverged
  means: diverged
  match: 'No common base|most recent snapshot of \S+ does not|incremental source|base snapshot ''[^'']+'' doesn''t exist|destination \S+ has been modified'
  because: "source and target had no usable common snapshot"
  sample: "No common base snapshot on volume(s) tank:vm-101-disk-0"
  fix:
    - text: "Compare the snapshots of the volume on both nodes, and check which node has the current data before you remove anything. If the source has it, rename the guest's volumes on the target with the prefix `old-`, which preserves their data. The next run then performs a full sync"

- id: replica-encrypted
  means: unsupported
  match: 'encrypted dataset (?P<dataset>\S+) may not be sent'
  because: "dataset {error.fields.dataset} was encrypted"
  sample: "cannot send tank/a@b: encrypted dataset tank/a may not be sent with properties without the raw flag"
  fix:
    - text: "Move the disk to a dataset without native ZFS encryption, which Proxmox VE cannot send to another node"

- id: reply-not-json
  means: damaged
  match: '(?:malformed JSON string|garbage after JSON object).* at /usr/share/perl5/PVE/Replication\.pm|/usr/bin/ssh .*'' failed: (?:malformed JSON string|garbage after JSON object)'
  because: "the target printed other text, such as a login banner, into its SSH reply"
  sample: 'malformed JSON string, at character offset 0 (before "Welcome") at /usr/share/perl5/PVE/Replication.pm line 128.'
  fix:
    - text: "On the target, remove the commands that print text, such as `neofetch`, from /root/.bashrc, or limit them to interactive shells"

- id: sync-time-ahead
  means: clock
  match: 'start time before last sync'
  because: "the time of the last sync was ahead of the node's clock"
  sample: "start time before last sync (100 <= 200) - abort sync"
  fix:
    - text: "Check the clocks and the time synchronization of both nodes"
      on: "{node}"
      command: "timedatectl"

- id: guest-on-target
  means: location
  match: 'guest ''(?P<vmid>\d+)'' is on local node'
  because: "the target node owned guest {error.fields.vmid}"
  sample: "guest '101' is on local node"
  fix:
    - text: "Check which node owns guest {error.fields.vmid}, and point its replication job to another node"

- id: volume-not-replicable
  means: unsupported
  match: '(?:missing replicate feature on|unable to replicate) volume ''(?P<volume>[^'']+)'''
  because: "volume {error.fields.volume} did not support replication"
  sample: "missing replicate feature on volume 'local:101/vm-101-disk-0.raw'"
  fix:
    - text: "Move volume {error.fields.volume} to a ZFS storage, or exclude it from replication (`replicate=0`)"

- id: not-replicable
  means: unsupported
  match: 'missing replicate feature|unable to replicate|is not replicatable'
  sample: "storage 'local' is not replicatable"
  fix:
    - text: "Move the disks of the guest to a ZFS storage, or exclude the others from replication (`replicate=0`)"

- id: zfs-key-not-loaded
  means: missing
  match: '(?:inherited|encryption) key (?:must be loaded|not loaded)|dataset key must be loaded'
  because: "a ZFS encryption key was not loaded"
  sample: "cannot receive new filesystem stream: inherited key must be loaded"
  fix:
    - text: "Check which encrypted dataset has no key loaded, and load it with `zfs load-key`"
      on: "every node"
      command: "zfs get -t filesystem keystatus"

# The cluster

- id: no-quorum
  means: no_quorum
  match: 'no quorum|cluster not ready'
  because: "{error.fields.reporter} had no quorum"
  sample: "cluster not ready - no quorum?"
  fix:
    - text: "Restore quorum"
      on: "{node}"
      command: "pvecm status"

- id: ssh-host-key
  means: ssh_key
  match: 'Host key verification failed|Host key for \S+ has changed|REMOTE HOST IDENTIFICATION HAS CHANGED'
  because: "SSH could not verify the host key of the other node"
  sample: "Host key verification failed."
  fix:
    - text: "If the other node was reinstalled or its SSH keys were changed intentionally, run `pvecm updatecerts` on both nodes"

- id: ssh-login
  means: ssh_key
  match: 'Permission denied \(publickey'
  because: "the other node rejected the SSH key"
  sample: "root@192.0.2.2: Permission denied (publickey,password)."
  fix:
    - text: "Run `pvecm updatecerts` on both nodes, and check that sshd on the other node allows root to log in with a key"

- id: ssh-refused
  means: unreachable
  match: 'connect to host (?P<host>\S+) port (?P<port>\d+): Connection refused'
  because: "{error.fields.host} refused the SSH connection"
  sample: "ssh: connect to host 192.0.2.2 port 22: Connection refused"
  fix:
    - text: "Check that sshd is running on {error.fields.host} and that no firewall rejects port {error.fields.port}"

- id: node-without-address
  means: unreachable
  match: 'hostname lookup ''(?P<host>[^'']+)'' failed'
  because: "the address of {error.fields.host} could not be found"
  sample: "hostname lookup 'beta' failed - failed to get address info for: beta: Name or service not known"
  fix:
    - text: "Check that {error.fields.host} is online. Without an entry in /etc/hosts, a node has an address only while it is a member"

- id: ssh-unreachable
  means: unreachable
  match: 'connect to host (?P<host>\S+) port \d+: (?:No route to host|Network is unreachable|Connection timed out)'
  because: "SSH could not reach {error.fields.host}"
  sample: "ssh: connect to host 192.0.2.2 port 22: No route to host"
  fix:
    - text: "Check that the node with the address {error.fields.host} is online, and check the network path and the firewall between the nodes"

- id: migration-network
  means: missing
  match: '(?:failed to get ip for node ''(?P<host>[^'']+)''|no IP address configured on local node|could not get migration ip)'
  because: "no usable address was found in the migration network"
  sample: "failed to get ip for node 'beta' in network '192.0.2.0/24'"
  fix:
    - text: "Check that each node is reachable and has exactly one address in the migration network (`migration` in /etc/pve/datacenter.cfg)"

- id: config-db-damaged
  means: damaged
  match: 'missing directory inode|inode has no name|directory inode contains data|root inode has unexpected name|found entry with duplicate name(?: ''(?P<entry>[^'']+)'')?|inode with parent inode|database disk image is malformed|file is not a database'
  because: "the pmxcfs database was damaged[[ by a duplicate entry for {error.fields.entry}]]"
  sample: "[database] crit: missing directory inode (inode = 0000000000000A01)"
  fix:
    - text: "Copy config.db to a safe place before you change anything"
      on: "{node}"
      command: "cp -a --backup=numbered /var/lib/pve-cluster /root/"
    - text: "Repair config.db with sqlite3, or replace it with a backup or with a copy from a healthy node of the same cluster, while pve-cluster is stopped"

- id: pmxcfs-lock
  means: locked
  match: 'unable to ac?quire pmxcfs lock: Resource temporarily unavailable'
  because: "another process held the pmxcfs lock"
  sample: "unable to acquire pmxcfs lock: Resource temporarily unavailable"
  fix:
    - text: "Check whether another pmxcfs process is running, such as one started with `pmxcfs -l`, and stop it before you start pve-cluster"
      on: "{node}"
      command: "ps -C pmxcfs -o pid,lstart,args"

- id: corosync-key-missing
  means: missing
  match: '/etc/corosync/authkey: No such file'
  because: "/etc/corosync/authkey was missing"
  sample: "Could not open /etc/corosync/authkey: No such file or directory"
  fix:
    - text: "Restore /etc/corosync/authkey[[ on {node}]] from another node. Run `corosync-keygen` only in a cluster of one node"
      caution: "If this node was separated intentionally, finish that instead. Otherwise, first save the directory /var/lib/pve-cluster on all nodes, because a rejoin discards the changes to /etc/pve on one side."

- id: corosync-key-truncated
  means: damaged
  match: 'bits of minimum \d+ bits from /etc/corosync/authkey'
  because: "/etc/corosync/authkey was empty or truncated"
  sample: "Could only read 0 bits of minimum 1024 bits from /etc/corosync/authkey."
  fix:
    - text: "Restore /etc/corosync/authkey[[ on {node}]] from another node. Run `corosync-keygen` only in a cluster of one node"
      caution: "If this node was separated intentionally, finish that instead. Otherwise, first save the directory /var/lib/pve-cluster on all nodes, because a rejoin discards the changes to /etc/pve on one side."

- id: corosync-conf-syntax
  means: damaged
  match: 'parser error: (?P<path>\S*corosync\.conf):(?P<line>\d+):'
  because: "corosync.conf had a syntax error in line {error.fields.line}"
  sample: "parser error: /etc/corosync/corosync.conf:48: Missing closing brace"

- id: own-name-unresolved
  means: missing
  match: 'Unable to resolve node name ''(?P<host>[^'']+)'''
  because: "the node name {error.fields.host} did not resolve to a usable address"
  sample: "Unable to resolve node name 'alpha' to a non-loopback IP address"
  fix:
    - text: "If the node had another host name before, restore it, because its guests are configured under that name. Otherwise, add {error.fields.host} with the IP address of the node to /etc/hosts"

# Space

- id: zfs-full
  means: full
  match: '(?:cannot (?:create|receive|snapshot|set property)\b[^:]*|zfs error.*): out of space|size is greater than available space'
  because: "ZFS[[ on {elsewhere}]] ran out of space"
  sample: "cannot create snapshot 'tank/vm-101-disk-0@a': out of space"
  fix:
    - text: "Free up space in the ZFS pool[[ on {node}]], and check its quotas and reservations (a snapshot of a thick-provisioned volume reserves additional space)"
      on: "{node}"
      command: "zfs list -o space"

- id: volume-group-full
  means: full
  match: 'Volume group "(?P<vg>[^"]+)" has insufficient free space|Insufficient free (?:space|extents)|not enough free space (?:in VG|\(\d+ < \d+\))|vg ''(?P<vg_>[^'']+)'' has not enough free space'
  because: "the volume group[[ {error.fields.vg}]][[ on {elsewhere}]] had too little free space"
  sample: "Volume group \"pve\" has insufficient free space (10 extents): 8192 required."
  fix:
    - text: "Free up space in the volume group[[ {error.fields.vg}]], extend it, or select another storage"
      on: "{node}"
      command: "timeout -k 5 20 vgs"

- id: thin-pool-threshold
  means: full
  match: 'free space in thin pool (?P<pool>\S+) reached threshold'
  because: "thin pool {error.fields.pool} was too full"
  sample: "Cannot create new thin volume, free space in thin pool pve/data reached threshold."
  fix:
    - text: "Free up space in thin pool {error.fields.pool}, or extend it"
      on: "{node}"
      command: "timeout -k 5 20 lvs"

- id: quota
  means: full
  match: '(?i)quota exceeded|^Script exited with status 122$'
  because: "a disk quota was exceeded"
  sample: "write failed: Disk quota exceeded"
  fix:
    - text: "Raise the quota of the storage or dataset, or delete data that is no longer needed from it"

- id: no-space
  means: full
  match: '(?i)(?<!watch: )(?<!inotify: )No space left|(?<!running )out of space|\bENOSPC\b|database or disk is full|^Script exited with status 28$'
  because: "a file system or storage[[ on {elsewhere}]] was full"
  sample: "write error: No space left on device"
  fix:
    - text: "Free up space on the backup storage[[ {error.fields.storage}]] or in the temporary directory (`tmpdir` in /etc/vzdump.conf), whichever the error names"
      on: "{node}"
      command: "timeout -k 5 20 df -h"
      where: {during: backup}
    - text: "Free up space on the target storage, or select another one (`--targetstorage`)"
      where: {during: migration}
    - text: "Free up space on the file system or storage that is full[[ on {node}]]"
      on: "{node}"
      command: "timeout -k 5 20 df -h"
      where: {during: {not: [backup, migration]}}

- id: disk-read-only
  means: read_only
  match: 'Could not open ''(?P<directory>/[^'' ]+)/images/\d+/[^'' ]+'': Read-only file system'
  because: "the storage at {error.fields.directory}[[ on {elsewhere}]] was read-only"
  sample: "Could not open '/mnt/data/images/101/vm-101-disk-0.qcow2': Read-only file system"
  fix:
    - text: "Check why {error.fields.directory} is read-only. The kernel remounts a file system read-only after errors"
      on: "{node}"
      command: "findmnt -O ro"

- id: read-only
  means: read_only
  match: 'Read-only file system|^Script exited with status 30$'
  because: "a file system[[ on {elsewhere}]] was read-only"
  sample: "unable to open file: Read-only file system"
  fix:
    - text: "Check why the file system is read-only. The kernel remounts a file system read-only after errors"
      on: "{node}"
      command: "findmnt -O ro"

# Access to storage servers. The kernel gives SMB errors as numbers (torvalds/linux:fs/smb/client/smb2maperror.c).

- id: smb-password-expired
  means: expired
  match: 'STATUS_PASSWORD_(?:EXPIRED|MUST_CHANGE)|SessSetup = -127\b'
  because: "the password had expired"
  sample: "Status code returned 0xc0000071 STATUS_PASSWORD_EXPIRED"
  fix:
    - text: "Set a new password for the account on the server, then update the password of the storage"
      on: "any node"
      command: "pvesm set {error.fields.storage} --password"

- id: smb-account
  means: account
  match: 'STATUS_ACCOUNT_\w+|SessSetup = -128\b'
  because: "the account was locked, disabled or expired"
  sample: "Status code returned 0xc0000234 STATUS_ACCOUNT_LOCKED_OUT"
  fix:
    - text: "Unlock the account on the server, or configure the storage to use another account"

- id: smb-kerberos
  means: login
  match: 'SessSetup = -126\b|mount error\(126\)|Verify user has a krb5 ticket'
  because: "the node had no Kerberos ticket"
  sample: "mount error(126): Required key not available"
  fix:
    - text: "Check that the packages keyutils and cifs-utils are installed on {node}, and renew its Kerberos ticket or keytab"

- id: smb-login
  means: login
  match: 'STATUS_(?:LOGON_FAILURE|NO_SUCH_USER)|SessSetup = -13\b|mount error\(13\)'
  because: "the user name or password was wrong"
  sample: "mount error(13): Permission denied"
  fix:
    - text: "Check the user name of the storage, and enter the current password of that account again"
      on: "any node"
      command: "pvesm set {error.fields.storage} --password"

- id: smb-share-unknown
  means: no_share
  match: 'BAD_NETWORK_NAME: \\\\[^\\\s]+\\(?P<share>[^\\]*[^\\\s])'
  because: "the server had no share named {error.fields.share}"
  sample: 'CIFS: VFS:  BAD_NETWORK_NAME: \\192.0.2.9\vault'
  fix:
    - text: "Check whether share {error.fields.share} was renamed or removed on the server, then correct the share or the storage definition"

- id: share-unknown
  means: no_share
  match: 'BAD_NETWORK_NAME|cifs_mount failed w/return code = -[26]\b|mount error\([26]\)|reason given by server: No such file'
  because: "the share or directory did not exist on the server"
  sample: "mount.nfs: mounting nas:/vm failed, reason given by server: No such file or directory"
  fix:
    - text: "Check whether the share was renamed or removed on the server, then correct the share or the storage definition"

- id: share-protocol
  means: rejected
  match: 'Dialect not supported by server|(?:cifs_mount failed w/return code = -|SessSetup = -|mount error\()(?:22|95)\b|mount\.nfs4?: (?:Protocol not supported|requested NFS version or transport protocol is not supported)'
  because: "the protocol version or a mount option was not accepted"
  sample: "mount.nfs: Protocol not supported"
  fix:
    - text: "Compare the protocol version and the mount options of the storage (`smbversion`, `options`) with those that the server offers"

- id: share-permission
  means: permission
  match: 'STATUS_ACCESS_DENIED|cifs_mount failed w/return code = -(?:1|13)\b|mount\.nfs4?: Operation not permitted'
  because: "the server did not allow the account or the node to use the share"
  sample: "CIFS: VFS: cifs_mount failed w/return code = -13"
  fix:
    - text: "Check the credentials of the storage, and the permissions of the account and the node for the share on the server"

- id: share-unreachable
  means: unreachable
  match: '(?:mount\.nfs4?: |mount error\(\d+\): )(?:Connection timed out|No route to host|Network is unreachable|could not connect|Operation now in progress)|Host is down|NT_STATUS_(?:(?:HOST|NETWORK)_UNREACHABLE|IO_TIMEOUT)'
  because: "the file server did not respond"
  sample: "mount.nfs: Connection timed out"
  fix:
    - text: "Check that the file server is running and reachable[[ from {node}]]"

- id: nfs-export
  means: export
  match: 'access denied by server(?: while mounting (?P<server>\S+):(?P<export>/\S*))?'
  because: "the NFS server refused the mount"
  sample: "mount.nfs: access denied by server while mounting nas:/vm"
  fix:
    - text: "Make the NFS server[[ {error.fields.server}]] export the share[[ {error.fields.export}]] to the address of {node}"

- id: nfs-stale
  means: stale
  match: '[Ss]tale (?:NFS )?file handle|^Script exited with status 116$'
  because: "the mount of the share was stale"
  sample: "mkdir /mnt/pve/nas: Stale file handle"
  fix:
    - text: "Shut down the guests that use the share, then unmount it. Proxmox VE mounts its own storages again, and any other share needs `mount`"
      acts: [restart guest]

- id: mount-point-blocked
  means: stale
  match: 'create storage failed: mkdir (?P<path>/mnt/pve/[A-Za-z][\w.-]*): File exists'
  because: "the mount point {error.fields.path} was unusable, likely because an old share was still mounted there"
  sample: "create storage failed: mkdir /mnt/pve/nas: File exists"
  fix:
    - text: "Check whether a share is still mounted at {error.fields.path}, because removing a storage does not unmount it. If no guest uses that share, unmount it and add the storage again"
      on: "every node"
      command: "grep -F ' {error.fields.path} ' /proc/mounts"

- id: iscsi-login
  means: login
  match: '(?i)login rejected: initiator (?:failed authorization|error \(02/0[12]\))|login failed (?:to authenticate|due to authorization failure)|log in to target\. Status: Auth'
  because: "the iSCSI target rejected the initiator name or CHAP credentials"
  sample: "conn 0 login rejected: initiator failed authorization with target"
  fix:
    - text: "Allow the initiator name of {node} on the iSCSI target, and compare the CHAP credentials on both sides"
      on: "{node}"
      command: "cat /etc/iscsi/initiatorname.iscsi"

- id: iscsi-target-unknown
  means: login
  match: 'login rejected: initiator error - target not found'
  because: "the iSCSI portal did not offer that target"
  sample: "conn 0 login rejected: initiator error - target not found (02/03)"
  fix:
    - text: "Compare the target name of the storage with the targets that the iSCSI server offers to this node"

- id: iscsi-rejected
  means: rejected
  match: '(?i)login rejected: initiator'
  because: "the iSCSI target rejected the login"
  sample: "conn 0 login rejected: initiator error (02/07)"
  fix:
    - text: "Check the log of the iSCSI server for the reason why it rejects the login of {node}"

- id: api-login
  means: login
  match: '\b401 (?:Unauthorized|[Aa]uthentication fail|permission denied)|\bauthentication failed\b'
  because: "the server rejected the password or API token"
  sample: "error fetching datastores - 401 Unauthorized"
  fix:
    - text: "Check that the user or API token exists on the server and has not expired, then enter its password or secret again"

- id: prune-denied
  means: permission
  match: 'missing (?:Datastore\.Modify\|)?Datastore\.Prune(?: on (?P<path>\S+))?'
  because: "the user lacked the privilege Datastore.Prune"
  sample: "permission check failed - missing Datastore.Modify|Datastore.Prune on /datastore/main"
  fix:
    - text: "Set up a prune job on the backup server and keep all backups in Proxmox VE, or grant the role DatastorePowerUser[[ on {error.fields.path}]]"

- id: api-permission
  means: permission
  match: '\b403 (?:Forbidden|[Pp]ermission)|[Pp]ermission check failed|missing permissions? \S*Datastore'
  because: "the user or API token lacked a permission"
  sample: "error fetching datastores - 403 Forbidden"
  fix:
    - text: "Grant the missing permission to the user or API token (a token needs its own permissions in addition to those of its user)"

- id: datastore-hidden
  means: no_datastore
  match: 'Cannot find datastore ''(?P<datastore>[^'']+)'''
  because: "datastore {error.fields.datastore} did not exist or was not visible to the user"
  sample: "pbs: Cannot find datastore 'main', check permissions and existence!"
  fix:
    - text: "Check that datastore {error.fields.datastore} exists on the backup server and that the user or API token has permissions on it"

- id: backup-owner
  means: permission
  match: 'backup owner check failed'
  because: "the backup group belonged to another user or API token"
  sample: "backup owner check failed (a@pbs != b@pbs)"
  fix:
    - text: "Change the owner of the backup group on the backup server to the user or API token of the storage"

# The client reports its own files with the same errno, so the text must also name a request to the server or its files.
- id: datastore-not-writable
  means: permission
  match: '(?:backup (?:connect|register image|write data|close image|finish) failed|pipelined request failed|chunk store|inserting chunk|/\.chunks\b|backup group|owner file|\.tmp_[fd]idx\b).*(?:\bEPERM\b|\bEACCES\b|\(os error (?:1|13)\))'
  because: "the backup server was not allowed to access the files of its own datastore"
  sample: "inserting chunk on store 'main' failed for 9f86 - mkstemp \"/mnt/main/.chunks/9f86/9f86.tmp_XXXXXX\" failed: EACCES: Permission denied"
  fix:
    - text: "On the backup server, check that the directory of the datastore and all files in it belong to the user and group `backup`, and correct any other owner. If the datastore is on NFS or SMB, check to which user the share maps `backup`"

- id: certificate
  means: certificate
  match: '(?i)certificate verify failed|fingerprint ''[^'']+'' not verified|fingerprint (?:was not confirmed|does not match)|certificate validation failed|hostname verification failed'
  because: "the server's certificate could not be verified"
  sample: "fingerprint 'AA:BB' not verified, abort!"
  fix:
    - text: "Compare the configured fingerprint with the server's current certificate, and update it only if the certificate was replaced intentionally"

- id: datastore-maintenance
  means: disabled
  match: '(?:offline|read-only) maintenance mode'
  because: "the datastore was in maintenance mode"
  sample: "datastore 'main' is unavailable: offline maintenance mode"
  fix:
    - text: "End the maintenance mode of the datastore on the backup server once the work is complete"

- id: api-rejected
  means: rejected
  match: 'error fetching datastores - 4(?!08)\d\d\b'
  because: "the server rejected the request"
  sample: "error fetching datastores - 400 Bad Request"
  fix:
    - text: "Check the address, port and user of the storage, and the log of the server or its proxy for the rejected request"

- id: api-slow
  means: timeout
  general: true
  match: '\b500 (?:SSL )?(?:read|write) timeout|error fetching datastores - (?:408|504)\b|\bhttp (?:upgrade )?request timed out'
  because: "the server did not respond in time"
  sample: "error fetching datastores - 500 read timeout"
  fix:
    - text: "Check the CPU and disk load of the server at that time, and the network path to it for packet loss"
    - text: "If the backup server was overloaded, schedule its backup, verification and garbage collection jobs so that they do not overlap"

- id: backup-key
  means: missing
  match: 'missing key - |wrong key - |wrong signature in manifest'
  because: "the encryption key of the backup was missing or wrong"
  sample: "missing key - manifest was created with key aa:bb"
  fix:
    - text: "Add the encryption key of the backup to the storage configuration"

- id: protected-backups
  means: limit
  match: 'number of protected backups per guest is limited'
  because: "the limit of protected backups was reached"
  sample: "The number of protected backups per guest is limited to 2 on storage 'nas'"
  fix:
    - text: "Remove the protection from an older backup, or raise `max-protected-backups` of the storage"

# Storages and volumes

- id: storage-not-on-node
  means: missing
  match: 'storage ''(?P<storage>[^'']+)'' is not available on node ''(?P<host>[^'']+)'''
  because: "the Nodes option of storage {error.fields.storage} did not include {error.fields.host}"
  sample: "storage 'fast' is not available on node 'beta'"
  fix:
    - text: "Select a storage that is available on {error.fields.host} (`--targetstorage`), or add that node to the node list of storage {error.fields.storage}"
      where: {during: migration}
    - text: "Add {error.fields.host} to the node list of storage {error.fields.storage} if the storage exists there, or use another storage"
      where: {during: {not: migration}}

- id: storage-disabled
  means: disabled
  match: 'storage ''(?P<storage>[^'']+)'' is disabled'
  because: "storage {error.fields.storage} was disabled"
  sample: "storage 'nas' is disabled"
  fix:
    - text: "Enable storage {error.fields.storage} if it was not disabled intentionally, or use another storage"

- id: storage-undefined
  means: missing
  match: 'storage (?:ID )?''(?P<storage>[^'']+)'' does not exist(?!s? \(or missing permission)'
  because: "storage {error.fields.storage} was not defined"
  sample: "storage 'old' does not exist"
  fix:
    - text: "Add storage {error.fields.storage} again, or remove the references to it from the guest or job"

- id: storage-content
  means: unsupported
  match: 'storage ''(?P<storage>[^'']+)'' does not support (?i:content|(?:vm|ct|disk)[ -]?images|container|ct |backups|templates|iso|snippets)|[Cc]ontent type ''[^'']+'' is not available (?:or configured )?on storage ''(?P<storage_>[^'']+)''|can''t use storage \S+ for backups'
  because: "the storage[[ {error.fields.storage}]] did not support that content type"
  sample: "storage 'local' does not support content-type 'images'"
  fix:
    - text: "Enable the content type on the storage[[ {error.fields.storage}]], or use another storage"

- id: storage-offline
  means: unavailable
  match: 'storage ''(?P<storage>[^'']+)'' is not online'
  because: "storage {error.fields.storage} was not online[[ on {elsewhere}]]"
  sample: "storage 'nas' is not online"
  fix:
    - text: "Check that the server of storage {error.fields.storage} is running and reachable[[ from {node}]]"
      on: "{node}"
      command: "timeout -k 5 20 pvesm status"

- id: storage-unmounted
  means: unavailable
  match: 'directory (?:is expected to be a mount point but is (?P<unmounted>not mounted): ''(?P<path>[^'']+)''|''(?P<path_>[^'']+)'' does not exist or is (?P<unreachable>unreachable))'
  because: "the storage directory {error.fields.path} was [[{error.fields.unmounted}]][[missing or {error.fields.unreachable}]][[ on {elsewhere}]]"
  sample: "unable to activate storage 'usb' - directory is expected to be a mount point but is not mounted: '/mnt/usb'"
  fix:
    - text: "Check the disk or share for {error.fields.path}, and mount it"
      on: "{node}"
      command: "timeout -k 5 20 pvesm status"

- id: pool-suspended
  means: unavailable
  match: 'pool I/O is currently suspended'
  because: "the ZFS pool[[ on {elsewhere}]] was suspended"
  sample: "cannot open 'tank': pool I/O is currently suspended"
  fix:
    - text: "Check which devices of the suspended pool[[ on {node}]] are missing"
      on: "{node}"
      command: "timeout -k 5 20 zpool status"

- id: storage-program-missing
  means: unavailable
  match: 'activate storage ''(?P<storage>[^'']+)''.*open3: exec of (?:/\S*/)?(?P<program>[\w.-]+) .*failed: No such file'
  because: "storage {error.fields.storage} needed the command {error.fields.program}, which was missing"
  sample: "could not activate storage 'tank', zfs error: open3: exec of zpool import -o cachefile=none tank failed: No such file or directory"
  fix:
    - text: "Check that the command {error.fields.program} exists[[ on {node}]], and reinstall its package if it does not"

- id: pool-missing
  means: unavailable
  match: 'cannot (?:open|import) ''(?P<pool>[^''/]+)[^'']*'': no such pool'
  because: "ZFS pool {error.fields.pool} was not found[[ on {elsewhere}]]"
  sample: "cannot import 'tank': no such pool available"
  fix:
    - text: "Check that the disks of ZFS pool {error.fields.pool} are present[[ on {node}]], and that the storage is restricted to the nodes that have the pool"
      on: "{node}"
      command: "timeout -k 5 20 zpool list && timeout -k 5 60 zpool import"
      expect: "the pool is listed. Without arguments, `zpool import` only shows the pools that are not imported, with their disks."
      where: {unit: {lacks: zfs-import}}
    - text: "Check whether ZFS pool {error.fields.pool} is imported or can be found[[ on {node}]]"
      on: "{node}"
      command: "timeout -k 5 20 zpool list && timeout -k 5 60 zpool import"
      expect: "one of the commands lists the pool. Otherwise, it was removed or its disks are missing."
      where: {unit: {contains: zfs-import}}

- id: thin-pool-part-active
  means: thin_inactive
  match: 'Activation of logical volume (?P<pool>\S+) is prohibited while logical volume \S+_t(?:data|meta) is active'
  because: "only a subvolume of thin pool {error.fields.pool} was active"
  sample: "Activation of logical volume pve/data is prohibited while logical volume pve/data_tmeta is active."
  fix:
    - text: "Deactivate the subvolumes of thin pool {error.fields.pool}, then activate the pool"
      on: "{node}"
      command: "lvchange -an {error.fields.pool}_tdata {error.fields.pool}_tmeta && lvchange -ay {error.fields.pool}"

- id: thin-pool-check-failed
  means: thin_damaged
  match: 'Check of pool (?P<pool>\S+) failed'
  because: "the metadata check of thin pool {error.fields.pool} failed"
  sample: "Check of pool pve/data failed (status:1). Manual repair required!"
  fix:
    - text: "Back up the metadata of thin pool {error.fields.pool} before you repair it with `lvconvert --repair`"

- id: volume-group-missing
  means: unavailable
  match: 'no such volume group ''(?P<vg>[^'']+)''|Volume group "(?P<vg_>[^"]+)" not found'
  because: "volume group {error.fields.vg} was not found[[ on {elsewhere}]]"
  sample: "no such volume group 'data'"
  fix:
    - text: "Check that the disks of volume group {error.fields.vg} are present[[ on {node}]]"
      on: "{node}"
      command: "timeout -k 5 20 pvs"

- id: volume-missing
  means: missing
  match: 'volume ''(?P<volume>[^'']+?(?:\.(?P<format>qcow2|raw|vmdk|iso))?)'' does not exist|no such logical volume (?P<volume_>\S+)|cannot open ''(?P<volume__>[^''@]+)'': dataset does not exist|Failed to find logical volume "?(?P<volume___>[^"\s]+)'
  because: "volume {error.fields.volume} was not found[[ on {elsewhere}]]"
  sample: "volume 'local:iso/a.iso' does not exist"
  fix:
    - text: "Check which node or storage has volume {error.fields.volume}, and restore it or remove it from the configuration of the guest"
      on: "every node"
      command: "timeout -k 5 20 ls -lL \"$(pvesm path {error.fields.volume})\""
      expect: "at least one node lists the file. If none does, it was moved or deleted, or its storage is not mounted."
      where: {format: {not: ""}}
    - text: "Check which node or storage has volume {error.fields.volume}, and restore it or remove it from the configuration of the guest"
      where: {format: ""}

- id: thin-pool-missing
  means: unavailable
  match: 'no such thin pool (?P<pool>\S+)'
  because: "thin pool {error.fields.pool} was not found[[ on {elsewhere}]]"
  sample: "no such thin pool pve/data"
  fix:
    - text: "Check that thin pool {error.fields.pool} exists[[ on {node}]], and that the storage is restricted to the nodes that have it"
      on: "{node}"
      command: "timeout -k 5 20 lvs"

- id: zvol-link
  means: unavailable
  match: 'no zvol device link for ''(?P<volume>[^'']+)'''
  because: "the device link of volume {error.fields.volume} was missing"
  sample: "timeout: no zvol device link for 'vm-101-disk-0' found after 10 sec."
  fix:
    - text: "Check that volume {error.fields.volume} exists, then recreate the device links with `udevadm trigger`"
      acts: ["retry start of {vmid}"]

# vzdump removes an old snapshot itself if the configuration lists it, so these exist only on the storage.
- id: backup-snapshot-left
  means: exists
  match: 'snapshot ''(?P<snapshot>[^''\s]+/snap_[^''\s]+_vzdump|[^''\s]+@vzdump)''.*already exists|"(?P<snapshot_>snap_[^"\s]+_vzdump)" already exists'
  because: "the temporary snapshot of an earlier backup still existed"
  sample: "zfs error: cannot create snapshot 'tank/subvol-101-disk-0@vzdump': dataset already exists"
  fix:
    - text: "Check that no backup is running[[ on {node}]]"
      on: "{node}"
      command: "pvenode task list --source active --typefilter vzdump"
    - text: "If no backup is running, remove the leftover snapshot {error.fields.snapshot} from the storage. Use exactly this name, because the volume without `vzdump` in its name is the guest's disk"

- id: rbd-snapshot-left
  means: exists
  match: 'rbd snapshot ''(?P<volume>[^''\s]+)'' error: .*File exists'
  because: "volume {error.fields.volume} already had a snapshot of the same name"
  sample: "rbd snapshot 'vm-101-disk-0' error: rbd: failed to create snapshot: (17) File exists"
  fix:
    - text: "Check that no backup is running, then remove only the leftover snapshot `vzdump` of the RBD image {error.fields.volume}"
      where: {during: backup}

- id: volume-exists
  means: exists
  match: '(?:volume|file(?= \S+\.(?:raw|qcow2|vmdk)\b)|disk image|dataset) ''?(?P<volume>[^''\s]+)''? already exists|cannot create ''(?P<volume_>[^'']+)'': dataset already exists'
  because: "volume {error.fields.volume} already existed"
  sample: "volume 'tank/vm-101-disk-0' already exists"
  fix:
    - text: "Check whether the existing volume {error.fields.volume} holds data that is still needed before you rename or remove it"

# Older releases of ZFS report a hold as a busy dataset.
- id: snapshot-held
  means: locked
  match: 'cannot destroy (?:snapshot )?''?(?P<snapshot>[^\s''@]+@[^\s'']+?)''?: (?:it''s being held|dataset is busy)'
  because: "snapshot {error.fields.snapshot} was held or in use"
  sample: "zfs error: cannot destroy snapshot tank/vm-101-disk-0@before: it's being held. Run 'zfs holds -r tank/vm-101-disk-0@before' to see holders."
  fix:
    - text: "Check which tool holds snapshot {error.fields.snapshot}, and release the hold only if that tool no longer needs the snapshot. Do not force the removal, which only hides the snapshot from Proxmox VE"
      on: "{node}"
      command: "zfs holds {error.fields.snapshot}"

- id: snapshot-not-on-storage
  means: missing
  match: 'could not find any snapshots to destroy|lvremove snapshot .*Failed to find logical volume|rbd snapshot .*failed to remove snapshot: \(2\)|Could not delete snapshot .*snapshot not found'
  because: "the storage no longer had the snapshot"
  sample: "zfs error: could not find any snapshots to destroy; check snapshot names."

- id: dataset-busy
  means: locked
  match: 'dataset is busy|Logical volume \S+ (?:is )?(?:in use|used by another device|contains a filesystem in use)'
  because: "the volume was still in use"
  sample: "cannot destroy 'tank/vm-101-disk-0': dataset is busy"
  fix:
    - text: "Check which process, mount, hold or device mapping still uses the volume"

- id: disk-in-use
  means: locked
  match: '(?:device|disk) ''?(?P<device>/dev/[^''\s]+)''? (?:is )?already (?:in use|used by volume group)'
  because: "disk {error.fields.device} was already in use"
  sample: "device '/dev/sdb' is already in use"
  fix:
    - text: "Check what {error.fields.device} contains, and select another disk if its data is still needed"
      on: "{node}"
      command: "lsblk -f {error.fields.device}"

- id: disk-shrink
  means: unsupported
  match: 'shrinking disks is not supported|unable to shrink disk size'
  because: "the requested size was smaller than the disk, and disks cannot be shrunk"
  sample: "shrinking disks is not supported"
  fix:
    - text: "Specify a larger size, or prefix the size with `+` to add it to the current size"

- id: backup-protected
  means: protected
  match: 'cannot remove protected (?:archive|volume) '''
  because: "the backup was protected"
  sample: "cannot remove protected volume 'backup/a.vma' on 'nas'"
  fix:
    - text: "Remove the protection from the backup only if it is no longer needed"

- id: snapshot-missing
  means: missing
  match: 'snapshot ''(?P<snapshot>[^'']+)'' does not exist'
  because: "snapshot {error.fields.snapshot} was not found"
  sample: "snapshot 'before' does not exist"
  fix:
    - text: "Compare the snapshots in the configuration of the guest with those on its storage"

- id: snapshot-not-in-image
  means: missing
  match: 'Could not apply snapshot ''(?P<snapshot>[^'']+)'': .*No such file or directory'
  because: "one of its disk images lacked snapshot {error.fields.snapshot}"
  sample: "qemu-img: Could not apply snapshot 'before': Failed to load snapshot: No such file or directory"
  fix:
    - text: "Check the data in the guest before you rely on it. The rollback may have reverted only some of its disks"

- id: rollback-not-latest
  means: unsupported
  match: 'can''t rollback, (?:.* is not (?:the )?most recent snapshot|more recent snapshots exist)'
  because: "a newer snapshot existed"
  sample: "can't rollback, 'old' is not most recent snapshot on 'tank:vm-101-disk-0'"
  fix:
    - text: "Back up the guest, because a rollback discards its current data. Then delete the newer snapshots if they are no longer needed, and repeat the rollback"

- id: no-snapshot-support
  means: unsupported
  match: 'snapshot feature is not available|storage ''[^'']+'' does not support snapshots|can''t snapshot this image format'
  because: "a disk of the guest did not support snapshots"
  sample: "snapshot feature is not available"
  fix:
    - text: "Move the disks of the guest to a storage or format that supports snapshots"

- id: no-transfer-format
  means: unsupported
  match: 'import/export format|cannot migrate from storage type '''
  because: "the two storage types had no common transfer format"
  sample: "no matching import/export format found for storage 'fast'"
  fix:
    - text: "Select a target storage of the same type as the source (`--targetstorage`), because the disk cannot be transferred between these two types"

- id: disk-format
  means: unsupported
  match: 'unsupported format ''(?P<format>\w+)'''
  because: "the storage did not support the {error.fields.format} format"
  sample: "unsupported format 'qcow2'"
  fix:
    - text: "Convert the disk to raw format, or select a target storage that supports its current format"

- id: no-direct-io
  means: unsupported
  match: 'not support O_DIRECT'
  because: "the file system did not support direct I/O"
  sample: "filesystem does not support O_DIRECT"
  fix:
    - text: "Set the cache mode of the affected disk to `writeback`"
      on: "{node}"
      command: "{tool} config {vmid}"

# Guests

- id: guest-hibernated
  means: locked
  match: 'is locked \(suspended\)'
  because: "the guest was hibernated"
  sample: "VM is locked (suspended)"
  fix:
    - text: "Resume the guest first"

- id: guest-locked
  means: locked
  match: '\b(?:VM|CT)(?: \d+)? is locked(?: \((?P<lock>[a-z-]+)\))?'
  because: "the guest was locked[[ ({error.fields.lock})]]"
  sample: "VM is locked (backup)"
  fix:
    - text: "Remove the lock from the guest"
      on: "{node}"
      command: "{tool} unlock {vmid}"
      requires: lock-stale
      follows_check: true
      while: lasting

- id: backup-limit
  means: limit
  match: 'There is a max backup limit of (?P<count>\d+)'
  because: "the guest had reached its backup limit of {error.fields.count}"
  sample: "There is a max backup limit of 1 enforced by the target storage or the vzdump parameters."
  fix:
    - text: "Raise the retention of the storage or the job, or allow the job to prune old backups"

- id: backup-directory-missing
  means: missing
  match: '\b(?P<option>tmpdir|dumpdir) ''(?P<path>[^'']+)'' does not exist'
  because: "the directory {error.fields.path} ({error.fields.option}) did not exist"
  sample: "tmpdir '/mnt/scratch' does not exist"
  fix:
    - text: "Mount or create {error.fields.path}, or correct `{error.fields.option}` in /etc/vzdump.conf or in the job"
      on: "{node}"
      command: "grep -n {error.fields.option} /etc/vzdump.conf /etc/pve/jobs.cfg"

- id: backup-directory-not-writable
  means: unavailable
  match: 'unable to create temporary directory ''(?P<path>/[^'']+)/vzdump[^/'']+'''
  because: "vzdump could not write to {error.fields.path}"
  sample: "unable to create temporary directory '/mnt/pve/nas/dump/vzdump-lxc-200-2026_03_14-01_00_00.tmp'"
  fix:
    - text: "Check that {error.fields.path} is mounted read-write, has free space and is writable for root"
      on: "{node}"
      command: "timeout -k 5 20 findmnt -o TARGET,AVAIL,OPTIONS -T {error.fields.path}"

- id: backup-tmpdir-unsuitable
  means: unsupported
  match: 'rsync.*\b(?:set_acl|chown|lsetxattr|mknod|symlink)\b.*Operation not (?:supported|permitted)'
  because: "the container's file attributes could not be copied"
  sample: "rsync: [generator] set_acl: sys_acl_set_file(var/log/journal, ACL_TYPE_ACCESS): Operation not supported (95)"
  fix:
    - text: "Set `tmpdir` in /etc/vzdump.conf to a local file system that supports ACLs and has space for the container"
      where: {during: backup}

- id: archive-truncated
  means: damaged
  match: '^(?:tar: Unexpected EOF in archive|\S+ : Read error \(39\) : premature end|gzip: \S+ unexpected end of file)'
  because: "the archive[[ {error.fields.archive}]] was truncated"
  sample: "tar: Unexpected EOF in archive"
  fix:
    - text: "Use another archive, or copy this one again from its source. Keep the truncated file, because a part of its data may exist nowhere else"

- id: archive-too-large
  means: limit
  match: '\b(?:zstd|gzip|pigz|lzop|vma_queue_write|tar): .*File too large'
  because: "the archive exceeded the largest file size of its file system"
  sample: "zstd: error 70 : Write error : cannot write block : File too large"
  fix:
    - text: "Use a backup storage that supports large files. FAT32 is limited to 4 GiB"

- id: backup-hook-failed
  means: command_failed
  match: 'command ''(?P<path>/[^\s''…]+) (?P<phase>job-init|job-start|backup-start)\b[^'']*'' failed'
  because: "the hook script {error.fields.path} failed in the phase {error.fields.phase}"
  general: true
  sample: "command '/usr/local/bin/hook job-start' failed: exit code 1"
  fix:
    - text: "Fix the error that {error.fields.path} printed in the task log. The script must exit with 0 in every phase"

- id: backup-lock
  means: locked
  match: 'can''t ac?quire lock ''(?:/var)?/run/vzdump\.lock'' (?:- got timeout|\(wait = 0\))'
  because: "another backup job held the vzdump lock"
  sample: "can't acquire lock '/var/run/vzdump.lock' - got timeout"
  fix:
    - text: "Check which backup job is running or hanging[[ on {node}]], and schedule the jobs so that they do not overlap, or raise `lockwait` in /etc/vzdump.conf"
      on: "{node}"
      command: "pvenode task list --source all --typefilter vzdump --limit 10"

- id: lock-file
  means: locked
  match: 'can''t (?:lock file|ac?quire lock) ''(?P<path>[^'']+)'' - got timeout'
  because: "another process held the lock file {error.fields.path}"
  sample: "can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout"
  fix:
    - text: "Check which process holds {error.fields.path}, and wait for its task or stop it"
      on: "{node}"
      command: "fuser -v {error.fields.path}"

- id: cluster-lock
  means: locked
  match: 'got lock request timeout'
  because: "a cluster-wide lock could not be acquired in time"
  sample: "cfs-lock 'storage-nas' error: got lock request timeout"
  fix:
    - text: "Check which task on any node is using the same storage or configuration, and wait until it has finished"

- id: backup-guest-missing
  means: missing
  match: 'unable to find VM ''(?P<vmid>\d+)'''
  because: "guest {error.fields.vmid} did not exist"
  sample: "unable to find VM '418'"
  fix:
    - text: "Remove guest {error.fields.vmid}, which does not exist, from the backup job"

- id: mount-source-missing
  means: missing
  match: 'No such file or directory - Failed to mount "(?P<path>(?P<source>/[^"]+))"|directory ''(?P<path_>(?P<directory>/[^'']+))'' does not exist$'
  because: "[[{error.fields.source} could not be mounted due to a missing path]][[the directory {error.fields.directory} did not exist]]"
  sample: 'No such file or directory - Failed to mount "/srv/scans" onto "/usr/lib/x86_64-linux-gnu/lxc/rootfs/scans"'
  fix:
    - text: "Restore {error.fields.path}[[ on {node}]], or correct or remove the mount entry of the container. An `lxc.mount.entry` also needs an existing target or the option `create`"

- id: device-node-missing
  means: missing
  match: '(?:Device |no such (?:serial|parallel) device |Could not open '')(?P<path>/dev/[^\s'']+)(?: does not exist|'': No such file|$)'
  because: "the device {error.fields.path} did not exist"
  sample: "Device /dev/dri/card1 does not exist"
  fix:
    - text: "Reconnect {error.fields.path} or load its driver. If the device has another name now, correct the guest's configuration"

- id: mount-disconnected
  means: unavailable
  match: '^Script exited with status (?:107|112)$'
  because: "the source of a mount point was disconnected"
  sample: "Script exited with status 107"
  fix:
    - text: "Mount the shares and FUSE file systems that the container uses again"

- id: hook-script-failed
  means: command_failed
  match: 'hookscript error for \d+ on pre-start: command ''(?P<path>/[^\s''…]+) '
  because: "the hook script {error.fields.path} failed"
  sample: "hookscript error for 100 on pre-start: command '/var/lib/vz/snippets/a.sh 100 pre-start' failed: exit code 1"
  fix:
    - text: "Fix the error that {error.fields.path} printed in the task log. The script may refuse the start intentionally. If the guest no longer needs it, remove its `hookscript` option"

- id: hook-script-not-executable
  means: permission
  match: 'hookscript error for \d+ on pre-start: script ''(?P<script>[^'']+)'' is not executable'
  because: "the hook script {error.fields.script} was not executable"
  sample: "hookscript error for 100 on pre-start: script 'local:snippets/a.sh' is not executable"

- id: guest-undefined
  means: missing
  match: 'Configuration file ''nodes/[^/'']+/(?:qemu-server|lxc)/\d+\.conf'' does not exist|unable to find configuration file for (?:VM|CT) \d+'
  general: true
  sample: "Configuration file 'nodes/alpha/qemu-server/130.conf' does not exist"

- id: exited-on-target
  means: unavailable
  match: 'resume failed - VM (?P<vmid>\d+) (?:not running|qmp command ''[\w-]+'' failed - client closed connection)'
  because: "its QEMU process exited on the target"
  sample: "tunnel replied 'ERR: resume failed - VM 101 not running' to command 'resume 101'"

- id: qemu-not-responding
  means: timed_out
  match: 'unable to connect to VM \d+ qmp socket - timeout after \d+ retries'
  because: "the QEMU process did not respond"
  general: true
  sample: "VM 101 qmp command 'query-status' failed - unable to connect to VM 101 qmp socket - timeout after 31 retries"

- id: guest-already-running
  means: exists
  match: '^(?:VM|CT) \d+ already running$'
  general: true
  sample: "VM 101 already running"

- id: guest-not-running
  means: unsupported
  match: '^(?:VM|CT) \d+ not running$'
  general: true
  sample: "CT 101 not running"

- id: guest-id-taken
  means: exists
  match: '\b(?:VM|CT) \d+ already exists'
  general: true
  sample: "unable to create VM 101 - VM 101 already exists on node 'alpha'"

- id: snapshot-name-taken
  means: exists
  match: 'snapshot name ''[^'']+'' already used'
  general: true
  sample: "snapshot name 'before' already used"

- id: guest-protected
  means: protected
  match: 'protection mode enabled'
  because: "the protection option of the guest was enabled"
  sample: "can't remove VM 101 - protection mode enabled"
  fix:
    - text: "Disable Protection in the options of the guest only if the guest or its disk is meant to be removed or changed"

- id: guest-in-ha
  means: protected
  match: 'used in HA resources and purge parameter not set'
  because: "the guest was still an HA resource"
  sample: "unable to remove VM 101 - used in HA resources and purge parameter not set."
  fix:
    - text: "Remove the guest from the HA resources only if it is meant to be deleted. Deleting it with `--purge` removes its HA resource and its replication jobs too"

- id: ha-stop-mode
  means: unsupported
  match: 'Cannot execute a backup with stop mode on a HA managed'
  because: "stop mode cannot be used for a guest that HA keeps running"
  sample: "Cannot execute a backup with stop mode on a HA managed and enabled Service."
  fix:
    - text: "Use snapshot mode for the backup of this guest"

- id: guest-is-template
  means: unsupported
  match: 'you can''t start a vm if it''s a template'
  because: "the VM was a template"
  sample: "you can't start a vm if it's a template"
  fix:
    - text: "Clone the template, and start the clone"

- id: template-with-snapshots
  means: unsupported
  match: 'unable to create template, because (?:VM|CT) contains snapshots'
  because: "the guest had snapshots"
  sample: "unable to create template, because VM contains snapshots"
  fix:
    - text: "Convert a full clone of the guest, or delete its snapshots if they are no longer needed"

- id: guest-must-be-stopped
  means: unsupported
  match: '(?:VM \d+ is running - destroy failed|cannot move volumes of a running container|can''t overwrite running container|cannot (?:move|clone) TPM state while VM is running|cannot run fsck when container is running)'
  because: "the guest was running"
  sample: "VM 101 is running - destroy failed"
  fix:
    - text: "Shut down the guest first"
      acts: [restart guest]

- id: root-only
  means: permission
  match: 'only root can (?:set|modify|delete) ''(?P<option>[^'']+)'' config'
  because: "only root@pam may change the option {error.fields.option}"
  sample: "only root can set 'args' config"
  fix:
    - text: "Log in as root@pam without an API token, or use a resource mapping if the option is a PCI or USB device"

- id: hook-script
  means: missing
  match: '[Tt]he hook script ''(?P<path>[^'']+)'' (?:does not exist|is not executable)'
  because: "hook script {error.fields.path} was missing or not executable"
  sample: "The hook script '/usr/local/bin/hook' is not executable."
  fix:
    - text: "Check that {error.fields.path} exists and is executable[[ on {node}]]"

- id: hotplug-without-numa
  means: disabled
  match: 'NUMA needs to be enabled for memory hotplug'
  because: "memory hotplug was enabled without NUMA"
  sample: "NUMA needs to be enabled for memory hotplug"
  fix:
    - text: "Enable NUMA in the processor settings of the VM, or disable memory hotplug"

- id: firmware-missing
  means: missing
  match: 'EFI (?:base|vars) image ''(?P<path>[^'']+)'' not found'
  because: "the UEFI firmware {error.fields.path} was missing"
  sample: "EFI base image '/usr/share/pve-edk2-firmware/OVMF_CODE_4M.fd' not found"
  fix:
    - text: "Install the packages pve-edk2-firmware-ovmf and pve-edk2-firmware-legacy again[[ on {node}]]"

# `helper_failed` keeps an exit code that would be too vague, because its program shows which part of the VM failed.
- id: tpm-not-set-up
  means: helper_failed
  match: 'command ''(?:/\S*/)?swtpm(?:_setup)? .*'' failed|failed to start swtpm'
  because: "its TPM could not be set up"
  sample: "start failed: command 'swtpm_setup --tpmstate file:///dev/zvol/tank/vm-101-disk-2 --tpm2' failed: exit code 1"
  fix:
    - text: "Check that the TPM state volume[[ {error.fields.named_volume}]] (`tpmstate0`) exists, and that its storage can activate and write it"
      caution: "Do not delete or recreate that volume, because the guest may need its keys, as for BitLocker."

- id: virtiofsd-missing
  means: missing
  match: 'virtiofsd is not installed'
  because: "virtiofsd was not installed[[ on {elsewhere}]]"
  sample: "virtiofsd is not installed. To use virtio-fs, install virtiofsd via apt."
  fix:
    - text: "Install the package virtiofsd[[ on {node}]], or remove the Virtiofs device from the VM"

- id: scope-left-over
  means: locked
  match: 'timeout waiting on systemd|Unit \d+\.scope (?:already exists|was already loaded)'
  because: "processes of the VM's previous run had not exited"
  sample: "timeout waiting on systemd"
  fix:
    - text: "End the processes that remain in the scope of the VM. One in state D exits only when its storage responds"
      on: "{node}"
      command: "systemctl status {vmid}.scope --no-pager"

- id: rootfs-unset
  means: missing
  match: 'missing ''(?:rootfs'' configuration|(?:arch|ostype)'' - internal error)'
  because: "the configuration of the container was incomplete"
  sample: "missing 'rootfs' configuration"
  fix:
    - text: "Restore the lines `arch`, `ostype` and `rootfs` of the container's configuration. `pvesm extractconfig` prints them from a backup, and `pvesm list` shows its volume"

- id: ovs-missing
  means: missing
  match: 'Open VSwitch is not installed'
  because: "Open vSwitch was not installed[[ on {elsewhere}]]"
  sample: "Open VSwitch is not installed (need package 'openvswitch-switch')"
  fix:
    - text: "Install openvswitch-switch[[ on {node}]], or use a Linux bridge"

- id: id-range-not-delegated
  means: missing
  match: 'new(?P<kind>[ug]id)map: [ug]id range \[[0-9-]+\) -> \[(?P<first>[0-9]+)-[0-9]+\) not allowed'
  because: "/etc/sub{error.fields.kind} did not allow mapping host ID {error.fields.first}"
  sample: 'newgidmap failed to write mapping "newgidmap: gid range [44-45) -> [44-45) not allowed"'
  fix:
    - text: "Add a line of the form `root:FIRST:COUNT` to /etc/sub{error.fields.kind} for each range of host IDs that the container maps"
      on: "{node}"
      command: "cat /etc/subuid /etc/subgid"

- id: bridge-missing
  means: missing
  match: 'bridge ''(?P<bridge>[^'']+)'' does not exist'
  because: "bridge {error.fields.bridge} did not exist[[ on {elsewhere}]]"
  sample: "bridge 'vmbr7' does not exist"
  fix:
    - text: "Check that bridge {error.fields.bridge} is configured[[ on {node}]] and that its `bridge-ports` match the current NIC names, then fix the network configuration or assign another bridge to the guest"
      on: "{node}"
      command: "ip -br link && grep -A 9 vmbr /etc/network/interfaces"

- id: bridge-without-port
  means: missing
  match: 'no physical interface on bridge ''(?P<bridge>[^'']+)'''
  because: "bridge {error.fields.bridge} had no physical interface for the VLAN"
  sample: "no physical interface on bridge 'vmbr0'"
  fix:
    - text: "Check that the `bridge-ports` of {error.fields.bridge} match the current NIC names, or make the bridge VLAN aware"
      on: "{node}"
      command: "ip -br link && grep -A 9 vmbr /etc/network/interfaces"

- id: iommu-group
  means: unsupported
  match: 'group \d+ is not viable'
  because: "the IOMMU group of a passthrough device was shared with the node"
  sample: "vfio 0000:01:00.0: group 1 is not viable"
  fix:
    - text: "Pass all devices of the IOMMU group through to the VM, or move the device to another slot"
      on: "{node}"
      command: "pvesh get /nodes/{node}/hardware/pci --pci-class-blacklist ''"

- id: pci-unusable
  means: unavailable
  match: 'vfio (?P<device>[0-9a-f]{4,5}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): (?P<detail>(?:error|failed|Failed|Could not|no iommu_group)[^\n]*)'
  general: true
  because: "PCI device {error.fields.device} could not be passed through ({error.fields.detail})"
  sample: "vfio 0000:01:00.0: failed to open /dev/vfio/14: Device or resource busy"
  fix:
    - text: "Check that PCI device {error.fields.device} exists, that its driver is vfio-pci, and that neither the node nor another VM uses a device of its IOMMU group. Correct that, or remove the device from the VM"
      on: "{node}"
      command: "lspci -nnk -s {error.fields.device} && ls /sys/bus/pci/devices/{error.fields.device}/iommu_group/devices"

- id: iommu-off
  means: disabled
  match: 'IOMMU not present'
  because: "the IOMMU was not enabled[[ on {elsewhere}]]"
  sample: "cannot prepare PCI pass-through, IOMMU not present"
  fix:
    - text: "Enable the IOMMU (VT-d or AMD-Vi) in the firmware and the kernel[[ on {node}]], or remove the passthrough device from the VM"

- id: pci-missing
  means: missing
  match: 'no PCI device found for ''(?P<device>[^'']+)'''
  because: "PCI device {error.fields.device} was not found[[ on {elsewhere}]]"
  sample: "no PCI device found for '0000:01:00.0'"
  fix:
    - text: "Look up the current address of the device, then correct or remove the `hostpci` entry of the VM"
      on: "{node}"
      command: "lspci -nn"

- id: mapping-missing
  means: missing
  match: '(?P<bus>PCI|USB) device mapping not found for ''(?P<mapping>[^'']+)'''
  because: "{error.fields.bus} mapping {error.fields.mapping} was not found[[ on {elsewhere}]]"
  sample: "PCI device mapping not found for 'gpu'"
  fix:
    - text: "Add the device[[ of {node}]] to mapping {error.fields.mapping} under Datacenter > Resource Mappings"

- id: mapping-invalid
  means: missing
  match: 'PCI device mapping invalid \(hardware probably changed\)'
  because: "a PCI mapping did not match the hardware[[ on {elsewhere}]]"
  sample: "PCI device mapping invalid (hardware probably changed): 'id' does not match"
  fix:
    - text: "Check the device, then update its mapping under Datacenter > Resource Mappings"

- id: pci-in-use
  means: locked
  match: 'PCI device ''(?P<device>[^'']+)'' already in use by (?:running )?VMID ''?(?P<other>\d+)'
  because: "VM {error.fields.other} was using PCI device {error.fields.device}"
  sample: "PCI device '0000:01:00.0' already in use by VMID '102'"
  fix:
    - text: "Stop VM {error.fields.other}, or remove PCI device {error.fields.device} from one of the two VMs"

- id: local-devices
  means: unsupported
  match: '(?:can''t|cannot) (?:live[ -])?migrate .*(?:local (?:devices|resources)|uses following mapped devices)'
  because: "the VM used local devices"
  sample: "can't migrate VM which uses local devices: hostpci0"
  fix:
    - text: "Remove the passthrough devices from the VM before you migrate it"

- id: vfio-state
  means: unsupported
  match: 'VFIO migration (?:is )?not supported'
  because: "the state of a passthrough device could not be saved"
  sample: "VFIO migration is not supported in kernel"
  fix:
    - text: "Take the snapshot without RAM (`--vmstate 0`) or while the VM is stopped"
      where: {during: {not: migration}}
    - text: "Shut down the VM before you migrate it"
      acts: [restart guest]
      where: {during: migration}

- id: snapshot-blocks-migration
  means: unsupported
  match: 'online storage migration not possible if (?:non-replicated )?snapshot exists'
  because: "a local disk of the running VM had snapshots"
  sample: "online storage migration not possible if non-replicated snapshot exists"
  fix:
    - text: "Migrate the VM while it is stopped, or delete its snapshots if they are no longer needed"

- id: snapshot-not-migratable
  means: unsupported
  match: 'non-migratable snapshot exists'
  because: "a local disk had snapshots that its storage cannot transfer"
  sample: "non-migratable snapshot exists"
  fix:
    - text: "Delete the snapshots if they are no longer needed, or back up the guest and restore it on the other node"

- id: not-a-replication-target
  means: unsupported
  match: 'Cannot live-migrate replicated VM to node ''(?P<host>[^'']+)'' - not a replication'
  because: "{error.fields.host} was not a replication target of the VM"
  sample: "Cannot live-migrate replicated VM to node 'beta' - not a replication target."
  fix:
    - text: "Add a replication job to {error.fields.host} and let it run once, or migrate the VM to a node that has a replica"

- id: local-cdrom
  means: unsupported
  # A live migration replaces the first message with the second (qemu-server:src/PVE/QemuMigrate.pm).
  match: "local cdrom image|:iso/[^']+': can't live migrate attached local disks"
  because: "a local ISO image was attached"
  sample: "can't migrate local disk 'local:iso/a.iso': local cdrom image"
  fix:
    - text: "Detach the local ISO image from the VM, or move it to a shared storage"

- id: bind-mount
  means: unsupported
  match: 'local bind mount point'
  because: "the container had a local bind mount point"
  sample: "cannot migrate local bind mount point 'mp0'"
  fix:
    - text: "Remove the bind mount before the migration, or mark it with `shared=1` if both nodes have the same directory"

- id: guest-running
  means: unsupported
  match: '--online or --restart|running VM without --online|lxc live migration is currently not implemented|can only be migrated in restart mode'
  because: "the guest was running"
  sample: "can't migrate running container without --online or --restart"
  fix:
    - text: "Migrate the running guest with `--online` (VM) or `--restart` (container, which is stopped and started again)"
      acts: [restart guest]

- id: too-many-vcpus
  means: limit
  match: 'MAX (?P<count>\d+) vcpus allowed'
  because: "the VM had more than the {error.fields.count} vCPUs allowed[[ on {elsewhere}]]"
  sample: "MAX 4 vcpus allowed per VM on this node"
  fix:
    - text: "Reduce the number of vCPUs of the guest to at most {error.fields.count}"
      on: "{node}"
      command: "{tool} config {vmid}"

- id: no-memory
  means: limit
  match: 'Cannot allocate memory|hugepage allocation failed'
  because: "memory could not be allocated[[ on {elsewhere}]]"
  sample: "cannot set up guest memory 'pc.ram': Cannot allocate memory"
  fix:
    - text: "Free up memory[[ on {node}]], or reduce the memory of the guest"
      on: "{node}"
      command: "head -n 3 /proc/meminfo"

- id: vcpus-above-cores
  means: unsupported
  match: 'maxcpus \((?P<cores>\d+)\) < smp_cpus \((?P<vcpus>\d+)\)'
  because: "the number of vCPUs ({error.fields.vcpus}) exceeded that of the configured cores ({error.fields.cores})"
  sample: "Invalid CPU topology: maxcpus must be equal to or greater than smp: sockets (1) * cores (1) == maxcpus (1) < smp_cpus (4)"

- id: iso-without-media
  means: unsupported
  match: '(?P<drive>\w+): explicit media parameter is required for iso images'
  because: "the ISO image in {error.fields.drive} lacked the option media=cdrom"
  sample: "ide0: explicit media parameter is required for iso images"

- id: kvm-off
  means: disabled
  match: 'KVM virtuali[sz]ation configured, but not available'
  because: "KVM virtualization was not available[[ on {elsewhere}]]"
  sample: "KVM virtualisation configured, but not available."
  fix:
    - text: "Enable virtualization (VT-x or AMD-V) in the firmware[[ on {node}]]"

- id: cpu-feature
  means: version
  match: '[Hh]ost doesn''t support requested feature'
  because: "the CPU[[ on {elsewhere}]] lacked a feature of the configured CPU type"
  sample: "kvm: warning: host doesn't support requested feature: CPUID.01H:ECX.aes [bit 25]"
  fix:
    - text: "Select a CPU type for the VM that all of its nodes support"

- id: qemu-too-old
  means: version
  match: 'is too old to run machine type|unsupported machine type'
  because: "QEMU[[ on {elsewhere}]] was too old for the machine type of the VM"
  sample: "Installed QEMU version '8.1.5' is too old to run machine type 'pc-q35-9.0+pve0', please upgrade node 'beta'"
  fix:
    - text: "Upgrade pve-qemu-kvm[[ on {node}]], or select an older machine version for the VM"

- id: shutdown-ignored
  means: timed_out
  match: 'powerdown failed'
  because: "the VM did not stop in time"
  sample: "VM quit/powerdown failed - got timeout"
  fix:
    - text: "Check on the guest's console why it does not shut down, and use Stop only as a last resort, because it is equivalent to a power loss"

- id: device-files
  means: unsupported
  match: 'Cannot mknod: Operation not permitted'
  because: "the device files in the archive could not be created"
  sample: "tar: ./dev/null: Cannot mknod: Operation not permitted"
  fix:
    - text: "Restore the backup as a privileged container (`--unprivileged 0`)"

# A live import and a live restore both end with this text, after they have stopped the VM.
- id: live-restore-failed
  means: damaged
  match: '\blive-restore failed'
  because: "the disks could not be copied completely"
  sample: "live-restore failed"

- id: distribution-unknown
  means: unsupported
  match: 'detect OS distribution'
  because: "the distribution of the container was not recognized"
  sample: "unable to detect OS distribution"
  fix:
    - text: "Create the container with `--ostype unmanaged`, so that Proxmox VE does not modify its operating system"

- id: distribution-too-new
  means: version
  match: '(?i)unsupported (?:alma|alpine|arch|centos|debian|devuan|fedora|gentoo|nixos|open|redhat|rocky|suse|ubuntu)[\w ]{0,30}(?:release|version) '''
  because: "pve-container did not support that release of the distribution"
  sample: "unsupported Ubuntu version '30.04'"
  fix:
    - text: "Update pve-container[[ on {node}]], or create the container with `--ostype unmanaged`"

# These errors do not name one cause, so the headline quotes them.

- id: file-system-not-mountable
  means: damaged
  match: 'can''t read superblock|bad option, bad superblock|Structure needs cleaning|fsconfig\S* (?:system call )?failed: Bad message'
  sample: "can't read superblock on /dev/loop0"
  fix:
    - text: "Check that the storage has free space and that the kernel logs no I/O errors. Then copy the volume of the stopped container, and repair its file system with `pct fsck` and the option `--force 1`"
      caution: "A repair can discard data, so do not run it without the copy."
      where: {during: start, guests: {contains: "ct:"}}

- id: id-mapping
  means: missing
  match: 'newuidmap'
  general: true
  sample: "newuidmap failed to write mapping"
  fix:
    - text: "Add a line such as `root:100000:65536` to /etc/subuid and /etc/subgid for each range of host IDs that the container maps"
      on: "{node}"
      command: "cat /etc/subuid /etc/subgid"

- id: osd-keyring
  means: missing
  match: '(?i)(?:unable to (?:find|open)|no keyring).*bootstrap-osd|bootstrap-osd.*(?:No such file|denied|authentication error)'
  general: true
  sample: "unable to find a keyring on /var/lib/ceph/bootstrap-osd/ceph.keyring"
  fix:
    - text: "Export the Ceph bootstrap-osd keyring[[ on {node}]]"
      on: "{node}"
      command: "timeout -k 5 20 ceph auth get client.bootstrap-osd -o /var/lib/ceph/bootstrap-osd/ceph.keyring"

- id: sdn-dhcp
  means: unavailable
  match: 'dnsmasq'
  general: true
  sample: "The name uk.org.thekelleys.dnsmasq.zone1 was not provided by any .service files"
  fix:
    - text: "Start the DHCP service of the guest's SDN zone, or install dnsmasq and apply the SDN configuration again if it is missing"
      caution: "Applying it also activates the pending network changes (/etc/network/interfaces.new) of every node. Review them first."

- id: network-device
  means: missing
  match: 'create network device'
  general: true
  sample: "Failed to create network device"
  fix:
    - text: "Check that the bridge and the VLAN of the guest exist[[ on {node}]]"
      on: "{node}"
      command: "{tool} config {vmid} && ip -br link"

- id: listen-address-not-local
  means: missing
  match: '(?i)(?:unable to create socket|\bbind|\blisten).*Cannot assign requested address'
  because: "the address to listen on did not exist[[ on {elsewhere}]]"
  sample: "Failed to bind socket: Cannot assign requested address"
  fix:
    - text: "Set `LISTEN_IP` in /etc/default/pveproxy to an address that exists[[ on {node}]], or remove that line"
      on: "{node}"
      command: "ip -br address && grep LISTEN_IP /etc/default/pveproxy"
      where: {unit: [pveproxy, spiceproxy]}
    - text: "Check that the loopback interface is up, because pvedaemon listens on 127.0.0.1"
      on: "{node}"
      command: "ip -br address show lo"
      where: {unit: pvedaemon}
    - text: "Check that each `ring0_addr` or other link address of this node in corosync.conf is configured on one of its interfaces"
      on: "{node}"
      command: "ip -br address && grep -E 'name:|ring[0-9]_addr' /etc/corosync/corosync.conf"
      where: {unit: corosync}
    - text: "Set `ListenAddress` in /etc/ssh/sshd_config to an address that exists[[ on {node}]], or remove that line"
      on: "{node}"
      command: "ip -br address && grep -ri '^ListenAddress' /etc/ssh"
      where: {unit: [ssh, sshd]}
    - text: "Remove or correct the configured address that does not exist[[ on {node}]]. For pveproxy and spiceproxy, this is `LISTEN_IP` in /etc/default/pveproxy"
      where: {unit: "", during: ""}
    - text: "Check that the target node has an address in the migration network (datacenter.cfg) and that its address in /etc/hosts is correct"
      where: {during: migration}
    - text: "Remove or correct the configured address that does not exist[[ on {node}]]"
      where: {unit: {not: ["", pveproxy, spiceproxy, pvedaemon, corosync, ssh, sshd]}}
    - text: "Remove or correct the configured address that does not exist[[ on {node}]]"
      where: {unit: "", during: {not: ["", migration]}}

- id: address-not-local
  means: missing
  match: 'Cannot assign requested address'
  general: true
  sample: "connect: Cannot assign requested address"
  fix:
    - text: "Remove or correct the configured address that does not exist[[ on {node}]]"

- id: address-in-use
  means: locked
  match: 'Address already in use'
  general: true
  sample: "unable to create socket - Address already in use"
  fix:
    - text: "Check which process is using the port"
      on: "{node}"
      command: "ss -tulpn"

- id: name-unresolved
  means: unresolved
  match: 'Name or service not known|Temporary failure in name resolution|Could not resolve host'
  general: true
  because: "a host name could not be resolved"
  sample: "ssh: Could not resolve hostname beta: Name or service not known"
  fix:
    - text: "Check the host name, and the DNS settings[[ on {node}]]"
      on: "{node}"
      command: "cat /etc/resolv.conf /etc/hosts"

- id: server-unreachable
  means: unreachable
  match: '(?:error connecting to https?://|Can''t connect to )(?P<host>[\w.-]+|\[[0-9a-f:]+\]):(?P<port>\d+)\b.*?(?P<reason>No route to host|Network is unreachable|Connection timed out)'
  general: true
  because: "{error.fields.host} was unreachable on port {error.fields.port} ({error.fields.reason})"
  sample: "error connecting to https://192.0.2.9:8007/ - tcp connect error: No route to host (os error 113)"
  fix:
    - text: "Check that {error.fields.host} is powered on, and check the route, VLAN and firewall on the path to it"

- id: server-refused
  means: unreachable
  match: '(?:error connecting to https?://|Can''t connect to )(?P<host>[\w.-]+|\[[0-9a-f:]+\]):(?P<port>\d+)\b.*?Connection refused'
  general: true
  because: "{error.fields.host} refused the connection to port {error.fields.port}"
  sample: "Can't connect to 192.0.2.9:8007 (Connection refused)"
  fix:
    - text: "Check that the service on port {error.fields.port} of {error.fields.host} is running and that no firewall rejects the connection"

- id: unreachable
  means: unreachable
  # The two exceptions come from clients of the local pmxcfs.
  match: '(?i)No route to host|(?<!ipcc_send_rec\[\d\] failed: )(?<!access control list: )Connection (?:refused|timed out|reset|closed)|Network is unreachable|(?:send disconnect|write failed|port \d+): Broken pipe'
  general: true
  sample: "read failed: Connection reset by peer"
  fix:
    - text: "Check that the remote host and its service are running, and check the network path to them"

- id: io-error
  means: io_error
  # The block layer has an errno of its own for a medium error (ENODATA), a target error and a failed integrity check.
  match: 'Input/output error|Remote I/O error|\bI/O error\b|failed with err -(?:5|52|61|84|121)\b|\bread(?:ing)?\b.*: (?:No data available|Invalid exchange)|No data available \(os error 61\)'
  general: true
  sample: "job failed with err -5 - Input/output error"
  fix:
    - text: "Check which disk or storage returns the I/O errors. If the path is on a share, also check the kernel log and the file system of its server"
      on: "{node}"
      command: "journalctl _TRANSPORT=kernel --no-pager | grep -iE 'error, dev |i/o error|zio pool=' | tail -n 20"

- id: storage-inactive
  means: unavailable
  match: 'activate storage'
  general: true
  sample: "could not activate storage 'nas'"
  fix:
    - text: "Check that the storage exists and that its disk or server is reachable[[ from {node}]]"
      on: "{node}"
      command: "timeout -k 5 20 pvesm status"

- id: cluster-files-read-only
  means: no_quorum
  match: 'cfs-lock |Permission denied.*/etc/pve'
  general: true
  sample: "cfs-lock 'file-replication_cfg' error: pve cluster filesystem not online"
  fix:
    - text: "Check that pve-cluster is running and that the node has quorum"
      on: "{node}"
      command: "pvecm status"

- id: not-permitted
  means: permission
  match: 'Operation not permitted'
  general: true
  sample: "Could not open '/var/lib/vz/a.raw': Operation not permitted"
  fix:
    - text: "Check with `lsattr` whether the file in the error is immutable (`i`), as template disks are, and clear the flag with `chattr -i` if it is unintended"
      where: {during: start}

- id: permission-denied
  means: permission
  match: 'Permission denied'
  general: true
  sample: "tar: /mnt/pve/nas/dump/a.tmp: Cannot open: Permission denied"
  fix:
    - text: "Allow the container's mapped users to write to the backup storage (on NFS, map all users to one with write access), or set `tmpdir` in /etc/vzdump.conf to a local directory[[ on {node}]]"
      where: {during: backup, guests: {contains: "ct:"}}

# A command-line tool waits for the result on a pipe, and reads nothing if its worker dies (PVE::RESTEnvironment).
- id: worker-died
  means: interrupted
  match: 'got unexpected control message:\s*$'
  because: "the worker process died"
  sample: "got unexpected control message: "
  fix:
    - text: "Check who or what killed the task, such as the OOM killer"

- id: interrupted
  means: interrupted
  match: 'interrupted by signal|received interrupt'
  general: true
  sample: "interrupted by signal"
  fix:
    - text: "Check who or what stopped the task"

- id: storage-command-timeout
  means: timed_out
  match: 'command ''(?:\S*/)?(?P<program>lvs|vgs|pvs|lvcreate|lvremove|lvchange|vgchange|zfs|zpool|rbd|iscsiadm|qemu-img)\b.*'' failed: got timeout'
  because: "the {error.fields.program} command timed out"
  sample: "command '/sbin/vgs --noheadings' failed: got timeout"
  fix:
    - text: "Check the load of the storage[[ {error.fields.storage}]][[ on {node}]], and check that its disks or its server respond"
      on: "{node}"
      command: "timeout -k 5 20 pvesm status"

- id: timed-out
  means: timed_out
  match: 'can''t lock file|got timeout|is locked'
  general: true
  sample: "got timeout"

- id: already-exists
  means: exists
  match: 'already exists|does not match|has been modified'
  general: true
  sample: "snapshot already exists"

- id: something-missing
  means: missing
  match: 'does not exist|is disabled'
  general: true
  sample: "job '101-0' is disabled"

- id: smb-mount-failed
  means: unavailable
  match: 'mount error: Refer to the mount\.cifs\(8\) manual page'
  general: true
  because: "an SMB share could not be mounted"
  sample: "mount error: Refer to the mount.cifs(8) manual page (e.g. man mount.cifs) and kernel log messages (dmesg)"
  fix:
    - text: "Read the reason in the kernel log[[ of {node}]]"
      on: "{node}"
      command: "journalctl _TRANSPORT=kernel --no-pager | grep CIFS | tail -n 20"

# ssh and every failing Proxmox VE command exit with 255, so these words do not show why the command failed.

- id: command-failed
  means: command_failed
  match: '(?i)exit code 255|no result|broken pipe'
  general: true
  sample: "command 'pvesm export' failed: exit code 255"
