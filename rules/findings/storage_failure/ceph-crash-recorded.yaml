id: ceph-crash-recorded
class: storage_failure
title: "Ceph has crash reports of {crashes.fields.daemons}"
summary: "`ceph crash ls` lists crashes of {crashes.fields.daemons} that have not been archived ({crashes.fields.unarchived} in total). The latest was on {crashes.fields.date} (UTC)."
check:
  name: "Ceph crash reports"
  fallback: true
component: ceph
course: fault
reading: true
headline:
  subject: "Ceph"
  says: "had crash reports of {crashes.fields.daemons}"
  since: "has had crash reports of {crashes.fields.daemons}"
  now: "has crash reports of {crashes.fields.daemons}"
criticality: low
severity_reason: "a crash report does not mean that the daemon is still down"
merge: {within: 1d, on: any}
confidence: 0.95
per: node
find:
  - {as: crashes, snapshot: ceph_crashes, rows: {new: "*"}, on: same}
diagnose:
  - text: "Read the latest Ceph crash report"
    on: "any node"
    command: "timeout -k 5 20 ceph crash info {crashes.fields.newest}"
    expect: "a backtrace, and the failed assertion or I/O error if there was one."
avoid: []
fix: []
prevent:
  - text: "Archive each Ceph crash report after you have reviewed it"
why: |
  systemd restarts a Ceph daemon after a crash, so the report can be the only remaining sign of it.
not_to_confuse:
  - "A daemon that was stopped or killed, which leaves no report."
references:
  - https://docs.ceph.com/en/latest/mgr/crash/
examples:
  - name: an OSD aborted
    files:
      alpha/output.txt: |
        ID                                                                ENTITY  NEW
        2026-03-14T20:30:14.279109Z_308ab98f-8fc0-436e-b3b4-5fd8e57f1dd9  osd.0    *
    expect: {fires: {nodes: [alpha]}}
  - name: the report was archived
    files:
      alpha/output.txt: |
        ID                                                                ENTITY  NEW
        2026-03-14T20:30:14.279109Z_308ab98f-8fc0-436e-b3b4-5fd8e57f1dd9  osd.0
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
