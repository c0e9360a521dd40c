id: daemon-reports-error
class: service_failure
title: "{error.fields.program}[[ on {node}]] reported an error: {error.quote}"
summary: "{error.fields.program}[[ on {node}]] reported an error[[ at {error.start}]]: “{error.quote}”."
check: "Internal errors of running Proxmox VE daemons"
course: event
headline:
  subject: "{error.fields.program}[[ on {node}]]"
  says: "{error.fields.signal}"
  detail: "{error.quote}"
phrases:
  error.fields.signal: {KILL: "had stopped responding and was killed", "": "reported an error"}
  error.fields.program:
    pveproxy: "pveproxy (web interface and API)"
    pvedaemon: "pvedaemon (logins and API tasks)"
    pvestatd: "pvestatd (status updates)"
    pvescheduler: "pvescheduler (backup and replication jobs)"
    spiceproxy: "spiceproxy (SPICE consoles)"
    pve-firewall: "pve-firewall (firewall updates)"
    pve-guests: "pve-guests (start of guests at boot)"
    pve-ha-crm: "pve-ha-crm (HA manager)"
    pve-ha-lrm: "pve-ha-lrm (start and stop of HA guests)"
    pmxcfs: "pmxcfs (/etc/pve)"
    corosync: "corosync (cluster membership)"
    "": "A service that the line does not name"
error: {lines: error}
criticality: low
severity_reason: "no service failure was detected at that time"
confidence: 0.85
per: node
merge: {within: 1h, by: [program]}
find:
  - as: error
    any:
      - {event: [service.daemon_error, corosync_fatal_exit], on: same}
      - {event: service.proxy_error, where: {file: ""}, on: same}
      - {event: pmxcfs_stopped, where: {rc: "-1"}, on: same}
  - as: known
    absence: {any: [{state: service.force_restarted, on: same, between: [error.start, error.end]}, {state: [service.down, service.blocked, service.stalled, task.failed], on: same, between: [error.start - 2m, error.end + 2m]}, {state: node.ended, where: {manner: [clean, unclean, unknown]}, on: same, between: [error.start - 1m, error.end + 2m]}, {event: pmxcfs_start_failed, where: {lock: pmxcfs}, on: same, between: [error.start - 15s, error.end]}, {event: [boot_started, service.daemon_already_running, service.proxy_certificate, backup.failed, backup.guest_failed], on: same, between: [error.start - 2m, error.end + 1m]}]}
    coverage: best_effort
diagnose:
  - text: "Check that the Proxmox VE services are running"
    on: "{node}"
    command: "systemctl status pvedaemon pveproxy pvestatd pvescheduler --no-pager"
avoid: []
fix: []
why: |
  A service usually keeps running after such an error, but the affected operation fails.
not_to_confuse:
  - "A service that exited, which is reported as a separate finding."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: pmxcfs gives up for a reason that no signature knows
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[7781]: [main] crit: odd obstacle
        Mar 14 02:13:07 alpha pmxcfs[7781]: [main] notice: exit proxmox configuration filesystem (-1)
    expect: {fires: {nodes: [alpha]}}
  - name: a second pmxcfs exits while the first holds the lock
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[7781]: [main] crit: unable to acquire pmxcfs lock: Resource temporarily unavailable
        Mar 14 02:13:07 alpha pmxcfs[7781]: [main] notice: exit proxmox configuration filesystem (-1)
    expect: {fires: false}
  - name: no room for another connection
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[1900]: failed to accept connection: Too many open files
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it starts
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[1900]: starting server
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
