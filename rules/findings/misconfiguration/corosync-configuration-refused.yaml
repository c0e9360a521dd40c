id: corosync-configuration-refused
class: misconfiguration
title: "The corosync configuration[[ on {node}]] was not applied"
summary: "The corosync configuration[[ on {node}]] was not applied[[ at {refused.start}]]: “{refused.quote}”.[[ The new file changes the address of link {address.fields.link} from {address.fields.before} to {address.fields.after}. Corosync will use the new address after its next start.]][[ At collection, corosync on {running.node} was running with config_version {running.fields.config_version}.]]"
check: "Configuration rejected by a running corosync"
component: cluster
course: fault
headline:
  subject: "Corosync[[ on {node}]]"
  says: "did not apply its configuration"
  since: "has not applied its configuration"
  now: "has an unapplied configuration"
  consequence: "The node may fail to join the cluster when corosync next starts."
  detail: "{refused.quote}"
  reason: "corosync[[ on {elsewhere}]] did not apply the configuration"
proof: [refused, address]
criticality: medium
severity_reason: "the running and the stored corosync configuration can differ"
criticality_when:
  - {to: high, because: "the node had no quorum at that time or shortly afterward", when: {state: node.inquorate, on: same, between: [refused.start, refused.end + 5m]}}
confidence: 0.9
per: node
merge: 1h
find:
  - {as: refused, event: [corosync_config_error, corosync_config_version_mismatch, pmxcfs_corosync_reload_failed, pmxcfs_corosync_conf_conflict], where: {key: ""}, on: same}
  - {as: runs, absence: {state: service.down, where: {unit: corosync}, on: same, between: [refused.start - 2m, refused.end + 2m]}, coverage: best_effort}
  - {as: address, event: corosync_address_kept, on: same, between: [refused.start - 10s, refused.end + 10s], pick: first, optional: true}
  - {as: running, snapshot: corosync_runtime, rows: {setting: config_version}, on: same, pick: last, optional: true}
diagnose:
  - text: "Compare the local corosync.conf with the one in /etc/pve"
    on: "{node}"
    command: "grep config_version /etc/corosync/corosync.conf /etc/pve/corosync.conf; corosync-cmapctl totem.config_version"
    where: {running.fields.config_version: ""}
    expect: "all three version numbers are equal."
  - text: "Compare the local corosync.conf with the one in /etc/pve"
    on: "{node}"
    command: "diff /etc/corosync/corosync.conf /etc/pve/corosync.conf"
    where: {running.fields.config_version: {not: ""}}
    expect: "no output, which means that the files are identical."
avoid:
  - text: "Do not restart corosync on other nodes before both files match, because it may fail to start there"
fix:
  - text: "Correct /etc/pve/corosync.conf on a quorate node and increase `config_version` by one, which distributes the file to all reachable nodes"
    aim: prevent
    caution: "Edit a copy, test it with `corosync -t -c` and its path, and only then move it into place. A syntax error can stop corosync on all nodes."
why: |
  A running corosync keeps its previous configuration when it rejects a new one. At its next start, it may fail or be
  unable to join the cluster.
not_to_confuse:
  - "A new configuration that was applied (`wrote new corosync config`)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: a node without an address for a new link
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Cannot configure new interface definitions: nodeid 4 has no address for link 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the local file is newer
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[1411]: [dcdb] crit: local corosync.conf is newer
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it is taken over
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[1411]: [dcdb] notice: wrote new corosync config '/etc/corosync/corosync.conf' (version = 6)
        Mar 14 02:13:08 alpha corosync[1532]:   [CFG   ] Config reload requested by node 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
