id: ssh-between-nodes-failed
class: network_failure
check:
  name: "SSH connections between nodes"
  denied_by_errors: [ssh_key, ssh-refused, ssh-unreachable]
component: cluster
title: "An SSH connection[[ from {node}]][[ to {refused.fields.host}]] failed"
summary: "An SSH connection[[ from {node}]][[ to {refused.fields.host}]] failed[[ at {refused.start}]]: “{refused.quote}”. Migration, replication and remote consoles need SSH between the nodes."
headline:
  says: "could not open an SSH connection[[ to {refused.fields.host}]]"
  reason: "an SSH connection[[ to {refused.fields.host}]] failed"
criticality: low
severity_reason: "no related task or job failure was detected"
confidence: 0.85
course: event
per: node
merge: 1h
find:
  - {as: refused, event: [ssh.connect_failed, ssh.host_key_failed], where: {sender: ""}, on: same}
  - as: known
    absence: {any: [{state: [task.failed, job.failed], on: same, between: [refused.start - 30m, refused.end + 10m]}, {state: node.unreachable, on: any, between: [refused.start - 1m, refused.end + 1m]}, {state: node.ended, where: {manner: [clean, unclean, unknown]}, on: any, between: [refused.start - 5m, refused.end + 1m]}]}
    coverage: best_effort
diagnose:
  - text: "Check that all nodes are cluster members"
    on: "{node}"
    command: "pvecm status"
avoid: []
fix:
  - text: "Publish the SSH host key of every node. Each node publishes only its own key, and the message does not name the target"
    aim: restore
    on: "every node"
    command: "pvecm updatecerts"
    while: lasting
    where: {host: ""}
  - text: "Check that the SSH service is running on {refused.fields.host} and that no firewall blocks it"
    aim: restore
    where: {host: {not: ""}}
why: |
  Proxmox VE uses SSH between nodes for migration and replication. SSH can fail even while corosync is healthy.
not_to_confuse:
  - "A connection to a node that was down at that time."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_role_of_ssh_in_proxmox_ve_clusters
examples:
  - name: the host key is another
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: Host key verification failed.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nobody listens
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1830]: ssh: connect to host 192.0.2.12 port 22: Connection refused
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: somebody logs in
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha sshd[9911]: Accepted publickey for root from 192.0.2.12 port 51122 ssh2
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
