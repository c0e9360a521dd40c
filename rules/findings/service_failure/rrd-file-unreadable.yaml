id: rrd-file-unreadable
class: service_failure
title: "An RRD statistics file[[ on {node}]] could not be read"
summary: "pmxcfs[[ on {node}]] could not update at least one RRD statistics file, which is likely damaged.[[ The first report names `{bad.fields.file}`.]]"
course: fault
check: "RRD statistics files"
impact: {harm: none}
headline:
  subject: "At least one RRD statistics file[[ on {node}]]"
  says: "was unreadable"
  since: "has been unreadable"
  now: "is unreadable"
  consequence: "Only the statistics graphs are affected."
criticality: low
severity_reason: "RRD files hold only the data for the statistics graphs"
confidence: 0.9
per: node
merge: 7d
find:
  - {as: bad, event: rrd_file_unreadable, on: same}
diagnose:
  - text: "List the RRD files that could not be updated"
    on: "{node}"
    command: "journalctl -u pve-cluster -g 'RRD update error' -n 50 --no-pager"
avoid: []
fix:
  - text: "Move each unreadable RRD file out of /var/lib/rrdcached/db and restart rrdcached, so that pmxcfs creates a new file"
    aim: restore
    caution: "The graphs lose the history that was stored in these files."
why: |
  pmxcfs stores the statistics of each node, guest and storage in an RRD file. It does not replace an empty or damaged file.
not_to_confuse:
  - "The message `illegal attempt to update using time`, which is about the clock."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: an empty file
    lines:
      alpha: |
        Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: RRD update error /var/lib/rrdcached/db/pve2-vm/101: mmaping file '/var/lib/rrdcached/db/pve2-vm/101': Invalid argument
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: an update that rrdcached rejected
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: RRDC update error /var/lib/rrdcached/db/pve2-vm/101: -1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
