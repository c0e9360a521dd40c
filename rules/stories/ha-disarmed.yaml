id: ha-disarmed
title: Disarmed HA recovered no guest
rules: not-recovered-while-disarmed
when: stuck.fields.mode
sentences:
  - role: effect
    at: failure
    text: "HA did not recover {guests} on any node, because it had been disarmed with the resource mode {stuck.fields.mode}."
    link: disarmed
examples:
  - name: the status names the mode
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:30:04 2026) - disarmed, resource mode: ignore
        lrm alpha (old timestamp - dead?, Sat Mar 14 02:13:02 2026)
        service vm:140 (alpha, ignore)
    expect: {says: [HA did not recover VM 140 on any node, resource mode ignore]}
