id: root-full
class: resource_exhaustion
title: "The root file system of {node} is full"
summary: "`df`[[ on {node}]] shows the root file system at 100%. At most the blocks that are reserved for root are still free."
course: fault
headline:
  subject: "The root file system of {node}"
  says: "was full"
  since: "has been full"
  now: "is full"
  reason: "the root file system[[ on {elsewhere}]] was full"
check: "Root file system usage"
criticality: high
severity_reason: "pmxcfs, logs and locks need free space on the root file system"
confidence: 0.95
per: node
find:
  - {as: full, snapshot: df, rows: {mount: "/", percent: {above: 99}}, on: same}
look:
  - text: "Find what fills the disk, also below mount points"
    on: "{node}"
    command: "mkdir -p /run/root && mount --bind / /run/root && du -xh --max-depth=3 /run/root | sort -h | tail -n 20; umount /run/root"
    expect: "Often backups in the folder of a storage that was not mounted, below /run/root/mnt/pve."
hold:
  - text: "Delete nothing below /var/lib/pve-cluster, and no journals before those of the incident are saved elsewhere"
press:
  - text: "Move away what does not belong there; only then, if pve-cluster has failed, start it again"
    on: "{node}"
    caution: "First there must be room: without it the cluster file system does not come back, and an armed node is reset after 60 s."
    command: "systemctl restart pve-cluster"
why: |
  Without space pmxcfs cannot write its database: /etc/pve becomes read-only, guests cannot be changed or started, and a node that HA has armed
  may be reset by its watchdog.
not_to_confuse:
  - "A full backup storage on a file system of its own."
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
