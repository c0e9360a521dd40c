"""The table "What was unavailable": the outages of one incident in words, with equal ones in one row."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import joint_duration
from pveforensics.model import ImpactRow, join_names
from pveforensics.model.wording import count_words, guest_label, sort_names
from pveforensics.report.impact_table import ONGOING, UNKNOWN, time_cell
from pveforensics.report.phrases import known_times, time_us
from pveforensics.timebase import FOREVER_US, MINUTE

_MOST_NAMED = 4
_MOST_GUEST_ROWS = 8
_MOST_ROWS = 24
_GUESTS = ("vm", "ct")
_JOBS = ("replication", "backup")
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
    "lock": ("Management of {names}",) * 2,
}
"""The label of each kind of subject for one name and for several. The table has the kinds in this order."""
_EFFECTS = {"quorum": "Lost", "lock": "Locked", "backup": "Failed", "replication": "Failed"}


class UnavailableCells(NamedTuple):
    """One row of the table. `subjects` are those of the JSON report, and `times` those in the cells."""

    what: str
    effect: str
    start: str
    until: str
    duration: str
    subjects: tuple[str, ...]
    is_planned: bool
    is_inferred: bool
    times: tuple[int, ...]

    @property
    def is_of_guests(self) -> bool:
        """Whether the guests themselves were out, as opposed to their backups or something that they need."""
        return self.subjects[0].partition(":")[0] in _GUESTS

    @property
    def sentence(self) -> str:
        """The row as one line, without the cells that are unknown."""
        start, until = (cell[:1].lower() + cell[1:] for cell in (self.start, self.until))
        known = {"From": start, "Until": until, "Duration": self.duration}
        parts = (f"{name}: {value}." for name, value in known.items() if value.lower() != UNKNOWN.lower())
        return " ".join((f"{self.what}: {self.effect}.", *parts))


def list_unavailable(outages: Iterable[schema.OutageRow], *, may_be_mistake: bool = False) -> list[UnavailableCells]:
    """Return the rows for these outages: those of the nodes and what they provide first, then those of the guests.

    A stop that `may_be_mistake` is called requested instead of planned.
    """
    intent = "requested" if may_be_mistake else "planned"
    by_kind = group_by_key((_kind_of(outage), outage) for outage in outages)
    guests = by_kind.pop("guest", [])
    rows = [_cells(kind, group, intent) for kind in _LABELS for group in _alike(kind, by_kind[kind])]
    return [*rows[:_MOST_ROWS], *_rows_of_guests(guests, intent)]


def _rows_of_guests(outages: Sequence[schema.OutageRow], intent: str) -> Iterator[UnavailableCells]:
    """Yield a row for each outage of a guest. Many outages are grouped, with the worst group first."""
    if len(outages) <= _MOST_GUEST_ROWS:
        yield from (_cells("guest", [outage], intent) for outage in outages)
        return
    groups = _alike("guest", outages)
    if len(groups) > _MOST_GUEST_ROWS:
        groups = list(group_by_key((_manner(outage), outage) for outage in outages).values())
    are_worse_unnamed = False
    for group in sorted(groups, key=lambda group: max(map(_gravity, group)), reverse=True):
        row = _cells("guest", group, intent)
        # A name would single out a guest although others fared worse.
        are_worse_unnamed = are_worse_unnamed or len(row.subjects) > _MOST_NAMED
        yield row._replace(what=count_words(len(row.subjects), "guest")) if are_worse_unnamed else row


def _gravity(outage: schema.OutageRow) -> tuple[bool, bool, float]:
    return not outage.planned, outage.ongoing, outage.duration_s or 0


def is_relevant_to_guest(outage: schema.OutageRow, guest: str) -> bool:
    """Return whether an outage is about a guest, its backup, lock or replication, or something that all guests share."""
    kind, _, name = outage.subject.partition(":")
    if kind == "replication":
        return name.partition("-")[0] == guest.partition(":")[2]
    return guest in (outage.subject, name) or kind not in (*_GUESTS, "backup", "lock")


def _kind_of(outage: schema.OutageRow) -> str:
    kind = outage.subject.partition(":")[0]
    return "guest" if kind in _GUESTS else kind


def _manner(outage: schema.OutageRow) -> tuple[object, ...]:
    return outage.effect, outage.planned, outage.basis, outage.ongoing


def _alike(kind: str, outages: Sequence[schema.OutageRow]) -> list[list[schema.OutageRow]]:
    """Return the groups of outages that one row describes truthfully, in order of time."""
    groups: list[list[schema.OutageRow]] = []
    for outage in outages:
        group = next((group for group in groups[-_MOST_ROWS:] if _fits(outage, group[0])), None)
        if group is None:
            groups.append([outage])
        else:
            group.append(outage)
    return [part for group in groups for part in _with_same_nodes(group)] if kind in ("storage", "service") else groups


def _fits(outage: schema.OutageRow, first: schema.OutageRow) -> bool:
    edges = zip((outage.start, outage.end), (first.start, first.end), strict=True)
    are_close = all(abs((time_us(own) or 0) - (time_us(other) or 0)) <= MINUTE for own, other in edges)
    start_us, first_end_us = time_us(outage.start), time_us(first.end)
    # Short outages can be close and still follow each other. A common row would cover the time between them.
    is_later = start_us is not None and first_end_us is not None and start_us > first_end_us
    # A node runs its jobs in turn, so one fault fails them one after another.
    is_next_job = _kind_of(outage) in _JOBS and outage.subject != first.subject
    return are_close and _manner(outage) == _manner(first) and (first.planned or is_next_job or not is_later)


def _with_same_nodes(outages: Sequence[schema.OutageRow]) -> Iterator[list[schema.OutageRow]]:
    """Split a group so that each of its storages or services was out on each of its nodes."""
    by_name = group_by_key((_name_of(outage), outage) for outage in outages).values()
    for alike in group_by_key((frozenset(map(_node_of, own)), own) for own in by_name).values():
        yield [outage for own in alike for outage in own]


def _split_at_node(outage: schema.OutageRow) -> tuple[str, str]:
    """Return the subject without its node, and the node. The name of a unit can have an `@` of its own."""
    thing, separator, node = outage.subject.rpartition("@")
    return (thing, node) if separator else (outage.subject, "")


def _node_of(outage: schema.OutageRow) -> str:
    return _split_at_node(outage)[1]


def _name_of(outage: schema.OutageRow) -> str:
    name = _split_at_node(outage)[0]
    if _kind_of(outage) != "guest":
        name = name.partition(":")[2]
    kind, _, node = name.partition(":")
    if kind == "node":
        return f"the guests of {node}"
    return guest_label(name, outage.name) if kind in _GUESTS else name


def _label(kind: str, outages: Sequence[schema.OutageRow]) -> str:
    names = sort_names({_name_of(outage) for outage in outages})
    if kind == "guest":
        return join_names(names, None)
    nodes = sort_names({_node_of(outage) for outage in outages})
    pattern = _LABELS[kind][len(names) > 1]
    return pattern.format(names=join_names(names, _MOST_NAMED), nodes=join_names(nodes, _MOST_NAMED))


def _cells(kind: str, outages: Sequence[schema.OutageRow], intent: str) -> UnavailableCells:
    first = min(outages, key=lambda outage: time_us(outage.start) or FOREVER_US)
    last = max(outages, key=lambda outage: time_us(outage.end) or 0)
    is_inferred = first.basis == "inferred"
    planned = intent if first.effect in ("down", "paused") else "expected"
    remarks = [word for word, applies in ((planned, first.planned), ("inferred", is_inferred)) if applies]
    effect = _EFFECTS.get(kind) or first.effect.capitalize()
    return UnavailableCells(
        what=_label(kind, outages),
        effect=f"{effect} ({', '.join(remarks)})" if remarks else effect,
        start=time_cell(first.start, first.start_bound),
        until=ONGOING if first.ongoing else time_cell(last.end, last.end_bound),
        duration=joint_duration(list(map(_length_of, outages))) or UNKNOWN,
        subjects=tuple(dict.fromkeys(outage.subject for outage in outages)),
        is_planned=first.planned,
        is_inferred=is_inferred,
        times=tuple(known_times(first.start, last.end)),
    )


def _length_of(outage: schema.OutageRow) -> ImpactRow:
    return ImpactRow(
        outage.subject,
        "",
        duration_s=outage.duration_s,
        bound=outage.bound,
        start_bound=outage.start_bound,
        end_bound=outage.end_bound,
        ongoing=outage.ongoing,
    )
