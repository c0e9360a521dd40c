id: recorded-storage-hang
class: storage_failure
title: "Storage {hang.fields.name} {hang.fields.how}[[ on {node}]]"
summary: "Storage {hang.fields.name} {hang.fields.how}[[ on {node}]][[ from {hang.start}]][[ until {hang.end}]].[[ Its server {hang.fields.server} {hang.fields.pings}.]][[ It was then {hang.fields.left}, and no new mount is logged.]]"
phrases:
  hang.fields.how: {hung: hung, failing: returned errors}
  hang.fields.pings:
    answering: "still responded to pings"
    silent: "did not respond to pings either"
    dropping-large: "responded only to small pings"
    "*": "did not respond to pings reliably"
check: {name: "Hangs of storages that the recorder saw", fallback: true}
course: outage
headline:
  subject: "Storage {hang.fields.name}"
  says: "{hang.fields.how}"
  since: "has not been usable"
  now: "is not usable"
  recovered: "responded again"
  nodes_after: "on"
  reason: "storage {hang.fields.name} {hang.fields.how}"
  consequence: "[[It was then {hang.fields.left}.]]"
  lead: "[[Its server {hang.fields.server} {hang.fields.pings}.]]"
criticality: medium
severity_reason: "guests, backups and other tasks could not use the storage"
confidence: 0.97
breaks: "storage:{name}@{node}"
merge: {within: 15s, on: any, by: [name]}
find:
  - {as: hang, state: recorded.storage}
storages: "{hang.fields.name}"
diagnose:
  - text: "Check that storage {hang.fields.name} is mounted again, because writes to a bare directory fill the system disk"
    on: "{node}"
    command: "findmnt --real"
    expect: "the mount of the storage is listed."
    where: {left: unmounted}
  - text: "Check the log of the storage server, or the state of the disks, for the time of the outage"
    where: {pings: ["", answering]}
why: |
  Whatever reads or writes on a hung storage waits without a time limit, and usually logs nothing.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: a share hangs for three minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 storage nas is hung (was=responding age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 storage nas is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it is slow for ten seconds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 storage nas is hung (was=responding age=6)
        Mar 14 02:13:19 alpha pveforensics-recorder[812]: recorder/1 storage nas is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
