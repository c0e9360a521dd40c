id: guest-ports-left-bridge
title: A bridge was taken down under running guests
rules: [guest-ports-left-bridge]
sentences:
  - role: trigger
    text: "[[{failure.at}, ]]{failure}[[{reason}]]."
    topic: failure
  - text: "The ports of the running guests were detached from {port.fields.bridge}, and are not attached automatically when a bridge returns."
examples:
  - name: the port is attached five minutes later
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: vmbr0: port 2(tap100i0) entered disabled state
        Mar 14 02:13:07 alpha kernel: vmbr0: port 1(eno1) entered disabled state
        Mar 14 02:13:11 alpha kernel: vmbr0: port 1(eno1) entered forwarding state
        Mar 14 02:18:30 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
    expect:
      says: ["was cut off from the network", "not attached automatically"]
