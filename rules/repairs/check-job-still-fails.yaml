id: check-job-still-fails
steps:
  - role: check
    unless: likely_works
    text: Check that the job still fails.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "`FailCount` is above 0."
    otherwise: Stop, because the job works again.
  - role: check
    when: likely_works
    text: Check the state of the job. The further steps are needed only if it still fails.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "if the job still fails, `FailCount` is above 0."
    otherwise: Stop, because the job works again.
