# Messages from the API daemons, the status daemon, the scheduler and the firewall in Proxmox VE 5 to 9.
- id: client.cfs_lock_no_quorum
  kind: cfs_lock_error
  says: A cluster-wide lock in /etc/pve could not be acquired, or the operation that held it failed.
  # The pattern omits `cfs` so that the search uses `' error: `. The lock itself is acquired every minute.
  match: '-lock ''(?P<lock>storage-(?P<storage>[^'']+)|[^'']+)'' error: (?P<reason>no quorum!|got lock request timeout|pve cluster filesystem not online\.|.*)'
  storm: true
  versions: 'pve-cluster >= 6.4-1; ''error during cfs-locked'' (2020-04) and ''error with cfs lock'' before'
  source: 'proxmox/pve-cluster:src/PVE/Cluster.pm ($cfs_lock)'
  severity: err
  samples:
    - line: 'Mar 14 02:15:10 alpha pvescheduler[2301]: replication: cfs-lock ''file-replication_cfg'' error: no quorum!'
      fields:
        lock: 'file-replication_cfg'
        reason: 'no quorum!'
  not:
    - 'Mar 14 02:15:10 alpha pvesr[8123]: error with cfs lock ''file-replication_cfg'': no quorum!'
- id: client.cfs_lock_old
  kind: cfs_lock_error
  says: A cluster-wide lock in /etc/pve could not be acquired, or the operation that held it failed.
  match: '(?:error with cfs lock ''(?P<lock>[^'']+)''|error during cfs-locked ''(?P<lock2>storage-(?P<storage>[^'']+)|[^'']+)'' operation): (?P<reason>.+)'
  storm: true
  versions: PVE 5 - 6.3 wording
  source: 'proxmox/pve-cluster:data/PVE/Cluster.pm ($cfs_lock, stable-5 branch)'
  severity: err
  samples:
    - line: 'Mar 14 02:15:10 alpha pvesr[8123]: error with cfs lock ''file-replication_cfg'': no quorum!'
      fields:
        lock: 'file-replication_cfg'
        reason: 'no quorum!'
    - line: 'Mar 14 02:13:07 alpha pvesr[8123]: error during cfs-locked ''file-replication_cfg'' operation: no quorum!'
      fields:
        lock2: 'file-replication_cfg'
        reason: 'no quorum!'
  not:
    - 'Mar 14 02:15:10 alpha pvescheduler[2301]: replication: cfs-lock ''file-replication_cfg'' error: no quorum!'
- id: client.ipcc
  kind: pmxcfs_ipc_failed
  general: true
  says: A process could not communicate with pmxcfs (/etc/pve).
  match: 'ipcc_send_rec(?:\[(?P<msgid>\d+)\])? failed: (?P<error>Connection refused|Transport endpoint is not connected|Resource temporarily unavailable|No such file or directory|Unknown error -1|[A-Z][\w ]+)'
  storm: true
  versions: 'PVE 4-9; ''[n]'' added in PVE 5'
  source: 'proxmox/pve-cluster:src/PVE/Cluster.pm ($ipcc_send_rec); src/PVE/IPCC.xs'
  severity: err
  samples:
    - line: 'Mar 14 02:15:03 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused'
      fields:
        msgid: '1'
        error: 'Connection refused'
    - line: 'Mar 14 02:13:07 alpha pve-ha-lrm[2094]: ipcc_send_rec[3] failed: Transport endpoint is not connected'
      fields:
        msgid: '3'
        error: 'Transport endpoint is not connected'
  not:
    - 'Mar 14 02:13:15 alpha pve-ha-lrm[2094]: updating service status from manager failed: Connection refused'
