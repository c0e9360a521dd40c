id: check-health
goal: Check whether the failure[[ on {node}]] is over, because the logs do not show it.
goal_many: Check whether the failures[[ on {every_node}]] are over, because the logs do not show it.
goal_when:
  - {when: likely_works, text: "Confirm that replication {every_job:job|jobs} {every_job} {every_job:works|work} again."}
  - {when: aspect=quorum, text: "Check whether {every_node} {every_node:has|have} quorum again, because the logs do not show it."}
  - {when: aspect=pmxcfs, text: "Check whether /etc/pve responds again on {every_node}, because the logs do not show it."}
  - {when: aspect=storage, text: "Check whether {every_storage:storage|storages} {every_storage} {every_storage:is|are} active again, because the logs do not show it."}
  - {when: aspect=unlocked, text: "Check whether {every_guest} {every_guest:is|are} still locked, because the logs do not show it."}
  - {when: aspect=unpaused, text: "Check whether {every_guest} {every_guest:is|are} still paused, because the logs do not show it."}
steps:
  - role: check
    text: Check the quorum on {node}.
    on: "{node}"
    command: pvecm status
    expect: "`Quorate: Yes`."
    otherwise: Stop, and collect again. The new report then has the repair.
    when: aspect=quorum
  - role: check
    text: Check that /etc/pve responds[[ on {node}]].
    on: "{node}"
    command: timeout -k 5 10 ls /etc/pve/nodes
    expect: The nodes are listed.
    otherwise: Stop, and collect again. The new report then has the repair.
    when: aspect=pmxcfs
  - role: check
    text: Check the state of {every_storage}.
    on: "{node}"
    command: timeout -k 5 20 pvesm status
    expect: The status is `active`.
    otherwise: Stop, and collect again. The new report then has the repair.
    when: aspect=storage
  - role: check
    text: Check whether replication job {job} works again, because a successful run is not logged.[[ If it still fails, correct the cause. {only_fix}.]]
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "`FailCount` is 0."
    otherwise: Wait until `NextSync` has passed, and check again. If the job still fails, collect a new bundle with the output of `pvesr status` for the repair, and stop.
    when: aspect=job
  - role: check
    text: Check that {every_guest} is no longer locked.
    on: "{node}"
    command: "{tool} config {vmid} | grep '^lock:'"
    expect: No output.
    otherwise: Stop, and collect again. The new report then has the repair.
    when: aspect=unlocked
  - role: check
    text: Check that {every_guest} is no longer paused.
    on: "{node}"
    command: qm status {vmid}
    expect: "`status: running`."
    otherwise: Stop, and collect again. The new report then has the repair.
    when: aspect=unpaused
examples:
  - name: a lock was met hours before the log ends
    lines:
      alpha: |
        Mar 14 02:10:00 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:00001000:00002000:69B4C378:qmstart:140:root@pam:
        Mar 14 02:10:01 alpha pvedaemon[4096]: VM is locked (backup)
        Mar 14 02:10:01 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001000:00002000:69B4C378:qmstart:140:root@pam: VM is locked (backup)
        Mar 14 09:17:01 alpha CRON[9120]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)
    expect: {commands: [qm config 140], never: [qm unlock]}
  - name: the errors of a share stop in a sparse log
    lines:
      alpha: |
        Mar 14 02:14:07 alpha pvestatd[1820]: unable to open file '/mnt/pve/nas/.tmp' - Stale file handle
        Mar 14 09:17:01 alpha CRON[9120]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)
    expect: {commands: [pvesm status], never: [umount]}
