id: leftover-replication
stage: leftovers
goal: Enable replication job {job} of {guest} again. It is disabled, and replication.cfg was last changed at {at}.
goal_many: Enable the replication jobs {subjects} again.
goal_when:
  - text: Enable replication {every_job:job|jobs} {every_job} again, because the old disks on {every_target} have been set aside.
    when: is_set_aside
table: {Job: job, Source: source, Target: target}
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  stopped_when: the replica had writes of its own
steps:
  - include: check-replica
  - include: enable-replication
  - include: verify-replication
examples:
  - name: a job that ran until the outage
    base: repaired-start
    files:
      alpha/etc/pve/replication.cfg: "local: 100-0\n\ttarget beta\n\tsource alpha\n\tdisable\n"
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"last_sync":1773453600,"last_try":1773453600,"last_node":"alpha","fail_count":0}}}
      alpha/var/log/pveproxy/access.log: |
        192.0.2.40 - root@pam [14/03/2026:02:12:00 +0000] "PUT /api2/extjs/cluster/replication/100-0 HTTP/1.1" 200 25
    expect: {commands: [zfs list, pvesr enable 100-0]}