- id: client.acl
  kind: pmxcfs_ipc_failed
  says: A service could not load the access control list from pmxcfs (/etc/pve).
  match: 'Unable to load access control list: (?P<error>.+)'
  storm: true
  versions: PVE 4-9
  source: 'proxmox/pve-access-control:src/PVE/RPCEnvironment.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:15:03 alpha pveproxy[2350]: Unable to load access control list: Connection refused'
      fields:
        error: 'Connection refused'
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[40212]: problem with client 192.0.2.40; Connection timed out'
- id: client.not_mounted
  kind: pmxcfs_not_mounted
  says: The /etc/pve file system (pmxcfs) is not mounted.
  match: 'pve configuration filesystem \(pmxcfs\) not mounted|pve configuration filesystem not mounted'
  storm: true
  versions: '''(pmxcfs)'' added in PVE 6'
  source: 'proxmox/pve-cluster:src/PVE/Cluster.pm (check_cfs_is_mounted)'
  severity: err
  samples:
    - line: 'Mar 14 02:15:04 alpha pvecm[9001]: pve configuration filesystem (pmxcfs) not mounted'
      fields: {}
  not:
    - 'Mar 14 02:13:08 alpha pmxcfs[1411]: [main] notice: exit proxmox configuration filesystem (0)'
- id: client.eacces
  kind: etc_pve_read_only
  general: true
  says: A write to /etc/pve was denied. For root, this usually means that the node has no quorum.
  match: '(?:(?P<reader>cat|less|more|head|tail|grep): |unable to (?:open|create|write|delete) file ''|close \(rename\) atomic file ''|can''t open ''?|unlink ''?)?(?P<path>/etc/pve/\S*?)''? (?:failed: |- |failed - )?Permission denied'
  storm: true
  versions: PVE 4-9
  source: 'proxmox/pve-common:src/PVE/Tools.pm (file_set_contents); proxmox/pve-cluster:src/pmxcfs/cfs-plug-memdb.c (mode 0444/0555 when not quorate)'
  severity: err
  samples:
    - line: 'Mar 14 02:15:05 alpha pveproxy[2350]: unable to open file ''/etc/pve/nodes/alpha/qemu-server/100.conf.tmp.2350'' - Permission denied'
      fields:
        path: '/etc/pve/nodes/alpha/qemu-server/100.conf.tmp.2350'
  not:
    - 'Mar 14 02:15:06 alpha pvestatd[1820]: unable to open file ''/etc/pve/nodes/alpha/lrm_status.tmp'' - Transport endpoint is not connected'
- id: client.enotconn
  kind: etc_pve_transport_endpoint
  says: The /etc/pve mount is inaccessible because pmxcfs is no longer running.
  match: '(?P<path>/etc/pve\S*?)''?:? .*Transport endpoint is not connected'
  storm: true
  versions: all
  source: Linux FUSE errno ENOTCONN
  severity: err
  samples:
    - line: 'Mar 14 02:15:06 alpha pvestatd[1820]: unable to open file ''/etc/pve/nodes/alpha/lrm_status.tmp'' - Transport endpoint is not connected'
      fields:
        path: '/etc/pve/nodes/alpha/lrm_status.tmp'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to open file ''/mnt/pve/nas1/.tmp'' - Stale file handle'
- id: client.updatecerts
  kind: quorum_wait_at_boot
  says: The update of the cluster certificates timed out. Either the node has no quorum or pmxcfs is unresponsive.
  program: [pvecm]
  match: 'got timeout when trying to ensure cluster certificates and base file hierarchy is set up - no quorum \(yet\) or hung pmxcfs\?'
  versions: 'pve-cluster >= 8.0.2'
  source: 'proxmox/pve-cluster:src/PVE/CLI/pvecm.pm (updatecerts)'
  severity: err
  samples:
    - line: 'Mar 14 02:22:10 alpha pvecm[1602]: got timeout when trying to ensure cluster certificates and base file hierarchy is set up - no quorum (yet) or hung pmxcfs?'
      fields: {}
  not:
    - 'Mar 14 02:15:04 alpha pvecm[9001]: pve configuration filesystem (pmxcfs) not mounted'
- id: client.guests_wait
  kind: guests_waiting_for_quorum
  says: The automatic start of guests at boot is waiting for quorum.
  program: [pve-guests, pvesh]
  match: 'waiting for quorum \.\.\.'
  versions: 'PVE 4-9 (task log; may not reach syslog)'
  source: 'proxmox/pve-manager:PVE/API2/Nodes.pm (startall prints it into the task log)'
  severity: info
  samples:
    - line: 'Mar 14 02:22:11 alpha pve-guests[1711]: waiting for quorum ...'
      fields: {}
  not:
    - 'Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: node lost quorum'
- id: client.guests_got_quorum
  kind: guests_got_quorum
  says: The node has quorum, so the automatic start of guests at boot begins.
  program: [pve-guests, pvesh]
  match: '^got quorum\s*$'
  versions: 'PVE 4-9 (task log; may not reach syslog)'
  source: 'proxmox/pve-manager:PVE/API2/Nodes.pm (startall prints it into the task log)'
  severity: info
  samples:
    - line: 'Mar 14 02:22:15 alpha pve-guests[1711]: got quorum'
      fields: {}
  not:
    - 'Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: node has quorum'
- id: client.status_update_stuck
  kind: pvestatd_slow
  says: The status update for storages and guests took at least 20 seconds. It normally runs every 10 seconds.
  program: [pvestatd]
  match: 'status update time \((?P<seconds>(?:2|3|4|5|6|7|8|9|1[0-9])[0-9]+\.[0-9]+) seconds\)'
  storm: true
  versions: 'PVE 4-9; the update runs every 10 s'
  source: 'proxmox/pve-manager:PVE/Service/pvestatd.pm'
  severity: info
  samples:
    - line: 'Mar 14 02:13:30 alpha pvestatd[1820]: status update time (36.214 seconds)'
      fields:
        seconds: '36.214'
    - line: 'Mar 14 02:13:30 alpha pvestatd[1820]: status update time (136.2 seconds)'
      fields:
        seconds: '136.2'
  not:
    - 'Mar  4 02:14:31 alpha pve-firewall[1430]: firewall update time (21.402 seconds)'
- id: client.status_update_time
  kind: pvestatd_slow
  timeline: true
  says: The status update for storages and guests took unusually long.
  program: [pvestatd]
  match: 'status update time \((?P<seconds>[\d.]+) seconds\)'
  storm: true
  versions: 'PVE 4-9; logged when an update takes more than 5 s'
  source: 'proxmox/pve-manager:PVE/Service/pvestatd.pm'
  severity: info
  samples:
    - line: 'Mar 14 02:13:30 alpha pvestatd[1820]: status update time (6.214 seconds)'
      fields:
        seconds: '6.214'
  not:
    - 'Mar  4 02:14:31 alpha pve-firewall[1430]: firewall update time (11.402 seconds)'
- id: pveguests.stopall
  kind: pve_guests_stop
  says: Proxmox VE began to start, stop or suspend all guests because the host is booting or shutting down.
  program: [pve-guests]
  match: 'starting [a-z]+ UPID:(?P<node>[^:]+):[0-9A-F]+:[0-9A-F]+:[0-9A-F]+:(?P<type>stopall|startall|suspendall)::'
  versions: PVE 5-9
  source: 'proxmox/pve-manager:services/pve-guests.service (ExecStop=pvesh create /nodes/localhost/stopall)'
  severity: info
  samples:
    - line: 'Mar 14 03:00:13 alpha pve-guests[31337]: <root@pam> starting task UPID:alpha:00007A69:0012D687:69B4D0ED:stopall::root@pam:'
      fields:
        node: 'alpha'
        type: 'stopall'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:65E52C97:qmstart:101:root@pam:'
- id: auth-account-refused
  kind: auth.failure
  says: A login failed because the account is disabled or has expired, or because of its second factor.
  program: [pvedaemon, pveproxy]
  match: 'authentication failure; rhost=(?P<rhost>\S*) user=(?P<user>\S*) msg=(?P<msg>user ''[^'']+'' (?:is disabled|access expired)|User account has expired|Authentication token is no longer valid|failed [12]nd factor.*)'
  storm: true
  versions: PVE 7-9
  source: 'proxmox/pve-access-control:src/PVE/AccessControl.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=root@pam msg=User account has expired'
      fields:
        rhost: '::ffff:192.0.2.40'
        user: 'root@pam'
        msg: 'User account has expired'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=root@pam msg=Authentication failure'
- id: auth-server-unreachable
  kind: auth.server_unreachable
  says: A login failed because the node could not connect to the server of its realm, such as LDAP or Active Directory.
  program: [pvedaemon]
  match: 'authentication failure; rhost=\S* user=\S* msg=(?P<reason>Connection (?:refused|timed out)|No route to host|Network is unreachable|Name or service not known|Temporary failure in name resolution)\s*$'
  storm: true
  versions: PVE 6-9
  source: 'proxmox/pve-common:src/PVE/LDAP.pm (ldap_connect passes on the error of the socket)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=ada@corp msg=No route to host'
      fields: {reason: No route to host}
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=ada@corp msg=ldap bind failed: Invalid credentials'
- id: auth-bind-failed
  kind: auth.bind_failed
  says: A login failed because its LDAP realm could not bind to the directory server. The user's password was not checked.
  program: [pvedaemon]
  match: 'authentication failure; rhost=\S* user=\S*@(?P<realm>[^\s@]+) msg=ldap bind failed: (?P<reason>(?:.{0,120}\b(?P<code>52e|Invalid credentials)\b)?.*)'
  storm: true
  versions: PVE 6-9
  source: 'proxmox/pve-common:src/PVE/LDAP.pm (only ldap_bind adds this prefix, and users bind through auth_user_dn)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=ada@corp msg=ldap bind failed: Invalid credentials'
      fields: {realm: corp, reason: Invalid credentials, code: Invalid credentials}
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=ada@corp msg=ldap bind failed: anonymous bind disallowed'
      fields: {realm: corp, reason: anonymous bind disallowed}
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=ada@corp msg=Invalid credentials'
- id: auth-account-locked
  kind: auth.locked
  says: A system account was locked after several wrong passwords.
  match: '^pam_faillock\([\w-]+:auth\): Consecutive login failures for user (?P<user>\S+) account temporarily locked'
  storm: true
  versions: Linux-PAM 1.4 and later
  source: 'linux-pam/linux-pam:modules/pam_faillock/pam_faillock.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha IPCC.xs[946]: pam_faillock(proxmox-ve-auth:auth): Consecutive login failures for user root account temporarily locked'
      fields:
        user: 'root'
  not:
    - 'Mar  4 02:14:31 alpha sshd[946]: pam_faillock(sshd:auth): User unknown'
- id: auth-failure
  kind: auth.failure
  says: A login attempt failed.
  program: [pvedaemon, pveproxy]
  match: 'authentication failure; rhost=(?P<rhost>\S*) user=(?P<user>\S*) msg=(?P<msg>.+)'
  storm: true
  versions: PVE 2-9
  source: 'proxmox/pve-access-control:src/PVE/API2/AccessControl.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: authentication failure; rhost=::ffff:192.0.2.40 user=root@pam msg=Authentication failure'
      fields:
        rhost: '::ffff:192.0.2.40'
        user: 'root@pam'
        msg: 'Authentication failure'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: volume deactivation failed: san:vm-101-disk-0 at /usr/share/perl5/PVE/Storage.pm line 1251.'
- id: guest-updated
  kind: guest.updated
  routine: true
  says: A user or a tool requested a change to the configuration of a guest.
  program: [pvedaemon, qm, pct, pvesh]
  match: '<(?P<user>[^>\s]+)> update (?P<type>VM|CT) (?P<vmid>\d+): (?P<options>-.*)'
  versions: PVE 4-9
  source: 'proxmox/qemu-server:src/PVE/API2/Qemu.pm'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha pvedaemon[1501]: <ada@pve> update VM 310: -memory 8192'
      fields: {user: ada@pve, type: VM, vmid: '310', options: -memory 8192}
  not:
    - 'Mar 14 02:13:07 alpha pvedaemon[1501]: <ada@pve> update VM 310: resize --disk scsi0 --size +8G'
- id: auth-ok
  kind: auth.success
  routine: true
  says: A user authenticated successfully.
  program: [pvedaemon, pveproxy]
  match: '<root@pam> successful auth for user ''(?P<user>[^'']+?(?:@(?P<realm>[^''@]+))?)'''
  storm: true
  versions: PVE 2-9
  source: 'proxmox/pve-access-control:src/PVE/API2/AccessControl.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: <root@pam> successful auth for user ''alice@pve'''
      fields:
        user: 'alice@pve'
        realm: pve
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: no such serial device'
- id: d-start
  kind: service.daemon_start
  general: true
  says: A Proxmox VE daemon started.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, pve-ha-crm, pve-ha-lrm, pvefw-logger, pve-guests]
  match: '^starting server\s*$'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: starting server'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: restarting server'
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: restarting server'
- id: d-stop
  kind: service.daemon_stop
  general: true
  says: A Proxmox VE daemon stopped cleanly.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, pve-ha-crm, pve-ha-lrm, pvefw-logger, pve-guests]
  match: '\bserver (?P<what>closing|stopped|shutdown(?: \(restart\))?)\s*$'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[1520]: server stopped'
      fields:
        what: 'stopped'
  not:
    - 'Mar 14 03:00:42 alpha systemd-journald[401]: Journal stopped'
