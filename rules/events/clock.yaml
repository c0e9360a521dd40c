# Messages about the system clock from chrony, systemd-timesyncd and the kernel in Proxmox VE 5 to 9.
- id: chrony.step
  kind: clock_stepped
  says: The chrony service stepped the system clock instead of adjusting it gradually.
  program: [chronyd]
  match: 'System clock was stepped by (?P<seconds>-?[\d.]+) seconds'
  versions: PVE 7+ (chrony default)
  source: 'chrony:local.c (LCL_MakeStep)'
  severity: warning
  samples:
    - line: 'Mar 14 02:21:41 alpha chronyd[1102]: System clock was stepped by 3601.482913 seconds'
      fields:
        seconds: '3601.482913'
  not:
    - 'Mar 14 01:21:40 alpha chronyd[1102]: System clock wrong by 3601.482913 seconds'
- id: chrony.wrong
  kind: clock_wrong
  says: The chrony service detected a large offset between the system clock and its time source.
  program: [chronyd]
  match: 'System clock wrong by (?P<seconds>-?[\d.]+) seconds(?P<adj>, adjustment started)?'
  versions: PVE 7+
  source: 'chrony:reference.c'
  severity: warning
  samples:
    - line: 'Mar 14 01:21:40 alpha chronyd[1102]: System clock wrong by 3601.482913 seconds'
      fields:
        seconds: '3601.482913'
  not:
    - 'Mar 14 02:21:41 alpha chronyd[1102]: System clock was stepped by 3601.482913 seconds'
- id: systemd.clock_behind
  kind: time.lost_at_boot
  says: The hardware clock was earlier than the build date of systemd, so systemd set the system clock to that date.
  program: [systemd]
  pid: '1'
  match: '^System time (?:before build time, advancing clock|advanced to built-in epoch)'
  versions: the second text since systemd 257
  source: 'systemd/systemd:src/core/main.c, src/core/clock-warp.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:20:43 alpha systemd[1]: System time before build time, advancing clock.'
    - line: 'Mar 14 02:20:43 alpha systemd[1]: System time advanced to built-in epoch: Sat 2026-03-14 02:20:43 UTC'
  not:
    - 'Mar 14 02:20:43 alpha systemd[1]: System time advanced to timestamp on /var/lib/systemd/timesync/clock: Sat 2026-03-14 02:20:43 UTC'
- id: timesyncd.sync
  kind: clock_synchronized
  says: The systemd-timesyncd service reached its NTP server and set or confirmed the system time.
  program: [systemd-timesyncd]
  match: '(?P<what>Initial clock synchronization to|Initial synchronization to time server|Contacted time server|Synchronized to time server(?: for the first time)?) (?P<rest>.+)\.'
  versions: default daemon on PVE 5-6; "Synchronized" up to v241, "Initial synchronization" in v247, "Contacted" and "Initial clock synchronization" since v252
  source: 'systemd/systemd-stable:src/timesync/timesyncd-manager.c'
  severity: info
  samples:
    - line: 'Mar 14 02:21:05 alpha systemd-timesyncd[690]: Initial clock synchronization to Sat 2026-03-14 02:21:05.482913 CET.'
      fields:
        what: 'Initial clock synchronization to'
        rest: 'Sat 2026-03-14 02:21:05.482913 CET'
  not:
    - 'Mar  4 02:14:31 alpha systemd-timesyncd[640]: System clock time unset or jumped backwards, restoring from recorded timestamp: Mon 2024-03-04 02:10:00 CET'
- id: chrony-jump
  kind: time.jump_detected
  says: The chrony service detected an unexpected time jump. Either the clock was changed or the host was paused.
  program: [chronyd]
  match: '(?P<direction>Forward|Backward) time jump detected!'
  versions: chrony 3.x-4.x
  source: 'mlichvar/chrony:sched.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha chronyd[701]: Forward time jump detected!'
      fields:
        direction: 'Forward'
  not:
    - 'Mar  4 02:14:31 alpha pve-firewall[1430]: firewall update time (11.402 seconds)'
