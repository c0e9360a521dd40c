id: leftover-node
stage: leftovers
goal: Move {label} back to {home}, unless it is meant to stay on {node}. It was moved at {at}.
goal_many: Move {subjects} back, unless they are meant to stay on their new nodes.
table: {Guest: guest, Node: node, Former node: home}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  stopped_when: the former node still lacked the bridge
steps:
  # A container is stopped and moved before anything notices that it cannot start there.
  - role: check
    text: Check that the fault on {home} is fixed, and that the node has the storages and bridges of {every_guest}.
    on: "{home}"
    command: timeout -k 5 20 pvesm status; ip -br link show type bridge
    expect: each of those storages is `active`, and each of those bridges is listed.
    otherwise: Stop. A container that cannot start on {home} stays down after its migration.
  # A directory is also active while its share is not mounted, or if it is only marked as shared.
  - role: check
    text: Check that {home} has the disks of {every_guest}.
    on: "{home}"
    each: marked_storages
    command: timeout -k 5 20 pvesm list {item} --vmid {vmid}
    expect: the output lists the disks on that storage.
    otherwise: Stop. A migration does not copy the disks on a storage that is marked as shared.
  - role: change
    when: is_vm
    text: Migrate {every_guest}.
    on: "{node}"
    command: qm migrate {vmid} {home} --online
  - role: change
    unless: is_vm
    text: Migrate {every_guest}. This restarts a container.
    on: "{node}"
    command: pct migrate {vmid} {home} --restart
  - role: verify
    text: Verify the guests of {home}.
    on: "{home}"
    command: "{tool} list"
    expect: each migrated guest is listed as `running`.
examples:
  - name: migrated after a failed start
    files:
      alpha/etc/pve/storage.cfg: "nfs: nas\n\tserver nas\n\texport /vm\n"
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: "onboot: 1\nscsi0: nas:100/vm-100-disk-0.raw\n"
    lines:
      alpha: |
        Mar 14 02:09:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001001:00002000:69B4C33C:qmshutdown:100:root@pam: OK
        Mar 14 02:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001002:00003770:69B4C378:qmstart:100:root@pam: bridge 'vmbr1' does not exist
        Mar 14 02:12:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001003:00006650:69B4C3F0:qmigrate:100:root@pam: OK
        Mar 14 02:30:00 alpha pmxcfs[1411]: [status] notice: node has quorum
      beta: |
        Mar 14 02:20:02 beta pvedaemon[900]: <root@pam> end task UPID:beta:00001004:000121D0:69B4C5D0:qmstart:100:root@pam: OK
        Mar 14 02:30:00 beta pmxcfs[1411]: [status] notice: node has quorum
    expect: {commands: [pvesm status, qm migrate 100 alpha --online]}
  - name: stopped and migrated after it had started again
    files:
      alpha/etc/pve/storage.cfg: "nfs: nas\n\tserver nas\n\texport /vm\n"
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: "onboot: 1\nscsi0: nas:100/vm-100-disk-0.raw\n"
    lines:
      alpha: |
        Mar 14 02:09:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001001:00002000:69B4C33C:qmshutdown:100:root@pam: OK
        Mar 14 02:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001002:00003770:69B4C378:qmstart:100:root@pam: bridge 'vmbr1' does not exist
        Mar 14 02:11:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001005:00004EE0:69B4C3B4:qmstart:100:root@pam: OK
        Mar 14 02:11:42 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001006:00005E80:69B4C3DC:qmshutdown:100:root@pam: OK
        Mar 14 02:12:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001003:00006650:69B4C3F0:qmigrate:100:root@pam: OK
        Mar 14 02:30:00 alpha pmxcfs[1411]: [status] notice: node has quorum
      beta: |
        Mar 14 02:12:32 beta pvedaemon[900]: <root@pam> end task UPID:beta:00001004:00007208:69B4C40E:qmstart:100:root@pam: OK
        Mar 14 02:30:00 beta pmxcfs[1411]: [status] notice: node has quorum
    expect: {repair: false}
