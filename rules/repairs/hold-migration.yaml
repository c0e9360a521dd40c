# A migration runs even a disabled job (qemu-server:src/PVE/QemuMigrate.pm), so HA must not move the guest either.
# Rebalancing and maintenance mode disregard `failback`, but skip ignored guests (pve-ha-manager:src/PVE/HA/Manager.pm).
id: hold-migration
steps:
  - role: protect
    when: fails_back_by_rule
    text: Turn off failback, because a migration to {target} overwrites the disks there too.
    on: "{any_node}"
    command: ha-manager set {guest} --failback 0
  - role: protect
    when: failback_group
    text: Turn off failback, because a migration to {target} overwrites the disks there too.
    on: "{any_node}"
    command: ha-manager groupset {failback_group} --nofailback 1
  - role: protect
    when: ha_may_migrate
    text: >-
      Suspend HA management, so that rebalancing, maintenance mode or failback cannot start a migration to {target}.
      An ignored guest keeps running, but HA does not recover it.
    on: "{any_node}"
    command: ha-manager set {guest} --state ignored
