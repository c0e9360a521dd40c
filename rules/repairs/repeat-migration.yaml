id: repeat-migration
stage: guests
goal: Repeat the migration of {label} if it is still needed.
goal_many: Repeat the migrations of {subjects} if they are still needed.
table: {Guest: guest, Source: source, Target: target}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a local ISO image and an unreachable target were tested.
  stopped_when: the replica had writes of its own
steps:
  # HA can retry by itself, and a migration runs even a disabled replication job.
  - {include: check-replica, each: replicas}
  - {include: correct-transfer, each: corrections}
  - role: change
    when: [target, is_vm]
    text: Migrate {every_guest}.
    on: "{source}"
    command: qm migrate {vmid} {target} --online[[ --with-local-disks {with_local_disks}]]
  - role: check
    when: target
    unless: is_vm
    text: Check that {target} has the storages and bridges of {every_guest}.
    on: "{target}"
    command: timeout -k 5 20 pvesm status; ip -br link
    expect: each of those storages is `active`, and each of those bridges is listed.
    otherwise: Stop. A container that cannot start on {target} stays down after its migration.
  - role: change
    when: target
    unless: is_vm
    text: Migrate {every_guest}. This restarts a running container.
    on: "{source}"
    command: pct migrate {vmid} {target} --restart
  - role: change
    unless: target
    acts: [read disks]
    text: Start the migration of {every_guest} again.
  - role: verify
    text: Verify the migration.
    on: "{source}"
    command: pvenode task list --limit 10
    expect: each new migration task ends with `OK` or `WARNINGS`.
    otherwise: Collect again, because the task log then has the next obstacle.
examples:
  - name: a local ISO image is attached
    base: missing-migration-network
    files:
      alpha/etc/pve/datacenter.cfg: "keyboard: en-us\n"
      alpha/etc/pve/storage.cfg: "dir: local\n\tpath /var/lib/vz\n\tcontent iso\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "cores: 1\nide2: local:iso/a.iso,media=cdrom\nmemory: 512\n"
      "alpha/var/log/pve/tasks/0/UPID:alpha:00001234:00015F90:69B4B694:qmigrate:100:root@pam:": |
        2026-03-14 01:15:00 starting migration of VM 100 to node 'beta' (192.0.2.12)
        2026-03-14 01:15:00 can't migrate local disk 'local:iso/a.iso': local cdrom image
        TASK ERROR: migration aborted
    expect: {commands: ["qm set 100 --ide2 none,media=cdrom", qm migrate 100 beta --online]}
  - name: a local ISO image is attached during a live migration
    base: missing-migration-network
    files:
      alpha/etc/pve/datacenter.cfg: "keyboard: en-us\n"
      alpha/etc/pve/storage.cfg: "dir: local\n\tpath /var/lib/vz\n\tcontent iso\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "cores: 1\nide2: local:iso/a.iso,media=cdrom\nmemory: 512\n"
      "alpha/var/log/pve/tasks/0/UPID:alpha:00001234:00015F90:69B4B694:qmigrate:100:root@pam:": |
        2026-03-14 01:15:00 starting migration of VM 100 to node 'beta' (192.0.2.12)
        2026-03-14 01:15:00 can't migrate local disk 'local:iso/a.iso': can't live migrate attached local disks without with-local-disks option
        TASK ERROR: migration aborted
    expect: {commands: ["qm set 100 --ide2 none,media=cdrom", qm migrate 100 beta --online]}
  - name: a replicated guest, and a failure that does not name the target
    base: missing-migration-network
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 512\nscsi0: local-zfs:vm-100-disk-0\n"
      alpha/etc/pve/replication.cfg: "local: 100-0\n\ttarget beta\n\tsource alpha\n"
      "alpha/var/log/pve/tasks/0/UPID:alpha:00001234:00015F90:69B4B694:qmigrate:100:root@pam:": |
        2026-03-14 01:15:00 conntrack state migration not supported or disabled, active connections might get dropped
        could not get migration ip: no IP address configured on local node for network '10.9.0.0/24'
        TASK ERROR: command '/usr/bin/ssh -e none root@192.0.2.12 pvecm mtunnel -migration_network 10.9.0.0/24 -get_migration_ip' failed: exit code 255
    expect: {commands: [pvesr status --guest 100, zfs list], says: [Start the migration]}