- id: d-terminated
  kind: service.daemon_stop
  general: true
  says: A daemon exited after it received SIGTERM (signal 15).
  match: '^(?:smartd |Received |received |Caught |caught |Got |got |[Tt]erminating on |[Ee]xiting on |[Ss]hutting down on )+(?P<what>signal 15|SIGTERM)(?:[;:., ]*(?:[Tt]erminat\w*|[Ee]xiting|[Ss]hutting down|[Ss]topping)\b.*)?\s*$'
  versions: Debian 8-13
  source: 'smartmontools:smartd.cpp, openssh:sshd.c, postfix:src/master/master_sig.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:41 alpha sshd[1100]: Received signal 15; terminating.'
      fields:
        what: 'signal 15'
    - line: 'Mar 14 03:00:41 alpha smartd[901]: smartd received signal 15: Terminated'
      fields:
        what: 'signal 15'
    - line: 'Mar 14 03:00:41 alpha postfix/master[1500]: terminating on signal 15'
      fields:
        what: 'signal 15'
  not:
    - 'Mar 14 02:13:07 alpha QEMU[4711]: kvm: terminating on signal 15 from pid 870 (/usr/sbin/qmeventd)'
- id: d-ended
  kind: service.daemon_stop
  general: true
  says: A system or Ceph daemon stopped on request.
  program: [ceph-osd, ceph-mon, ceph-mgr, ceph-mds, pvefw-logger, zed, chronyd, ntpd, rrdcached, apcupsd, upsmon, upsd, nut-monitor, nut-server, rpcbind, rpc.statd, rpc.mountd, blkmapd, iscsid, multipathd, avahi-daemon, snmpd, dnsmasq, auditd, lxcfs, watchfrr, postfix/postfix-script]
  match: '(?P<what>received  ?signal: Terminated from .*\(PID: 1\)|^stopping pvefw logger|^Exiting$|^(?:chronyd|ntpd|apcupsd) exiting\b|^starting shutdown|^Signal 15: exiting|^rpcbind terminating|^Caught signal 15, un-registering|^exit on signal\(15\)|^iscsid shutting down|^-+shut down-+|^Got SIGTERM, quitting|^Received TERM\b.* signal|^exiting on receipt of SIGTERM|^The audit daemon is exiting|^Running destructor lxcfs_exit|^Terminating on signal|^stopping the Postfix mail system)'
  versions: Debian 8-13
  source: 'ceph/ceph:src/global/signal_handler.cc; proxmox/pve-firewall:src/pvefw-logger.c; openzfs/zfs:cmd/zed/zed.c; mlichvar/chrony:main.c; rrdtool-1.x:src/rrd_daemon.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:41 alpha ceph-osd[2027]: 2026-03-14T03:00:41.000+0100 7f0c5e2a1700 -1 received  signal: Terminated from /sbin/init  (PID: 1) UID: 0'
      fields:
        what: 'received  signal: Terminated from /sbin/init  (PID: 1)'
    - line: 'Mar 14 03:00:41 alpha pvefw-logger[1011]: stopping pvefw logger'
      fields:
        what: 'stopping pvefw logger'
    - line: 'Mar 14 03:00:41 alpha zed[1020]: Exiting'
      fields:
        what: 'Exiting'
    - line: 'Mar 14 03:00:41 alpha chronyd[1102]: chronyd exiting'
      fields:
        what: 'chronyd exiting'
    - line: 'Mar 14 03:00:41 alpha multipathd[640]: --------shut down-------'
      fields:
        what: '--------shut down-------'
  not:
    - 'Mar 14 03:00:41 alpha ceph-osd[2027]: 2026-03-14T03:00:41.000+0100 7f0c5e2a1700 -1 received  signal: Hangup from killall -q -1 ceph-mon ceph-mgr ceph-mds ceph-osd (PID: 2201) UID: 0'
