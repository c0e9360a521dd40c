id: failing-replication
stage: redundancy
restores: "job:{job}"
goal: Bring the replica of {guest} on {target} up to date.
goal_many: Bring the outdated replicas of {every_guest} up to date.
goal_when:
  - {when: likely_works, text: "Confirm that replication {every_job:job|jobs} {every_job} {every_job:works|work} again."}
table: {Guest: guest, Job: job, Source: source, Target: target}
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered a full target, and a storage that was not enabled on the target.
  stopped_when: the replica had writes of its own
steps:
  - {include: check-job-still-fails, when: [is_unconfirmed, source, vmid]}
  # A job retries by itself, so removing the cause of its failure already overwrites the replica.
  - {include: check-replica}
  - {include: replication-cause}
  - {include: enable-replication, unless: enabled_jobs}
  - {include: run-replication}
  - {include: verify-replication}
examples:
  - name: the replica is unchanged
    base: replicated-ha-guest
    lines:
      alpha: |
        Mar 14 02:30:05 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - command '/usr/bin/ssh root@192.0.2.2 -- pvesr prepare-local-job 100-0' failed: exit code 255
    files:
      alpha/var/log/pve/replicate/100-0: |
        2026-03-14 02:30:04 100-0: start replication job
        2026-03-14 02:30:05 100-0: (remote_prepare_local_job) Host key verification failed.
        2026-03-14 02:30:05 100-0: end replication job with error: command '/usr/bin/ssh root@192.0.2.2 -- pvesr prepare-local-job 100-0' failed: exit code 255
      alpha/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/vm-100-disk-0  4M  volume
        rpool/data/vm-100-disk-0@__replicate_100-0_1773453300__  0  snapshot
      beta/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/vm-100-disk-0  0  volume
        rpool/data/vm-100-disk-0@__replicate_100-0_1773453300__  0  snapshot
    expect: {commands: [zfs list, is-active pve-cluster, pvecm updatecerts, pvesr schedule-now 100-0, pvesr status], never: [pvesr enable], says: [do not count]}
  - name: a disk cannot be replicated
    base: replicated-ha-guest
    lines:
      alpha: |
        Mar 14 02:30:05 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - missing replicate feature on volume 'local:100/a.raw'
    files:
      alpha/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/vm-100-disk-0  0  volume
        rpool/data/vm-100-disk-0@__replicate_100-0_1773453300__  0  snapshot
      beta/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/vm-100-disk-0  0  volume
        rpool/data/vm-100-disk-0@__replicate_100-0_1773453300__  0  snapshot
    expect: {says: [replicate=0], never: [tail]}
  - name: no job fails
    base: replicated-ha-guest
    expect: {repair: false}
