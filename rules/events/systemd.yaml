# Messages from systemd, systemd-logind and systemd-journald in Proxmox VE 5 to 9.
- id: corosync.unit_failed
  kind: service_failed
  says: The corosync process exited unexpectedly or was killed.
  program: [systemd]
  match: 'corosync\.service: Main process exited, code=(?P<code>\w+), status=(?P<status>\S+)'
  versions: all
  source: 'systemd/systemd:src/core/service.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:20:00 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL'
      fields:
        code: 'killed'
        status: '9/KILL'
  not:
    - 'Mar 14 02:20:00 alpha systemd[1]: pve-cluster.service: Main process exited, code=killed, status=9/KILL'
- id: pmxcfs.unit_killed
  kind: service_failed
  says: The pmxcfs process (pve-cluster service) exited unexpectedly or was killed, for example because it did not stop in time.
  program: [systemd]
  match: '(?P<unit>pve-cluster\.service): (?:Main process exited, code=(?P<code>\w+), status=(?P<status>\S+)|State ''(?P<state>stop-sigterm)'' timed out\. Killing\.)'
  versions: PVE 6-9
  source: 'systemd/systemd:src/core/service.c; proxmox/pve-cluster:debian/pve-cluster.service (TimeoutStopSec=10)'
  severity: warning
  samples:
    - line: 'Mar 14 02:20:00 alpha systemd[1]: pve-cluster.service: Main process exited, code=killed, status=9/KILL'
      fields:
        unit: 'pve-cluster.service'
        code: 'killed'
        status: '9/KILL'
    - line: 'Mar 14 02:20:00 alpha systemd[1]: pve-cluster.service: State ''stop-sigterm'' timed out. Killing.'
      fields: {unit: 'pve-cluster.service', state: 'stop-sigterm'}
  not:
    - 'Mar 14 02:20:00 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL'
- id: crm.unit_watchdog_mux
  kind: service_state
  says: The watchdog-mux service stopped or failed.
  program: [systemd]
  match: 'watchdog-mux\.service: (?:Deactivated successfully|Succeeded|Failed with result ''(?P<result>[^'']+)''|Main process exited.*)\.?'
  versions: '''Succeeded.'' v240-v245/247, ''Deactivated successfully.'' newer'
  source: 'systemd/systemd:src/core/unit.c, service.c'
  severity: info
  samples:
    - line: 'Mar 14 02:14:07 alpha systemd[1]: watchdog-mux.service: Deactivated successfully.'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: 101.scope: Deactivated successfully.'
- id: systemd.target_shutdown
  kind: clean_shutdown_target
  says: All services were stopped as part of a clean shutdown.
  program: [systemd]
  pid: '1'
  match: '^Reached target (?:Shutdown|System Shutdown|shutdown\.target).*'
  versions: '''Reached target Shutdown.'' Debian 10-11; ''Reached target shutdown.target - System Shutdown.'' Debian 12+'
  source: 'systemd/systemd:units/shutdown.target; src/core/target.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:41 alpha systemd[1]: Reached target shutdown.target - System Shutdown.'
      fields: {}
    - line: 'Mar 14 03:00:40 alpha systemd[1]: Reached target Shutdown.'
      fields: {}
  not:
    - 'Mar 14 03:00:40 alpha systemd[2210]: Reached target shutdown.target - Shutdown.'
    - 'Mar 14 03:00:40 alpha systemd[1]: Stopped target multi-user.target - Multi-User System.'
- id: systemd.target_final
  kind: clean_shutdown_target
  says: A clean shutdown reached its final stage.
  program: [systemd]
  pid: '1'
  match: '^Reached target (?:Final Step|Late Shutdown|final\.target).*'
  versions: Debian 10-11 / 12+
  source: 'systemd/systemd:units/final.target'
  severity: info
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd[1]: Reached target final.target - Late Shutdown Services.'
      fields: {}
  not:
    - 'Mar 14 03:00:41 alpha systemd[1]: Reached target shutdown.target - System Shutdown.'
- id: systemd.target_reboot
  kind: clean_reboot_target
  says: The node completed a clean shutdown and is about to reboot.
  program: [systemd]
  pid: '1'
  match: '^(?:Reached target (?:Reboot|System Reboot|reboot\.target)|(?:Finished|Started) (?:Reboot|System Reboot|systemd-reboot\.service)).*'
  versions: Debian 10-11 / 12+
  source: 'systemd/systemd:units/reboot.target, systemd-reboot.service'
  severity: info
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd[1]: Reached target reboot.target - System Reboot.'
      fields: {}
    - line: 'Mar 14 03:00:40 alpha systemd[1]: Reached target Reboot.'
      fields: {}
  not:
    - 'Mar 14 02:21:20 alpha systemd[1]: Reached target multi-user.target - Multi-User System.'
    - 'Mar 14 02:21:20 alpha systemd[2210]: Reached target reboot.target - System Reboot.'
- id: systemd.target_poweroff
  kind: clean_poweroff_target
  says: The node completed a clean shutdown and is about to power off.
  program: [systemd]
  pid: '1'
  match: '^(?:Reached target (?:Power-Off|System Power Off|poweroff\.target)|(?:Finished|Started) (?:Power-Off|System Power Off|systemd-poweroff\.service)).*'
  versions: Debian 10-11 / 12+
  source: 'systemd/systemd:units/poweroff.target'
  severity: info
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd[1]: Reached target poweroff.target - System Power Off.'
      fields: {}
    - line: 'Mar 14 03:00:40 alpha systemd[1]: Reached target Power-Off.'
      fields: {}
  not:
    - 'Mar 14 03:00:42 alpha systemd[1]: Reached target reboot.target - System Reboot.'
- id: systemd.target_stopped
  kind: clean_target_stopped
  says: A system-wide systemd target was stopped. This normally happens only during a shutdown or reboot.
  program: [systemd]
  pid: '1'
  match: '^Stopped target (?P<target>(?:multi-user|graphical|getty|timers|basic|sysinit|sockets|paths|slices|network)\.target - .+|Multi-User System|Graphical Interface|Login Prompts|Basic System|System Initialization|(?:Timer|Socket|Path|Slice)(?:s| Units)|Network)\.'
  versions: all
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:31 alpha systemd[1]: Stopped target multi-user.target - Multi-User System.'
      fields:
        target: 'multi-user.target - Multi-User System'
    - line: 'Mar 14 03:00:31 alpha systemd[1]: Stopped target Multi-User System.'
      fields:
        target: 'Multi-User System'
  not:
    - 'Mar 14 02:14:31 alpha systemd[1780]: Stopped target Basic System.'
    - 'Mar 14 02:14:31 alpha systemd[1]: Stopped target sleep.target - Sleep.'
- id: systemd.shutting_down
  kind: clean_shutdown_exec
  says: The systemd service manager is entering the final phase of a clean shutdown.
  program: [systemd]
  pid: '1'
  match: '^Shutting down\.'
  versions: Debian 10-13
  source: 'systemd/systemd:src/core/main.c'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd[1]: Shutting down.'
      fields: {}
  not:
    - 'Mar 14 03:00:12 alpha systemd-logind[744]: System is powering down.'
