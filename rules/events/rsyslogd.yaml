# Messages from rsyslogd in Proxmox VE 5 to 9.
- id: rsyslogd.exit
  kind: rsyslog_stopped
  says: The rsyslog service stopped cleanly.
  program: [rsyslogd]
  match: '\[origin software=\"rsyslogd\" swVersion=\"(?P<version>[^\"]+)\" x-pid=\"(?P<pid>\d+)\"[^\]]*\] exiting on signal (?P<signal>\d+)\.'
  versions: all with rsyslog
  source: 'rsyslog/rsyslog:tools/rsyslogd.c (deinitAll)'
  severity: info
  samples:
    - line: 'Mar 14 03:00:40 alpha rsyslogd: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="702" x-info="https://www.rsyslog.com"] exiting on signal 15.'
      fields:
        version: '8.2302.0'
        pid: '702'
        signal: '15'
  not:
    - 'Mar 14 02:20:50 alpha rsyslogd: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="702" x-info="https://www.rsyslog.com"] start'
- id: rsyslogd.hup
  kind: rsyslog_hup
  timeline: true
  says: The rsyslog service reopened its log files, usually after log rotation.
  program: [rsyslogd]
  match: '\[origin software=\"rsyslogd\"[^\]]*\] rsyslogd was HUPed'
  versions: all with rsyslog
  source: 'rsyslog/rsyslog:tools/rsyslogd.c (doHUP)'
  severity: info
  samples:
    - line: 'Mar 14 00:00:02 alpha rsyslogd: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="702" x-info="https://www.rsyslog.com"] rsyslogd was HUPed'
      fields: {}
  not:
    - 'Mar 14 02:20:50 alpha rsyslogd: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="702" x-info="https://www.rsyslog.com"] start'
- id: rsyslogd.start
  kind: rsyslog_started
  says: The rsyslog service started.
  program: [rsyslogd]
  match: '\[origin software=\"rsyslogd\" swVersion=\"(?P<version>[^\"]+)\" x-pid=\"(?P<pid>\d+)\"[^\]]*\] start$'
  versions: all with rsyslog
  source: 'rsyslog/rsyslog:tools/rsyslogd.c (init)'
  severity: info
  samples:
    - line: 'Mar 14 02:20:50 alpha rsyslogd: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="702" x-info="https://www.rsyslog.com"] start'
      fields:
        version: '8.2302.0'
        pid: '702'
  not:
    - 'Mar 14 00:00:02 alpha rsyslogd: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="702" x-info="https://www.rsyslog.com"] rsyslogd was HUPed'
