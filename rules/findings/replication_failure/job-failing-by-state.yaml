id: job-failing-by-state
class: replication_failure
title: "Replication[[ job {job.fields.jobid}]] to {job.fields.target} is failing"
summary: "The replication status[[ on {node}]] shows a failure count of {job.fields.failures} for the job[[ {job.fields.jobid}]][[ of {job.fields.guest}]] to {job.fields.target}.[[ Error: “{job.fields.error}”.]][[ The last successful sync was at {job.start}.]][[ `LastSync` reads `{job.fields.last_written}`.]]"
headline:
  subject: "Replication[[ job {job.fields.jobid}]] to {job.fields.target}"
  says: "had its last successful sync and then failed"
  since: "has not succeeded"
  now: "is failing"
  lead: "The failure count is {job.fields.failures}.[[ A failover would lose everything written since the last sync at {job.start}.]]"
  detail: "[[{job.fields.error}]]"
check: "Failures in the replication job status"
component: replication
course: fault
kind: state
impact: {effect: unknown, text: "Replication is failing"}
error: {text: "{job.fields.error}", during: replication}
criticality: medium
severity_reason: "the replica is not updated while the job fails"
criticality_when:
  - {to: high, because: "the job failed more than three times in a row", when: {state: job.failing, where: {failures: {above: 3}, jobid: "{job.fields.jobid}"}, on: same}}
confidence: 0.95
per: node
find:
  - {as: job, state: job.failing, on: same}
  - {as: unexplained, absence: {state: job.failed, where: {jobid: "{job.fields.jobid}", cause: [target_full, ssh_key], recovered: ""}, on: same}, coverage: best_effort}
guests: "{job.fields.guest}"
jobs: "{job.fields.jobid}"
why: |
  A failed run does not update the replica. After three consecutive failures, the job is retried only every 30 minutes.
not_to_confuse:
  - "Runs that fail because the target is down. They resume automatically when it is online again."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the guest's own configuration is not in the bundle
    files:
      alpha/etc/pve/replication.cfg: |
        local: 120-1
        	target gamma
        	schedule */15
        	source alpha
      alpha/pvesr.txt: |
        JobID   Target            LastSync             Duration  FailCount  State
        120-1   gamma        2026-03-14_01:20:49  46.2s     3          FAILED
    expect: {fires: {nodes: [alpha]}}
  - name: twelve failures
    base: replicated-ha-guest
    files:
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":12,"last_sync":1773449940,"last_try":1773450000,"error":"command failed: exit code 255"}}}
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: pvesr status alone
    files:
      pvesr-status.txt: |
        JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
        100-0      Yes        local/beta            2026-03-11_01:00:03  2026-03-14_02:30:00        2.1          9 command failed: exit code 255
    expect: {fires: {criticality: high}}
  - name: one failure
    base: replicated-ha-guest
    files:
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":1,"last_sync":1773449940,"last_try":1773450000,"error":"command failed: exit code 255"}}}
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the last run was good
    base: replicated-ha-guest
    files:
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_sync":1773449940,"last_try":1773450000}}}
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