- id: systemd_shutdown.sync
  kind: clean_shutdown_sync
  says: File systems are being flushed to disk in the final phase of a clean shutdown.
  program: [systemd-shutdown, systemd-shutdow]
  pid: '1'
  match: '^Syncing filesystems.*'
  versions: Debian 10-13
  source: 'systemd/systemd:src/shutdown/shutdown.c (sync_with_progress)'
  severity: info
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd-shutdown[1]: Syncing filesystems and block devices.'
      fields: {}
  not:
    - 'Mar 14 03:00:42 alpha systemd-shutdown[1]: Sending SIGTERM to remaining processes...'
- id: systemd_shutdown.sigterm
  kind: clean_shutdown_kill
  says: The remaining processes are being terminated in the final phase of a clean shutdown.
  program: [systemd-shutdown, systemd-shutdow]
  pid: '1'
  match: '^Sending SIG(?P<sig>TERM|KILL) to rem.*'
  versions: Debian 10-13
  source: 'systemd/systemd:src/shutdown/shutdown.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd-shutdown[1]: Sending SIGTERM to remaining processes...'
      fields:
        sig: 'TERM'
  not:
    - 'Mar 14 03:00:42 alpha systemd-shutdown[1]: Syncing filesystems and block devices.'
- id: systemd.host_named
  kind: host_named
  says: The hostname was set, either at boot or because the host was renamed.
  program: [systemd, systemd-hostnamed]
  match: '(?:[Ss]et hostname to|Hostname set to|Changed (?:static |pretty )?host ?name to) [<''](?P<name>[\w.-]+)[>'']'
  versions: Debian 8-13
  source: 'systemd/systemd:src/shared/hostname-setup.c, src/hostname/hostnamed.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:43 alpha systemd[1]: Set hostname to <alpha>.'
      fields:
        name: 'alpha'
    - line: 'Mar 14 02:20:43 alpha systemd[1]: Hostname set to <alpha>.'
      fields:
        name: 'alpha'
    - line: 'Mar 14 02:20:43 alpha systemd-hostnamed[2967828]: Changed static host name to ''alpha'''
      fields:
        name: 'alpha'
    - line: 'Mar 14 02:20:43 alpha systemd-hostnamed[2967828]: Hostname set to <alpha> (static)'
      fields:
        name: 'alpha'
  not:
    - 'Mar 14 02:20:43 alpha systemd[1]: Started systemd-hostnamed.service - Hostname Service.'
- id: systemd.running
  kind: boot_systemd_started
  says: The systemd service manager started at boot or was re-executed.
  program: [systemd]
  pid: '1'
  match: 'systemd (?P<version>\d+\S*) (?:\([^)]*\) )?running in sys[a-z ]*'
  versions: Debian 10-13
  source: 'systemd/systemd:src/core/main.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:43 alpha systemd[1]: systemd 252.36-1~deb12u1 running in system mode (+PAM +AUDIT +SELINUX)'
      fields:
        version: '252.36-1~deb12u1'
  not:
    - 'Mar 14 02:20:00 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL'
- id: systemd.target_basic
  kind: boot.basic_target
  says: The boot process has mounted the local file systems, and now starts the services.
  program: [systemd]
  pid: '1'
  match: '^Reached target (?:basic\.target - )?Basic System\.'
  versions: all
  source: 'systemd/systemd:units/basic.target'
  severity: info
  samples:
    - line: 'Mar 14 02:14:31 alpha systemd[1]: Reached target basic.target - Basic System.'
      fields: {}
  not:
    - 'Mar 14 02:14:31 alpha systemd[1780]: Reached target Basic System.'
- id: systemd.target_multiuser
  kind: boot_target_multiuser
  says: The boot process reached the multi-user target, which is the normal operating state.
  program: [systemd]
  pid: '1'
  match: '^Reached target (?P<target>Multi-User System|multi-user\.target(?: - Multi-User System)?)'
  versions: 'first form Debian <= 11, second form Debian 12+'
  source: 'systemd/systemd:units/multi-user.target; src/core/unit.c'
  severity: info
  samples:
    - line: 'Mar 14 02:21:20 alpha systemd[1]: Reached target multi-user.target - Multi-User System.'
      fields:
        target: 'multi-user.target - Multi-User System'
    - line: 'Mar 14 02:21:20 alpha systemd[1]: Reached target Multi-User System.'
      fields:
        target: 'Multi-User System'
  not:
    - 'Mar 14 03:00:40 alpha systemd[1]: Reached target reboot.target - System Reboot.'
    - 'Mar 14 03:00:31 alpha systemd[1]: Stopped target multi-user.target - Multi-User System.'
- id: systemd.startup_finished
  kind: boot_finished
  says: The node finished booting.
  program: [systemd]
  pid: '1'
  match: 'Startup finished in [^=]*\(kernel\)[^=]*\(userspace\) = (?P<total>[^.]+(?:\.\d+)?m?s?)\.'
  versions: 'Debian 10-13; firmware/loader parts only on UEFI'
  source: 'systemd/systemd:src/core/manager.c (manager_notify_finished)'
  severity: info
  samples:
    - line: 'Mar 14 02:21:22 alpha systemd[1]: Startup finished in 9.871s (firmware) + 5.012s (loader) + 4.220s (kernel) + 21.337s (userspace) = 40.441s.'
      fields:
        total: '40.441s'
  not:
    - 'Mar 14 03:00:42 alpha systemd[1]: Reached target poweroff.target - System Power Off.'
- id: logind.rebooting
  kind: clean_reboot_requested
  says: A clean reboot of the node was requested.
  program: [systemd-logind]
  match: '^System is rebooting(?: \((?P<reason>.*)\))?\.'
  versions: Debian 10-13
  source: 'systemd/systemd:src/login/logind-dbus.c (bus_manager_log_shutdown)'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:12 alpha systemd-logind[744]: System is rebooting.'
      fields: {}
  not:
    - 'Mar 14 02:14:20 alpha systemd-logind[744]: System is powering down.'
    - 'Mar 14 03:00:12 alpha systemd-logind[744]: System is rebooting with kexec.'
- id: logind.powerdown
  kind: clean_poweroff_requested
  says: A clean shutdown of the node was requested.
  program: [systemd-logind]
  match: '^System is (?P<kind>powering down|halting|shutting down)(?: \((?P<reason>.*)\))?\.'
  versions: Debian 10-13
  source: 'systemd/systemd:src/login/logind-dbus.c'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:12 alpha systemd-logind[744]: System is powering down.'
      fields:
        kind: 'powering down'
  not:
    - 'Mar 14 03:00:12 alpha systemd-logind[744]: System is rebooting.'
- id: logind.kexec
  kind: clean_kexec_requested
  says: A reboot through kexec was requested, which starts the new kernel directly.
  program: [systemd-logind]
  match: 'System is rebooting with kexec'
  versions: Debian 10-13
  source: 'systemd/systemd:src/login/logind-action.c'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:12 alpha systemd-logind[744]: System is rebooting with kexec.'
      fields: {}
  not:
    - 'Mar 14 03:00:12 alpha systemd-logind[744]: System is rebooting.'
