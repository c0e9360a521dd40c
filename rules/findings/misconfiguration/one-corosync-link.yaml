id: one-corosync-link
class: misconfiguration
title: "Corosync has only one link"
summary: "corosync.conf defines only one link, so cluster communication has no fallback if that network fails."
check: "Redundancy of corosync links"
predicts: link_loss
component: cluster
course: fault
headline:  # A common design choice has no verb forms, so it does not lead the report of a healthy cluster.
  consequence: "A single network failure can cost a node its quorum."
criticality: medium
severity_reason: "a single network failure can cost a node its quorum"
confidence: 0.95
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.links, where: {what: one_link}, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Add a redundant corosync link on a separate NIC and switch"
    goal: "redundant link"
    caution: "Set `ring1_addr` for every node in a copy of /etc/pve/corosync.conf and increment `config_version`. Check the copy before you move it into place, because a typo can stop corosync on all nodes."
why: |
  With one link, a single network fault can cost a node its quorum and, with HA, cause it to be fenced. With a second
  link, corosync fails over within the token timeout.
not_to_confuse:
  - "One link on a bond, which protects against a cable or NIC failure but not against congestion or the failure of a shared switch."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_redundancy
examples:
  - name: one address for each node
    base: corosync-of-three-nodes
    expect: {fires: {nodes: [alpha, beta, gamma]}}
  - name: two links
    files:
      alpha/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 3
          version: 2
        }
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 192.0.2.11
            ring1_addr: 198.51.100.11
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
            ring1_addr: 198.51.100.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
            ring1_addr: 198.51.100.13
          }
        }
        quorum {
          provider: corosync_votequorum
        }
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
