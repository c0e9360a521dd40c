id: recorded-pmxcfs-hang
class: service_failure
title: "pmxcfs (/etc/pve)[[ on {node}]] hung"
summary: "/etc/pve[[ on {node}]] did not respond[[ from {hang.start}]][[ until {hang.end}]]."
check: {name: "Hangs of pmxcfs that the recorder saw", fallback: true}
course: outage
headline:
  subject: "pmxcfs (/etc/pve)[[ on {node}]]"
  says: "hung"
  since: "has not responded"
  now: "does not respond"
  recovered: "responded again"
  reason: "pmxcfs[[ on {elsewhere}]] hung"
  consequence: "The guests of the node could not be managed."
criticality: medium
severity_reason: "the web interface, backups and every command that reads /etc/pve had to wait"
confidence: 0.97
breaks: "pmxcfs@{node}"
find:
  - {as: hang, state: recorded.service, where: {name: pmxcfs}}
diagnose:
  - text: "Read the messages of pmxcfs and corosync from before the hang"
    on: "{node}"
    command: "journalctl -u pve-cluster -u corosync --until {hang.start} -r -n 50 | tac"
why: |
  pmxcfs waits while corosync cannot deliver its messages or the system disk stalls. Running guests do not depend on it.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: pmxcfs hangs for three minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 service pmxcfs is hung (was=responding age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 service pmxcfs is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it waits for a new membership
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 service pmxcfs is hung (was=responding age=6)
        Mar 14 02:13:19 alpha pveforensics-recorder[812]: recorder/1 service pmxcfs is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
