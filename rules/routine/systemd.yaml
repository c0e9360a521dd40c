# Everyday messages of systemd and its components.

- id: routine.unit-starting
  program: systemd
  match: '^(?:Starting|Mounting|Reloading|Activating swap|Expecting device) .+\.\.\.$'
  unless: 'kdump|[Ee]mergency|[Rr]escue'
  says: A systemd unit began to start or reload. A later line shows the result.
  source: systemd, job.c
  samples: ['systemd[1]: Starting user@0.service - User Manager for UID 0...']
  not: ['systemd[1]: Starting kdump-tools-dump.service - Kernel crash dump capture service...']

- id: routine.unit-started
  program: systemd
  match: '^(?:Started|Finished|Reloaded|Mounted|Listening on|Created slice|Found device|Activated swap|Set up automount|Reached target) .+\.$'
  unless: '[Ee]mergency|[Rr]escue|System Reboot|Power.?Off|System Halt|Reboot\.$|target (?:shutdown|Shutdown|final|Final|umount|Unmount)'
  general: true
  says: A systemd unit started, reloaded or finished its work successfully.
  source: systemd, job.c
  samples: ['systemd[1]: Finished Remove Stale Online ext4 Metadata Check Snapshots.', 'systemd[1]: Reached target timers.target - Timer Units.']
  not: ['systemd[1]: Reached target rescue.target - Rescue Mode.', 'systemd[1]: Started emergency.service - Emergency Shell.']

- id: routine.daemon-process-killed
  program: systemd
  match: '^(?:pve[\w-]+|corosync|qmeventd)\.service: Killing process \d+ \((?:pve[\w -]+|pmxcfs|cfs_loop|server|corosync|qmeventd|n/a)\) with signal SIGKILL\.$'
  says: A remaining process of a Proxmox VE daemon was killed. An earlier line shows why its unit ended.
  source: systemd, unit.c
  samples: ['systemd[1]: pve-cluster.service: Killing process 167 (cfs_loop) with signal SIGKILL.']
  not: ['systemd[1]: pvescheduler.service: Killing process 40211 (zstd) with signal SIGKILL.']

- id: routine.session-units
  program: systemd
  match:
    - '^(?:Stopping|Stopped) (?:user(?:-runtime-dir)?@\d+\.service|User Manager for UID|User Runtime Directory).*'
    - '^Removed slice (?:user-\d+\.slice|User Slice of|app\.slice|User Application Slice).*'
    - '^Closed (?:dbus|dirmngr|gpg-agent[\w-]*|keyboxd|ssh-agent)\.socket.*'
    - '^Closed (?:GnuPG|D-Bus User) .*'
    - '^Activating special unit (?:exit\.target|Exit the Session)'
    - '^Queued start job for default target .*'
    - '^Stopped target (?:default\.target|Main User Target).*'
    - '^run-(?:user|credentials)-\S+\.mount: (?:Deactivated successfully|Succeeded)\.$'
  says: The per-user systemd instance started at a login or stopped after the last logout. SSH connections between nodes also cause this.
  source: systemd, job.c
  samples: ['systemd[1]: Removed slice user-0.slice - User Slice of UID 0.', 'systemd[1]: run-user-0.mount: Deactivated successfully.']

- id: routine.unit-stopped
  program: systemd
  match:
    - '^(?:Stopping|Unmounting|Deactivating swap) .+\.\.\.$'
    - '^(?:Stopped|Unmounted|Closed|Removed slice|Deactivated swap|Unset automount) .+\.$'
    - '^\S+\.(?:mount|automount|timer|socket|swap|path): (?:Deactivated successfully|Succeeded)\.$'
  general: true
  says: A systemd unit was stopped.
  when: It is harmless during a shutdown, a logout, a package update or any other intended stop.
  diagnose: [failed-units]
  source: systemd, job.c
  samples: ['systemd[1]: fstrim.timer: Deactivated successfully.']

- id: routine.unit-skipped
  program: systemd
  match: '^.+ skipped(?: because (?:of a failed condition check|all trigger condition checks failed)|, unmet condition check|, no trigger condition checks were met).*'
  says: A systemd unit was not started because its start condition is not met.
  source: systemd, job.c
  samples: ['systemd[1]: rpc-gssd.service - RPC security service for NFS client and server skipped, unmet condition check ConditionPathExists=/etc/krb5.keytab']