- id: d-began
  kind: service.daemon_start
  general: true
  says: A system or Ceph daemon started.
  program: [ceph-osd, ceph-mon, ceph-mgr, ceph-mds, pvefw-logger, zed, chronyd, ntpd, rrdcached, apcupsd, upsmon, upsd, nut-monitor, nut-server, rpc.statd, rpc.mountd, iscsid, multipathd, avahi-daemon, snmpd, dnsmasq, sshd, smartd, postfix/master, postfix/postfix-script]
  match: '(?:^starting (?:osd|mon|mgr|mds)\.|^starting pvefw logger|^ZFS Event Daemon|^chronyd version [0-9]\S* start|^ntpd [0-9]|^starting up|startup succeeded|^Startup successful|^Version [0-9]\S* start|^iSCSI daemon with pid|^-+start up-+|^avahi-daemon [0-9]\S* start|^NET-SNMP version|^started, version|^Server listening on|^smartd \d\S* |^(?:re)?starting the Postfix mail system|^daemon started --)'
  versions: Debian 8-13
  source: 'ceph/ceph:src/ceph_osd.cc; proxmox/pve-firewall:src/pvefw-logger.c; openzfs/zfs:cmd/zed/zed.c; mlichvar/chrony:main.c; openssh/openssh-portable:sshd.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:41 alpha pvefw-logger[1011]: starting pvefw logger'
      fields: {}
    - line: 'Mar 14 03:00:41 alpha zed[1020]: ZFS Event Daemon 2.2.4-pve1 (PID 1020)'
      fields: {}
    - line: 'Mar 14 03:00:41 alpha sshd[1100]: Server listening on 0.0.0.0 port 22.'
      fields: {}
  not:
    - 'Mar 14 03:00:41 alpha pvefw-logger[1011]: stopping pvefw logger'
- id: d-signal
  kind: service.daemon_signal
  general: true
  timeline: true
  says: A Proxmox VE daemon received a signal to stop or reload.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, pve-ha-crm, pve-ha-lrm, pvefw-logger, pve-guests]
  match: '\breceived signal (?P<signal>TERM|QUIT|INT|HUP)\b'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: received signal TERM'
      fields:
        signal: 'TERM'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[3918109]: interrupted by signal'
- id: d-restart
  kind: service.daemon_restart
  says: A Proxmox VE daemon is restarting.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, pve-ha-crm, pve-ha-lrm, pvefw-logger, pve-guests]
  match: '\b(?:restarting server\s*$|send HUP to (?P<pid>\d+))'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: restarting server'
      fields: {}
  not:
    - 'Mar 14 02:13:15 alpha pve-ha-lrm[2094]: starting server'
- id: d-workers
  kind: service.worker
  timeline: true
  says: A Proxmox VE daemon started or stopped worker processes.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, pve-ha-crm, pve-ha-lrm, pvefw-logger, pve-guests]
  match: '\b(?:starting (?P<n>\d+) worker\(s\)|worker (?P<pid>\d+) (?P<what>started|finished)|(?P<exit>worker exit)|kill worker (?P<killed>\d+))'
  storm: true
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[1520]: worker 40211 finished'
      fields:
        pid: '40211'
        what: 'finished'
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[1520]: server stopped'
- id: d-already
  kind: service.daemon_already_running
  says: A Proxmox VE daemon could not start because a previous instance is still running or is hung.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, pve-ha-crm, pve-ha-lrm, pvefw-logger, pve-guests]
  match: 'can''t acquire lock ''(?P<file>[^'']+)'' - daemon already started \(pid = (?P<pid>\d+)\)'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1777]: start failed - can''t acquire lock ''/var/run/pvestatd.pid.lock'' - daemon already started (pid = 1432)'
      fields:
        file: '/var/run/pvestatd.pid.lock'
        pid: '1432'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t acquire lock ''/var/run/vzdump.lock'' - got timeout'
- id: d-error
  kind: service.daemon_error
  general: true
  tagged: true
  says: A Proxmox VE daemon failed to start, failed to stop or exited with an error.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, pve-ha-crm, pve-ha-lrm, pvefw-logger, pve-guests]
  match: '^(?:start failed - (?P<reason>.+)|error stopping workers \(will kill them now\) - (?P<reason2>.+)|server still running - send (?P<signal>KILL)|ERROR: (?P<error>.+))'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[1777]: start failed - unable to create socket'
      fields:
        reason: 'unable to create socket'
  not:
    - 'Mar 14 02:14:06 alpha watchdog-mux[903]: watchdog active - unable to restart watchdog-mux'
- id: pvesched-shutdown
  kind: service.scheduler_shutdown
  timeline: true
  says: The scheduler is shutting down and is stopping its running jobs.
  program: [pvescheduler]
  match: '(?:got shutdown request, signal running jobs to stop|unresponsive job-worker, killing now: (?P<pids>[\d, ]+))'
  versions: PVE 7.1-9
  source: 'proxmox/pve-manager:PVE/Service/pvescheduler.pm'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1590]: got shutdown request, signal running jobs to stop'
      fields: {}
  not:
    - 'Mar 14 02:13:15 alpha pve-ha-lrm[2094]: got shutdown request in state ''lost_agent_lock'' - detected 2 running services'
- id: proxy-vanished
  kind: service.proxy_client_gone
  says: A client of the web interface disconnected before it received a response.
  program: [pveproxy, spiceproxy, pvedaemon]
  match: 'proxy detected vanished client connection'
  storm: true
  versions: PVE 4-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[40212]: proxy detected vanished client connection'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[40212]: problem with client 192.0.2.40; Connection timed out'
- id: proxy-client-problem
  kind: service.proxy_client_problem
  timeline: true
  says: The connection to a client of the web interface failed.
  program: [pveproxy, pvedaemon, spiceproxy]
  match: 'problem with client (?P<client>\S+); (?P<reason>.+)'
  storm: true
  versions: PVE 5-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[40212]: problem with client 192.0.2.40; Connection timed out'
      fields:
        client: '192.0.2.40'
        reason: 'Connection timed out'
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[1501]: 595 Connection timed out'
- id: pve-fs-full
  kind: host.disk_full
  general: true
  tagged: true
  says: A file system is full. In a task log, this message can also refer to a backup server or to a wipe that reached the end of a disk.
  program: [pmxcfs, pvestatd, pvedaemon, pveproxy, rsyslogd, systemd-journald]
  match: 'No space left on device'
  storm: true
  versions: all
  source: strerror(ENOSPC), glibc
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: unable to open file ''/var/tmp/pve-reserved-ports.tmp.1501'' - No space left on device'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: unable to open file ''/mnt/pve/nas1/.tmp'' - Stale file handle'
- id: pve-scheduler-fs-full
  kind: host.disk_full
  general: true
  says: A file system of the node is full, so the scheduler cannot write its state or lock files.
  program: [pvescheduler]
  match: '^(?:replication|jobs): unable to open file ''/var/[^'']+'' - No space left on device'
  storm: true
  versions: 'PVE 7.1 and later'
  source: 'proxmox/pve-common:src/PVE/Tools.pm (file_set_contents)'
  severity: crit
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: jobs: unable to open file ''/var/lib/pve-manager/jobs/vzdump-night.json.tmp.1501'' - No space left on device'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: ERROR: Backup of VM 100 failed - ENOSPC: No space left on device'
- id: proxy-accept
  general: true
  kind: service.proxy_error
  says: The web interface cannot accept connections or cannot write to its access log.
  program: [pveproxy, pvedaemon]
  match: '(?:failed to accept connection: (?P<reason>.+)|error writing access log|unable to open log file ''(?P<file>[^'']+)'' - (?P<reason2>.+))'
  storm: true
  versions: PVE 3-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[1520]: unable to open log file ''/var/log/pveproxy/access.log'' - Permission denied'
      fields:
        file: '/var/log/pveproxy/access.log'
        reason2: 'Permission denied'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: unable to open file ''/var/tmp/pve-reserved-ports.tmp.1501'' - Permission denied'
