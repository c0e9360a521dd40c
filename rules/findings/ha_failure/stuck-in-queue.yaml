id: stuck-in-queue
class: ha_failure
title: "HA has no master, so {guests} stayed queued"
summary: "`ha-manager status` shows quorum but no active master, and lists {guests} as queued. Without a master, HA does not start, migrate or recover any guest."
headline:
  subject: "{guests}"
  says: "stayed queued in HA"
  since: "has been queued in HA"
  since_many: "have been queued in HA"
  now: "is stuck in the HA state queued"
  now_many: "are stuck in the HA state queued"
  because: "HA has no master"
  # The queue is a symptom, so a logged reason for the missing master leads.
  weight: -28
check: "HA services stuck in the queued state"
component: ha
course: fault
impact: {effect: unknown, text: "Queued in HA"}
criticality: high
severity_reason: "without a master, HA does not start, migrate or recover guests"
confidence: 0.9
per: node
merge: {within: 1h, on: any}
find:
  - {as: stuck, state: guest.stuck, where: {ha: queued, lacks_quorum: "no"}, on: same}
guests: "{stuck.fields.guest}"
diagnose:
  - text: "Check the status and the journal of pve-ha-crm on every node"
    on: "every node"
    command: "systemctl status pve-ha-crm --no-pager; journalctl -u pve-ha-crm -n 50 --no-pager"
    where: {watchdog: ""}
avoid: []
fix:
  - text: "Fix any error in the journal of pve-ha-crm, then enable and start both HA services on every node. A master is elected within about two minutes, and pve-ha-lrm then starts the guests"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    on: "every node"
    command: "systemctl reset-failed pve-ha-lrm pve-ha-crm; systemctl enable --now pve-ha-lrm pve-ha-crm"
    where: {watchdog: ""}
    while: lasting
why: |
  One pve-ha-crm instance acts as the HA master. Only the master starts managing new services and recovers those of a
  failed node.
not_to_confuse:
  - "A service that was just added. The master processes it in its next cycle."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the last master is dead
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm alpha (idle, Sat Mar 14 08:14:19 2026)
        lrm beta (idle, Sat Mar 14 08:14:18 2026)
        service vm:140 (beta, queued)
    expect: {fires: {nodes: [beta]}}
  - name: there has never been a master
    files:
      beta/terminal.txt: |
        root@beta:~# ha-manager status
        quorum OK
        fencing standby (CRM watchdog standby)
        service ct:140 (beta, queued)
    expect: {fires: {nodes: [beta]}}
  - name: the first service of a cluster waits until the master is elected
    files:
      alpha/terminal.txt: |
        root@alpha:~# ha-manager add vm:101
        root@alpha:~# ha-manager status
        quorum OK
        lrm alpha (idle, Sat Mar 14 10:00:01 2026)
        service vm:101 (alpha, queued)
        root@alpha:~# ha-manager status
        quorum OK
        master alpha (active, Sat Mar 14 10:00:31 2026)
        lrm alpha (active, Sat Mar 14 10:00:31 2026)
        service vm:101 (alpha, started)
    expect: {fires: false}
  - name: added a moment ago
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master alpha (active, Sat Mar 14 08:14:20 2026)
        lrm alpha (idle, Sat Mar 14 08:14:19 2026)
        lrm beta (idle, Sat Mar 14 08:14:18 2026)
        service vm:140 (beta, queued)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
