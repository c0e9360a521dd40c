"""What clauses are evaluated on, and the three answers they give: Holds with matches, DoesNotHold, or CannotTell with a reason."""

import math
from collections.abc import Callable, Iterable, Mapping, Sequence

from msgspec import Struct

from pveforensics.findings.index import FactIndex, FactMatch
from pveforensics.findings.sentences import SentenceWords
from pveforensics.model import Evidence
from pveforensics.rulepack.clauses import ClauseWindow, VerdictClause, WindowEdge
from pveforensics.timebase import SECOND, Instant

CITED = 5  # lines of evidence that one clause cites at most: the first ones
COUNTED = 1000  # matches of one clause in one window that are counted at most

OTHER_NODE_SLACK_US = 30 * SECOND
"""Between two nodes an order within the errors of their clocks is not claimed; beyond this much doubt it still is not stretched."""

SAME_NODE_SLACK_US = SECOND
"""Two stamps of one clock differ by no more than their resolution (a syslog second beside a journal microsecond)."""


class TimeEdge(Struct, frozen=True):
    """One resolved edge of a window: its moment in microseconds (infinite: open), how far that may be off, and the node whose clock it is."""

    us: float
    error_us: int = 0
    node: str = ""


class TimeWindow(Struct, frozen=True):
    """A resolved window. With open edges it holds everything; `undated` means that neither edge has a time.

    An undated window that lies wholly before or after its step has that step's lines in `before` or `after`.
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
        """True if at least one edge has a moment."""
        return self.low.us > -math.inf or self.high.us < math.inf

    @property
    def widest(self) -> tuple[float, float]:
        """Between which microseconds a match must lie, whatever the doubt of the clocks."""
        return self.low.us - OTHER_NODE_SLACK_US, self.high.us + OTHER_NODE_SLACK_US

    def holds(self, match: FactMatch) -> bool:
        """True if a match touches the window within the doubt of the clocks that both stand on."""
        if match.start and match.start.us > self.high.us:  # doubt is asked for only where it matters
            return match.start.us - self.high.us <= _clock_doubt(self.high, match, match.start)
        if match.end and match.end.us < self.low.us:
            return self.low.us - match.end.us <= _clock_doubt(self.low, match, match.end)
        return True


EVERYTHING = TimeWindow()


def _precedes(earlier: Sequence[Evidence], later: Sequence[Evidence]) -> bool:
    """Return whether all of the first lines come before all of the second ones in a single file."""
    if not earlier or not later or len({line.path for line in (*earlier, *later)}) > 1:
        return False
    return max(line.line for line in earlier) < min(line.line for line in later)


def resolve_window(between: ClauseWindow | None, bound: Mapping[str, FactMatch]) -> TimeWindow | str:
    """The window of a clause, given what the steps before it were bound to; the name of one that found nothing, if it rests on that."""
    if between is None:
        return EVERYTHING
    for edge in (between.start, between.end):
        if edge.name not in bound:
            return edge.name
    low, high = _bound(between.start, bound, -math.inf), _bound(between.end, bound, math.inf)
    if low.us > -math.inf or high.us < math.inf:
        return TimeWindow(low, high)
    looks_back = between.start.offset_s < 0 and between.end.offset_s <= 0
    looks_ahead = between.start.offset_s >= 0 and between.end.offset_s > 0
    before = bound[between.end.name].evidence if looks_back else ()
    after = bound[between.start.name].evidence if looks_ahead else ()
    return TimeWindow(undated=True, before=before, after=after)


def moment_of(edge: WindowEdge, bound: Mapping[str, FactMatch]) -> Instant | None:
    """The moment an edge stands for; None if its step found nothing or the moment is unknown."""
    match = bound.get(edge.name)
    if match is None:
        return None
    moment = match.end if edge.which == "end" else match.start
    return moment.plus(edge.offset_s) if moment else None


def _bound(edge: WindowEdge, bound: Mapping[str, FactMatch], unknown: float) -> TimeEdge:
    moment, node = moment_of(edge, bound), bound[edge.name].node
    return TimeEdge(unknown, 0, node) if moment is None else TimeEdge(moment.us, moment.error_us, node)


def _clock_doubt(edge: TimeEdge, match: FactMatch, moment: Instant) -> float:
    same = edge.node == match.node and edge.node != ""
    return min(edge.error_us + moment.error_us, SAME_NODE_SLACK_US if same else OTHER_NODE_SLACK_US)


class Holds(Struct, frozen=True):
    """The clause holds; `matches` are what it rests on (empty for an absence)."""

    matches: tuple[FactMatch, ...] = ()


class DoesNotHold(Struct, frozen=True):
    """The clause does not hold, and the logs would have shown it."""


class CannotTell(Struct, frozen=True):
    """It cannot be told, for lack of a log or of a time; `node` is the one whose log is missing."""

    reason: str
    node: str = ""


def describe_missing_input(name: str) -> str:
    """Return why a check lacks its input. The bundle may well contain it in a form that was not recognized."""
    return f"no {name} could be identified in the bundle"


Result = Holds | DoesNotHold | CannotTell

CLEAR = DoesNotHold()


class RuleContext(Struct, frozen=True):
    """The facts, the steps bound so far, the node that `same` means, results of optional steps that found nothing, and who answers questions."""

    facts: FactIndex
    bound: Mapping[str, FactMatch]
    node: str
    missing: Mapping[str, Result]
    verdicts: Callable[[VerdictClause], Iterable[FactMatch]]
    limit: int = COUNTED

    def sentence_words(self) -> SentenceWords:
        """The placeholders that conditions on fields may use."""
        return SentenceWords(self.bound, {"node": self.node}, dated=True)
