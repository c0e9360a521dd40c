id: node-fenced
title: Nodes were reset by their watchdogs
rules: [self-fence, watchdog-expired-log-ends]
facts: fence
hedges: true
when: reset
unless: is_cluster_without_quorum
sentences:
  - text:
      - text: "An HA node without quorum resets itself after about a minute, so that its guests can safely start elsewhere."
        when: without_quorum
      - "{lost_lock}"
    at: reset
    cite: expiry
  - role: effect
    text: "{reset.at}, {nodes} {nodes:was|were}[[ {doubt}]] reset by {nodes:its watchdog|their watchdogs}[[{reason}]]."
    link: [reset by its watchdog, reset by their watchdogs]
    topic: failure
examples:
  - name: a node loses the cluster network
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has no active links
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:13:16 alpha pve-ha-lrm[1900]: lost lock 'ha_agent_alpha_lock - cfs lock update failed - Permission denied
        Mar 14 02:14:06 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates
        Mar 14 02:16:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    expect:
      says:
        - "alpha lost quorum"
        - "An HA node without quorum resets itself"
        - "Shortly after 02:14:06, alpha was reset by its watchdog."
      never: [as a result]
  - name: no loss of quorum is logged
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:14:06 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates
        Mar 14 02:16:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    expect:
      says:
        - "reset by its watchdog"
      never: [node without quorum]
