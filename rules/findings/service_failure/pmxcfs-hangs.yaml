id: pmxcfs-hangs
class: service_failure
title: "pmxcfs (/etc/pve)[[ on {node}]] does not respond"
summary: "pmxcfs (/etc/pve)[[ on {node}]] did not respond when the bundle was collected[[ at {hang.start}]]. {hang.fields.sign}[[ The process list shows {hang.fields.waiting} waiting for a FUSE mount such as /etc/pve.]]"
check: "Timeouts on /etc/pve during the collection"
impact: {interrupts: cluster}
course: fault
kind: state
headline:
  subject: "pmxcfs (/etc/pve)[[ on {node}]]"
  says: "did not respond"
  since: "has not responded"
  now: "does not respond"
  recovered: "responded again"
  because: "[[the pmxcfs process was stopped by a {hang.fields.stopped_by}]]"
  consequence: "Guests on the node cannot be managed."
  reason: "pmxcfs[[ on {elsewhere}]] did not respond"
  weight: 40
phrases:
  hang.fields.sign:
    stopped: "The pmxcfs process was stopped by a signal (state T)."
    timeouts: "Commands that read /etc/pve timed out."
criticality: high
severity_reason: "guests cannot be managed without /etc/pve, and an active HA node is reset by its watchdog"
confidence: 0.95
per: node
find:
  - {as: hang, state: service.hung, on: same}
  - as: unexplained  # A logged error of pmxcfs has a finding of its own, which also gives the reason.
    absence: {state: service.blocked, where: {how: stuck, closed_by: ""}, on: same}
    coverage: best_effort
diagnose: []
avoid: []
fix: []
why: |
  Every Proxmox VE service reads /etc/pve, and so does sshd, for the keys of root. While pmxcfs does not respond, these
  processes wait and usually log nothing. Running guests are not affected unless the watchdog resets the node.
not_to_confuse:
  - "A delay of some seconds while corosync forms a new membership."
  - "A node without quorum, on which /etc/pve is read-only but responds."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: commands that read /etc/pve timed out
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\nlimit\tcommands/pvecm-status.txt\tpvecm status: timed out after 10 s\nskipped\tcommands/qm-list.txt\tqm list: skipped because /etc/pve does not respond\n"
    expect: {fires: {nodes: [alpha]}}
  - name: the process is stopped
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        900    1 Tsl    90000 do_signal_stop pmxcfs
    expect: {fires: {nodes: [alpha]}}
  - name: /etc/pve responded again during the collection
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\nfailed\tetc/pve\t/etc/pve could not be read (find exit status 124)\nlimit\tcommands/pvecm-status.txt\tpvecm status: timed out after 10 s\nok\tcommands/qm-list.txt\tqm list\nok\tcommands/cluster-locks.txt\tls -l etc/pve/priv/lock\n"
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
