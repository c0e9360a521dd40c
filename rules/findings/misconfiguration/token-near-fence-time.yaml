id: token-near-fence-time
class: misconfiguration
title: "The corosync timeouts are too long for HA fencing"
summary: "With {risk.fields.nodes} nodes, corosync needs about {risk.fields.seconds} s to form a new membership after it loses a node (token {risk.fields.runtime} ms, plus consensus {risk.fields.consensus} ms). The HA watchdog expires after 60 s.[[ At collection, corosync used a token timeout of {running.fields.token} ms and a consensus timeout of {running.fields.consensus} ms.]]"
check: "Upper limit of the corosync token timeout"
predicts: slow_membership
component: cluster
course: fault
headline:
  subject: "Corosync"
  says: "needed about {risk.fields.seconds} s to handle a node failure"
  since: "has needed about {risk.fields.seconds} s to handle a node failure"
  now: "needs about {risk.fields.seconds} s to handle a node failure"
  consequence: "With HA active, the loss of one node can cause healthy nodes to be fenced."
criticality: medium
severity_reason: "the loss of one node can cause healthy HA nodes to be fenced"
confidence: 0.85
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.token, where: {what: long}, on: same}
  - {as: running, snapshot: corosync_runtime, where: {token: {above: 0}, consensus: {above: 0}}, rows: {setting: [token, consensus]}, on: same, pick: last, optional: true}
diagnose:
  - text: "Check the effective corosync token timeout"
    on: "any node"
    command: "corosync-cmapctl | grep -E 'runtime.config.totem.(token|consensus)'"
    where: {running.fields.token: ""}
    expect: "the sum of `token` and `consensus` is well below 45000 ms."
avoid: []
fix: []
prevent:
  - text: "Remove `token` from /etc/pve/corosync.conf to restore the default of 3000 ms, and increase `config_version` by one"
    where: {too_high: {has: token}}
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
  - text: "Lower the token coefficient from {risk.fields.coefficient} ms per node with `token_coefficient: 125` in the `totem` section of /etc/pve/corosync.conf, and increase `config_version` by one"
    where: {too_high: {has: token_coefficient}}
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
  - text: "Remove `consensus` from /etc/pve/corosync.conf so that corosync derives it from the token timeout, and increase `config_version` by one"
    where: {too_high: {has: consensus}}
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
why: |
  No node can renew its HA lock while corosync forms a new membership. If this takes nearly as long as the watchdog
  timeout, the loss of one node can reset healthy nodes.
not_to_confuse:
  - "Clusters with a token coefficient of 125 ms."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: a token of twenty-five seconds
    files:
      alpha/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 3
          version: 2
          token: 25000
        }
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 192.0.2.11
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
          }
        }
        quorum {
          provider: corosync_votequorum
        }
    expect: {fires: true}
  - name: the default
    base: corosync-of-three-nodes
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
