id: guest-configured-twice
class: misconfiguration
title: "Guest {twice.fields.vmid} had two configuration files"
summary: "pmxcfs[[ on {node}]] found two configurations with the ID {twice.fields.vmid}[[ at {twice.start}]]. If both are started and use the same disks, the data can be corrupted."
check: "Duplicate guest IDs reported by pmxcfs"
course: fault
headline:
  subject: "Guest {twice.fields.vmid}"
  says: "was found configured twice"
  since: "has been configured twice"
  now: "is configured twice"
  consequence: "Starting the guest twice can corrupt its disks."
criticality: medium
severity_reason: "the guest could be started twice"
confidence: 0.95
per: node
merge: {within: 1d, on: any}
find:
  - {as: twice, event: pmxcfs_duplicate_vmid, on: same}
diagnose:
  - text: "List the configuration files of the guest"
    on: "any node"
    command: "ls -l /etc/pve/nodes/*/*/{twice.fields.vmid}.conf"
    expect: "only one file is listed. If there are two, compare their disks and modification times."
avoid:
  - text: "Do not start guest {twice.fields.vmid} on any node until one of the two configurations is removed"
fix:
  - text: "Move the unused configuration from /etc/pve to a directory under /root"
    aim: prevent
    follows_check: true
    caution: "Do not delete any disks. Both configurations may refer to the only copy."
why: |
  A guest ID must be unique in a cluster. Duplicates can result from a manually copied file or from a node that joined
  with its own guests.
not_to_confuse:
  - "A replica, which has disks on another node but no configuration there."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: pmxcfs finds it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[1411]: [status] crit: detected duplicate VMID 310
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[1411]: [dcdb] notice: all data is up to date
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pvestatd[1820]: auth key pair too old, rotating..
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
