id: migrated-copy
stage: guests
goal: Leave {guest} on {node} stopped, because it was migrated to another cluster.
cautions:
  - Do not start or unlock this copy of {guest}. It has old data and the same addresses as the migrated guest.
forbids: ["{tool} unlock {vmid}", "{tool} start {vmid}", "ha-manager set {guest} --state started"]
steps:
  - role: check
    text: Check the guest on the cluster to which it was migrated.
    expect: it is running there.
    otherwise: Start it there, and repeat this check.
examples:
  - name: the start of the old copy was refused
    base: guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        lock: migrate
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: 1 69B3D010 VM is locked (migrate)
        UPID:alpha:00001000:00002000:69B3CF10:qmigrate:100:root@pam: 1 69B3D000 OK
      "alpha/var/log/pve/tasks/0/UPID:alpha:00001000:00002000:69B3CF10:qmigrate:100:root@pam:": |
        2026-03-13 08:47:12 remote: started tunnel worker 'UPID:east:00000A00:00000B00:69B3CF10:qmtunnel:100:root@pam!api:'
        TASK OK
    expect: {says: [Do not start or unlock], never: [qm unlock, qm start]}
