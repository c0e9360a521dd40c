id: thin-pool-inactive
class: storage_failure
title: "LVM-thin storage {store.fields.storage}[[ on {node}]] was not active"
summary: "LVM-thin storage {store.fields.storage}[[ on {node}]] was not active. Guests cannot use an inactive storage.[[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "LVM-thin storage {store.fields.storage}[[ on {node}]]"
  says: "was not active"
  since: "has been inactive"
  now: "is not active"
  reason: "LVM-thin storage {store.fields.storage}[[ on {elsewhere}]] was not active"
impact: {effect: unknown, text: "Disk on the inactive LVM-thin storage"}
check:
  name: "Inactive LVM-thin storages"
  outputs: [lvs, lv_states]
  denied_by_errors: [thin_inactive]
component: lvm
error: {text: "{store.fields.error}", lines: [store]}
criticality: high
severity_reason: "guests with disks on an inactive storage cannot start"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: lvmthin, how: [inactive, ""]}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check why the thin pool is not active"
    on: "{node}"
    command: "lvs -a; journalctl -b -t lvm --no-pager | tail -n 50"
    expect: "no activation errors. The message “Manual repair required” indicates damaged metadata. If the `_tmeta` or `_tdata` volume is active, deactivate it first."
avoid: []
fix:
  - text: "If the thin pool is inactive, activate it with `lvchange -ay`, after deactivating its `_tmeta` and `_tdata` volumes if only those are active"
    aim: restore
    explained: false
why: |
  Guests with disks on an LVM-thin storage cannot start until both the storage and its thin pool are active.
not_to_confuse:
  - "A pool in a volume group that is not meant to be active on this node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_lvm
examples:
  - name: lvs shows it without its `a`
    files:
      alpha/lvs.txt: |2
          LV   VG  Attr       LSize   Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert
          data vg1 twi---tz-- 600.00g             
          root vg1 -wi-ao----  50.00g
    expect: {fires: {nodes: [alpha]}}
  - name: lvscan shows it, and all disks on it
    files:
      alpha/lvscan.txt: |2
          ACTIVE            '/dev/vg1/root' [50.00 GiB] inherit
          inactive          '/dev/vg1/data' [600.00 GiB] inherit
          inactive          '/dev/vg1/vm-101-disk-0' [32.00 GiB] inherit
    expect: {fires: {nodes: [alpha]}}
  - name: lvdisplay calls it not available
    files:
      alpha/lvdisplay.txt: |2
          --- Logical volume ---
          LV Name                data
          VG Name                vg1
          LV Pool metadata       data_tmeta
          LV Pool data           data_tdata
          LV Status              NOT available

          --- Logical volume ---
          LV Path                /dev/vg1/root
          LV Name                root
          VG Name                vg1
          LV Status              available
    expect: {fires: {nodes: [alpha]}}
  - name: guests that are off, on an active pool
    files:
      alpha/lvscan.txt: |2
          ACTIVE            '/dev/vg1/root' [50.00 GiB] inherit
          ACTIVE            '/dev/vg1/data' [600.00 GiB] inherit
          inactive          '/dev/vg1/vm-101-disk-0' [32.00 GiB] inherit
    expect: {fires: false}
  - name: an active pool
    files:
      alpha/lvs.txt: |2
          LV   VG  Attr       LSize   Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert
          data vg1 twi-aotz-- 600.00g             41.20  9.13
          root vg1 -wi-ao----  50.00g
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
