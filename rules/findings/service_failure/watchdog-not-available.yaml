id: watchdog-not-available
class: service_failure
title: "HA[[ on {node}]] could not use its watchdog"
summary: "HA[[ on {node}]] could not use its watchdog[[ at {open.start}]]: “{open.quote}”. Without the watchdog, HA cannot start guests on the node."
check: "Errors when HA opens its watchdog"
impact: {interrupts: ha}
component: ha
course: fault
headline:
  subject: "HA[[ on {node}]]"
  says: "could not use its watchdog"
  since: "has been unable to use its watchdog"
  now: "cannot use its watchdog"
  because: "[[{open.fields.error}]]"
  consequence: "HA cannot start guests on a node without a watchdog."
  reason: "HA[[ on {elsewhere}]] could not use the watchdog"
  weight: 20
phrases:
  open.fields.error:
    Device or resource busy: the device was busy (held by another process)
    No such file or directory: the device was missing
    Invalid argument: the driver rejected the request
criticality: high
severity_reason: "HA cannot run guests on a node without a watchdog"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: open, event: [watchdog_open_failed, ha_daemon_failed], where: {message: {contains: watchdog}}, on: same}
diagnose:
  - text: "Check which process holds the watchdog device and which watchdog drivers are loaded"
    on: "{node}"
    command: "find /proc/[0-9]*/fd -lname '*watchdog*' 2>/dev/null; lsmod | grep -E 'wdt|dog'"
    expect: "the PID after `/proc/` belongs to `watchdog-mux`. A vendor agent, the `watchdog` package or systemd's RuntimeWatchdogSec can occupy the device instead."
avoid: []
fix:
  - text: "Stop and disable any other service that holds the watchdog device, then start watchdog-mux and the HA services"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    on: "{node}"
    command: "systemctl start watchdog-mux && systemctl start pve-ha-crm pve-ha-lrm"
    while: lasting
why: |
  HA runs guests only on nodes that can fence themselves. Only one process can hold the watchdog device, and the HA
  services exit if watchdog-mux cannot open it.
not_to_confuse:
  - "An expired watchdog, which resets the node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: a vendor's agent holds the device
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha watchdog-mux[903]: watchdog open: Device or resource busy
        Mar 14 02:15:31 alpha pve-ha-lrm[2094]: ERROR: unable to open watchdog socket - No such file or directory
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it works
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha watchdog-mux[903]: Watchdog driver 'Software Watchdog', version 0
        Mar 14 02:15:31 alpha pve-ha-lrm[2094]: watchdog active
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
