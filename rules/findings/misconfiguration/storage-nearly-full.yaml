id: storage-nearly-full
class: misconfiguration
title: "Storage {risk.fields.storage} on {risk.node} is nearly full"
summary: "Storage {risk.fields.storage} is {risk.fields.percent}% full[[, and its metadata is {risk.fields.metadata}% full]].[[ It holds disks of {risk.fields.guests} of the guests on {risk.node}.]]"
check:
  name: "Nearly full storages in the storage status"
  denied_by_classes: [resource_exhaustion, storage_failure]
  denied_by_errors: [full]
course: fault
headline:
  subject: "Storage {risk.fields.storage}[[ on {node}]]"
  says: "was {risk.fields.percent}% full[[ (metadata {risk.fields.metadata}%)]]"
  since: "has been {risk.fields.percent}% full[[ (metadata {risk.fields.metadata}%)]]"
  now: "is {risk.fields.percent}% full[[ (metadata {risk.fields.metadata}%)]]"
  consequence: "Writes that need new space fail once it fills up."
criticality: medium
severity_reason: "writes fail once the storage is full"
confidence: 0.95
per: node
merge: 0s
find:
  - {as: risk, state: config.capacity, on: same}
storages: "{risk.fields.storage}"
diagnose:
  - text: "Check the current usage of the storage"
    on: "{risk.node}"
    command: "timeout -k 5 20 pvesm status; lvs -a -o+data_percent,metadata_percent"
avoid:
  - text: "Do not create snapshots on {risk.fields.storage}, and do not restore or replicate to it"
fix:
  - text: "Free up space by removing old backups, snapshots and unused disks. On thin-provisioned storage, also run `fstrim -av` inside the guests"
    aim: prevent
    caution: "A volume of a guest on another node is not unused. It can be a replica or the only copy of newer data. A volume that no guest lists can be the only copy of its data, as after a failed restore."
why: |
  When a storage fills up, backups and replication to it fail. On thin-provisioned storage, all its guests can also get
  write errors or hang at the same time.
not_to_confuse:
  - "A backup storage that is pruned and deliberately kept near its limit."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: ninety-nine per cent
    files:
      alpha/pvesm-status.txt: |
        Name             Type     Status           Total            Used       Available        %
        local-zfs     zfspool     active       100000000        9900000        1000000   99.10%
        nas               nfs     active       900000000        10000000       890000000    1.11%
    expect: {fires: {nodes: [alpha], criticality: medium, count: 1}}
  - name: the metadata of a thin pool
    files:
      alpha/lvs.txt: |
          LV   VG  Attr       LSize  Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert
          data pve twi-aotz-- <1.67t             61.02  93.11
          root pve -wi-ao---- 96.00g
    expect: {fires: {nodes: [alpha]}}
  - name: a shared storage is reported once
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
            server 192.0.2.9
            export /backup
            content backup
      alpha/pvesm-status.txt: |
        Name  Type  Status  Total    Used    Available  %
        nas   nfs   active  1000000  980000  20000     98.00%
      beta/pvesm-status.txt: |
        Name  Type  Status  Total    Used    Available  %
        nas   nfs   active  1000000  980000  20000     98.00%
    expect: {fires: {count: 1}}
  - name: half full
    files:
      alpha/pvesm-status.txt: |
        Name             Type     Status           Total            Used       Available        %
        local-zfs     zfspool     active       100000000        5000000        1000000   50.10%
        nas               nfs     active       900000000        10000000       890000000    1.11%
    expect: {fires: false}
  - name: the list of neither
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
