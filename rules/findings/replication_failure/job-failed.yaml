id: job-failed
class: replication_failure
title: "Replication job {job.fields.jobid} failed[[ on {node}]]"
summary: "Replication job {job.fields.jobid} of guest {job.fields.guest} failed[[ on {node}]].[[ The problem was detected at {job.start}.]][[ Its target {job.fields.target} had been shut down on request.]][[ Error: “{job.fields.error}”]]"
headline:
  subject: "Replication job {job.fields.jobid}[[ on {node}]]"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  because: "[[sshd on {job.fields.refused_by} refused the login of root ({job.fields.refusing_option})]][[the {expired.fields.what} of root on {expired.node} had expired]]"
  lead: "[[The run failed when it asked {job.fields.asked_for_ip} for its address in the migration network. That takes a working SSH login, and exactly one such address.]][[The run failed while it transferred {job.fields.unsent_volume} to {job.fields.peer}.]]"
check: "Failed replication runs"
component: replication
course: fault
intermittent: {count: {above: 1}}
impact: {effect: unknown, text: "Replication failed"}
error: {text: "{job.fields.error}", said_by: "{job.fields.said_by}", during: replication}
criticality: medium
severity_reason: "the replica is not updated while the job fails"
criticality_when:
  - {to: info, because: "the target node had been shut down on request", when: {state: job.failed, where: {jobid: "{job.fields.jobid}", cause: target_stopped}, on: same, between: [job.start, job.start]}}
  - {to: low, because: "the job has succeeded since", when: {state: job.failed, where: {jobid: "{job.fields.jobid}", recovered: "yes", count: {below: 4}}, on: same, between: [job.start, job.start + 365d]}}
  - {to: medium, because: "the job failed more than three times but has succeeded since", when: {state: job.failed, where: {jobid: "{job.fields.jobid}", recovered: "yes"}, on: same, between: [job.start, job.start + 365d]}}
  - {to: high, because: "the job failed more than three times", when: {state: job.failed, where: {jobid: "{job.fields.jobid}", count: {above: 3}}, on: same}}
confidence: 0.95
per: node
merge: {within: 1h, by: [cause, recovered]}
find:
  - {as: job, state: job.failed, where: {cause: [no_quorum, unreachable, command_failed, clock, location, configuration, busy, stated, unknown, target_stopped]}, on: same}
  - as: expired
    all:
      - {event: ssh_root_expired, on: other, between: [job.start - 3s, job.start + 3s]}
      - {state: job.failed, where: {jobid: "{job.fields.jobid}", cause: [command_failed, unknown], refused_by: ""}, on: same, between: [job.start, job.start]}
    optional: true
phrases:
  expired.fields.what: {"": account}
jobs: "{job.fields.jobid}"
guests: "{job.fields.sid}"
causes:
  - name: target
    cause: network
    prior: -0.5
    for:
      - {weight: 3.5, because: "an error of this job shows that the connection to the target failed", state: job.failed, where: {jobid: "{job.fields.jobid}", error: "{job.fields.error}", cause: unreachable}, on: same}
      - {weight: 2.0, because: "the remote command failed while a node was unreachable", all: [{state: job.failed, where: {jobid: "{job.fields.jobid}", error: "{job.fields.error}", cause: [unreachable, command_failed]}, on: same}, {state: node.unreachable, where: {manner: [vanished]}, on: any, between: [job.start - 2m, job.start + 1m]}]}
    against:
      - {weight: 5.5, because: "the error is not a connection error", state: job.failed, where: {jobid: "{job.fields.jobid}", cause: stated}, on: same, between: [job.start, job.start]}
      - {weight: 5.5, because: "a connection was refused, which points to the SSH server or a firewall", state: job.failed, where: {jobid: "{job.fields.jobid}", error: {contains: "connection refused"}}, on: same}
    decided_by: "the SSH connection from the source to the target over the migration network"
  - name: target-stopped
    cause: planned
    prior: -3.0
    for:
      - {weight: 7.0, stated: true, because: "the target node was in a requested shutdown or reboot", state: job.failed, where: {jobid: "{job.fields.jobid}", cause: target_stopped}, on: same, between: [job.start, job.start]}
    decided_by: "the logs of the target"
  - name: storage
    cause: storage_stall
    prior: -0.5
    for:
      - {weight: 2.0, because: "an error of this job is a timeout, a lock conflict or a busy dataset", state: job.failed, where: {jobid: "{job.fields.jobid}", cause: busy}, on: same}
    decided_by: "the free space and the state of both pools"
  - name: configuration
    cause: configuration
    prior: -0.5
    for:
      - {weight: 3.0, stated: true, because: "an error of this job names something that is missing, disabled or unsupported", state: job.failed, where: {jobid: "{job.fields.jobid}", cause: [configuration, diverged]}, on: same}
      - {weight: 5.0, stated: true, because: "the target cannot receive guests with its current settings", state: node.closed_to_transfers, where: {jobs: {has: "{job.fields.jobid}"}}, on: any, between: [job.start, job.start]}
    decided_by: "the guest's disks, the storages of both nodes and the snapshots on both sides"
  - name: clock
    cause: clock_step
    prior: -2.0
    for:
      - {weight: 6.0, stated: true, because: "an error of this job shows that the last sync time is ahead of this node's clock", state: job.failed, where: {jobid: "{job.fields.jobid}", cause: clock}, on: same}
    decided_by: "`timedatectl` and `chronyc tracking` on the node and its peers"
  - name: location
    cause: operator
    prior: -2.0
    for:
      - {weight: 6.0, because: "the target reports the guest as local, so its configuration was likely moved or recovered there", state: job.failed, where: {jobid: "{job.fields.jobid}", cause: location}, on: same}
    decided_by: "the location of the guest's configuration (`ls /etc/pve/nodes/*/*/{job.fields.guest}.conf`)"
  - name: no-quorum
    cause: network
    prior: -2.0
    for:
      - {weight: 5.0, because: "the node had no quorum, and corosync or NIC errors were logged", all: [{state: job.failed, where: {jobid: "{job.fields.jobid}", cause: no_quorum}, on: same}, {state: node.network_trouble, where: {explained_by: "", peer_may_be_down: {not: "yes"}}, on: same, between: [job.start - 10m, job.start]}]}
    against:
      - {weight: 5.5, because: "the error is not a connection error", state: job.failed, where: {jobid: "{job.fields.jobid}", cause: stated}, on: same, between: [job.start, job.start]}
    decided_by: "the quorum state of the node at that time"
  - name: unknown
    cause: unknown
    prior: 0.0
    decided_by: "[[/var/log/pve/replicate/{job.fields.kept_log} on the source]][[`zpool history` on both nodes, because a later run has overwritten the log of job {job.fields.overwritten_log}]]"
