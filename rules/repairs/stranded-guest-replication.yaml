# A recovery reverses the replication job even if the guest cannot start, for example because one disk is excluded.
id: stranded-guest-replication
stage: data
goal: "Keep replication from overwriting the disks of {guest} on {home}."
goal_many: "Keep replication from overwriting the original disks of {subjects}."
forbids:
  - {text: "pvesr schedule-now {item}", each: jobs}
steps:
  - role: protect
    text: "Disable the replication of {every_guest} until the move back to {home}."
    on: "{any_node}"
    each: jobs
    command: "pvesr disable {item}"
  - role: verify
    text: "Verify that the replication of {every_guest} is disabled."
    on: "{any_node}"
    command: "pvesr list"
    expect: "`no` in the column `Enabled`. That does not stop a run in progress, so wait while `pvesr status` on the guest's node shows `SYNCING`."
examples:
  - name: only one of two disks is replicated
    base: three-nodes
    files:
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
        scsi0: local-lvm:vm-100-disk-0,replicate=0,size=32G
        scsi1: local-zfs:vm-100-disk-1,size=32G
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target alpha
          source beta
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: no such logical volume pve/vm-100-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:100
    expect: {commands: [pvesr disable 100-0]}
  - name: no job is known
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: no such logical volume pve/vm-100-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:100
    expect: {repair: false}
