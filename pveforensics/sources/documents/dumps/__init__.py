"""Readers of status dumps, which show the output of a command or the content of a state file at one point in time."""

from pveforensics.sources.documents.dumps import (
    api_lists,
    arrays,
    backup_mail,
    bmc_records,
    ceph,
    certificates,
    chassis_status,
    chrony,
    collect_manifest,
    command_tables,
    disk_health,
    guest_status,
    ha_status,
    interface_counters,
    iscsi_sessions,
    json_state,
    kernel_gauges,
    last,
    link_settings,
    link_status,
    load_records,
    lock_lists,
    machine_identity,
    osd_devices,
    other_outputs,
    packages,
    processes,
    quorum_status,
    replication_status,
    shell_commands,
    storage_usage,
    task_files,
    timedatectl,
    unit_status,
    upgrade_check,
    watchdog_identity,
    zfs_list,
    zpool_status,
)

READERS = tuple(
    reader
    for module in (
        collect_manifest,
        certificates,
        bmc_records,
        chassis_status,
        json_state,
        api_lists,
        storage_usage,
        quorum_status,
        link_status,
        ha_status,
        zpool_status,
        disk_health,
        ceph,
        osd_devices,
        replication_status,
        zfs_list,
        guest_status,
        interface_counters,
        command_tables,
        last,
        arrays,
        timedatectl,
        load_records,
        task_files,
        backup_mail,
        packages,
        unit_status,
        processes,
        kernel_gauges,
        link_settings,
        chrony,
        iscsi_sessions,
        lock_lists,
        watchdog_identity,
        machine_identity,
        upgrade_check,
        shell_commands,
        other_outputs,
    )
    for reader in module.READERS
)

DATED = frozenset({packages.DPKG})
"""Kinds of documents that have timestamps but are not system logs, so they prove nothing about other events."""

QUOTING = frozenset(
    {
        shell_commands.KIND,
        task_files.LOG,
        task_files.TYPED,
        arrays.LVM,
        collect_manifest.FAILED_COMMAND,
        collect_manifest.OTHER_COMMAND,
    }
)
"""Kinds of documents that quote daemons and tools without timestamps. They are also searched for known messages."""
