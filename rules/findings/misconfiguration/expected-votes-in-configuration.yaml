id: expected-votes-in-configuration
class: misconfiguration
title: "expected_votes in corosync.conf does not match the configured votes"
summary: "corosync.conf sets expected_votes to {bomb.fields.expected}, but the configured votes add up to {bomb.fields.votes}."
check: "expected_votes in corosync.conf"
component: cluster
course: fault
headline:
  subject: "corosync.conf"
  says: "set expected_votes to {bomb.fields.expected} instead of {bomb.fields.votes}"
  since: "has set expected_votes to {bomb.fields.expected} instead of {bomb.fields.votes}"
  now: "sets expected_votes to {bomb.fields.expected} instead of {bomb.fields.votes}"
  consequence: "Quorum may be calculated from the wrong number of votes."
criticality: medium
severity_reason: "quorum may be calculated from the wrong number of votes"
confidence: 0.95
per: node
merge: {within: 0s, on: any}
find:
  - {as: bomb, state: config.flags, where: {what: expected_votes}, on: same}
look:
  - text: "See the votes that are expected now"
    on: "any node"
    command: "pvecm status"
hold: []
press: []
later:
  - text: "Remove `expected_votes` from /etc/pve/corosync.conf and raise `config_version` by one: corosync then counts the nodes itself"
    caution: "Edit a copy, compare it with the old file, then move it over: a typo stops corosync on all nodes."
why: |
  A number that is too small lets a minority be quorate, and both sides of a split write; one that is too large takes quorum from a
  cluster that is whole.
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
