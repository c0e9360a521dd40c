# At a rejoin, the database with the higher version replaces the others (pve-cluster:src/pmxcfs/dcdb.c).
id: guard-local-mode
steps:
  - role: check
    text: Confirm that {local_nodes} should rejoin the cluster. pmxcfs ran in local mode there (`pmxcfs -l`), which is also how a node is separated.
    expect: nobody has separated a node intentionally.
    otherwise: Stop, and finish the separation instead. A rejoin discards the changes to /etc/pve on one side.
  - role: protect
    text: Save the database and the files of /etc/pve on both sides, because the rejoin replaces those of one side.
    on: every running node
    # A second run must not replace the copies from before the rejoin.
    command:
      - test ! -e /root/before-rejoin || mv --backup=numbered -T /root/before-rejoin /root/before-rejoin.old
      - mkdir -m 700 /root/before-rejoin && sqlite3 -readonly /var/lib/pve-cluster/config.db '.backup /root/before-rejoin/config.db'
      - timeout -k 5 60 cp -r /etc/pve /root/before-rejoin/
  - role: check
    text: Check that each node has its copy.
    on: every running node
    command: sqlite3 -readonly /root/before-rejoin/config.db 'select count(*) from tree'
    expect: a number above 0.
    otherwise: Stop until you have a copy of the directory /var/lib/pve-cluster from both sides. Its file config.db alone can lack the newest changes.
afterward:
  - >-
    After the rejoin, compare /etc/pve with the copies in /root/before-rejoin, and add the missing guests and settings again.
    Until then, do not create a guest or remove a disk that looks unused.
