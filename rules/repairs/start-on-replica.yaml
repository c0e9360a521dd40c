# The job reverses when the configuration moves. It would then overwrite a pool that is imported after all.
id: start-on-replica
steps:
  - role: check
    text: Check the replica of {guest} on {target}[[, which is from {synced_at}]].
    on: "{target}"
    command: zfs list -t snapshot -o name,creation | grep -e -{vmid}-
    expect: every disk of the guest has a `__replicate_` snapshot, and no backup is newer.
    otherwise: Restore the backup of that guest under a new ID instead, and skip to {next_step}.
    skip_past: hand-over
  - role: check
    text: Check that {guest} is still on {node} and stopped.
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: Stop, and collect again.
  # `zpool import -D` lists neither a pool that has been imported since nor a second pool of the guest.
  - role: check
    text: Check that {node} has no disk of {guest}, because that would be newer than its replica.
    on: "{node}"
    command: zfs list -o name | grep -e /vm-{vmid}-disk- -e /subvol-{vmid}-
    expect: no output.
    otherwise: >-
      If all of its disks are listed, stop, and start the guest on {node}.
      If only some are, rename these with the prefix `old-`, so that replication cannot overwrite them. Then repeat this check.
  - role: protect
    each: active_jobs
    text: Disable the replication of {guest}, which would otherwise run back to {node}.
    on: "{target}"
    command: pvesr disable {item}
  - {include: leave-ha, when: is_ha}
  - role: change
    text: Move {guest} to its replica on {target}, and start it if it should run.
    on: "{target}"
    command:
      - mv /etc/pve/nodes/{node}/{config_dir}/{vmid}.conf /etc/pve/nodes/{target}/{config_dir}/
      - "{tool} start {vmid}"
  - role: verify
    text: Verify that {guest} is running.
    on: "{target}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
    otherwise: Read the error of the start task, and collect again.
  - role: protect
    name: hand-over
    text: Once {node} has a new pool, enable the replication of {guest} again, and undo any changes to HA. Until then, {target} has the only copy, so back it up.
    hands_over: true