- id: proxy-key
  kind: service.proxy_certificate
  says: The web interface cannot load its certificate or private key, for example because /etc/pve is not mounted.
  program: [pveproxy, spiceproxy]
  match: '(?P<file>/\S+): failed to (?:load|use) local (?P<part>private key|certificate)\b'
  storm: true
  versions: PVE 3-9
  source: 'AnyEvent::TLS (CPAN AnyEvent distribution)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[40212]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.'
      fields:
        file: '/etc/pve/local/pve-ssl.key'
        part: 'private key'
    - line: 'Mar  4 02:14:31 alpha pveproxy[40212]: /etc/pve/local/pve-ssl.pem: failed to use local certificate chain (cert_file'
      fields:
        file: '/etc/pve/local/pve-ssl.pem'
        part: 'certificate'
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[40212]: EV: error in callback (ignoring): Can''t call method "push_write" on an undefined value at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 2106.'
- id: ev-error
  kind: service.ev_error
  timeline: true
  unused_because: It affects a single request.
  says: The web interface encountered an internal error and continued to run.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'EV: error in callback \(ignoring\): (?P<error>.+)'
  storm: true
  versions: PVE 3-9
  source: EV (CPAN distribution), EV.pm
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[40212]: EV: error in callback (ignoring): Can''t call method "push_write" on an undefined value at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 2106.'
      fields:
        error: 'Can''t call method "push_write" on an undefined value at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 2106.'
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[40212]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.'
- id: firewall-without-pmxcfs
  kind: service.firewall_status
  timeline: true
  unused_because: The failure of pmxcfs is what rules report.
  guard: true
  says: A firewall update failed because pmxcfs (/etc/pve) was unavailable.
  program: [pve-firewall]
  match: 'status update error: (?P<reason>.*(?:Connection refused|Transport endpoint|ipcc_send_rec|not mounted|no quorum).*)'
  versions: PVE 4-9
  source: 'proxmox/pve-firewall:src/PVE/Service/pve_firewall.pm'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: Connection refused'
      fields:
        reason: 'Connection refused'
  not:
    - 'Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: unable to apply firewall changes'
- id: firewall-logger-reload-failed
  kind: service.firewall_logger_failed
  guard: true
  says: The firewall loaded its rules, but could not reload its logger.
  program: [pve-firewall]
  match: 'status update error: (?P<reason>command ''systemctl try-reload-or-restart pvefw-logger\.service'' failed.*)'
  versions: PVE 9
  source: 'proxmox/pve-firewall:src/PVE/Firewall.pm'
  severity: warning
  samples:
    - line: "Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: command 'systemctl try-reload-or-restart pvefw-logger.service' failed: exit code 1"
      fields:
        reason: "command 'systemctl try-reload-or-restart pvefw-logger.service' failed: exit code 1"
  not:
    - "Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: command 'iptables-restore -n' failed: exit code 2"
- id: firewall-change-failed
  kind: service.firewall_not_applied
  says: The new firewall rules could not all be applied, so previous rules may remain in effect.
  program: [pve-firewall]
  match: 'status update error: (?P<reason>.+)'
  versions: PVE 4-9
  source: 'proxmox/pve-firewall:src/PVE/Service/pve_firewall.pm, src/PVE/Firewall.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: unable to apply firewall changes'
      fields:
        reason: 'unable to apply firewall changes'
  not:
    - 'Mar 14 02:13:07 alpha pve-firewall[1430]: firewall update time (6.402 seconds)'
- id: firewall-update
  kind: service.firewall_status
  timeline: true
  unused_because: It accompanies a fault that other messages show, and proves none by itself.
  says: A firewall update took unusually long.
  program: [pve-firewall]
  match: 'firewall update time \((?P<seconds>[\d.]+) seconds\)'
  versions: PVE 3-9
  source: 'proxmox/pve-firewall:src/PVE/Service/pve_firewall.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pve-firewall[1430]: firewall update time (11.402 seconds)'
      fields:
        seconds: '11.402'
  not:
    - 'Mar 14 02:13:30 alpha pvestatd[1820]: status update time (36.214 seconds)'
- id: cert-not-issued
  kind: cert.mismatch
  says: The node's certificate was not issued by the cluster CA.
  program: [pveupdate]
  match: 'SSL certificate \((?P<cert>[^)]+)\) is not issued by root CA \((?P<ca>[^)]+)\)!'
  versions: PVE 5-9
  source: 'proxmox/pve-manager:bin/pveupdate'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pveupdate[99121]: Checking/Renewing SSL certificate failed: SSL certificate (/etc/pve/local/pve-ssl.pem) is not issued by root CA (/etc/pve/pve-root-ca.pem)!'
      fields:
        cert: '/etc/pve/local/pve-ssl.pem'
        ca: '/etc/pve/pve-root-ca.pem'
  not:
    - 'Mar  4 02:14:31 alpha pveupdate[99121]: Checking/Renewing SSL certificate failed: CA expires in less than 2 weeks, unable to generate certificate.'
- id: cert-check-failed
  kind: cert.renew_failed
  says: The node's certificate could not be checked or renewed.
  program: [pveupdate]
  match: '(?:Checking/Renewing SSL certificate|Renewing ACME certificate) failed: (?P<reason>.+)'
  versions: PVE 5-9
  source: 'proxmox/pve-manager:bin/pveupdate'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pveupdate[99121]: Checking/Renewing SSL certificate failed: CA expires in less than 2 weeks, unable to generate certificate.'
      fields:
        reason: 'CA expires in less than 2 weeks, unable to generate certificate.'
  not:
    - 'Mar  4 02:14:31 alpha pveupdate[99121]: PVE certificate expires soon, renewing...'
- id: cert-renew
  kind: cert.renewed
  timeline: true
  says: 'The node''s certificate is being renewed.'
  program: [pveupdate]
  match: 'PVE certificate (?P<state>expired|expires soon), renewing'
  versions: PVE 6.1-9
  source: 'proxmox/pve-manager:bin/pveupdate'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pveupdate[99121]: PVE certificate expires soon, renewing...'
      fields:
        state: 'expires soon'
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Server certificate is expired.'
- id: cert-custom-loaded
  kind: service.certificate_loaded
  says: The web interface loaded a custom certificate instead of that of the node.
  program: [pveproxy]
  match: '^Using ''(?P<file>/\S+)'' as certificate for the web interface'
  versions: PVE 5-9
  source: 'proxmox/pve-manager:PVE/Service/pveproxy.pm'
  severity: info
  samples:
    - line: "Mar  4 02:14:31 alpha pveproxy[2189]: Using '/etc/pve/local/pveproxy-ssl.pem' as certificate for the web interface."
      fields:
        file: '/etc/pve/local/pveproxy-ssl.pem'
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[4411]: Clearing outdated entries from certificate cache'
- id: firewall-reloaded
  kind: service.firewall_reloaded
  says: The firewall service was reloaded.
  program: [systemd]
  pid: '1'
  match: '^Reloaded (?:pve-firewall\.service - )?Proxmox VE firewall\.'
  versions: PVE 6-9
  source: 'systemd/systemd:src/core/job.c; the description comes from the unit file'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Reloaded pve-firewall.service - Proxmox VE firewall.'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Reloading pve-firewall.service - Proxmox VE firewall...'
