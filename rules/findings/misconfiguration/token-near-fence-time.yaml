id: token-near-fence-time
class: misconfiguration
title: "The corosync token timeout is too long for HA fencing"
summary: "With {bomb.fields.nodes} nodes, corosync needs about {bomb.fields.seconds} s to form a new membership after it loses a node (token {bomb.fields.runtime} ms, plus consensus). The HA watchdog expires after 60 s."
check: "Upper limit of the corosync token timeout"
component: cluster
course: fault
headline:
  subject: "Corosync"
  says: "needed about {bomb.fields.seconds} s to handle a node failure"
  since: "has needed about {bomb.fields.seconds} s to handle a node failure"
  now: "needs about {bomb.fields.seconds} s to handle a node failure"
  consequence: "With HA active, the loss of one node can cause healthy nodes to be fenced."
criticality: medium
severity_reason: "the loss of one node can cause healthy HA nodes to be fenced"
confidence: 0.85
per: node
merge: {within: 0s, on: any}
find:
  - {as: bomb, state: config.token, where: {what: long}, on: same}
look:
  - text: "See the time after which corosync calls a node lost"
    on: "any node"
    command: "corosync-cmapctl | grep -E 'runtime.config.totem.(token|consensus)'"
    expect: "`token` and `consensus` in milliseconds: together well below 50000."
hold: []
press: []
later:
  - text: "Remove `token` from /etc/pve/corosync.conf, or lower the token to 10000 at most, and raise `config_version` by one"
    caution: "Edit a copy, compare it with the old file, then move it over: a typo stops corosync on all nodes."
why: |
  While the membership forms anew nobody can renew the HA lock. If that takes about as long as the watchdog waits, the loss of one node
  resets healthy ones.
not_to_confuse:
  - "Clusters with a coefficient of 125 ms."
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
