id: volume-not-found
class: storage_failure
title: "A volume[[ on {node}]] was missing, inaccessible or busy"
summary: "{node} could not find, read, activate or deactivate a volume[[ at {gone.start}]]: “{gone.quote}”."
course: event
headline:
  subject: "A volume[[ on {node}]]"
  says: "was missing, inaccessible or busy"
  detail: "{gone.quote}"
check: "Missing guest volumes"
error: {text: "{gone.quote}"}
criticality: medium
severity_reason: "starts, backups and replication of a guest can fail if its volume is unavailable"
confidence: 0.85
per: node
merge: 1h
find:
  - {as: gone, event: guest.volume_missing, on: same}
  - as: known
    absence:
      any:
        - {state: task.failed, where: {ordinary: {not: refused}}, on: same, between: [gone.start - 10m, gone.end + 10m]}
        - {state: task.failed, where: {error: {contains: "{gone.fields.lv}"}}, on: same}
        - {state: task.failed, where: {error: {contains: "{gone.fields.volid}"}}, on: same}
        - {state: [storage.offline, storage.degraded], on: same, between: [gone.start - 10m, gone.end + 10m]}
        - {state: storage.offline, where: {kind: lvmthin, pool: "{gone.fields.lv2}"}, on: same}
        - {event: ha_service_start_failed, on: same, between: [gone.start - 1m, gone.end + 10m]}
    coverage: best_effort
causes:
  - {name: storage, cause: storage_stall, prior: 0.3, decided_by: "whether other volumes on the same storage are available"}
  - {name: configuration, cause: configuration, prior: 0.3, decided_by: "the volume name in the guest configuration against the content of the storage on all nodes"}
diagnose:
  - text: "List the volumes and check that they are active"
    on: "{node}"
    command: "lvs -a -o vg_name,lv_name,lv_attr,lv_size; zfs list -t volume,filesystem -o name,used"
    expect: "the volume is listed, for LVM with `a` (active) as its fifth attribute character. A volume that is not listed could be on another node."
avoid:
  - text: "Do not create a disk with the same name until you have checked that no node has the original"
fix:
  - text: "Start the guest on the node that has the disk, or activate the volume group or pool that contains it"
    caution: "A disk on another node can be an outdated replica. If the guest starts on it, replication later overwrites the newer data."
    aim: restore
    explained: false
why: |
  A guest cannot start without its disk. Its backups and replication jobs also fail.
not_to_confuse:
  - "An unused disk that was removed intentionally."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: a volume is not in its group
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: no such logical volume vmdata/thin1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: its task tells it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: no such logical volume vmdata/thin1
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmstart:310:root@pam: no such logical volume vmdata/thin1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
