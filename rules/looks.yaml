# The read-only checks that `pveforensics explain` suggests. The verdicts refer to them by id.
# A command must run as it is written, so it has no placeholders. docs/development/rule-files.md describes the keys.

# Cluster

- id: quorum
  text: Check the members and the quorum of the cluster.
  command: "pvecm status"
- id: links
  text: Check that every corosync link is connected.
  command: "corosync-cfgtool -n"
- id: corosync-log
  text: Read the latest messages of corosync and pmxcfs.
  command: "journalctl -u corosync -u pve-cluster -n 100 --no-pager"
- id: cluster-services
  text: Check that corosync and pmxcfs are running.
  command: "systemctl status corosync pve-cluster --no-pager"
- id: corosync-version
  text: Compare the version of corosync.conf on all nodes.
  command: "grep config_version /etc/corosync/corosync.conf /etc/pve/corosync.conf"
- id: corosync-conf
  text: Review the corosync configuration of the node.
  command: "cat /etc/corosync/corosync.conf"
- id: corosync-key
  text: Compare the size and date of the authentication key on all nodes.
  command: "ls -l /etc/corosync/authkey"
- id: qdevice
  text: Check the connection to the QDevice server.
  command: "corosync-qdevice-tool -sv"
- id: qnetd
  text: Check the service on the QDevice server.
  command: "systemctl status corosync-qnetd --no-pager"
- id: guest-configs
  text: List the guest configurations of all nodes.
  command: "find /etc/pve/nodes -name '[0-9]*.conf'"

# High availability

- id: ha
  text: Check the state of the HA services and resources.
  command: "ha-manager status"
- id: ha-log
  text: Read the latest messages of the HA services.
  command: "journalctl -u pve-ha-lrm -u pve-ha-crm -u watchdog-mux -n 100 --no-pager"
- id: watchdog
  text: Check the watchdog service.
  command: "systemctl status watchdog-mux --no-pager"
- id: ha-resources
  text: Review the HA resources.
  command: "cat /etc/pve/ha/resources.cfg"

- id: datacenter-conf
  text: Review the datacenter options.
  command: "cat /etc/pve/datacenter.cfg"

- id: empty-crs
  text: Check for a `crs:` line without a value, and remove that line if there is one.
  command: "grep -n '^crs:' /etc/pve/datacenter.cfg"

- id: ha-rules
  text: Review the HA rules.
  command: "cat /etc/pve/ha/rules.cfg"

# Host

- id: boots
  text: Check whether and when the node restarted.
  command: "journalctl --list-boots --no-pager"
- id: journal
  text: Read the latest warnings and errors of the node.
  command: "journalctl -p warning -n 100 --no-pager"
- id: kernel-log
  text: Read the latest kernel messages.
  command: "journalctl _TRANSPORT=kernel -n 200 --no-pager"
- id: crash-records
  text: List the saved crash records.
  command: "ls -lR /sys/fs/pstore /var/lib/systemd/pstore"
- id: failed-units
  text: List the failed systemd units.
  command: "systemctl --failed --no-pager"
- id: load
  text: Check the load and the CPU, I/O and memory pressure.
  command: "uptime; grep . /proc/pressure/cpu /proc/pressure/io /proc/pressure/memory"
- id: memory
  text: Check the available memory and swap.
  command: "grep -E 'MemTotal|MemAvailable|Swap' /proc/meminfo"
- id: oom
  text: List the processes that the OOM killer selected.
  command: "journalctl _TRANSPORT=kernel --no-pager | grep 'oom-kill:' | tail"
- id: blocked
  text: List the processes that are blocked in I/O.
  command: "ps -eo pid,stat,wchan:32,args | awk '$2 ~ /D/'"
- id: locks
  text: List the processes that hold file locks.
  command: "timeout -k 5 20 lslocks"
