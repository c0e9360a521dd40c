id: quorum-option-ignored
class: misconfiguration
check: "Quorum options that corosync did not apply"
component: cluster
title: "Corosync[[ on {node}]] did not apply a quorum option"
summary: "Corosync[[ on {node}]] did not apply a quorum option[[ at {error.start}]]: “{error.quote}”."
headline:
  subject: "Corosync[[ on {node}]]"
  says: "did not apply a quorum option"
  detail: "{error.quote}"
  reason: "corosync[[ on {elsewhere}]] did not apply a quorum option"
course: event
criticality: medium
severity_reason: "the cluster may lose quorum in a failure that it was configured to survive"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: error, event: [corosync_quorum_option_ignored], on: same}
diagnose:
  - text: "Compare the flags and votes in effect with the quorum section of corosync.conf"
    on: "{node}"
    command: "pvecm status; cat /etc/corosync/corosync.conf"
avoid:
  - text: "Do not restart corosync on several nodes at once while HA is active"
fix:
  - text: "Remove the conflicting option from a copy of /etc/pve/corosync.conf, increase `config_version`, and then move the copy into place"
    aim: prevent
why: |
  Some quorum options exclude each other. Corosync then disables one of them or the QDevice and continues to run.
not_to_confuse:
  - "A configuration that corosync rejects entirely."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: two_node conflicts with the tie-breaker
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] two_node has been disabled, please fix your corosync.conf
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the options are accepted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Using quorum provider corosync_votequorum
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pveproxy[1532]: worker 2210 started
    expect: {could_not_check: true}
