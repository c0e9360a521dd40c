id: runs-from-left-over-disk
class: ha_replication_mismatch
title: "{old.fields.guest}[[ ({old.fields.name})]] was started on {old.fields.node_after} from an old leftover disk"
summary: "HA recovered {old.fields.guest} from {old.fields.node_before} to {old.fields.node_after}. Its disk is on local storage, and no replication job copies it to that node. The guest started from an old disk that was left on {old.fields.node_after}[[, with data up to {old.fields.age} old]]. Its current disk is on {old.fields.node_before}."
headline:
  subject: "{old.fields.guest}"
  says: "started on {old.fields.node_after} from an old leftover disk"
  since: "has been using an old leftover disk on {old.fields.node_after}"
  now: "is using an old leftover disk on {old.fields.node_after}"
  because: "HA recovered the guest without its current disk, which is on {old.fields.node_before}"
check: "Guests started from leftover disks"
component: ha
course: fault
kind: state
impact: {effect: data_lost, text: "Started from an old leftover disk"}
criticality: catastrophic
severity_reason: "the guest was started from an outdated disk and writes new data to it"
confidence: 0.88
per: node
find:
  - {as: old, state: guest.left_over, on: same}
guests: "{old.fields.guest}"
diagnose:
  - text: "Check the age of the disk that {old.fields.guest} is using"
    on: "{old.fields.node_after}"
    command: "zfs list -Hp -t snapshot -o name,creation | grep -- -{old.fields.vmid}-disk-; lvs -o name,lv_time | grep -- -{old.fields.vmid}-disk-"
    expect: "the newest snapshot, or the creation time of the volume, indicates the age of the data."
avoid:
  - text: "Do not delete either disk of {old.fields.guest}, because {old.fields.node_before} has the data up to the failure and {old.fields.node_after} has the data written since"
    urgency: overwritten
fix:
  - text: "Shut down {old.fields.guest} before it writes more data, then start it on {old.fields.node_before} from its current disk"
    aim: protect_data
    caution: "Move only the configuration file in /etc/pve/nodes. Do not migrate the guest, because a migration copies the outdated disk."
    urgency: overwritten
prevent:
  - text: "Replicate {old.fields.guest} to the nodes on which HA may start it, or restrict it to its node with {ha_restriction}"
why: |
  HA does not verify the contents of a disk. A volume of the same name left by an old replication job or migration lets
  the guest start without any error, but with outdated data.
not_to_confuse:
  - "A guest that was recovered from its replica, which is as old as the last sync."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: no job copies the guest, and it started on another node all the same
    base: three-nodes
    lines:
      beta: |
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
        Mar 14 01:12:12 beta pve-ha-lrm[2062]: service status vm:100 started
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
      alpha/etc/pve/replication.cfg: |
        local: 200-0
          target beta
          source alpha
    expect: {fires: {nodes: [beta], criticality: catastrophic}}
  - name: a job copies it there
    base: three-nodes
    lines:
      beta: |
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
        Mar 14 01:12:12 beta pve-ha-lrm[2062]: service status vm:100 started
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
          source alpha
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
