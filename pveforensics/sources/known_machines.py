"""Lists the guests and the nodes that the files of a bundle name, before any file is attributed to a node."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.host_names import machine_name
from pveforensics.sources.readings import Document, ScannedLog

_TYPES_OF_LISTS = {"qm_list": "vm", "pct_list": "ct"}
_PROGRAM_OF_NODE = LazyPattern(r"pve(?:daemon|statd|proxy|scheduler|-)|pmxcfs$")


class ListedGuest(NamedTuple):
    """The name and the node of a guest. Either can be unknown."""

    name: str
    node: str


def list_guests(documents: Iterable[Document]) -> dict[str, ListedGuest]:
    """Return the guests that a configuration, a list or the status of their units shows, by ID."""
    configured: dict[str, ListedGuest] = {}
    listed: dict[str, ListedGuest] = {}
    asked: dict[str, ListedGuest] = {}
    for dump in (dump for document in documents for dump in document.snapshots):
        if dump.kind == "guest_config" and dump.fields["vmid"]:
            fields = dump.fields
            configured[f"{fields['type']}:{fields['vmid']}"] = ListedGuest(fields["name"], fields["node"])
        elif type_ := _TYPES_OF_LISTS.get(dump.kind):
            listed |= {f"{type_}:{row.get('vmid')}": ListedGuest(row.get("name", ""), "") for row in dump.rows}
        elif dump.kind == "container_units" and dump.fields["name"]:
            asked[dump.fields["guest"]] = ListedGuest(dump.fields["name"], dump.node)
    return asked | listed | configured


def names_of_nodes(
    logs: Iterable[ScannedLog], documents: Iterable[Document], guests: Mapping[str, ListedGuest]
) -> set[str]:
    """Return the host names that are shown to be those of nodes."""
    names = {guest.node for guest in guests.values()}
    for document in documents:
        names.add(document.hostname)
        names.update(member.name for cluster in document.clusters for member in cluster.members)
    for log in logs:
        if len(log.hosts) > 1:
            names.update(line.host for line in log.records if _PROGRAM_OF_NODE.match(line.program))
        elif any(map(_PROGRAM_OF_NODE.match, log.programs)):
            names.update(log.hosts)
    return set(map(machine_name, names)) - {""}
