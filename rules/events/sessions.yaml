# Logins, commands and notifications. They show who responded to a failure, and whether anybody was notified.
- id: sshd-key-login
  kind: session.opened
  says: A user logged in over SSH with a key. Nodes log in to each other as root for migration, replication and consoles.
  program: [sshd, sshd-session]
  match: '^Accepted publickey for (?P<user>\S+) from (?P<address>\S+) port \d+'
  routine: true
  versions: all
  source: 'openssh/openssh-portable:auth.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha sshd[20417]: Accepted publickey for root from 192.0.2.12 port 40022 ssh2: RSA SHA256:abc'
      fields: {user: root, address: '192.0.2.12'}
  not:
    - 'Mar  4 02:14:31 alpha sshd[20417]: Failed publickey for root from 192.0.2.80 port 51514 ssh2'

- id: console-login
  kind: session.opened
  says: A user logged in at the console or in the shell of the web interface.
  program: [login]
  match: '^pam_unix\(login:session\): session opened for user (?P<user>[\w.@-]+)'
  routine: true
  versions: all
  source: 'linux-pam/linux-pam:modules/pam_unix/pam_unix_sess.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha login[5100]: pam_unix(login:session): session opened for user root(uid=0) by (uid=0)'
      fields: {user: root}
  not:
    - 'Mar  4 02:14:31 alpha login[5100]: pam_unix(login:session): session closed for user root'

- id: session-closed
  kind: session.closed
  says: A user logged out.
  program: [sshd, sshd-session, login]
  match: '(?:\(sshd:session\): session closed|\(login:session\): session closed) for user (?P<user>[\w.@-]+)'
  routine: true
  versions: all
  source: 'linux-pam/linux-pam:modules/pam_unix/pam_unix_sess.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha sshd[20417]: pam_unix(sshd:session): session closed for user root'
      fields: {user: root}
  not:
    - 'Mar  4 02:17:01 alpha CRON[20500]: pam_unix(cron:session): session closed for user root'

- id: sudo.command
  kind: sudo.command
  says: A user ran a command with sudo. The line does not show its result.
  program: [sudo]
  match: '^ *(?P<user>[\w.@\\-]+) : (?:TTY=\S+ ; )?PWD=.* ; COMMAND='
  general: true
  routine: true
  versions: sudo 1.8 and later
  source: 'sudo-project/sudo:lib/eventlog/eventlog.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/qm unlock 100'
      fields: {user: admin}
  not:
    - 'Mar 14 02:12:11 alpha sudo[991]:    guest : user NOT in sudoers ; TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/sbin/qm unlock 100'

- id: sd-storage-unmounted
  kind: storage.unmounted
  says: A storage was unmounted, either by a command or during a shutdown.
  program: [systemd]
  pid: '1'
  match: '^mnt-pve-(?P<mount>[\w.\\]+)\.mount: (?:Deactivated successfully|Succeeded)\.'
  versions: systemd 240 and later
  source: 'systemd/systemd:src/core/unit.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha systemd[1]: mnt-pve-nas.mount: Deactivated successfully.'
      fields: {mount: nas}
  not:
    - 'Mar 14 02:12:11 alpha systemd[1]: run-user-0.mount: Deactivated successfully.'

- id: sd-file-system-unmounted
  kind: filesystem.unmounted
  says: A file system below /mnt, /media or /srv was unmounted, either by a command or during a shutdown.
  program: [systemd]
  pid: '1'
  match: '^(?P<path>(?:mnt|media|srv)-[\w.\\-]+)\.mount: (?:Deactivated successfully|Succeeded)\.'
  general: true
  versions: systemd 240 and later
  source: 'systemd/systemd:src/core/unit.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha systemd[1]: mnt-archive.mount: Deactivated successfully.'
      fields: {path: mnt-archive}
  not:
    - 'Mar 14 02:12:11 alpha systemd[1]: run-user-0.mount: Deactivated successfully.'

