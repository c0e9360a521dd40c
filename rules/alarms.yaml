# How lines sound that tell of trouble, for those that no message in events/ knows. Words are in lower case and found in any case; a blank counts.
broken:
  ["panic", "kernel bug", "bug: ", "oops", "general protection", "segfault", "core dump", "dumped core", "dumping core", "assertion", "corrupt",
   "i/o error", "input/output error", "read-only file", "filesystem read-only", "data loss", "potential data", "out of memory", "oom-kill",
   "oom killer", "hardware error", "uncorrect", "unrecover", "unreadable", "medium error", "no space left", "disk full", "00% full",
   "out of data space", "ordering cycle", "freezing execution", "nobody cared", "degraded", "faulted", "faulty", "giving up", "gave up", "lockup",
   "cut here", "invalid opcode", "warning: cpu", "bad block", "compilation failed", "compilation aborted", "syntax error", "repair required",
   "emergency mode", "not properly unmounted", "fatal", "task error", "crit:", "critical", " hung", " hang", "stuck", "blocked for more",
   "bad magic", "sigkill", "status=9/", "is dead", "crash", "shutting down filesystem", "failed smart", "prefail", "watchdog expired",
   "was fenced", "forced shutdown", "firmware stall", "fw stall"]
failed:
  ["error", "fail", "unable", "cannot", "can't", "can not", "couldn't", "could not", "refused", "denied", "rejected", "abort", "timeout",
   "timed out", "time-out", "no such", "not found", "missing", " lost", "loss of", "dead ", "died", "killed", "not online", "not respond",
   "unreachable", "no route", "not available", "unavailable", "not supported", "unsupported", "invalid", "not ready", "disconnect,", "disconnecti", "disconnects", "is disconnected", "was disconnected", "been disconnected", "got disconnected",
   "expired",
   "exceeded", "conflict", "mismatch", "no valid", "stale", "broken", "unexpected", "not active", "not running", "problem", " has no ",
   "without quorum", "not allowed", "not permitted", "no longer", "left the cluster", "taking a long", "does not exist", "doesn't exist",
   "no quorum", "overflow", "violation", "exhausted", "is down", "exited with status", "while expected"]
# Phrases that hold such a word and tell no trouble: they are taken out before a line is judged.
harmless:
  - because: it counts none
    match: '\b(?:0|no|without|zero)(?: \w+)? (?:error|failure|problem|conflict|crash|timeout)s?\b|\b(?:errors?|failed|failures?|aborted|missing|lost|dropped)(?:[=:]| is) ?(?:0\b|no\b|none\b)|no known data errors'
  - because: it is the name of a feature, a counter or a setting
    match: '\berror[ -](?:correction|recovery|rate|log|report\w*|detection|injection|source|handl\w*|record)\b|errors=[\w-]+|lossless|fail-?(?:over|back|2ban|safe)\w*|deadline|dead peer detection|lost\+found|hangcheck|crash ?kernel|kdump|kexec-crash|\w*timeout(?:s| is| of|_\w+)?\s*[=:(]?\s*\d+\s*\w*|[\w.]+\+0x[0-9a-f]+/0x[0-9a-f]+|panic(?:_on_\w+|=\S+| notifier)|softlockup|error_\w+|\w+_(?:errors?|failed|timeout)\b|hung_task_timeout_secs|broken_parity|correctable errors collector|low memory corruption|max timeout of|collision detected'
  - because: it is a statistic of a live migration
    match: 'xbzrle.*\boverflow:? \d+'
  - because: a guest that is off answers nobody
    match: '(?:VM|vm) \d+ qmp command failed - (?:VM|vm) \d+ not running'
  - because: the program says itself that it does not matter
    match: '.*\bignor(?:ing|ed)\b.*|non-?fatal|mostly harmless|but continuing|this is not a bug|to avoid .*|please wait|not fatal|(?:is )?no problem'
  - because: systemd names a unit
    match: '^(?:Starting|Started|Finished|Stopping|Stopped|Listening on|Reached target|Mounting|Mounted|Created slice|Condition check resulted in) .*|skipped because .*|was skipped .*'
