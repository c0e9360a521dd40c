id: outage-of-replication
class: replication_failure
title: "Replication job {outage.fields.name} failed"
summary: "Replication job {outage.fields.name} failed[[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other failed replication jobs", fallback: true}
course: fault
headline:
  subject: "Replication job {outage.fields.name}"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  recovered: "succeeded again"
criticality: medium
severity_reason: "a failover would lose everything since the last sync"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.job, where: {aspect: job}}
jobs: "{outage.fields.name}"
impact: {interrupts: replication}
diagnose:
  - text: "Check the state of the replication jobs[[ on {node}]]"
    on: "{node}"
    command: "pvesr status"
why: |
  The replica becomes older for as long as the job fails.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: a run fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - got timeout
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: no run fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: starting server
    expect: {fires: false}
