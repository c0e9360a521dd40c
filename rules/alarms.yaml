# Keywords that indicate an error in log lines that match no signature in events/.
# Write keywords in lowercase. Matching is case-insensitive, and spaces are significant.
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
   "unreachable", "no route", "not available", "unavailable", "not supported", "not recognized", "unsupported", "invalid", "not ready", "disconnect,", "disconnecti", "disconnects", "is disconnected", "was disconnected", "been disconnected", "got disconnected",
   "expired",
   "exceeded", "conflict", "mismatch", "no valid", "stale", "broken", "unexpected", "not active", "not running", "problem", " has no ",
   "without quorum", "not allowed", "not permitted", "no longer", "left the cluster", "taking a long", "does not exist", "doesn't exist",
   "no quorum", "overflow", "violation", "exhausted", "is down", "exited with status", "while expected",
   " at /usr/share/perl5/pve/", "resource busy", "not connected", "already in use", "too many open files", "insufficient free",
   "inconsistent", "not mounted", "out of space", "out-of-data", "rejecting", "refusing", "offline device", "offlined", " fault ", "to be fenced",
   "_fault", "read-only mode", "not enough", "no free", "too quickly", "but no ", "slow ops", "detected stall", "incorrect", "malformed", "bad key", "bad value"]
# The daemons in `terse` describe normal operation in the affirmative, so a negation or an exceeded limit is an error in their lines.
negations: [" is not ", " are not ", " was not ", " were not ", " does not ", " did not ", " has not ", " isn't ", " doesn't ", " didn't ",
            " too many ", " too small", " too large", " too big", " too old"]
terse: [pvedaemon, pvestatd, pvescheduler, pve-ha-crm, pve-ha-lrm, pmxcfs, corosync]
# These phrases contain a keyword but do not indicate an error. They are removed before a line is evaluated.
harmless:
  - because: the message states the value to which a timeout is set
    match: '\w*time-?outs?(?: (?:value|period|interval|threshold))?(?: for \S+)?\s*(?:(?:is |was |has been )?(?:set|changed|increased|raised|reduced|configured|adjusted|limited|defaults?) (?:to|as|at)|is|of|to|[=:])\s*(?:-?\d+|on\b|off\b|disabled\b)(?!.*\b(?:reached|elapsed|hit)\b)|\b(?:default|using|set|sets|setting)(?: \w+){0,3} timeout\b(?! (?:after|waiting|while))|TaskAbort/Reset timeout'
  - because: the keyword is part of the name of a capability that a driver announces
    match: '\berror containment\b|\bcrash dump(?: compression|\s*:)|\brcu_cpu_stall_timeout\b|\bmay trigger hung task watchdog\b|\bin unavailable ranges\b'
  - because: the message reports that there were no errors
    match: '\b(?:0|no|without|zero)(?: \w+)? (?:error|failure|problem|conflict|crash|timeout)s?\b|\b(?:errors?|failed|failures?|aborted|missing|lost|dropped)(?:[=:]| is) ?(?:0\b|no\b|none\b)|no known data errors|\bfault +: *false'
  - because: the keyword is part of the name of a feature, counter or setting
    match: '\berror[ -](?:correction|recovery|rate|log|report\w*|detection|injection|source|handl\w*|record)\b|errors=[\w-]+|failcnt|lossless|fail-?(?:over|back|2ban|safe)\w*|deadline|dead peer detection|lost\+found|hangcheck|crash ?kernel|kdump|kexec-crash|\w*timeout(?:s| is| of|_\w+)?\s*[=:(]?\s*\d+\s*\w*|[\w.]+\+0x[0-9a-f]+/0x[0-9a-f]+|panic(?:_on_\w+|=\S+| notifier)|softlockup|error_\w+|\w+(?<!iotlb_inv)_(?:errors?|failed|timeout)\b|hung_task_timeout_secs|broken_parity|correctable errors collector|low memory corruption|max timeout of|collision detected'
  - because: the value is a live migration statistic
    match: 'xbzrle.*\boverflow:? \d+'
  - because: the removal of stale data is routine cleanup
    match: '\b(?:[Dd]elet|[Rr]emov)(?:e|ed|ing) stale\b'
  - because: a stopped VM cannot respond to QMP commands
    match: '(?:VM|vm) \d+ qmp command failed - (?:VM|vm) \d+ not running'
  - because: the message states that the condition is not a problem
    match: '.*\bignor(?:ing|ed)\b.*|non-?fatal|mostly harmless|but continuing|this is not a bug|to avoid .*|please wait|not fatal|(?:is )?no problem'
  - because: the keyword is part of the name or description of a systemd unit
    match: '^(?:Starting|Started|Finished|Stopping|Stopped|Listening on|Reached target|Mounting|Mounted|Created slice|Condition check resulted in) .*|skipped because .*|was skipped .*'
