"""Detects a renamed host whose guest configurations are still stored under its old name.

The host looks only in the directory of its new name, so it finds none of its guests.
"""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.cluster_config import Configuration
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Interval, join_names


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `renamed` state of `node:<name>`, starting at the first boot with the new name."""
    members = {member.name for member in view.cluster.members}
    homes = group_by_key(((view.resolve(guest.node), guest.node), guest) for guest in configuration.guests.values())
    for (node, former), guests in homes.items():
        # `former` is the directory in /etc/pve/nodes. It is no old name if this node or another member still has it.
        if node.lower() == former.lower() or former in members:
            continue
        name_changes = [
            (at, event)
            for at, event in view.dated_events(node, "host_named")
            if view.resolve(event.fields["name"]) == node
        ]
        if not name_changes:
            continue
        renamed_at, renaming = name_changes[0]
        # The services keep using the old name until the node is rebooted.
        since = view.starts_of_boots(node).after(renamed_at.us - 1)
        if not since:
            continue
        directories = {"lxc" if guest.sid.startswith("ct:") else "qemu-server" for guest in guests}
        fields = {
            "former": former,
            "guests": join_names([guest.vmid for guest in guests], 12),
            "sids": " ".join(guest.sid for guest in guests),
            "types": " ".join(sorted(directories)),
        }
        lines = distinct_lines(*renaming.evidence[:1], *(guest.evidence for guest in guests[:4]))
        yield Interval(f"node:{node}", "renamed", since, None, fields, lines)