fix:
  - text: "Check that sshd on {job.fields.refused_by} admits the other nodes (`PermitRootLogin`, `AllowUsers`)"
    aim: restore
    where: {refused_by: {not: ""}, admitted_at: ""}
why: |
  A failed run does not update the replica. Data written since the last successful sync is lost if the guest has to
  start from the replica.
not_to_confuse:
  - "A target that is down for maintenance. The job resumes when the target is online again."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: an earlier recovery does not lower the severity of a new failure
    lines:
      alpha: |
        Mar 14 02:13:08 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command 'zfs snapshot tank/vm-101-disk-0@__replicate_101-0_1773454387__' failed: got timeout
        Mar 14 08:13:08 alpha pvescheduler[1601]: 101-0: got unexpected replication job error - command 'zfs snapshot tank/vm-101-disk-0@__replicate_101-0_1773475987__' failed: got timeout
    files:
      alpha/var/log/pve/replicate/101-0: |
        2026-03-14 02:30:07 101-0: start replication job
        2026-03-14 02:30:07 101-0: guest => VM 101, running => 2291
        2026-03-14 02:30:09 101-0: end replication job
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the error tells no reason
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:15:04 alpha pvescheduler[8021]: 101-0: got unexpected replication job error - command 'set -o pipefail && pvesm export tank:vm-101-disk-0 zfs - -with-snapshots 1 -snapshot __replicate_101-0_1773454504__ -base __replicate_101-0_1773453604__' failed: exit code 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: the target is unreachable
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command '/usr/bin/ssh -e none -o 'BatchMode=yes' root@192.0.2.2 -- pvesr prepare-local-job 101-0 local-zfs:vm-101-disk-0' failed: No route to host
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: network}}
  - name: exit code 255 alone does not show a cause
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command '/usr/bin/ssh -e none -o 'BatchMode=yes' root@192.0.2.2 -- pvesr prepare-local-job 101-0 local-zfs:vm-101-disk-0' failed: exit code 255
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: unknown}}
  - name: the target is being rebooted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command '/usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=beta' root@192.0.2.2 -- pvesr prepare-local-job 101-0 local-zfs:vm-101-disk-0' failed: exit code 255
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:12:00 beta systemd-logind[702]: System is rebooting.
        Mar 14 02:12:40 beta systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:14:30 beta kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: planned, criticality: info}}
  - name: the target has been back from its reboot for five minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:19:37 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command '/usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=beta' root@192.0.2.2 -- pvesr prepare-local-job 101-0 local-zfs:vm-101-disk-0' failed: exit code 255
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:12:00 beta systemd-logind[702]: System is rebooting.
        Mar 14 02:12:40 beta systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:14:30 beta kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: unknown}}
  - name: once, and the job has succeeded since
    base: replicated-ha-guest
    lines:
      alpha: |
        Mar 14 00:30:07 alpha pvescheduler[1501]: 100-0: got unexpected replication job error - command '/usr/bin/ssh root@192.0.2.2 -- pvesr' failed: exit code 255
        Mar 14 01:02:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"duration":4.1,"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: its own log
    files:
      alpha/var/log/pve/replicate/101-0: |
        2026-03-14 02:13:07 101-0: start replication job
        2026-03-14 02:13:07 101-0: guest => VM 101, running => 2291
        2026-03-14 02:13:08 101-0: end replication job with error: got timeout
    expect: {fires: {nodes: [alpha]}}
  - name: a disk on a storage that cannot replicate
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - missing replicate feature on volume 'local-lvm:vm-101-disk-2'
    expect: {fires: {nodes: [alpha], cause: configuration}}
  - name: the target has no address in the migration network
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - failed to get ip for node 'beta' in network '198.51.100.0/24'
    expect: {fires: {nodes: [alpha]}}
  - name: the target returns nothing
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - prepare remote node failed - no result
    expect: {fires: {nodes: [alpha]}}
  - name: the clock went back
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - start time before last sync (1773450787 <= 1773451000) - abort sync
    expect: {fires: {nodes: [alpha], cause: clock_step}}
  - name: a migration holds the guest for the moment
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started x.service.
        Mar 14 02:06:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - can't lock file '/var/lock/pve-manager/pve-migrate-101' - got timeout
    expect: {fires: false}
  - name: it succeeds
    files:
      alpha/var/log/pve/replicate/101-0: |
        2026-03-14 02:13:07 101-0: start replication job
        2026-03-14 02:13:07 101-0: guest => VM 101, running => 2291
        2026-03-14 02:13:08 101-0: end replication job
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
