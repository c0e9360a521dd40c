id: recorded-no-carrier
class: network_failure
title: "NIC {path.fields.nic}[[ on {nodes}]] lost its link"
summary: "NIC {path.fields.nic}[[ on {node}]] had no carrier[[ from {path.start}]][[ until {path.end}]], although it was not set down. The node could not reach {path.fields.targets}."
check: {name: "Link losses that the recorder saw", fallback: true}
course: outage
headline:
  subject: "NIC {path.fields.nic}[[ on {nodes}]]"
  says: "lost its link"
  since: "has had no link"
  now: "has no link"
  recovered: "had a link again"
  reason: "NIC {path.fields.nic}[[ on {elsewhere}]] lost its link"
  lead: "The NIC had no carrier, which points to its cable or to the device at the other end."
criticality: high
severity_reason: "a NIC without a link carries no cluster, storage or guest traffic"
confidence: 0.97
find:
  - {as: path, state: recorded.path, where: {fault: no-carrier, shared: "no"}}
guests: "{path.fields.guests}"
impact: {effect: unreachable, text: "Behind the interface that failed"}
diagnose:
  - text: "Check the log of the switch for the port to which {path.fields.nic} on {node} is connected"
fix:
  - text: "Reconnect or replace the cable of {path.fields.nic}, and check that its switch port is enabled"
    aim: restore
    acts: ["reconnect nodes"]
    while: lasting
why: |
  A NIC loses its carrier if its cable is unplugged or damaged, or if the switch port is disabled or has no power.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: the cable is out for three minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is no-carrier (was=up age=2)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is silent (was=answering age=6 role=storage via=vmbr0 below=eno1)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is up (was=no-carrier age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=silent age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another NIC loses its link
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:09 alpha pveforensics-recorder[812]: recorder/1 nic eno4 is no-carrier (was=up age=2)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is silent (was=answering age=6 role=storage via=vmbr0 below=eno1)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 nic eno4 is up (was=no-carrier age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=silent age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
