id: recorded-large-packets-lost
class: network_failure
title: "The network of {path.fields.nic}[[ on {node}]] dropped full-size packets"
summary: "Full-size packets[[ of {path.fields.size} bytes]] from {path.fields.nic}[[ on {node}]] to {path.fields.targets} were lost[[ from {path.start}]][[ until {path.end}]], while small ones were answered. This points to a smaller MTU on the switch port."
check: {name: "Losses of full-size packets that the recorder measured", fallback: true}
course: outage
headline:
  subject: "The network of {path.fields.nic}[[ on {node}]]"
  says: "dropped full-size packets (MTU mismatch)"
  since: "has been dropping full-size packets (MTU mismatch)"
  now: "is dropping full-size packets (MTU mismatch)"
  recovered: "passed full-size packets again"
  reason: "{path.fields.nic}[[ on {elsewhere}]] lost its full-size packets (MTU mismatch)"
  lead: "Small packets were answered, which points to a smaller MTU on the path, such as on a switch port."
criticality: high
severity_reason: "storage, cluster and migration traffic stalls if its large packets are dropped"
criticality_when:
  - {to: info, because: "only pings were lost, and neither corosync nor a storage failed", when: {state: recorded.path, where: {only_pings: "yes", via: "{path.fields.via}"}, on: same, between: [path.start, path.start]}}
confidence: 0.95
find:
  - {as: path, state: recorded.path, where: {fault: dropping-large}}
diagnose:
  - text: "Check the MTU of the switch port to which {path.fields.nic} on {node} is connected, and the recent changes on that switch"
fix:
  - text: "Set the same MTU on the NICs, bridges and switch ports of this network"
    aim: restore
    while: lasting
why: |
  A switch drops a frame that exceeds the MTU of its port, and reports nothing to the sender. Pings and logins still
  work, but transfers hang.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: large pings stop being answered
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is dropping-large (was=answering age=6 size=1500 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is dropping-large (was=answering age=6 size=1500 role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:15 alpha pveforensics-recorder[812]: recorder/1 storage nas is hung (was=responding age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 storage nas is responding (was=hung age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=dropping-large age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=dropping-large age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1, criticality: high}}
  - name: one target still answers them
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is dropping-large (was=answering age=6 size=1500 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=dropping-large age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
