id: root-nearly-full
class: misconfiguration
title: "The root file system[[ of {node}]] is nearly full"
summary: "`df`[[ on {node}]] shows the root file system at 95% or more[[ ({row.fields.percent}% used)]]."
check:
  name: "Root file system usage of 95% to 99% in df"
  denied_by_classes: [resource_exhaustion]
  denied_by_errors: [no-space]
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
  - {as: risk, snapshot: df, rows: {mount: "/", percent: ["95", "96", "97", "98", "99"]}, on: same}
  - {as: row, state: config.root, on: same, optional: true}
diagnose:
  - text: "Find the largest directories on the root file system, including those hidden below mount points"
    on: "{node}"
    command: "mkdir -p /run/root && mount --bind / /run/root && du -xh --max-depth=3 /run/root | sort -h | tail -n 20; umount /run/root"
    expect: "the largest directories are listed. Backups written to an unmounted storage appear under /run/root/mnt/pve."
avoid:
  - text: "Do not delete journal files before the logs of the incident are saved elsewhere"
fix: []
prevent:
  - text: "Move unneeded files off the root file system and run `apt clean`. Review the output of `apt -s autoremove` before you remove packages"
why: |
  If the root file system fills up, pmxcfs cannot write its database, and a node with active HA can be fenced. A common
  cause is a backup to a directory storage that is not mounted.
not_to_confuse:
  - "A full backup storage on a separate file system."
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