- id: logind.will_now
  kind: clean_shutdown_announced
  says: A clean shutdown or reboot was announced.
  program: [systemd-logind]
  match: 'The system (?:will (?P<verb>reboot|power off|halt|kexec)|is going down for (?P<verb2>[\w-]+)) (?P<when>now|NOW|at .+)!'
  versions: '''is going down for reboot NOW!'' wall text up to v247 (Debian 11, wall only); logged as ''The system will ...'' since v25x (Debian 12+)'
  source: 'systemd/systemd:src/login/logind-wall.c (warn_wall)'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:12 alpha systemd-logind[744]: The system will reboot now!'
      fields:
        verb: 'reboot'
        when: 'now'
  not:
    - 'Mar 14 03:00:12 alpha systemd-logind[744]: System is rebooting.'
- id: logind.power_key
  kind: power_button_pressed
  says: The power or reboot button was pressed, or the BMC requested a clean shutdown.
  program: [systemd-logind]
  match: '(?P<key>Power|Reboot) key pressed(?: (?P<len>short|long))?\.'
  versions: 'no suffix Debian 10-11; '' short.'' / '' long.'' Debian 12+'
  source: 'systemd/systemd:src/login/logind-button.c'
  severity: notice
  samples:
    - line: 'Mar 14 03:00:12 alpha systemd-logind[744]: Power key pressed short.'
      fields:
        key: 'Power'
        len: 'short'
  not:
    - 'Mar 14 03:00:12 alpha systemd-logind[744]: System is rebooting.'
- id: journald.sigterm
  kind: journald_stopping
  says: The systemd-journald service received a signal to stop.
  program: [systemd-journald, systemd-journal]
  match: 'Received SIG(?P<sig>TERM|INT) from PID (?P<pid>\d+)(?: \((?P<comm>[^)]*)\))?'
  versions: Debian 10-13 (the process name is truncated to 15 characters)
  source: 'systemd/systemd:src/basic/log.c (log_received_signal)'
  severity: info
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd-journald[401]: Received SIGTERM from PID 1 (systemd-shutdow).'
      fields:
        sig: 'TERM'
        pid: '1'
        comm: 'systemd-shutdow'
  not:
    - 'Mar 14 02:13:59 alpha systemd-journald[401]: Missed 112 kernel messages'
- id: journald.stopped
  kind: journal_stopped
  says: The journal was closed cleanly.
  program: [systemd-journald, systemd-journal]
  match: '^Journal stopped'
  versions: Debian 10-13
  source: 'systemd/systemd:src/journal/journald.c'
  severity: info
  samples:
    - line: 'Mar 14 03:00:42 alpha systemd-journald[401]: Journal stopped'
      fields: {}
  not:
    - 'Mar 14 02:20:43 alpha systemd-journald[401]: Journal started'
- id: journald.started
  kind: journal_started
  says: The systemd-journald service started.
  program: [systemd-journald, systemd-journal]
  match: '^Journal started'
  versions: Debian 10-13
  source: 'systemd/systemd:src/journal/journald.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:43 alpha systemd-journald[401]: Journal started'
      fields: {}
  not:
    - 'Mar 14 03:00:42 alpha systemd-journald[401]: Journal stopped'
- id: journald.unclean
  kind: journal_unclean
  says: A journal file is corrupted or was not closed properly. The previous boot likely ended with an unclean shutdown.
  program: [systemd-journald, systemd-journal]
  match: 'File (?P<path>\S+\.journal) corrupted or uncleanly shut down, renaming and replacing\.'
  versions: Debian 10-13
  source: 'systemd/systemd:src/shared/journal-file-util.c (path varies by version)'
  severity: warning
  samples:
    - line: 'Mar 14 02:20:45 alpha systemd-journald[401]: File /var/log/journal/0f1e2d3c4b5a69788796a5b4c3d2e1f0/system.journal corrupted or uncleanly shut down, renaming and replacing.'
      fields:
        path: '/var/log/journal/0f1e2d3c4b5a69788796a5b4c3d2e1f0/system.journal'
  not:
    - 'Mar 14 02:21:05 alpha systemd-journald[401]: Time jumped backwards, rotating.'
- id: journald.time_jump
  kind: clock_jump
  says: The systemd-journald service detected a jump in the system time.
  program: [systemd-journald, systemd-journal]
  match: 'Time jumped (?:backwards|forwards)(?: relative to last journal entry)?,? ?(?:rotating)?'
  versions: 'debug until v247; info since v25x (Debian 12+)'
  source: 'systemd/systemd:src/journal/journald-server.c'
  severity: info
  samples:
    - line: 'Mar 14 02:21:05 alpha systemd-journald[401]: Time jumped backwards, rotating.'
      fields: {}
  not:
    - 'Mar 14 03:00:42 alpha systemd-journald[401]: Received SIGTERM from PID 1 (systemd-shutdow).'
- id: journald.suppressed
  kind: log_rate_limited
  says: The journal dropped messages because a unit exceeded the rate limit.
  program: [systemd-journald, systemd-journal]
  match: 'Suppressed (?P<n>\d+) messages from (?P<unit>\S+)'
  versions: Debian 10-13
  source: 'systemd/systemd:src/journal/journald-server.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:59 alpha systemd-journald[401]: Suppressed 4821 messages from corosync.service'
      fields:
        n: '4821'
        unit: 'corosync.service'
  not:
    - 'Mar 14 02:13:59 alpha systemd-journald[401]: Missed 112 kernel messages'
- id: journald.missed_kernel
  kind: log_lost
  says: The journal missed kernel messages or could not forward some messages to syslog.
  program: [systemd-journald, systemd-journal]
  match: '(?:Missed (?P<n>\d+) kernel messages|Forwarding to syslog missed (?P<n2>\d+) messages\.)'
  storm: true
  versions: Debian 10-13
  source: 'systemd/systemd:src/journal/journald-kmsg.c, journald-syslog.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:59 alpha systemd-journald[401]: Missed 112 kernel messages'
      fields:
        n: '112'
  not:
    - 'Mar 14 02:13:59 alpha systemd-journald[401]: Suppressed 4821 messages from corosync.service'
- id: sd-main-exited
  kind: service.exited
  says: A process of a service exited or was terminated by a signal.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): (?P<which>Main|Control|main|control) process exited, code=(?P<code>exited|killed|dumped),? status=(?P<status>\d+)(?:/(?P<name>[\w/-]+))?'
  versions: systemd 232-257 (Debian 9-13)
  source: 'systemd/systemd:src/core/service.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV'
      fields:
        unit: 'pvestatd.service'
        which: 'Main'
        code: 'killed'
        status: '11'
        name: 'SEGV'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pveproxy.service: control process exited, code=exited status=2'
      fields:
        unit: 'pveproxy.service'
        which: 'control'
        code: 'exited'
        status: '2'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pveproxy.service: Service RestartSec=100ms expired, scheduling restart.'
- id: sd-failed-result
  kind: service.failed
  says: A systemd unit failed with the reported result.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): Failed with result ''(?P<result>exit-code|signal|core-dump|timeout|watchdog|start-limit-hit|oom-kill|resources|protocol|dependency)''\.'
  versions: 'systemd >= 239 (Debian 10-13)'
  source: 'systemd/systemd:src/core/unit.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Failed with result ''signal''.'
      fields:
        unit: 'pve-cluster.service'
        result: 'signal'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Unit entered failed state.'
- id: sd-failed-state-old
  kind: service.failed
  says: A systemd unit entered the failed state.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): Unit entered failed state\.'
  versions: Debian 9 (PVE 5)
  source: 'systemd/systemd:src/core/unit.c (v232)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Unit entered failed state.'
      fields:
        unit: 'pve-cluster.service'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Failed with result ''signal''.'
- id: sd-restart-expired
  kind: service.restart_scheduled
  timeline: true
  says: The restart delay of a service expired, so systemd is about to restart it automatically.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): Service (?:RestartSec=(?P<delay>\S+(?: \S+)*) expired|hold-off time over), scheduling restart\.'
  versions: '''hold-off time over'' Debian 9; ''RestartSec='' Debian 10; neither printed from Debian 11 on'
  source: 'systemd/systemd:src/core/service.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pveproxy.service: Service RestartSec=100ms expired, scheduling restart.'
      fields:
        unit: 'pveproxy.service'
        delay: '100ms'
  not:
    - 'Mar 14 02:20:00 alpha systemd[1]: pve-cluster.service: Main process exited, code=killed, status=9/KILL'