- id: hardware
  text: Check how often hardware errors were logged.
  command: "journalctl _TRANSPORT=kernel --no-pager | grep -E 'Hardware Error|EDAC|AER:|NMI|Memory failure' | tail -n 50"
- id: bmc
  text: Read the event log of the BMC, if ipmitool is installed.
  command: "ipmitool sel elist"
  allow: {program: "The text says that the tool is optional."}
- id: temperature
  text: Check how often temperature events were logged.
  command: "journalctl _TRANSPORT=kernel --no-pager | grep -iE 'temperature|throttled' | tail -n 50"
- id: ups
  text: Read the latest messages of the UPS daemon.
  command: "journalctl -u apcupsd -u nut-monitor -n 50 --no-pager"
- id: pci
  text: List the PCI devices and their drivers.
  command: "lspci -nnk"
- id: cpu
  text: Check that the CPU offers hardware virtualization.
  command: "lscpu | grep -i virtualization"
- id: time
  text: Check the system time and its synchronization.
  command: "timedatectl"
- id: time-sources
  text: Check the time sources, if the node uses chrony.
  command: "chronyc sources -v"
- id: versions
  text: Check the installed package versions.
  command: "pveversion -v"
- id: packages
  text: List the packages that are only partly installed.
  command: "dpkg --audit"
- id: apt-log
  text: Read the output of the latest package operation.
  command: "tail -n 100 /var/log/apt/term.log"
- id: boot-loader
  text: Check the boot partitions.
  command: "proxmox-boot-tool status"
- id: dropped
  text: Check which messages the journal dropped.
  command: "journalctl -t systemd-journald -n 50 --no-pager"
- id: logins
  text: List the latest failed logins.
  command: "journalctl -u pvedaemon --no-pager | grep 'authentication failure' | tail -n 50"
- id: root-expiry
  text: Check when the password and the account of root expire.
  command: "chage -l root"
- id: proxy-log
  text: Read the latest messages of the web interface.
  command: "journalctl -u pveproxy -u pvedaemon -n 100 --no-pager"
- id: certificate
  text: Check the certificates of the node.
  command: "pvenode cert info"
- id: ports
  text: List the processes that listen on TCP ports.
  command: "ss -tlnp"
- id: hosts
  text: Check the addresses of the node names.
  command: "cat /etc/hosts"
- id: notifications
  text: Review the notification targets.
  command: "cat /etc/pve/notifications.cfg"

# Network

- id: interfaces
  text: Check the state of the network interfaces.
  command: "ip -br link"
- id: nic-errors
  text: Check the MTU and the error counters of the network interfaces.
  command: "ip -s -s link"
- id: addresses
  text: Check the addresses of the node.
  command: "ip -br address"
- id: neighbors
  text: List the MAC addresses of the neighboring hosts.
  command: "ip neigh"
- id: bonds
  text: Check the members of each bond.
  command: "grep -r . /proc/net/bonding"
- id: network-conf
  text: Review the network configuration.
  command: "cat /etc/network/interfaces"
- id: route
  text: Check that the node has a network route to the other host, and that this host is up.
  command: "ip route"
- id: server-service
  text: Check on the other host that its service is running and listens on the port.
  command: "ss -tlnp"
- id: resolver
  text: Check the DNS servers of the node.
  command: "cat /etc/resolv.conf"
- id: ssh-keys
  text: Check the SSH keys that the nodes use to log in to each other.
  command: "ls -l /root/.ssh /etc/pve/priv/authorized_keys /etc/ssh/ssh_known_hosts"
- id: firewall
  text: Check the state of the firewall.
  command: "pve-firewall status"
- id: conntrack
  text: Compare the number of tracked connections with the limit.
  command: "sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max"

# Storage

- id: storages
  text: Check that all storages are active and have free space.
  command: "timeout -k 5 20 pvesm status"
- id: storage-keys
  text: Check that the passwords, keys and keyrings of the storages exist.
  command: "find /etc/pve/priv -path '*/storage/*' -ls -o -path '*/ceph/*' -ls"

