id: storage-offline
class: storage_failure
title: "Storage[[ {store.fields.named_by}]] {store.fields.storage} was offline[[ on {node}]]"
summary: "{node} could not use storage[[ {store.fields.named_by}]] {store.fields.storage}.[[ The problem was detected at {store.start}.]][[ Message: “{store.quote}”.]][[ A backup of {store.fields.backing_up} was running when the failure was first logged.]][[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]][[ Its server is {store.fields.server} on {store.fields.host}, which was down at that time.]][[ Its server is {store.fields.stopped_server}, which had been shut down.]]"
course: outage
headline:
  subject: "Storage[[ {store.fields.named_by}]] {store.fields.storage}"
  says: "was {store.fields.lacks}"
  since: "has been {store.fields.lacks}"
  now: "is {store.fields.lacks}"
  recovered: "was available again"
  nodes_after: "{store.fields.lost_by}"
  because: "[[the storage server, {store.fields.server}, went down with {store.fields.host}]][[the storage server likely runs in {store.fields.backed_up_server}, which was being backed up]][[the storage server, {store.fields.stopped_server}, was shut down]][[{store.fields.ended_with_edit}]]"
  lead: "[[systemd could not mount {mount.fields.desc}, because the device {device.fields.disk} did not appear.]]"
  consequence: "[[{store.fields.hung_backup}]]"
  reason: "storage[[ {store.fields.named_by}]] {store.fields.storage} was {store.fields.lacks}"
phrases:
  store.fields.hung_backup:
    "": "[[The outage includes storage {store.fields.other_storages} on the same server, {store.fields.lost_server}.]]"
    ongoing: "The backup of {store.fields.backing_up} hangs on it and keeps the guest locked."
    interrupted: "The backup of {store.fields.backing_up} hung and kept the guest locked."
  store.fields.ended_with_edit: {"yes": "the network configuration of the node was likely wrong"}
  store.fields.lacks: {"": "offline", vg: "unavailable", contact: "unreachable"}
  store.fields.lost_by: {"": "on", "*": "from"}
  store.fields.named_by: {vg: "on volume group"}
  store.fields.storage: {a Windows share: "on an SMB server"}
impact: {effect: unknown, text: "Disk on the offline storage"}
check:
  name: "Offline storages of other types"
  outputs: [pvesm_status]
error: {text: "{store.fields.mount_error}"}
criticality: medium
severity_reason: "guests, backups and other tasks cannot use an offline storage"
criticality_when:
  - {to: info, because: "all guests on it had been shut down beforehand, as for storage maintenance", when: {state: storage.offline, where: {holds: resting, storage: "{store.fields.storage}"}, on: same, between: [store.start, store.start]}}
  - {to: high, because: "the storage is used or configured for guest disks", when: {state: storage.offline, where: {holds: guests, storage: "{store.fields.storage}"}, on: same}}
  - {to: high, because: "a backup hangs on it and keeps its guest locked", when: {state: storage.offline, where: {hung_backup: ongoing, storage: "{store.fields.storage}"}, on: any, between: [store.start, store.start + 5m]}}
  - {to: low, because: "no known guest has a disk on it", when: {state: storage.offline, where: {holds: nothing, storage: "{store.fields.storage}"}, on: same}}
  - {to: low, because: "it holds neither guest disks nor backups", when: {state: storage.offline, where: {holds: images, storage: "{store.fields.storage}"}, on: same}}
confidence: 0.9
per: node
merge: 10m
find:
  - as: store
    any:
      - {state: storage.offline, where: {kind: {not: [zfs, zfspool, iscsi, iscsidirect, multipath, lvmthin, ceph, rbd, cephfs, pbs, raid]}, source: [daemon, dump], phase: "", refused: ""}, on: same}
      - {state: storage.offline, where: {kind: [zfs, zfspool], how: not_activated, phase: ""}, on: same}
  - {as: directory, event: storage.not_mounted, where: {storage: "{store.fields.storage}"}, on: same, between: [store.start, store.start + 1m], optional: true}
  - {as: mount, event: service.dependency_failed, where: {desc: "{directory.fields.dir}"}, on: same, between: [store.start - 3m, store.start + 3m], optional: true}
  - {as: device, event: service.timeout, where: {disk: {not: ""}}, on: same, between: [mount.at - 1s, mount.at], pick: last, optional: true}
