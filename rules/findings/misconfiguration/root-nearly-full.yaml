id: root-nearly-full
class: misconfiguration
title: "The root file system[[ of {node}]] is nearly full"
summary: "`df`[[ on {node}]] shows the root file system at 95% or more[[ ({row.fields.percent}% used)]]."
check: "Free space on the root file system"
course: fault
headline:
  subject: "The root file system[[ of {node}]]"
  says: "was nearly full"
  since: "has been nearly full"
  now: "is nearly full"
  consequence: "If it fills up, pmxcfs and other services can no longer write."
  reason: "the root file system[[ of {elsewhere}]] was nearly full"
proof: [row]
criticality: medium
severity_reason: "a full root file system stops pmxcfs and logging"
confidence: 0.95
per: node
find:
  - {as: bomb, snapshot: df, rows: {mount: "/", percent: ["95", "96", "97", "98", "99"]}, on: same}
  - {as: row, state: config.root, on: same, optional: true}
look:
  - text: "Find what fills the disk, also below mount points"
    on: "{node}"
    command: "mkdir -p /run/root && mount --bind / /run/root && du -xh --max-depth=3 /run/root | sort -h | tail -n 20; umount /run/root"
    expect: "Often backups in the folder of a storage that was not mounted, below /run/root/mnt/pve."
hold:
  - text: "Do not delete journals before those of the incident are saved elsewhere"
press: []
later:
  - text: "Move away what does not belong there, then `apt clean`; read what `apt -s autoremove` would remove before doing it"
why: |
  When the root is full pmxcfs cannot write its database: /etc/pve becomes read-only, the HA lock is not renewed, and the node is fenced. A
  backup to a directory storage that is not mounted is the usual cause.
not_to_confuse:
  - "A full backup storage on a file system of its own."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: ninety-nine per cent
    files:
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   93G   1G 99% /
        tmpfs                tmpfs  16G   40M  16G   1% /dev/shm
    expect: {fires: {nodes: [alpha]}}
  - name: half full
    files:
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   93G   1G 50% /
        tmpfs                tmpfs  16G   40M  16G   1% /dev/shm
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
