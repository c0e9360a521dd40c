id: recorded-interface-down
class: network_failure
title: "Interface {path.fields.nic}[[ on {node}]] {path.fields.fault}"
summary: "Interface {path.fields.nic}[[ on {node}]] {path.fields.fault}[[ at {path.start}]]. The node could not reach {path.fields.targets}[[ until {path.end}]]."
phrases:
  path.fields.fault:
    set-down: "was set down"
    removed: "was removed"
    detached: "was taken out of its bridge or bond"
    unaddressed: "lost its IP address"
check: {name: "Changes of interfaces that the recorder saw", fallback: true}
course: outage
headline:
  subject: "Interface {path.fields.nic}[[ on {node}]]"
  says: "{path.fields.fault}"
  since: "has been out of service"
  now: "is out of service"
  recovered: "was in service again"
  reason: "interface {path.fields.nic}[[ on {elsewhere}]] {path.fields.fault}"
criticality: high
severity_reason: "the interface carried no cluster, storage or guest traffic"
confidence: 0.97
find:
  - {as: path, state: recorded.path, where: {fault: [set-down, removed, detached, unaddressed]}}
guests: "{path.fields.guests}"
impact: {effect: unreachable, text: "Behind the interface that failed"}
diagnose:
  - text: "Check the journal for the command or the reload that changed {path.fields.nic}"
    on: "{node}"
    command: "journalctl --until {path.start} -r -n 50 | tac"
why: |
  Commands such as `ifdown` and `ip link`, and a reload of the network configuration, log little or nothing. A cable
  or a switch cannot cause this state.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: the NIC is set down
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is set-down (was=up age=2)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is silent (was=answering age=6 role=storage via=vmbr0 below=eno1)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is up (was=set-down age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=silent age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it loses its carrier instead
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
    expect: {fires: false}
