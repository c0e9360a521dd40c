id: offline-by-status
class: node_lost
check: "Nodes listed as offline"
component: cluster
title: "{node} was listed as offline"
summary: "The cluster status shows {node} as offline or missing[[ at {seen.start}]]. That output does not show when or why the node left."
headline:
  says: "was listed as offline"
  many: "were listed as offline"
  now: "is listed as offline"
  now_many: "are listed as offline"
  reason: "the node[[ {elsewhere}]] was listed as offline"
criticality: high
severity_reason: "the cluster cannot manage the guests of a node that it cannot reach"
confidence: 0.9
course: outage
kind: state
per: node
merge: 1d
find:
  - {as: seen, state: node.missed, on: same}
  - {as: unexplained, absence: {any: [{state: node.unreachable, on: same}, {state: node.ended, on: same}, {state: node.fence_claimed, on: same}]}, coverage: best_effort}
diagnose:
  - text: "Check whether {node} is running, and when it last booted"
    on: "{node}"
    command: "uptime -s; journalctl --list-boots"
avoid: []
fix:
  - text: "Collect the logs of {node} and analyze them together with these"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  A node appears offline if it is powered off, isolated or not running corosync. Its guests may still be running in the
  last two cases.
not_to_confuse:
  - "A planned shutdown, which appears in the node's own log."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: another node lists it
    files:
      beta/cluster-status.json: |
        [{"id":"cluster","name":"lab","nodes":3,"quorate":1,"type":"cluster","version":4},{"id":"node/alpha","ip":"192.0.2.11","local":0,"name":"alpha","nodeid":1,"online":0,"type":"node"},{"id":"node/beta","ip":"192.0.2.12","local":1,"name":"beta","nodeid":2,"online":1,"type":"node"},{"id":"node/gamma","ip":"192.0.2.13","local":0,"name":"gamma","nodeid":3,"online":1,"type":"node"}]
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: all are there
    files:
      beta/cluster-status.json: |
        [{"id":"cluster","name":"lab","nodes":2,"quorate":1,"type":"cluster","version":4},{"id":"node/alpha","ip":"192.0.2.11","local":0,"name":"alpha","nodeid":1,"online":1,"type":"node"},{"id":"node/beta","ip":"192.0.2.12","local":1,"name":"beta","nodeid":2,"online":1,"type":"node"}]
    expect: {fires: false}
  - name: its own log tells of a shutdown
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:12:20 alpha systemd[1]: Reached target poweroff.target - System Power Off.
        Mar 14 02:12:21 alpha systemd-journald[301]: Journal stopped
    files:
      beta/cluster-status.json: |
        [{"id":"cluster","name":"lab","nodes":2,"quorate":1,"type":"cluster","version":4},{"id":"node/alpha","ip":"192.0.2.11","local":0,"name":"alpha","nodeid":1,"online":0,"type":"node"},{"id":"node/beta","ip":"192.0.2.12","local":1,"name":"beta","nodeid":2,"online":1,"type":"node"}]
    expect: {fires: false}
  - name: it was shut down before the logs begin
    files:
      beta/etc/pve/nodes/alpha/lrm_status: |
        {"state":"wait_for_agent_lock","results":{},"timestamp":1770000000,"mode":"shutdown"}
      beta/cluster-status.json: |
        [{"id":"cluster","name":"lab","nodes":2,"quorate":1,"type":"cluster","version":4},{"id":"node/alpha","ip":"192.0.2.11","local":0,"name":"alpha","nodeid":1,"online":0,"type":"node"},{"id":"node/beta","ip":"192.0.2.12","local":1,"name":"beta","nodeid":2,"online":1,"type":"node"}]
    expect: {fires: false}
  - name: no word of the nodes
    lines:
      beta: |
        Mar 14 02:20:00 beta pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
  - name: the QDevice's vote lacks, not a node
    files:
      alpha/terminal.txt: |
        root@alpha:~# pvecm status
        Cluster information
        -------------------

        Quorum information
        ------------------
        Date:             Sat Mar 14 10:00:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            2
        Node ID:          0x00000001
        Ring ID:          1.8a
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   3
        Highest expected: 3
        Total votes:      2
        Quorum:           2
        Flags:            Quorate Qdevice

        Membership information
        ----------------------
            Nodeid      Votes    Qdevice Name
        0x00000001          1   A,NV,NMW 192.0.2.11 (local)
        0x00000002          1   A,NV,NMW 192.0.2.12
        0x00000000          0            Qdevice (votes 1)
        root@alpha:~# ha-manager status
        quorum OK
        master beta (active, Sat Mar 14 10:00:01 2026)
        lrm alpha (active, Sat Mar 14 10:00:01 2026)
        lrm beta (active, Sat Mar 14 10:00:01 2026)
    expect: {fires: false}
