id: outage-of-web-access
split_from: [daemon-reports-error]
class: service_failure
title: "The web interface on {node} was likely unreachable"
summary: "No request reached the web interface or the API on {node}[[ from {outage.start}]][[ until {outage.end}]]. Several clients poll them regularly, and all of them stopped and resumed together."
check: {name: "Other outages of the web interface", fallback: true}
impact: {interrupts: cluster}
course: outage
headline:
  subject: "The web interface[[ on {node}]]"
  says: "was likely unreachable"
  since: "has likely been unreachable"
  now: "is likely unreachable"
  recovered: "received requests again"
  because: "[[{kill.fields.program} hung]]"
  lead: "All clients that poll the API stopped and resumed together."
criticality: medium
severity_reason: "the node could not be managed through the web interface or the API"
confidence: 0.9
breaks: "{capability}"
find:
  - {as: outage, state: outage.service, where: {aspect: web, effect: unreachable}}
  - {as: kill, event: service.daemon_error, where: {program: pveproxy, signal: KILL}, on: same, between: [outage.end - 30s, outage.end], optional: true}
diagnose:
  - text: "Check what was done to pveproxy and the firewall[[ of {node}]] at the start of the outage"
    on: "{node}"
    command: "journalctl -u pveproxy -u pve-firewall --since {outage.start} --no-pager | head -n 100"
  - text: "Check the logs of the clients for the error that they got"
    expect: "a timeout points to the network or a firewall, and a TLS error to the certificate of {node}."
why: |
  pveproxy logs a request only if the connection and the TLS handshake succeed. A firewall rule, a broken route or a bad
  certificate therefore leaves nothing but a gap in the access log.
not_to_confuse:
  - "The clients can also have lost a network path that they share, such as a VPN."
references:
  - https://pve.proxmox.com/pve-docs/pveproxy.8.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: two clients miss their turns
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:40:00 alpha rsyslogd[410]: rsyslogd was HUPed
    files:
      alpha/commands/web-pauses.txt: "### [alpha] query web_pauses ###\n# began 2026-03-14T02:40:00+0000, limit 15 s\ntime=1773454380\tlast=1773454680\tclients=2\tperiod_s=15\tnetwork=10.9.0.0/24\n# ended 2026-03-14T02:40:00+0000, ok, exit 0\n"
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the log does not show that the node was running
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:40:00 alpha rsyslogd[410]: rsyslogd was HUPed
    files:
      alpha/commands/web-pauses.txt: "### [alpha] query web_pauses ###\n# began 2026-03-14T02:40:00+0000, limit 15 s\ntime=1773454380\tlast=1773454680\tclients=2\tperiod_s=15\tnetwork=10.9.0.0/24\n# ended 2026-03-14T02:40:00+0000, ok, exit 0\n"
    expect: {fires: false}
