id: share-stale
stage: storage
restores: "storage:{storage}@{node}"
goal: Mount the share {storage}[[ on {node}]] again.
goal_many: Mount the {subjects:share|shares} {subjects} again.
goal_when:
  - text: Check that the file server still exports the {every_storage:share|shares} {every_storage} to {every_node}. Then remount {every_storage:the|each} share if its mount is stale.
    when: may_be_hung
table: {Storage: storage, Node: node, Mount point: mount}
tested:
  extent: repair
  version: Debian 13 with Linux 6.12
  limits: It covered an NFS share without guest disks.
steps:
  - role: check
    text: Identify the mount that is stale.
    on: "{node}"
    command: "timeout -k 5 20 df -t nfs -t nfs4 -t cifs"
    expect: "No mount reports `Stale file handle`."
    otherwise: Shut down the guests that have disks on that mount, and then unmount and mount it without force. Check first that these guests can start again.
    unless: mount
    last: true
  # After a change of its file IDs, a server can still answer `stat -f`.
  - role: check
    text: Check that the mount is still stale.
    on: "{node}"
    command: "timeout -k 5 20 stat -f {mount} && timeout -k 5 20 stat {mount}"
    expect: "`Stale file handle`."
    otherwise: Stop, and do not unmount it. If the command times out, restore the file server first.
    unless: may_be_hung
  - role: check
    text: Check whether the mount is stale or hung. The server answers, and the log does not show which it is.
    on: "{node}"
    command: "timeout -k 5 20 stat -f {mount} && timeout -k 5 20 stat {mount}"
    expect: "`Stale file handle`."
    otherwise: Stop, and do not unmount it. If the command times out, restore the file service on the server or the network path to it, including its MTU. The mount then resumes. If access is denied, correct the permissions of the share.
    when: may_be_hung
  # A share that is no longer exported is also reported as stale.
  - role: check
    text: Check on the file server that it still exports the share {storage}[[ to {node}]].
    expect: The share is exported.
    otherwise: Stop, and restore the export. Then repeat this repair, because the mount may resume without an unmount.
    when: may_be_hung
  - {include: guard-directories, when: has_no_disks}
  - {include: release-mount, unless: has_no_disks}
  - role: change
    text: Unmount the share, on which no guest uses a disk.
    on: "{node}"
    command: "umount -f -l {mount}"
    when: has_no_disks
  - role: change
    text: Mount the share.
    on: "{node}"
    command: "mount {mount}"
    unless: is_managed
  - {include: enable-directories}
  - role: verify
    text: Verify that the storage is active. Proxmox VE mounts its own shares again when this command asks for them.
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --storage {storage}"
    expect: "The status is `active`."
    otherwise: Repeat the command, because the call that mounts a share still shows it as `inactive`.
  - {include: start-guest, each: running}
examples:
  - name: the server is back with other file IDs, and storage.cfg is missing
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'vault' is not online
        Mar 14 02:14:57 alpha kernel: NFS: server 192.0.2.5 error: fileid changed
        Mar 14 02:14:57 alpha pvestatd[1820]: unable to activate storage 'vault' - directory '/mnt/pve/vault' does not exist or is unreachable
    expect: {commands: [stat /mnt/pve/vault, umount /mnt/pve/vault], never: [umount -f], says: [still stale]}
  - name: the log ends with the other file IDs
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'vault' is not online
        Mar 14 02:13:17 alpha pvestatd[1820]: storage 'vault' is not online
        Mar 14 02:13:24 alpha kernel: NFS: server 192.0.2.5 error: fileid changed
    expect: {commands: [stat /mnt/pve/vault, umount /mnt/pve/vault], never: [umount -f]}
  - name: a share that may hold guest disks is never forced
    lines:
      alpha: |
        Mar 14 02:14:07 alpha pvestatd[1820]: unable to open file '/mnt/pve/nas/.tmp' - Stale file handle
    expect: {commands: [qm list, umount /mnt/pve/nas, pvesm status], never: [umount -f]}
  - name: a share for backups only
    lines:
      alpha: |
        Mar 14 02:14:07 alpha pvestatd[1820]: unable to open file '/mnt/pve/nas/.tmp' - Stale file handle
    files:
      alpha/etc/pve/storage.cfg: "nfs: nas\n\tserver 10.0.0.5\n\texport /dump\n\tpath /mnt/pve/nas\n\tcontent backup\n"
    expect: {commands: [umount -f -l /mnt/pve/nas], never: [qm list], says: [Repeat the command]}
  - name: pvestatd does not log why the directory is unusable
    lines:
      alpha: |
        Mar 14 02:14:07 alpha pvestatd[1820]: unable to activate storage 'vault' - directory '/mnt/pve/vault' does not exist or is unreachable
        Mar 14 02:14:37 alpha pvestatd[1820]: unable to activate storage 'vault' - directory '/mnt/pve/vault' does not exist or is unreachable
    files:
      alpha/etc/pve/storage.cfg: "cifs: vault\n\tserver 10.0.0.5\n\tshare vms\n\tpath /mnt/pve/vault\n\tcontent images\n"
    expect: {commands: [stat -f /mnt/pve/vault, umount /mnt/pve/vault], never: [umount -f], says: [stale or hung, still exports]}
  - name: the server stays offline after another one has changed its file IDs
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'vault' is not online
        Mar 14 02:13:12 alpha kernel: NFS: server 192.0.2.9 error: fileid changed
        Mar 14 02:13:17 alpha pvestatd[1820]: storage 'vault' is not online
    expect: {repair: false}
