"""Reads the traffic of one guest around the time of a witness. Decoding all samples of all guests would take too long."""

from collections.abc import Iterator, Mapping
from itertools import filterfalse

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.falls import MINUTES_BEFORE, SHORTEST_MINUTES, Fall, count_lulls, find_falls
from pveforensics.metrics.rates import COARSEST_S, RateSeries, rate_words
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import ClosedBy, Evidence, Interval, cite_sample
from pveforensics.sources.task_types import PAUSING_TASKS
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

TOGETHER_US = MINUTE
"""A witness and an edge of a fall belong together if they are at most this far apart."""
_LOGGED_LATE_US = 30 * SECOND
"""A request is logged when it has ended, and a file is saved after its change was applied."""
_DIRECTIONS = {Quantity.NET_OUT: "outgoing", Quantity.NET_IN: "incoming"}
"""The replies of a guest are the better sign, because broadcasts keep arriving. Some guests only receive, though."""
_MARGIN_BEFORE_S = 60 * (MINUTES_BEFORE + 5)
_MARGIN_AFTER_S = 60 * (SHORTEST_MINUTES + 3)
_HABIT_S = 2 * 3600
_ALMOST_NOTHING = 0.02
_UNCHANGED_SHARE = 0.75
_IN_USE_BYTES_PER_S = 1_000
"""The name lookups and time requests of an unused guest add up to less than this."""
_CURRENT_S = 300
"""pvestatd has sampled a running guest within this time before the last line of its node."""


class GuestMetrics:
    """The samples of one guest that can date an outage."""

    def __init__(self, view: TimelineIndex, guest: str) -> None:
        self.guest = guest
        self._view = view
        self._subject = MetricSubject("guest", guest.partition(":")[2])

    def samples(self, first: Instant | None, last: Instant | None) -> list[MetricSample]:
        """Return the samples of a period, and those around it that a fall at its edges is measured with."""
        start = first.plus(-_MARGIN_BEFORE_S) if first else None
        end = last.plus(_MARGIN_AFTER_S) if last else None
        return self._view.timeline.metric_store.samples(self._subject, start, end, coarsest_s=COARSEST_S)

    def falls(self, first: Instant | None, last: Instant | None) -> Iterator[Fall]:
        """Yield the falls of its traffic around a period, first those of what it sent."""
        samples = self.samples(first, last)
        for quantity in _DIRECTIONS:
            yield from filterfalse(self._is_of_pause, find_falls(RateSeries(samples, quantity)))

    def _is_of_pause(self, fall: Fall) -> bool:
        """Return whether a requested pause explains a fall. Unlike a stopped guest, a paused one still has samples."""
        tasks = requests_between(self._view, self.guest, fall.start.us - 2 * TOGETHER_US, fall.last.end.us)
        pauses = (task for task in tasks if task.type in PAUSING_TASKS and task.has_succeeded)
        return any(fall.began_between(*period_of_effect(pause.at)) for pause in pauses)

    def fall_after(self, change: Instant) -> Fall | None:
        """Return the fall that began with a change. Only then are the later samples read."""
        period = period_of_effect(change)
        if not any(fall.began_between(*period) for fall in self.falls(change, change)):
            return None
        return next((fall for fall in self.falls(change, None) if fall.began_between(*period)), None)

    def fall_until(self, repair: Instant, since: Instant | None) -> Fall | None:
        """Return the fall that ended with a repair. The earlier samples are read only if the traffic rose then."""
        around = self.samples(repair, repair)
        if not any(_has_risen(RateSeries(around, quantity), repair) for quantity in _DIRECTIONS):
            return None
        period = (repair.us - TOGETHER_US, repair.us + TOGETHER_US)
        return next((fall for fall in self.falls(since, repair) if fall.ended_between(*period)), None)

    def is_habit(self, fall: Fall) -> bool:
        """Return whether the guest works in bursts. One earlier lull can be the night, a break or another outage."""
        earlier = self.samples(fall.first.start.plus(-_HABIT_S), fall.first.start)
        return count_lulls(RateSeries(earlier, fall.quantity), fall) > 1

    def mean_sent(self, start: Instant, end: Instant) -> float:
        """Return the bytes per second that the guest sent in a period, or 0 if no sample shows that."""
        sent = RateSeries(self.samples(start, end), Quantity.NET_OUT)
        return sent.mean_between(sent.position_at(start), sent.position_at(end))

    def has_kept_sending(self, start: Instant, end: Instant) -> bool:
        """Return whether the guest was in use before a period, and sent about as much in it."""
        before = self.mean_sent(start.plus(-60 * MINUTES_BEFORE), start)
        return before >= _IN_USE_BYTES_PER_S and self.mean_sent(start, end) >= _UNCHANGED_SHARE * before

    def is_still_low(self, fall: Fall, node: str) -> bool:
        """Return whether a fall lasts to the end of the logs, as opposed to the end of the samples or a stop."""
        last_sign = self._view.last_sign(node) or fall.last.end
        return fall.returned is None and last_sign.seconds_since(fall.last.end) <= _CURRENT_S

    def as_state(
        self, state: str, node: str, fall: Fall, fields: Mapping[str, str], lines: tuple[Evidence, ...]
    ) -> Interval:
        """Return a fall as a state of the guest. `lines` are those of its second witness."""
        end, closed_by = fall.end, ClosedBy.BACK
        if end is None and self.is_still_low(fall, node):
            closed_by = ClosedBy.NOTHING
        elif end is None:
            end, closed_by = fall.last.end.meant_as(Meaning.LAST_LINE), ClosedBy.LAST_MESSAGE
        fields = {"guest": self.guest, **describe_fall(fall), **fields, "closed_by": closed_by}
        first, *returned = cite_fall(fall)
        evidence = distinct_lines(first, *lines, *returned)
        return Interval(f"guest:{self.guest}@{node}", state, fall.start, end, fields, evidence)


def period_of_effect(change: Instant) -> tuple[int, int]:
    """Return when the traffic reacts to a change. What ended or returned before it has another reason."""
    return change.us - _LOGGED_LATE_US, change.us + TOGETHER_US


def _has_risen(series: RateSeries, at: Instant) -> bool:
    before, after = series.position_at(at.plus(-60)), series.position_at(at.plus(60))
    return series.mean_between(after, len(series.rates)) > 2 * series.mean_between(
        series.position_at(at.plus(-180)), before
    )


def describe_fall(fall: Fall) -> dict[str, str]:
    """Return the fields that say what fell, and how far. `remaining` is empty if that is almost nothing."""
    is_silent = fall.remaining < max(_ALMOST_NOTHING * fall.usual, 1)
    return {
        "direction": _DIRECTIONS.get(fall.quantity, ""),
        "usual": rate_words(fall.usual),
        "remaining": "" if is_silent else rate_words(fall.remaining),
    }


def cite_fall(fall: Fall) -> tuple[Evidence, ...]:
    """Return the first low sample and, if there is one, the first after the fall."""
    return tuple(cite_sample(rate.sample, fall.quantity) for rate in (fall.first, fall.returned) if rate)


def not_before(state: Interval, cause: Instant) -> Instant | None:
    """Return the start of a state. If that is only the earliest possible one, its cause can be a closer bound."""
    start = state.start
    is_too_early = start is not None and start.meaning.is_earliest and start < cause
    return cause.meant_as(Meaning.LAST_LINE) if is_too_early else start
