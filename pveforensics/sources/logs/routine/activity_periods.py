"""Finds the periods whose activity a report can list. The incidents are not known yet, so errors mark the periods."""

from collections.abc import Iterable, Iterator, Sequence
from enum import IntEnum

import numpy as np

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.logs.routine.line_times import FileTimes, TimeSpan
from pveforensics.sources.logs.routine.near_events import HEAVY
from pveforensics.sources.readings import MatchedLine
from pveforensics.timebase import DAY, MINUTE, Instant, merge_spans

_AROUND_US = 30 * MINUTE


class PeriodRank(IntEnum):
    """The periods, in the order in which their activity is kept."""

    RECENT_ERROR = 0
    LAST_DAY = 1
    EARLIER_ERROR = 2
    DAY_AFTER_ERROR = 3
    """An outage can last for hours without another error."""
    NONE = 4


def find_errors(news: Iterable[MatchedLine], times: FileTimes, index: SignatureIndex) -> Iterator[TimeSpan]:
    """Yield the times of those events of a log with which an incident can begin."""
    for record in news:
        signature = index.signatures[index.numbers[record.signature]] if record.signature in index.numbers else None
        is_error = signature is not None and (signature.is_trouble or signature.is_error)
        if record.stamp and (is_error or record.kind in HEAVY):
            at = times.moment_of(record.line, record.stamp)
            yield TimeSpan(at, at)


class ActivityPeriods:
    """The last day before each of the `ends` of the logs, and the periods around the `errors` of all nodes."""

    def __init__(self, ends: Iterable[TimeSpan], errors: Sequence[TimeSpan], until_us: int) -> None:
        """Make the periods. With `--until`, the logs end at `until_us`."""
        self.until_us = until_us
        last_times = (min(end.until, until_us) for end in ends)
        self._last_days = _edges_of((TimeSpan(at, at) for at in last_times), DAY, 0)
        self._around_errors = _edges_of(errors, _AROUND_US, _AROUND_US)
        self._after_errors = _edges_of(errors, 0, DAY)

    def rank(self, times: Numbers) -> Numbers:
        """Return the `PeriodRank` of each time."""
        is_recent, is_near, is_after = (
            np.searchsorted(edges, times, "right") % 2 == 1
            for edges in (self._last_days, self._around_errors, self._after_errors)
        )
        ranks = np.select([is_recent & is_near, is_recent, is_near, is_after], list(PeriodRank)[:-1], PeriodRank.NONE)
        return np.where(times > self.until_us, PeriodRank.NONE, ranks)


def _edges_of(spans: Iterable[TimeSpan], before_us: int, after_us: int) -> Numbers:
    """Return the start of each widened span and the first time after it, in order."""
    merged = merge_spans((Instant(span.since - before_us), Instant(span.until + after_us + 1)) for span in spans)
    return np.array([edge.us for span in merged for edge in span], np.int64)
