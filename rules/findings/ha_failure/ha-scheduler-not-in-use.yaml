id: ha-scheduler-not-in-use
class: ha_failure
title: "HA used the basic scheduler instead of the {fallback.fields.mode} one"
summary: "HA[[ on {node}]] could not initialize the {fallback.fields.mode} scheduler: “{fallback.fields.reason}”. It placed guests by their number instead of their CPU and memory."
check: "Fallback of the HA scheduler"
component: ha
course: outage
intermittent: true
headline:
  subject: "HA[[ on {node}]]"
  says: "used the basic scheduler instead of the {fallback.fields.mode} one"
  since: "has used the basic scheduler instead of the {fallback.fields.mode} one"
  now: "uses the basic scheduler instead of the {fallback.fields.mode} one"
  detail: "{fallback.fields.reason}"
criticality: low
severity_reason: "HA still recovers guests, but it does not consider the load of the nodes"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: fallback, threshold: {event: ha_scheduler_fallback, on: same}, count: 3, in_excerpt: 1, within: 10m}
diagnose:
  - text: "Check that pvestatd, which publishes the usage data for the scheduler, is running"
    on: "each node"
    command: "systemctl status pvestatd --no-pager"
avoid: []
fix:
  - text: "Restart pvestatd on the node whose usage information is missing"
    aim: restore
    where: {reason: {contains: usage information}}
    while: lasting
prevent:
  - text: "Update pve-ha-manager and libpve-rs-perl on all nodes, or select another scheduler in the datacenter options"
    where: {reason: {contains: not available}}
why: |
  The static and dynamic schedulers need usage data from every online node. If any is missing, HA falls back to the basic
  scheduler, which counts guests and can overload a small node.
not_to_confuse:
  - "A single fallback just after a node has started, before pvestatd has published its data."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_crs
examples:
  - name: the data of one node stays missing
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: fallback to 'basic' scheduler mode, init for 'dynamic' failed - did not get dynamic node usage information for 'beta'
        Mar 14 02:13:17 alpha pve-ha-crm[1950]: fallback to 'basic' scheduler mode, init for 'dynamic' failed - did not get dynamic node usage information for 'beta'
        Mar 14 02:13:27 alpha pve-ha-crm[1950]: fallback to 'basic' scheduler mode, init for 'dynamic' failed - did not get dynamic node usage information for 'beta'
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one round falls back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: fallback to 'basic' scheduler mode, init for 'dynamic' failed - did not get dynamic node usage information for 'beta'
        Mar 14 03:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
