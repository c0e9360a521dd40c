"""Readers of status dumps, which show the output of a command or the content of a state file at one point in time."""

from pveforensics.sources.documents.dumps import (
    api_lists,
    bmc_records,
    certificates,
    chrony,
    cluster_resources,
    collect_manifest,
    command_tables,
    corosync_runtime,
    edac_counters,
    fabric_neighbors,
    guest_status,
    ha_status,
    interface_counters,
    ip_state,
    json_state,
    kernel_gauges,
    last,
    link_settings,
    link_status,
    load_records,
    lock_lists,
    machine_identity,
    other_outputs,
    packages,
    processes,
    quorum_status,
    shell_commands,
    timedatectl,
    unit_status,
    upgrade_check,
    watchdog,
)
from pveforensics.sources.documents.dumps.storage import (
    arrays,
    ceph,
    disk_health,
    iscsi_sessions,
    replication_status,
    zfs_list,
    zpool_events,
    zpool_status,
)
from pveforensics.sources.documents.dumps.tasks import backup_mail, backup_server_tasks, task_files

READERS = tuple(
    reader
    for module in (
        collect_manifest,
        certificates,
        bmc_records,
        json_state,
        api_lists,
        quorum_status,
        link_status,
        ha_status,
        zpool_status,
        disk_health,
        ceph,
        replication_status,
        zfs_list,
        guest_status,
        cluster_resources,
        interface_counters,
        ip_state,
        command_tables,
        last,
        arrays,
        timedatectl,
        load_records,
        task_files,
        backup_mail,
        backup_server_tasks,
        packages,
        unit_status,
        processes,
        kernel_gauges,
        link_settings,
        chrony,
        iscsi_sessions,
        lock_lists,
        watchdog,
        corosync_runtime,
        edac_counters,
        fabric_neighbors,
        zpool_events,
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
        backup_server_tasks.LOG,
        task_files.LOG,
        task_files.TYPED,
        arrays.LVM,
        *ip_state.KINDS,
        collect_manifest.FAILED_COMMAND,
        collect_manifest.OTHER_COMMAND,
    }
)
"""Kinds of documents that quote daemons and tools without timestamps. They are also searched for known messages."""