- id: routine.manager-status
  program: systemd
  match:
    - '^systemd \S+ running in (?:system|user) mode.*'
    - '^Detected (?:architecture|virtualization) \S+'
    - '^(?:Hostname set to|Set hostname to) <'
    - '^Startup finished in '
    - '^Reloading\.$'
    - '^Reloading finished in \d+ ms'
    - '^Reload(?:ing)? requested from client PID \d+.*'
    - '^Reexecut(?:ing\.|ion requested from client PID \d+.*)'
    - '^Inserted module ''\w+'''
    - '^bpf-(?:lsm|restrict-fs): '
    - '^System is tainted: (?:(?:unmerged-bin|unmerged-usr|cgroupsv1|local-hwclock):?)+$'
    - '^\S+\.automount: Got automount request for \S+'
    - '^\S+\.timer: Adding [\w. ]+ random time'
  says: The systemd manager reported its start, its environment or a reload of its unit files. Running services are not affected.
  source: systemd, main.c and manager.c
  samples: ['systemd[1]: Reloading finished in 212 ms.', 'systemd[1]: System is tainted: unmerged-bin']

- id: routine.unit-file-notice
  program: [systemd, systemd-sysv-generator, systemd-tmpfiles, udevadm]
  match:
    - '(?:PIDFile= references a|ListenStream= references a|Line references) path below legacy directory /var/run/.*'
    - 'Unit (?:configured to use|uses) KillMode=none.*'
    - 'Standard output type syslog(?:\+console)? is obsolete.*'
    - '^SysV service ''[^'']+'' lacks a native systemd unit file.*'
    - '^\S+: Referenced but unset environment variable evaluates to an empty string.*'
    - 'Duplicate line for path "[^"]+", ignoring'
    - '^systemd-udev-settle\.service is deprecated.*'
    - '^Configuration file \S+ is marked (?:executable|world-inaccessible).*'
  says: A unit or configuration file uses an outdated or redundant setting. It still works.
  source: systemd
  samples:
    - 'systemd[1]: /lib/systemd/system/ceph-volume@.service:8: Unit uses KillMode=none. This is unsafe, as it disables systemd''s process lifecycle management for the service.'
    - 'udevadm[590]: systemd-udev-settle.service is deprecated. Please fix zfs-import-cache.service not to pull it in.'

- id: routine.unit-environment
  match: '^\S+\.service: Referenced but unset environment variable evaluates to an empty string: \w+(?:, \w+)*$'
  says: A service was started without optional arguments, because the variable that holds them is not set.
  source: systemd, exec-invoke.c
  samples: ['(cron)[1200]: cron.service: Referenced but unset environment variable evaluates to an empty string: EXTRA_OPTS']

- id: routine.log-rotation-signal
  program: systemd
  match: '^rsyslog\.service: Sent signal SIGHUP to main process \d+ .*'
  says: The log rotation asked rsyslog to reopen its files.
  source: systemd, unit.c
  samples: ['systemd[1]: rsyslog.service: Sent signal SIGHUP to main process 810 (rsyslogd) on client request.']

- id: routine.journal-upkeep
  program: systemd-journald
  match:
    - '^(?:Runtime|System) [Jj]ournal \(\S+\) is \S+ max \S+ \S+ free'
    - '^Time spent on flushing to \S+ is '
    - '^Received client request to (?:flush runtime|rotate|sync) journal'
    - '^Data hash table of \S+ has a fill level at .* suggesting rotation'
    - 'Journal header limits reached or header out-of-date, rotating'
    - '^Oldest entry in \S+ is older than the configured file retention duration .* suggesting rotation'
    - '^Retention time reached, rotating'
    - '^Collecting audit messages is (?:dis|en)abled'
  unless: ', 0B free'
  says: The journal reported its size, or started a new file as part of its normal rotation. No messages were lost.
  source: systemd, journald-server.c
  samples: ['systemd-journald[410]: /var/log/journal/7c1e/system.journal: Journal header limits reached or header out-of-date, rotating.']
  not: ['systemd-journald[410]: System Journal (/var/log/journal/7c1e) is 4.0G, max 4.0G, 0B free.']

