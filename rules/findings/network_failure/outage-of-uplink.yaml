id: outage-of-uplink
class: network_failure
title: "{node} was cut off from the network"
summary: "{node} could not reach the network[[ from {outage.start}]][[ until {outage.end}]]. {outage.fields.basis}"
check: {name: "Other outages of uplinks", fallback: true}
course: outage
headline:
  says: "lost its network connection"
  many: "lost their network connections"
  since: "has had no network connection"
  since_many: "have had no network connection"
  now: "has no network connection"
  now_many: "have no network connection"
  recovered: "had a network connection again"
  lead: "[[{outage.fields.unknown_guests}]]"
  reason: "the node[[ {elsewhere}]] lost its network connection"
criticality: high
severity_reason: "neither the node nor its guests could be reached"
confidence: 0.9
breaks: "{capability}"
find:
  - {as: outage, state: outage.uplink}
phrases:
  outage.fields.unknown_guests: {"yes": "The guests on that network may have been cut off too."}
  outage.fields.basis: {inferred: "It lost contact with all of its peers on one interface at the same time.", logged: "Its network was being restarted."}
guests: "{outage.fields.guests}"
impact: {effect: unreachable, text: "Unreachable, because the uplink of its node failed"}
diagnose:
  - text: "Check the link state and the error counters of the NICs on {node}"
    on: "{node}"
    command: "ip -s -s link"
    expect: "the uplink is `UP`, and its carrier counter has not changed since the boot. Otherwise, check its cable and switch."
  - text: "Check the log and the uptime of the switch to which {node} is connected"
why: |
  Cluster nodes, storage servers and the QDevice do not fail together. If a node loses all of them at once, the fault is
  in its own NIC, its cable or the switch.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: both peers and the NAS vanish together
    base: guest-on-nas-behind-one-uplink
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:17 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:14:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:15:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:16:02 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:16:07 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:16:07 alpha corosync[1532]:   [KNET  ] rx: host: 3 link: 0 is up
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one peer still answers
    base: guest-on-nas-behind-one-uplink
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:17 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:14:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:15:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:16:02 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:16:07 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
