id: drbd-copies-apart
class: replication_divergence
title: "DRBD volume {split.fields.disk} had a split-brain"
summary: "DRBD[[ on {node}]] detected a split-brain on {split.fields.disk}[[ at {split.start}]]. Both sides were modified while they were disconnected. Replication does not resume until the changes of one side are discarded."
headline:
  subject: "DRBD volume {split.fields.disk}"
  says: "reported a split-brain"
  since: "has been in split-brain"
  now: "is in split-brain"
  consequence: "Both sides hold different data."
  reason: "DRBD volume {split.fields.disk} had a split-brain"
check: "DRBD split-brain"
component: drbd
course: fault
criticality: catastrophic
severity_reason: "the changes of one side must be discarded to resume replication"
confidence: 0.97
per: node
merge: 1h
find:
  - {as: split, event: storage.copies_apart, on: same}
look:
  - text: "See which side has what, and where its guest runs"
    on: "{node}"
    command: "drbdadm status; qm list"
    allow: {program: "whoever uses DRBD has its tools"}
    expect: "`StandAlone` on both sides: nothing is replicated."
hold:
  - text: "Do not start the guest of {split.fields.disk} on the other node, and destroy neither copy, before it is known which one is right"
press:
  - text: "Decide which copy is right and save the other one; then let the other one connect again with `--discard-my-data`"
    caution: "Everything that was written to the discarded copy since they went apart is lost."
    haste: doubtful
why: |
  Each copy has writes that the other lacks, so neither can be brought up to date without losing some. Mostly the link between the nodes failed
  while the volume was in use on both, one after the other.
not_to_confuse:
  - "A copy that is only behind: it catches up by itself as soon as the link is back."
references:
  - https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-resolve-split-brain
examples:
  - name: both sides were written to
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: drbd vm-940-disk-1/0 drbd8 beta: Split-Brain detected but unresolved, dropping connection!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: the link is lost
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha kernel: drbd vm-940-disk-1 beta: conn( Connected -> NetworkFailure ) peer( Secondary -> Unknown )
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
