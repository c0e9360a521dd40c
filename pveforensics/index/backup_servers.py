"""Determines which hosts of a bundle run Proxmox Backup Server and are not nodes of Proxmox VE."""

from pveforensics.model import Timeline
from pveforensics.sources.documents.dumps.tasks.backup_server_tasks import LIST, LOG

_SERVER_PROGRAMS = ("proxmox-backup-proxy", "proxmox-backup-api")
_NODE_PROGRAMS = ("pve", "pmxcfs", "corosync", "vzdump", "watchdog-mux")
_NODE_DUMPS = frozenset({"pveversion", "task_log", "task_list", "storage_cfg", "quorum_status", "guest_config"})


def find_backup_servers(timeline: Timeline) -> frozenset[str]:
    """Return the hosts with logs of a backup server and no sign of a node. Both products use the same kernel."""
    servers = {dump.node for dump in timeline.snapshots if dump.kind in (LOG, LIST)}
    servers.update(log.node for log in timeline.coverage if not log.programs.isdisjoint(_SERVER_PROGRAMS))
    return frozenset(servers - _find_nodes(timeline)) if servers else frozenset()


def _find_nodes(timeline: Timeline) -> set[str]:
    """Return the hosts that show a sign of Proxmox VE, which can share a host with the backup server."""
    nodes = {member.name for cluster in timeline.clusters for member in cluster.members}
    nodes.update(dump.node for dump in timeline.snapshots if dump.kind in _NODE_DUMPS)
    nodes.update(event.node for event in timeline.events if event.program.startswith(_NODE_PROGRAMS))
    # The programs of a central log are those of all its hosts, so only their events tell these hosts apart.
    writers = {event.node for event in timeline.events if event.kind.startswith("pbs.")}
    for log in timeline.coverage:
        if log.node not in writers and any(program.startswith(_NODE_PROGRAMS) for program in log.programs):
            nodes.add(log.node)
    return nodes
