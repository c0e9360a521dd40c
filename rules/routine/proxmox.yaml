# Everyday messages of the Proxmox VE daemons and of the services that support guests.

- id: routine.inotify-after-fork
  program: [pveproxy, pvedaemon, spiceproxy, pvestatd, pvescheduler]
  match: '^got inotify poll request in wrong process - disabling inotify'
  says: A worker that remained after a reload stopped watching configuration files for changes. It reads them directly until it exits.
  source: pve-common, PVE/INotify.pm
  samples: ['pveproxy[3310]: got inotify poll request in wrong process - disabling inotify']

- id: routine.auth-key-rotation
  program: [pvestatd, pvedaemon, pveproxy, pveupdate]
  match: '^auth key pair too old, rotating'
  says: The key that signs login tickets was replaced, as it is every 24 hours. Open sessions remain valid.
  source: pve-access-control, PVE/AccessControl.pm
  samples: ['pvestatd[1290]: auth key pair too old, rotating..']

- id: routine.proxy-certificate
  program: [pveproxy, pvedaemon]
  match: '^Clearing outdated entries from certificate cache'
  says: The web server refreshed its cache of the certificates of the other nodes.
  source: pve-manager, PVE/CertCache.pm
  samples: ['pveproxy[4411]: Clearing outdated entries from certificate cache']

- id: routine.api-login
  program: [pvedaemon, pveproxy, proxmox-backup-api]
  match: 'successful (?:openid )?auth for user ''[^'']+''$'
  says: A user logged in, or the web interface renewed its ticket, which it does every 15 minutes.
  source: pve-access-control, PVE/API2/AccessControl.pm
  samples: ['pvedaemon[1501]: <root@pam> successful openid auth for user ''ada@sso''']

- id: routine.console
  program: [pvedaemon, qm, pct, pvesh, pvenode]
  match:
    - '^starting (?:vnc|lxc vnc|spice) ?(?:proxy|term) UPID:\S+'
    - '^starting (?:lxc |qemu )?termproxy UPID:\S+'
    - '^launch command: /usr/bin/(?:vncterm|termproxy|spiceterm) .*'
  says: A user opened the console of a guest or the shell of a node.
  source: pve-manager, qemu-server and pve-container
  samples: ['pvedaemon[7710]: starting termproxy UPID:alpha:00001E1E:0001A2B3:69B4C001:vncshell::root@pam:']

- id: routine.daily-update
  program: [pveupdate, pvedaemon]
  match:
    - '^update new package list: /var/lib/pve-manager/pkgupdates'
    - '^error reading cached package status in \S+ - can.t open \S+ - No such file or directory$'
    - '^Custom certificate does not expire soon, skipping ACME renewal'
    - '^Custom certificate exists, but no ACME account'
    - '^ACME config found for node, but no custom certificate exists'
    - '^cleanup removed \d+ task logs'
  says: The daily update job refreshed the package list, checked the certificate or removed old task logs. It installs nothing.
  source: pve-manager, bin/pveupdate
  samples: ['pveupdate[8100]: update new package list: /var/lib/pve-manager/pkgupdates']

- id: routine.firewall-logger
  program: pvefw-logger
  match:
    - '^stopping pvefw logger'
    - '^received terminate request \(signal\)'
  says: The firewall logger stopped. The daily log rotation restarts it, and filtering is not interrupted.
  source: pve-firewall, src/pvefw-logger.c
  samples: ['pvefw-logger[610]: received terminate request (signal)']

- id: routine.guests-stopped
  program: [pve-guests, pvesh]
  match:
    - '^all VMs and CTs stopped'
    - '^Stopping (?:VM|CT) \d+ \(timeout = \d+ seconds\)'
  says: The node shut down its guests, as it does before a reboot or on a bulk shutdown.
  when: It is harmless if the shutdown was planned.
  diagnose: [boots]
  source: pve-manager, PVE/API2/Nodes.pm
  samples: ['pve-guests[9100]: all VMs and CTs stopped']

- id: routine.qmeventd-closed
  program: qmeventd
  match: '^read: Connection reset by peer$'
  tagged: true
  says: The QEMU process of a VM exited and closed its connection to qmeventd. Every stop, migration and backup of a stopped VM logs this.
  when: It is harmless if the VM was meant to stop. The line does not show why the process exited.
  diagnose: [guests, oom]
  source: qemu-server, qmeventd/qmeventd.c
  samples: ['qmeventd[820]: read: Connection reset by peer']

