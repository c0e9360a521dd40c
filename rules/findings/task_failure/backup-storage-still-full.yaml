id: backup-storage-still-full
class: task_failure
title: "Storage {store.fields.storage}[[ on {node}]] still lacks space for a backup"
summary: "A backup[[ on {node}]] did not fit on storage {store.fields.storage}, and no later backup of that guest is logged. The storage was still {store.fields.percent}% full when the bundle was collected."
course: fault
headline:
  subject: "Storage {store.fields.storage}"
  says: "was left without space for the backup"
  since: "has lacked space for a backup"
  now: "is still {store.fields.percent}% full"
  weight: -30
check: "Free space after a backup that did not fit"
impact: {interrupts: backups}
criticality: low
severity_reason: "the next backup is likely to fail too"
confidence: 0.9
per: node
find:
  - {as: store, state: storage.still_full, on: same}
storages: "{store.fields.storage}"
diagnose:
  - text: "Check the current usage of the storage"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
avoid: []
fix: []
why: |
  A failed backup removes its partial archive. The storage then shows some free space, although the backup does not fit.
not_to_confuse:
  - "A nearly full storage on which all backups succeed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the storage is still full
    lines:
      alpha: |
        2026-03-14T02:13:07+0000 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C2A8:vzdump:206:root@pam: job errors
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      "alpha/var/log/pve/tasks/8/UPID:alpha:00003CEF:01EB9DE4:69B4C2A8:vzdump:206:root@pam:": |
        INFO: starting new backup job: vzdump 206 --storage nas --compress zstd
        INFO: Starting Backup of VM 206 (qemu)
        INFO: zstd: error 70 : Write error : cannot write block : No space left on device
        ERROR: Backup of VM 206 failed - vma_queue_write: write error - Broken pipe
        TASK ERROR: job errors
      alpha/commands/pvesm-status.txt: |
        ### [alpha] pvesm status ###
        # began 2026-03-14T02:20:00+0000, limit 20 s
        Name Type Status Total Used Available %
        nas nfs active 1000000 980000 20000 98.00%
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
    expect: {fires: {nodes: [alpha]}}
  - name: space was freed
    lines:
      alpha: |
        2026-03-14T02:13:07+0000 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C2A8:vzdump:206:root@pam: job errors
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      "alpha/var/log/pve/tasks/8/UPID:alpha:00003CEF:01EB9DE4:69B4C2A8:vzdump:206:root@pam:": |
        INFO: starting new backup job: vzdump 206 --storage nas --compress zstd
        INFO: Starting Backup of VM 206 (qemu)
        INFO: zstd: error 70 : Write error : cannot write block : No space left on device
        ERROR: Backup of VM 206 failed - vma_queue_write: write error - Broken pipe
        TASK ERROR: job errors
      alpha/commands/pvesm-status.txt: |
        ### [alpha] pvesm status ###
        # began 2026-03-14T02:20:00+0000, limit 20 s
        Name Type Status Total Used Available %
        nas nfs active 1000000 400000 600000 40.00%
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
    expect: {could_not_check: true}
