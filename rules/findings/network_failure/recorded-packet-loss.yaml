id: recorded-packet-loss
class: network_failure
title: "{path.fields.nic}[[ on {node}]] lost {path.fields.loss}% of its packets"
summary: "{path.fields.nic}[[ on {node}]] lost {path.fields.loss}% of the pings to {path.fields.targets}[[ from {path.start}]][[ until {path.end}]].[[ The link stayed {path.fields.link}.]]"
check: {name: "Packet loss that the recorder measured", fallback: true}
course: outage
headline:
  subject: "{path.fields.nic}[[ on {node}]]"
  says: "had {path.fields.loss}% packet loss"
  since: "has had {path.fields.loss}% packet loss"
  now: "has {path.fields.loss}% packet loss"
  recovered: "had no packet loss"
  reason: "{path.fields.nic}[[ on {elsewhere}]] had {path.fields.loss}% packet loss"
  lead: "{path.fields.nic} lost {path.fields.loss}% of the pings to {path.fields.targets}[[ while its link stayed {path.fields.link}]]."
criticality: medium
severity_reason: "packet loss slows storage traffic and can break up the cluster"
criticality_when:
  - {to: info, because: "only pings were lost, and neither corosync nor a storage failed", when: {state: recorded.path, where: {only_pings: "yes", via: "{path.fields.via}"}, on: same, between: [path.start, path.start]}}
confidence: 0.95
merge: {within: 2m, by: [via]}
find:
  - {as: path, state: recorded.path, where: {fault: lossy}}
diagnose:
  - text: "Check the error counters of {path.fields.nic}, and those of its switch port"
    on: "{node}"
    command: "ip -s -s link show {path.fields.nic}"
    expect: "no errors and no drops. Errors point to the cable or the transceiver, and drops to an overloaded link."
why: |
  If all hosts behind one interface lose packets together, the fault is in that NIC, its cable or the switch, or the
  link is saturated.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: all targets lose more than half
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is lossy (was=answering age=6 loss=60 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is lossy (was=answering age=6 loss=60 role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:15 alpha pveforensics-recorder[812]: recorder/1 storage nas is hung (was=responding age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 storage nas is responding (was=hung age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=lossy age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=lossy age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1, criticality: medium}}
  - name: only the gateway limits its replies
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is lossy (was=answering age=6 loss=60 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=lossy age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
