id: expected-votes-in-configuration
class: misconfiguration
title: "expected_votes in corosync.conf does not match the configured votes"
summary: "corosync.conf sets expected_votes to {risk.fields.expected}, but the configured votes add up to {risk.fields.votes}."
check: "expected_votes in corosync.conf"
predicts: no_quorum
component: cluster
course: fault
headline:
  subject: "corosync.conf"
  says: "set expected_votes to {risk.fields.expected} instead of {risk.fields.votes}"
  since: "has set expected_votes to {risk.fields.expected} instead of {risk.fields.votes}"
  now: "sets expected_votes to {risk.fields.expected} instead of {risk.fields.votes}"
  consequence: "Quorum may be calculated from the wrong number of votes."
criticality: medium
severity_reason: "quorum may be calculated from the wrong number of votes"
confidence: 0.95
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.flags, where: {what: expected_votes}, on: same}
diagnose:
  - text: "Check the current number of expected votes"
    on: "any node"
    command: "pvecm status"
avoid: []
fix: []
prevent:
  - text: "Remove `expected_votes` from /etc/pve/corosync.conf and increase `config_version` by one, so that corosync calculates the value from the node list"
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
why: |
  A value that is too low can let a minority be quorate, which risks a split-brain. A value that is too high can cost a
  healthy cluster its quorum.
not_to_confuse:
  - "A temporary `pvecm expected`, which is not written to the file."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: one vote expected of three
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
          expected_votes: 1
        }
    expect: {fires: true}
  - name: the right number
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
          expected_votes: 3
        }
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
