id: recorded-peers-silent
class: network_failure
title: "{nodes} lost all peers on {path.fields.nic} at once"
summary: "Pings through {path.fields.nic}[[ on {node}]] to {path.fields.targets} were lost[[ from {path.start}]][[ until {path.end}]].[[ The link stayed {path.fields.link}.]]"
check: {name: "Losses of all peers that the recorder saw", fallback: true}
course: outage
headline:
  says: "lost all peers on {path.fields.nic} at once"
  since: "has reached no peer on {path.fields.nic}"
  since_many: "have reached no peer on {path.fields.nic}"
  now: "reaches no peer on {path.fields.nic}"
  now_many: "reach no peer on {path.fields.nic}"
  recovered: "had a network connection again"
  consequence: "[[The link stayed {path.fields.link}, which points to the switch or to something beyond it.]]"
  reason: "{path.fields.nic}[[ on {elsewhere}]] lost all peers at once[[ while its link stayed {path.fields.link}]]"
criticality: high
severity_reason: "the interface carried no cluster, storage or guest traffic"
criticality_when:
  - {to: info, because: "only pings were lost, and neither corosync nor a storage failed", when: {state: recorded.path, where: {only_pings: "yes", via: "{path.fields.via}"}, on: same, between: [path.start, path.start]}}
confidence: 0.9
merge: {within: 15s, on: any, subjects: any}
find:
  - {as: path, state: recorded.path, where: {fault: silent}}
  - {as: unfiltered, absence: {state: recorded.filter, between: [path.start, path.start + 30s]}, coverage: best_effort}
guests: "{path.fields.guests}"
impact: {effect: unreachable, text: "Behind the interface that failed"}
diagnose:
  - text: "Check the log of the switch for a restart, a changed VLAN or a port that spanning tree blocked"
why: |
  Independent hosts do not fail together. If none of them answers although the link is up, the switch has stopped
  forwarding, or the NIC hangs.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: the gateway and the NAS fall silent together
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is silent (was=answering age=6 role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:15 alpha pveforensics-recorder[812]: recorder/1 storage nas is hung (was=responding age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 storage nas is responding (was=hung age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=silent age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1, criticality: high}}
  - name: only the gateway falls silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