- id: routine.qmeventd-cleanup
  program: qmeventd
  match:
    - '^(?:Starting|Finished) cleanup for \d+$'
    - '^trying to acquire lock\.\.\.$'
  says: The qmeventd daemon released the resources of a VM that had stopped. It may briefly wait for the task that stopped the VM.
  source: qemu-server, PVE/CLI/qm.pm
  samples: ['qmeventd[9310]: trying to acquire lock...']

- id: routine.machine-capabilities
  program: query-machine-capabilities
  match: '^(?:AuthenticAMD|GenuineIntel)$'
  says: The node detected its CPU vendor to find out which memory encryption features VMs can use.
  source: qemu-server, query-machine-capabilities
  samples: ['query-machine-capabilities[801]: GenuineIntel']

- id: routine.rrd-update-rejected
  program: rrdcached
  match:
    - '^queue_thread_main: rrd_update_r \(\S+\) failed with status -1.*'
    - '^handle_request_update: (?:Could not read RRD file|stat \(\S+\) failed).*'
  says: A statistics sample was not stored, because it was not newer than the previous one or its file was unreadable. Only the graphs are affected.
  when: A few lines are harmless. If they continue, check whether the clock was set back or the root file system is full.
  diagnose: [time, space]
  source: rrdtool, rrd_daemon.c
  samples: ['rrdcached[1100]: handle_request_update: Could not read RRD file.']

- id: routine.rrd-start
  program: rrdcached
  match:
    - '^rrdcached (?:started|stopped)\.'
    - '^(?:shutting down|listening for connections|checking for journal files|journal processing complete|goodbye)$'
    - '^replaying from journal: \S+'
    - '^Replayed \d+ entries \(0 failures\)'
  says: The cache for the statistics graphs started or stopped.
  source: rrdtool, rrd_daemon.c
  samples: ['rrdcached[1100]: Replayed 5120 entries (0 failures)']
  not: ['rrdcached[1100]: Replayed 5120 entries (7 failures)']

- id: routine.lxcfs
  program: lxcfs
  match:
    - '^Running (?:constructor )?\w+ to reload liblxcfs'
    - '^Running destructor lxcfs_exit'
    - '^(?:Starting LXCFS at|Using runtime path) /\S+'
    - '^(?:mount namespace: \d+|hierarchies:|api_extensions:)$'
    - '^\s*\d+: fd: +\d+: ?[\w,=]*$'
    - '^Kernel (?:supports|does not support) (?:pidfds|swap accounting)'
    - '^- (?:cgroups|sys_cpu_online|proc_\w+|shared_pidns|cpuview_daemon|loadavg_daemon|pidfds)$'
    - '^Ignoring invalid max threads value \d+ > max'
  says: LXCFS, which gives containers their own view of /proc, started or stopped and listed its features.
  source: lxcfs, bindings.c
  samples: ['lxcfs[830]: - proc_meminfo', 'lxcfs[830]: Ignoring invalid max threads value 4294967295 > max (100000).']

- id: routine.apparmor-profile
  program: [kernel, audit, apparmor.systemd]
  match:
    - 'apparmor="STATUS" operation="profile_(?:load|replace|remove)" .*'
    - '^(?:Restarting AppArmor|Reloading AppArmor profiles)$'
  unless: ' error='
  general: true
  says: An AppArmor profile was loaded, replaced or removed. This happens at boot and whenever a container starts or stops.
  source: Linux, security/apparmor
  samples:
    - 'kernel: audit: type=1400 audit(1773450000.120:31): apparmor="STATUS" operation="profile_load" profile="/usr/bin/lxc-start" name="lxc-310_</var/lib/lxc>" pid=4100 comm="apparmor_parser"'
  not: ['kernel: audit: type=1400 audit(1773450000.120:31): apparmor="STATUS" operation="profile_load" info="failed to unpack profile" error=-71']

- id: routine.apparmor-denied
  program: [kernel, audit]
  match: 'apparmor="DENIED" operation="\w+".*'
  says: AppArmor blocked an operation. In containers, this is usually a mount that systemd requests to isolate a service.
  when: It is harmless if the container and its services work. If a service in a container does not start, check whether it needs the nesting feature.
  diagnose: [kernel-log]
  source: Linux, security/apparmor
  samples:
    - 'kernel: audit: type=1400 audit(1773450000.300:44): apparmor="DENIED" operation="mount" class="mount" info="failed flags match" error=-13 profile="lxc-310_</var/lib/lxc>" name="/" pid=4300 comm="(ogrotate)" flags="rw, rslave"'