- id: sd-restart-scheduled
  kind: service.restarted
  says: An automatic restart of a service was scheduled.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): Scheduled restart job, restart counter is at (?P<count>\d+)\.'
  versions: Debian 10-13
  source: 'systemd/systemd:src/core/service.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Scheduled restart job, restart counter is at 1.'
      fields:
        unit: 'pve-cluster.service'
        count: '1'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Failed with result ''signal''.'
- id: sd-start-limit
  kind: service.restart_gave_up
  says: A service reached its start rate limit, so systemd no longer restarts it.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): Start request repeated too quickly\.'
  versions: Debian 9-13
  source: 'systemd/systemd:src/core/unit.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Start request repeated too quickly.'
      fields:
        unit: 'pve-cluster.service'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Unit entered failed state.'
- id: sd-start-failed
  kind: service.start_failed
  says: A systemd unit failed to start.
  program: [systemd]
  pid: '1'
  match: '^Failed to start (?:(?P<unit>[\w@:.\\-]+\.(?:service|socket|mount|timer|target|scope|slice)) - )?(?P<desc>.+?)\.\s*$'
  versions: 'description only: Debian 9-11; ''unit - description'': Debian 12-13'
  source: 'systemd/systemd:src/core/job.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Failed to start pve-cluster.service - The Proxmox VE cluster filesystem.'
      fields:
        unit: 'pve-cluster.service'
        desc: 'The Proxmox VE cluster filesystem'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Unit entered failed state.'
- id: sd-started
  kind: service.started
  says: A service was started.
  program: [systemd]
  pid: '1'
  match: '^Started (?P<unit>[\w@:.\\-]+)\.service(?: - (?P<desc>["\w].+?))?\.\s*$'
  versions: systemd 249 and later; earlier versions omit the unit name
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  routine: true
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.'
      fields:
        unit: 'pveproxy'
        desc: 'PVE API Proxy Server'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Started chrony.service - chrony, an NTP client/server.'
      fields:
        unit: 'chrony'
        desc: 'chrony, an NTP client/server'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Stopping pve-ha-lrm.service - PVE Local HA Resource Manager Daemon...'
    - 'Mar  4 02:14:31 alpha systemd[1]: Started session-12.scope - Session 12 of User root.'
- id: sd-starting
  kind: service.starting
  says: The start of a Proxmox VE daemon began. A later line shows the result.
  program: [systemd]
  pid: '1'
  match: '^Starting (?:(?P<unit>[\w-]+)\.service - )?(?P<desc>The Proxmox VE cluster filesystem|PVE Status Daemon|PVE API Daemon|PVE API Proxy Server|Proxmox VE scheduler|PVE Qemu Event Daemon|PVE Local HA Resource Manager Daemon|PVE Cluster HA Resource Manager Daemon)\.\.\.'
  versions: description only in Debian 9-11; unit name and description in Debian 12-13
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  routine: true
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Starting pveproxy.service - PVE API Proxy Server...'
      fields:
        unit: 'pveproxy'
        desc: 'PVE API Proxy Server'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Starting Rotate log files...'
- id: sd-finished
  kind: service.started
  says: A service that sets up the network or a storage, or that starts the guests, has completed its start.
  program: [systemd]
  pid: '1'
  match: '^Finished (?:(?P<unit>networking|zfs-mount|zfs-import-cache|zfs-import-scan|open-iscsi|lvm2-monitor|pve-guests)\.service - |(?P<desc>Network initialization|Raise network interfaces|Mount ZFS filesystems|PVE guests)\.)'
  versions: systemd 245 and later
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Finished networking.service - Network initialization.'
      fields:
        unit: 'networking'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Finished logrotate.service - Rotate log files.'
- id: udev-queue-timeout
  kind: udev.queue_timeout
  says: The devices were not ready in time, which fails the services that wait for udev, such as networking.
  program: [udevadm]
  match: '^Timed out (?:while|for) waiting (?:for |the )?(?P<what>udev queue).*'
  versions: systemd 250 and later
  source: 'systemd/systemd:src/udev/udevadm-settle.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha udevadm[640]: Timed out while waiting for udev queue to empty.'
      fields:
        what: 'udev queue'
  not:
    - 'Mar  4 02:14:31 alpha udevadm[640]: systemd-udev-settle.service is deprecated.'
- id: udev-slow-program
  kind: udev.slow_program
  says: A program that a udev rule runs for a device has not finished.
  match: 'Spawned process ''(?P<helper>[^'' ]+)[^'']*'' \[\d+\] is taking longer than'
  versions: systemd 240 and later
  source: 'systemd/systemd:src/udev/udev-spawn.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd-udevd[702]: sdb: Spawned process ''/usr/sbin/lvm pvscan'' [755] is taking longer than 59s to complete'
      fields:
        helper: '/usr/sbin/lvm'
  not:
    - 'Mar  4 02:14:31 alpha systemd-udevd[702]: Using default interface naming scheme ''v252''.'
- id: sd-started-by-description
  kind: service.started
  says: A core Proxmox VE service was started.
  program: [systemd]
  pid: '1'
  match: '^Started (?P<desc>The Proxmox VE cluster filesystem|Corosync Cluster Engine|PVE Status Daemon|PVE API Daemon|PVE API Proxy Server|PVE SPICE Proxy Server|Proxmox VE scheduler|Proxmox VE firewall logger|Proxmox VE firewall|PVE guests|PVE Qemu Event Daemon|PVE Local HA Resource Manager Daemon|PVE Cluster HA Resource Manager Daemon|PVE Cluster Resource Manager Daemon|Proxmox VE watchdog multiplexer|chrony, an NTP client/server|Network Time Synchronization|Raise network interfaces|Network initialization|Journal Service|Import ZFS pools by cache file|Import ZFS pools by device scanning|Mount ZFS filesystems|FUSE filesystem for LXC)\.\s*$'
  versions: before systemd 249; later versions also log the unit name
  source: 'systemd/systemd:src/core/job.c; the descriptions come from the unit files'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Started PVE API Proxy Server.'
      fields:
        desc: 'PVE API Proxy Server'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Started Proxmox VE replication runner.'
- id: sd-started-other
  kind: service.started
  timeline: true
  says: A systemd unit was started. The message identifies the unit only by its description.
  program: [systemd]
  pid: '1'
  match: '^Started (?P<desc>(?:[A-Z]|[a-z0-9][\w-]*[ :,]).+?|[a-z][\w-]*)\.\s*$'
  versions: before systemd 249
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Started Rotate log files.'
      fields:
        desc: 'Rotate log files'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Starting Rotate log files...'
