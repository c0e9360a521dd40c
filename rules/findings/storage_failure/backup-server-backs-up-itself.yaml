id: backup-server-backs-up-itself
split_from: backup-server-offline
class: storage_failure
title: "Backup server[[ {store.fields.ids}]] was unavailable during the backup of its own guest"
summary: "{node} could not use the Proxmox Backup Server[[ of storage {store.fields.ids}]][[: “{store.quote}”]]. The server has the address of {store.fields.backed_up_server}, which was being backed up at that time."
headline:
  subject: "The backup server[[ {store.fields.ids}]]"
  says: "was unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  recovered: "became available again"
  nodes_after: to
  because: "the server runs in {store.fields.backed_up_server}, which was being backed up"
  inferred: true
  consequence: "A backup can stall its guest until the backup server responds."
  reason: "the backup server[[ {store.fields.ids}]] runs in {store.fields.backed_up_server}, which was being backed up"
course: outage
impact: {harm: backup_status, interrupts: backups}
check: "Backup servers that run in a guest of their own job"
component: pbs
criticality: low
severity_reason: "every backup of this guest to its own server can fail"
confidence: 0.9
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {kind: pbs, phase: "", refused: "", backed_up_server: {not: ""}}, on: same}
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the status of the backup storage"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --content backup"
    expect: "the status of the backup storage[[ {store.fields.ids}]] is `active`."
avoid: []
fix:
  - text: "Exclude {store.fields.backed_up_server} from the backup job, and back it up to another storage"
    aim: protect_data
    goal: exclude-server
why: |
  A backup freezes or stops its guest before it connects to the backup server. A server in that guest cannot respond
  until the request times out. A backup that is stored inside its own guest is also lost with that guest.
not_to_confuse:
  - "An overloaded backup server on another machine."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the server has the address of the VM
    lines:
      alpha: |
        Mar 14 02:00:02 alpha pvescheduler[4100]: INFO: Starting Backup of VM 120 (qemu)
        Mar 14 02:00:14 alpha pvestatd[1820]: vault: error fetching datastores - 500 read timeout
        Mar 14 02:00:34 alpha pvestatd[1820]: vault: error fetching datastores - 500 read timeout
    files:
      alpha/etc/pve/storage.cfg: |
        pbs: vault
            datastore main
            server 10.0.0.20
            content backup
      alpha/etc/pve/nodes/alpha/qemu-server/120.conf: |
        ipconfig0: ip=10.0.0.20/24
        name: pbs
    expect: {fires: {nodes: [alpha]}}
  - name: the VM has another address
    lines:
      alpha: |
        Mar 14 01:50:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:55:00 alpha systemd[1]: Started cron.service.
        Mar 14 02:00:02 alpha pvescheduler[4100]: INFO: Starting Backup of VM 120 (qemu)
        Mar 14 02:00:14 alpha pvestatd[1820]: vault: error fetching datastores - 500 read timeout
        Mar 14 02:00:34 alpha pvestatd[1820]: vault: error fetching datastores - 500 read timeout
    files:
      alpha/etc/pve/storage.cfg: |
        pbs: vault
            datastore main
            server 10.0.0.20
            content backup
      alpha/etc/pve/nodes/alpha/qemu-server/120.conf: |
        ipconfig0: ip=10.0.0.200/24,gw=10.0.0.20
        name: web
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
