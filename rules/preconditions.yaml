# What must hold before a step that can destroy data is recommended. A step names an entry under `requires`.
# Each entry is the check that establishes the precondition. pveforensics/advice/preconditions.py has the evidence that
# does so without the check. The placeholders are those that describe a finding as a whole.

# A replication run makes the target equal to the source. After an HA recovery, the target has the newest data.
- id: replica-unchanged
  text: "Check that the replica[[ of {guests}]] holds no data of its own, because the next replication run overwrites it"
  on: "the replication target"
  command: "zfs list -t all -o name,written,creation[[ | grep -- -{vmid}-]]"
  expect: "each disk has a `WRITTEN` of 0, and the source also has its newest snapshot."
  otherwise: "disable the job until you have saved the data of the replica."

# `pvesh get /cluster/tasks` prints only the IDs of recent tasks, which do not show whether a task is running.
- id: lock-stale
  text: "Check that the task that set the lock is no longer running on any node"
  on: "every node"
  command: "pvenode task list --source active"
  expect: "no task is running, other than consoles. A backup job or a clone does not show the ID of the guest that it locks."
  otherwise: "wait for the task to finish, because two tasks could otherwise modify the same disks."
  quotes_command: true

- id: guest-stopped
  text: "Check the current status[[ of {guests}]]"
  on: "any node"
  command: "pvesh get /cluster/resources --type vm"
  expect: "each affected guest is `stopped`."
  quotes_command: true

- id: guest-running
  text: "Check the current status[[ of {guests}]]"
  on: "any node"
  command: "pvesh get /cluster/resources --type vm"
  expect: "each affected guest is `running`."
  quotes_command: true

- id: snapshot-incomplete
  text: "Check that the snapshot[[ of {guests}]] is still incomplete"
  on: "any node"
  command: "grep -E '^(lock:|snapstate:|\\[)' /etc/pve/nodes/*/*/{vmid}.conf"
  expect: "a `snapstate` line follows the name of the snapshot. Do not delete the snapshot without that line, or while there is a `lock` line."
  otherwise: "keep the snapshot."

# `qm status` and `pct status` fail on a node that does not own the configuration, so only the process shows a second instance.
- id: guest-runs-twice
  text: "Check whether {guests} is still running on two nodes"
  on: "every node"
  command: "ps -eo lstart,args | grep -E '[k]vm -id|[l]xc-start' | cut -c 1-80"
  expect: "two nodes list a process with the ID of the guest."
  otherwise: "do not stop the guest, because it is the only instance."