- id: sd-pool-unmounted
  kind: pool.unmounted
  says: A top-level directory or a container's subvolume was unmounted, as happens when a ZFS pool is exported.
  program: [systemd]
  pid: '1'
  match: '^(?P<path>[\w.\\]+|[\w.\\-]+-subvol\\x2d[\w\\]+)\.mount: (?:Deactivated successfully|Succeeded)\.'
  general: true
  versions: systemd 240 and later
  source: 'systemd/systemd:src/core/unit.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha systemd[1]: tank.mount: Deactivated successfully.'
      fields: {path: tank}
    - line: 'Mar 14 02:12:11 alpha systemd[1]: tank-subvol\x2d200\x2ddisk\x2d0.mount: Deactivated successfully.'
      fields: {path: 'tank-subvol\x2d200\x2ddisk\x2d0'}
  not:
    - 'Mar 14 02:12:11 alpha systemd[1]: run-user-0.mount: Deactivated successfully.'

- id: transient-unit-started
  kind: transient.started
  says: A command was started in the background through systemd-run.
  program: [systemd]
  pid: '1'
  match: '^Started (?P<name>[\w.@-]+)\.service - \[systemd-run\] /\S*/(?P<program>[\w.-]*\w)'
  general: true
  versions: systemd 257 and later
  source: 'systemd/systemd:src/run/run.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha systemd[1]: Started sync-media.service - [systemd-run] /usr/bin/rsync -a /srv/media /mnt/bulk.'
      fields: {name: sync-media, program: rsync}
  not:
    - 'Mar 14 02:12:11 alpha systemd[1]: Started cron.service - Regular background program processing daemon.'

- id: notification-sent
  kind: notification.sent
  says: A notification was passed to its target. For mail, the line does not show whether it was delivered.
  match: 'notified via target `[^`]+`$'
  general: true
  routine: true
  versions: PVE 8.1 and later
  source: 'proxmox/proxmox:proxmox-notify/src/lib.rs'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha pvescheduler[8800]: notified via target `mail-to-root`'
      fields: {}
  not:
    - 'Mar 14 02:12:11 alpha pvescheduler[8800]: could not notify via target `mail-to-root`: no recipients'

- id: mail-sent
  kind: mail.sent
  says: The local mail server passed a message, such as a notification, to another server.
  program: [postfix/smtp]
  match: ', status=sent \(2'
  routine: true
  versions: all
  source: 'vdukhovni/postfix:postfix/src/global/sent.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha postfix/smtp[900]: 4B1C22A0: to=<ops@example.com>, relay=mx.example.com[192.0.2.25]:25, delay=0.4, dsn=2.0.0, status=sent (250 2.0.0 Ok)'
      fields: {}
  not:
    - 'Mar 14 02:12:11 alpha postfix/smtp[900]: 4B1C22A0: to=<ops@example.com>, relay=none, delay=30, dsn=4.4.1, status=deferred (Connection timed out)'

- id: timer-run
  kind: timer.run
  says: A timer started or finished a maintenance job that reloads or restarts services.
  program: [systemd]
  pid: '1'
  match: '^(?P<phase>Starting|Finished) (?:[\w-]+\.service - )?(?P<desc>Rotate log files|Daily PVE download activities|Daily apt upgrade and clean activities)\.'
  routine: true
  versions: all
  source: 'systemd/systemd:src/core/job.c; the descriptions come from logrotate.service, pve-daily-update.service and apt-daily-upgrade.service'
  severity: info
  samples:
    - line: 'Mar 14 00:00:04 alpha systemd[1]: Starting logrotate.service - Rotate log files...'
      fields: {phase: Starting, desc: Rotate log files}
  not:
    - 'Mar 14 00:00:04 alpha systemd[1]: Started logrotate.timer - Daily rotation of log files.'

- id: unit-run
  kind: unit.run
  says: The start of a service began, or a service that runs once has finished.
  program: [systemd]
  pid: '1'
  match: '^(?P<phase>Starting|Finished) (?P<name>[\w.-]+)\.service\b'
  general: true
  routine: true
  versions: systemd 249 and later
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  samples:
    - line: 'Mar 14 02:00:04 alpha systemd[1]: Starting start-lab.service - Start the lab guests...'
      fields: {phase: Starting, name: start-lab}
    - line: 'Mar 14 02:00:09 alpha systemd[1]: Finished start-lab.service.'
      fields: {phase: Finished, name: start-lab}
  not:
    - 'Mar 14 02:00:04 alpha systemd[1]: Starting user@0.service - User Manager for UID 0...'

