"""Finds the incident at the time of a ticket that concerns what its subject needs or contains, or that can affect it."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.prerequisites import name_thing, uses_only_other_nics
from pveforensics.incidents.causes.unlogged_links import find_suspect_link
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.impact_rows import are_operations
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets.matching import TicketMatch, as_missed, bears_on, earliest_start_us, match_ticket
from pveforensics.model import Finding, OutageRow
from pveforensics.model.actions import NETWORKING, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect, Effect
from pveforensics.model.tickets import LATE_US, OVERNIGHT_US, SERVICES_OF_WEB_INTERFACE, Ticket
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import what_error_means
from pveforensics.setup.dependencies.node_defects import NodeFunction
from pveforensics.setup.service_table import COROSYNC, SERVICES
from pveforensics.timebase import FOREVER_US, Instant, Meaning

RELATED_FAILURES = read_table(__file__, "related_failures.toml")["failures"]
_JOBS = ("backup", "replication")
_WRITABLE_CONFIGURATION = ("quorum:{node}", "service:pve-cluster@{node}")
"""Without these, /etc/pve cannot be written, so that nobody can log in, and no task can start."""
_NEEDS_OF_JOBS = (*_WRITABLE_CONFIGURATION, "service:pvescheduler@{node}", "lock:{guest}")
_UNITS_OF_WEB = (*SERVICES_OF_WEB_INTERFACE, "pvestatd", COROSYNC, NETWORKING, "openvswitch-switch", "pve-firewall")
"""Without one of these, the web interface cannot be reached, refuses a login, or shows a node as unknown."""
_NEEDS_OF_KINDS = {
    "node": ("web:{node}", "filesystem:/@{node}", *(f"service:{unit}@{{node}}" for unit in SERVICES)),
    "web": ("quorum:{node}", "filesystem:/@{node}", *(f"service:{unit}@{{node}}" for unit in _UNITS_OF_WEB)),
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


class RelatedIncident(NamedTuple):
    """An incident at the time of a ticket, with those of its rows that concern the subject."""

    incident: AssessedIncident
    rows: Sequence[OutageRow]


def find_related_incidents(
    index: CaseIndex, match: TicketMatch, incidents: Sequence[AssessedIncident], table: Sequence[OutageRow]
) -> Iterator[RelatedIncident]:
    """Yield first what the subject needed or contains, then what can affect it without a row, and then planned work."""
    rows = _find_related_rows(index, match, table, {incident.id for incident in incidents if incident.is_old})
    by_rank = sorted(incidents, key=lambda incident: incident.rank)
    failed = [incident for incident in by_rank if incident.has_failed]
    yield from (RelatedIncident(incident, rows[incident.id]) for incident in failed if incident.id in rows)
    yield from (RelatedIncident(incident, ()) for incident in failed if _has_exposed(index, incident, match))
    for incident in by_rank:
        if (incident.is_requested_stop or incident.is_undone_stop) and incident.id in rows:
            yield RelatedIncident(incident, rows[incident.id])
    yield from _find_stops_of_corosync(index, match, by_rank, table)


def _find_stops_of_corosync(
    index: CaseIndex, match: TicketMatch, incidents: Sequence[AssessedIncident], table: Iterable[OutageRow]
) -> list[RelatedIncident]:
    """Return a planned loss of quorum that the subject of a ticket needs, if it fits as a stop of the subject would."""
    needed = _needed_subjects(index, match)
    losses = [row for row in table if row.kind == "quorum" and row.planned and row.subject in needed]
    fit = match_ticket(match.ticket, losses, index.end)
    rows = fit.measured or fit.recent_stops[-1:]
    return [RelatedIncident(incident, rows) for incident in incidents if rows and incident.id == rows[0].incident]


def _find_related_rows(
    index: CaseIndex, match: TicketMatch, table: Iterable[OutageRow], old: Container[str | None]
) -> Mapping[str | None, Sequence[OutageRow]]:
    """Return the rows at the time of a ticket of what its subject needed or contains, by the ID of their incident."""
    now_us = index.end.us if index.end else 0

    def is_related(row: OutageRow) -> bool:
        # A guest that has been out for days is no reason to report its node today.
        is_news = row.incident not in old and (not row.planned or match.start_us - row.start_us <= OVERNIGHT_US)
        return _is_needed(index, match, row) or (is_news and _is_contained(index, match.ticket, row))

    rows = (as_missed(row, index.end) for row in table)
    simultaneous = (row for row in rows if bears_on(row, match, now_us) and _has_begun_in_time(row, match, now_us))
    return group_by_key((row.incident, row) for row in simultaneous if is_related(row))


def find_planned_losses(index: CaseIndex, match: TicketMatch) -> list[OutageRow]:
    """Return the rows of planned work that took away what the subject of a ticket needs, then or shortly before."""
    planned = (row for row in index.case.outages if row.planned and row.incident and row.end)
    until_us = min(match.end_us, _last_onset_us(match))
    near = (row for row in planned if row.start_us <= until_us and match.start_us - LATE_US <= row.end_us)
    return [row for row in near if _is_needed(index, match, row)]


def _last_onset_us(match: TicketMatch) -> int:
    """Return until when something else must have failed to explain a ticket. Most of its time must remain."""
    middle_us = (match.start_us + match.end_us) // 2 if match.ticket.end else 0
    return max(match.start_us + LATE_US, match.latest_start_us, middle_us)


def _has_begun_in_time(row: OutageRow, match: TicketMatch, now_us: int) -> bool:
    return earliest_start_us(row, now_us) <= _last_onset_us(match)


def _is_contained(index: CaseIndex, ticket: Ticket, row: OutageRow) -> bool:
    """Return whether a row is that of a guest on the node of a ticket."""
    if ticket.kind != "node" or row.kind != "guest":
        return False
    # A guest that failed over or was migrated is out for the users of both nodes.
    stops = index.downtimes_of(row.subject).around(row.start) if row.start else ()
    return ticket.node in (index.record_of(row.subject).node_at(row.start), *(stop.node_before for stop in stops))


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
    if ticket.guest and _had_to_start(index, match):
        patterns += _WRITABLE_CONFIGURATION
    if ticket.kind == "service" and ticket.name == COROSYNC:
        patterns.append("quorum:{node}")  # A stop of corosync has no row but this one.
    storages = index.case.history.storages_at(guest, match.start) or ()
    needed = {f"storage:{name}@{node}" for name in storages for node in nodes}
    return needed | {pattern.format(node=node, guest=guest) for pattern in patterns for node in nodes}


def _had_to_start(index: CaseIndex, match: TicketMatch) -> bool:
    """Return whether the guest of a ticket was stopped. If its state is unknown, an attempt to start it shows that."""
    guest = match.ticket.guest
    was_running = index.record_of(guest).was_running_at(match.start) if match.start else None
    if was_running is not None:
        return not was_running
    own = Resource(ResourceKind.GUEST, guest)
    actions = index.actions.on_resource(own, match.start_us - LATE_US, _last_onset_us(match))
    return any(action.verb is Verb.START and not action.has_succeeded for action in actions)


def _has_exposed(index: CaseIndex, incident: AssessedIncident, match: TicketMatch) -> bool:
    """Return whether a failure of that time can have affected the subject of a ticket, without giving it a row."""
    nodes = nodes_of_subject(index, match)
    link = find_suspect_link(index, incident)
    if match.ticket.guest and link is not None and nodes == [link.node]:
        is_behind_link = not _uses_other_nics(index, match, Resource(ResourceKind.NIC, link.nic, link.node))
        if is_behind_link and _was_in_effect(index, incident.cause.finding, match):
            return True
    failures = (
        each for each in incident.view.problems if is_failure(each) and not _is_of_other_nic(index, each, match)
    )
    reaching = (
        each for each in failures if _names_subject(index, each, match) or _can_reach(each, match.ticket, nodes)
    )
    return any(_was_in_effect(index, failure, match) for failure in reaching)


def _is_of_other_nic(index: CaseIndex, failure: Finding, match: TicketMatch) -> bool:
    if not failure.is_about("card"):
        return False
    nics = (Resource(ResourceKind.NIC, failure.subject_name, node) for node in failure.nodes[:1])
    return any(_uses_other_nics(index, match, nic) for nic in nics)


def _uses_other_nics(index: CaseIndex, match: TicketMatch, nic: Resource) -> bool:
    """Return whether the configuration shows that a guest or a web interface was connected, but not through a NIC."""
    ticket, dependencies = match.ticket, index.case.history.dependencies
    if not (ticket.guest or ticket.kind == "web"):
        return False
    user = dependencies.guest(ticket.guest) if ticket.guest else NodeFunction.NETWORK.on(nic.node)
    needs = dependencies.needs_of(user, match.start)
    used = {name_thing(str(need)) for need in needs if need.kind is ResourceKind.NIC and need.node == nic.node}
    return uses_only_other_nics(used, nic, index.case.history)


def _names_subject(index: CaseIndex, failure: Finding, match: TicketMatch) -> bool:
    """Return whether a failure is about the subject of a ticket. A failed job does not impair a running guest."""
    ticket = match.ticket
    if ticket.kind == "storage":
        return ticket.name in failure.storages and ticket.node in ("", *failure.nodes)
    if ticket.kind == "backup" and ticket.name in failure.guests:
        return failure.traits.interrupts == "backups"
    if not ticket.guest:
        return ticket.kind != "node" and ticket.is_about(failure.subject)
    if ticket.guest not in failure.guests:
        return False
    if failure.breaks(Aspect.GUEST_SERVICE):
        return not ticket.is_unrelated_to_service(failure.start, failure.end or failure.recovered_by)
    # A guest that hangs lets its shutdown or reboot time out.
    errors = (each.first.fields.get("reason", "") for each in failure.facts)
    is_unanswered = failure.traits.interrupts != "backups" and "timed_out" in map(what_error_means, errors)
    return is_unanswered or not are_operations([failure]) or _had_to_start(index, match)


def _can_reach(failure: Finding, ticket: Ticket, nodes: Sequence[str]) -> bool:
    """Return whether a failure is of a kind that can affect the subject of a ticket on one of these nodes."""
    is_of_others = bool(ticket.guest) and (bool(failure.guests) or len(nodes) > 1)
    if is_of_others or set(nodes).isdisjoint(failure.nodes):
        return False
    kind = "guest" if ticket.guest else ticket.kind
    entries = (entry for entry in RELATED_FAILURES if kind in entry["kinds"])
    return any(
        failure.rule in entry.get("rules", ()) or failure.class_ in entry.get("classes", ()) for entry in entries
    )


def _was_in_effect(index: CaseIndex, failure: Finding, match: TicketMatch) -> bool:
    last = failure.end or failure.recovered_by or failure.logged_end or failure.start
    last_us = FOREVER_US if failure.id in index.ongoing else last.us if last else 0
    has_begun = _onset_us(failure.start) <= min(match.end_us, _last_onset_us(match))
    return has_begun and last_us >= match.earliest_end_us


def _onset_us(start: Instant | None) -> int:
    """Return the start of a failure, or 0 if only the collected state shows it."""
    return start.us if start and start.meaning is not Meaning.OUTPUT else 0
