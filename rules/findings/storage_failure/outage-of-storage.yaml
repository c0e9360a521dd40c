id: outage-of-storage
class: storage_failure
title: "Storage {outage.fields.name} was {outage.fields.aspect}[[ on {node}]]"
summary: "Storage {outage.fields.name} was {outage.fields.aspect}[[ on {node}]][[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other outages of storages", fallback: true}
course: outage
headline:
  subject: "Storage {outage.fields.name}"
  says: "was {outage.fields.aspect}"
  since: "has been {outage.fields.aspect}"
  now: "is {outage.fields.aspect}"
  recovered: "was usable again"
  nodes_after: "on"
  reason: "storage {outage.fields.name} was {outage.fields.aspect}"
criticality: medium
severity_reason: "guests, backups and other tasks could not use the storage"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.storage, where: {aspect: [storage, space, io]}}
phrases:
  outage.fields.aspect: {storage: unavailable, space: full, io: "unable to complete writes"}
guests: "{outage.fields.guests}"
storages: "{outage.fields.name}"
diagnose:
  - text: "Check the state and the usage of the storage[[ on {node}]]"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
why: |
  Whatever reads or writes on the storage waits or fails.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: pvestatd reports it for minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:17 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:14:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:15:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:16:02 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a single poll is slow
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:17 alpha pvestatd[1820]: status update time (6.1 seconds)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
