id: outage-of-file-system
class: storage_failure
title: "The file system of {outage.fields.name}[[ on {node}]] rejected writes"
summary: "The file system of {outage.fields.name}[[ on {node}]] rejected writes[[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other outages of file systems", fallback: true}
course: outage
headline:
  subject: "The file system of {outage.fields.name}"
  says: "rejected writes"
  since: "has rejected writes"
  now: "rejects writes"
  recovered: "was writable again"
  nodes_after: "on"
  reason: "a file system rejected writes"
criticality: medium
severity_reason: "no data could be stored on the file system"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: [outage.storage, outage.guest], where: {aspect: writable}}
guests: "{outage.fields.guests}"
diagnose:
  - text: "Read the kernel log of {node} from the start of the outage"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --since {outage.start} --no-pager | head -n 100"
why: |
  A file system that the kernel has stopped accepts no writes until it is mounted again.
references:
  - https://docs.kernel.org/admin-guide/ext4.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: the kernel makes it read-only
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it only has recorded errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): error count since last fsck: 4
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
