id: root-full
class: resource_exhaustion
title: "The root file system of {node} is full"
summary: "`df`[[ on {node}]] shows the root file system at 100%."
course: fault
headline:
  subject: "The root file system of {node}"
  says: "was full"
  since: "has been full"
  now: "is full"
  reason: "the root file system[[ on {elsewhere}]] was full"
  mechanism: "The logs and the configuration are stored on the root file system, so services can fail when they have to write."
check: "Root file system usage of 100% in df"
weighed_as: [disk_full]
criticality: high
severity_reason: "pmxcfs, logs and locks need free space on the root file system"
confidence: 0.95
per: node
find:
  - {as: full, snapshot: df, rows: {mount: "/", percent: {above: 99}}, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Monitor the usage of the root file system with an alert at 80%, and store backups and ISO images on another file system"
why: |
  pmxcfs cannot write its database when the root file system is full. /etc/pve then becomes read-only, guests cannot be
  changed or started, and an armed HA watchdog can reset the node.
not_to_confuse:
  - "A full backup storage on a separate file system."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: nothing left
    files:
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   90G     0 100% /
        tmpfs                tmpfs  16G   40M  16G   1% /dev/shm
    expect: {fires: {nodes: [alpha]}}
  - name: nearly full
    files:
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   89G  500M  99% /
        tmpfs                tmpfs  16G   40M  16G   1% /dev/shm
    expect: {fires: false}
  - name: no df
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
