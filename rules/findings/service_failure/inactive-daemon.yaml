id: inactive-daemon
split_from: [daemon-crashed, outage-of-service, outage-of-web-access, pmxcfs-without-corosync]
class: service_failure
title: "{stop.fields.unit}[[ on {node}]] was {stop.fields.how}"
summary: "{stop.fields.unit}[[ on {node}]] was {stop.fields.how}[[ at {stop.start}]]. {stop.fields.closed_by}"
check: {name: "Daemons that were stopped or not started", fallback: true}
course: outage
headline:
  subject: "{named.fields.unit}[[ on {node}]]"
  says: "was {stop.fields.how}"
  since: "has been[[ {request.fields.how}]][[ {boot.fields.how}]]"
  now: "is not running"
  recovered: "was started"
  because: "[[the boot of {boot.node} had not started it]]"
  reason: "{stop.fields.unit}[[ on {elsewhere}]] was {stop.fields.how}"
phrases:
  named.fields.unit: {pveproxy: "The web interface (pveproxy)"}
  stop.fields.how: {not_started: down}
  boot.fields.how: {not_started: down}
  stop.fields.closed_by:
    started: "It was started[[ at {stop.end}]]."
    again: "An attempt to start it failed[[ at {stop.end}]]."
    boot_end: "No start was detected before the end of that boot."
    "": "No later start was detected."
    "*": "The result of its start is not in the logs."
criticality: low
severity_reason: "the daemon had not failed, and running guests do not need it"
criticality_when:
  - {to: high, because: "a node has no quorum without corosync", when: {state: service.inactive, where: {unit: corosync}, on: same, between: [stop.start, stop.start]}}
  - {to: info, because: "nothing on the node used the daemon", when: {state: service.inactive, where: {unit: "{stop.fields.unit}", idle: "yes"}, on: same, between: [stop.start, stop.start]}}
  - {to: info, because: "this daemon is commonly stopped for maintenance", when: {state: service.inactive, where: {unit: "{stop.fields.unit}", maintenance: "yes"}, on: same, between: [stop.start, stop.start]}}
  - {to: medium, because: "a Proxmox VE service is not running", when: {state: service.inactive, where: {unit: "{stop.fields.unit}", closed_by: ""}, on: same, between: [stop.start, stop.start]}}
confidence: 0.95
per: node
breaks: "service:{unit}@{node}"
find:
  - {as: stop, state: service.inactive, on: same}
  # The collected state also shows why a unit does not run.
  - as: unlisted
    absence:
      any:
        - {state: node.services_blocked, where: {units: {has: "{stop.fields.unit}"}}, on: same, between: [stop.start, stop.start + 5s]}
        - {state: node.unfit_to_join, on: same, between: [stop.start, stop.start]}
    coverage: best_effort
  - {as: request, state: service.inactive, where: {unit: "{stop.fields.unit}", how: stopped}, on: same, between: [stop.start, stop.start], optional: true}
  - {as: boot, state: service.inactive, where: {unit: "{stop.fields.unit}", how: not_started}, on: same, between: [stop.start, stop.start], optional: true}
  - {as: named, state: service.inactive, where: {unit: "{stop.fields.unit}"}, on: same, between: [stop.start, stop.start]}
diagnose:
  - text: "Check who or what stopped {stop.fields.unit} on {node}"
    on: "{node}"
    command: "journalctl --until {stop.start} -r -n 100 | tac"
    expect: "a login, a `sudo` command or a scheduled job shortly before the stop."
    where: {how: stopped}
avoid: []
fix: []
prevent:
  - text: "Check that {stop.fields.unit} is enabled on {node}, so that the next boot starts it"
    on: "{node}"
    command: "systemctl is-enabled {stop.fields.unit}"
    where: {how: not_started}
why: |
  systemd does not restart a daemon that was stopped on request, and a boot does not start one that is disabled or masked.
not_to_confuse:
  - "A restart, in which the start follows at once, even if the stop or the start is slow."
references:
  - https://pve.proxmox.com/pve-docs/pve-admin-guide.html#_important_service_daemons
examples:
  - name: stopped, and started a minute later
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:10:00 alpha systemd[1]: Stopping pveproxy.service - PVE API Proxy Server...
        Mar 14 02:10:01 alpha pveproxy[1520]: server stopped
        Mar 14 02:10:02 alpha systemd[1]: Stopped pveproxy.service - PVE API Proxy Server.
        Mar 14 02:11:00 alpha systemd[1]: Starting pveproxy.service - PVE API Proxy Server...
        Mar 14 02:11:03 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: a restart that takes as long
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:10:00 alpha systemd[1]: Stopping pveproxy.service - PVE API Proxy Server...
        Mar 14 02:10:01 alpha pveproxy[1520]: server stopped
        Mar 14 02:10:02 alpha systemd[1]: Stopped pveproxy.service - PVE API Proxy Server.
        Mar 14 02:10:02 alpha systemd[1]: Starting pveproxy.service - PVE API Proxy Server...
        Mar 14 02:11:03 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
