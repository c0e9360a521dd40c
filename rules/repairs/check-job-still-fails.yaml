id: check-job-still-fails
steps:
  - role: check
    text: Check that the job still fails.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "`FailCount` is above 0."
    otherwise: Stop, because the job works again.
