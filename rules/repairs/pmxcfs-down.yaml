id: pmxcfs-down
stage: quorum
restores: "pmxcfs@{node}"
goal: Start pve-cluster (/etc/pve)[[ on {node}]]. Use the console if SSH refuses your key.
goal_when:
  - text: "Change the host name back to {former_name}, and then start pve-cluster. Use the console if SSH refuses your key."
    when: obstacle=hosts
  - text: "Map {node} to {address} in /etc/hosts, and then start pve-cluster. Use the console if SSH refuses your key."
    when: obstacle=hosts
  - text: "Correct /etc/hosts or the host name[[ on {node}]], and then start pve-cluster. Use the console if SSH refuses your key."
    when: obstacle=hosts
  - text: "Free up space on the root file system[[ on {node}]], and then start pve-cluster. Use the console if SSH refuses your key."
    when: obstacle=space
  - text: "Back up /var/lib/pve-cluster[[ on {node}]], repair its database, and then start pve-cluster. Use the console if SSH refuses your key."
    when: obstacle=database
  - text: "Move the stray files out of the unmounted /etc/pve[[ on {node}]], and then start pve-cluster. Use the console if SSH refuses your key."
    when: obstacle=files
  - text: "Remove the stale mount of /etc/pve[[ on {node}]], and then start pve-cluster. Use the console if SSH refuses your key."
    when: obstacle=mount
cautions:
  - text: Do not delete or replace config.db unless it is proven to be damaged.
    unless: [obstacle, was_stopped]
  - text: Do not change or delete config.db before you have a copy of it.
    when: obstacle=database
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a damaged database on a cluster member was tested.
  stopped_when: the node had no corosync.conf
steps:
  - role: check
    unless: [obstacle=hosts|space]
    text: Check that pmxcfs is not running, and that nobody is working on it.
    on: "{node}"
    command: ps -o pid,args -C pmxcfs
    expect: no process is listed.
    otherwise: Stop. `pmxcfs -l` means that somebody is repairing /etc/pve in local mode.
  - role: check
    unless: [obstacle, was_stopped]
    text: Check the node's address and the space for the database.
    on: "{node}"
    command: hostname --ip-address; df -h /var/lib/pve-cluster
    expect: an address that does not begin with 127, and a file system with free space.
    otherwise: Free up space, or restore the host name if it was changed. Add only the node's original name and its address to /etc/hosts. Then repeat this check.
  - {include: space-for-pmxcfs, when: obstacle=space}

  # Under another name, pmxcfs starts as a new node without guests. Only its database is sure to have the right name.
  - role: check
    when: obstacle=hosts
    unless: former_name
    text: Check that the host name has not changed. The command prints it, and then each known node with its number of guests.
    on: "{node}"
    command: >-
      hostname; sqlite3 -readonly /var/lib/pve-cluster/config.db
      "SELECT node.name, count(guest.name) FROM tree node JOIN tree dir ON dir.parent = node.inode LEFT JOIN tree guest ON guest.parent = dir.inode
      WHERE dir.name IN ('qemu-server', 'lxc') GROUP BY node.name"
    expect: the host name is that of the node with the guests of this host, or no node is listed.
    otherwise: >-
      If this host is a clone of a node that is still in use, stop. If not, restore the listed name of this node with `hostnamectl set-hostname`, and make sure that /etc/hosts maps it to the node's IP address.
      Restart pvedaemon and pveproxy, and skip to {next_step}.
    skip_past: add-host
  # A clone has the database of its original, and would start the same guests.
  - role: check
    when: former_name
    text: Confirm that this host is not a clone of {former_name}.
    expect: no other host uses that name now.
    otherwise: Stop, and do not start pve-cluster. Both hosts could run the same guests.
  - role: check
    when: former_name
    text: Check that the guests are still configured under the name {former_name}. The command prints the host name, and then each known node with its number of guests.
    on: "{node}"
    command: >-
      hostname; sqlite3 -readonly /var/lib/pve-cluster/config.db
      "SELECT node.name, count(guest.name) FROM tree node JOIN tree dir ON dir.parent = node.inode LEFT JOIN tree guest ON guest.parent = dir.inode
      WHERE dir.name IN ('qemu-server', 'lxc') GROUP BY node.name"
    expect: "{former_name} is listed with the guests of this host."
    otherwise: Keep the name that has the guests, and make sure that /etc/hosts maps it to the node's IP address. Then skip to {next_step}.
    skip_past: restore-name
  - role: change
    when: former_name
    text: Change the host name back to {former_name}. Under the new name, the node would start without its guests.
    on: "{node}"
    command: hostnamectl set-hostname {former_name}
  - role: check
    when: former_name
    text: Check that the name {former_name} resolves.
    on: "{node}"
    command: hostname --ip-address
    expect: the management IP address of the node.
    otherwise: Add a line with that address and {former_name} to /etc/hosts, and repeat this check.
  - role: change
    name: restore-name
    when: former_name
    text: Restart the services that still use the other name.
    on: "{node}"
    command: systemctl try-restart pvedaemon pveproxy
  - role: check
    when: obstacle=hosts
    unless: [is_listed, former_name]
    text: Check that the node name still does not resolve.
    on: "{node}"
    command: hostname --ip-address
    expect: an error, or only a loopback address such as 127.0.1.1.
    otherwise: Skip to {next_step}.
    skip_past: add-host
  - role: change
    when: [obstacle=hosts, address]
    unless: former_name
    text: Add the line `{address} {node}` to /etc/hosts. This is the address of {interface}.
    on: "{node}"
    command: printf '\n%s %s\n' {address} {node} >> /etc/hosts
  - role: change
    name: add-host
    when: obstacle=hosts
    unless: [address, former_name]
    text: Add a line with the node's management IP address, followed by its host name, to /etc/hosts.
    on: "{node}"

  - role: change
    when: obstacle=files
    text: Move the files that were written to the unmounted /etc/pve to /etc/pve.stray.
    on: "{node}"
    # The kernel refuses to rename a mount point, so this cannot move the real configuration.
    command: mv -T --backup=numbered /etc/pve /etc/pve.stray && mkdir /etc/pve
  - role: change
    when: obstacle=mount
    text: Remove the stale mount of /etc/pve.
    on: "{node}"
    command: umount -l /etc/pve

  - role: protect
    when: obstacle=database
    text: Copy the database to /root/pve-cluster.
    on: "{node}"
    command: cp -a --backup=numbered /var/lib/pve-cluster /root/
  - role: check
    when: obstacle=database
    unless: peer
    last: true
    text: Check the database for damage. It may be the only copy of the configuration.
    on: "{node}"
    command: sqlite3 -readonly /var/lib/pve-cluster/config.db 'PRAGMA integrity_check'
    expect: "`ok`. In that case, correct the entry of the table `tree` that pmxcfs logged, and start pve-cluster."
    otherwise: Move config.db aside together with its `-wal` and `-shm` files. Then restore it from a backup of this host with mode 0600, and start pve-cluster.
  - role: check
    when: [obstacle=database, peer]
    text: Check that {peer} has quorum and the configuration of {node}.
    on: "{peer}"
    command: pvecm status && ls -R /etc/pve/nodes/{node}
    expect: "`Quorate: Yes`, and a configuration file for each guest of {node}."
    otherwise: Stop. The database of {node} may be the only copy.
  # A new database imports this file. Without it, pmxcfs starts empty in local mode (pve-cluster:src/pmxcfs/pmxcfs.c).
  - role: check
    when: [obstacle=database, peer]
    text: Check that {node} can rejoin the cluster with an empty database.
    on: "{node}"
    command: grep -E 'cluster_name|config_version' /etc/corosync/corosync.conf
    expect: the `Name` and `Config Version` that {peer} has just shown.
    otherwise: Stop, and keep the database. {node} would start without its configuration.
  - role: change
    when: [obstacle=database, peer]
    text: Move the database aside. pmxcfs then fetches the configuration from the cluster.
    on: "{node}"
    command: mv --backup=numbered /var/lib/pve-cluster/config.db* /root/

  - role: change
    text: Start pve-cluster.
    on: "{node}"
    command: systemctl reset-failed pve-cluster; systemctl start pve-cluster
  - role: verify
    text: Verify that /etc/pve is mounted.
    on: "{node}"
    command: timeout -k 5 10 ls /etc/pve/local/
    expect: "`qemu-server` and `lxc` are listed within 30 seconds."
    otherwise: Stop, and collect again.
  - {include: start-units}