- id: cert-tls-error
  kind: cert.tls_error
  timeline: true
  unused_because: It affects a single request.
  says: An API request to another node or server failed with a connection or TLS error.
  program: [pveproxy, pvedaemon, pvestatd]
  match: '\b(?P<code>59[56]) (?P<reason>Connection (?:refused|timed out)|No route to host|Errors during connection establishment|Broken pipe|tls_process_server_certificate: certificate verify failed|ssl3_get_server_certificate: certificate verify failed)'
  storm: true
  versions: PVE 4-9
  source: 'AnyEvent::HTTP pseudo status codes (CPAN) as passed on by pveproxy; the list is incomplete'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pveproxy[1501]: 595 Connection timed out'
      fields:
        code: '595'
        reason: 'Connection timed out'
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Connect timeout'
# Entries in /var/log/pveproxy/access.log and /var/log/pve-firewall.log. The entire line is treated as the message.
- id: access-node-command
  kind: web.node_command
  says: A user requested a reboot or shutdown of a node through the web interface or API.
  program: [pveproxy]
  match: '^(?P<client>\S+) - (?P<user>\S+) \[[^\]]+\] "POST /api2/\w+/nodes/(?P<target>[\w.-]+)/status HTTP/[\d.]+" (?P<code>2\d\d)'
  versions: PVE 3-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm; proxmox/pve-manager:PVE/API2/Nodes.pm (node_cmd)'
  severity: notice
  samples:
    - line: 'pveproxy: ::ffff:192.0.2.40 - root@pam [14/03/2026:02:13:07 +0100] "POST /api2/extjs/nodes/beta/status HTTP/1.1" 200 60'
      fields:
        client: '::ffff:192.0.2.40'
        user: 'root@pam'
        target: 'beta'
        code: '200'
  not:
    - 'pveproxy: ::ffff:192.0.2.40 - root@pam [14/03/2026:02:13:07 +0100] "GET /api2/json/nodes/beta/status HTTP/1.1" 200 1160'
    - 'pveproxy: ::ffff:192.0.2.40 - root@pam [14/03/2026:02:13:07 +0100] "POST /api2/extjs/nodes/beta/qemu/101/status/start HTTP/1.1" 200 60'
- id: access-peer-unreachable
  kind: web.peer_unreachable
  timeline: true
  says: An API request failed because the target node or server could not be reached.
  program: [pveproxy]
  match: '\] "(?P<method>[A-Z]+) /api2/\w+/nodes/(?P<target>[\w.-]+)/\S* HTTP/[\d.]+" (?P<code>59[56]) '
  storm: true
  versions: PVE 3-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm; AnyEvent::HTTP pseudo status codes (CPAN)'
  severity: warning
  samples:
    - line: 'pveproxy: ::ffff:192.0.2.40 - root@pam [14/03/2026:02:13:07 +0100] "GET /api2/json/nodes/beta/storage HTTP/1.1" 595 -'
      fields:
        method: 'GET'
        target: 'beta'
        code: '595'
  not:
    - 'pveproxy: ::ffff:192.0.2.40 - root@pam [14/03/2026:02:13:07 +0100] "GET /api2/json/nodes/beta/storage HTTP/1.1" 200 595'
- id: access-start-page-failed
  kind: web.page_failed
  says: The web interface responded to a request for its start page with a server error.
  program: [pveproxy]
  match: '\] "GET / HTTP/1\.[01]" (?P<code>5\d\d) '
  versions: PVE 3-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm (handle_request)'
  severity: warning
  samples:
    - line: 'pveproxy: ::ffff:192.0.2.40 - - [14/03/2026:02:13:07 +0100] "GET / HTTP/1.1" 500 -'
      fields:
        code: '500'
  not:
    - 'pveproxy: ::ffff:192.0.2.40 - - [14/03/2026:02:13:07 +0100] "GET /robots.txt HTTP/1.1" 500 -'
- id: access-start-page-served
  kind: web.page_served
  says: The web interface served its start page.
  program: [pveproxy]
  match: '\] "GET / HTTP/1\.[01]" 200 '
  routine: true
  versions: PVE 3-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm (handle_request)'
  severity: info
  samples:
    - line: 'pveproxy: ::ffff:192.0.2.40 - - [14/03/2026:02:13:07 +0100] "GET / HTTP/1.1" 200 830'
  not:
    - 'pveproxy: ::ffff:192.0.2.40 - - [14/03/2026:02:13:07 +0100] "GET / HTTP/1.1" 500 200'
- id: access-change
  kind: web.change
  says: A user changed a setting or started an action through the web interface or API.
  program: [pveproxy]
  match: '^(?P<client>\S+) - (?P<user>\S+) \[[^\]]+\] "(?P<method>POST|PUT|DELETE) (?P<what>/api2/\w+/(?:cluster|nodes|storage|pools)\S*) HTTP/[\d.]+" (?P<code>2\d\d)'
  versions: PVE 3-9
  source: 'proxmox/pve-http-server:src/PVE/APIServer/AnyEvent.pm'
  severity: info
  samples:
    - line: 'pveproxy: ::ffff:192.0.2.40 - root@pam [14/03/2026:02:13:07 +0100] "POST /api2/extjs/nodes/beta/qemu/101/status/start HTTP/1.1" 200 60'
      fields:
        client: '::ffff:192.0.2.40'
        user: 'root@pam'
        method: 'POST'
        what: '/api2/extjs/nodes/beta/qemu/101/status/start'
        code: '200'
  not:
    - 'pveproxy: ::ffff:192.0.2.40 - root@pam [14/03/2026:02:13:07 +0100] "POST /api2/extjs/access/ticket HTTP/1.1" 200 700'
