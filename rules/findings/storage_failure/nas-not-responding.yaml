id: nas-not-responding
class: storage_failure
title: "Storage[[ {store.fields.named_by}]] {store.fields.storage}[[ ({store.fields.also})]] did not respond[[ to {node}]]"
summary: "Storage[[ {store.fields.named_by}]] {store.fields.storage} ({store.fields.kind}) was unavailable on {node}.[[ {store.fields.dated_by}]][[ {store.fields.closed_by}]][[ The logs also show delays or failures of {store.fields.blocked}.]][[ A backup of {store.fields.backing_up} was running when the failure was first logged.]][[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]][[ Its server is {store.fields.server} on {store.fields.host}, which was down at that time.]]"
course: outage
headline:
  subject: "Storage[[ {store.fields.named_by}]] {store.fields.storage}"
  says: "was unreachable"
  since: "has been unreachable"
  now: "is unreachable"
  recovered: "was reachable again"
  nodes_after: from
  because: "[[the storage server, {store.fields.server}, went down with {store.fields.host}]][[the storage server likely runs in {store.fields.backed_up_server}, which was being backed up]]"
  consequence: "[[{store.fields.hung_backup}]]"
  reason: "storage[[ {store.fields.named_by}]] {store.fields.storage} was unreachable"
phrases:
  store.fields.hung_backup:
    "": "[[The backup of {backup.fields.backing_up} hangs on it and keeps the guest locked.]][[A backup of {store.fields.backing_up} was running when the failure was first logged.]]"
    ongoing: "The backup of {store.fields.backing_up} hangs on it and keeps the guest locked."
    interrupted: "The backup of {store.fields.backing_up} hung and kept the guest locked."
  store.fields.dated_by:
    "": "[[The problem was detected at {store.start}.]]"
    timeout: "[[According to the timeout that the kernel logged, the server had not responded since {store.start}.]]"
  store.fields.closed_by:
    back: "The recovery was logged at {store.end}."
    quiet: "The last error was logged at {store.end}."
    last_message: "The last error was logged at {store.end}."
    boot_end: "No recovery was detected in the log of that boot."
  store.fields.storage: {a Windows share: "on an SMB server"}
  store.fields.kind: {nfs: NFS, cifs: SMB/CIFS, esxi: ESXi, glusterfs: GlusterFS}
impact: {effect: unknown, text: "Disk on the unresponsive storage"}
check: "Unresponsive NFS or SMB servers"
component: nas
criticality: medium
severity_reason: "every process that accesses an unresponsive share hangs or fails"
criticality_when:
  - {to: info, because: "all guests on it had been shut down beforehand, as for storage maintenance", when: {state: storage.offline, where: {holds: resting, storage: "{store.fields.storage}"}, on: same, between: [store.start, store.start]}}
  - {to: low, because: "the logged errors span no more than 30 s", when: {state: storage.offline, where: {brief: "yes", storage: "{store.fields.storage}"}, on: same, between: [store.start, store.start]}}
  - {to: high, because: "the storage is used or configured for guest disks", when: {state: storage.offline, where: {holds: guests, storage: "{store.fields.storage}"}, on: same}}
  - {to: high, because: "a backup hangs on it and keeps its guest locked", when: {state: storage.offline, where: {hung_backup: ongoing, storage: "{store.fields.storage}"}, on: any, between: [store.start, store.start + 5m]}}
  - {to: low, because: "no known guest has a disk on it", when: {state: storage.offline, where: {holds: nothing, storage: "{store.fields.storage}"}, on: same}}
  - {to: low, because: "it holds neither guest disks nor backups", when: {state: storage.offline, where: {holds: images, storage: "{store.fields.storage}"}, on: same}}
confidence: 0.95
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {kind: [nfs, cifs, esxi, glusterfs], source: kernel, refused: ""}, on: same}
  - {as: backup, state: storage.offline, where: {storage: "{store.fields.storage}", hung_backup: ongoing}, on: other, between: [store.start, store.start + 5m], optional: true}
