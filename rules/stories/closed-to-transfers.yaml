id: closed-to-transfers
title: A node cannot receive guests
rules: node-closed-to-transfers
facts: transfers
when: first_migration
sentences:
  - role: trigger
    text: "{failure}[[{reason}]]."
    topic: failure
  - role: effect
    text: "{first_migration.at}, the migration of {first_migration} failed."
    covers: migration-fails
  - role: effect
    text:
      - "{last_migration.at}, the migration of {last_migration} was the last of {migration_count} that failed."
      - "{last_migration.at}, the migration of {last_migration} failed too."
examples:
  - name: a migration finds no address
    base: missing-migration-network
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001234:00015F90:69B4B694:qmigrate:100:root@pam: 69B4B696 failed to get ip for node 'beta' in network '10.9.0.0/24'
    lines:
      alpha: |
        Mar 14 01:15:30 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - failed to get ip for node 'beta' in network '10.9.0.0/24'
    expect: {says: [10.9.0.0/24, "At 01:15:02, the migration of VM 100 failed"]}
