id: large-packets-lost
class: network_failure
check: "Path MTU drops below 1000 bytes on corosync links"
component: cluster
title: "The path MTU between {node} and another node dropped"
summary: "Corosync[[ on {node}]] lowered the path MTU of link {small.fields.link} to node ID {small.fields.node} from {small.fields.old} to {small.fields.new} bytes[[ at {small.start}]].[[ At collection, the lowest corosync MTU on {links.node} was {links.fields.mtu} bytes ({links.fields.mtu_link}).]]"
headline:
  subject: "The path MTU of a corosync link[[ on {node}]]"
  says: "dropped to {small.fields.new} bytes"
  reason: "the path MTU[[ on {elsewhere}]] dropped to {small.fields.new} bytes"
criticality: low
severity_reason: "corosync keeps working with smaller packets, but other traffic on that path may stall"
confidence: 0.8
course: event
per: node
merge: 1h
find:
  - {as: small, event: knet_pmtud_link_change, where: {new: {below: 1000}, old: {above: 1000}}, on: same}
  - as: back
    absence: {any: [{event: knet_pmtud_link_change, where: {new: {above: 1000}}, on: same, between: [small.start + 1s, small.end + 10m]}, {event: [knet_link_down, corosync_started, corosync_stopping], on: same, between: [small.start - 2m, small.end + 2m]}, {state: node.network_trouble, on: any, between: [small.start - 2m, small.end + 10m]}]}
    coverage: best_effort
  - {as: links, snapshot: link_statistics, rows: {measure: mtu}, on: same, pick: last, optional: true}
diagnose:
  - text: "Compare the MTU of each corosync link with the MTU of its interface"
    on: "{node}"
    command: "corosync-cmapctl -m stats | grep -i mtu; ip link"
    where: {links.fields.mtu: ""}
avoid: []
fix:
  - text: "Set the same MTU on all NICs, bridges and switch ports that the corosync link uses"
    aim: restore
why: |
  Corosync adapts to a smaller path MTU. Storage and migration traffic on the same network can stall if its large
  packets are dropped.
not_to_confuse:
  - "The small initial MTU of a link that has just come up."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: and it stays so
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: PMTUD link change for host: 3 link: 0 from 1397 to 469
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a link begins
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: PMTUD link change for host: 3 link: 0 from 469 to 1397
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
