# The bundle does not show that the replica is unchanged. A job retries by itself, so removing the cause of its failure
# overwrites the replica too, and the check comes first.
id: failing-replication-undecided
stage: redundancy
restores: "job:{job}"
goal: Restore replication[[ job {job}]][[ to {target}]] without overwriting data on the replica.
goal_many: Restore the replication jobs[[ {every_job}]] without overwriting data on their replicas.
goal_when:
  - {when: likely_works, text: "Confirm that replication {every_job:job|jobs} {every_job} {every_job:works|work} again."}
table: {Job: job}
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered a mount point that cannot be replicated.
  stopped_when: the replica had writes of its own
steps:
  - {include: check-job-still-fails, when: [is_unconfirmed, source, vmid]}
  - role: check
    when: target
    text: Check that the replica holds no data of its own, because the next run overwrites it.
    on: "{target}"
    command: "zfs list -t all -o name,written,creation[[ | grep -e NAME -e -{vmid}-]]"
    expect: each disk without the prefix `old-` has a `WRITTEN` of 0, and the source also has its newest snapshot. Only then continue, and run the job again.
    otherwise: Stop, and disable the job. Enable it again once you have saved the data of the replica.
  - role: check
    unless: target
    text: Check that the replica holds no data of its own, because the next run overwrites it.
    on: the replication target
    command: "zfs list -t all -o name,written,creation[[ | grep -e NAME -e -{vmid}-]]"
    expect: each disk without the prefix `old-` has a `WRITTEN` of 0, and the source also has its newest snapshot. Only then continue, and run the job again.
    otherwise: Stop, and disable the job. Enable it again once you have saved the data of the replica.
  - {include: replication-cause}
  - {include: run-replication, when: [corrections, enabled_jobs]}
  - {include: verify-replication, when: [source, vmid]}
examples:
  - name: no list shows the replica
    base: replicated-ha-guest
    lines:
      alpha: |
        Mar 14 02:30:05 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - command '/usr/bin/ssh root@192.0.2.2 -- pvesr prepare-local-job 100-0' failed: exit code 255
    files:
      alpha/var/log/pve/replicate/100-0: |
        2026-03-14 02:30:04 100-0: start replication job
        2026-03-14 02:30:05 100-0: (remote_prepare_local_job) Host key verification failed.
        2026-03-14 02:30:05 100-0: end replication job with error: command '/usr/bin/ssh root@192.0.2.2 -- pvesr prepare-local-job 100-0' failed: exit code 255
    expect: {commands: [zfs list, is-active pve-cluster, pvecm updatecerts], never: [schedule-now, pvesr enable]}
  - name: no job fails
    base: replicated-ha-guest
    expect: {repair: false}
  - name: the target is back from a planned reboot, and the job has not been retried
    base: replicated-ha-guest
    lines:
      alpha: |
        Mar 14 02:30:05 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - command '/usr/bin/ssh -o 'HostKeyAlias=beta' root@192.0.2.2 -- pvesr prepare-local-job 100-0' failed: exit code 255
      beta: |
        Mar 14 02:29:00 beta systemd-logind[700]: System is rebooting.
        Mar 14 02:29:30 beta systemd-shutdown[1]: Rebooting.
        Mar 14 02:31:00 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:31:20 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
    files:
      alpha/pvesr-status.txt: |
        JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
        100-0      Yes        local/beta            2026-03-14_02:15:00  2026-03-14_02:35:00   3.100000          1 command '/usr/bin/ssh -o 'HostKeyAlias=beta' root@192.0.2.2 -- pvesr prepare-local-job 100-0' failed: exit code 255
    expect: {commands: [zfs list, pvesr status]}