afterward:
  - text: Find out what changed the host name, such as cloud-init or a provisioning tool, because it can do so again at the next boot.
    when: former_name
examples:
  - name: the node name does not resolve
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address
        Mar 14 02:13:08 alpha systemd[1]: pvestatd.service: Failed with result 'exit-code'.
    files:
      alpha/etc/network/interfaces: |
        iface eno2 inet static
            address 10.1.0.1/24
        iface vmbr0 inet static
            address 10.0.0.1/24
            gateway 10.0.0.254
    expect: {commands: [sqlite3 -readonly, "10.0.0.1 alpha >> /etc/hosts", start pve-cluster, start pvestatd], never: [config.db*, set-hostname]}
  - name: the address of the node is unknown
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] crit: Unable to get local IP address
    expect: {commands: [start pve-cluster], never: [">> /etc/hosts"], says: [management IP address, a clone]}
  - name: the mount point is not empty
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: fuse: mountpoint is not empty
    expect: {commands: [ps -o, /etc/pve.stray, start pve-cluster]}
  - name: the only database is damaged
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] crit: memdb_open failed - unable to open database '/var/lib/pve-cluster/config.db'
    expect: {commands: [cp -a, integrity_check], never: [mv --backup]}
  - name: a full disk keeps the database from opening
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [database] crit: commit transaction failed: database or disk is full
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] crit: memdb_open failed - unable to open database '/var/lib/pve-cluster/config.db'
    expect: {commands: [df -h, start pve-cluster], never: [config.db]}
  - name: another node has the configuration
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] crit: memdb_open failed - unable to open database '/var/lib/pve-cluster/config.db'
      beta: |
        Mar 14 02:13:09 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
    files:
      beta/etc/pve/corosync.conf: |
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 10.0.0.1
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 10.0.0.2
          }
        }
        totem {
          cluster_name: lab
          config_version: 4
        }
    expect: {commands: [cp -a, pvecm status, /etc/corosync/corosync.conf, mv --backup, start pve-cluster]}
  - name: HA recovered a guest from the node, which then booted without pmxcfs
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] crit: Unable to get local IP address
      beta: |
        Mar 14 02:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
    expect: {commands: [pvesr list, start pve-cluster]}
