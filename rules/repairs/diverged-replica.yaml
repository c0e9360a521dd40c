id: diverged-replica
stage: redundancy
restores: "job:{job}"
goal: Replace the replica of {guest} on {target} with a full sync from {source}.
goal_many: Replace the diverged replicas of {every_guest} with a full sync.
table: {Guest: guest, Job: job, Source: source, Target: target, Disks: datasets}
cautions:
  - Do not start a guest from its replica on {target} until the full sync has finished.
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  stopped_when: the guest was running on its replica
steps:
  - {include: check-job-still-fails, when: [is_unconfirmed, source, vmid]}
  - {include: check-job-still-fails, when: [cause=diverged, source, vmid], unless: is_unconfirmed}
  - role: protect
    each: enabled_jobs
    text: Disable replication, so that no run starts while you rename the disks.
    on: "{source}"
    command: pvesr disable {item}
  - role: check
    text: Check that {source} has the current data of {guest}, because the sync replaces the replica.
    on: both nodes
    command: zfs list -t all -o name,written,creation | grep -e NAME -e -{vmid}-
    expect: "{source} has every disk, and the guest is not missing any data, as it can be after a rollback or restore."
    otherwise: Stop, and leave the job disabled, because the replica on {target} may be the only copy of that data.
  - {include: rename-replica}
  - role: change
    text: Start the sync.
    on: "{source}"
    command: pvesr schedule-now {job}
  - {include: verify-replication}
afterward:
  - Destroy the `old-` volumes on {target} only after you have checked that their data is not needed.
examples:
  - name: an earlier replica was already set aside
    base: replicated-ha-guest
    lines:
      alpha: |
        Mar 14 02:30:05 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-100-disk-0
    files:
      beta/zfs-list.txt: |
        NAME  USED  AVAIL  REFER  MOUNTPOINT
        rpool/data/old-vm-100-disk-0  1G  100G  1G  -
        rpool/data/vm-100-disk-0  1G  100G  1G  -
    expect:
      commands:
        - pvesr disable 100-0
        - zfs rename rpool/data/vm-100-disk-0 rpool/data/old-2-vm-100-disk-0
        - pvesr enable 100-0
        - pvesr schedule-now 100-0
        - pvesr status
  - name: the source lacks the disk, so the replica is the only copy
    base: replicated-ha-guest
    lines:
      alpha: |
        Mar 14 02:30:05 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-100-disk-0
    files:
      alpha/zfs-list.txt: |
        NAME  USED  AVAIL  REFER  MOUNTPOINT
        rpool/data/vm-101-disk-0  1G  100G  1G  -
    expect: {repair: false}