- id: sd-stopped
  kind: service.stopped
  says: A systemd unit is being stopped or has been stopped.
  program: [systemd]
  pid: '1'
  match: '^(?P<what>Stopping|Stopped) (?:(?P<unit>[\w@:.\\-]+\.(?:service|socket|mount|timer|target|scope|slice)) - )?(?P<desc>.+?)\.{1,3}\s*$'
  versions: description only in Debian 9-11; unit name and description in Debian 12-13
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  routine: true
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Stopping pve-ha-lrm.service - PVE Local HA Resource Manager Daemon...'
      fields:
        what: 'Stopping'
        unit: 'pve-ha-lrm.service'
        desc: 'PVE Local HA Resource Manager Daemon'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Stopped pve-ha-lrm.service - PVE Local HA Resource Manager Daemon.'
      fields:
        what: 'Stopped'
        unit: 'pve-ha-lrm.service'
        desc: 'PVE Local HA Resource Manager Daemon'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Stopping The Proxmox VE cluster filesystem...'
      fields:
        what: 'Stopping'
        desc: 'The Proxmox VE cluster filesystem'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Stopping target multi-user.target - Multi-User System'
    - 'Mar  4 02:14:31 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.'
- id: sd-dependency
  kind: service.dependency_failed
  says: A systemd unit was not started because one of its dependencies failed.
  program: [systemd]
  pid: '1'
  match: 'Dependency failed for (?:(?P<unit>[\w@:.\\-]+\.\w+) - )?(?P<desc>.+?)\.\s*$'
  versions: Debian 9-13
  source: 'systemd/systemd:src/core/job.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Dependency failed for corosync.service - Corosync Cluster Engine.'
      fields:
        unit: 'corosync.service'
        desc: 'Corosync Cluster Engine'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Condition check resulted in Corosync Cluster Engine being skipped.'
- id: sd-timeout
  kind: service.timeout
  says: A timeout occurred while systemd was waiting for a service or device.
  program: [systemd]
  pid: '1'
  match: '(?:(?P<unit>[\w@:.\\-]+\.\w+): (?:(?:[Ss]tart|[Ss]top|[Rr]eload)[\w-]* operation timed out\.|State ''(?P<state>[\w-]+)'' timed out\.)|Timed out (?:starting|waiting for device) (?P<desc>(?:\S+\.device - )?(?P<disk>/dev/(?:(?:sd|vd|md|nvme)\w+|[\w.+]{3,}/\S+))|.+?)\.\s*$)'
  versions: Debian 9-13 (wording of the state varies)
  source: 'systemd/systemd:src/core/service.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pvestatd.service: State ''stop-sigterm'' timed out. Killing.'
      fields:
        unit: 'pvestatd.service'
        state: 'stop-sigterm'
    - line: 'Mar 14 02:01:35 alpha systemd[1]: Timed out waiting for device dev-sdb1.device - /dev/sdb1.'
      fields:
        desc: 'dev-sdb1.device - /dev/sdb1'
        disk: '/dev/sdb1'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pveproxy.service: Service RestartSec=100ms expired, scheduling restart.'
- id: sd-unit-stuck
  kind: service.unit_stuck
  says: An operation on a mount timed out, or the processes of a unit were still running after SIGKILL.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): (?:Unmounting timed out|Mount process (?:timed out|still around after SIGKILL)|Processes still around after (?:final )?SIGKILL)\.'
  versions: Debian 9-13
  source: 'systemd/systemd:src/core/mount.c, service.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: mnt-pve-nas.mount: Mount process still around after SIGKILL. Ignoring.'
      fields:
        unit: 'mnt-pve-nas.mount'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: mnt-pve-nas.mount: Unmounting timed out. Terminating.'
      fields:
        unit: 'mnt-pve-nas.mount'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: mnt-pve-nas.mount: Mounting timed out. Terminating.'
- id: sd-mount-changed
  kind: storage.mount_changed
  routine: true
  says: A file system in a usual place for data, such as /mnt or /srv, was mounted or unmounted.
  program: [systemd]
  pid: '1'
  match: '(?P<done>Mounted|Unmounted) (?:[\w@:.\\-]+\.mount - )?(?P<path>/(?:mnt|media|srv|backup|data|export|home|nas|net|nfs|opt|share|storage)\S*?)\.$'
  versions: Debian 9-13
  source: 'systemd/systemd:src/core/mount.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Unmounted mnt-backup.mount - /mnt/backup.'
      fields:
        done: 'Unmounted'
        path: '/mnt/backup'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Mounted /mnt/backup.'
      fields:
        done: 'Mounted'
        path: '/mnt/backup'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Mounted data.mount - /data.'
      fields: {done: 'Mounted', path: '/data'}
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Mounted sys-kernel-debug.mount - Kernel Debug File System.'
    - 'Mar  4 02:14:31 alpha systemd[1]: Mounted boot-efi.mount - /boot/efi.'
- id: sd-storage-mount-changed
  kind: storage.mount_changed
  says: The file system of a directory storage was mounted or unmounted.
  program: [systemd]
  pid: '1'
  routine: true
  match: '(?P<done>Mounted|Unmounted) (?:[\w@:.\\-]+\.mount - )?Mount storage ''(?P<storage>[^'']+)'' under /mnt/pve\.$'
  versions: PVE 5-9
  source: 'proxmox/pve-storage:src/PVE/API2/Disks/Directory.pm'
  severity: info
  samples:
    - line: 'Mar 14 02:14:31 alpha systemd[1]: Mounted mnt-pve-bulk.mount - Mount storage ''bulk'' under /mnt/pve.'
      fields: {done: 'Mounted', storage: 'bulk'}
  not:
    - 'Mar 14 02:14:31 alpha systemd[1]: Mounting mnt-pve-bulk.mount - Mount storage ''bulk'' under /mnt/pve...'
- id: sd-oom
  kind: service.oom_killed
  says: The OOM killer terminated a process that belongs to a service or guest.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@:.\\-]+\.\w+): A process of this unit has been killed by the OOM killer\.'
  versions: 'systemd >= 244 (Debian 11-13)'
  source: 'systemd/systemd:src/core/unit.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: 101.scope: A process of this unit has been killed by the OOM killer.'
      fields:
        unit: '101.scope'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: 101.scope: Deactivated successfully.'
- id: sd-kill-requested
  kind: service.kill_requested
  says: A user or script had systemd send a fatal signal to a service, as with `systemctl kill`.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>[\w@.:-]+)\.service: Sen(?:t|ding) signal (?P<signal>SIG(?:KILL|ABRT|SEGV|QUIT)) to (?:main )?process \d+ (?:\([^)]*\) )?on client request'
  versions: Debian 11-13
  source: 'systemd/systemd:src/core/unit.c (unit_kill)'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: corosync.service: Sent signal SIGKILL to main process 1532 (corosync) on client request.'
      fields:
        unit: 'corosync'
        signal: 'SIGKILL'
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pve-cluster.service: Sending signal SIGABRT to process 1411 (pmxcfs) on client request.'
      fields:
        unit: 'pve-cluster'
        signal: 'SIGABRT'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: rsyslog.service: Sent signal SIGHUP to main process 702 (rsyslogd) on client request.'
