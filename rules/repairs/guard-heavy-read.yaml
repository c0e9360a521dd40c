# advice/plan/command_effects.toml puts this before every step that reads whole guests, such as a backup.
id: guard-heavy-read
steps:
  - role: check
    when: failing_disks
    text: Check {failing_disks:disk|disks} {failing_disks} before the next step, because a full read strains a disk that has errors.
    on: "{node}"
    command: journalctl _TRANSPORT=kernel --no-pager | grep -iE 'error, dev |i/o error|zio pool=' | tail -n 20; lsblk -o NAME,SERIAL,MOUNTPOINT
    expect: No error is newer than the repair of the fault, or none of the guests is stored there.
    otherwise: Stop. Copy only the most important data, keep the older backups, and check the disk with `smartctl -x`.
  - role: check
    when: unreadable_guests
    unless: failing_disks
    text: Find the cause of the I/O error with which a task of {unreadable_guests} failed, because a full read strains a failing disk.
    on: "{node}"
    command: journalctl _TRANSPORT=kernel --no-pager | grep -iE 'error, dev |i/o error|zio pool=' | tail -n 20
    expect: No disk or storage has logged an error since it was repaired.
    otherwise: Stop. Copy only the most important data, keep the older backups, and repair that disk or storage.
