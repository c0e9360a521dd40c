id: outage-of-guest-execution
class: service_failure
title: "{guests} {outage.fields.effect}"
summary: "{guests} {outage.fields.effect}[[ on {node}]][[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other pauses and hangs of guests", fallback: true}
course: outage
headline:
  subject: "{guests}"
  says: "{outage.fields.effect}"
  since: "has been paused or hung"
  now: "is paused or hung"
  nodes_after: "on"
  recovered: "was running again"
criticality: medium
severity_reason: "a running guest did no work"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.guest, where: {aspect: unpaused}}
phrases:
  outage.fields.effect: {paused: "stayed paused", hung: "did not respond"}
guests: "{outage.fields.guests}"
impact: {effect: hung, text: "Paused or not responding"}
diagnose:
  - text: "Read the journal of {node} from the start of the outage"
    on: "{node}"
    command: "journalctl --since {outage.start} --no-pager | head -n 100"
why: |
  A guest that is paused or hangs is still listed as running.
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: a VM does not respond for over a minute
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:10 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:13:20 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:13:30 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:13:40 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:13:50 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:14:00 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:14:10 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:14:20 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:14:30 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a single request times out
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:10 alpha pvestatd[1820]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