- id: sd-killed-mount
  kind: storage.mount_killed
  says: The process that provides a storage mount was killed together with the service that started it.
  program: [systemd]
  pid: '1'
  match: '(?P<unit>pve[\w-]+|spiceproxy)\.service: Killing process (?P<pid>\d+) \((?P<process>mfsmount|glusterfs|ceph-fuse|sshfs|s3fs|goofys|juicefs|rclone|curlftpfs|ntfs-3g|lizardfs|mount\.[\w-]+)\) with signal SIG(?:KILL|TERM)'
  versions: all
  source: 'systemd/systemd:src/core/unit.c (unit_kill_context)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pvestatd.service: Killing process 40211 (glusterfs) with signal SIGKILL.'
      fields:
        unit: 'pvestatd'
        pid: '40211'
        process: 'glusterfs'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pvestatd.service: Killing process 40211 (pvestatd) with signal SIGKILL.'
- id: sd-container-ended
  kind: noise.unit_done
  says: The service of a container was deactivated because its processes ended.
  program: [systemd]
  pid: '1'
  match: '^(?P<unit>pve-container@\d+\.service): (?:Succ|Deact)[a-z ]+\.'
  versions: '''Succeeded.'' Debian 10-11, ''Deactivated successfully.'' Debian 12-13'
  source: 'systemd/systemd:src/core/unit.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: pve-container@101.service: Deactivated successfully.'
      fields:
        unit: 'pve-container@101.service'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: session-101.scope: Deactivated successfully.'
# Every login session shares the text "scope: Deactivated", which would slow the scan. Only busy ones log their CPU time.
- id: sd-vm-ended
  kind: noise.unit_done
  says: The scope of a VM ended with its QEMU process, and systemd reported the CPU time that it consumed.
  program: [systemd]
  pid: '1'
  match: '^(?P<vmid>\d+)\.scope: Consumed (?P<cpu>.+) CPU time'
  versions: Debian 11-13
  source: 'systemd/systemd:src/core/unit.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: 101.scope: Consumed 4.702s CPU time.'
      fields:
        vmid: '101'
        cpu: '4.702s'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: session-101.scope: Consumed 1.204s CPU time.'
- id: sd-succeeded
  kind: noise.unit_done
  general: true
  timeline: true
  says: A service or the scope of a guest was deactivated, or systemd reported the CPU time that it consumed.
  program: [systemd]
  pid: '1'
  match: '^(?P<unit>\d+\.scope|(?:corosync|pve|pmxcfs|qmeventd|watchdog-mux|spiceproxy|ceph|lxc|zfs|rrdcached)[\w@:.\\-]*\.service): (?:Succeeded\.|Deactivated successfully\.|Consumed (?P<cpu>.+) CPU time)'
  versions: '''Succeeded.'' Debian 10-11, ''Deactivated successfully.'' Debian 12-13'
  source: 'systemd/systemd:src/core/unit.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: 101.scope: Deactivated successfully.'
      fields:
        unit: '101.scope'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: logrotate.service: Deactivated successfully.'
    - 'Mar  4 02:14:31 alpha systemd[1]: 101.scope: A process of this unit has been killed by the OOM killer.'
- id: sd-condition
  kind: noise.unit_skipped
  timeline: true
  says: A systemd unit was skipped because its start condition was not met.
  program: [systemd]
  pid: '1'
  match: '(?:Condition check resulted in (?P<desc>.+?) being skipped|(?P<unit>[\w@:.\\-]+\.\w+) - .+ was skipped because (?:of an unmet condition check|no trigger condition checks were met))'
  storm: true
  versions: first form Debian 10-11, second Debian 12-13
  source: 'systemd/systemd:src/core/job.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Condition check resulted in Corosync Cluster Engine being skipped.'
      fields:
        desc: 'Corosync Cluster Engine'
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: Dependency failed for corosync.service - Corosync Cluster Engine.'
- id: sd-time-changed
  kind: time.changed
  timeline: true
  unused_because: It does not state the size of the change.
  says: The system time was changed.
  program: [systemd]
  pid: '1'
  match: '^Time has been changed\s*$'
  versions: logged at debug level in v232-v256, so it is absent from a default PVE 5-9 journal; applies to debug logs and PVE 4
  source: 'systemd/systemd:src/core/manager.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd[1]: Time has been changed'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha systemd[1]: pveproxy.service: Service RestartSec=100ms expired, scheduling restart.'
- id: sd-ordering-cycle
  kind: service.ordering_cycle
  says: A start or stop job was dropped because systemd found a circular dependency between units (ordering cycle).
  program: [systemd]
  pid: '1'
  match: 'Job (?P<unit>[\w@:.\\-]+)/(?P<job>start|stop|restart|verify-active) deleted(?: to break ordering cycle(?: starting with (?P<first>[\w@:.\\-]+)/)?|\s*$|\s+#)'
  versions: systemd 208-257 (Debian 9-13); often truncated in pasted logs
  source: 'systemd/systemd:src/core/transaction.c'
  severity: err
  samples:
    - line: 'Mar 14 02:00:05 alpha systemd[1]: local-fs.target: Job zfs-mount.service/start deleted to break ordering cycle starting with local-fs.target/start'
      fields:
        unit: 'zfs-mount.service'
        job: 'start'
        first: 'local-fs.target'
    - line: 'Mar 14 02:00:05 alpha systemd[1]: sockets.target: Job dbus.socket/start deleted to break ordering cycle'
      fields:
        unit: 'dbus.socket'
        job: 'start'
    - line: 'Mar 14 02:00:05 alpha systemd[1]: sockets.target: Job dbus.socket/start deleted'
      fields:
        unit: 'dbus.socket'
        job: 'start'
  not:
    - 'Mar 14 02:00:05 alpha systemd[1]: local-fs.target: Found ordering cycle on zfs-mount.service/start'
- id: mount-refused
  kind: filesystem.mount_failed
  says: A file system of the node could not be mounted.
  program: [mount]
  match: '^mount: (?P<path>/\S+): (?:\S+ (?:system call )?failed: )?(?P<what>wrong fs type|can''t read superblock|Structure needs cleaning|unknown filesystem type|special device|can''t find)(?:[^/]* (?P<device>/dev/[^\s,]*\w))?'
  versions: util-linux 2.30-2.41
  source: 'util-linux/util-linux:libmount/src/context_mount.c (mnt_context_get_mount_excode)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha mount[65]: mount: /mnt/ssd: wrong fs type, bad option, bad superblock on /dev/sdb1, missing codepage or helper program, or other error.'
      fields:
        path: '/mnt/ssd'
        what: 'wrong fs type'
        device: '/dev/sdb1'
  not:
    - 'Mar 14 02:13:07 alpha mount[65]: mount: /mnt/ssd: WARNING: source write-protected, mounted read-only.'
- id: sd-root-failed
  kind: boot.root_missing
  says: The boot process stopped because the root file system could not be mounted.
  program: [systemd]
  match: 'Failed to mount (?:sysroot\.mount - )?/sysroot\b'
  versions: systemd 205-257, with an initrd generated by dracut
  source: 'systemd/systemd:src/core/mount.c; src/fstab-generator/fstab-generator.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:00:35 alpha systemd[1]: Failed to mount sysroot.mount - /sysroot.'
      fields: {}
  not:
    - 'Mar 14 02:00:35 alpha systemd[1]: Failed to mount mnt-backup.mount - /mnt/backup.'
