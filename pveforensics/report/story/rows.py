"""Selects the outages that the table of a story shows."""

from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.totals import sum_by_subject
from pveforensics.model import OutageRow, SubjectTotal
from pveforensics.model.tickets import Ticket
from pveforensics.report.unavailable import SharedRow, group_totals
from pveforensics.timebase import MINUTE, SECOND

_MOST_ROWS = 12
_SHORTEST_S = 3
_REBOOT_S = 300
_INTERNALS = ("service", "replication", "lock", "qdevice")


def select_rows(
    outages: Sequence[OutageRow], tickets: Sequence[Ticket] = (), *, main_kind: str = "", shows_seconds: bool = False
) -> tuple[list[SharedRow], int]:
    """Return the rows, and how many did not fit. The subjects of tickets are left out last, and then what still lasts."""
    noticeable = _with_subjects_of_tickets(_select_noticeable(outages, main_kind), outages, tickets)
    table = group_totals(_sum_by_intent(noticeable), shows_seconds=shows_seconds)

    def dispensability(row: SharedRow) -> tuple[bool, bool]:
        is_reported = any(ticket.is_about(total.first.subject) for ticket in tickets for total in row)
        return not is_reported, not any(total.last.ongoing for total in row)

    shown = sorted(table, key=dispensability)[:_MOST_ROWS]
    return [row for row in table if row in shown], len(table) - len(shown)


def _sum_by_intent(rows: Sequence[OutageRow]) -> list[SubjectTotal]:
    """Return the total of each subject. A requested stop is never added to the downtime that a failure caused."""
    # The headline states a measured length, so the time that only a ticket states must not be added to it.
    timed = {row.subject for row in rows if not (row.is_reported or row.planned) and row.duration_s is not None}
    by_intent = group_by_key(
        ((row.subject, row.planned, row.is_reported and row.subject in timed), row) for row in rows
    )
    return [total for own in by_intent.values() for total in sum_by_subject(_join_reported(own))]


def _with_subjects_of_tickets(
    selected: Sequence[OutageRow], outages: Sequence[OutageRow], tickets: Sequence[Ticket]
) -> Sequence[OutageRow]:
    """Return the selected rows, and those of each ticket that has no measured one among them."""
    measured = [row for row in selected if not row.is_reported]
    unanswered = [ticket for ticket in tickets if not any(ticket.is_about(row.subject) for row in measured)]
    if not unanswered:
        return selected
    return [row for row in outages if row in selected or any(ticket.is_about(row.subject) for ticket in unanswered)]


def _join_reported(rows: Sequence[OutageRow]) -> Iterator[OutageRow]:
    """Yield one row for a subject that has only reported ones. A short stop between them is a step, and no pause."""
    for own in group_by_key((row.subject, row) for row in rows).values():
        if len(own) == 1 or not all(row.is_reported for row in own):
            yield from own
            continue
        first, last = own[0], own[-1]
        seconds = (last.start_us - first.start_us) / SECOND + (last.duration_s or 0)
        yield replace(last, start=first.start, start_bound=first.start_bound, duration_s=seconds)


def _select_noticeable(outages: Sequence[OutageRow], main_kind: str) -> Sequence[OutageRow]:
    """Leave out what is over and adds nothing to the downtime of the guests and nodes, unless the headline is about it."""
    failed = {row.subject for row in outages if not row.planned}
    opening_stops = _find_opening_stops(outages)
    were_guests_out = any(row.kind == "guest" and not row.planned for row in outages)
    lost_backups = _find_lost_backups(outages)
    of_nodes = _group_by_node(outages)
    losses = [row for row in outages if row.kind == "quorum" and not row.during_repair]
    inquorate = set(map(attrgetter("subject"), losses))
    # A row for only some of the losses of quorum would say that there were no others.
    does_quorum_add = any(not _ends_with(loss, of_nodes[loss.subject.replace("quorum:", "node:")]) for loss in losses)

    def is_needless(row: OutageRow) -> bool:
        if row.subject.startswith("service:pveproxy@") and row.subject.replace("service:pveproxy@", "web:") in failed:
            return True
        if row.planned and row.subject in failed:
            return row not in opening_stops
        if row.condition == "left_cluster":
            return row.subject.replace("node:", "quorum:") in failed or _ends_with(row, of_nodes[row.subject])
        if row.kind == "quorum" and were_guests_out and not does_quorum_add:
            return not row.ongoing
        if row.kind == main_kind or (row.during_repair and row.subject in inquorate):
            return False
        return not row.ongoing and _is_detail(row, were_guests_out=were_guests_out)

    return [row for row in outages if row in lost_backups or not is_needless(row)] or outages


def _find_opening_stops(outages: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the requested stops before a failure of those subjects that were otherwise out only for its repair."""
    failures = [row for row in outages if not row.planned]
    victims = {row.subject for row in failures if not row.during_repair}
    first_failure_us = min((row.start_us for row in failures), default=0)
    stops = [row for row in outages if row.planned and row.subject not in victims]
    # The row of a guest that did not return begins with its stop, and a reboot may have stopped others after it.
    ends_us = (row.end_us for row in stops if row.end and row.start_us < first_failure_us)
    until_us = max((first_failure_us, *ends_us))
    return [row for row in stops if row.start_us < until_us]


def _group_by_node(outages: Sequence[OutageRow]) -> Mapping[str, Sequence[OutageRow]]:
    """Return the rows of each node, except those that only show it to have left the cluster."""
    return group_by_key((row.subject, row) for row in outages if row.kind == "node" and row.condition != "left_cluster")


def _find_lost_backups(outages: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the backups whose task failed with a storage. One that hung has a row for that already."""
    if not any(row.kind == "storage" and not row.planned for row in outages):
        return []
    backups = [row for row in outages if row.kind == "backup" and not row.planned]
    hung = {row.subject for row in backups if row.effect == "hung"}
    return [row for row in backups if row.start_bound == "exact" and row.subject not in hung]


def _is_detail(row: OutageRow, *, were_guests_out: bool) -> bool:
    if row.kind == "guest":
        return False
    if row.duration_s is not None and row.duration_s < _SHORTEST_S and row.bound != "at_least":
        return True
    if row.during_repair and row.kind != "node" and (row.duration_s or 0) < _REBOOT_S:
        return True
    # The row of a failed backup lasts until the next one, which says nothing about the outage.
    is_single_run = row.kind == "backup" and (row.duration_s is None or not row.condition)
    return (is_single_run or row.kind in _INTERNALS) and (were_guests_out or row.planned)


def _ends_with(loss: OutageRow, of_node: Sequence[OutageRow]) -> bool:
    """Return whether a node was back in the cluster about when it was back at all."""
    return any(row.start_us <= loss.end_us <= row.end_us + MINUTE for row in of_node)
