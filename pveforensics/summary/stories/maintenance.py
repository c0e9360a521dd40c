"""Tells what else was done to guests during a round of shutdowns."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import time_order
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_orderly_shutdown, lines_of
from pveforensics.incidents.notable import find_final_stops, find_guest_stops_of_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding, GuestOutage
from pveforensics.model.wording import list_guests
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import opening_time, sentence_time
from pveforensics.summary.total_words import times_words

_DEEDS = {
    "migration": "restarted for migration",
    "reboot": "rebooted",
    "backup": "backed up in stop mode",
    "stop": "stopped and started again",
}


def tell_chores(index: CaseIndex, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield one sentence for each kind of work that stopped guests, and one for those that did not stay up."""
    if not is_orderly_shutdown(incident.view.head):
        return
    yield from _tell_repeated_shutdowns(incident.view.group)
    stops = list(find_guest_stops_of_round(index, incident.view.group))
    by_request = group_by_key((_purpose_of(stop), stop) for stop in stops if stop.down_to)
    for request, deed in _DEEDS.items():
        lines = {stop.guest: line for stop in by_request[request] for line in stop.interval.evidence[:1]}
        if lines:
            verb = "was" if len(lines) == 1 else "were"
            yield Statement(kinds.STOP, f"{list_guests(lines)} {verb} {deed}.", list(lines.values()))
    yield from _tell_final_stops(index, stops)


def _tell_final_stops(index: CaseIndex, stops: Sequence[GuestOutage]) -> Iterator[Statement]:
    """Yield the guests that came back, but were soon stopped for good."""
    for *_, last in find_final_stops(index, stops):
        if last.down_from:
            owner = last.interval.fields.get("hook_of")
            agent = f" by a hook script of {list_guests([owner])}" if owner else ""
            text = f"{opening_time(last.down_from)}, {list_guests([last.guest])} was stopped again{agent}, and no later start is logged."
            yield Statement(kinds.STOP, text, last.interval.evidence[:1], at=last.down_from)


def _tell_repeated_shutdowns(shutdowns: Sequence[Finding]) -> Iterator[Statement]:
    """Yield the nodes that went down several times. The headline has only the last time, but the table has all."""
    for node, own in group_by_key((shutdown.nodes[0], shutdown) for shutdown in shutdowns).items():
        first = min(own, key=time_order)
        if len(own) > 1 and first.start:
            text = f"{node} was shut down {times_words(len(own))}, first {sentence_time(first.start)}."
            yield Statement(kinds.STOP, text, lines_of(own))


def _purpose_of(stop: GuestOutage) -> str:
    """Return what a guest was stopped for. A hibernation or a rollback counts as a stop."""
    return "migration" if stop.is_for_migration else stop.interval.fields.get("request", "")
