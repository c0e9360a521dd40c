id: powered-off
split_from: [node-cut-off, one-end-unknown]
class: node_lost
check: "Nodes that their BMC shows as powered off"
component: cluster
title: "{node} dropped out of the cluster and is powered off"
summary: "{node} dropped out of the cluster without a leave message[[ at {power.start}]] and did not return. Its BMC shows that it is powered off, but not since when."
headline:
  says: "dropped out of the cluster"
  lead: "The BMC shows that the node is powered off."
  since: "is powered off and has been out of the cluster"
  since_many: "are powered off and have been out of the cluster"
  now: "is powered off"
  now_many: "are powered off"
  reason: "the node[[ {elsewhere}]] went down"
criticality: high
severity_reason: "no guest can run on a node that is powered off"
confidence: 0.9
course: outage
per: node
find:
  - {as: power, state: node.powered_off, on: same}
start: power.start
end: power.end
causes:
  - {name: power-loss, cause: power_loss, prior: 0.0, asks_for: bmc_log, decided_by: "the node's BMC event log"}
  - {name: unknown, cause: unknown, prior: 0.7, asks_for: bmc_log, decided_by: "the node's BMC event log"}
diagnose:
  - text: "Check the BMC event log of {node} for the reason that it powered off"
    on: "the BMC of {node}"
    expect: "an entry about a power supply, the temperature or the power button at the time of the loss."
avoid: []
fix: []
why: |
  A node that loses power cannot notify its peers. They log lost links and a token timeout, as they do after a network
  failure.
not_to_confuse:
  - "A planned shutdown, in which corosync sends a leave message."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: the only peer is off
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Members[1]: 2
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files:
      alpha/power.txt: |
        Chassis Power is off
      beta/etc/pve/corosync.conf: |
        nodelist {
          node {
            name: alpha
            nodeid: 1
          }
          node {
            name: beta
            nodeid: 2
          }
        }
        totem {
          cluster_name: lab
        }
    expect: {fires: {nodes: [alpha]}}
  - name: the peer has power
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Members[1]: 2
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files:
      alpha/power.txt: |
        Chassis Power is on
      beta/etc/pve/corosync.conf: |
        nodelist {
          node {
            name: alpha
            nodeid: 1
          }
          node {
            name: beta
            nodeid: 2
          }
        }
        totem {
          cluster_name: lab
        }
    expect: {fires: false}
  - name: nothing of corosync
    lines:
      beta: |
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
