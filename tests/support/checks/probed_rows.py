"""Compares the rows of a report with what the probes of a drill measured. It reads no wording.

A subject counts if it failed for at least 30 s within the logs, and is no chronic problem. It can have two misses:

- `unseen`: Its rows cover less than half of that time. If it is polled, or a row began earlier than it can show,
  any row that touches the failure is enough.
- `too_long`: Its rows add up to more than the probe's time, although they do not say "up to".
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from drill.truth import TrueOutage, Truth

from pveforensics.model import OutageRow
from pveforensics.timebase import SECOND

_POLLED_KINDS = ("storage", "replication")
_PROBED_KINDS = ("vm", "ct", "node", "quorum", *_POLLED_KINDS)
_SHORTEST_FAILURE_S = 30
_TOLERANCE_S = 15
_POLL_S = 45
_RELATIVE_TOLERANCE = 0.1


class Period(NamedTuple):
    """A period in seconds since the epoch."""

    start: float
    end: float

    def overlap_s(self, other: "Period") -> float:
        return max(min(self.end, other.end) - max(self.start, other.start), 0)

    def is_within_poll_of(self, other: "Period") -> bool:
        return self.start <= other.end + _POLL_S and other.start <= self.end + _POLL_S


def _merge(periods: Iterable[Period]) -> list[Period]:
    merged: list[Period] = []
    for period in sorted(periods):
        if merged and period.start <= merged[-1].end:
            merged[-1] = Period(merged[-1].start, max(merged[-1].end, period.end))
        else:
            merged.append(period)
    return merged


def _total_s(periods: Iterable[Period]) -> float:
    return sum(end - start for start, end in _merge(periods))


def _common_s(some: Iterable[Period], others: Sequence[Period]) -> float:
    return sum(one.overlap_s(other) for one in some for other in others)


class ProbedOutages:
    """The measured outages of one episode, from the time at which all nodes have a log until the collection."""

    def __init__(self, truth: Truth, logs_begin_s: float) -> None:
        self._outages = [outage for part in (truth, *truth.other_incidents) for outage in part.outages]
        self._chronic = set(truth.chronic or ())
        self._logs = Period(logs_begin_s, truth.after_at)

    def find_misses(self, rows: Sequence[OutageRow]) -> dict[str, str]:
        """Return the figures of each miss under a name such as `unseen vm:100`."""
        kinds = {outage.subject: outage.kind for outage in self._outages if outage.kind in _PROBED_KINDS}
        misses: dict[str, str] = {}
        for subject in sorted(kinds.keys() - self._chronic):
            misses.update(self._judge(subject, kinds[subject], [row for row in rows if row.subject == subject]))
        return misses

    def _judge(self, subject: str, kind: str, rows: Sequence[OutageRow]) -> Iterator[tuple[str, str]]:
        measured = [outage for outage in self._outages if outage.subject == subject]
        blind = self._find_blind_periods(subject, kind)
        failures = self._select_failures(measured, blind)
        failed_s = _total_s(failures)
        if failed_s < _SHORTEST_FAILURE_S:
            return
        near = [row for row in rows if any(map(self._period_of_row(row).is_within_poll_of, failures))]
        seen_s = _common_s(map(self._period_of_row, near), _merge(failures))
        is_vague = kind in _POLLED_KINDS or any(row.start_bound == "latest" for row in near)
        if not near or (seen_s < failed_s / 2 and not is_vague):
            yield f"unseen {subject}", f"rows for {seen_s:.0f} of {failed_s:.0f} s"

        claimed_s = _total_s(self._period_of_row(row) for row in near if row.start and row.bound != "at_most")
        true_s = _total_s((*map(self._period_of_outage, measured), *blind))
        tolerance_s = max(true_s * _RELATIVE_TOLERANCE, _POLL_S if kind in _POLLED_KINDS else _TOLERANCE_S)
        if claimed_s > true_s + tolerance_s:
            yield f"too_long {subject}", f"{claimed_s:.0f} instead of {true_s:.0f} s"

    def _find_blind_periods(self, subject: str, kind: str) -> list[Period]:
        """Return when the node of a quorum or storage was down, or any node that a replication may need."""
        stops = [outage for outage in self._outages if (outage.kind, outage.effect) == ("node", "down")]
        if kind != "replication":
            host = subject.replace("@", ":").rpartition(":")[2]
            stops = [stop for stop in stops if stop.subject == f"node:{host}" and kind != "node"]
        return list(map(self._period_of_outage, stops))

    def _select_failures(self, measured: Sequence[TrueOutage], blind: Sequence[Period]) -> list[Period]:
        """Return the unplanned outages that began within the logs, and that the probe could mostly see."""
        unplanned = (self._period_of_outage(outage) for outage in measured if not outage.planned)
        logged = (period for period in unplanned if period.start >= self._logs.start)
        return [period for period in logged if _common_s([period], blind) < _total_s([period]) / 2]

    def _period_of_outage(self, outage: TrueOutage) -> Period:
        return Period(outage.start, min(outage.end_or_never, self._logs.end))

    def _period_of_row(self, row: OutageRow) -> Period:
        start = row.start_us / SECOND if row.start else self._logs.start
        return Period(start, min(row.end_us / SECOND, self._logs.end))
