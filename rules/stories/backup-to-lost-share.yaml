id: backup-to-lost-share
title: A share went offline while a backup was writing to it
rules: [storage-offline, nas-not-responding]
facts: storage
when: store.fields.hung_backup
sentences:
  - role: trigger
    text:
      - {text: "Storage {storages} is an NFS share on {server}.", when: type=nfs}
      - {text: "Storage {storages} is an SMB share on {server}.", when: type=cifs}
  - text: "{failure.at}, {failure}[[{reason}]]."
    link: [offline, unreachable, stopped responding]
    topic: failure
  - text:
      - text: "The backup of {store.fields.backing_up} to this storage hangs and keeps the guest locked."
        when: store.fields.hung_backup=ongoing
      - "The backup of {store.fields.backing_up} to this storage hung and kept the guest locked."
    replaces: consequence
  - text: "Storage {other_storages} on the same server failed too."
    link: failed too
examples:
  - name: the backup does not end
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:10:00 alpha pvescheduler[988]: INFO: starting new backup job: vzdump 310 --mode snapshot --storage nas
        Mar 14 02:10:00 alpha pvescheduler[988]: INFO: Starting Backup of VM 310 (qemu)
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:13:37 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:14:07 alpha pvestatd[1820]: storage 'nas' is not online
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
            server 192.0.2.9
            export /backups
            content backup
    expect: {says: [nas is an NFS share on 192.0.2.9, The backup of VM 310 to this storage hangs]}
