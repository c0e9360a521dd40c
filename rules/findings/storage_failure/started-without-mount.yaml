id: started-without-mount
class: storage_failure
title: "Storage {start.fields.left_storage} was likely not mounted when {node} tried to start {guests}"
summary: "The start of {start.fields.guest} on {node} failed[[: “{start.fields.reason}”]]. The unit {start.fields.failed_mount} had failed at {mount.start}, and no later mount was logged before that start."
headline:
  subject: "{guests}"
  says: "could not start on {node}"
  because: "storage {start.fields.left_storage} was likely not mounted there ({start.fields.failed_mount} had failed)"
  reason: "storage {start.fields.left_storage} was likely not mounted on {node}"
  weight: 60
  mechanism: "Without `is_mountpoint`, a directory storage stays active while nothing is mounted there, and its disks appear to be missing."
check: "Mounts of shared directories at failed starts"
course: event
impact: {effect: down, text: "Storage not mounted"}
proof: [start, mount]
criticality: high
severity_reason: "the guest cannot run on a node that does not see its disk"
confidence: 0.85
per: node
merge: {within: 15m, on: same, by: [left_storage]}
find:
  - {as: start, state: task.failed, where: {how: start, failed_mount: {not: ""}}, on: same}
  - {as: mount, event: service.failed, where: {unit: "{start.fields.failed_mount}"}, on: same, between: [start.start - 400d, start.start], pick: last}
  - {as: tried, state: task.failed, where: {type: qmigrate, guest: "{start.fields.guest}", reason: "{start.fields.reason}"}, on: any, between: [start.start - 30m, start.start], optional: true}
guests: "{start.fields.guest}"
diagnose:
  - text: "Check why {start.fields.failed_mount} failed"
    on: "{node}"
    command: "journalctl -u {start.fields.failed_mount} -n 30"
avoid:
  - text: "Do not create a new disk for {guests} or restore a backup over it while storage {start.fields.left_storage} is not mounted"
    while: down
fix:
  - text: "Mount the directory of storage {start.fields.left_storage}"
    on: "{node}"
    command: "systemctl start {start.fields.failed_mount}"
    aim: restore
    while: down
prevent:
  - text: "Set `is_mountpoint` for storage {start.fields.left_storage}, so that it is offline while it is not mounted"
why: |
  A migration does not copy the disks on a storage that is marked as shared. The new node must have mounted it.
not_to_confuse:
  - "A local directory that is marked as shared. In that case, the disk is still on the former node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_directory
examples:
  - name: the share had failed to mount on the new node
    files:
      beta/etc/pve/storage.cfg: "dir: images\n\tpath /srv/images\n\tshared 1\n"
      beta/etc/pve/nodes/beta/qemu-server/100.conf: "scsi0: images:100/vm-100-disk-0.raw\n"
    lines:
      beta: |
        Mar 14 02:00:05 beta systemd[1]: srv-images.mount: Failed with result 'exit-code'.
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: volume 'images:100/vm-100-disk-0.raw' does not exist
    expect: {fires: {nodes: [beta]}}
  - name: another mount had failed
    files:
      beta/etc/pve/storage.cfg: "dir: images\n\tpath /srv/images\n\tshared 1\n"
      beta/etc/pve/nodes/beta/qemu-server/100.conf: "scsi0: images:100/vm-100-disk-0.raw\n"
    lines:
      beta: |
        Mar 14 02:00:05 beta systemd[1]: srv-backup.mount: Failed with result 'exit-code'.
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: volume 'images:100/vm-100-disk-0.raw' does not exist
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
