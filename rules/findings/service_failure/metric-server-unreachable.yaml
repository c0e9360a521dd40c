id: metric-server-unreachable
class: service_failure
split_from: [pvestatd-degraded]
title: "pvestatd[[ on {node}]] could not connect to its metric server {error.fields.metric_server}"
summary: "pvestatd[[ on {node}]] could not connect to the external metric server {error.fields.metric_server}: “{error.fields.reason}”. This does not stop guests, but their graphs may have gaps."
check: "Connections to external metric servers"
impact: {harm: none}
course: outage
intermittent: true
headline:
  subject: "pvestatd[[ on {node}]]"
  says: "could not connect to its metric server {error.fields.metric_server}"
  since: "has been unable to connect to its metric server {error.fields.metric_server}"
  now: "cannot connect to its metric server {error.fields.metric_server}"
  detail: "{error.fields.reason}"
  lead: "The graphs of the guests may have gaps for that time."
criticality: low
severity_reason: "only monitoring is affected"
confidence: 0.95
per: node
merge: 10m
find:
  - as: error
    threshold: {event: service.status_error, where: {metric_server: {not: ""}}, on: same}
    count: 2
    within: 10m
diagnose: []
avoid: []
fix:
  - text: "Restore the metric server {error.fields.metric_server} or the network path to it, or correct or disable it under Datacenter > Metric Server"
    aim: restore
    while: lasting
why: |
  pvestatd connects to Graphite and InfluxDB before it stores the metrics of guests, and abandons that update on an error.
not_to_confuse:
  - "A storage or guest failure. The message can begin with `storage status update error` or `qemu status update error`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#external_metric_server
examples:
  - name: Graphite refuses the connection
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: node status update error: couldn't create carbon socket [192.0.2.92]:2003 - Connection refused
        Mar 14 02:13:07 alpha pvestatd[1820]: qemu status update error: couldn't create carbon socket [192.0.2.92]:2003 - Connection refused
        Mar 14 02:13:17 alpha pvestatd[1820]: node status update error: couldn't create carbon socket [192.0.2.92]:2003 - Connection refused
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the name of an InfluxDB server does not resolve
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: lxc status update error: couldn't create influxdb socket [stats.example.net]:8089 - Name or service not known
        Mar 14 02:13:17 alpha pvestatd[1820]: lxc status update error: couldn't create influxdb socket [stats.example.net]:8089 - Name or service not known
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another part of the update fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: storage status update error: got timeout
        Mar 14 02:13:17 alpha pvestatd[1820]: storage status update error: got timeout
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