- id: routine.audit-suppressed
  program: kernel
  match: '^kauditd_printk_skb: \d+ callbacks suppressed'
  says: The kernel omitted some audit messages because many arrived at once, as they do when AppArmor profiles are loaded.
  source: Linux, kernel/audit.c
  samples: ['kernel: kauditd_printk_skb: 14 callbacks suppressed']

- id: routine.guest-interface
  program: kernel
  match:
    - '^device (?:tap|veth|fwln|fwpr)\d+[ip]\d+ (?:entered|left) promiscuous mode'
    - '^\S+: port \d+\((?:tap|veth|fwln|fwpr)\d+[ip]\d+\) entered (?:blocking|disabled|forwarding) state'
    - '^\w+: renamed from veth\w+'
    - '^veth\w+: renamed from \w+'
  says: The virtual NIC of a guest was added to or removed from a bridge. This happens at every start, stop and migration.
  source: Linux, net/bridge
  samples: ['kernel: device tap310i0 entered promiscuous mode', 'kernel: eth0: renamed from vethQ3xK9a']

- id: routine.guest-ovs-port
  program: ovs-vsctl
  match:
    - '\|ERR\|no port named (?:tap|veth|fwln)\d+[io]\d+$'
    - '\|vsctl\|INFO\|Called as .*'
  says: Open vSwitch was configured. Before a guest starts, Proxmox VE removes its ports in case they still exist, and usually they do not.
  source: pve-common, PVE/Network.pm
  samples: ['ovs-vsctl[5100]: ovs|00002|db_ctl_base|ERR|no port named fwln310i0']
  not: ['ovs-vsctl[5100]: ovs|00002|db_ctl_base|ERR|no bridge named vmbr1']

- id: routine.guest-msr
  program: kernel
  match:
    - '(?:ignored|[Uu]nhandled|disabled perfctr) (?:rdmsr|wrmsr|RDMSR|WRMSR)'
    - '^kvm_(?:get_|set_)?msr_\w+: \d+ callbacks suppressed'
  says: A guest accessed a CPU register (MSR) that KVM does not emulate. Windows guests and monitoring tools often do this.
  when: It is harmless if the guest keeps running.
  source: Linux, arch/x86/kvm/x86.c
  samples: ['kernel: kvm: kvm [4410]: ignored rdmsr: 0x1a2 data 0x0']

- id: routine.guest-split-lock
  program: kernel
  match: '^x86/split lock detection: #(?:AC|DB): .* took a (?:split|bus)_lock trap'
  says: A process, usually a vCPU of a VM, used an atomic operation across two cache lines. The kernel slows such a process down.
  when: It is harmless unless that VM is slow or stalls.
  source: Linux, arch/x86/kernel/cpu
  samples: ['kernel: x86/split lock detection: #AC: CPU 1/KVM/4431 took a split_lock trap at address: 0x7ef1d050']

- id: routine.guest-unstable-tsc
  program: kernel
  match: '^kvm: SMP vm created on host with unstable TSC'
  says: A VM with several vCPUs started on a node whose TSC (CPU clock counter) is not reliable.
  when: It is harmless if the clocks of the guests are correct.
  diagnose: [time]
  source: Linux, arch/x86/kvm/x86.c
  samples: ['kernel: kvm: SMP vm created on host with unstable TSC; guest TSC will not be reliable']

- id: routine.passthrough-setup
  program: kernel
  match:
    - '^vfio-pci \S+: (?:vfio_e?cap_init: hiding|vgaarb: |reset done$)'
    - '^VFIO - User Level meta-driver'
    - '^vfio_pci: add \['
  says: A PCI device was prepared for passthrough to a VM.
  source: Linux, drivers/vfio
  samples: ['kernel: vfio-pci 0000:41:00.0: vfio_ecap_init: hiding ecap 0x19@0x900']
  not: ['kernel: vfio-pci 0000:41:00.0: not ready 4095ms after bus reset; waiting']

- id: routine.passthrough-no-reset
  match:
    - 'failed to reset PCI device ''[^'']+'', but trying to continue.*'
    - 'error writing ''1'' to ''/sys/bus/pci/devices/[^/]+/reset'': Inappropriate ioctl.*'
  says: A passthrough device has no reset function, so the VM starts without resetting it.
  when: It is harmless if the device works in the VM.
  diagnose: [pci]
  source: qemu-server, PVE/QemuServer/PCI.pm
  samples: ['qm[7100]: failed to reset PCI device ''0000:41:00.0'', but trying to continue as not all devices need a reset']

