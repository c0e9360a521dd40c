id: iscsi-session-down
class: storage_failure
title: "An iSCSI session[[ on {node}]] is not logged in"
summary: "`iscsiadm`[[ on {node}]] shows no login to {listing.fields.sessions}.[[ {listing.fields.down}.]]"
phrases:
  listing.fields.down:
    all: "None of the listed sessions is logged in"
    some: "Not all of the listed sessions are affected"
check: "State of the iSCSI sessions"
component: san
course: fault
headline:
  subject: "An iSCSI session[[ on {node}]]"
  says: "was not logged in"
  since: "has not been logged in"
  now: "is not logged in"
  consequence: "I/O to {listing.fields.sessions} hangs or fails unless another path works."
criticality: medium
severity_reason: "the session carries no I/O, but another path may still work"
criticality_when:
  - {to: high, because: "none of the listed sessions is logged in", when: {snapshot: iscsi_sessions, where: {down: all}, on: same}}
confidence: 0.9
per: node
find:
  - {as: listing, snapshot: iscsi_sessions, where: {down: [some, all]}, rows: {state: [FAILED, FREE]}, on: same}
diagnose:
  - text: "Check the iSCSI sessions and multipath paths"
    on: "{node}"
    command: "iscsiadm -m session -P 1; multipath -ll"
    expect: "every session shows `LOGGED_IN`, and every path shows `active ready`."
    allow: {program: "both tools are installed on nodes that use this type of storage"}
avoid:
  - text: "Do not remove volume groups or physical volumes that seem to be missing"
fix:
  - text: "Check that the target is running, that its portal is reachable, and that it allows this initiator"
    aim: restore
why: |
  The kernel queues I/O while a session is FAILED. After the recovery timeout (120 seconds by default), the session
  becomes FREE, and I/O on this path fails.
not_to_confuse:
  - "A leftover session to a target that was removed intentionally."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_open_iscsi
examples:
  - name: one of two paths is down
    files:
      alpha/iscsi.txt: |
        Target: iqn.2026-01.com.example:a (non-flash)
        	Current Portal: 192.0.2.5:3260,1
        		iSCSI Session State: LOGGED_IN
        	Current Portal: 192.0.2.6:3260,1
        		iSCSI Session State: FAILED
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the only session is down
    files:
      alpha/iscsi.txt: |
        Target: iqn.2026-01.com.example:a (non-flash)
        	Current Portal: 192.0.2.5:3260,1
        		iSCSI Session State: FREE
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: one session works, and the state of another cannot be read
    files:
      alpha/iscsi.txt: |
        Target: iqn.2026-01.com.example:a (non-flash)
        	Current Portal: 192.0.2.5:3260,1
        		iSCSI Session State: LOGGED_IN
        	Current Portal: 192.0.2.6:3260,1
        		iSCSI Session State: Unknown
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
