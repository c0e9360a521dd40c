"""The context in which a clause is evaluated, its time windows, and its three possible results."""

import math
from collections.abc import Callable, Iterable, Mapping, Sequence

from msgspec import Struct

from pveforensics.findings.index import CannotTell, FactIndex, FactMatch
from pveforensics.findings.sentences import SentenceWords
from pveforensics.model import Evidence
from pveforensics.rulepack.clauses import ClauseWindow, VerdictClause, WindowEdge
from pveforensics.timebase import SECOND, Instant

CITED = 5  # A clause cites at most this many lines.
COUNTED = 1000  # A clause counts at most this many matches in one window.

OTHER_NODE_SLACK_US = 30 * SECOND
"""A window is widened by the clock errors of two different nodes, but by no more than this."""

SAME_NODE_SLACK_US = SECOND
"""Timestamps of one clock differ only by their resolution, such as seconds in syslog and microseconds in the journal.
"""


class TimeEdge(Struct, frozen=True, gc=False):
    """One edge of a window: its time in microseconds (infinite if open), its error, and the node whose clock it uses."""

    us: float
    error_us: int = 0
    node: str = ""


class TimeWindow(Struct, frozen=True, gc=False):
    """A window with concrete times. With open edges it contains everything.

    `undated` means that neither edge has a time. If such a window is entirely before or after its step, it has that
    step's lines in `before` or `after`.
    """

    low: TimeEdge = TimeEdge(-math.inf)
    high: TimeEdge = TimeEdge(math.inf)
    undated: bool = False
    before: tuple[Evidence, ...] = ()
    after: tuple[Evidence, ...] = ()

    def is_in_file_order(self, match: FactMatch) -> bool:
        """Return whether an undated match can be in the window. Within one file, line numbers show the order."""
        return not _precedes(self.before, match.evidence) and not _precedes(match.evidence, self.after)

    @property
    def bounded(self) -> bool:
        """Whether at least one edge has a time."""
        return self.low.us > -math.inf or self.high.us < math.inf

    @property
    def widest(self) -> tuple[float, float]:
        """The range of microseconds that a match must overlap, with the largest clock error allowed for."""
        return self.low.us - OTHER_NODE_SLACK_US, self.high.us + OTHER_NODE_SLACK_US

    def holds(self, match: FactMatch) -> bool:
        """Return whether a match overlaps the window, allowing for the errors of both clocks."""
        # The clock error is computed only for a match outside the window.
        if match.start and match.start.us > self.high.us:
            return match.start.us - self.high.us <= _clock_tolerance_us(self.high, match, match.start)
        if match.end and match.end.us < self.low.us:
            return self.low.us - match.end.us <= _clock_tolerance_us(self.low, match, match.end)
        return True


EVERYTHING = TimeWindow()


def _precedes(earlier: Sequence[Evidence], later: Sequence[Evidence]) -> bool:
    """Return whether all of the first lines come before all of the second ones in a single file."""
    if not earlier or not later or len({line.path for line in (*earlier, *later)}) > 1:
        return False
    return max(line.line for line in earlier) < min(line.line for line in later)


def resolve_window(between: ClauseWindow | None, bound: Mapping[str, FactMatch]) -> TimeWindow | str:
    """Return the window of a clause from the matches of the earlier steps.

    If it depends on a step without a match, return the name of that step instead.
    """
    if between is None:
        return EVERYTHING
    for edge in (between.start, between.end):
        if edge.name not in bound:
            return edge.name
    low = _bound(between.start, bound, -math.inf)
    high = _bound(between.end, bound, math.inf)
    if low.us > -math.inf or high.us < math.inf:
        return TimeWindow(low, high)
    # Neither edge has a time. A window entirely before or after its step can still use the order of the lines.
    looks_back = between.start.offset_s < 0 and between.end.offset_s <= 0
    looks_ahead = between.start.offset_s >= 0 and between.end.offset_s > 0
    before = bound[between.end.name].evidence if looks_back else ()
    after = bound[between.start.name].evidence if looks_ahead else ()
    return TimeWindow(undated=True, before=before, after=after)


def moment_of(edge: WindowEdge, bound: Mapping[str, FactMatch]) -> Instant | None:
    """Return the time of an edge, or None if its step has no match or the time is unknown."""
    match = bound.get(edge.name)
    if match is None:
        return None
    moment = match.end if edge.which == "end" else match.start
    return moment.plus(edge.offset_s) if moment else None


def _bound(edge: WindowEdge, bound: Mapping[str, FactMatch], unknown: float) -> TimeEdge:
    """Return one edge of a window with its concrete time, or with the infinite `unknown` if its step has no time."""
    moment, node = moment_of(edge, bound), bound[edge.name].node
    return TimeEdge(unknown, 0, node) if moment is None else TimeEdge(moment.us, moment.error_us, node)


def _clock_tolerance_us(edge: TimeEdge, match: FactMatch, moment: Instant) -> float:
    """Return by how many microseconds a match may miss the edge of a window and still count."""
    same = edge.node == match.node and edge.node != ""
    return min(edge.error_us + moment.error_us, SAME_NODE_SLACK_US if same else OTHER_NODE_SLACK_US)


class Holds(Struct, frozen=True):
    """The clause holds. `matches` are its evidence, and an absence has none."""

    matches: tuple[FactMatch, ...] = ()


class DoesNotHold(Struct, frozen=True):
    """The clause does not hold, and the logs would have shown it."""


def describe_missing_input(name: str) -> str:
    """Return why a check lacks its input. The bundle may well contain it in a form that was not recognized."""
    return f"no {name} could be identified in the bundle"


Result = Holds | DoesNotHold | CannotTell

CLEAR = DoesNotHold()


class RuleContext(Struct, frozen=True):
    """Everything that is needed to evaluate a clause.

    `bound` has the matches of the earlier steps, and `missing` has the results of the optional steps without a match.
    `node` is the node that `on: same` selects. `verdicts` answers the rule's questions.
    """

    facts: FactIndex
    bound: Mapping[str, FactMatch]
    node: str
    missing: Mapping[str, Result]
    verdicts: Callable[[VerdictClause], Iterable[FactMatch]]
    limit: int = COUNTED

    def sentence_words(self) -> SentenceWords:
        """Return the values of the placeholders that field tests may use."""
        return SentenceWords(self.bound, {"node": self.node}, dated=True)