- id: initramfs-root-missing
  kind: boot.root_missing
  says: The initramfs could not find the root file system or import the root pool. The node is waiting for input at the console.
  match: '(?:ALERT!\s+(?P<what>\S+) does not exist\.\s+Dropping to a shell|Gave up waiting for root (?:file system )?device|Failed to import pool ''(?P<pool>[^'']+)''\.\s*$|Manually import the (?:root )?pool\b)'
  versions: all
  source: 'initramfs-tools:scripts/local; openzfs/zfs:contrib/initramfs/scripts/zfs'
  severity: crit
  samples:
    - line: 'console[1]: ALERT!  /dev/mapper/pve-root does not exist.  Dropping to a shell!'
      fields:
        what: '/dev/mapper/pve-root'
    - line: 'console[1]: Failed to import pool ''rpool''.'
      fields:
        pool: 'rpool'
  not:
    - 'console[1]: Begin: Waiting for root file system ... done.'
- id: zfs-mount-refused
  kind: storage.mount_refused
  says: A ZFS file system could not be mounted.
  match: '(?P<reason>filesystem ''(?P<dataset>[^'']+)'' can ?not be mounted(?:: |, ).+)'
  versions: all
  source: 'openzfs/zfs:cmd/mount_zfs.c'
  severity: err
  samples:
    - line: 'Mar 14 02:00:35 alpha mount[905]: filesystem ''rpool/ROOT/pve-1'' can not be mounted: Permission denied'
      fields:
        dataset: 'rpool/ROOT/pve-1'
        reason: 'filesystem ''rpool/ROOT/pve-1'' can not be mounted: Permission denied'
  not:
    - 'Mar 14 02:00:35 alpha zfs[905]: cannot mount ''/tank'': directory is not empty'
- id: sd-emergency
  kind: boot.emergency_mode
  says: The node failed to boot and entered emergency mode. It is waiting for input at the console.
  program: [systemd]
  pid: '1'
  match: 'Reached target (?:emergency\.target - )?Emergency Mode\.'
  versions: 'systemd 205-257 (Debian 9-13)'
  source: 'systemd/systemd:units/emergency.target'
  severity: crit
  samples:
    - line: 'Mar 14 02:00:35 alpha systemd[1]: Reached target emergency.target - Emergency Mode.'
      fields: {}
    - line: 'Mar 14 02:00:35 alpha systemd[1]: Reached target Emergency Mode.'
      fields: {}
  not:
    - 'Mar 14 02:00:35 alpha systemd[1]: Reached target rescue.target - Rescue Mode.'
    - 'Mar 14 02:00:35 alpha systemd[1]: Started emergency.service - Emergency Shell.'
- id: emergency-screen
  kind: boot.emergency_mode
  says: The node failed to boot and is prompting for the root password in emergency mode.
  match: '(?:You are in emergency mode\.|Welcome to emergency mode!)'
  versions: 'systemd 205-257 (Debian 9-13)'
  source: 'systemd/systemd:units/emergency.service.in'
  severity: crit
  samples:
    - line: 'console[1]: You are in emergency mode. After logging in, type "journalctl -xb" to view'
      fields: {}
  not:
    - 'console[1]: Give root password for maintenance'
- id: boot-loader-failed
  kind: boot.loader_failed
  says: GRUB could not find the disk or the files that it needs to boot the node. The GRUB tools can report the same errors on a running node.
  program: [console, grub, error]
  match: '(?:^Entering rescue mode\.\.\.|^grub rescue>|^error: (?P<reason>disk `[^'']+'' not found|no such device: \S+?|unknown filesystem|file `[^'']+'' not found)\.\s*$)'
  versions: all
  source: 'gnu.org/grub:grub-core/kern/disk.c, rescue_reader.c'
  severity: crit
  samples:
    - line: 'console[1]: error: disk `lvmid/a1b2/c3d4'' not found.'
      fields:
        reason: 'disk `lvmid/a1b2/c3d4'' not found'
  not:
    - 'console[1]: error: storage ''nas'' is not online'
    - 'Mar 14 02:00:35 alpha grub-probe[1820]: error: unknown filesystem.'
- id: sd-rescue
  kind: boot.rescue_mode
  says: The node entered rescue mode, which is normally requested by an administrator.
  program: [systemd]
  pid: '1'
  match: 'Reached target (?:rescue\.target - )?Rescue Mode\.'
  versions: 'systemd 205-257 (Debian 9-13)'
  source: 'systemd/systemd:units/rescue.target'
  severity: notice
  samples:
    - line: 'Mar 14 02:00:35 alpha systemd[1]: Reached target rescue.target - Rescue Mode.'
      fields: {}
  not:
    - 'Mar 14 02:00:35 alpha systemd[1]: Reached target emergency.target - Emergency Mode.'
- id: dpkg-package-failed
  kind: packages.failed
  says: A package could not be unpacked, configured, installed or removed.
  program: [dpkg, apt, apt-get, apt.systemd.daily, unattended-upgrade]
  match: '(?:/\d{1,4}-)?(?P<package>[a-z0-9][a-z0-9+.-]+)(?::[a-z0-9]+|_[^\s_]{1,80}_[a-z0-9]+\.deb)? \((?P<step>--configure|--unpack|--install|--remove)\) ?:'
  versions: all, in every language
  source: 'guillemj/dpkg:lib/dpkg/ehandle.c, src/main/errors.c'
  severity: err
  samples:
    - line: 'dpkg: error processing archive /tmp/apt-dpkg-install-Ab3/04-lxc-pve_6.0.0-1_amd64.deb (--unpack):'
      fields:
        package: 'lxc-pve'
        step: '--unpack'
    - line: 'dpkg: error processing package pve-firewall (--configure):'
      fields:
        package: 'pve-firewall'
        step: '--configure'
    - line: 'dpkg: Fehler beim Bearbeiten des Paketes pve-firewall (--configure):'
      fields:
        package: 'pve-firewall'
        step: '--configure'
  not:
    - 'dpkg: warning: unable to delete old directory ''/etc/lvm'': Directory not empty'
- id: apt-refused
  kind: packages.refused
  says: APT did not make any changes because of a dependency conflict or an interrupted dpkg run.
  program: [apt, apt-get, dpkg, W, E, unattended-upgrade, apt.systemd.daily]
  match: '(?P<reason>You are attempting to remove the meta-package ''proxmox-ve''|dpkg was interrupted, you must manually run|Unable to correct problems, you have held broken packages|Unmet dependencies\. Try ''apt)'
  versions: all
  source: 'proxmox/proxmox-ve:debian/apthook/pve-apt-hook; Debian/apt:apt-pkg/deb/debsystem.cc, apt-pkg/algorithms.cc'
  severity: err
  samples:
    - line: 'W: (pve-apt-hook) You are attempting to remove the meta-package ''proxmox-ve''!'
      fields:
        reason: 'You are attempting to remove the meta-package ''proxmox-ve'''
    - line: 'E: dpkg was interrupted, you must manually run ''dpkg --configure -a'' to correct the problem.'
      fields:
        reason: 'dpkg was interrupted, you must manually run'
  not:
    - 'E: Sub-process /usr/bin/dpkg returned an error code (1)'
