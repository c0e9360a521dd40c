id: web-clients-blocked
class: service_failure
title: "{node} blocks access to its web interface[[ from {block.fields.expected}]]"
summary: "The web interface[[ on {node}]] is blocked because {block.fields.problem}.[[ Its last users came from {block.fields.users}.]][[ The last change was at {block.start}.]]"
phrases:
  block.fields.problem:
    policy: "the firewall admits[[ {block.fields.actual} but]] not that network"
    rule: "the firewall rule in line {block.fields.number} of {block.fields.file} rejects the connections"
    blacklist: "the IP set `blacklist` of the firewall includes that network"
    access_list: "{block.fields.file} denies that network"
    listen: "pveproxy listens only on {block.fields.actual} (LISTEN_IP in {block.fields.file})"
    filter: "{block.fields.owner} drops the connections in[[ rule {block.fields.number} of]] chain {block.fields.filter_chain}"
    replies: "{block.fields.owner} drops the replies in[[ rule {block.fields.number} of]] chain {block.fields.filter_chain}"
    loopback: "{block.fields.owner} drops the local connections to pvedaemon in chain {block.fields.filter_chain}"
    front: "the reverse proxy {block.fields.actual} has failed"
    banned: "fail2ban has banned that address"
    prefix: "the prefix length {block.fields.actual} of {block.fields.iface} excludes its neighbors"
    new_lease: "DHCP gave {block.fields.iface} the new address {block.fields.actual}"
    new_address: "the address of {block.fields.iface} was changed to {block.fields.actual}"
check: {name: "Firewall rules and access lists for the users of the web interface", evaluates: web_access}
course: fault
kind: state
headline:
  subject: "The web interface[[ on {node}]]"
  says: "became unreachable[[ from {block.fields.expected}]][[ at {block.fields.former}]]"
  since: "has been unreachable[[ from {block.fields.expected}]][[ at {block.fields.former}]]"
  now: "is unreachable[[ from {block.fields.expected}]][[ at {block.fields.former}]]"
  because: "{block.fields.problem}"
  consequence: "[[{block.fields.also} is blocked too.]]"
  lead: "[[The last requests to the web interface came from {block.fields.users}.]]"
impact: {interrupts: cluster, harm: none}
criticality: medium
severity_reason: "the people who last managed the node can no longer reach it"
confidence: 0.9
confidence_when:
  - {add: -0.3, because: "the router may pass the replies on", when: {state: node.shut_off, where: {problem: prefix}, on: same}}
per: node
find:
  - {as: block, state: node.shut_off, on: same}
diagnose:
  - text: "Review the access rules from the console"
    on: "{node}"
    command: "cat {block.fields.file}"
why: |
  An enabled firewall admits the web interface and SSH only from the node's own subnet and from the IP set `management`,
  unless a rule allows more. Connections that are already open keep working, so the lockout shows only later.
not_to_confuse:
  - "A network that was shut out intentionally by somebody who still has access."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html
examples:
  - name: the access list denies the last clients
    base: denied-web-clients
    expect: {fires: {nodes: [alpha]}}
  - name: the access list has the last clients
    base: denied-web-clients
    files:
      alpha/etc/default/pveproxy: |
        ALLOW_FROM="10.9.0.20"
        DENY_FROM="all"
        POLICY="allow"
    expect: {fires: false}
  - name: the clients are unknown
    base: three-nodes
    expect: {could_not_check: true}
