id: container-mount-failed
split_from: guest-locked
class: task_failure
title: "A volume of ct:{mount.fields.vmid} could not be mounted[[ on {node}]]"
summary: "A volume of ct:{mount.fields.vmid} could not be mounted[[ on {node}]][[ at {mount.start}]]: “{mount.fields.reason}”.[[ An action was also refused with “{lock.quote}”.]]"
headline:
  subject: "A volume of ct:{mount.fields.vmid}"
  says: "could not be mounted[[ on {node}]]"
  detail: "{mount.fields.reason}"
check: "Failed mounts of container volumes"
course: event
impact: {effect: unknown, text: "Mount failed"}
error: {text: "{mount.fields.reason}"}
criticality: low
severity_reason: "a failed mount affects only that container"
confidence: 0.93
per: node
merge: 10m
find:
  - {as: mount, event: guest.container_mount_failed, on: same}
  - {as: lock, event: lock.guest_locked, where: {gtype: CT, lock: [mounted, create]}, on: same, between: [mount.start, mount.end + 10s], optional: true}
  - {as: task, absence: {state: task.failed, where: {guest: {has: "ct:{mount.fields.vmid}"}}, on: same, between: [mount.start - 10m, mount.end + 10m]}, coverage: best_effort}
guests: "ct:{mount.fields.vmid}"
diagnose:
  - text: "Check the kernel log for the reason of the failed mount, and check the storage of the volume"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep -iE 'ext4|i/o error|thin' | tail -n 20; timeout -k 5 20 pvesm status"
    expect: "no I/O errors, and an active storage with free space. Otherwise, fix the storage first."
avoid: []
fix:
  - text: "Fix the storage or the file system of the volume, then repeat the operation on {guests}"
    aim: restore
    explained: false
why: |
  Proxmox VE mounts the volumes of a container to create, restore or change it. `pct mount` sets the lock `mounted`
  first, so a lock message right after a failed mount is a side effect.
not_to_confuse:
  - "A lock that an earlier task left behind."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html#pct_container_storage
examples:
  - name: the cleanup meets the lock
    files:
      alpha/setup.txt: |
        mount: /var/lib/lxc/311/rootfs: wrong fs type, bad option, bad superblock on /dev/loop2, missing codepage or helper program, or other error.
        mounting container failed
        command 'mount /dev/loop2 /var/lib/lxc/311/rootfs//' failed: exit code 32
        CT is locked (mounted)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a mount of the host fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha mount[7703]: mount: /mnt/usb: special device /dev/sdx1 does not exist.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
