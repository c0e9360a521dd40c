id: guest-traffic-not-forwarded
class: network_failure
title: "{node} does not forward the traffic of bridge {cut.fields.bridge}"
summary: "{node} does not forward the IPv4 traffic of {guests} because {cut.fields.problem}."
phrases:
  cut.fields.problem:
    filter: "{cut.fields.owner} drops bridged traffic in chain {cut.fields.filter_chain}"
    routed_filter: "{cut.fields.owner} drops routed traffic in chain {cut.fields.filter_chain}"
    disabled: "IP forwarding (net.ipv4.ip_forward) is disabled"
    no_nat: "no NAT rule for {cut.fields.subnet} is active on {cut.fields.outbound}"
check: {name: "Forwarding and NAT for running guests", evaluates: forwarding}
course: fault
kind: state
headline:
  subject: "{guests}"
  says: "had no connection beyond {node}"
  since: "has had no connection beyond {node}"
  since_many: "have had no connection beyond {node}"
  now: "has no connection beyond {node}"
  now_many: "have no connection beyond {node}"
  because: "{cut.fields.problem}"
impact: {effect: unreachable, text: "Cut off behind bridge {cut.fields.bridge}"}
criticality: high
severity_reason: "running guests cannot reach the network"
confidence: 0.9
per: node
guests: "{cut.fields.sids}"
find:
  - {as: cut, state: node.not_forwarding, on: same}
diagnose:
  - text: "Check the packet filter of {node}"
    on: "{node}"
    command: "iptables-save"
prevent:
  - text: "Run Docker in a VM instead of on the node"
    where: {owner: Docker}
why: |
  With br_netfilter, even bridged traffic passes the FORWARD chain, whose policy Docker and ufw set to DROP.
  Guests on an internal bridge also need IP forwarding, and usually NAT.
not_to_confuse:
  - "An internal network that is not meant to reach anything else."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the policy drops bridged traffic
    base: forward-policy-drop
    expect: {fires: {nodes: [alpha]}}
  - name: bridged traffic is not filtered
    base: forward-policy-drop
    files:
      alpha/commands/forwarding.txt: |
        ### [alpha] query forwarding ###
        # began 2026-03-14T02:20:00+0000, limit 10 s
        ip_forward=1	bridge_filter=0
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
    expect: {fires: false}
  - name: nothing was collected
    base: three-nodes
    expect: {could_not_check: true}