- id: routine.seat
  program: systemd-logind
  match: ['^New seat seat\d+', '^Watching system buttons on /dev/input/']
  says: The login manager detected the local console and the power button.
  source: systemd, logind
  samples: ['systemd-logind[815]: Watching system buttons on /dev/input/event1 (Sleep Button)']

- id: routine.udev-setup
  program: [systemd-udevd, (udev-worker), systemd-modules-load, systemd-random-seed]
  match:
    - '^Using default interface naming scheme'
    - '^Network interface NamePolicy= disabled'
    - '^(?:ethtool|link_config): autonegotiation is unset or enabled, the speed and duplex are not writable'
    - '^Inserted module ''[\w-]+''$'
    - '^Module ''[\w-]+'' is built ?in$'
    - '^Kernel entropy pool is not initialized yet, waiting until it is'
  says: The node loaded a kernel module or applied its default device settings. The start of a guest also causes some of these lines.
  source: systemd, udev
  samples: ['systemd-udevd[4120]: ethtool: autonegotiation is unset or enabled, the speed and duplex are not writable.', 'systemd-modules-load[420]: Inserted module ''vhost_net''']

- id: routine.udev-guest-mac
  program: [systemd-udevd, (udev-worker)]
  match: 'Could not generate persistent MAC(?: address for \S+)?: No (?:such file or directory|data available)'
  says: The udev daemon derived no fixed MAC address for a virtual interface. Guests use the address in their own configuration.
  source: systemd, udev
  samples: ['systemd-udevd[4120]: Could not generate persistent MAC address for tap310i0: No such file or directory']

- id: routine.udev-sound
  program: [systemd-udevd, (udev-worker)]
  match:
    - 'Process ''/usr/sbin/alsactl [^'']*'' failed with exit code \d+'
    - 'GOTO="alsa_restore_std" has no matching label'
  says: The settings of a sound device were not restored. A node does not need them.
  source: alsa-utils, udev rules
  samples: ['systemd-udevd[520]: Process ''/usr/sbin/alsactl restore 1'' failed with exit code 99.']

- id: routine.module-missing
  program: systemd-modules-load
  match: '^Failed to find module ''[\w-]+'''
  says: A module that is listed in /etc/modules or modules-load.d does not exist for this kernel.
  when: It is harmless if the module was merged into another one, as vfio_virqfd was in kernel 6.2. A missing third-party driver, such as a DKMS module, has to be rebuilt.
  diagnose: [versions]
  source: systemd, modules-load.c
  samples: ['systemd-modules-load[420]: Failed to find module ''vfio_virqfd''']

- id: routine.file-system-clean
  program: systemd-fsck
  match:
    - '^fsck\.fat \d'
    - '^\S+: clean, \d+/\d+ files'
    - '^/dev/\S+: \d+ files, \d+/\d+ clusters'
    - '^There are differences between boot sector and its backup'
    - '^This is mostly harmless\. Differences'
  says: A file system was checked at boot. This line reports no damage.
  source: dosfstools and e2fsprogs
  samples: ['systemd-fsck[700]: /dev/sda2: 7 files, 90/130812 clusters']

- id: routine.dbus
  program: dbus-daemon
  match:
    - '\[system\] (?:Activating (?:via systemd: )?service name=|Successfully activated service )'
    - '\[system\] (?:AppArmor D-Bus mediation is enabled|Reloaded configuration)'
  says: D-Bus started a service on demand or loaded its configuration.
  source: dbus
  samples: ['dbus-daemon[790]: [system] Successfully activated service ''org.freedesktop.hostname1''']

- id: routine.sysctl-missing
  program: systemd-sysctl
  match: '^Couldn''t write ''[^'']*'' to ''[^'']+''(?:, ignoring)?: No such file or directory'
  says: A setting in sysctl.conf was not applied, because this kernel lacks it or its module was not yet loaded.
  when: It is harmless unless you rely on that setting.
  source: systemd, sysctl.c
  samples: ['systemd-sysctl[430]: Couldn''t write ''0'' to ''net/ipv4/tcp_tw_recycle'', ignoring: No such file or directory']
