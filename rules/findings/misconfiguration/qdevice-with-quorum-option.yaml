id: qdevice-with-quorum-option
class: misconfiguration
title: "corosync.conf combines a QDevice with {risk.fields.options}"
summary: "Corosync refuses a QDevice together with {risk.fields.options}. A running corosync uses only one of them, and it exits with a configuration error at its next start."
check: "Quorum options that exclude a QDevice"
predicts: no_rejoin
component: qdevice
course: fault
headline:
  subject: "The corosync configuration"
  says: "combined a QDevice with {risk.fields.options}"
  since: "has combined a QDevice with {risk.fields.options}"
  now: "combines a QDevice with {risk.fields.options}"
  consequence: "Corosync does not start with this configuration, so a node cannot rejoin the cluster after a reboot."
criticality: medium
severity_reason: "no node can rejoin the cluster after a reboot"
confidence: 0.97
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.flags, where: {what: against_qdevice}, on: same}
diagnose:
  - text: "Check whether corosync currently uses the QDevice"
    on: "any node"
    command: "pvecm status"
    expect: "`Flags` includes `Qdevice` only if it does."
avoid:
  - text: "Do not reboot a node or restart corosync until corosync.conf is corrected"
fix:
  - text: "Remove {risk.fields.options} from /etc/pve/corosync.conf and increase `config_version` by one"
    aim: prevent
    caution: "Edit a copy, compare it with the original, and then move it into place. On a node where corosync no longer starts, make the same change in /etc/corosync/corosync.conf."
prevent:
  - text: "If the QDevice still does not vote after that change, restart corosync and corosync-qdevice on one node at a time"
    caution: "First stop pve-ha-lrm and then pve-ha-crm on all nodes, so that a loss of quorum fences no node. Start them again afterward."
why: |
  A QDevice excludes the options two_node, last_man_standing, auto_tie_breaker and allow_downscale. `pvecm qdevice setup`
  neither checks nor removes them. The cluster keeps running, so the conflict often shows only at the next reboot.
not_to_confuse:
  - "The QDevice algorithm `lms` and the option `wait_for_all`, which both work with a QDevice."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_corosync_external_vote_support
examples:
  - name: two_node is left over
    files:
      alpha/etc/pve/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 5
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
        }
        quorum {
          provider: corosync_votequorum
          two_node: 1
          device {
            model: net
            votes: 1
          }
        }
    expect: {fires: {nodes: [alpha, beta], criticality: medium}}
  - name: wait_for_all works with a QDevice
    files:
      alpha/etc/pve/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 5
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
        }
        quorum {
          provider: corosync_votequorum
          wait_for_all: 1
          device {
            model: net
            votes: 1
          }
        }
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