- id: chrony-nosource
  kind: time.unsynchronised
  says: The chrony service has no usable time source, often because the network is down.
  program: [chronyd]
  match: 'Can''t synchronise: (?P<reason>.+)'
  versions: chrony 2.x-4.x
  source: 'mlichvar/chrony:sources.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha chronyd[701]: Can''t synchronise: no selectable sources'
      fields:
        reason: 'no selectable sources'
  not:
    - 'Mar 14 02:14:06 alpha watchdog-mux[903]: watchdog open: Device or resource busy'
- id: chrony-source
  kind: time.source
  routine: true
  says: The chrony service selected a time source, or the state of a source changed.
  program: [chronyd]
  match: '(?:Selected source (?P<source>\S+)|Detected falseticker (?P<false>\S+)|Source (?P<source2>\S+) (?P<state>offline|online|replaced with \S+))'
  storm: true
  versions: chrony 2.x-4.x
  source: 'mlichvar/chrony:sources.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha chronyd[701]: Selected source 192.0.2.123 (0.pool.example.net)'
      fields:
        source: '192.0.2.123'
  not:
    - 'Mar  4 02:14:31 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.123:123 (2.debian.pool.ntp.org).'
- id: timesyncd-timeout
  kind: time.unsynchronised
  says: A request from systemd-timesyncd to its NTP server timed out.
  program: [systemd-timesyncd]
  match: 'Timed out waiting for reply from (?P<server>\S+) \((?P<name>[^)]*)\)'
  versions: Debian 9-13
  source: 'systemd/systemd:src/timesync/timesyncd-manager.c'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.123:123 (2.debian.pool.ntp.org).'
      fields:
        server: '192.0.2.123:123'
        name: '2.debian.pool.ntp.org'
  not:
    - 'Mar  4 02:14:31 alpha chronyd[701]: Selected source 192.0.2.123 (0.pool.example.net)'
- id: timesyncd-restore
  kind: time.stepped
  says: The clock was unset or too far in the past at boot, so systemd-timesyncd restored the last recorded time.
  program: [systemd-timesyncd]
  match: 'System clock time unset or jumped backwards, restor(?:ing|ed) from recorded timestamp: (?P<time>.+)'
  versions: Debian 9-13
  source: 'systemd/systemd:src/timesync/timesyncd.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha systemd-timesyncd[640]: System clock time unset or jumped backwards, restoring from recorded timestamp: Mon 2024-03-04 02:10:00 CET'
      fields:
        time: 'Mon 2024-03-04 02:10:00 CET'
  not:
    - 'Mar 14 02:21:05 alpha systemd-timesyncd[690]: Initial clock synchronization to Sat 2026-03-14 02:21:05.482913 CET.'
- id: rsyslog-drop
  kind: logloss.rate_limited
  timeline: true
  unused_because: It affects only the completeness of one program's log.
  says: The rsyslog service dropped messages because a process exceeded the rate limit.
  program: [rsyslogd]
  match: '(?:begin to drop messages due to rate-limiting|(?P<count>\d+) messages lost due to rate-limiting)'
  versions: rsyslog 7-8
  source: 'rsyslog/rsyslog:runtime/ratelimit.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha rsyslogd: imuxsock[pid 1402]: begin to drop messages due to rate-limiting'
      fields: {}
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Server didn''t send echo reply message on time'
- id: rtc-read
  kind: time.rtc_read
  timeline: true
  says: The kernel set the system clock from the hardware clock (RTC). The message contains the time in UTC.
  program: [kernel]
  match: 'rtc[\w-]* [\w:.-]+: setting system clock to \d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d UTC \((?P<epoch>\d{1,10})\)'
  versions: Linux 2.6-6.x
  source: 'torvalds/linux:drivers/rtc/class.c (rtc_hctosys)'
  severity: info
  samples:
    - line: 'Mar 14 02:20:11 alpha kernel: [    2.104511] rtc_cmos 00:01: setting system clock to 2026-03-14T01:20:10 UTC (1773451210)'
      fields:
        epoch: '1773451210'
  not:
    - 'Mar 14 02:20:11 alpha kernel: [    2.104100] rtc_cmos 00:01: registered as rtc0'
