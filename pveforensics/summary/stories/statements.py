"""Sentences with their times, and how the passages of a narrative are merged in order of time."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.model import Evidence, NarrativeRole, NarrativeSentence, NarrativeTopic, SentenceBasis
from pveforensics.model.hedges import limit_basis, lowest_basis
from pveforensics.summary.stories.kinds import SentenceKind
from pveforensics.timebase import SECOND, Instant

_MOST_LINES = 3
_OUTLIVES_LAST_LINE_S = 90
_OMITTED = (NarrativeTopic.DETAIL, NarrativeTopic.FAILURE, NarrativeTopic.HEADLINE, NarrativeTopic.CHANGE)
_SAME_TIME = {"At": "At the same time", "At about": "At about the same time", "By": "By then"}


class Statement(Struct, frozen=True):
    """A sentence that has no position yet. Without a time, it stays behind the one before it in its passage."""

    kind: SentenceKind
    text: str
    evidence: Sequence[Evidence] = ()
    link: str = ""
    at: Instant | None = None
    starts_paragraph: bool = False

    @property
    def role(self) -> NarrativeRole:
        """The part that it plays in the narrative."""
        return self.kind.role

    @property
    def topic(self) -> NarrativeTopic:
        """What it adds to the top of the story."""
        return self.kind.topic

    def in_role(self, role: NarrativeRole) -> "Statement":
        """Return the statement in another role than that of its kind."""
        return replace(self, kind=self.kind._replace(role=role))

    def with_topic(self, topic: NarrativeTopic) -> "Statement":
        """Return the statement with another topic than that of its kind."""
        return replace(self, kind=self.kind._replace(topic=topic))

    def resting_on(self, *bases: SentenceBasis) -> "Statement":
        """Return the statement with the lowest of these bases, which is never above that of its kind."""
        return replace(self, kind=self.kind._replace(basis=lowest_basis(self.kind.basis, *bases)))

    def finish(self) -> NarrativeSentence:
        """Return the sentence as the report stores it."""
        lines = tuple(dict.fromkeys(self.evidence))[:_MOST_LINES]
        link = self.link if self.link in self.text else ""
        name, role, basis, topic = self.kind
        return NarrativeSentence(
            kind=name,
            basis=limit_basis(basis, self.text),
            role=role,
            topic=topic,
            text=self.text,
            evidence=lines,
            link=link,
            starts_paragraph=self.starts_paragraph,
        )


def merge_by_time(passages: Iterable[Sequence[Statement]]) -> list[Statement]:
    """Return the statements in order of time. Within one second, the given order decides, so causes must come first."""
    keyed: list[tuple[int, Statement]] = []
    latest_s = 0
    for passage in passages:
        for second, statement in _assign_seconds(passage, latest_s):
            keyed.append((second, statement))
            latest_s = max(latest_s, second)
    return [statement for _, statement in sorted(keyed, key=lambda entry: entry[0])]


def _assign_seconds(passage: Sequence[Statement], undated_s: int) -> Iterator[tuple[int, Statement]]:
    """Yield each statement with the second by which it is sorted. A passage without any time gets `undated_s`."""
    times = [statement.at for statement in passage if statement.at and not _is_recovery(statement)]
    second = _second_of(min(times), undated_s) if times else undated_s
    previous_s = undated_s
    for statement in passage:
        if statement.at is not None:
            second = previous_s = _second_of(statement.at, previous_s)
        yield second, statement


def _second_of(at: Instant, previous_s: int) -> int:
    """Return the second of a time. A node outlives its last line, so what peers logged just after that stays first."""
    second = at.us // SECOND
    may_follow = at.meaning.is_earliest and previous_s - second <= _OUTLIVES_LAST_LINE_S
    return max(second, previous_s) if may_follow else second


def _is_recovery(statement: Statement) -> bool:
    return statement.role is NarrativeRole.RECOVERY


def without_repeated_times(statements: Iterable[Statement]) -> Iterator[Statement]:
    """Yield the statements, with words such as "At the same time" for a time that opened the previous one too."""
    previous = ""
    for statement in statements:
        opening, _, rest = statement.text.partition(", ")
        preposition = opening.removesuffix(f" {statement.at.utc_words()}") if statement.at else ""
        is_repeated = opening == previous and preposition in _SAME_TIME
        yield replace(statement, text=f"{_SAME_TIME[preposition]}, {rest}") if is_repeated else statement
        # A page omits what its top has, so no other statement can refer to that time.
        may_be_omitted = _is_recovery(statement) or statement.topic in _OMITTED
        previous = "" if may_be_omitted else opening
