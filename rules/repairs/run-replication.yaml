id: run-replication
steps:
  - role: change
    text: Run the job again.
    on: "{source}"
    command: pvesr schedule-now {job}
