id: replica-is-stale
class: replication_failure
title: "Replication job {job.fields.jobid} of {job.fields.guest} is {job.fields.age} behind"
summary: "The last known successful sync of job {job.fields.jobid}[[ from {node}]] to {job.fields.target} was {job.fields.age} old at the end of the collected data. Its schedule allows {job.fields.allowed} between runs.[[ Last error: “{job.fields.error}”.]]"
headline:
  subject: "The replica of {job.fields.guest} on {job.fields.target}"
  says: "fell behind after its last known update"
  since: "has not been updated"
  now: "is {job.fields.age} behind"
  consequence: "Replication is {job.fields.age} behind."
check: "Overdue replication jobs"
component: replication
course: fault
impact: {effect: unknown, text: "Replica is outdated"}
criticality: medium
severity_reason: "a failover would lose all data written since the last sync"
criticality_when:
  - {to: high, because: "the last known sync is more than a day old", when: {state: job.stale, where: {level: old, jobid: "{job.fields.jobid}"}, on: same}}
  - {to: high, because: "HA manages the guest and could start it from this replica", when: {state: job.stale, where: {ha: "yes", jobid: "{job.fields.jobid}"}, on: same}}
confidence: 0.85
per: node
find:
  - {as: job, state: job.stale, where: {level: [late, old]}, on: same}
guests: "{job.fields.guest}"
jobs: "{job.fields.jobid}"
avoid:
  - text: "Do not reboot {node} until a replication run has succeeded, because HA could start {job.fields.guest} from the outdated replica"
why: |
  A job is not retried while its target is down, so its failure count can stay low. The time of the last successful sync
  shows how current the replica is.
not_to_confuse:
  - "A target that was down for maintenance. The next run updates the replica."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: no run for a day and a half
    base: replicated-ha-guest
    files:
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_sync":1773320000,"last_try":1773450000}}}
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: three runs late
    base: replicated-ha-guest
    files:
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_sync":1773444600,"last_try":1773450000}}}
    expect: {fires: {nodes: [alpha]}}
  - name: the last run was a moment ago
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
