id: metrics-not-sent
class: service_failure
title: "pvestatd[[ on {node}]] could not send metrics to the server {error.fields.exporter}"
summary: "pvestatd[[ on {node}]] could not send metrics to the external metric server {error.fields.exporter}: “{error.fields.reason}”. That server lacks the data of this period. Guests are not affected."
check: "Export to external metric servers"
impact: {harm: none}
course: outage
intermittent: true
headline:
  subject: "pvestatd[[ on {node}]]"
  says: "could not send metrics to the server {error.fields.exporter}"
  since: "has been unable to send metrics to the server {error.fields.exporter}"
  now: "cannot send metrics to the server {error.fields.exporter}"
  detail: "{error.fields.reason}"
criticality: low
severity_reason: "only the external monitoring is affected"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: error, threshold: {event: service.metrics_not_sent, on: same}, count: 3, in_excerpt: 1, within: 10m}
diagnose: []
avoid: []
fix:
  - text: "Restore the metric server {error.fields.exporter} or the network path to it, or correct or disable it under Datacenter > Metric Server"
    aim: restore
    while: lasting
why: |
  pvestatd sends metrics every ten seconds. A server that does not respond can also delay its status updates, so that
  nodes and guests appear with a question mark in the web interface.
not_to_confuse:
  - "A storage or guest failure. The message can begin with `storage status update error` or `qemu status update error`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#external_metric_server
examples:
  - name: the server does not respond
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: connection for plugin 'graphs' failed: Connection timed out
        Mar 14 02:13:17 alpha pvestatd[1820]: connection for plugin 'graphs' failed: Connection timed out
        Mar 14 02:13:27 alpha pvestatd[1820]: connection for plugin 'graphs' failed: Connection timed out
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one sample is lost
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha pvestatd[1820]: connection for plugin 'graphs' failed: Connection timed out
        Mar 14 03:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
