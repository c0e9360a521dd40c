id: corosync-setup-broken
class: service_failure
component: cluster
title: "The corosync setup of {node} keeps it out of the cluster"
summary: "{node} cannot join the cluster because {setup.fields.problem}."
phrases:
  setup.fields.problem:
    missing: "{setup.fields.file} is {setup.fields.actual}"
    rejected: "corosync.conf is invalid ({setup.fields.actual})"
    rejected_everywhere: "the cluster's corosync.conf is invalid ({setup.fields.actual})"
    setting: "the local corosync.conf has {setup.fields.option} {setup.fields.actual} instead of {setup.fields.expected}"
    key: "the corosync authkey differs from that of {setup.fields.peer}"
    unit: "the corosync service is {setup.fields.actual}"
check: "Corosync unit, configuration and key of each node"
weighed_as: [configuration, corosync_setup]
impact: {interrupts: cluster}
course: fault
kind: state
headline:
  says: "could not join the cluster"
  since: "has been unable to join the cluster"
  now: "cannot join the cluster"
  because: "{setup.fields.problem}"
  reason: "{setup.fields.problem}[[ on {elsewhere}]]"
criticality: high
severity_reason: "a node outside the cluster cannot start or change guests"
confidence: 0.97
per: node
find:
  - {as: setup, state: node.unfit_to_join, on: same}
  - {as: refused, state: node.key_refused, where: {closed_by: ["", last_message]}, on: same, between: [setup.start - 15s, setup.start + 1m], optional: true}
diagnose:
  - text: "Check the status and the last messages of corosync"
    on: "{node}"
    command: "systemctl status corosync --no-pager"
why: |
  Corosync reads its configuration and its key from /etc/corosync when it starts. A node that is outside the cluster
  receives no corrections through /etc/pve.
not_to_confuse:
  - "A node that has missed a configuration change only because its network is down."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: corosync is masked
    base: masked-corosync
    expect: {fires: {nodes: [alpha]}}
  - name: corosync is running
    base: three-nodes
    files:
      alpha/systemctl-status.txt: |
        * corosync.service - Corosync Cluster Engine
             Loaded: loaded (/lib/systemd/system/corosync.service; enabled; preset: enabled)
             Active: active (running)
    expect: {fires: false}
  - name: no state of the units
    base: three-nodes
    expect: {could_not_check: true}
