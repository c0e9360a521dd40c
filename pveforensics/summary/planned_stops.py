"""Words the planned stops of guests on the last day of the logs. Somebody may have taken one for an outage."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of_span, bounded_duration
from pveforensics.model import Evidence, Phrase, StoryRow
from pveforensics.model.wording import count_words, guest_label
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import DAY, MINUTE, Instant

_PURPOSES = {
    "backup": "it was backed up in stop mode",
    "migration": "it was migrated",
    "reboot": "it was rebooted",
    "stop": "it was stopped as planned",
}
_MOST_ROWS = 8


class PlannedStop(NamedTuple):
    """A stop that was requested and is over."""

    guest: str
    purpose: str
    node: str
    start: Instant
    end: Instant
    evidence: tuple[Evidence, ...]

    @property
    def duration(self) -> str:
        """Its length. That omits the shutdown and the boot of the guest, which can take longer than a short stop."""
        seconds, bound = self.end.seconds_since(self.start), bound_of_span(self.start, self.end)
        is_understated = bound == "exact" and self.end.us - self.start.us < MINUTE
        return bounded_duration(seconds, "at_least" if is_understated else bound)


def find_planned_stops(index: CaseIndex) -> list[PlannedStop]:
    """Return the stops of single guests, the longest first."""
    if index.end is None:
        return []
    stops = []
    for down in index.case.history.intervals:
        purpose = _PURPOSES.get(down.fields.get("request", ""))
        if down.qualified_state != "guest.down" or purpose is None or not down.is_planned or "id_reused" in down.fields:
            continue
        if down.start and down.end and down.start.us >= index.end.us - DAY:
            guest = guest_label(down.subject_name, index.name_of_guest(down.subject_name))
            stops.append(
                PlannedStop(guest, purpose, down.fields["node_before"], down.start, down.end, down.evidence[:1])
            )
    return sorted(stops, key=lambda stop: stop.start.us - stop.end.us)


def describe_planned_stops(times: TimePhrases, stops: Sequence[PlannedStop]) -> list[Sentence]:
    """Return the sentence on the longest stop, with and without a count of the others."""
    longest, *others = stops
    when = times.lasting(longest.start, longest.duration)
    statement = (Phrase(f" {longest.guest} was down"), *when, Phrase(f" because {longest.purpose}."))
    count = Phrase(f" The logs show {count_words(len(others), 'shorter planned stop')}.")
    return [(*statement, count), statement] if others else [statement]


def list_planned_stops(stops: Sequence[PlannedStop]) -> tuple[StoryRow, ...]:
    """Return the rows of the timeline for the longest stops."""
    rows = []
    for stop in sorted(stops[:_MOST_ROWS], key=lambda stop: stop.start):
        text = f"{stop.guest} was down for {stop.duration} because {stop.purpose}."
        rows.append(StoryRow(stop.start, "", "", text, (stop.node,), evidence=stop.evidence))
    return tuple(rows)
