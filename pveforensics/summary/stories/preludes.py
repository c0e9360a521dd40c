"""Tells what is logged before a failure, as an order of events and without claiming a cause."""

from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.openings import find_opening_action, find_repetitions
from pveforensics.incidents.circumstances.preludes import find_earlier_disk_errors, find_opening_shutdowns
from pveforensics.incidents.failures import (
    failure_time,
    has_held_up_guest,
    is_failed_start,
    is_reboot,
    lines_of,
)
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding, GuestOutage, join_names
from pveforensics.model.action_wording import describe_deed
from pveforensics.model.actions import Action
from pveforensics.model.wording import list_guests, list_nodes, sort_names
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import opening_time, sentence_time
from pveforensics.timebase import Instant

_PURPOSES = {
    "reboot": "for a requested reboot",
    "backup": "for a backup",
    "stop": "on request",
    "hibernation": "for its hibernation",
    "migration": "for a migration",
    "rollback": "by a snapshot rollback",
}
_DEEDS = {
    "hibernation": "hibernated {guests}",
    "reboot": "stopped {guests} for a reboot",
    "rollback": "began a snapshot rollback, which stopped {guests}",
    "stop": "stopped {guests}",
}
_MOST_DEVICES = 6


def tell_first_stop(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield who or what had stopped the guests that then could not come back."""
    earlier = _stops_before_failed_returns(incident)
    earlier += [stop for stop in _stops_without_quorum(incident) if stop not in earlier]
    keyed = (((stop.kind_of_stop, stop.actor), stop) for stop in earlier)
    for (request, actor), alike in group_by_key(keyed).items():
        if request not in _PURPOSES:
            continue
        guests = {stop.guest for stop in alike}
        at = min(stop.down_from for stop in alike if stop.down_from)
        opening = opening_time(at) if len(alike) == 1 else f"Starting {sentence_time(at)}"
        lines = [line for stop in alike for line in stop.interval.evidence[:2]]
        text = f"{opening}, {_describe_stop(incident, guests, request, actor)}."
        yield Statement(kinds.STOP, text, lines, "stopped", at)


def tell_opening_action(index: CaseIndex, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield the restart, upgrade or edit that came just before the first sign."""
    if action := find_opening_action(index, incident):
        text = f"{opening_time(action.at)}, {_describe_bare_deed(action)}."
        yield Statement(kinds.EARLIER_ACTION, text, action.evidence, action.author, action.at)


def tell_repetition(index: CaseIndex, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield what was done again before the first relapse. Without it, the failure would seem to return by itself."""
    if action := next(find_repetitions(index, incident), None):
        text = f"{opening_time(action.at)}, {_describe_bare_deed(action)} again, and the failure then returned."
        yield Statement(kinds.EARLIER_ACTION, text, action.evidence, action.author, action.at)


def _describe_bare_deed(action: Action) -> str:
    """Return a clause without the result, which the failure gives, and without a login that only hints at an author."""
    return describe_deed(replace(action, has_succeeded=None, actor=action.author, login=None))


def tell_unrequested_stops(incident: AssessedIncident, covered: Collection[str]) -> Iterator[Statement]:
    """Yield that no task had stopped the guests whose start was then refused."""
    head = incident.view.head
    is_refusal = is_failed_start(head) or head.class_ == "stuck_lock"
    is_told = any(end.rule == "guest-process-ended" and end.id in covered for end in incident.view.findings)
    if is_told or not is_refusal:
        return
    for stop in (stop for stop in incident.guests if stop.guest in head.guests):
        if stop.down_from and stop.interval.fields.get("unrequested") == "yes":
            text = (
                f"{opening_time(stop.down_from)}, {list_guests([stop.guest])} stopped without a stop or shutdown task."
            )
            yield Statement(kinds.UNREQUESTED_STOP, text, stop.interval.evidence[:1], "stopped", stop.down_from)


def tell_failed_moves(incident: AssessedIncident, covered: Collection[str]) -> Iterator[Statement]:
    """Yield the stops for migrations that failed. Without them, the main failure would seem to have stopped the guests."""
    moves = {move.id: move for move in incident.view.findings if move.rule == "migration-failed"}
    for stop in incident.guests:
        move = moves.get(stop.caused_by or "")
        if move and move.id not in covered and stop.down_from and stop.state == "stopped" and not stop.unplanned_from:
            text = f"{opening_time(stop.down_from)}, {list_guests([stop.guest])} was stopped, and its migration then failed."
            yield Statement(kinds.RELATED_EVENT, text, lines_of([move]), "migration", stop.down_from)


def tell_opening_shutdowns(
    index: CaseIndex, incident: AssessedIncident, covered: Collection[str]
) -> Iterator[Statement]:
    """Yield the reboots from which guests did not return, or only without a network. These precede the failure."""
    shutdowns = [shutdown for shutdown in find_opening_shutdowns(index, incident) if shutdown.id not in covered]
    by_deed = group_by_key(("rebooted" if is_reboot(shutdown) else "shut down", shutdown) for shutdown in shutdowns)
    for deed, alike in by_deed.items():
        times = [shutdown.start for shutdown in alike if shutdown.start]
        if not times:
            continue
        text = _describe_shutdowns({shutdown.nodes[0] for shutdown in alike}, deed, times)
        yield Statement(kinds.EARLIER_REBOOT, text, lines_of(alike), deed, times[0])


def _describe_shutdowns(nodes: Collection[str], deed: str, times: Sequence[Instant]) -> str:
    if len(nodes) > 1:
        return f"Starting {sentence_time(times[0])}, {list_nodes(nodes)} were {deed}, which stopped their guests."
    again = f" and again {sentence_time(times[-1])}" if len(times) > 1 else ""
    return f"{opening_time(times[0])}{again}, {list_nodes(nodes)} was {deed}, which stopped its guests."


def _describe_stop(incident: AssessedIncident, guests: Collection[str], request: str, actor: str | None) -> str:
    if actor and request in _DEEDS:
        return f"{actor} {_DEEDS[request].format(guests=list_guests(guests))}"
    mode = " in stop mode" if request == "backup" and _has_backup_in_stop_mode(incident) else ""
    was = "was" if len(guests) == 1 else "were"
    return f"{list_guests(guests)} {was} stopped {_PURPOSES[request]}{mode}"


def _stops_before_failed_returns(incident: AssessedIncident) -> list[GuestOutage]:
    failed_at = failure_time(incident.view.head)
    attempts = (failure for failure in incident.view.findings if is_failed_start(failure) or has_held_up_guest(failure))
    # A late power-off tells its own stop, which came long after the request.
    refused = {guest for failure in attempts if failure.rule != "guest-powered-off-late" for guest in failure.guests}
    stops = (down for down in incident.guests if down.guest in refused and not down.is_repair)
    return [stop for stop in stops if _precedes(stop, failed_at) or is_failed_reboot_after(stop, failed_at)]


def _precedes(stop: GuestOutage, failed_at: Instant | None) -> bool:
    return failed_at is not None and stop.down_from is not None and stop.down_from <= failed_at


def is_failed_reboot_after(stop: GuestOutage, failed_at: Instant | None) -> bool:
    """Return whether a guest outlasted a failure until its own reboot, from which it did not return as planned."""
    if failed_at is None or stop.down_from is None or stop.planned or stop.is_repair:
        return False
    return stop.kind_of_stop == "reboot" and failed_at < stop.down_from


def _stops_without_quorum(incident: AssessedIncident) -> list[GuestOutage]:
    losses = {loss.id for loss in incident.view.findings if loss.class_ == "quorum_loss"}
    stops = (down for down in incident.guests if down.interval.fields.get("request") == "stop" and down.down_from)
    return [stop for stop in stops if stop.caused_by in losses and not stop.is_repair]


def _has_backup_in_stop_mode(incident: AssessedIncident) -> bool:
    matches = (match for finding in incident.view.findings for match in finding.facts)
    return any(match.first.fields.get("mode") == "stop" for match in matches)


def tell_earlier_disk_errors(
    index: CaseIndex, incident: AssessedIncident, covered: Collection[str]
) -> Iterator[Statement]:
    """Yield the disk errors that a node logged in the last day before it hung or went down."""
    head = incident.view.head
    errors = [error for error in find_earlier_disk_errors(index, incident) if error.fault.id not in covered]
    if not errors:
        return
    devices = sort_names({name for error in errors for name in _devices_of(error.fault)})
    where = f" on {join_names(devices, _MOST_DEVICES)}" if devices else ""
    text = (
        f"Before this failure, {head.nodes[0]} had logged disk errors{where}, starting {sentence_time(errors[0].at)}."
    )
    lines = (errors[0].line, errors[-1].line)
    yield Statement(kinds.DISK_ERRORS, text, lines, "disk errors")


def _devices_of(fault: Finding) -> list[str]:
    states = (match.first.fields for match in fault.facts)
    return list(filter(None, (state.get("devs") or state.get("dev") or state.get("device") for state in states)))
