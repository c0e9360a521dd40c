id: hung-share
title: A network storage stopped responding
rules: [nas-not-responding, iscsi-lost]
facts: storage
when: type=nfs|cifs|iscsi
sentences:
  - role: trigger
    text:
      - {text: "Storage {storages} is an NFS share on {server}.", when: type=nfs}
      - {text: "Storage {storages} is an SMB share on {server}.", when: type=cifs}
      - {text: "Storage {storages} is an iSCSI target on {server}.", when: type=iscsi}
  - text:
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: [stopped responding, unreachable]
    topic: failure
  - text:
      - {text: "By default, NFS retries until its server answers, so any process that accesses the share hangs.", when: type=nfs}
      - {text: "A process that accesses the share waits for a timeout and then gets an error.", when: type=cifs}
      - "Without its iSCSI session, the node holds back I/O until a timeout and then fails it."
    covers: iscsi-session-down
    topic: explanation
  - text: "Storage {other_storages} on the same server failed too."
    link: failed too
examples:
  - name: an NFS server that comes back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:16:15 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
            server 192.0.2.9
            export /guests
            content images
    expect: {says: [nas is an NFS share on 192.0.2.9, stopped responding, NFS retries], never: iSCSI}