- id: pvestatd-log
  text: Check whether pvestatd still reports errors.
  command: "journalctl -u pvestatd -n 50 --no-pager"

- id: job-states
  text: Check the state files of the scheduled jobs. Each one must contain a JSON object.
  command: "grep -r . /var/lib/pve-manager/jobs"

- id: storage-conf
  text: Review the storage configuration.
  command: "cat /etc/pve/storage.cfg"
- id: space
  text: Check the free space and inodes of the local file systems.
  command: "timeout -k 5 20 df -hl; timeout -k 5 20 df -il"
- id: credentials
  text: Check the user name of the storage, and that its password or API token is still valid on the server.
  command: "grep -E '^[a-z]+: |username|domain' /etc/pve/storage.cfg"
- id: storage-permissions
  text: Check that the user or API token of the storage has permission for the datastore or share on the server.
  command: "cat /etc/pve/storage.cfg"
- id: exports
  text: Check that the server exports the configured share to the address of this node.
  command: "cat /etc/pve/storage.cfg"
- id: fingerprint
  text: Compare the fingerprint in the storage configuration with the current certificate of the server.
  command: "grep -E '^pbs:|fingerprint' /etc/pve/storage.cfg"
- id: iscsi-access
  text: Check that the target exists and accepts the initiator name and the CHAP credentials of this node.
  command: "cat /etc/iscsi/initiatorname.iscsi"
- id: mounts
  text: List the mounted file systems and their options.
  command: "findmnt --real"
- id: disks
  text: List the disks that the node detects.
  command: "lsblk -o NAME,SIZE,TYPE,MODEL,SERIAL,STATE"
- id: smart
  text: Read the latest messages of the SMART monitoring.
  command: "journalctl -t smartd -n 50 --no-pager"
- id: raid
  text: Check the software RAID arrays, if the node has any.
  command: "cat /proc/mdstat"
- id: pools
  text: Check the state and the error counters of the ZFS pools.
  command: "timeout -k 5 20 zpool status -v"
- id: datasets
  text: List the ZFS datasets and their free space.
  command: "timeout -k 5 20 zfs list"
- id: snapshots
  text: Compare the ZFS snapshots on the source and the target.
  command: "timeout -k 5 20 zfs list -t snapshot -o name,guid,creation"
- id: lvm
  text: Check the logical volumes and the usage of the thin pools.
  command: "timeout -k 5 20 lvs -a"
- id: volume-groups
  text: Check the physical volumes and their free space.
  command: "timeout -k 5 20 pvs"
- id: iscsi
  text: Check the iSCSI sessions.
  command: "iscsiadm -m session -P 1"
- id: paths
  text: Check the paths of each multipath device.
  command: "multipath -ll"
- id: ceph
  text: Check the health of Ceph.
  command: "timeout -k 5 20 ceph health detail"
- id: osds
  text: Check which OSDs are down.
  command: "timeout -k 5 20 ceph osd tree"

# Guests and tasks

- id: failed-tasks
  text: List the failed tasks of the node, whose logs have the details.
  command: "pvenode task list --errors 1"
- id: backup-server-tasks
  text: List the recent tasks of the backup server, whose logs have the details.
  command: "proxmox-backup-manager task list --all"
  allow: {program: "Only a backup server logs these messages."}
- id: active-tasks
  text: List the running tasks of the node.
  command: "pvenode task list --source active"
- id: guests
  text: Check which guests are running on the node.
  command: "qm list; pct list"
- id: guest-locks
  text: List the guests that are locked.
  command: "grep -r '^lock:' /etc/pve/nodes --include='*.conf'"
- id: replication
  text: Check the replication jobs on the source node.
  command: "pvesr status"
- id: zsync
  text: Check the pve-zsync jobs.
  command: "pve-zsync status"
  allow: {program: "Only a node with pve-zsync logs these messages."}
