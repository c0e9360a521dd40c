id: container-volume-full
class: storage_failure
title: "{full.fields.option} of {guests} {full.fields.lacks}"
summary: "The collected state shows that the file system at {full.fields.mount} in {guests} {full.fields.lacks}."
phrases:
  full.fields.option: {rootfs: The root disk, "*": "The volume {full.fields.mount}"}
  full.fields.lacks: {space: has no free space, inodes: has no free inodes}
headline:
  subject: "{full.fields.option} of {guests}"
  says: "was full"
  since: "has been full"
  now: "is full"
  lead: "{full.fields.option} of {guests} {full.fields.lacks}."
  mechanism: "[[A subvolume shares the free space of storage {full.fields.storage}, so the container cannot write once that is full.]]"
check: {name: "Free space and inodes of running containers", fallback: true}
course: outage
kind: state
breaks: "disk-space:{guest}"
impact: {effect: unknown, text: "Unable to write new data"}
criticality: medium
severity_reason: "the services of a container fail when they cannot write"
confidence: 0.97
per: node
find:
  - {as: full, state: guest.disk_full, on: same}
guests: "{full.fields.guest}"
storages: "{full.fields.storage}"
diagnose:
  - text: "Check the space and the inodes of {guests}"
    on: "{node}"
    command: "timeout -k 5 20 pct exec {vmid} -- df -h {full.fields.mount}; timeout -k 5 20 pct exec {vmid} -- df -i {full.fields.mount}"
why: |
  A container keeps running when one of its volumes is full. Its graph shows neither mount points nor inodes, and stays
  below 100% on ext4, which reserves some space.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html#pct_container_storage
examples:
  - name: no inodes are left
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: mail\nrootfs: local-lvm:vm-200-disk-0,size=8G\n"
      alpha/commands/container-space.txt: "### [alpha] query container_space ###\n# began 2026-03-14T02:30:00+0000, limit 15 s\nvmid=200\toption=rootfs\tmount=/\tstate=present\tsize=8000000000\tused=3000000000\tavailable=4500000000\tinodes=524288\tfree_inodes=0\n# ended 2026-03-14T02:30:01+0000, ok, exit 0\n"
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: Btrfs counts no inodes
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: mail\nrootfs: local-btrfs:200/subvol-200-disk-0.subvol\n"
      alpha/commands/container-space.txt: "### [alpha] query container_space ###\n# began 2026-03-14T02:30:00+0000, limit 15 s\nvmid=200\toption=rootfs\tmount=/\tstate=present\tsize=8000000000\tused=3000000000\tavailable=4500000000\tinodes=0\tfree_inodes=0\n# ended 2026-03-14T02:30:01+0000, ok, exit 0\n"
    expect: {fires: false}
  - name: the query was not run
    base: three-nodes
    expect: {could_not_check: true}
