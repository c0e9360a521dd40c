# The most frequent messages on a node. The files of this directory are tried after all signatures in `events/`.
# docs/development/rule-files.md describes the keys.

- id: routine.pmxcfs-log
  program: pmxcfs
  match: '^\[status\] notice: received log$'
  says: The node received a cluster log entry from another node, for example about a login or a task.
  source: pve-cluster, src/pmxcfs/status.c
  samples:
    - "Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log"

- id: routine.cron-session
  program: [cron, crond]
  match: '^pam_unix\(cron:session\): session (?:opened|closed) for user [\w.()=-]+(?: by [\w.()=-]+)?$'
  says: Cron opened or closed the session of a scheduled job.
  source: Linux-PAM, pam_unix_sess.c
  samples:
    - "Mar 14 02:20:00 alpha cron[1411]: pam_unix(cron:session): session opened for user root(uid=0) by (uid=0)"

- id: routine.cron-command
  program: [cron, crond]
  match: '^\([\w.-]+\) CMD \(.*\)$'
  says: Cron started a scheduled command. The line does not show its result.
  source: cron, do_command.c
  samples:
    - "Mar 14 02:20:00 alpha cron[1411]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)"

- id: routine.ssh-session
  program: [sshd, sshd-session]
  match: '^pam_unix\(sshd:session\): session (?:opened|closed) for user [\w.()=-]+(?: by [\w.()=-]+)?$'
  says: An SSH session was opened or closed. Nodes also use SSH for migration and replication.
  source: Linux-PAM, pam_unix_sess.c
  samples:
    - "Mar 14 02:20:00 alpha sshd[1411]: pam_unix(sshd:session): session opened for user root(uid=0) by (uid=0)"

- id: routine.login-session
  program: systemd-logind
  match: '^(?:New session \w+ of user [\w.-]+|Removed session \w+|Session \w+ logged out\. Waiting for processes to exit)\.$'
  says: A login session began or ended.
  source: systemd, logind-session.c
  samples:
    - "Mar 14 02:20:00 alpha systemd-logind[1411]: Removed session 41."

- id: routine.unit-deactivated
  program: systemd
  match: '^\S+\.(?:service|scope): (?:Deactivated successfully|Succeeded)\.$'
  says: A systemd unit ended without an error.
  source: systemd, unit.c
  samples:
    - "Mar 14 02:20:00 alpha systemd[1411]: man-db.service: Deactivated successfully."

- id: routine.unit-usage
  program: systemd
  match: '^\S+: Consumed [\w. ]+ CPU time(?:, [\w. ]+ peak)*\.$'
  says: This line records the resources that a systemd unit used before it ended.
  source: systemd, unit.c
  samples:
    - "Mar 14 02:20:00 alpha systemd[1411]: man-db.service: Consumed 1.204s CPU time."

- id: routine.pid-file-late
  program: systemd
  match: '^\S+\.service: Can''t open PID file \S+ \(yet\?\) after [\w-]+: No such file or directory$'
  says: A service had not yet written its PID file, so systemd waited for it. A start that fails is logged separately.
  source: systemd, service.c
  samples:
    - "Mar 14 02:20:00 alpha systemd[1]: pvestatd.service: Can't open PID file '/run/pvestatd.pid' (yet?) after start: No such file or directory"

- id: routine.rrd-journal
  program: rrdcached
  match: '^(?:flushing old values|rotating journals|(?:started new|removing old) journal \S+)$'
  says: The rrdcached service, which stores the data for the graphs, performed its periodic maintenance.
  source: rrdtool, rrd_daemon.c
  samples:
    - "Mar 14 02:20:00 alpha rrdcached[1411]: rotating journals"

- id: routine.guest-interface-mode
  program: kernel
  match: '^(?:tap|veth|fwln|fwpr)\d+[ip]\d+(?: \(unregistering\))?: (?:entered|left) (?:allmulticast|promiscuous) mode$'
  says: A virtual interface of a guest was added to or removed from a bridge, as happens when the guest starts or stops.
  source: Linux, net/core/dev.c
  samples:
    - "Mar 14 02:20:00 alpha kernel: fwln101i0 (unregistering): left allmulticast mode"
