"""The one table of an incident: its guests with what they lost, and then everything else that was unavailable."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple, TypeVar

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.history.storage.storage_signs import REFUSALS
from pveforensics.incidents.durations import joint_duration
from pveforensics.model import ImpactRow, OutageRow, join_names
from pveforensics.model.wording import count_words, guest_label, sort_names
from pveforensics.report.guest_groups import MOST_UNGROUPED
from pveforensics.report.impact_table import (
    ONGOING,
    UNKNOWN,
    filled_columns,
    impact_cells,
    lower_first,
    time_cell,
    worst_first,
)
from pveforensics.report.phrases import as_sentence, known_times, time_us
from pveforensics.summary.rounding import with_minutes
from pveforensics.summary.total_words import describe_range
from pveforensics.timebase import FOREVER_US, MINUTE

_MOST_NAMED = 4
_MOST_GUEST_ROWS = 8
_MOST_ROWS = 24
_GUESTS = ("vm", "ct")
_INTENTS = {False: "planned", True: "requested"}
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
KINDS = ("guest", *_LABELS)
_EFFECTS = {"quorum": "Lost", "lock": "Locked", "backup": "Failed", "replication": "Failed"}
_CONDITIONS = {
    "blocked": "I/O blocked",
    "damaged": "Damaged",
    "full": "Full",
    "hung": "Hung",
    "left_cluster": "Cut off from the cluster",
    "metadata": "Metadata full",
    "missed": "Did not run",
    "missing": "Missing",
    "process_killed": "Process killed",
    "read_only": "Read-only",
    "suspended": "Suspended",
    **dict.fromkeys(REFUSALS, "Access refused"),
}
COLUMNS = ("labels", "start", "until", "duration", "data_loss", "last_backup")
"""The cells after the effect. Each has its column only if some row has a value."""

_AnyRow = schema.OutageRow | OutageRow
_Row = TypeVar("_Row", schema.OutageRow, OutageRow)
_Outages = Sequence[schema.OutageRow]


class UnavailableCells(NamedTuple):
    """One row of the table. `subjects` are those of the JSON report, and `times` the start and the end, if known."""

    what: str
    effect: str
    start: str
    until: str
    duration: str
    subjects: tuple[str, ...]
    times: tuple[int, ...]
    outages: _Outages = ()
    labels: str = ""
    data_loss: str = ""
    last_backup: str = ""

    @property
    def is_of_guests(self) -> bool:
        """Whether the row is about guests themselves, as opposed to their backups or something that they need."""
        return self.subjects[0].partition(":")[0] in _GUESTS

    @property
    def is_planned(self) -> bool:
        """Whether this was planned work, or its certain effect."""
        return any(outage.planned for outage in self.outages)

    @property
    def is_inferred(self) -> bool:
        """Whether no line states the outage."""
        return any(outage.basis == "inferred" for outage in self.outages)

    @property
    def sentence(self) -> str:
        """The row as one line, without the cells that are unknown."""
        columns = filled_columns([self], COLUMNS[1:])
        parts = (f"{heading}: {lower_first(getattr(self, cell))}." for cell, heading in columns.items())
        effect = "The effect is unknown" if self.effect == UNKNOWN else self.effect
        return " ".join((f"{self.what}: {as_sentence(effect)}", *parts))


def list_unavailable(
    outages: _Outages, impact: Sequence[schema.ImpactRow] = (), *, may_be_mistake: bool = False
) -> list[UnavailableCells]:
    """Return the rows of each guest in `impact`, the worst first, and then those of all other outages."""
    by_subject = group_by_key(((outage.incident or "", outage.subject), outage) for outage in outages)
    rows: list[UnavailableCells] = []
    for guest in worst_first(impact):
        rows += _rows_of_guest(guest, by_subject.pop((guest.incident, guest.guest), []), _INTENTS[may_be_mistake])
    others = (outage for outage in outages if (outage.incident or "", outage.subject) in by_subject)
    rows += group_outages(others, may_be_mistake=may_be_mistake)
    if not any(" min" in row.duration + row.data_loss for row in rows):
        return rows
    return [row._replace(duration=with_minutes(row.duration), data_loss=with_minutes(row.data_loss)) for row in rows]


def impact_sentence(impact: schema.ImpactRow) -> str:
    """Return all that an incident did to one guest as one line."""
    return list_unavailable((), [impact])[0].sentence


def _rows_of_guest(impact: schema.ImpactRow, outages: _Outages, intent: str) -> list[UnavailableCells]:
    """Return a row for each period of one guest. Its last failure has the data that it lost, and its last backup."""
    cells = impact_cells(impact)
    label, times = guest_label(impact.guest, impact.name), tuple(known_times(impact.start, impact.end))
    whole = UnavailableCells(label, cells.effect, cells.start, cells.until, cells.duration, (impact.guest,), times)
    groups = _by_manner(outages) if len(outages) > _MOST_ROWS else [[outage] for outage in outages]
    rows = [_cells("guest", group, intent) for group in groups]
    failures = [outage for outage in outages if not outage.planned]
    if _has_own_row(impact, failures):
        rows.append(whole)
    elif len(failures) == 1 and not (failures[0].during_repair or failures[0].condition):
        # The impact also says how a single outage ended, and includes a planned stop that it prolonged.
        effect = f"{whole.effect} (inferred)" if failures[0].basis == "inferred" else whole.effect
        rows = [row for row in rows if row.is_planned and not _is_part_of(row, impact)]
        rows.append(whole._replace(effect=effect, outages=failures))
    main = _last_failure(rows)
    rows[main] = rows[main]._replace(labels=cells.labels, data_loss=cells.data_loss, last_backup=cells.last_backup)
    return rows


def _last_failure(rows: Sequence[UnavailableCells]) -> int:
    """Return the position of the last row that people did not bring about, or else that of the last one."""
    are_requested = (any(outage.planned or outage.during_repair for outage in row.outages) for row in rows)
    return max((position for position, is_requested in enumerate(are_requested) if not is_requested), default=-1)


def _has_own_row(impact: schema.ImpactRow, failures: _Outages) -> bool:
    """Return whether an impact is something other than these outages, such as a failed task or a second instance."""
    is_no_outage = impact.effect in ("data_lost", "unknown")
    return not failures or (is_no_outage and not any(failure.condition for failure in failures))


def _is_part_of(row: UnavailableCells, impact: schema.ImpactRow) -> bool:
    return bool(row.times) and (time_us(impact.start) or 0) <= row.times[0] < (time_us(impact.end) or FOREVER_US)


def group_outages(outages: Iterable[schema.OutageRow], *, may_be_mistake: bool = False) -> list[UnavailableCells]:
    """Return one row for equal outages, with the guests first. A stop that `may_be_mistake` is not called planned."""
    intent = _INTENTS[may_be_mistake]
    by_kind = group_by_key((kind_of(outage), outage) for outage in outages)
    by_kind["node"] = _without_lost_quorum(by_kind["node"], by_kind["quorum"])
    rows = [_cells(kind, group, intent) for kind in _LABELS for group in _periods(kind, by_kind[kind])]
    return [*_rows_of_guests(by_kind["guest"], intent), *rows[:_MOST_ROWS]]


def _periods(kind: str, outages: _Outages) -> list[list[schema.OutageRow]]:
    """Return the outages of each row. A subject that flapped very often has one row for all."""
    counts = Counter(outage.subject for outage in outages)
    flaps = [outage for outage in outages if counts[outage.subject] > _MOST_ROWS]
    others = [outage for outage in outages if counts[outage.subject] <= _MOST_ROWS]
    return [*(part for group in _by_manner(flaps) for part in with_same_nodes(group)), *_alike(kind, others)]


def _without_lost_quorum(of_nodes: _Outages, of_quorum: _Outages) -> list[schema.OutageRow]:
    """Leave out that a node was cut off from the cluster where the row of its quorum says the same."""
    losses = group_by_key((_name_of(loss), loss) for loss in of_quorum)
    return [
        outage
        for outage in of_nodes
        if outage.condition != "left_cluster" or not any(overlaps(outage, loss) for loss in losses[_name_of(outage)])
    ]


def overlaps(*outages: schema.OutageRow) -> bool:
    """Return whether outages can have been in progress at the same time."""
    last_start_us = max(time_us(outage.start) or 0 for outage in outages)
    return last_start_us <= min(time_us(outage.end) or FOREVER_US for outage in outages)


def _rows_of_guests(outages: _Outages, intent: str) -> Iterator[UnavailableCells]:
    """Yield the guests that suffered most first, with their periods in order of time. Many guests are only counted."""
    groups = _alike("guest", outages)
    if len(groups) > _MOST_GUEST_ROWS:
        groups = _by_manner(outages)
    by_guest = group_by_key((outage.subject, _seriousness(outage)) for outage in outages)
    worst = {guest: max(periods) for guest, periods in by_guest.items()}
    groups.sort(key=lambda group: (not group[0].planned, max(worst[outage.subject] for outage in group)), reverse=True)
    most_named = _MOST_NAMED if len(worst) > MOST_UNGROUPED else MOST_UNGROUPED
    are_worse_unnamed = False
    for group in groups:
        row = _cells("guest", group, intent)
        # A name would single out a guest although others fared worse.
        are_worse_unnamed = are_worse_unnamed or len(row.subjects) > most_named
        yield row._replace(what=count_words(len(row.subjects), "guest")) if are_worse_unnamed else row


def _by_manner(outages: _Outages) -> list[list[schema.OutageRow]]:
    return list(group_by_key((_manner(outage), outage) for outage in outages).values())


def _seriousness(outage: schema.OutageRow) -> tuple[bool, bool, float]:
    """Return how bad an outage was. Planned ones are equal, so that they stay in order of time."""
    return not outage.planned, outage.ongoing, 0 if outage.planned else outage.duration_s or 0


def is_relevant_to_guest(outage: schema.OutageRow, guest: str) -> bool:
    """Return whether an outage is about a guest, its backup, lock or replication, or something that all guests share."""
    kind, _, name = outage.subject.partition(":")
    if kind == "replication":
        return name.partition("-")[0] == guest.partition(":")[2]
    return guest in (outage.subject, name) or kind not in (*_GUESTS, "backup", "lock")


def is_of_guest(outage: schema.OutageRow) -> bool:
    """Return whether a guest itself was out."""
    return kind_of(outage) == "guest"


def kind_of(outage: _AnyRow) -> str:
    """Return the kind of the subject, which is `guest` for both VMs and containers."""
    kind = outage.subject.partition(":")[0]
    return "guest" if kind in _GUESTS else kind


def _manner(outage: schema.OutageRow) -> tuple[object, ...]:
    return outage.effect, outage.condition, outage.planned, outage.during_repair, outage.basis, outage.ongoing


def _alike(kind: str, outages: _Outages) -> list[list[schema.OutageRow]]:
    """Return the groups of outages that one row describes truthfully, in order of time."""
    groups: list[list[schema.OutageRow]] = []
    for outage in outages:
        group = next((group for group in groups[-_MOST_ROWS:] if _fits_group(outage, group)), None)
        if group is None:
            groups.append([outage])
        else:
            group.append(outage)
    return [part for group in groups for part in with_same_nodes(group)] if kind in ("storage", "service") else groups


def _fits_group(outage: schema.OutageRow, group: _Outages) -> bool:
    """Return whether one row is true of an outage and a group. Each guest that it names must be close to the others."""
    compared = MOST_UNGROUPED if is_of_guest(outage) else 1
    return all(_fits(outage, member) for member in group[:compared])


def _fits(outage: schema.OutageRow, first: schema.OutageRow) -> bool:
    edges = zip((outage.start, outage.end), (first.start, first.end), strict=True)
    are_close = all(abs((time_us(own) or 0) - (time_us(other) or 0)) <= MINUTE for own, other in edges)
    if not are_close:
        return False
    start_us, first_end_us = time_us(outage.start), time_us(first.end)
    # Short outages can be close and still follow each other. A common row would cover the time between them.
    is_later = start_us is not None and first_end_us is not None and start_us > first_end_us
    # A node runs its jobs in turn, so one fault fails them one after another.
    is_next_job = kind_of(outage) in _JOBS and outage.subject != first.subject
    return _manner(outage) == _manner(first) and (first.planned or is_next_job or not is_later)


def with_same_nodes(outages: Sequence[_Row]) -> Iterator[list[_Row]]:
    """Split a group so that each of its storages or services was out on each of its nodes."""
    by_name = group_by_key((_name_of(outage), outage) for outage in outages).values()
    for alike in group_by_key((frozenset(map(_node_of, own)), own) for own in by_name).values():
        yield [outage for own in alike for outage in own]


def _split_at_node(outage: _AnyRow) -> tuple[str, str]:
    """Return the subject without its node, and the node. The name of a unit can have an `@` of its own."""
    thing, separator, node = outage.subject.rpartition("@")
    return (thing, node) if separator else (outage.subject, "")


def _node_of(outage: _AnyRow) -> str:
    return _split_at_node(outage)[1]


def _name_of(outage: _AnyRow) -> str:
    name = _split_at_node(outage)[0]
    if kind_of(outage) != "guest":
        name = name.partition(":")[2]
    kind, _, node = name.partition(":")
    if kind == "node":
        return f"the guests of {node}"
    return guest_label(name, outage.name) if kind in _GUESTS else name


def name_subjects(kind: str, outages: Sequence[_AnyRow]) -> str:
    """Return the label of a row for these outages of one kind."""
    names = sort_names({_name_of(outage) for outage in outages})
    if kind == "guest":
        return join_names(names, None)
    nodes = sort_names({_node_of(outage) for outage in outages})
    pattern = _LABELS[kind][len(names) > 1]
    return pattern.format(names=join_names(names, _MOST_NAMED), nodes=join_names(nodes, _MOST_NAMED))


def _cells(kind: str, outages: _Outages, intent: str) -> UnavailableCells:
    first = min(outages, key=lambda outage: time_us(outage.start) or FOREVER_US)
    last = max(outages, key=lambda outage: time_us(outage.end) or 0)
    periods = Counter(outage.subject for outage in outages)
    duration = joint_duration(list(map(_length_of, outages))) or _range_of_estimates(outages)
    return UnavailableCells(
        what=name_subjects(kind, outages),
        effect=_describe_effect(first, intent) + _count_periods(periods.values()),
        start=time_cell(first.start, first.start_bound),
        until=ONGOING if first.ongoing else time_cell(last.end, last.end_bound),
        duration=f"{duration} each time" if duration and len(outages) > len(periods) else duration or UNKNOWN,
        subjects=tuple(periods),
        times=tuple(known_times(first.start, last.end)),
        outages=outages,
    )


def _range_of_estimates(outages: _Outages) -> str:
    """Return the range of some durations that are too different for one estimate, unless any can be much longer."""
    if any(outage.duration_s is None or outage.bound == "at_least" for outage in outages):
        return ""
    seconds = [outage.duration_s or 0 for outage in outages]
    return describe_range(min(seconds), max(seconds), is_exact=False)


def name_effect(outage: _AnyRow) -> str:
    """Return the most exact word for how something was out."""
    return _CONDITIONS.get(outage.condition) or _EFFECTS.get(kind_of(outage)) or outage.effect.capitalize()


def _describe_effect(outage: schema.OutageRow, intent: str) -> str:
    effect = name_effect(outage)
    remarks = []
    if outage.during_repair:
        effect += " during the outage"
    elif outage.planned:
        remarks.append(intent if outage.effect in ("down", "paused") else "expected")
    if outage.basis == "inferred":
        remarks.append("inferred")
    return f"{effect} ({', '.join(remarks)})" if remarks else effect


def _count_periods(counts: Collection[int]) -> str:
    """Return the words which show that the subjects of a row were not out for all of its span."""
    if max(counts) == 1:
        return ""
    return f", {max(counts):,} times" if min(counts) == max(counts) else f", up to {max(counts):,} times"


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
