id: corosync-setup-failed
class: service_failure
check: "Corosync links and components that could not be set up"
component: cluster
title: "Corosync[[ on {node}]] could not set up a link or component"
summary: "Corosync[[ on {node}]] could not set up a link or component[[ at {error.start}]]: “{error.quote}”."
headline:
  subject: "Corosync[[ on {node}]]"
  says: "could not set up a link or component"
  detail: "{error.quote}"
  reason: "corosync[[ on {elsewhere}]] could not set up a link or component"
course: event
criticality: medium
severity_reason: "corosync may not start, or may run without one of its links"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: error, event: [corosync_setup_failed, corosync_link_setup_failed], on: same}
diagnose:
  - text: "Check the corosync links and the first error in the corosync log"
    on: "{node}"
    command: "corosync-cfgtool -n; journalctl -u corosync -n 100 --no-pager"
avoid:
  - text: "Do not restart corosync on several nodes at once while HA is active"
fix: []
why: |
  Corosync exits if it cannot initialize its transport or encryption. If only one link cannot be set up, it may
  continue without that link.
not_to_confuse:
  - "A link that was set up and went down later."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: the port is in use
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] udp: Unable to bind listener socket: Address already in use
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a link is set up
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Configured link number 0: local addr: 192.0.2.11, port=5405
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pveproxy[1532]: worker 2210 started
    expect: {could_not_check: true}
