id: reload-failed
class: service_failure
title: "A control command of {error.fields.unit}[[ on {node}]] failed"
summary: "The reload, start or stop command of {error.fields.unit}[[ on {node}]] failed[[ at {error.start}]] (status {error.fields.status}). The service itself may still be running."
check: "Failed reload, start and stop commands of running core services"
course: event
headline:
  subject: "{error.fields.unit}[[ on {node}]]"
  says: "failed to reload, start or stop"
criticality: low
severity_reason: "no failure of the service itself was detected"
confidence: 0.8
per: node
merge: 2m
find:
  - as: error
    event: service.exited
    where: {which: [Control, control], code: [exited, dumped], status: {not: "0"}, unit: [pveproxy.service, pvedaemon.service, spiceproxy.service, pvestatd.service, pvescheduler.service, pve-firewall.service, pve-ha-lrm.service, pve-ha-crm.service, pve-cluster.service, pve-guests.service, networking.service, chrony.service]}
    on: same
  - as: alive
    absence: {state: service.down, on: same, between: [error.start - 10s, error.end + 1m]}
    coverage: best_effort
  # Another reload fails too until these are repaired, which ends with a start.
  - {as: modules, state: modules.broken, on: same, between: [error.start - 5s, error.end], optional: true}
diagnose:
  - text: "Check the journal of {error.fields.unit} for the output of the failed command"
    on: "{node}"
    command: "journalctl -u {error.fields.unit}[[ --until {error.end}]] -r -n 50 | tac"
avoid: []
fix:
  - text: "Reload {error.fields.unit} again, unless it has been reloaded or restarted since"
    aim: restore
    on: "{node}"
    command: "systemctl reload {error.fields.unit}"
    while: same_boot
    where: {modules.fields.program: "", unit: [pveproxy.service, pvedaemon.service, spiceproxy.service, pvestatd.service, pvescheduler.service, pve-firewall.service]}
  - text: "Fix the error or failed dependency in the journal of the network service, then run `ifreload -a` from the console, because your connection may drop"
    aim: restore
    where: {unit: networking.service}
  - text: "Check which guests did not start, and start them manually"
    aim: restore
    where: {unit: pve-guests.service}
why: |
  A service that fails to reload keeps running with its previous settings and certificates.
not_to_confuse:
  - "The exit of the main process, which stops the service."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: the reload of the proxy
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: pveproxy.service: Control process exited, code=exited, status=255/EXCEPTION
        Mar 14 02:13:07 alpha systemd[1]: Reload failed for pveproxy.service - PVE API Proxy Server.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it succeeds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: Reloaded pveproxy.service - PVE API Proxy Server.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
