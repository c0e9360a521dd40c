id: verify-replication
steps:
  - role: verify
    text: Verify the sync once the target has quorum and `NextSync` has passed. A full sync of a large disk can take hours.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "the state is `OK`, `FailCount` is 0, and `LastSync` is recent."
    otherwise: Wait while the job is `pending` or `SYNCING`. An earlier error stays listed until the retry, for up to 30 minutes. If `FailCount` rises, read its log in /var/log/pve/replicate/.
