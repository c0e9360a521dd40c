"""Finds the incident in which something was out that the subject of a ticket needed."""

from collections.abc import Iterable, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.unlogged_links import find_suspect_link
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.impact_rows import are_operations
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets.matching import TicketMatch, bears_on, known_span_us
from pveforensics.model import Finding, OutageRow
from pveforensics.model.outages import Effect
from pveforensics.model.tickets import LATE_US, Ticket
from pveforensics.timebase import FOREVER_US, Instant

_JOBS = ("backup", "replication")
_WRITABLE_CONFIGURATION = ("quorum:{node}", "service:pve-cluster@{node}")
"""Without these, /etc/pve cannot be written, so that nobody can log in, and no task can start."""
_NEEDS_OF_JOBS = (*_WRITABLE_CONFIGURATION, "service:pvescheduler@{node}", "lock:{guest}")
_NEEDS_OF_KINDS = {
    # Without one of these, the web interface shows a node as offline or unknown, or does not load.
    "node": (
        "web:{node}",
        "filesystem:/@{node}",
        *(f"service:{unit}@{{node}}" for unit in ("corosync", "pve-cluster", "pvestatd", "pveproxy", "pvedaemon")),
    ),
    "web": (*_WRITABLE_CONFIGURATION, "service:pvestatd@{node}", "filesystem:/@{node}"),
    "lock": _WRITABLE_CONFIGURATION,
    "backup": (*_NEEDS_OF_JOBS, "backup:node:{node}"),
    "replication": _NEEDS_OF_JOBS,
}
"""What each kind of subject needs besides its node, and besides the storages of its guest."""


def guest_behind(index: CaseIndex, ticket: Ticket) -> str:
    """Return the guest that a subject is or belongs to, as its lock and its jobs do, or an empty string."""
    if ticket.kind == "replication":
        vmid = ticket.name.partition("-")[0]
        return next((guest for guest in (f"vm:{vmid}", f"ct:{vmid}") if guest in index.guests), "")
    return ticket.name if ticket.kind in ("backup", "lock") and not ticket.node else ticket.guest


def nodes_of_subject(index: CaseIndex, match: TicketMatch) -> list[str]:
    """Return the node that had the subject of a ticket at its time, or all nodes if that is unknown."""
    guest = guest_behind(index, match.ticket)
    node = index.record_of(guest).node_at(match.start) if guest else match.ticket.node
    return [node] if node else list(index.nodes)


def find_needed_incident(
    index: CaseIndex, match: TicketMatch, incidents: Sequence[AssessedIncident], table: Iterable[OutageRow]
) -> AssessedIncident | None:
    """Return the incident of an outage at the time of a ticket that can have reached its subject. A new one comes first."""
    now_us = index.end.us if index.end else 0
    simultaneous = (row for row in table if bears_on(row, match, now_us) and _is_close(row, match, now_us))
    owners = {row.incident for row in simultaneous if _is_needed(index, match, row)}
    failures = (incident for incident in incidents if incident.has_failed)
    reaching = [incident for incident in failures if incident.id in owners or _has_exposed(index, incident, match)]
    return min(reaching, key=lambda incident: (incident.long_standing, incident.rank), default=None)


def _is_close(row: OutageRow, match: TicketMatch, now_us: int) -> bool:
    """Return False for what failed only long after the start of a ticket, which it therefore does not explain."""
    return known_span_us(row, now_us)[0] <= match.start_us + LATE_US


def _is_needed(index: CaseIndex, match: TicketMatch, row: OutageRow) -> bool:
    ticket = match.ticket
    if row.kind == "quorum" and ticket.kind in ("node", "quorum"):
        return _may_have_been_missed(index, match)
    return row.subject in _needed_subjects(index, match) and _reaches_subject(ticket, row)


def _may_have_been_missed(index: CaseIndex, match: TicketMatch) -> bool:
    """Return whether the loss of quorum on another node can be about this one, because its own log does not say."""
    return match.start is None or not index.node_series(match.ticket.node).coverage.around(match.start)


def _reaches_subject(ticket: Ticket, row: OutageRow) -> bool:
    """Return False for a node that has only left its cluster, because its guests and services keep running."""
    is_only_absent = row.kind == "node" and row.effect != Effect.DOWN and row.condition == "left_cluster"
    return not is_only_absent or ticket.kind in ("web", *_JOBS)


def _needed_subjects(index: CaseIndex, match: TicketMatch) -> set[str]:
    """Return the subjects without which that of a ticket does not work."""
    ticket, nodes = match.ticket, nodes_of_subject(index, match)
    guest = guest_behind(index, ticket)
    if guest and len(nodes) > 1:
        return set()  # Nothing shows on which node it was.
    patterns = ["node:{node}", *_NEEDS_OF_KINDS.get(ticket.kind, ())]
    if ticket.guest and _was_stopped(index, ticket.guest, match.start):
        patterns += _WRITABLE_CONFIGURATION
    storages = index.case.history.storages_at(guest, match.start) or ()
    needed = {f"storage:{name}@{node}" for name in storages for node in nodes}
    return needed | {pattern.format(node=node, guest=guest) for pattern in patterns for node in nodes}


def _was_stopped(index: CaseIndex, guest: str, at: Instant | None) -> bool:
    return at is not None and index.record_of(guest).was_running_at(at) is False


def _has_exposed(index: CaseIndex, incident: AssessedIncident, match: TicketMatch) -> bool:
    """Return whether a failure of that time names the guest of a ticket or may have cut it off, without a row."""
    guest = match.ticket.guest
    link = find_suspect_link(index, incident)
    is_behind_link = bool(guest) and link is not None and nodes_of_subject(index, match) == [link.node]
    if is_behind_link and _was_in_effect(index, incident.cause.finding, match):
        return True
    naming = (problem for problem in incident.view.problems if guest in problem.guests and is_failure(problem))
    return any(_was_in_effect(index, failure, match) for failure in naming if _can_impair(index, failure, match))


def _can_impair(index: CaseIndex, failure: Finding, match: TicketMatch) -> bool:
    """Return False for a failed job or task of a guest that was running."""
    return not are_operations([failure]) or _was_stopped(index, match.ticket.guest, match.start)


def _was_in_effect(index: CaseIndex, failure: Finding, match: TicketMatch) -> bool:
    last = failure.end or failure.recovered_by or failure.logged_end or failure.start
    last_us = FOREVER_US if failure.id in index.ongoing else last.us if last else 0
    first_us = failure.start.us if failure.start else 0
    return first_us <= min(match.end_us, match.start_us + LATE_US) and match.start_us <= last_us + LATE_US
