id: container-disk-was-full
class: storage_failure
title: "The root disk of {guests} was likely full"
summary: "The usage of the root disk of {guests} rose to {full.fields.percent}% and stayed there[[ for {full.fields.lasted}]][[, until {full.fields.ended}]]. The rest of such a file system is usually reserved."
phrases:
  full.fields.ended: {enlarged: the disk was enlarged, freed: space was freed}
headline:
  subject: "The root disk of {guests}"
  says: "was likely full"
  since: "has likely been full"
  now: "is likely full"
  recovered: "had free space again"
  lead: "Its usage rose to {full.fields.percent}% and then stayed there, as it does if only reserved space is left."
check: {name: "Graphs of the root disks of containers", fallback: true}
course: outage
breaks: "disk-space:{guest}"
impact: {effect: unknown, text: "Likely unable to write new data"}
criticality: medium
severity_reason: "the services of a container fail when they cannot write"
confidence: 0.85
per: node
find:
  - {as: full, state: guest.disk_was_full, on: same}
guests: "{full.fields.guest}"
diagnose:
  - text: "Find out what filled the root disk of {guests}, because it can happen again"
    on: "the node of {guests}"
    command: "pct exec {vmid} -- timeout -k 5 20 du -xh -d 2 / | sort -h | tail"
  - text: "To determine the effect, add the journal of {guests} to the analysis"
    where: {has_log: ""}
    on: "the node of {guests}"
    command: "(umask 077; set -C; pct exec {vmid} -- journalctl -o short-iso-precise -n 100000 --no-pager > ct{vmid}.log)"
    expect: "a file for `analyze --guest-log {vmid}=ct{vmid}.log`."
why: |
  A container keeps running when its root disk is full. Only its own logs show the writes that fail.
not_to_confuse:
  - "A container that stopped writing just before its disk was full."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html#pct_container_storage
examples:
  - name: the usage stops at 93%
    lines:
      alpha: |
        2026-03-14T02:06:30+00:00 alpha pct[2448]: <root@pam> starting task UPID:alpha:00000994:00C28311:69B4C2A6:resize:200:root@pam:
        2026-03-14T02:06:31+00:00 alpha pct[2448]: <root@pam> end task UPID:alpha:00000994:00C28311:69B4C2A6:resize:200:root@pam: OK
    files:
      alpha/etc/pve/.rrd: "pve2.3-vm/200:86400:media:running:0:1773454200:1:0:268435456:745472:2000000:930000:0:0:0:0\n"
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nrootfs: local-lvm:vm-200-disk-0,size=8G\n"
      alpha/var/lib/rrdcached/journal/rrd.journal.1773453600.000001: |
        update /var/lib/rrdcached/db/pve2-vm/200 1773453600:1:0:268435456:745472:1000000:700000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453660:1:0:268435456:745472:1000000:930000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453720:1:0:268435456:745472:1000000:930000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453780:1:0:268435456:745472:1000000:930000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453840:1:0:268435456:745472:1000000:930000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453900:1:0:268435456:745472:1000000:930000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453960:1:0:268435456:745472:1000000:930000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773454020:1:0:268435456:745472:2000000:930000:0:0:0:0
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the disk is enlarged while it is still filling
    lines:
      alpha: |
        2026-03-14T02:06:30+00:00 alpha pct[2448]: <root@pam> starting task UPID:alpha:00000994:00C28311:69B4C2A6:resize:200:root@pam:
        2026-03-14T02:06:31+00:00 alpha pct[2448]: <root@pam> end task UPID:alpha:00000994:00C28311:69B4C2A6:resize:200:root@pam: OK
    files:
      alpha/etc/pve/.rrd: "pve2.3-vm/200:86400:media:running:0:1773454200:1:0:268435456:745472:2000000:930000:0:0:0:0\n"
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nrootfs: local-lvm:vm-200-disk-0,size=8G\n"
      alpha/var/lib/rrdcached/journal/rrd.journal.1773453600.000001: |
        update /var/lib/rrdcached/db/pve2-vm/200 1773453600:1:0:268435456:745472:1000000:900000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453660:1:0:268435456:745472:1000000:905000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453720:1:0:268435456:745472:1000000:910000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453780:1:0:268435456:745472:1000000:915000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453840:1:0:268435456:745472:1000000:920000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453900:1:0:268435456:745472:1000000:925000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773453960:1:0:268435456:745472:1000000:930000:0:0:0:0
        update /var/lib/rrdcached/db/pve2-vm/200 1773454020:1:0:268435456:745472:2000000:935000:0:0:0:0
    expect: {fires: false}
  - name: no metrics
    base: three-nodes
    expect: {could_not_check: true}