causes:
  - name: network
    cause: network
    prior: 0.0
    for:
      - {weight: 2.0, because: "a NIC, bond or link of the node had errors around that time", event: [nic_link_down, net.nic_reset, net.nic_error, nic_tx_hang], dependency: true, on: same, between: [store.start - 5m, store.start + 2m]}
      # A storage fails only while its network is down, so errors that had ended well before do not explain it.
      - {weight: 2.0, because: "the node had corosync or NIC errors around that time", state: node.network_trouble, where: {explained_by: "", shape: {not: qdevice}}, dependency: true, on: same, between: [store.start - 30s, store.start + 2m]}
      - {weight: 2.5, because: "the errors stopped when the network configuration of the node was edited", state: storage.offline, where: {storage: "{store.fields.storage}", ended_with_edit: "yes"}, on: same, between: [store.start, store.start]}
      - {weight: 6.0, stated: true, because: "the recorder saw the network path to the storage server fail", state: recorded.path, where: {roles: {has: storage}}, on: same, between: [store.start, store.start]}
    decided_by: "whether the node can reach the storage server with `ping` and on the port of the service during an outage"
  - name: storage
    cause: storage_stall
    prior: 0.5
    where: {kind: {not: [zfs, zfspool]}}
    decided_by: "the node's network, the storage server's log, and whether other clients lost access"
  - name: pool
    cause: storage_stall
    prior: 0.5
    where: {kind: [zfs, zfspool]}
    decided_by: "the output of `zpool status` and `zfs mount`"
  - name: configuration
    cause: configuration
    prior: -0.5
    decided_by: "the entry in storage.cfg against the exports and permissions on the server"
  - name: server-off
    cause: server_off
    prior: -3.0
    for:
      - {weight: 9.0, stated: true, because: "its server is a guest of this cluster whose node was down at that time", state: storage.offline, where: {storage: "{store.fields.storage}", host: {not: ""}}, on: same, between: [store.start, store.start]}
      - {weight: 9.0, stated: true, because: "its server is a guest that had just been shut down", state: storage.offline, where: {storage: "{store.fields.storage}", stopped_server: {not: ""}}, on: same, between: [store.start, store.start]}
    decided_by: "the boot time in the log of the storage server"
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check that the storage is active"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "the status of the storage is `active`."
    while: lasting
avoid:
  - text: "Do not write to the mount point while the storage is unmounted, because the data would fill the root file system of {node}"
    where: {hung_backup: ""}
  - text: "Do not reset {node} because of the hung backup, as it resumes when the server responds again"
    where: {hung_backup: ongoing}
fix: []
prevent:
  - text: "Exclude {store.fields.backed_up_server} from backup jobs that need its storage, or back it up at another time and to another storage"
    where: {backed_up_server: {not: ""}}
  - text: "Before you power off {store.fields.host} again, shut down the guests that have disks on {store.fields.server}"
    where: {host: {not: ""}}
why: |
  While a storage is offline, guests can lose access to their disks on it, and backups to it fail.
why_in_cluster: "HA cannot start a guest on a node that cannot access its storage."
not_to_confuse:
  - "`No space left on device` for a path below /mnt/pve, which refers to the share and not to the local disk."
  - "Isolated errors in the first minutes after boot, before the network is up."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: pvestatd says so for minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:13:27 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:14:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: its guests had been shut down for that
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
          server 192.0.2.50
          export /vm
          path /mnt/pve/nas
          content images
      alpha/etc/pve/nodes/alpha/qemu-server/310.conf: |
        memory: 2048
        scsi0: nas:310/vm-310-disk-0.qcow2,size=32G
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvedaemon[1600]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C1AC:qmshutdown:310:root@pam: OK
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:14:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:30:00 alpha pvedaemon[1600]: VM 310 started with PID 40211.
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: info}}
  - name: pvesm status shows it inactive, and tells no time
    files:
      alpha/pvesm-status.txt: |
        Name             Type     Status           Total            Used       Available        %
        local             dir     active        98497780        12345678        81102554   12.53%
        nas               nfs   inactive               0               0               0    0.00%
    expect: {fires: {nodes: [alpha]}}
  - name: only slow
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: status update time (6.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
