id: node-down
stage: quorum
goal: Make sure that {node} is back online.
goal_many: Make sure that {subjects} are back online.
goal_when:
  - text: "Power on {subjects}, unless {subjects:it is|they are} still under maintenance."
    when: power=shut_down
    unless: [may_be_back, is_brought_back]
  - text: "Restore the corosync connection of {subjects}, which {subjects:is|are} still running."
    when: power=on
    unless: [may_be_back, is_brought_back]
  - text: "Check the power and the console of {subjects}, and bring {subjects:it|them} back online."
    unless: [may_be_back, is_brought_back]
table: {Node: node}
cautions:
  - text: Do not lower the expected votes while other nodes may still be running, because a split-brain can corrupt the configuration and guest disks.
    when: lacks_quorum
  - text: Do not start the guests of {every_node} manually on another node while they may still be running. A guest that runs twice can corrupt its disks.
    when: power=unknown|on
    unless: [is_brought_back, is_pacemaker, is_standalone]
forbids:
  - {text: pvecm expected, when: lacks_quorum}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: The power loss was simulated.
  stopped_when: the job of a guest from that node was enabled
steps:
  - role: check
    when: [may_be_back, peer]
    text: Check whether {node} is online again, because the logs do not show it.
    on: "{peer}"
    command: corosync-quorumtool -l
    expect: "{node} is missing from the list."
    otherwise: Skip to {next_step}.
    skip_past: bring-back
  - role: check
    when: may_be_back
    unless: peer
    text: Check whether {node} is online again, because the logs do not show it.
    expect: the node does not respond.
    otherwise: Skip to {next_step}.
    skip_past: bring-back
  - {include: before-power-on, unless: is_brought_back}
  - role: change
    when: power=shut_down
    unless: is_brought_back
    text: Power on {node}, which was shut down, unless it is still under maintenance.
    acts: ["power on {node}"]
    changes: ["online {node}", quorum]
  - role: change
    when: power=off
    unless: is_brought_back
    text: Check the power supply of {node}, and power it on.
    acts: ["power on {node}"]
    changes: ["online {node}", quorum]
  - role: change
    when: power=on
    unless: is_brought_back
    text: Restore the corosync network connection of {node}, which is still running.
    acts: [reconnect nodes, restore the network]
    changes: ["online {node}", quorum]
  - role: change
    name: bring-back
    when: power=unknown
    unless: is_brought_back
    text: >-
      Check the power state and console of {node}. Power it on if it is off, or photograph the screen and reset it if
      it has crashed. If it is running, restore its network connection.
    acts: ["power on {node}", reconnect nodes]
    changes: ["online {node}", quorum]
  - role: verify
    when: [peer, is_pacemaker]
    text: Verify the cluster membership.
    on: "{peer}"
    command: corosync-quorumtool -l
    expect: "{node} is listed."
    otherwise: Stop, and collect the logs of the missing node on its console.
  - role: verify
    when: peer
    unless: is_pacemaker
    text: Verify the cluster membership.
    on: "{node}"
    command: pvecm status
    expect: "`Quorate: Yes`. Guests with the onboot option now start automatically."
    otherwise: Stop, and collect again on the console.
  - role: verify
    unless: [peer, is_pacemaker]
    text: Verify that the Proxmox VE services have started.
    on: "{node}"
    command: systemctl is-active pve-cluster pvedaemon pvestatd
    expect: "`active` for each service. Guests with the onboot option now start automatically."
    otherwise: Stop, and collect again.
  - {include: after-power-on}
  - {include: arm-ha}
examples:
  - name: HA recovered a guest whose storage is unknown
    lines:
      beta: |
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:11:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
    expect: {commands: [pvesr list, pvecm status], says: [Power it on, manually on another node]}
  - name: the node is back
    lines:
      beta: |
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:11:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'fence' => 'unknown'
        Mar 14 01:15:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'online'
      alpha: |
        Mar 14 01:14:30 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 01:14:55 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
    expect: {repair: false}
  - name: a node that was removed from the cluster is not powered on
    lines:
      beta: |
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:11:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
    files:
      beta/etc/pve/corosync.conf: |
        nodelist {
          node {
            name: beta
            nodeid: 2
            ring0_addr: 10.0.0.2
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 10.0.0.3
          }
        }
        totem {
          cluster_name: lab
          config_version: 4
        }
    expect: {repair: false}
  - name: a standalone node has no peers to protect
    lines:
      alpha: |
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha kernel: Kernel panic - not syncing: Fatal exception in interrupt
    files:
      alpha/etc/pve/.members: |
        {"nodename": "alpha", "version": 0}
    expect: {commands: [systemctl is-active], never: [pvesr, corosync, another node]}
  - name: a standalone node that is off does not wait for quorum
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: A process of this unit has been killed by the OOM killer.
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Failed with result 'oom-kill'.
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:30:00 alpha systemd-logind[600]: System is powering down.
        Mar 14 02:30:20 alpha systemd[1]: Reached target poweroff.target - System Power Off.
        Mar 14 02:30:21 alpha systemd-journald[300]: Journal stopped
    files:
      alpha/etc/pve/.members: |
        {"nodename": "alpha", "version": 0}
    expect: {commands: [systemctl is-active pve-cluster], never: [pvecm]}
