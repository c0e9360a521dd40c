id: backup-broke-off
class: task_failure
title: "A backup[[ on {node}]] failed: {broken.quote}"
summary: "A backup[[ on {node}]] failed: “{broken.quote}”."
headline:
  subject: "A backup[[ on {node}]]"
  says: "failed"
  detail: "{broken.quote}"
check: "Backup errors outside task logs"
impact: {interrupts: backups}
course: event
error: {lines: broken, during: backup}
criticality: low
severity_reason: "a failed backup usually leaves the guest without a new restore point"
confidence: 0.9
per: node
merge: 10m
find:
  - as: broken
    any:
      - {event: backup.failed, on: same}
      # The closing line of a saved backup log has no timestamp, so that no window around it holds the task.
      - all:
          - {event: backup.job_end, where: {result: {not: successfully}}, on: same}
          - {absence: {state: task.failed, where: {undated_end: "yes"}, on: same}, coverage: best_effort}
      - {event: guest.qmp_error, where: {cmd: [backup, query-backup, backup-cancel]}, on: same}
  - {as: task, absence: {state: task.failed, where: {ordinary: ""}, on: same, between: [broken.start - 10m, broken.end + 10m]}, coverage: best_effort}
  # A migration first asks QEMU whether a backup is still running.
  - {as: migration, absence: {event: task.start, where: {type: qmigrate, tid: "{broken.fields.vmid}"}, on: same, between: [broken.start - 30s, broken.start + 1s]}, coverage: best_effort}
  - {as: guest, absence: {event: backup.guest_failed, on: same, between: [broken.start - 10m, broken.end + 10m]}, coverage: best_effort}
  - {as: closing, absence: {state: task.summed_up, on: same, between: [broken.start - 1s, broken.end + 1s]}, coverage: best_effort}
diagnose:
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 20 --typefilter vzdump"
avoid: []
fix:
  - text: "Check the free space on the backup storage, the connection to the backup server and its API token, then run the backup again"
    aim: restore
    acts: [vzdump]
    explained: false
  - text: "Run the backup[[ of {guests}]] again"
    aim: protect_data
    acts: ["retry backup"]
    explained: true
why: |
  A failed backup creates no new restore point for the guest.
not_to_confuse:
  - "A notification that could not be delivered after a successful backup."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the server closes the connection
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha vzdump[1501]: backup write data failed: command error: protocol canceled
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it succeeds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha vzdump[1501]: INFO: Finished Backup of VM 310 (00:01:12)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
