id: daemon-hung
split_from: [daemon-crashed, daemon-reports-error, outage-of-service]
class: service_failure
title: "{hang.fields.name}[[ on {node}]] hung"
summary: "{hang.fields.name}[[ on {node}]] hung[[ from {hang.start}]][[ until {hang.end}]]. It did not respond to the request to stop, and had to be killed."
check: "Daemons that hung until they were killed"
course: outage
headline:
  subject: "{hang.fields.name}[[ on {node}]]"
  says: "hung"
  since: "has been hanging"
  now: "hangs"
  recovered: "was working again"
  consequence: "{hang.fields.unit}"
  lead: "It did not respond to the request to stop, and had to be killed."
  question: "Why {hang.fields.name} hung."
phrases:
  hang.fields.unit:
    pvedaemon: "While it hangs, logins and tasks in the web interface time out."
    pveproxy: "While it hangs, the web interface and the API are unavailable."
    pvestatd: "While it hangs, the web interface shows no status for the node."
    pve-cluster: "The node could not be managed, including in the web interface."
    pvescheduler: "Scheduled backups and replication could not start."
    qmeventd: "Shutdowns and reboots of VMs could not complete."
    pve-ha-crm: "The node could not act as the HA manager."
    pve-ha-lrm: "HA could not start, stop or migrate guests on the node."
criticality: medium
severity_reason: "a part of the management of the node was unavailable"
confidence: 0.9
per: node
breaks: "work:{unit}@{node}"
find:
  - {as: hang, state: service.stalled, on: same}
diagnose:
  - text: "If {hang.fields.name} stops responding, check what its processes are waiting for before you restart it"
    on: "{node}"
    command: "ps -eo pid,stat,wchan:32,args"
    expect: "state `D` points to a storage or to /etc/pve, and state `T` to a signal that stopped the process."
avoid: []
fix: []
why: |
  A daemon that hangs logs nothing, and systemd still lists it as active. Running guests do not depend on it.
not_to_confuse:
  - "A daemon that worked until it was stopped, and was only slow to exit."
references:
  - https://pve.proxmox.com/pve-docs/pve-admin-guide.html#_important_service_daemons
examples:
  - name: requests timed out before the kill
    lines:
      alpha: |
        Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:00:01 alpha systemd[1]: Started x.service.
        Mar 14 01:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:30:15 alpha pvedaemon[2026]: server still running - send KILL
        Mar 14 01:30:18 alpha systemd[1]: Started pvedaemon.service - PVE API Daemon.
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
    files:
      alpha/var/log/pveproxy/access.log: |
        192.0.2.40 - root@pam [14/03/2026:01:20:07 +0000] "GET /api2/json/nodes/alpha/syslog HTTP/1.1" 596 -
        192.0.2.40 - root@pam [14/03/2026:01:25:07 +0000] "GET /api2/json/nodes/alpha/syslog HTTP/1.1" 596 -
    expect: {fires: {nodes: [alpha]}}
  - name: only the stop was slow
    lines:
      alpha: |
        Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:00:01 alpha systemd[1]: Started x.service.
        Mar 14 01:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:30:15 alpha pvedaemon[2026]: server still running - send KILL
        Mar 14 01:30:18 alpha systemd[1]: Started pvedaemon.service - PVE API Daemon.
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
