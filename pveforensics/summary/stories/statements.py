"""Sentences with their times, and how the passages of a narrative are merged in order of time."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.model import Evidence, Finding, NarrativeRole, NarrativeSentence
from pveforensics.timebase import SECOND, Instant

_MOST_LINES = 3
_OUTLIVES_LAST_LINE_S = 90


class Statement(Struct, frozen=True):
    """A sentence that has no position yet. Without a time, it stays behind the one before it in its passage."""

    role: NarrativeRole
    text: str
    evidence: Sequence[Evidence] = ()
    link: str = ""
    at: Instant | None = None
    starts_paragraph: bool = False

    def finish(self) -> NarrativeSentence:
        """Return the sentence as the report stores it."""
        lines = tuple(dict.fromkeys(self.evidence))[:_MOST_LINES]
        link = self.link if self.link in self.text else ""
        return NarrativeSentence(self.role, self.text, lines, link, self.starts_paragraph)


def lines_of(findings: Iterable[Finding]) -> list[Evidence]:
    """Return the lines of findings, for each one beginning with those that prove it."""
    return [line for finding in findings for line in (*finding.proof, *finding.evidence)]


def merge_by_time(passages: Iterable[Sequence[Statement]]) -> list[Statement]:
    """Return the statements in order of time. Within one second, the given order decides, so causes must come first."""
    keyed: list[tuple[int, Statement]] = []
    latest_fault_s = 0
    for passage in passages:
        for second, statement in _assign_seconds(passage, latest_fault_s):
            keyed.append((second, statement))
            if statement.role is not NarrativeRole.RECOVERY:
                latest_fault_s = max(latest_fault_s, second)
    return [statement for _, statement in sorted(keyed, key=lambda entry: entry[0])]


def _assign_seconds(passage: Sequence[Statement], undated_s: int) -> Iterator[tuple[int, Statement]]:
    """Yield each statement with the second by which it is sorted. A passage without any time gets `undated_s`."""
    times = [statement.at.us // SECOND for statement in passage if statement.at and not _is_recovery(statement)]
    second = min(times, default=undated_s)
    previous_s = undated_s
    for statement in passage:
        if statement.at is not None:
            second = statement.at.us // SECOND
            # A node outlives its last line, so what its peers logged just after that line can precede its reset.
            if statement.at.meaning.is_earliest and 0 < previous_s - second <= _OUTLIVES_LAST_LINE_S:
                second = previous_s
            previous_s = second
        yield second, statement


def _is_recovery(statement: Statement) -> bool:
    return statement.role is NarrativeRole.RECOVERY


def without_repeated_times(statements: Iterable[Statement]) -> Iterator[Statement]:
    """Yield the statements, with "At the same time" in place of a time that opened the previous one too."""
    previous = ""
    for statement in statements:
        opening, comma, rest = statement.text.partition(", ")
        is_time = statement.at is not None and opening == f"At {statement.at.utc_words()}"
        yield (
            replace(statement, text=f"At the same time{comma}{rest}") if is_time and opening == previous else statement
        )
        previous = opening
