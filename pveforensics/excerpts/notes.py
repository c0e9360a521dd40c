"""Explains the corosync node IDs in a line, from the fields of its event."""

from collections.abc import Mapping

from pveforensics.model import Event, is_id_name, join_names

_LISTS = {"ids": "Members", "members": "Members", "joined": "Joined", "left": "Left"}
_LISTS_BY_KIND = {"corosync_sync_joined": "Joined", "corosync_sync_left": "Left"}
_PROGRAMS = ("knet_", "corosync_", "totem_", "pmxcfs_")


def name_node_ids(event: Event, names: Mapping[int, str]) -> str:
    """Return a note such as `Host 3 is cedar` or `Members: ash and birch`, or nothing if no ID has a known name."""
    if not event.kind.startswith(_PROGRAMS):
        return ""
    single = event.fields.get("node") or event.fields.get("nodeid", "")
    if name := _name_of(single, names):
        return f"{'Host' if event.kind.startswith('knet_') else 'Node'} {single} is {name}"
    parts = []
    for field, label in _LISTS.items():
        # pmxcfs lists each member with its process ID, as in `1/1402, 2/1377`.
        ids = [member.partition("/")[0] for member in event.fields.get(field, "").split()]
        if any(_name_of(nodeid, names) for nodeid in ids):
            listed = sorted(_name_of(nodeid, names) or f"node {nodeid}" for nodeid in ids)
            parts.append(f"{_LISTS_BY_KIND.get(event.kind, label)}: {join_names(listed, 5)}")
    return ". ".join(parts)


def _name_of(nodeid: str, names: Mapping[int, str]) -> str:
    """Return the name of the node with an ID as it is written in a line, or an empty string."""
    name = names.get(int(nodeid), "") if nodeid.isdecimal() and len(nodeid) <= 10 else ""
    return "" if is_id_name(name) else name
