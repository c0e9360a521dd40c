"""Names the subjects of outages, and how they were out."""

from collections.abc import Iterator, Sequence
from typing import TypeVar

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.history.storage.storage_signs import REFUSALS
from pveforensics.model import OutageRow, join_names
from pveforensics.model.guest_logs import GUEST_SERVICE
from pveforensics.model.incidents import LITTLE_TRAFFIC, REPORTED, UNWRITABLE
from pveforensics.model.subject_labels import label_subject
from pveforensics.model.wording import guest_label, sort_names

_MOST_NAMED = 4
_GUESTS = ("vm", "ct")
_LABELS = {
    "node": ("Node {names}", "Nodes {names}"),
    "quorum": ("Quorum on {names}",) * 2,
    "qdevice": ("QDevice for {names}",) * 2,
    "web": ("Web interface of {names}",) * 2,
    "storage": ("Storage {names} on {nodes}", "Storages {names} on {nodes}"),
    "filesystem": ("File system {names} on {nodes}", "File systems {names} on {nodes}"),
    "service": ("Service {names} on {nodes}", "Services {names} on {nodes}"),
    "replication": ("Replication job {names}", "Replication jobs {names}"),
    "backup": ("Backup of {names}", "Backups of {names}"),
    "lock": ("Configuration of {names}",) * 2,
}
"""The label of each kind of subject for one name and for several."""
_EFFECTS = {"quorum": "Lost", "lock": "Locked", "backup": "Failed", "replication": "Failed"}
_CONDITIONS = {
    "blocked": "I/O blocked",
    "damaged": "Damaged",
    "disk_full": "Disk full",
    "emergency_mode": "In emergency mode",
    "full": "Full",
    "hung": "Hung",
    "left_cluster": "Out of the cluster",
    "metadata": "Metadata full",
    "missed": "Did not run",
    "missing": "Missing",
    "process_killed": "Process killed",
    "read_only": "Read-only",
    "service_down": "Service down",
    "share_missing": "Bind mount empty",
    "suspended": "Suspended",
    UNWRITABLE: "Unable to write new data",
    **dict.fromkeys(REFUSALS, "Access refused"),
}
_AnyRow = schema.OutageRow | OutageRow
_Row = TypeVar("_Row", schema.OutageRow, OutageRow)


def is_relevant_to_guest(outage: schema.OutageRow, guest: str) -> bool:
    """Return whether an outage is about a guest, its backup, lock or replication, or something that all guests share."""
    kind, _, name = outage.subject.partition(":")
    if kind == GUEST_SERVICE:
        return name.partition("/")[0] == guest
    if kind == "replication":
        return name.partition("-")[0] == guest.partition(":")[2]
    return guest in (outage.subject, name) or kind not in (*_GUESTS, "backup", "lock")


def kind_of(outage: _AnyRow) -> str:
    """Return the kind of the subject, which is `guest` for both VMs and containers."""
    kind = outage.subject.partition(":")[0]
    return "guest" if kind in _GUESTS else kind


def with_same_nodes(outages: Sequence[_Row]) -> Iterator[list[_Row]]:
    """Split a group so that each of its storages or services was out on each of its nodes."""
    by_name = group_by_key((_name_of(outage), outage) for outage in outages).values()
    for alike in group_by_key((frozenset(map(_node_of, own)), own) for own in by_name).values():
        yield [outage for own in alike for outage in own]


def _split_at_node(outage: _AnyRow) -> tuple[str, str]:
    """Return the subject without its node, and the node. The name of a unit can have an `@` of its own."""
    thing, separator, node = outage.subject.rpartition("@")
    return (thing, node) if separator and kind_of(outage) != GUEST_SERVICE else (outage.subject, "")


def _node_of(outage: _AnyRow) -> str:
    return _split_at_node(outage)[1]


def _name_of(outage: _AnyRow) -> str:
    if kind_of(outage) == GUEST_SERVICE:
        return label_subject(outage.subject, outage.name)
    name = _split_at_node(outage)[0]
    if kind_of(outage) != "guest":
        name = name.partition(":")[2]
    if kind_of(outage) == "replication" and outage.name:
        return f"{name} ({outage.name})"
    kind, _, node = name.partition(":")
    if kind == "node":
        return f"the guests of {node}"
    return guest_label(name, outage.name) if kind in _GUESTS else name


def name_subjects(kind: str, outages: Sequence[_AnyRow]) -> str:
    """Return the label of a row for these outages of one kind."""
    names = sort_names({_name_of(outage) for outage in outages})
    if kind in ("guest", GUEST_SERVICE):
        return join_names(names, None)
    nodes = sort_names({_node_of(outage) for outage in outages})
    pattern = _LABELS[kind][len(names) > 1]
    if not any(nodes):
        pattern = pattern.removesuffix(" on {nodes}")  # A ticket need not name the node.
    return pattern.format(names=join_names(names, _MOST_NAMED), nodes=join_names(nodes, _MOST_NAMED))


def name_effect(outage: _AnyRow) -> str:
    """Return the most exact word for how something was out."""
    if outage.basis == REPORTED:
        return f"Unavailable (reported{', dated by traffic' if outage.condition == LITTLE_TRAFFIC else ''})"
    return _CONDITIONS.get(outage.condition) or _EFFECTS.get(kind_of(outage)) or outage.effect.capitalize()
