id: recorded-filter-change
class: network_failure
title: "A change of the packet filter[[ on {node}]] blocked its traffic"
summary: "The firewall rules[[ on {node}]] changed[[ at {change.start}]], and the node lost a connection within seconds.[[ The rules changed again at {change.end}, and the connection returned.]]"
check: {name: "Changes of the packet filter that the recorder saw", fallback: true}
course: outage
headline:
  subject: "A change of the firewall rules[[ on {node}]]"
  says: "blocked traffic"
  since: "has been blocking traffic"
  now: "is blocking traffic"
  recovered: "was followed by another change"
  reason: "the firewall rules[[ on {elsewhere}]] were changed"
criticality: high
severity_reason: "the node lost a connection to its cluster or its storage"
confidence: 0.9
find:
  - {as: change, state: recorded.filter}
diagnose:
  - text: "Check the active firewall rules for one that drops cluster or storage traffic"
    on: "{node}"
    command: "iptables-save; nft list ruleset"
    allow: {program: "Proxmox VE includes iptables or nftables, depending on the version"}
    while: lasting
  - text: "Check who was logged in to {node} when the rules changed, and which jobs ran"
    on: "{node}"
    command: "journalctl --until {change.start} -r -n 50 | tac"
prevent:
  - text: "Allow corosync (UDP ports 5405 to 5412) and the storage traffic before any firewall rule that drops packets"
why: |
  A rule that is added with `iptables` or `nft` takes effect at once and leaves no log line. The recorder logs only that
  the rules changed, and not their content.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html#_ports_used_by_proxmox_ve
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: a storage hangs for as long as a rule exists
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 filter packets is loaded (hash=aa)
        Mar 14 02:13:07 alpha pveforensics-recorder[812]: recorder/1 filter packets is loaded (was=loaded age=1 hash=bb)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 storage nas is hung (was=responding age=6)
        Mar 14 02:16:05 alpha pveforensics-recorder[812]: recorder/1 filter packets is loaded (was=loaded age=1 hash=aa)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 storage nas is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the storage recovers although the rule stays
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 filter packets is loaded (hash=aa)
        Mar 14 02:13:07 alpha pveforensics-recorder[812]: recorder/1 filter packets is loaded (was=loaded age=1 hash=bb)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 storage nas is hung (was=responding age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 storage nas is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