# Everyday messages that sound like trouble: whole lines, told by nobody.
everyday:
  - because: commands of cron stand there as they are typed
    program: [cron, crond, anacron]
    match: '(?i)cmd|job|mail'
  - because: AppArmor keeps a program to what it may do
    match: 'apparmor="(?:DENIED|STATUS|ALLOWED|AUDIT)"|^audit:|\baudit\('
  - because: a graph lacks a point
    match: '(?i)\brrd(?:c|_update|tool|cached)?\b'
  - because: a value that a disk reports moved
    program: [smartd]
    match: 'SMART (?:Usage|Prefailure) Attribute: .* changed|opened|Monitoring|state read|is SMART capable|found in smartd database|unable to autodetect|not found in'
  - because: anybody may knock at the door
    program: [sshd, sshd-session, login, su, sudo, postfix, fail2ban-server, 'postfix/smtpd', 'postfix/smtp', 'postfix/qmgr', 'postfix/bounce', 'postfix/cleanup']
    match: ''
  - because: somebody mistyped a password
    match: 'pam_unix\(.*authentication failure|^authentication failure; rhost'
  - because: a disk that is gone cannot be stopped
    program: [kernel]
    match: 'Start/Stop Unit failed: Result: hostbyte=(?:DID_BAD_TARGET|DID_NO_CONNECT)'
  - because: corosync and pmxcfs say so at each start or stop
    match: 'missing a recovery key|finalize failed|track_delete .*failed|_initialize failed|can''t initialize service'
  - because: the firmware tells the kernel less than it could, which it does on most machines
    program: [kernel]
    match: '(?i)\b(?:acpi|tsc|pnp|pci|mtrr|efi|tpm|ima|spectre|mds|mmio|taa|retbleed|srso|rfds|its|l1tf|gds|tsa|vmscape|x86/|platform|firmware bug|regulatory|cfg80211|bluetooth|snd_\w+|integrity|dmar|amd-vi|ipmi_si|device-tree|microcode|clocksource|hpet|i8042|usb \d|usbhid|hid-generic|nouveau|amdgpu|i915|ast |mgag200)\b|split.?lock|failed to resume link|link resume|retry #1|taints? kernel|out-of-tree|module verification|systemd-journald|ahci .*flags|megasas.*(?:cmd|firmware)|perf: interrupt took|scsi.*(?:asking for cache|caching mode)|process accounting|ASPM'
  - because: the tools of the boot loader look at all disks, also at those that they do not know
    program: [grub-probe, grub-mount, os-prober]
    match: 'unknown filesystem'
  - because: modules that this kernel has built in, or no more
    program: [systemd-modules-load]
    match: 'Failed to find module'
  - because: the target does not tell which blocks are in use, which costs nothing
    match: 'GET_LBA_STATUS'
  - because: it goes on trying
    match: '(?i)retry #1\b|reconnecting|will retry|retrying'
  - because: the line calls itself information
    match: '\[INFO\]|\blevel=info\b|\bINFO:|\b(?:info|debug):'
  - because: a guest's agent did not answer, as it does in any guest that starts, stops or has none
    match: 'guest-ping|guest agent|guest-fsfreeze'
  - because: one OSD of Ceph misses another; if enough of them do, its monitors say so
    match: 'osd\.\d+ reported failed by osd'
  - because: the journal explains the line before
    match: '░'
weighty: [kernel, pmxcfs, corosync, watchdog-mux, pve, vzdump, qm, kvm, lxc, lvm, dmeventd, multipathd, iscsi, smartd, zed, zfs, mdadm, systemd, ceph, mount,
  proxmox-backup]
light: [cron, postfix, snapd, dhclient, certbot, named, avahi, dbus, apt, chronyd, rsyslogd, snmpd, zabbix, telegraf, node_exporter, prometheus, qemu-ga, nrpe,
  check_mk, tailscaled, cloudflared, netdata, postgres, nginx, apache, docker, containerd, systemd-resolved, systemd-networkd, wpa_supplicant, networkmanager, puppet, salt, icinga]