- id: routine.container-cgroup
  program: kernel
  match:
    - '^cgroup: (?:Setting release_agent not allowed|cgroup: disabling cgroup2 socket matching).*'
    - '^overlayfs: upper fs does not support (?:RENAME_WHITEOUT|xattr|file handles).*'
    - '^overlayfs: fs on ''[^'']+'' does not support file handles, falling back to.*'
  says: Software in a container, such as Docker, requested a kernel feature that is not available to it.
  when: It is harmless if that software works.
  source: Linux, fs/overlayfs and kernel/cgroup
  samples: ['kernel: overlayfs: fs on ''/var/lib/docker/overlay2/l/QX7'' does not support file handles, falling back to xino=off.']

- id: routine.migration-conntrack
  match: 'conntrack state migration not supported or disabled.*'
  says: A live migration did not transfer the firewall's connection tracking entries of the VM.
  when: It is harmless unless the VM is protected by the Proxmox VE firewall, which may then drop established connections.
  source: qemu-server, PVE/QemuMigrate.pm
  samples: ['qm[7100]: conntrack state migration not supported or disabled, active connections might get dropped']

- id: routine.guest-agent-call
  program: qemu-ga
  match: '^info: guest-(?:ping|fsfreeze|fstrim|shutdown) called'
  says: The guest agent in a VM received a request from the node, for example before a backup.
  source: QEMU, qga
  samples: ['qemu-ga[640]: info: guest-fsfreeze called']

- id: routine.backup-server-upkeep
  program: [proxmox-backup-proxy, proxmox-backup-api]
  match:
    - '^(?:starting|finished) rrd data sync$'
    - '^rrd journal successfully committed \('
    - '^write rrd data back to disk$'
    - '^applied rrd journal \('
  says: Proxmox Backup Server saved the data of its statistics graphs, as it does every 30 minutes.
  source: proxmox-backup, proxmox-rrd
  samples: ['proxmox-backup-proxy[910]: rrd journal successfully committed (25 files in 0.014 seconds)']

- id: routine.corosync-setup
  program: corosync
  match:
    - '\[QB +\] server name: \w+$'
    - '\[TOTEM \] (?:Configuring link \d+|totemknet initialized)$'
    - '\[KNET  \] common: crypto_\w+\.so has been loaded from \S+$'
    - '\[KNET  \] pmtud: MTU manually set to: 0$'
  says: Corosync set up its interfaces and links, as it does at every start and after a configuration change.
  source: corosync and kronosnet
  samples: ['corosync[1532]:   [TOTEM ] Configuring link 1']

- id: routine.corosync-unused-monitor
  program: corosync
  match: '\[WD    \] (?:resource \w+ missing a recovery key|no resources configured)\.'
  says: The resource monitor of corosync is not configured. Proxmox VE does not use it, and HA has its own watchdog.
  source: corosync, exec/wd.c
  samples: ['corosync[1532]:   [WD    ] resource memory_used missing a recovery key.']

- id: routine.package-list-task
  program: pveupdate
  match: '^<root@pam> (?:starting task UPID:\S+:aptupdate::root@pam:|end task UPID:\S+:aptupdate::root@pam: OK)$'
  says: The daily refresh of the package list began or finished successfully. It installs nothing.
  source: pve-manager, bin/pveupdate
  samples: ['pveupdate[8100]: <root@pam> end task UPID:alpha:00001FA4:0001A2B3:69B4C001:aptupdate::root@pam: OK']

- id: routine.package-list-failed
  program: [pveupdate, apt.systemd.daily, apt-helper]
  match:
    - 'command ''apt-get update'' failed: exit code 100.*'
    - '^E: Failed to fetch https://enterprise\.proxmox\.com/\S+ +401.*'
  says: The package list could not be refreshed. The usual cause is an enterprise repository that is enabled without a subscription.
  when: Guests are not affected, but the node receives no updates from the failing repository. It is harmless if that repository is not needed.
  diagnose: [failed-tasks]
  source: pve-manager, PVE/API2/APT.pm
  samples: ['apt.systemd.daily[8100]: E: Failed to fetch https://enterprise.proxmox.com/debian/pve/dists/bookworm/InRelease  401  Unauthorized']