- id: fw-drop-corosync
  kind: net.firewall_drops_corosync
  says: The firewall dropped or rejected corosync traffic.
  program: [pvefw-logger]
  match: '^0 \d (?P<chain>PVEFW-\S+) .*(?P<policy>DROP|REJECT)\b.*\bIN=(?P<iface>\S*) .*\bSRC=(?P<src>\S+) DST=(?P<dst>\S+) .*PROTO=UDP SPT=(?P<spt>\d+) DPT=(?P<dpt>540[4-9]|541[0-2])\b'
  storm: true
  versions: 'PVE 3.3-9 (only with a log level set)'
  source: 'proxmox/pve-firewall:src/PVE/Firewall.pm, src/pvefw-logger.c'
  severity: err
  samples:
    - line: 'pvefw-logger[812]: 0 6 PVEFW-HOST-IN 14/Mar/2026:02:14:29 +0100 policy DROP: IN=vmbr0 MAC=3c:ec:ef:00:00:01:3c:ec:ef:00:00:02:08:00 SRC=192.0.2.12 DST=192.0.2.11 LEN=132 TOS=0x00 PREC=0x00 TTL=64 ID=4711 DF PROTO=UDP SPT=5405 DPT=5405 LEN=112'
      fields:
        chain: 'PVEFW-HOST-IN'
        policy: 'DROP'
        iface: 'vmbr0'
        src: '192.0.2.12'
        dst: '192.0.2.11'
        spt: '5405'
        dpt: '5405'
  not:
    - 'pvefw-logger[812]: 0 6 PVEFW-HOST-IN 14/Mar/2026:02:14:29 +0100 policy DROP: IN=vmbr0 SRC=192.0.2.12 DST=192.0.2.11 LEN=132 TOS=0x00 PREC=0x00 TTL=64 ID=4711 DF PROTO=TCP SPT=5405 DPT=8006 LEN=112'
    - 'pvefw-logger[812]: 101 6 tap101i0-IN 14/Mar/2026:02:14:29 +0100 policy DROP: IN=fwbr101i0 SRC=192.0.2.12 DST=192.0.2.11 LEN=132 PROTO=UDP SPT=5405 DPT=5405 LEN=112'
- id: repl-scheduler-type-error
  kind: replication.scheduler_error
  general: true
  timeline: true
  unused_because: The scheduler tries again a minute later, and failed jobs are reported.
  says: The scheduler could not run its replication or backup jobs.
  program: [pvescheduler]
  match: '\b(?P<jobtype>replication|jobs): (?P<error>(?:cfs-lock|error |can''t|unable|ipcc_send_rec|command|got ).+)'
  versions: 'PVE 7.1-9.x (pve-manager >= 7.0-15)'
  source: 'proxmox/pve-manager:PVE/Service/pvescheduler.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[3918300]: replication: can''t open ''/etc/pve/replication.cfg'' - Input/output error'
      fields:
        jobtype: 'replication'
        error: 'can''t open ''/etc/pve/replication.cfg'' - Input/output error'
  not:
    - 'Mar  4 02:20:01 alpha pvescheduler[3918600]: replication: invalid json data in ''/var/lib/pve-manager/pve-replication-state.json'''
- id: repl-unexpected-job-error
  kind: replication.job_failed
  general: true
  says: A storage replication job failed.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: '(?P<jobid>\d{3,9}-\d{1,9}): got unexpected replication job error - (?P<error>.+)'
  versions: PVE 5.0-9.x (tag pvesr until 7.0, tag pvescheduler since pve-manager 7.0-15)
  source: 'proxmox/pve-manager:PVE/API2/Replication.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:15:09 alpha pvescheduler[3918221]: 101-0: got unexpected replication job error - command ''set -o pipefail && pvesm export local-zfs:vm-101-disk-0 zfs - -with-snapshots 1 -snapshot __replicate_101-0_1709514900__ -base __replicate_101-0_1709514000__ | /usr/bin/ssh -e none -o ''BatchMode=yes'' -o ''HostKeyAlias=beta'' root@192.0.2.2 -- pvesm import local-zfs:vm-101-disk-0 zfs - -with-snapshots 1 -snapshot __replicate_101-0_1709514900__ -allow-rename 0 -base __replicate_101-0_1709514000__'' failed: exit code 255'
      fields:
        jobid: '101-0'
        error: 'command ''set -o pipefail && pvesm export local-zfs:vm-101-disk-0 zfs - -with-snapshots 1 -snapshot __replicate_101-0_1709514900__ -base __replicate_101-0_1709514000__ | /usr/bin/ssh -e none -o ''BatchMode=yes'' -o ''HostKeyAlias=beta'' root@192.0.2.2 -- pvesm import local-zfs:vm-101-disk-0 zfs - -with-snapshots 1 -snapshot __replicate_101-0_1709514900__ -allow-rename 0 -base __replicate_101-0_1709514000__'' failed: exit code 255'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[1501]: 101-0: delete stale replication snapshot error: zfs error: cannot destroy snapshot rpool/data/vm-101-disk-0@__replicate_101-0_1709510400__: dataset is busy'
- id: cfs-lock-waiting
  kind: lock.cfs_waiting
  general: true
  timeline: true
  says: A process is waiting for a cluster-wide lock.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'trying to acquire cfs lock ''(?P<lockid>[^'']+)'' \.\.\.'
  storm: true
  versions: PVE 4-9
  source: 'proxmox/pve-cluster:src/PVE/Cluster.pm (pve-cluster)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha pvescheduler[1501]: trying to acquire cfs lock ''storage-nas1'' ...'
      fields:
        lockid: 'storage-nas1'
  not:
    - 'Mar  4 02:14:31 alpha pvescheduler[28817]: INFO: starting new backup job: vzdump 101 102 --mode snapshot --storage nas1 --quiet 1'
- id: flock-timeout
  kind: lock.file_lock_timeout
  general: true
  says: A local lock could not be acquired, usually because another process held it for too long.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'can''t lock file ''(?P<file>[^'']*/(?:lock-(?P<vmid>\d+)\.conf|pve-config-(?P<ctid>\d+)\.lock|pve-migrate-(?P<migrated>\d+)|pve-storage-(?P<storage>[\w.-]+))|[^'']+)'' - (?P<reason>got timeout|.+)'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Tools.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t lock file ''/var/lock/qemu-server/lock-101.conf'' - got timeout'
      fields:
        file: '/var/lock/qemu-server/lock-101.conf'
        vmid: '101'
        reason: 'got timeout'
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t lock file ''/var/lock/pve-manager/pve-storage-local-lvm'' - got timeout'
      fields:
        file: '/var/lock/pve-manager/pve-storage-local-lvm'
        storage: 'local-lvm'
        reason: 'got timeout'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t acquire lock ''/var/run/vzdump.lock'' - got timeout'
- id: flock-open-error
  kind: lock.file_lock_open_error
  general: true
  says: A lock could not be acquired, or a file could not be opened.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'can''t (?:acquire lock|open (?:lock )?file) ''(?P<file>[^'']+)'' - (?P<reason>.+)'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Tools.pm; proxmox/pve-manager:PVE/VZDump.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t acquire lock ''/var/run/vzdump.lock'' - got timeout'
      fields:
        file: '/var/run/vzdump.lock'
        reason: 'got timeout'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: can''t lock file ''/var/lock/qemu-server/lock-101.conf'' - got timeout'
- id: zfs-error-generic
  kind: storage.zfs_error
  general: true
  says: A ZFS command run by Proxmox VE failed.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'zfs error: (?P<error>.+)'
  versions: PVE 4-9
  source: 'proxmox/pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: zfs error: permission denied'
      fields:
        error: 'permission denied'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: mount error: mount.nfs: Connection timed out'
