id: token-too-small
class: misconfiguration
title: "The corosync token timeout is very short ({risk.fields.runtime} ms)"
summary: "With {risk.fields.nodes} nodes, the token timeout is {risk.fields.runtime} ms (totem.token {risk.fields.token}, coefficient {risk.fields.coefficient}). A short pause of a node or switch can break the membership."
check: "Lower limit of the corosync token timeout"
component: cluster
course: fault
headline:
  subject: "The corosync token timeout"
  says: "was only {risk.fields.runtime} ms"
  since: "has been only {risk.fields.runtime} ms"
  now: "is only {risk.fields.runtime} ms"
  consequence: "A short pause of a node or switch can break the cluster membership."
criticality: medium
severity_reason: "a short pause can break the cluster membership"
confidence: 0.85
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.token, where: {what: small}, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Remove `token` from /etc/pve/corosync.conf and increase `config_version` by one. The default suits nearly all clusters"
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
why: |
  Each membership change briefly blocks /etc/pve and the renewal of HA locks. A longer token timeout delays failover by
  only a few seconds.
not_to_confuse:
  - "The configured value. The effective timeout adds the coefficient for each node beyond two."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: half a second
    files:
      alpha/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 3
          version: 2
          token: 500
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
  - name: ten seconds
    files:
      alpha/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 3
          version: 2
          token: 10000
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
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
