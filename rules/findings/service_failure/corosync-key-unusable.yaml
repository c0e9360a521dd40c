id: corosync-key-unusable
split_from: corosync-configuration-refused
class: service_failure
title: "Corosync[[ on {node}]] could not read its authkey"
summary: "Corosync[[ on {node}]] could not read its authentication key[[ at {refused.start}]]: “{refused.quote}”."
headline:
  subject: "Corosync[[ on {node}]]"
  says: "could not start"
  since: "has been unable to start"
  now: "cannot start"
  because: "{refused.fields.key} was missing or unusable"
  consequence: "A node has no quorum without corosync."
  reason: "corosync[[ on {elsewhere}]] could not read its authkey"
check: "Missing or unusable corosync key"
course: fault
impact: {interrupts: cluster}
criticality: high
severity_reason: "a node cannot join the cluster without the key"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: refused, event: corosync_config_error, where: {key: {not: ""}}, on: same}
  # The exit of the service has a finding of its own, which quotes this line.
  - {as: runs, absence: {state: service.down, where: {unit: corosync}, on: same, between: [refused.start - 2m, refused.end + 2m]}, coverage: best_effort}
diagnose:
  - text: "Check the key"
    on: "{node}"
    command: "ls -l /etc/corosync/authkey"
    expect: "a file of the same size as on the other nodes."
avoid:
  - text: "Do not generate a new key if the cluster has other nodes, because it would not match theirs"
fix:
  - text: "Restore /etc/corosync/authkey[[ on {node}]] from another node, and then start corosync. Run `corosync-keygen` only in a cluster of one node"
    caution: "If this node was separated intentionally, finish that instead. Otherwise, first save the directory /var/lib/pve-cluster on all nodes, because a rejoin discards the changes to /etc/pve on one side."
    aim: restore
    acts: [reconnect nodes]
why: |
  All nodes of a cluster encrypt their corosync traffic with the same key. Corosync exits if it cannot read the key.
not_to_confuse:
  - "A key that differs from that of the other nodes, with which corosync starts but finds no peers."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: only the lines of corosync
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Could not open /etc/corosync/authkey: No such file or directory
    expect: {fires: {nodes: [alpha]}}
  - name: the key is truncated
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Could only read 0 bits of minimum 1024 bits from /etc/corosync/authkey.
    expect: {fires: {nodes: [alpha]}}
  - name: the configuration is invalid
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started cron.service.
        Mar 14 02:10:00 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] No valid name found for local host
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
