id: empty-crs-setting
split_from: rounds-fail
class: ha_failure
title: "The HA master[[ on {node}]] failed, likely on an empty `crs:` line in datacenter.cfg"
summary: "The HA master[[ on {node}]] failed on an empty value[[, first at {fails.start}]]. The likely cause is a `crs:` line without a value in /etc/pve/datacenter.cfg. HA does not start, migrate or recover any guest while the master fails."
headline:
  subject: "The HA master[[ on {node}]]"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  because: "datacenter.cfg likely had a `crs:` line without a value"
  reason: "the HA master[[ on {elsewhere}]] failed"
check: "HA failures on an empty scheduler setting"
component: ha
course: fault
intermittent: true
criticality: high
severity_reason: "HA cannot manage guests while its master fails"
confidence: 0.9
per: node
merge: 10m
find:
  - {as: fails, event: [ha_unexpected_error, ha_daemon_failed], where: {empty_in: Manager}, on: same}
causes:
  - {name: configuration, cause: configuration, prior: 3.0, decided_by: "the `crs:` line in /etc/pve/datacenter.cfg"}
  - {name: unknown, cause: unknown, prior: 0.0, decided_by: "the line of Manager.pm that the error names"}
diagnose:
  - text: "Check the scheduler setting and the state of the HA master"
    on: "any node"
    command: "grep -n '^crs:' /etc/pve/datacenter.cfg; ha-manager status"
    expect: "no `crs:` line, or one with a value such as `ha=static`. The master is `active`."
avoid: []
fix:
  - text: "Remove the empty `crs:` line from datacenter.cfg"
    aim: restore
    on: "any node"
    command: "grep -qx 'crs: *' /etc/pve/datacenter.cfg && pvesh set /cluster/options --delete crs"
    caution: "HA then carries out all pending requests, including the recovery of guests from offline nodes."
    while: lasting
  - text: "After you have removed the line, start the cluster resource manager, which has exited"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    on: "{node}"
    command: "systemctl start pve-ha-crm"
    where: {message: {not: ""}}
    while: lasting
why: |
  The HA master reads the scheduler setting at the start of every work cycle. Before pve-cluster 9.1.6, a `crs:` line
  without a value makes that step fail. The file is shared, so a new master on another node fails in the same way.
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: every cycle fails
    lines:
      alpha: |
        Mar 14 02:13:00 alpha pve-ha-crm[1950]: got unexpected error - Can't use string ("") as a HASH ref while "strict refs" in use at /usr/share/perl5/PVE/HA/Manager.pm line 106.
        Mar 14 02:13:10 alpha pve-ha-crm[1950]: got unexpected error - Can't use string ("") as a HASH ref while "strict refs" in use at /usr/share/perl5/PVE/HA/Manager.pm line 106.
        Mar 14 02:13:20 alpha pve-ha-crm[1950]: got unexpected error - Can't use string ("") as a HASH ref while "strict refs" in use at /usr/share/perl5/PVE/HA/Manager.pm line 106.
    expect: {fires: {nodes: [alpha]}}
  - name: a new master exits
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: status change slave => master
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: ERROR: Can't use string ("") as a HASH ref while "strict refs" in use at /usr/share/perl5/PVE/HA/Manager.pm line 106.
    expect: {fires: {nodes: [alpha]}}
  - name: the same error in another module
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: got unexpected error - Can't use string ("") as a HASH ref while "strict refs" in use at /usr/share/perl5/PVE/HA/NodeStatus.pm line 106.
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
