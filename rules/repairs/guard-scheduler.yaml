# advice/plan/command_effects.toml puts this before every command that starts pvescheduler, which runs overdue jobs at once.
id: guard-scheduler
steps:
  - role: check
    when: may_be_overwritten
    text: Check that no replica holds data of its own, because the scheduler runs replication.
    on: every node
    command: zfs list -o name,written | grep -E '/(vm|subvol)-[0-9]+-'
    expect: the last column is 0 for each disk of a guest on another node.
    otherwise: Stop until you have saved the data of that replica, or have disabled its job with `pvesr disable`.
