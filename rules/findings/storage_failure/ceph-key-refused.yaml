id: ceph-key-refused
class: storage_failure
title: "Ceph refused the key[[ of {node}]]"
summary: "The Ceph monitors refused the authentication[[ of {node}]][[ at {refusal.start}]]: “{refusal.quote}”."
check: "Ceph authentication"
course: event
headline:
  subject: "Ceph"
  says: "refused the key"
  nodes_after: of
  detail: "{refusal.quote}"
  reason: "Ceph refused the key[[ of {elsewhere}]]"
criticality: medium
severity_reason: "the node cannot mount or open the Ceph storage until its key is accepted"
confidence: 0.85
per: node
merge: 1h
find:
  - as: refusal
    any:
      - {event: storage.ceph_key_refused, on: same}
      - {event: storage.rbd_error, where: {reason: {contains: "(13) Permission denied"}}, on: same}
      - {event: storage.rbd_error, where: {reason: [Permission denied, Operation not permitted]}, on: same}
diagnose:
  - text: "Compare the key of the storage with the one that the monitors have, as `ceph auth get-key client.NAME` prints it on a node of the Ceph cluster. NAME is the `username` in /etc/pve/storage.cfg, or `admin`"
    on: "{node}"
    command: "grep -r AQ /etc/pve/priv/ceph/"
    expect: "the same key in the file that is named after the storage. That is a `.keyring` file for RBD, or a `.secret` file with only the key for CephFS."
avoid:
  - text: "Do not create a new key for an existing Ceph user, because all other clients of that user would lose access"
fix:
  - text: "Replace the key in /etc/pve/priv/ceph/ if it differs. If it matches, check the capabilities of the user and the clock of {node}. Then activate the storage"
    aim: restore
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    follows_check: true
why: |
  A refused key makes a CephFS mount fail with a misleading message that no metadata server is up.
not_to_confuse:
  - "Monitors that do not respond (ceph-unreachable)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_cephfs
examples:
  - name: the kernel client is refused
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: libceph: auth protocol 'cephx' mauth authentication failed: -13
        Mar 14 02:13:07 alpha pvestatd[1390]: mount error: Job failed. See "journalctl -xe" for details.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a session is established
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: libceph: mon0 (1)192.0.2.11:6789 session established
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
