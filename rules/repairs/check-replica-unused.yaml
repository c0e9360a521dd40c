# `pvesr status` lists only the jobs of local guests, so it also shows that the disks on the target are not in use.
id: check-replica-unused
steps:
  - role: check
    text: Check that the guest has not moved, and that its job is idle.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "`Target` is `local/{job_target}`, `Enabled` is `No`, and the state is not `SYNCING`."
    otherwise: >-
      If the job is missing or has another target, stop and collect again, because the disks on {target} may be in use.
      If it is enabled or syncing, disable it, let the run end, and repeat this check.
