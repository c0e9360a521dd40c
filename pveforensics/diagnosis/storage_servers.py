"""Relates the outages of storages that are on the same server."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, Interval, join_names
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.build import dependencies_of_view


def server_of(view: TimelineIndex, storage: str, node: str) -> str:
    """Return the host of a storage's only file server or iSCSI portal, or the empty text."""
    parts = dependencies_of_view(view).needs_of(Resource(ResourceKind.STORAGE, storage, node))
    servers = [part.name for part in parts if part.kind is ResourceKind.SERVER]
    return only_name(servers)


def find_lost_servers(
    view: TimelineIndex, _: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `lost_server` and the `other_storages` for the open outages of a node that share a server, by index."""
    outages = {index: outage for index, outage in enumerate(intervals) if _is_open_outage(outage)}
    by_server = group_by_key(
        ((outage.node, server_of(view, outage.fields["storage"], outage.node)), index)
        for index, outage in outages.items()
    )
    for (_node, server), indexes in by_server.items():
        names = {outages[index].fields["storage"] for index in indexes}
        if not server or len(names) < 2:
            continue
        for index in indexes:
            others = sorted(names - {outages[index].fields["storage"]})
            yield index, {"lost_server": server, "other_storages": join_names(others, 3)}


def _is_open_outage(interval: Interval) -> bool:
    """Return whether a storage is still offline, and not because its server refused the login."""
    is_outage = interval.is_about("storage") and interval.state == "offline"
    is_open = interval.end is None and LAPSED_AT not in interval.fields
    return is_outage and is_open and not interval.fields.get("refused")