causes:
  - name: network
    cause: network
    prior: 0.0
    for:
      - {weight: 2.0, because: "a NIC, bond or link of the node had errors around that time", event: [nic_link_down, net.nic_reset, net.nic_error, nic_tx_hang], dependency: true, on: same, between: [store.start - 5m, store.start + 2m]}
      # A storage fails only while its network is down, so errors that had ended well before do not explain it.
      - {weight: 2.0, because: "the node had corosync or NIC errors around that time", state: node.network_trouble, where: {explained_by: ""}, dependency: true, on: same, between: [store.start - 30s, store.start + 2m]}
      - {weight: 1.5, because: "the same storage was unavailable on another node around that time", state: storage.offline, where: {storage: "{store.fields.storage}"}, on: other, between: [store.start - 2m, store.start + 2m]}
    decided_by: "the switch log, and the results of `ping` and `rpcinfo -t` or `nc -z` from the node to the server during an outage"
  - name: server
    cause: storage_stall
    prior: 0.5
    for:
      - {weight: 1.0, because: "no link that the storage may use had errors on the node around that time", absence: {event: [nic_link_down, net.nic_reset, net.nic_error, nic_tx_hang, knet_link_down], dependency: true, on: same, between: [store.start - 5m, store.start + 2m]}, coverage: best_effort}
    decided_by: "the log of the file server for a reboot, disk standby or a full pool, and whether the network path to it runs through a guest"
  - name: server-off
    cause: server_off
    prior: -3.0
    for:
      - {weight: 9.0, stated: true, because: "its server is a guest of this cluster whose node was down at that time", state: storage.offline, where: {storage: "{store.fields.storage}", host: {not: ""}}, on: same, between: [store.start, store.start]}
    decided_by: "the boot time in the log of the storage server"
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check which shares respond"
    on: "{node}"
    command: "findmnt -rno TARGET -t nfs,nfs4,cifs | while read -r m; do timeout -k 5 5 stat -f \"$m\" >/dev/null && echo \"ok $m\" || echo \"hangs $m\"; done"
    expect: "every share shows `ok`. `hangs` means that the server, its export or the network path is still unavailable."
avoid:
  - text: "Do not reset {node} because of processes that hang on the share, as they resume when the server responds again"
fix: []
prevent:
  - text: "Exclude {store.fields.backed_up_server} from backup jobs that need its storage, or back it up at another time and to another storage"
    where: {backed_up_server: {not: ""}}
  - text: "Before you power off {store.fields.host} again, shut down the guests that have disks on {store.fields.server}"
    where: {host: {not: ""}}
why: |
  A hard NFS mount waits indefinitely for its server. This blocks pvestatd (gray question marks in the GUI), backups and
  guests with disks on the share. If the server is itself one of the guests, backing it up to its own share can block
  both.
not_to_confuse:
  - "Messages during a node shutdown, when the network can stop before the share is unmounted."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_nfs
examples:
  - name: a pause of seconds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:13:15 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: a daemon hangs behind it for minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:15:27 alpha kernel: INFO: task pvestatd:1501 blocked for more than 120 seconds.
        Mar 14 02:24:07 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the server is gone for six minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:19:07 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: its server is a guest of a node that was switched off
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:33:15 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:12:00 beta systemd-logind[702]: System is powering down.
        Mar 14 02:12:40 beta systemd[1]: Reached target poweroff.target - System Power Off.
        Mar 14 02:30:00 beta kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
          path /mnt/pve/nas
          server 192.0.2.9
          content images
      alpha/etc/pve/nodes/beta/qemu-server/130.conf: |
        #The storage of the house, 192.0.2.9
        cores: 4
        memory: 8192
        scsi0: local-lvm:vm-130-disk-0,size=32G
    expect: {fires: {nodes: [alpha], cause: server_off}}
  - name: a guest of a node that was switched off has its disk there, and says so in its notes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:33:15 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:12:00 beta systemd-logind[702]: System is powering down.
        Mar 14 02:12:40 beta systemd[1]: Reached target poweroff.target - System Power Off.
        Mar 14 02:30:00 beta kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
          path /mnt/pve/nas
          server 192.0.2.9
          content images
      alpha/etc/pve/nodes/beta/qemu-server/131.conf: |
        #Its disk is stored on 192.0.2.9
        cores: 4
        memory: 8192
        scsi0: nas:131/vm-131-disk-0.qcow2,size=32G
    expect: {fires: {nodes: [alpha], cause: storage_stall}}
  - name: guest disks are stored on the share
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
        	path /mnt/pve/nas
        	server 192.0.2.9
        	export /tank
        	content images,rootdir
    expect: {fires: {criticality: high}}
  - name: it answers
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
