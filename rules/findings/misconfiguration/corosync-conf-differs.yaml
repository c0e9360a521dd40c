id: corosync-conf-differs
class: misconfiguration
title: "corosync.conf[[ on {nodes}]] is outdated (version {risk.fields.version})"
summary: "{risk.fields.path} has config_version {risk.fields.version}, but {risk.fields.newer_path} has {risk.fields.newer}. Corosync exits if it joins a cluster that has a newer configuration version.[[ At collection, corosync on {running.node} was running with config_version {running.fields.config_version}.]]"
check: "Differences between the copies of corosync.conf provided"
component: cluster
course: fault
headline:
  subject: "corosync.conf"
  says: "was outdated"
  since: "has been outdated"
  now: "is outdated"
  nodes_after: "on"
  consequence: "A node that starts corosync with the older file may fail to rejoin the cluster."
criticality: medium
severity_reason: "a node with an outdated corosync.conf may fail to rejoin the cluster"
confidence: 0.85
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.copies, where: {what: older}, on: same}
  - {as: running, snapshot: corosync_runtime, rows: {setting: config_version}, on: same, pick: last, optional: true}
diagnose:
  - text: "Check whether the configuration versions still differ"
    on: "{risk.node}"
    command: "grep config_version /etc/corosync/corosync.conf /etc/pve/corosync.conf; corosync-cmapctl totem.config_version"
    where: {running.fields.config_version: ""}
    expect: "all three version numbers are equal."
  - text: "Compare the local corosync.conf with the one in /etc/pve"
    on: "{node}"
    command: "diff /etc/corosync/corosync.conf /etc/pve/corosync.conf"
    where: {running.fields.config_version: {not: ""}}
    expect: "no output, which means that the files are identical."
avoid:
  - text: "Do not restart corosync on {risk.node} before both files match, because it would start with the outdated configuration"
fix:
  - text: "Increase `config_version` in /etc/pve/corosync.conf by one on a quorate node, which distributes the file to all reachable nodes"
    aim: prevent
    requires:
      text: "Check that corosync accepts the configuration in /etc/pve"
      on: "{risk.node}"
      command: "corosync -t -c /etc/pve/corosync.conf && diff /etc/corosync/corosync.conf /etc/pve/corosync.conf"
      expect: "corosync reports no error, and every difference is intended."
      otherwise: "correct the file first, because corosync would not start with it on any node."
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
why: |
  The files can differ if a node was down or had no quorum during a change, or if its local file was edited manually.
  The mismatch usually takes effect at the next restart of corosync.
not_to_confuse:
  - "Files that were collected before and after a change."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: the change did not reach a node
    base: corosync-of-three-nodes
    files:
      beta/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 2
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
        }
    expect: {fires: {nodes: [beta], criticality: medium}}
  - name: one version
    base: corosync-of-three-nodes
    files:
      beta/etc/corosync/corosync.conf: |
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
        }
      alpha/etc/pve/corosync.conf: |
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
        }
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
