"""Tells of the planned stops that came soon after a guest was back. They have no row, but its users noticed them."""

from collections.abc import Collection, Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.later_stops import LaterStop, find_later_stops
from pveforensics.incidents.circumstances.move_lines import lines_of_migration
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import GuestOutage, NarrativeSentence
from pveforensics.model.actions import HA
from pveforensics.model.wording import count_words, list_guests
from pveforensics.summary.planned_stops import describe_downtime, is_script
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import sentence_time

_MOST_NAMES = 4
_DEEDS = {
    "hibernation": ("hibernated", ""),
    "reboot": ("rebooted", ""),
    "rollback": ("rolled", "back to a snapshot"),
}
"""The verb for each kind of stop, and the words that follow the guest."""


def tell_later_stops(index: CaseIndex, incident: AssessedIncident) -> Iterator[NarrativeSentence]:
    """Yield one sentence on the guests of an incident that were stopped again, if there are any."""
    stops = find_later_stops(index, incident)
    if not stops:
        return
    text = _describe_one(stops[0]) if len(stops) == 1 else _describe_several(stops)
    lines = tuple(line for stop in stops[:_MOST_NAMES] for line in stop.outage.interval.evidence[:1])
    if len(stops) == 1 and _has_moved(stops[0].outage):
        lines = (*lines_of_migration(index, stops[0].outage), *lines)
    yield Statement(kinds.LATER_STOP, text, lines, starts_paragraph=True).finish()


def _has_moved(outage: GuestOutage) -> bool:
    """Return whether a guest was stopped for a move that took place."""
    return outage.is_for_migration and outage.node_after not in ("", outage.node_before)


def _describe_one(stop: LaterStop) -> str:
    """Return a sentence that sets the stop apart in time. Nothing shows whether it was related to the outage."""
    outage = stop.outage
    opening = f"In a later interruption {sentence_time(stop.start)}"
    guest = list_guests([outage.guest])
    length = describe_downtime(stop.row)
    if stop.outage.restore:
        return f"{opening}, {guest} was stopped for {length} and restored from a backup."
    if outage.kind_of_stop == "node_shutdown":
        return f"{opening}, {guest} was stopped for {length} because its node was shut down."
    if _has_moved(outage):
        direction = "back to" if stop.is_move_back else "to"
        deed = _describe_deed(outage, "moved", f"{direction} {outage.node_after}")
    elif outage.kind_of_stop in _DEEDS:
        deed = _describe_deed(outage, *_DEEDS[outage.kind_of_stop])
    else:
        is_plain_request = outage.kind_of_stop == "stop" and not _is_automatic(outage)
        deed = _describe_deed(outage, "stopped", "on request" if is_plain_request else "")
        return f"{opening}, {deed} for {length}."
    return f"{opening}, {deed}, which stopped it for {length}."


def _describe_deed(outage: GuestOutage, verb: str, complement: str) -> str:
    """Return a clause that names only an automatic actor, whose work the reader may not know of."""
    guest = list_guests([outage.guest])
    clause = f"{outage.actor} {verb} {guest}" if _is_automatic(outage) else f"{guest} was {verb}"
    return f"{clause} {complement}".rstrip()


def _is_automatic(outage: GuestOutage) -> bool:
    return outage.actor == HA or is_script(outage.actor or "")


def _describe_several(stops: Sequence[LaterStop]) -> str:
    guests = {stop.outage.guest for stop in stops}
    restored = {stop.outage.guest for stop in stops if stop.outage.restore}
    deed = "moved between nodes" if all(_has_moved(stop.outage) for stop in stops) else "stopped deliberately"
    count = count_words(len(stops), "stop")
    statement = f"In later interruptions starting {sentence_time(stops[0].start)}, {_name_with_verb(guests)} {deed}, with {count} in all"
    if not restored:
        return f"{statement}."
    return f"{statement}, and {_name_with_verb(restored)} restored from a backup."


def _name_with_verb(guests: Collection[str]) -> str:
    return f"{list_guests(guests, _MOST_NAMES)} {'was' if len(guests) == 1 else 'were'}"
