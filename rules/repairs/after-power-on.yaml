id: after-power-on
steps:
  - role: change
    when: [may_be_overwritten, is_quorum_missing]
    text: If you stopped pvescheduler, disable the jobs now, and then run `systemctl start pvescheduler`. No backup runs without it.
