# The checks that `rules lint` applies to the commands in remedies, which an administrator runs as root.

# The programs on a new Proxmox VE 7, 8 or 9 node: Debian's base system and the dependencies of the package proxmox-ve.
programs: >-
  apt apt-cache apt-get arcstat awk bridge cat ceph ceph-bluestore-tool chmod chronyc corosync corosync-cfgtool corosync-cmapctl corosync-qdevice-tool
  corosync-keygen corosync-quorumtool cmp cp cut date df diff dmesg dmidecode dpkg du dumpe2fs e2fsck echo ethtool fallocate false file find findmnt fstrim fuser getent
  grep gzip ha-manager head hostname hostnamectl id ifreload ifup ip iscsiadm journalctl kill ls lsblk lscpu lslocks lsmod lspci
  lvconvert lvextend lvresize lvchange lvs lxc-stop mkdir mount multipath multipathd mv newaliases nvme openssl pct ping pkill
  postqueue printf proxmox-boot-tool ps pve-efiboot-tool
  pve-firewall pvecm pvenode pveperf pveproxy pvereport pvesh pvesm pvesr pveversion pvs qemu-img qm qmrestore readlink rm scp sed showmount smartctl sort
  sqlite3 ss ssh sshd stat sync sysctl systemctl systemd-analyze systemd-delta systemd-tmpfiles tac tail tar tee test thin_check timedatectl timeout touch tr
  chown curl install iptables iptables-save mktemp set ssh-keygen umask usermod
  chage faillock ifquery passwd pveum true udevadm umount uname uniq update-initramfs uptime vgcfgbackup vgs vzdump wc xargs zfs zpool

# These commands need a `caution` that explains the risk. In a user's pack, only the `strict` entries are errors.
# Do not add that key to further entries, because packs that pass today would then fail.
dangerous:
  - {match: '\bpvecm\s+(expected|delnode|add|qdevice)\b', why: it changes the cluster votes or membership, strict: true}
  - {match: '\brm\s', why: it deletes files, strict: true}
  - {match: '\bdd\s', why: it overwrites its target, strict: true}
  - {match: '\b(mkfs|wipefs|sgdisk|blkdiscard)', why: it destroys the data on the disk, strict: true}
  - {match: '\b(qm|pct)\s+(unlock|destroy|stop|rollback)\b', why: it affects a guest that may be in use, strict: true}
  - {match: '\bha-manager\b.*\b(remove|disarm-ha)\b', why: HA no longer monitors the guest, strict: true}
  - {match: '\b(zfs|zpool)\s+(destroy|rollback|clear|labelclear|remove|export)\b', why: data can be lost, strict: true}
  - {match: '\b(lvremove|vgremove|pvremove|lvconvert\s+--repair)\b', why: data can be lost, strict: true}
  - {match: '\bsystemctl\s+(stop|kill|restart|mask|disable)\s+\S*(corosync|pve-cluster|pve-ha-lrm|pve-ha-crm|watchdog)', why: it can fence the node on which it runs, strict: true}
  - {match: '\b(corosync-cfgtool\s+-[HkR]|pmxcfs\s+-l)', why: it affects the entire cluster stack, strict: true}
  - {match: '/dev/watchdog|\bwdctl\b|nowayout', why: it can reset the node, strict: true}
  - {match: '\b(reboot|poweroff|shutdown)\b|sysrq', why: it takes the node down, strict: true}
  - {match: '\bzfs\s+(rename|receive|recv)\b|\bzpool\s+(replace|offline|detach)\b', why: it can destroy the only intact data if it is run on the wrong node or disk}
  - {match: '\bumount\b(?!\s+/run/)', why: pending writes can be lost}
  - {match: '\b(full-upgrade|dist-upgrade|autoremove)\b|\bdpkg\s+--configure\b', why: it restarts cluster services or removes packages}
  - {match: '--vacuum', why: it deletes the logs of the incident}
  - {match: '>\s*/(etc|sys|proc)/', why: it overwrites a setting}
  - {match: '\bethtool\s+-[KGLCs]\b|\bip\s+link\s+set\b|\bif(up|down|reload)\b', why: the connection may drop}
  - {match: '\bha-manager\s+set\b.*\bdisabled\b', why: HA stops the guest}
  - {match: '\bpvesr\s+enable\b', why: its first run may overwrite newer data}
  - {match: '\b(qm|pct)\s+(resume|start)\b', why: the guest may be running elsewhere}
  - {match: '\bpvesr\s+(delete|disable)\b', why: it removes the replica, strict: true}
  - {match: '\b(ipmitool|ipmi-power)\b.*\b(power|chassis)\b.*\b(off|cycle|reset)\b', why: it powers off the node, strict: true}