- id: run-command-failed
  kind: command.failed
  general: true
  says: An external command run by Proxmox VE failed.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvesr, vzdump, qm, pct, pvesh, pve-guests, pve-firewall, pvecm, pvenode]
  match: 'command ''(?P<command>.+)'' failed: (?P<reason>exit code (?P<code>\d+)|got timeout|got signal (?P<signal>\d+)|failed to execute|.+)'
  storm: true
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Cmd.pm'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha pvestatd[1432]: command ''/sbin/vgs --separator : --noheadings --units b --unbuffered --nosuffix --options vg_name,vg_size,vg_free'' failed: got timeout'
      fields:
        command: '/sbin/vgs --separator : --noheadings --units b --unbuffered --nosuffix --options vg_name,vg_size,vg_free'
        reason: 'got timeout'
  not:
    - 'Mar  4 02:14:31 alpha pvestatd[1432]: VM 101 qmp command ''query-proxmox-support'' failed - got timeout'
- id: perl-module-broken
  kind: service.module_broken
  says: A Proxmox VE service or tool could not load its Perl modules.
  program: [pvedaemon, pveproxy, spiceproxy, pvestatd, pvescheduler, pve-ha-lrm, pve-ha-crm, pve-firewall, pve-guests, pveupdate, pvesr, pvesh, pvecm, pvesm, qm, pct, vzdump, pvenode]
  match: '(?:(?P<what>Compilation failed in require|BEGIN failed--compilation aborted|syntax error) at|(?P<missing>Can''t locate (?:[\w/]+\.pm in @INC|object method "[^"]+" via package "[^"]+")).*? at|Attempt to reload (?P<again>\S+) aborted\.) *(?P<file>/\S+) line (?P<line>\d+)'
  storm: true
  versions: PVE 2-9
  source: 'perl/perl5:pod/perldiag.pod'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pveproxy[20417]: Compilation failed in require at /usr/share/perl5/PVE/API2/Nodes.pm line 41.'
      fields:
        what: 'Compilation failed in require'
        file: '/usr/share/perl5/PVE/API2/Nodes.pm'
        line: '41'
    - line: 'Mar 14 02:13:07 alpha pvestatd[20419]: Can''t locate PVE/RRDEnv.pm in @INC (you may need to install the PVE::RRDEnv module) at /usr/share/perl5/PVE/Service/pvestatd.pm line 22.'
      fields:
        missing: 'Can''t locate PVE/RRDEnv.pm in @INC'
        file: '/usr/share/perl5/PVE/Service/pvestatd.pm'
        line: '22'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: volume deactivation failed: san:vm-101-disk-0 at /usr/share/perl5/PVE/Storage.pm line 1251.'
- id: daemon-cannot-fork
  kind: process.fork_failed
  says: A Proxmox VE daemon could not start a new process, usually because memory was exhausted or a process limit was reached.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pve-firewall]
  match: '(?:can''t fork worker|fork failed: (?P<reason>.+)|unable to fork worker)'
  versions: PVE 4-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm, src/PVE/RESTEnvironment.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvescheduler[1590]: fork failed: Cannot allocate memory'
      fields:
        reason: 'Cannot allocate memory'
  not:
    - 'Mar 14 02:13:07 alpha pveproxy[1520]: worker 40211 finished'
- id: daemon-port-taken
  kind: service.daemon_error
  says: A Proxmox VE daemon could not create its listening socket, usually because the port is already in use.
  program: [pvedaemon, pveproxy, spiceproxy]
  match: '(?P<reason>unable to create socket - .+)'
  versions: PVE 4-9
  source: 'proxmox/pve-common:src/PVE/Daemon.pm (create_reusable_socket)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pveproxy[1520]: unable to create socket - Address already in use'
      fields:
        reason: 'unable to create socket - Address already in use'
  not:
    - 'Mar 14 02:13:07 alpha pveproxy[1520]: starting 3 worker(s)'
- id: node-name-unknown
  kind: node.name_unresolved
  says: The hostname of a node could not be resolved to an IP address.
  program: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-ha-lrm, pve-ha-crm, pvecm, pvesh, qm, pct]
  match: 'hostname lookup ''(?P<name>[^'']+)'' failed - (?P<reason>.+)'
  versions: PVE 4-9
  source: 'proxmox/pve-common:src/PVE/Network.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pveproxy[1520]: hostname lookup ''beta'' failed - failed to get address info for: beta: Name or service not known'
      fields:
        name: 'beta'
        reason: 'failed to get address info for: beta: Name or service not known'
  not:
    - 'Mar 14 02:13:07 alpha pveproxy[1520]: starting 3 worker(s)'
- id: storage-type-unknown
  kind: storage.type_unknown
  storm: true
  says: A storage was ignored because its type is not supported on this node.
  program: "*"
  match: 'skip section ''(?P<storage>[^'']+)''\): unsupported type ''(?P<type>[^'']+)'''
  versions: PVE 4-9
  source: 'proxmox/pve-common:src/PVE/SectionConfig.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[1401]: file /etc/pve/storage.cfg line 31 (skip section ''san3''): unsupported type ''acmesan'''
      fields:
        storage: 'san3'
        type: 'acmesan'
  not:
    - 'Mar  4 02:14:31 alpha pvedaemon[1501]: storage ''old-nfs'' does not exist'
- id: cluster-setting-ignored
  kind: config.setting_ignored
  storm: true
  says: An invalid line in a configuration file of the cluster was ignored.
  program: "*"
  match: 'file (?P<file>/etc/pve/\S+) line (?P<line>\d+) (?:\(section ''(?P<section>[^'']+)''\) )?- (?:ignore config line|unable to parse value of ''(?P<key>[^'']+)'')'
  versions: PVE 4-9
  source: 'proxmox/pve-common:src/PVE/SectionConfig.pm'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha pvestatd[1401]: file /etc/pve/storage.cfg line 12 (section ''vault'') - unable to parse value of ''sparse'': type check failed'
      fields: {file: '/etc/pve/storage.cfg', line: '12', section: 'vault', key: 'sparse'}
    - line: 'Mar 14 02:13:07 alpha pvescheduler[1401]: file /etc/pve/replication.cfg line 7 - ignore config line: rate 20'
      fields: {file: '/etc/pve/replication.cfg', line: '7'}
  not:
    - 'Mar 14 02:13:07 alpha pvestatd[1401]: file /etc/pve/storage.cfg line 31 (skip section ''san3''): unsupported type ''acmesan'''
- id: helper-lacks-file
  kind: service.helper_error
  general: true
  says: A helper command that runs during the startup of a daemon could not find a required file.
  program: [pvecm, pvedaemon, pveproxy, spiceproxy, pvestatd, pvescheduler, pve-firewall, pvenode, pvesh]
  match: '(?P<reason>(?:can''t|cannot|unable to|could not|failed to) (?:open|read|load|stat|find) .{1,200}?No such file or directory)'
  versions: PVE 3-9
  source: 'proxmox/pve-common:src/PVE/Tools.pm (file_get_contents); proxmox/pve-cluster:src/PVE/Cluster/Setup.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha pvecm[1520]: can''t open ''/etc/ssh/ssh_host_rsa_key.pub'' - No such file or directory'
      fields:
        reason: 'can''t open ''/etc/ssh/ssh_host_rsa_key.pub'' - No such file or directory'
  not:
    - 'Mar 14 02:13:07 alpha pveproxy[1520]: worker 40211 finished'
