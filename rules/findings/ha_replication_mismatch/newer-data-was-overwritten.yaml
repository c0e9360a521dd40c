id: newer-data-was-overwritten
class: ha_replication_mismatch
title: "{back.fields.guest}[[ ({back.fields.name})]] lost the data last written on {back.fields.node_before}"
summary: "{back.fields.by} recovered {back.fields.guest} from {back.fields.node_before} {back.fields.job_basis} on {back.fields.node_after}, with {back.fields.data}[[ (by disk: {back.fields.disks})]]. Replication has since run from {back.fields.node_after} to {back.fields.node_before}[[, first as part of a migration at {back.fields.migrated_at}]]. {back.fields.volumes_listed} the data written after the last sync[[ at {back.fields.last}]].[[ Of the former disks, only {back.fields.saved_in} remained under another name.]][[ The job appears to have been behind its schedule, which allows {back.fields.allowed} between runs.]]"
headline:
  subject: "{back.fields.guest}"
  says: "was recovered on {back.fields.node_after} with {back.fields.data}"
  consequence: "Replication has since overwritten the newer data[[, {unlisted.fields.volumes_listed}]]."
phrases:
  unlisted.fields.volumes_listed: {"no": "unless its volumes were renamed first"}
  back.fields.by: {ha: "HA", hand: "An administrator"}
  back.fields.job_basis:
    own_disks: "using its original disks"
    shown: "using its replica"
    assumed: "using what was likely a replica"
  back.fields.volumes_listed:
    "yes": "That overwrote"
    "no": "The bundle does not list the volumes on {back.fields.node_before}. Unless they were renamed or copied first, replication overwrote"
check: "Data overwritten after HA recovery"
component: replication
course: event
impact: {effect: data_lost, text: "Data since the last sync was lost"}
criticality: high
severity_reason: "the data written after the last sync has been overwritten"
confidence: 0.9
confidence_when:
  - {add: -0.1, because: "nothing in the bundle shows a replication run before the failure", when: {state: guest.restored, where: {guest: "{back.fields.guest}", job_basis: assumed}, on: same}}
per: node
find:
  - {as: back, state: guest.restored, where: {overwritten: "yes", saved: "no"}, on: same}
  - {as: unlisted, state: guest.restored, where: {guest: "{back.fields.guest}", volumes_listed: "no"}, on: same, between: [back.start, back.start], optional: true}
jobs: "{back.fields.jobid}"
diagnose:
  - text: "Check {back.fields.guest} for missing data, such as email, transactions or log entries written since the last sync before the failover"
  - text: "Check whether a snapshot or backup still has the writes that the failover lost"
    on: "{back.fields.node_before}"
    command: "zfs list -t snapshot -o name,creation | grep -v @__replicate_"
avoid: []
fix: []
prevent:
  - text: "Shorten the replication interval to reduce the data loss in the next failover"
    where: {job_basis: {not: own_disks}, diverged_at: ""}
why: |
  After a recovery, the replication job reverses its direction automatically. Its first run overwrites the disks on the
  old node with the data of the new node.
not_to_confuse:
  - "A job that has not run since the recovery. In that case, the old node still has the newer data."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the job has run from the new node since
    base: three-nodes
    lines:
      beta: |
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: local-zfs:vm-100-disk-0,size=32G
      beta/etc/pve/replication.cfg: |
        local: 100-0
          target alpha
          source beta
      beta/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/alpha":{"duration":4.1,"fail_count":0,"last_sync":1773453600,"last_try":1773453600}}}
    expect: {fires: {nodes: [beta], criticality: high}}
  - name: the old node is still away
    base: three-nodes
    lines:
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 beta systemd[1]: Started x.service.
        Mar 14 01:06:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: local-zfs:vm-100-disk-0,size=32G
      beta/etc/pve/replication.cfg: |
        local: 100-0
          target alpha
          source beta
      beta/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/alpha":{"fail_count":1,"last_sync":0,"last_try":1773450900,"error":"command failed: exit code 255"}}}
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