# A step with one of these commands must declare its precondition with `requires`.
guarded:
  - {match: '\bpvesr\s+(schedule-now|enable|run|create-local-job)\b|\bpve-zsync\s+(enable|sync)\b', why: a replication run overwrites the target}
  - {match: '\b(qm|pct)\s+(migrate|relocate)\b|\bha-manager\s+(migrate|relocate)\b', why: a migration overwrites the replica on its target}
  - {match: '\b(qm|pct)\s+unlock\b', why: two tasks could then write to the same disks}
  - {match: '\b(qm|pct)\s+(stop|shutdown)\b|\bha-manager\s+set\b.*\b(disabled|stopped)\b', why: it can stop the only good instance of a guest}
  - {match: '\bmv\s+/etc/pve/nodes/\*', why: the guest can then be started while it runs on its old node}
  - {match: '\b(qm|pct)\s+(destroy|rollback|restore|delsnapshot)\b|\bqmrestore\b|\bzfs\s+(destroy|rollback|receive|recv)\b', why: it replaces or deletes guest data}
  - {match: '\b(mkfs|wipefs|blkdiscard|lvremove|vgremove|pvremove|fsck|xfs_repair)\b|\bdd\s|\bzpool\s+(import\s+-f|labelclear)', why: it overwrites data on a disk}
  - {match: '\bpvecm\s+(expected|delnode|qdevice)\b', why: it can cause a split-brain or keep corosync from starting}

# A corrective step with one of these commands must say with `while` how long it applies.
changing: >-
  \bsystemctl\s+(start|stop|restart|reload|enable|unmask|default)\b|\b(qm|pct)\s+(start|stop|set|unlock|resume)\b|\bfsfreeze-thaw\b|\b(mv|umount|tee)\s|\bha-manager\s+(set|remove|add)\b|\bpvesr\s+(enable|schedule-now)\b|\bpvecm\s+updatecerts\b|\bdpkg\s+--configure\b|\bzpool\s+clear\b|\bceph\s+osd\s+unset

# Patterns that a command must not contain, unless its remedy lists the name under `allow` with a reason.
# `steps` limits a pattern to those kinds of steps.
refused:
  - name: example
    match: '\b192\.0\.2\.|\b198\.51\.100\.|\b203\.0\.113\.|\b2001:db8:|\beno1\b|\beth0\b|\bNODE\b|''\.\.\.''|<[A-Za-z][^<>|]*>'
    why: 'it contains an example name. Use a placeholder, or omit the command and describe the step'
  - name: time
    match: '--since[ =][''"]?-|--until[ =][''"]?-|\B-b ?-\d|\bjournalctl\b[^|;&]* -k\b|\bjournalctl\b[^|;&]*--dmesg|\$\(date\b'
    why: 'it does not cover the time of the incident. Use --since and --until with placeholders, and _TRANSPORT=kernel for kernel messages'
  - name: until
    match: '\bjournalctl\b(?![^|;&]* (?:-r|--reverse|-S|--since)\b)(?=[^|;&]* (?:-U|--until)\b)[^|;&]* (?:-n|--lines|-e\b|--pager-end)'
    why: 'on Proxmox VE 8, journalctl takes the last lines of the whole journal first, and then prints none of them. Add `-r` and pipe into `tac`, or use `tail`'
  - name: hang
    match: '(?<!timeout -k 5 10 )(?<!timeout -k 5 20 )(?<!timeout -k 5 60 )(?:\bdf(?=\s*(?:$|[|;&]|-\S+\s*(?:$|[|;&])))|\bdu\b[^|;&]* /(?:\s|$)|\blslocks\b|\bpvesm (?!help)|\bzpool (?!iostat -l)|\b(?:ls|stat|df|du|find)\b[^|;&]*/mnt/pve/)'
    why: 'it can hang indefinitely on an unreachable storage. Prefix it with `timeout -k 5 20`'
    steps: [diagnose]
    in_quotes: false
  - name: aside
    match: '\b(?:vm|subvol|base)-[^\s/-]+-(?:disk|state)-?[^\s/-]*-(?:old|bak|backup|save)\w*|-disk-\d+-\w+|\.volume\}-\w+'
    why: 'Proxmox VE treats any volume whose name begins like a guest disk name as a guest disk and may destroy it. Prefix the name with `old-`'
  - name: sequence
    # `reset-failed` fails for a unit that is not loaded, which must not prevent its start.
    match: '^(?!systemctl reset-failed [^;]*;[^;]*$).*;'
    why: 'the second step must not run if the first fails. Use `&&` instead'
    steps: [fix]
    in_quotes: false
  - name: truncate
    match: '(?:^|[|;&])\s*(?!echo\b|printf\b)[^\s|;&][^|;&>]*>\s*/etc/(?!\S+\.new(?!\S))'
    why: 'the shell empties the file even if the program fails. Write to a `.new` file, and then move it into place with `&& mv`'
  - name: sshd
    match: '^(?!.*sshd-session).*\bjournalctl\b[^|;&]*(?:-t ?|--identifier[ =]|_COMM=|SYSLOG_IDENTIFIER=)sshd\b'
    why: 'on Proxmox VE 9, `sshd-session` logs the logins. Select it too, or use `-u ssh`'
  - name: column
    match: '\blsblk\b[^|;&]*\b(?:MOUNTPOINTS|FSROOTS|START|ID-LINK|PARTN)\b'
    why: 'lsblk does not have this column on Proxmox VE 7'
  - name: mount_point
    match: '--is_mountpoint[ =](?:yes|1|true|on)\b'
    why: 'it takes a storage offline whose path is below its mount point. Pass the path of the mount point'
  - name: server
    match: '(?:\bpvesm \S+ |--storage |/mnt/pve/)\{store\.fields\.(?!ids\})'
    why: 'this field can hold the name of a server or device. Only `ids` holds storage IDs'
