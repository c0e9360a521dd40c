id: guest-ports-attached-again
class: network_failure
check: {name: "Guest ports that were attached manually", fallback: true}
title: "{guests} had to be attached to bridge {port.fields.bridge}[[ on {node}]] again"
summary: "Bridge {port.fields.bridge}[[ on {node}]] was missing {port.when}, and a user attached {guests} to it[[ at {port.end}]]. No kernel line shows when the connection was lost."
headline:
  subject: "{guests}"
  says: "likely lost the connection to bridge {port.fields.bridge}[[ on {node}]]"
  since: "has likely had no connection to bridge {port.fields.bridge}[[ on {node}]]"
  now: "likely has no connection to bridge {port.fields.bridge}[[ on {node}]]"
  recovered: "had been attached to {port.fields.bridge} again"
  because: "that bridge had been removed or renamed"
  weight: -40  # The failed start is a logged fact, and this is an inference.
criticality: low
severity_reason: "only the repair suggests that running guests had no network"
confidence: 0.8
course: outage
per: node
merge: {within: 5s, edges: both}
guests: "{port.fields.guest}"
impact: {effect: unreachable, text: "Likely without a network until it was attached to {port.fields.bridge} again"}
find:
  - {as: port, state: bridge.regained_guest, on: same}
  - {as: command, event: change.network_command, on: same, between: [port.end, port.end]}
proof: [port, command]
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Move the running guests to another bridge before you rename or remove theirs"
why: |
  A guest keeps running when its bridge is removed. Its port is not attached automatically when the bridge returns.
not_to_confuse:
  - "A port that is moved from one working bridge to another."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the bridge had been missing
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: bridge 'vmbr1' does not exist
        Mar 14 02:18:30 alpha sudo[1700]:     ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ip link set tap100i0 master vmbr1
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another bridge had been missing
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: bridge 'vmbr7' does not exist
        Mar 14 02:18:30 alpha sudo[1700]:     ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ip link set tap100i0 master vmbr1
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
