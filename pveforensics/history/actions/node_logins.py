"""The SSH connections of root between two nodes. Replication, migrations and consoles use them, and none names its purpose."""

from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.actions.logins import nodes_by_address
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.sources.logs.routine import KEPT_OF_NODE
from pveforensics.timebase import Instant


class NodeConnection(NamedTuple):
    """A login from the node `source`. It has no `end` if no logout is logged."""

    source: str
    start: Instant
    end: Instant | None
    evidence: tuple[Evidence, ...]


def find_connections(view: TimelineIndex, source: str, target: str, since_us: int) -> list[NodeConnection]:
    """Return the connections that one node has opened to another since a time, in order."""
    return [each for each in _connections_to(view, target) if each.source == source and each.start.us >= since_us]


def may_hide_connections(view: TimelineIndex, source: str, target: str, until: Instant) -> bool:
    """Return whether a time is before the logins that were read, which in a large file are only the newest."""
    by_file = group_by_key((each.evidence[0].path, each) for each in find_connections(view, source, target, 0))
    next_file = next((own for own in by_file.values() if own[-1].start > until), [])
    return len(next_file) >= KEPT_OF_NODE and next_file[0].start > until


@remembered
def _connections_to(view: TimelineIndex, target: str) -> list[NodeConnection]:
    connections: list[NodeConnection] = []
    open_by_pid: dict[str, int] = {}
    for at, event in view.dated_events(target, "session.opened", "session.closed"):
        pid = pid_of_line(event.text)
        position = open_by_pid.pop(pid, None)
        if event.kind == "session.closed":
            if position is not None:
                connections[position] = connections[position]._replace(end=at)
            continue
        source = nodes_by_address(view).get(event.fields.get("address", ""))
        if source and event.fields.get("user") == "root":
            open_by_pid[pid] = len(connections)
            connections.append(NodeConnection(source, at, None, event.evidence[:1]))
    return connections
