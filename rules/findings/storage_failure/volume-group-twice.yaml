id: volume-group-twice
class: storage_failure
title: "{node} had more than one volume group with the same name[[ ({store.fields.name})]]"
summary: "{node} found more than one LVM volume group with the same name[[ ({store.fields.name})]]. LVM does not activate a volume group by an ambiguous name.[[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  says: "had duplicate volume groups[[ named {store.fields.name}]]"
  since: "has reported duplicate volume groups[[ named {store.fields.name}]] at least once"
  since_many: "have reported duplicate volume groups[[ named {store.fields.name}]] at least once"
  now: "has duplicate volume groups[[ named {store.fields.name}]]"
  now_many: "have duplicate volume groups[[ named {store.fields.name}]]"
  consequence: "LVM does not activate a volume group by an ambiguous name."
  reason: "volume groups[[ on {elsewhere}]] had the same name"
  weight: 24
impact: {effect: unknown, text: "Disk in the ambiguous volume group"}
check:
  name: "Duplicate volume group names"
  outputs: [lvm_complaints]
component: lvm
criticality: high
severity_reason: "the storage cannot be activated while its volume group name is ambiguous"
confidence: 0.93
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {how: twice}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose: []
avoid: []
fix: []
why: |
  Duplicate names usually appear when a disk from an earlier installation or a cloned disk is attached.
not_to_confuse:
  - "One volume group that is visible through several paths, which indicates a missing multipath configuration."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_lvm
examples:
  - name: an old disk was built in
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha lvm[611]:   WARNING: VG name vg1 is used by VGs sAmPLe-aaaa and sAmPLe-bbbb.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: one group
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha lvm[611]:   Found volume group "vg1" using metadata type lvm2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