- id: timer-started
  kind: timer.started
  says: A timer was activated. It starts its service when that is due.
  program: [systemd]
  pid: '1'
  # The verb is incomplete, so that a long log is searched for the rare suffix instead of the frequent verb.
  match: '^Start\w+ (?P<name>[\w.-]+)\.timer(?: - |\.\s*$)'
  general: true
  routine: true
  versions: systemd 249 and later
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  samples:
    - line: 'Mar 14 01:00:04 alpha systemd[1]: Started start-lab.timer - Start the lab guests every morning.'
      fields: {name: start-lab}
    - line: 'Mar 14 01:00:04 alpha systemd[1]: Started start-lab.timer.'
      fields: {name: start-lab}
  not:
    - 'Mar 14 01:00:04 alpha systemd[1]: Stopped start-lab.timer - Start the lab guests every morning.'
    - 'Mar 14 01:00:04 alpha systemd[1]: Started session-12.scope - Session 12 of User root.'

- id: transient-guest-command
  kind: transient.command
  says: A command that manages a guest was started through systemd-run. The line does not show its result.
  program: [systemd]
  pid: '1'
  match: '^Started run-[\w-]+\.service - (?:\[systemd-run\] )?(?P<command>/\S*/(?:qm|pct) [a-z]+ \d+)\b'
  routine: true
  versions: systemd 249 and later
  source: 'systemd/systemd:src/run/run.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha systemd[1]: Started run-p1239-i1240.service - [systemd-run] /sbin/qm start 101.'
      fields: {command: /sbin/qm start 101}
  not:
    - 'Mar 14 02:12:11 alpha systemd[1]: Started run-p1239-i1240.service - [systemd-run] /usr/bin/true.'

- id: cron-administration
  kind: cron.command
  says: Cron started a script of the site, or a command that can affect guests, storages, services or the network. The line does not show its result.
  program: [cron, crond]
  # With a second signature for these lines, every cron job in a long log would have to be examined.
  match: '^\(root\) CMD \((?:(?:(?:/\S*/)?(?:ba|da)?sh )?/(?:usr/local|opt|root|srv)/|(?:.*[ /])?(?:(?:qm|pct|pvesh|pvenode|pvesm set|pvesm remove|vzdump|ha-manager|systemctl|nft add|nft insert|ifdown|ip link set) |ip6?tables -)|(?:.*; *)?(?:/\S*/)?(?:rm|mv|umount|kill|pkill|killall) )'
  general: true
  routine: true
  versions: all
  source: 'Debian package cron: do_command.c'
  severity: info
  samples:
    - line: 'Mar 14 06:00:01 alpha CRON[991]: (root) CMD (/usr/sbin/qm start 100)'
      fields: {}
    - line: 'Mar 14 06:00:01 alpha CRON[991]: (root) CMD (pvesm set nas --disable 0)'
      fields: {}
    - line: 'Mar 14 06:00:01 alpha CRON[991]: (root) CMD (iptables -I INPUT -p udp --dport 5405 -j DROP)'
      fields: {}
    - line: 'Mar 14 06:00:01 alpha CRON[991]: (root) CMD (/usr/bin/pkill -9 corosync)'
      fields: {}
    - line: 'Mar 14 06:00:01 alpha CRON[991]: (root) CMD (sh /usr/local/sbin/night-off)'
      fields: {}
  not:
    - 'Mar 14 06:17:01 alpha CRON[991]: (root) CMD (iptables-save > /root/rules)'
    - 'Mar 14 06:17:01 alpha CRON[991]: (root) CMD (find /tmp -mtime +7 -exec rm {} +)'
    - 'Mar 14 06:17:01 alpha CRON[991]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)'
