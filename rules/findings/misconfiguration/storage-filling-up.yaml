id: storage-filling-up
class: misconfiguration
title: "Storage {risk.fields.storage} on {risk.node} is filling up"
summary: "Storage {risk.fields.storage} is {risk.fields.percent}% full. Over the last {risk.fields.observed_days} days, it has grown by about {risk.fields.daily_percent}% of its size per day. At that rate, it will be full within {risk.fields.time_left}."
check:
  name: "Storages that will be full within a week"
  denied_by_classes: [resource_exhaustion, storage_failure]
course: fault
headline:
  subject: "Storage {risk.fields.storage}[[ on {node}]]"
  says: "was filling up"
  since: "has been filling up"
  now: "is filling up"
  consequence: "At the current rate, it will be full within {risk.fields.time_left}."
criticality: medium
severity_reason: "writes fail once the storage is full"
confidence: 0.95
per: node
merge: 0s
find:
  - {as: risk, state: config.growth, on: same, where: {present: "yes"}}
storages: "{risk.fields.storage}"
fix:
  - text: "Extend {risk.fields.storage}, or find what is growing, such as snapshots or backups without a retention limit"
    aim: prevent
    caution: "A volume of a guest on another node is not unused. It can be a replica or the only copy of newer data."
why: |
  When a storage fills up, backups and replication to it fail, and its guests can get write errors. The prediction
  assumes that the usual daily growth of the last four to eight days continues.
not_to_confuse:
  - "A new backup storage whose retention limit has not been reached yet."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: steady growth
    files:
      alpha/syslog: |
        2026-03-14T02:20:00+00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
      alpha/var/lib/rrdcached/journal/rrd.journal.1773000000.0: |
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773018000:1000:700
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773104400:1000:730
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773190800:1000:760
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773277200:1000:790
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773363600:1000:820
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773450000:1000:850
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a single jump
    files:
      alpha/syslog: |
        2026-03-14T02:20:00+00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
      alpha/var/lib/rrdcached/journal/rrd.journal.1773000000.0: |
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773018000:1000:400
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773104400:1000:400
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773190800:1000:400
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773277200:1000:850
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773363600:1000:850
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773450000:1000:850
    expect: {fires: false}
  - name: no metrics
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
  - name: too few days
    files:
      alpha/syslog: |
        2026-03-14T02:20:00+00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
      alpha/var/lib/rrdcached/journal/rrd.journal.1773000000.0: |
        update /var/lib/rrdcached/db/pve2-storage/alpha/nas 1773450000:1000:850
    expect: {could_not_check: true}
