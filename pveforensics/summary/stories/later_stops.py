"""Tells of the planned stops that came soon after a guest was back. They have no row, but its users noticed them."""

from collections.abc import Iterator, Sequence

from pveforensics.history.actions.resources import guest_resource
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.downtime_rows import row_of_outage
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import GuestOutage, NarrativeRole, NarrativeSentence, NarrativeTopic
from pveforensics.model.actions import Verb
from pveforensics.model.outages import NEARBY_US
from pveforensics.model.wording import count_words, list_guests
from pveforensics.summary.planned_stops import BRIEF_S, describe_downtime, describe_purpose
from pveforensics.summary.times import sentence_time
from pveforensics.timebase import Instant

_MOST_NAMES = 4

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
            if back_us <= start.us <= back_us + NEARBY_US:
                yield start, outage


def _returns_us(incident: AssessedIncident) -> dict[str, int]:
    """Return when each guest of an incident was back for the last time."""
    ends = [(row.subject, row.end_us) for row in incident.rows if row.kind == "guest" and not row.is_reported]
    if incident.is_undone_stop:
        ends += ((row.guest, row.end.us) for row in incident.planned_downtimes if row.end)
    return dict(sorted(ends))


def _was_restored(index: CaseIndex, start: Instant, outage: GuestOutage) -> bool:
    actions = index.actions.on_resource(guest_resource(outage.guest), start.us, (outage.down_to or start).us)
    return any(action.verb is Verb.RESTORE and action.has_succeeded and not action.part for action in actions)


def _describe_one(index: CaseIndex, start: Instant, outage: GuestOutage, *, was_restored: bool) -> str:
    row = row_of_outage(index, outage)
    length = f" for {describe_downtime(row)}" if (row.duration_s or 0) >= BRIEF_S else ""
    statement = f"{list_guests([outage.guest])} went down again {sentence_time(start)}{length}"
    if was_restored:
        return f"{statement} and was restored from a backup."
    purpose = _name_purpose(outage)
    return f"{statement} because {purpose}." if purpose else f"{statement}."


def _name_purpose(outage: GuestOutage) -> str:
    """Return why a guest was stopped. No log shows whether a stop after an outage was part of a plan."""
    if outage.kind_of_stop == "node_shutdown":
        return "its node was shut down"
    if outage.kind_of_stop == "stop":
        return "it was stopped on request"
    return describe_purpose(outage)


def _describe_several(stops: Sequence[_Stop], restored: Sequence[str]) -> str:
    guests = {outage.guest for _, outage in stops}
    names = list_guests(guests, _MOST_NAMES)
    first = sentence_time(stops[0][0])
    statement = f"{names} went down again in {count_words(len(stops), 'requested stop')}, the first {first}"
    if not restored:
        return f"{statement}."
    verb = "was" if len(set(restored)) == 1 else "were"
    return f"{statement}, and {list_guests(set(restored), _MOST_NAMES)} {verb} restored from a backup."
