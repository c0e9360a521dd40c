"""Says which readers can apply to a long or frequent file, because its command or path shows what wrote it."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.packages import DPKG_PATH

_BY_COMMAND = {
    "chronyc -n sources": ("chrony_sources",),
    "chronyc -n tracking": ("chrony_tracking",),
    "corosync-cfgtool": ("link_status",),
    "corosync-cmapctl -m stats": ("link_statistics",),
    "corosync-cmapctl totem": ("corosync_runtime",),
    "corosync-quorumtool": ("quorum_status",),
    "df -lT": ("df",),
    "ethtool -S": ("interface_counters",),
    "ha-manager status": ("ha_status",),
    "ip -6 route": ("ip_routes",),
    "ip -details -statistics address": ("interface_counters", "ip_addresses"),
    "ip neigh": ("ip_neighbors", "ip_routes"),
    "ip route": ("ip_routes",),
    "journalctl --list-boots": ("boot_list",),
    "last -xFw": ("last",),
    "pct list": ("pct_list",),
    "ps -eo pid,ppid,stat,etimes,": ("processes", "process_waits", "vm_processes", "container_services"),
    "pvecm nodes": ("quorum_status",),
    "pvecm status": ("quorum_status",),
    "pvesh get /cluster/resources --type storage": ("json_state", "storage_usage"),
    "pvesr list": ("pvesr_list",),
    "pveversion": ("pveversion",),
    "qm list": ("qm_list",),
    "query cluster_log": ("clusterlog",),
    "sh -c find run/lock": ("lock_file",),
    "systemctl list-units": ("unit_status",),
    "systemctl status": ("unit_status",),
    "timedatectl": ("timedatectl",),
    "zfs list": ("zfs_list",),
    "zpool list": ("zpool_list",),
    "zpool status": ("zpool_status",),
}
_BY_PATH = {
    "collect/cluster.tsv": ("collect_manifest",),
    "etc/corosync/corosync.conf": ("corosync.conf",),
    "etc/network/interfaces": ("interfaces",),
    "etc/pve/.clusterlog": ("clusterlog",),
    "etc/pve/.members": ("json_state",),
    "etc/pve/.rrd": ("metrics",),
    "etc/pve/.version": ("json_state",),
    "etc/pve/.vmlist": ("json_state",),
    "etc/pve/corosync.conf": ("corosync.conf",),
    "etc/pve/storage.cfg": ("section config",),
    "etc/systemd/journald.conf": ("assignments",),
    "proc/meminfo": ("meminfo",),
    "proc/pressure/cpu": ("pressure",),
    "proc/pressure/io": ("pressure",),
    "proc/pressure/memory": ("pressure",),
    "proc/self/mounts": ("mounts", "shared_mounts"),
}
_JOB_LOG = LazyPattern(r"var/log/(?:vzdump/(?:qemu|lxc)-\d+\.log|pve/replicate/\d+-\d+)$")


def kinds_of_command(command: str) -> tuple[str, ...]:
    """Return the kinds of readers to try first for a command of `collect`. Others may be needed for its errors."""
    return next((kinds for beginning, kinds in _BY_COMMAND.items() if command.startswith(beginning)), ())


def kinds_of_path(path: str) -> tuple[str, ...]:
    """Return the kinds of readers to try first for a known path. Others are needed if it holds something else."""
    if DPKG_PATH.search(path):
        return ("dpkg_log",)
    return next((kinds for ending, kinds in _BY_PATH.items() if path.endswith(ending)), ())


def is_job_log(path: str) -> bool:
    """Return whether a path is that of the last backup or replication log of a guest."""
    return _JOB_LOG.search(path) is not None