- id: sudo.network_command
  kind: change.network_command
  says: A user ran a command through sudo that changes the network, firewall or cluster configuration of the node.
  program: [sudo]
  match: '(?:^|\s)(?P<user>[\w.@\\-]+) : .*COMMAND=(?:\S*/)?(?P<command>(?:ip6?tables (?:-[tw] \S+ )*-[ADIPRFX]|nft (?:add|insert|delete|flush|-f)|ufw (?:enable|deny|reject|delete|insert|reload)|ip (?:link set|addr(?:ess)? (?:add|del)|route (?:add|del|replace))|if(?:down|up|reload)|ethtool -[sKGCA]|pvecm (?:expected|delnode|add|qdevice)|systemctl (?:stop|restart|disable|mask) (?:corosync|pve-cluster|networking|openvswitch-switch|pve-firewall))\b.*?)\s*$'
  versions: sudo 1.8 and later
  source: 'sudo-project/sudo:lib/eventlog/eventlog.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/iptables -A INPUT -p udp --dport 5405 -j DROP'
      fields: {user: admin, command: iptables -A INPUT -p udp --dport 5405 -j DROP}
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ip link set eno1 down'
      fields: {user: admin, command: ip link set eno1 down}
  not:
    - 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/iptables -L -n'
    - 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ip link show'
- id: sudo.forced_reboot
  kind: forced_reboot_typed
  says: A user forced an immediate reboot or power-off through sudo. Services and guests are not stopped cleanly in this case.
  program: [sudo]
  match: '(?:^|\s)(?P<user>[\w.@\\-]+) : .*COMMAND=(?:\S*/)?(?P<command>(?:systemctl )?(?:-\S+ )*(?:reboot|poweroff|halt)(?: -\S+)* (?:-[a-z]*f[a-z]*|--force)\b.*?)\s*$'
  versions: sudo 1.8 and later
  source: 'sudo-project/sudo:lib/eventlog/eventlog.c; systemd/systemd:src/systemctl/systemctl-compat-halt.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/home/admin ; USER=root ; COMMAND=/usr/sbin/reboot -f'
      fields: {user: admin, command: reboot -f}
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/systemctl reboot --force --force'
      fields: {user: admin, command: systemctl reboot --force --force}
  not:
    - 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/home/admin ; USER=root ; COMMAND=/usr/sbin/reboot'
- id: sudo.set_clock
  kind: clock_set_typed
  says: A user ran a command through sudo to set the system time.
  program: [sudo]
  match: '(?:^|\s)(?P<user>[\w.@\\-]+) : .*COMMAND=(?:\S*/)?(?P<command>(?:date (?:-s|--set)|timedatectl set-time)[ =].*?(?P<to>[0-2]?[0-9]:[0-5][0-9](?::[0-5][0-9])?).*?)\s*$'
  versions: sudo 1.8 and later
  source: 'sudo-project/sudo:lib/eventlog/eventlog.c; systemd/systemd:src/timedate/timedatectl.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/date -s 2026-03-14 02:24:30'
      fields: {user: admin, command: date -s 2026-03-14 02:24:30, to: '02:24:30'}
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/timedatectl set-time 02:24'
      fields: {user: admin, command: timedatectl set-time 02:24, to: '02:24'}
  not:
    - 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/date +%H:%M'
- id: sudo.shutdown
  kind: shutdown_typed
  says: A user ran a command through sudo to reboot or shut down the node.
  program: [sudo]
  match: '(?P<user>[\w.@\\-]+) : .*COMMAND=(?:\S*/)?(?:systemctl (?:-\S+ )*)?(?P<verb>reboot|poweroff|halt|shutdown)(?: (?:-[rhPHfi]|--(?:reboot|poweroff|halt|force)|now|\+?[0-9]).*)?$'
  versions: sudo 1.8 and later
  source: 'sudo-project/sudo:lib/eventlog/eventlog.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/home/admin ; USER=root ; COMMAND=/usr/sbin/reboot'
      fields: {user: admin, verb: reboot}
    - line: 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/systemctl poweroff'
      fields: {user: admin, verb: poweroff}
  not:
    - 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/shutdown -c'
    - 'Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/less /var/log/reboot.log'
- id: cron.shutdown
  kind: shutdown_by_cron
  says: A cron job ran a command to reboot or shut down the node.
  program: [cron]
  match: 'CMD \((?:/usr/sbin/|/sbin/|/usr/bin/systemctl |/bin/systemctl |systemctl |)(?P<verb>reboot|poweroff|halt|shutdown)(?: (?:-[rhPHfi]|--(?:reboot|poweroff|halt|force)|now|\+?[0-9])[^)]*)?\)$'
  versions: all
  source: 'Debian package cron: do_command.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:01 alpha CRON[991]: (root) CMD (/sbin/shutdown -r now)'
      fields: {verb: shutdown}
  not:
    - 'Mar 14 02:12:01 alpha CRON[991]: (root) CMD (/usr/local/bin/reboot-check)'
- id: shutdown.scheduled
  kind: shutdown_scheduled
  says: A shutdown or reboot was scheduled for the reported time.
  match: '(?P<by>Shutdown msg: )?(?:b[''"])?(?:Shutdown|Reboot|Poweroff|Halt) scheduled for (?:\w+ )?(?P<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?: [A-Z]{3,5})?), use .shutdown -c'
  versions: systemd 215 and later; unattended-upgrades adds the prefix "Shutdown msg"
  source: 'systemd/systemd:src/systemctl/systemctl-logind.c; mvo5/unattended-upgrades:unattended-upgrade'
  severity: notice
  samples:
    - line: 'Mar 14 06:32:07 alpha unattended-upgrade[1991]: Shutdown msg: b"Reboot scheduled for Sun 2026-03-15 02:00:00 CET, use ''shutdown -c'' to cancel."'
      fields:
        by: 'Shutdown msg: '
        time: '2026-03-15 02:00:00 CET'
    - line: 'Mar 14 06:32:07 alpha maintenance[1991]: Shutdown scheduled for Sun 2026-03-15 02:00:00 CET, use ''shutdown -c'' to cancel.'
      fields:
        time: '2026-03-15 02:00:00 CET'
  not:
    - 'Mar 14 03:00:12 alpha systemd-logind[744]: The system will reboot now!'
- id: journald-memory-pressure
  kind: memory_pressure
  says: The systemd-journald service flushed its caches because of memory pressure.
  program: [systemd-journald]
  match: 'Under memory pressure, flushing caches'
  versions: systemd 254 and later
  source: 'systemd/systemd:src/journal/journald-server.c'
  severity: info
  samples:
    - line: 'Mar 14 02:12:11 alpha systemd-journald[391]: Under memory pressure, flushing caches.'
  not:
    - 'Mar 14 02:12:11 alpha systemd-journald[391]: Received client request to flush runtime journal.'
- id: initramfs-tool-no-space
  kind: packages.no_space
  general: true
  says: A tool that package scripts use found no space left on a device.
  program: [zstd, gzip, xz, pigz, cpio, cp, dpkg-deb, grub-install, grub-mkconfig, depmod]
  match: '(?P<reason>No space left on device)'
  source: 'strerror(ENOSPC), as the compressors of update-initramfs and the boot loader tools print it'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha gzip[900]: stdout: No space left on device'
      fields: {reason: No space left on device}
  not:
    - 'Mar 14 02:13:07 alpha gzip[900]: stdout: Broken pipe'
