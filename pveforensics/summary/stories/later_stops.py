"""Tells of the planned stops that came soon after a guest was back. They have no row, but its users noticed them."""

from collections.abc import Collection, Iterator, Sequence

from pveforensics.history.actions.resources import guest_resource
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.downtime_rows import row_of_outage
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import GuestOutage, NarrativeRole, NarrativeSentence, NarrativeTopic, OutageRow
from pveforensics.model.actions import HA, Verb
from pveforensics.model.outages import NEARBY_US
from pveforensics.model.wording import count_words, list_guests
from pveforensics.summary.planned_stops import BRIEF_S, describe_downtime, is_script
from pveforensics.summary.times import opening_time, sentence_time
from pveforensics.timebase import FOREVER_US, Instant

_MOST_NAMES = 4
_DEEDS = {
    "hibernation": ("hibernated", ""),
    "reboot": ("rebooted", ""),
    "rollback": ("rolled", "back to a snapshot"),
}
"""The verb for each kind of stop, and the words that follow the guest."""

_Stop = tuple[Instant, GuestOutage]


def tell_later_stops(index: CaseIndex, incident: AssessedIncident) -> Iterator[NarrativeSentence]:
    """Yield one sentence on the guests of an incident that were stopped again, if there are any."""
    if not (incident.has_failed or incident.is_undone_stop):
        return
    stops = sorted(_find_later_stops(index, incident), key=lambda stop: stop[0].us)
    if not stops:
        return
    restored = [outage.guest for start, outage in stops if _was_restored(index, start, outage)]
    if len(stops) == 1:
        text = _describe_one(index, *stops[0], was_restored=bool(restored))
    else:
        text = _describe_several(stops, restored)
    lines = tuple(line for _, outage in stops[:_MOST_NAMES] for line in outage.interval.evidence[:1])
    yield NarrativeSentence(
        NarrativeRole.RECOVERY, text, lines, starts_paragraph=True, topic=NarrativeTopic.EXPLANATION
    )


def _find_later_stops(index: CaseIndex, incident: AssessedIncident) -> Iterator[_Stop]:
    """Yield the finished stops with their start. An unplanned one is an incident, and the status has a lasting one."""
    for guest, back_us in _returns_us(incident).items():
        for outage in index.outages_of(guest):
            start = outage.down_from
            if start is None or outage.down_to is None or not outage.planned or outage.unplanned_from:
                continue
            if back_us <= start.us <= back_us + NEARBY_US and _is_notable(index, outage):
                yield start, outage


def _is_notable(index: CaseIndex, outage: GuestOutage) -> bool:
    """Return whether a stop is neither routine work nor too short to have a meaningful length."""
    if outage.kind_of_stop == "backup":
        return False
    return (row_of_outage(index, outage).duration_s or 0) >= BRIEF_S


def _returns_us(incident: AssessedIncident) -> dict[str, int]:
    """Return when each guest of an incident was back for the last time, or FOREVER_US if that is unknown."""
    rows = (row for row in incident.rows if row.kind == "guest" and not row.is_reported)
    ends = [(row.subject, _return_us(row)) for row in rows]
    if incident.is_undone_stop:
        ends += ((row.guest, row.end.us) for row in incident.planned_downtimes if row.end)
    return dict(sorted(ends))


def _return_us(row: OutageRow) -> int:
    """Return the end of a row, unless that is only the last sign of a failure that may have lasted until the stop."""
    may_have_lasted = row.end_bound == "earliest" and not row.end_close
    return FOREVER_US if may_have_lasted else row.end_us


def _was_restored(index: CaseIndex, start: Instant, outage: GuestOutage) -> bool:
    actions = index.actions.on_resource(guest_resource(outage.guest), start.us, (outage.down_to or start).us)
    return any(action.verb is Verb.RESTORE and action.has_succeeded and not action.part for action in actions)


def _has_moved(outage: GuestOutage) -> bool:
    """Return whether a guest was stopped for a move that took place."""
    return outage.is_for_migration and outage.node_after not in ("", outage.node_before)


def _describe_one(index: CaseIndex, start: Instant, outage: GuestOutage, *, was_restored: bool) -> str:
    """Return a sentence that begins with what was done, so that the stop does not read like a relapse."""
    opening = opening_time(start)
    guest = list_guests([outage.guest])
    length = describe_downtime(row_of_outage(index, outage))
    if was_restored:
        return f"{opening}, {guest} was stopped for {length} and restored from a backup."
    if outage.kind_of_stop == "node_shutdown":
        return f"{opening}, {guest} was stopped for {length} because its node was shut down."
    if _has_moved(outage):
        deed = _describe_deed(outage, "moved", _name_destination(index, start, outage))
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


def _name_destination(index: CaseIndex, start: Instant, move: GuestOutage) -> str:
    earlier = (outage for outage in index.outages_of(move.guest) if outage.down_from and outage.down_from < start)
    is_return = any(outage.node_before == move.node_after for outage in earlier)
    return f"back to {move.node_after}" if is_return else f"to {move.node_after}"


def _describe_several(stops: Sequence[_Stop], restored: Sequence[str]) -> str:
    guests = {outage.guest for _, outage in stops}
    deed = "moved between nodes" if all(_has_moved(outage) for _, outage in stops) else "stopped deliberately"
    count = count_words(len(stops), "stop")
    statement = f"Starting {sentence_time(stops[0][0])}, {_name_with_verb(guests)} {deed}, with {count} in all"
    if not restored:
        return f"{statement}."
    return f"{statement}, and {_name_with_verb(set(restored))} restored from a backup."


def _name_with_verb(guests: Collection[str]) -> str:
    return f"{list_guests(guests, _MOST_NAMES)} {'was' if len(guests) == 1 else 'were'}"
