"""The table of the brief, with one row for each subject or for subjects that fared alike."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.totals import SubjectTotal, sum_by_subject
from pveforensics.model import OutageRow
from pveforensics.model.wording import count_words
from pveforensics.report.guest_groups import MOST_UNGROUPED
from pveforensics.report.impact_table import ONGOING, UNKNOWN, lower_first, time_cell
from pveforensics.report.unavailable import KINDS, name_effect, name_subjects, with_same_nodes
from pveforensics.summary.total_words import describe_length
from pveforensics.timebase import FOREVER_US, MINUTE

_MOST_ROWS = 12
_MOST_ROWS_OF_KIND = 8
_MOST_BARS = 50
_MOST_STATES = 3
_SHORTEST_S = 3
_REBOOT_S = 300
_INTERNALS = ("service", "replication", "lock", "qdevice")
BAR_STYLES = {"down": "Guest outage", "supporting": "Other outage", "planned": "Planned or requested"}

_Group = list[SubjectTotal]


class BriefRow(NamedTuple):
    """The cells of a row. `spans` has a bar for each period whose ends are known, and `style` is their CSS class."""

    what: str
    effect: str
    start: str
    until: str
    duration: str
    spans: Sequence[tuple[int, int]]
    style: str
    is_ongoing: bool
    is_of_guests: bool

    @property
    def times(self) -> list[int]:
        """The edges of all its bars."""
        return [edge for span in self.spans for edge in span]


def select_rows(
    outages: Sequence[OutageRow], end_of_logs: int | None, *, is_planned_work: bool = False
) -> tuple[list[BriefRow], int]:
    """Return the rows with the guests first, and how many did not fit. What still lasts is left out last."""
    by_kind = group_by_key((total.first.kind, total) for total in sum_by_subject(_select_noticeable(outages)))
    by_kind["guest"].sort(key=lambda guest: (guest.first.planned, not guest.last.ongoing, -(guest.seconds or 0)))
    intent = "planned" if is_planned_work else "requested"
    table = [_write_row(group, intent, end_of_logs) for kind in KINDS for group in _group_alike(by_kind[kind])]
    shown = sorted(table, key=lambda row: not row.is_ongoing)[:_MOST_ROWS]
    return [row for row in table if row in shown], len(table) - len(shown)


def _select_noticeable(outages: Sequence[OutageRow]) -> Sequence[OutageRow]:
    """Leave out what is over and adds nothing to the downtime of the guests and nodes."""
    failed = {row.subject for row in outages if not row.planned}
    were_guests_out = any(row.kind == "guest" and not row.planned for row in outages)
    of_nodes = group_by_key((row.subject, row) for row in outages if row.kind == "node" and not row.condition)
    losses = (row for row in outages if row.kind == "quorum" and not row.during_repair)
    # A row for only some of the losses of quorum would say that there were no others.
    does_quorum_add = any(not _ends_with(loss, of_nodes[loss.subject.replace("quorum:", "node:")]) for loss in losses)

    def is_needless(row: OutageRow) -> bool:
        if row.planned and row.subject in failed:
            return True
        if row.condition == "left_cluster":
            return row.subject.replace("node:", "quorum:") in failed or _ends_with(row, of_nodes[row.subject])
        if row.kind == "quorum" and were_guests_out and not does_quorum_add:
            return not row.ongoing
        return not row.ongoing and _is_detail(row, were_guests_out=were_guests_out)

    return [row for row in outages if not is_needless(row)] or outages


def _is_detail(row: OutageRow, *, were_guests_out: bool) -> bool:
    if row.kind == "guest":
        return False
    if row.duration_s is not None and row.duration_s < _SHORTEST_S and row.bound != "at_least":
        return True
    if row.during_repair and row.kind != "node":
        return (row.duration_s or 0) < _REBOOT_S
    is_single_run = row.kind == "backup" and row.duration_s is None
    return (is_single_run or row.kind in _INTERNALS) and (were_guests_out or row.planned)


def _ends_with(loss: OutageRow, of_node: Sequence[OutageRow]) -> bool:
    """Return whether a node was back in the cluster about when it was back at all."""
    return any(row.start_us <= loss.end_us <= row.end_us + MINUTE for row in of_node)


def _group_alike(totals: Sequence[SubjectTotal]) -> Iterator[_Group]:
    """Yield the subjects of one kind that share a row. If there would be too many rows, their times may differ."""
    by_manner = group_by_key(((_describe_effect(total, ""), total.last.ongoing), total) for total in totals).values()
    groups = [group for alike in by_manner for group in _group_by_time(alike)]
    if len(groups) > _MOST_ROWS_OF_KIND:
        groups = list(by_manner)
    for group in groups:
        by_subject = {total.first.subject: total for total in group}
        for rows in with_same_nodes([total.first for total in group]):
            yield [by_subject[row.subject] for row in rows]


def _group_by_time(totals: Sequence[SubjectTotal]) -> list[_Group]:
    groups: list[_Group] = []
    for total in totals:
        if group := next((group for group in groups[-_MOST_ROWS:] if _coincide(group[0], total)), None):
            group.append(total)
        else:
            groups.append([total])
    return groups


def _coincide(one: SubjectTotal, other: SubjectTotal) -> bool:
    return max(abs(one.first.start_us - other.first.start_us), abs(one.last.end_us - other.last.end_us)) <= MINUTE


def _write_row(group: _Group, intent: str, end_of_logs: int | None) -> BriefRow:
    first = min((total.first for total in group), key=lambda row: row.start_us or FOREVER_US)
    last = max((total.last for total in group), key=lambda row: row.end_us)
    is_of_guests = first.kind == "guest"
    are_too_many = is_of_guests and len(group) > MOST_UNGROUPED
    style_of_failure = "down" if is_of_guests else "supporting"
    return BriefRow(
        what=count_words(len(group), "guest")
        if are_too_many
        else name_subjects(first.kind, [total.first for total in group]),
        effect=_describe_effect(group[0], intent),
        start=time_cell(first.start.iso() if first.start else None, first.start_bound),
        until=ONGOING if last.ongoing else time_cell(last.end.iso() if last.end else None, last.end_bound),
        duration=_describe_duration(group),
        spans=list(_find_spans(group, end_of_logs))[-_MOST_BARS:],
        style="planned" if first.planned else style_of_failure,
        is_ongoing=last.ongoing,
        is_of_guests=is_of_guests,
    )


def _describe_duration(group: _Group) -> str:
    length = describe_length(group)
    is_growing = all(total.last.ongoing and total.bound != "at_least" and len(total.periods) == 1 for total in group)
    return f"{length} so far" if length and is_growing else length or UNKNOWN


def _describe_effect(total: SubjectTotal, intent: str) -> str:
    """Return words such as `Hung (inferred), then stopped` or `Down 3 times`."""
    first = total.first
    was_impaired = first.kind == "guest" and first.effect != "down"
    of_rows = ([_name_state(row, was_impaired=was_impaired) for row in period] for period in total.periods)
    states = [state for of_period in of_rows for state, _ in groupby(of_period)]
    runs = [state + _count_times(len(list(run))) for state, run in groupby(states)]
    effect = ", then ".join((runs[0], *map(lower_first, runs[1:])))
    if len(runs) > _MOST_STATES:
        effect = f"Unavailable{_count_times(len(total.periods))}"
    if first.planned:
        return f"{effect} ({intent if first.effect in ('down', 'paused') else 'expected'})"
    return f"{effect} during the outage" if all(row.during_repair for row in total.rows) else effect


def _count_times(count: int) -> str:
    return {1: "", 2: " twice"}.get(count, f" {count:,} times")


def _name_state(row: OutageRow, *, was_impaired: bool) -> str:
    name = "Stopped" if was_impaired and row.effect == "down" and row.during_repair else name_effect(row)
    return f"{name} (inferred)" if row.basis == "inferred" else name


def _find_spans(group: _Group, end_of_logs: int | None) -> Iterator[tuple[int, int]]:
    """Yield the bars of a row. Each covers the same period of all its subjects."""
    for periods in zip(*(total.periods for total in group), strict=False):
        start_us = min(period[0].start_us for period in periods)
        end_us = end_of_logs if periods[0][-1].ongoing else max(period[-1].end_us for period in periods)
        if start_us and end_us is not None and end_us < FOREVER_US:
            yield start_us, max(start_us, end_us)
