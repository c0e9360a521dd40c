id: services-down
stage: services
goal: Start the Proxmox VE services that are not running[[ on {node}]].
goal_when:
  - text: "Find out why the HA agent (pve-ha-lrm)[[ on {node}]] does not update its status."
    when: lrm
  - text: "Fix the cluster network, because {unstable_nodes} {unstable_nodes:keeps|keep} losing quorum. Only then start the HA services[[ on {node}]]."
    when: [unstable_nodes, needs_only_ha]
  - text: "Enable the HA services[[ on {node}]], unless they were disabled for work that is still in progress."
    when: ha_startup
  - text: "Start {units}[[ on {node}]], unless {units:it was|they were} stopped for work that is still in progress."
    when: were_stopped
  - text: "Correct the error that keeps {units} from starting[[ on {node}]], and then start {units:it|them}."
    when: has_failed_start
  - text: "Start {units}[[ on {node}]]."
    when: units
  - text: "Clear the failed state of pve-guests[[ on {node}]]."
    when: autostart_unit
forbids:
  - {text: systemctl restart pve-ha-lrm, when: lrm}
  - {text: systemctl kill pve-ha-lrm, when: lrm}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only pvestatd and pvescheduler were tested.
  stopped_when: a replica had writes of its own
steps:
  - {include: start-units}
examples:
  - name: several units failed at boot
    lines:
      alpha: |
        Mar 14 02:13:07 alpha systemd[1]: pve-ha-lrm.service: Failed with result 'exit-code'.
        Mar 14 02:13:08 alpha systemd[1]: pvestatd.service: Failed with result 'exit-code'.
        Mar 14 02:13:09 alpha systemd[1]: pve-guests.service: Failed with result 'exit-code'.
    expect: {commands: [systemctl start pvestatd pve-ha-lrm, qm list], never: [start pvestatd pve-ha-lrm pve-guests, ps -o]}
  - name: the unit was started again
    lines:
      alpha: |
        Mar 14 02:13:08 alpha systemd[1]: pvestatd.service: Failed with result 'exit-code'.
        Mar 14 02:15:08 alpha systemd[1]: Started pvestatd.service - PVE Status Daemon.
    expect: {repair: false}
  - name: the HA agent is active, but its status is outdated
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
        service vm:100 (alpha, started)
      alpha/units.txt: |
        * pve-ha-lrm.service - PVE Local HA Resource Manager Daemon
             Loaded: loaded (/lib/systemd/system/pve-ha-lrm.service; enabled; preset: enabled)
             Active: active (running) since Sat 2026-03-14 01:00:03 UTC; 1h ago
    expect: {commands: [ps -o, SIGCONT], never: [start pve-ha-lrm]}
  - name: the failed state of pve-guests was cleared
    lines:
      alpha: |
        Mar 14 02:13:09 alpha systemd[1]: pve-guests.service: Failed with result 'exit-code'.
        Mar 14 02:19:09 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/systemctl-status.txt: |
        ### [alpha] systemctl status pve-guests ###
        # began 2026-03-14T02:20:02+0000, limit 15 s
        * pve-guests.service - PVE guests
             Loaded: loaded (/lib/systemd/system/pve-guests.service; enabled; preset: enabled)
             Active: inactive (dead)
    expect: {repair: false}
  - name: the HA agent is active on a node without quorum
    base: three-nodes
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 02:10:00 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
        service vm:100 (beta, started)
      alpha/units.txt: |
        * pve-ha-lrm.service - PVE Local HA Resource Manager Daemon
             Loaded: loaded (/lib/systemd/system/pve-ha-lrm.service; enabled; preset: enabled)
             Active: active (running) since Sat 2026-03-14 01:00:03 UTC; 1h ago
    lines:
      alpha: |
        Mar 14 02:10:02 alpha systemd[1]: Stopping corosync.service - Corosync Cluster Engine...
        Mar 14 02:10:03 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:10:03 alpha systemd[1]: Stopped corosync.service - Corosync Cluster Engine.
        Mar 14 02:14:20 alpha pmxcfs[1411]: [quorum] crit: quorum_initialize failed: 2
    expect: {repair: false}
  - name: only the peers show that the status of an LRM is outdated
    files:
      beta/ha.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
        service vm:100 (alpha, started)
    expect: {commands: [corosync-quorumtool -s, ps -o, systemctl start pve-ha-lrm]}
