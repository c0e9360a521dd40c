id: card-link-slow
class: network_failure
check: "NIC links that came back at a lower speed"
title: "NIC {slow.fields.card}[[ on {node}]] came back at only {slow.fields.speed}"
summary: "After a link loss, NIC {slow.fields.card}[[ on {node}]] negotiated only {slow.fields.speed}[[ at {slow.start}]].[[ It had been running at {slow.fields.before}.]][[ The speed was restored at {slow.end}.]]"
headline:
  subject: "NIC {slow.fields.card}[[ on {node}]]"
  says: "came back at only {slow.fields.speed}[[ instead of {slow.fields.before}]]"
  since: "has been running at only {slow.fields.speed}[[ instead of {slow.fields.before}]]"
  now: "is running at only {slow.fields.speed}"
  recovered: "regained its link speed"
  reason: "NIC {slow.fields.card}[[ on {elsewhere}]] came back at only {slow.fields.speed}"
  consequence: "The usual cause is a damaged cable or port."
  weight: 10
criticality: medium
severity_reason: "a slow link delays the storage, migration and guest traffic that uses it"
confidence: 0.9
course: fault
per: node
find:
  - {as: slow, state: card.slowed, on: same}
diagnose:
  - text: "Check the link speed of NIC {slow.fields.card}"
    on: "{node}"
    command: "ethtool {slow.fields.card}"
    expect: "`Speed` shows the highest rate that both the NIC and the switch port support."
avoid: []
fix:
  - text: "Replace the cable of NIC {slow.fields.card} if the speed is still low, then try another switch port"
    aim: restore
    follows_check: true
    while: lasting
why: |
  Gigabit Ethernet needs all four wire pairs of a cable. If a pair or a port is damaged, autonegotiation falls back to
  a lower speed. The link is then up, but can carry only a fraction of the traffic.
not_to_confuse:
  - "A port that has always run at this speed."
  - "A lower speed for Wake-on-LAN during a shutdown."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the link comes back at 100 Mbit/s
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Down
        Mar 14 02:13:11 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 100 Mbps, Flow Control: RX/TX
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a 10 Gbit/s link comes back at 1 Gbit/s
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:01:00 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 10 Gbps, Flow Control: RX/TX
        Mar 14 02:13:07 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Down
        Mar 14 02:13:11 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 1 Gbps, Flow Control: RX/TX
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the link was no faster before
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:01:00 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 100 Mbps, Flow Control: RX/TX
        Mar 14 02:13:07 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Down
        Mar 14 02:13:11 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 100 Mbps, Flow Control: RX/TX
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the link is slow for seconds while the switch restarts
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Down
        Mar 14 02:13:11 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 100 Mbps, Flow Control: RX/TX
        Mar 14 02:13:20 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Down
        Mar 14 02:13:24 alpha kernel: ixgbe 0000:3b:00.0 ens1f0: NIC Link is Up 10 Gbps, Flow Control: RX/TX
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
