# The live checks before a job is enabled or run. A failover since the collection has reversed the job.
# The fixes of `whatif` begin with them too.
id: check-replica
steps:
  - role: check
    text: Check that the job has not changed its direction.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "`pvesr status` lists the job to `local/{target}`."
    otherwise: Stop, and collect again.
  - role: check
    text: Check that the replica holds no data of its own, because the next run overwrites it.
    on: "{target}"
    command: zfs list -t all -o name,written,creation | grep -- -{vmid}-
    expect: "each disk on {target} has 0 in the second column (`WRITTEN`), and the same command on the source also lists its newest snapshot. Cloud-init volumes and those whose names begin with `old-` do not count."
    otherwise: Stop, and disable the job with `pvesr disable`. Enable it again once you have saved the data of the replica.