# These routine messages resemble errors. A line that matches one of them is not reported.
routine:
  - because: Perl continues after a warning, and a stack trace only locates an error that another line states
    match: '(?:Use of uninitialized|isn''t numeric|Subroutine \S+ redefined|Odd number of|Wide character|Smartmatch|(?:Redundant|Missing) argument|"my" variable|is (?:deprecated|experimental)|used only once).* at /usr/share/perl5/|(?:\bcalled|\bpropagated|^\s*(?:ERROR:)?)\s*at /usr/share/perl5/'
  - because: a user without the required permissions tried to read a file
    program: [cat, less, more, head, tail, grep]
    match: ': permission denied$'
  - because: pveforensics logs the failures that it reports, and mails its own
    program: [pveforensics, pveforensics-boot, pveforensics-check, pveforensics-recorder, unverified-recorder]
    match: '.'
  - because: cron logs its commands verbatim
    program: [cron, crond, anacron]
    match: '(?i)cmd|job|mail'
  - because: AppArmor routinely logs the enforcement of its profiles
    match: 'apparmor="(?:DENIED|STATUS|ALLOWED|AUDIT)"|^audit:|\baudit\('
  - because: an RRD error affects only the statistics graphs, and pmxcfs has its own message for an unreadable file
    match: '(?i)\brrd(?:c|_update|tool|cached)?\b'
  - because: many PCI devices have no reset function, and the VM starts without a reset
    match: 'failed to reset PCI device .*, but trying to continue|error writing ''1'' to ''/sys/bus/pci/devices/[^/]+/reset'': Inappropriate ioctl'
  - because: smartd routinely logs attribute changes and device detection
    program: [smartd]
    match: 'SMART (?:Usage|Prefailure) Attribute: .* changed|opened|Monitoring|state read|is SMART capable|found in smartd database|unable to autodetect|not found in'
  - because: failed logins and mail delivery errors are routine
    program: [sshd, sshd-session, login, su, sudo, postfix, fail2ban-server, 'postfix/smtpd', 'postfix/smtp', 'postfix/qmgr', 'postfix/bounce', 'postfix/cleanup']
    match: ''
  - because: a failed authentication is usually a mistyped password
    match: 'pam_unix\(.*authentication failure|^authentication failure; rhost|^password check failed for user'
  - because: a disk that has been removed cannot be stopped
    program: [kernel]
    match: 'Start/Stop Unit failed: Result: hostbyte=(?:DID_BAD_TARGET|DID_NO_CONNECT)'
  - because: corosync and pmxcfs log these messages at every start or stop
    match: 'missing a recovery key|finalize failed|track_delete .*failed|_initialize failed|can''t initialize service'
  - because: the kernel logs such firmware and driver notices on most systems
    program: [kernel]
    match: '(?i)^(?!.*(?:\ben[ops]\d\w*: |\bfault addr)).*\b(?:acpi|tsc|pnp|(?<!vfio-)pci|mtrr|efi|tpm|ima|spectre|mds|mmio|taa|retbleed|srso|rfds|its|l1tf|gds|tsa|vmscape|x86/|platform|firmware bug|regulatory|cfg80211|bluetooth|snd_\w+|integrity|dmar|amd-vi(?!: (?:Event logged|Completion-Wait))|ipmi_si|device-tree|microcode|clocksource|hpet|i8042|usb \d|usbhid|hid-generic|nouveau|amdgpu|i915|ast |mgag200)\b|split.?lock|failed to resume link|link resume|retry #1|taints? kernel|out-of-tree|module verification|systemd-journald|ahci .*flags|megasas.*(?:cmd|firmware)|perf: interrupt took|scsi.*(?:asking for cache|caching mode)|process accounting|ASPM'
  - because: a driver notes at boot that the hardware lacks an optional feature
    program: [kernel]
    match: '^(?!.*(?:error|fail|unable|kvm|vmx|svm|iommu|vfio)).*\bnot supported(?: yet, .*|, skipping.*)?\.?$|missing or invalid SUBNQN|failed to set APST feature|Read log 0x\w+ page 0x\w+ failed, Emask 0x1$|^Performance Events: |CPUID marked event|^EDAC \w+: (?:Failed to register device with error -19|Couldn''t find mci handler)|Delayed init of the lockup detector|Perf NMI watchdog|fail to initialize ptp_kvm|ccp: unable to access the device|control method not found|^EISA: |Resource conflict\(s\) found affecting|Problem blacklisting hash'
  - because: the kernel logs its parameters and these notices at every boot
    program: [kernel]
    match: '^(?:Kernel c|C)ommand line: |^PM: .*image not (?:found|present)|filtering via arp/ip/ip6tables is no longer available'
  - because: the service notes at startup that an optional counter or state file does not exist
    program: [smartd, rpc.statd]
    match: 'can''t monitor \S+ count - no Attribute|Failed to read /var/lib/nfs/state: Success'
  - because: the GRUB tools scan all disks, including those with unsupported file systems
    program: [grub-probe, grub-mount, os-prober]
    match: 'unknown filesystem'
  - because: the module is built into this kernel or is no longer shipped
    program: [systemd-modules-load]
    match: 'Failed to find module'
  - because: the iSCSI target does not report which blocks are allocated, which is harmless
    match: 'GET_LBA_STATUS'
  - because: multipathd retries a new path until udev has finished with it
    program: [multipathd]
    match: 'failed to get (?:udev|sysfs|sgio) uid|spurious uevent'
  - because: Proxmox VE 9 notes this in most live migrations
    match: 'conntrack state migration not supported or disabled'
  - because: pvestatd polled a container while it was starting or stopping
    program: [pvestatd]
    match: 'unable to get PID for CT \d+ \(not running'
  - because: the operation is being retried
    match: '(?i)retry #1\b|reconnecting|will retry|retrying'
  - because: the message is logged at the info or debug level, which the kernel also uses for a hang
    match: '\[INFO\]|\blevel=info\b|\b(?:info|debug):(?! (?:task \S+ blocked|rcu))'
  - because: the guest agent does not respond while a guest is starting or stopping, or if it is not installed
    match: 'guest-ping|guest agent|guest-fsfreeze'
  - because: the Ceph monitors mark an OSD as down if enough of its peers report it as failed
    match: 'osd\.\d+ reported (?:immediately )?failed by osd'
  - because: Ceph logs its maps every few seconds, and reports any problem in them with a health check
    match: '\[DBG\][ :]+(?:pg|osd|mon|mgr|fs)map\b'
  - because: the line is a detail of the Ceph health summary that precedes it
    match: '(?:cluster|log) \[(?:WRN|ERR)\][ :]+(?:\[(?:WRN|ERR)\] (?:OSD_(?:\w+_)?DOWN|MON_DOWN|PG_(?:DEGRADED|AVAILABILITY)|SLOW_OPS|RECENT_CRASH): |pg \d+\.[0-9a-f]+ is |host \S+ \(.* osds\) is down)'
  - because: the line is an explanation that journalctl adds to the preceding message
    match: '░'
weighty: [kernel, pmxcfs, corosync, watchdog-mux, pve, vzdump, qm, kvm, lxc, lvm, dmeventd, multipathd, iscsi, smartd, zed, zfs, mdadm, systemd, ceph, mount,
  proxmox-backup]
light: [cron, postfix, snapd, dhclient, certbot, named, avahi, dbus, apt, chronyd, rsyslogd, snmpd, zabbix, telegraf, node_exporter, prometheus, qemu-ga, nrpe,
  check_mk, tailscaled, cloudflared, netdata, postgres, nginx, apache, docker, containerd, systemd-resolved, systemd-networkd, wpa_supplicant, networkmanager, puppet, salt, icinga]