- id: routine.guest-changed
  program: [pvedaemon, qm, pct, pvesh]
  match: '^<[^>]+> update (?:VM|CT) \d+: .*'
  says: A user or a tool requested a change to the configuration of a guest.
  when: It is harmless if the change was intended.
  source: qemu-server, PVE/API2/Qemu.pm
  samples: ['pvedaemon[1501]: <ada@pve> update VM 310: resize --disk scsi0 --size +8G']

- id: routine.guest-not-running
  program: [pvestatd, pvedaemon, qm, pct, qmeventd, pvescheduler, vzdump, pve-ha-lrm, pve-guests, pvesh, pvenode]
  match:
    - '^VM \d+ qmp command failed - VM \d+ not running'
    - '^unable to get PID for CT \d+ \(not running\?\)'
  says: A guest was queried while it was stopped, usually just as it started or stopped.
  when: It is harmless if the guest was meant to be stopped at that time. The line does not show why it was not running.
  diagnose: [guests]
  source: qemu-server and pve-container
  samples: ['pvestatd[1290]: unable to get PID for CT 310 (not running?)']

- id: routine.perl-warning
  program: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-firewall, spiceproxy, qm, pct, vzdump, pvesh]
  match:
    - '^Use of uninitialized value .*at \S+ line \d+'
    - '^Argument "[^"]*" isn''t numeric in .*at \S+ line \d+'
  says: Perl warned about a missing or unexpected value. The program continued.
  when: It is harmless if the operation succeeded. If it repeats, check for a preceding error and for package updates.
  diagnose: [versions]
  source: Perl
  samples: ['pvestatd[1290]: Use of uninitialized value $used in addition (+) at /usr/share/perl5/PVE/Storage/Plugin.pm line 512.']

- id: routine.web-client-gone
  program: [pveproxy, pvedaemon, spiceproxy]
  match: '^detected empty handle$'
  says: A client closed its connection before the web server had finished with it.
  when: An isolated line is harmless. Many of them indicate that API calls take too long.
  diagnose: [proxy-log]
  source: pve-http-server, PVE/APIServer/AnyEvent.pm
  samples: ['pveproxy[4411]: detected empty handle']

- id: routine.pam-rejected
  match: '^pam_unix\([\w-]+:auth\): authentication failure; .*'
  general: true
  says: A login with a Linux account was rejected.
  when: An isolated line is usually a mistyped password. Many lines from one address indicate a misconfigured client or an attack.
  diagnose: [logins]
  source: Linux-PAM
  samples: ['pvedaemon[1501]: pam_unix(proxmox-ve-auth:auth): authentication failure; logname= uid=0 euid=0 tty= ruser= rhost=::ffff:192.0.2.77  user=root']

- id: routine.guest-cpu-feature
  program: [qemu, kvm]
  match: 'warning: host doesn''t support requested feature: CPUID'
  says: The CPU type of a VM includes a feature that the CPU of the node lacks.
  when: It is harmless if the VM starts. Otherwise, select a CPU type that all nodes support.
  diagnose: [failed-tasks]
  source: QEMU, target/i386/cpu.c
  samples: ['QEMU[4410]: kvm: warning: host doesn''t support requested feature: CPUID.80000001H:ECX.sse4a [bit 6]']

- id: routine.lxcfs-statistics
  program: lxcfs
  match: ['has unexpected cpu time: .*unable to determine idle time', 'Write to cache was truncated']
  says: LXCFS could not calculate some of the statistics that a container reads from /proc.
  when: It is harmless unless software in the container depends on these values.
  source: lxcfs, proc_fuse.c
  samples: ['lxcfs[830]: ../src/utils.c: 324: read_file_fuse: Write to cache was truncated']

- id: routine.apparmor-in-container
  program: [kernel, audit, apparmor.systemd]
  match: 'apparmor="STATUS" operation="profile_\w+" info="not policy admin".*'
  says: A container tried to load its own AppArmor profiles, which it is not allowed to do. The profile of the node still applies.
  when: It is harmless unless software in the container, such as Docker or snapd, requires its own profiles.
  source: Linux, security/apparmor
  samples: ['kernel: audit: type=1400 audit(1773450000.120:31): apparmor="STATUS" operation="profile_replace" info="not policy admin" error=-13 label="lxc-310_</var/lib/lxc>" pid=4100 comm="apparmor_parser"']
