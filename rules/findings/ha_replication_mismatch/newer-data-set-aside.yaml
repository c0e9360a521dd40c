id: newer-data-set-aside
split_from: [came-back-with-old-data, newer-data-was-overwritten]
class: ha_replication_mismatch
title: "The data that {back.fields.guest}[[ ({back.fields.name})]] last wrote on {back.fields.node_before} is {back.fields.saved} in {back.fields.saved_in}"
summary: "{back.fields.by} recovered {back.fields.guest} from {back.fields.node_before} using its replica on {back.fields.node_after}, with {back.fields.data}. The data written after the last sync[[ at {back.fields.last}]] is {back.fields.saved} in {back.fields.saved_in} on {back.fields.node_before}. The disks that the guest uses now do not contain that data."
headline:
  subject: "{back.fields.guest}"
  says: "was recovered on {back.fields.node_after} with {back.fields.data}"
  consequence: "The newer data is {back.fields.saved} on {back.fields.node_before}."
phrases:
  back.fields.by: {ha: "HA", hand: "An administrator"}
  back.fields.saved: {"yes": "preserved", likely: "likely preserved"}
check: "Data set aside after HA recovery"
component: replication
course: event
impact: {effect: unknown, text: "Newer data is in a renamed volume"}
criticality: medium
severity_reason: "the data written after the last sync still has to be copied into the guest"
confidence: 0.9
confidence_when:
  - {add: -0.15, because: "no snapshot shows that the volume is the disk from the time of the failure", when: {state: guest.restored, where: {guest: "{back.fields.guest}", saved: likely}, on: same}}
per: node
find:
  - {as: back, state: guest.restored, where: {saved: ["yes", likely]}, on: same}
jobs: "{back.fields.jobid}"
diagnose:
  - text: "Check whether {back.fields.guest} needs any of the newer data in {back.fields.saved_in}"
    on: "{back.fields.node_before}"
    command: "zfs list -o name,written,creation | grep -E -- 'WRITTEN|-{vmid}-'"
    expect: "`WRITTEN` is the amount of data that was written to the renamed volume after the last sync."
avoid:
  - text: "Do not destroy {back.fields.saved_in} on {back.fields.node_before} until you have copied the data that {back.fields.guest} needs"
fix: []
why: |
  After a recovery, replication reverses its direction and replaces the disks on the old node. A volume that was renamed
  before that run keeps the data that was written between the last sync and the failure.
not_to_confuse:
  - "A volume that was renamed on an earlier occasion. Its last replication snapshot is older."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the disk was renamed before the job ran back
    base: three-nodes
    lines:
      beta: |
        Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: local-zfs:vm-100-disk-0,size=32G
      beta/etc/pve/replication.cfg: |
        local: 100-0
          target alpha
          source beta
      alpha/zfs-snapshots.txt: |
        rpool/data/old-vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-100-disk-0@__replicate_100-0_1773453600__	2222222222222222222	1773453601
    expect: {fires: {nodes: [beta], criticality: medium}}
  - name: the job ran back onto the disk itself
    base: three-nodes
    lines:
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 beta systemd[1]: Started x.service.
        Mar 14 01:06:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: local-zfs:vm-100-disk-0,size=32G
      beta/etc/pve/replication.cfg: |
        local: 100-0
          target alpha
          source beta
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773453600__	2222222222222222222	1773453601
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
