id: storage-refuses-login
class: storage_failure
title: "Storage {store.fields.storage} denied access[[ to {node}]]"
summary: "Storage {store.fields.storage} denied access[[ to {node}]].[[ The storage type is {store.fields.kind}.]][[ The problem was detected at {store.start}.]][[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]]"
course: outage
headline:
  subject: "Storage {store.fields.storage}"
  says: "denied access"
  since: "has denied access"
  now: "denies access"
  nodes_after: to
  reason: "storage {store.fields.storage} denied access"
phrases:
  store.fields.storage: {a Windows share: "on an SMB server", iscsi: "on an iSCSI target", backup-server: "on a backup server"}
  store.fields.kind: {nfs: NFS, cifs: SMB/CIFS, iscsi: iSCSI, pbs: Proxmox Backup Server}
impact: {effect: unknown, text: "Disk on the inaccessible storage"}
check: "NFS and SMB access"
component: nas
error: {text: "{store.fields.error}"}
criticality: medium
severity_reason: "the node cannot use the storage while the server denies access"
criticality_when:
  - {to: high, because: "the storage is used or configured for guest disks", when: {state: storage.offline, where: {holds: guests, storage: "{store.fields.storage}"}, on: same}}
  - {to: low, because: "no known guest has a disk on it", when: {state: storage.offline, where: {holds: nothing, storage: "{store.fields.storage}"}, on: same}}
confidence: 0.95
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {refused: "yes", how: {not: [stale, no_datastore]}}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check whether the storage still denies access"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "the status of the storage[[ {store.fields.ids}]] is `active`."
avoid: []
fix:
  - text: "Check the credentials of the storage and its permissions on the server"
    aim: restore
    explained: false
    while: lasting
    urgency: off
  - text: "Unmount the share on {node} so that Proxmox VE mounts it again with the new credentials, which takes up to a minute"
    acts: [restart guest]
    aim: restore
    on: "{node}"
    command: "umount /mnt/pve/{store.fields.ids}"
    caution: "Shut down all guests with disks on this storage first."
    where: {how: [expired, login, account], kind: {not: [pbs, iscsi, iscsidirect]}}
    while: lasting
why: |
  When a server denies access, pvestatd may report only that the storage is not online. For NFS and SMB, the reason
  usually appears in the kernel log. Backups to the storage fail until access is restored.
not_to_confuse:
  - "A server that does not respond."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_cifs
examples:
  - name: the password has expired
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'vault' is not online
        Mar 14 02:13:17 alpha kernel: CIFS: Status code returned 0xc0000071 STATUS_PASSWORD_EXPIRED
        Mar 14 02:13:17 alpha kernel: CIFS: VFS: \\192.0.2.9 Send error in SessSetup = -127
        Mar 14 02:13:27 alpha pvestatd[1820]: storage 'vault' is not online
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/storage.cfg: |
        cifs: vault
        	path /mnt/pve/vault
        	server 192.0.2.9
        	share b
        	content backup
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the node has no Kerberos ticket, and storage.cfg is missing
    lines:
      alpha: |
        Mar 14 02:13:17 alpha kernel: CIFS: VFS: Verify user has a krb5 ticket and keyutils is installed
        Mar 14 02:13:17 alpha kernel: CIFS: VFS: \\192.0.2.9 Send error in SessSetup = -126
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: an NFS server does not export it to this node
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: mount error: mount.nfs: access denied by server while mounting 192.0.2.9:/tank
        Mar 14 02:13:17 alpha pvestatd[1820]: mount error: mount.nfs: access denied by server while mounting 192.0.2.9:/tank
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the share was renamed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: CIFS: VFS:  BAD_NETWORK_NAME: \\192.0.2.9\vault
        Mar 14 02:13:07 alpha kernel: CIFS: VFS: cifs_mount failed w/return code = -2
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the server does not answer
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: CIFS: VFS: \\192.0.2.9 has not responded in 180 seconds. Reconnecting...
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
