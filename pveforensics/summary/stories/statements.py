"""Sentences with their times, and how the passages of a narrative are merged in order of time."""

from collections.abc import Container, Iterable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.model import Evidence, NarrativeRole, NarrativeSentence, NarrativeTopic, SentenceBasis
from pveforensics.model.hedges import limit_basis, lowest_basis
from pveforensics.summary.clauses import as_sentence, in_mid_sentence
from pveforensics.summary.stories.kinds import FIRST_EXPLANATIONS, LAST_EXPLANATIONS, SentenceKind
from pveforensics.summary.times import opening_time, row_opening
from pveforensics.timebase import SECOND, Instant

_MOST_LINES = 3
_OUTLIVES_LAST_LINE_S = 90
_MOST_EXPLANATIONS = 3
_EXPLAINING = (NarrativeTopic.BY_ROLE, NarrativeTopic.EXPLANATION)


class Statement(Struct, frozen=True):
    """A sentence that has no position yet. Without a time, it stays behind the one before it in its passage."""

    kind: SentenceKind
    text: str
    evidence: Sequence[Evidence] = ()
    link: str = ""
    at: Instant | None = None
    starts_paragraph: bool = False
    row_text: str = ""
    """Its words for a row of the list, which has the time in front of them."""
    in_list: bool = False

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
            in_list=self.in_list or bool(self.row_text),
            at=self.at if self.row_text else None,
            row_text=self.row_text,
        )


def state_event(
    kind: SentenceKind, at: Instant, clause: str, lines: Sequence[Evidence], names: Container[str]
) -> Statement:
    """Return the statement on something that happened at a time. `names` keep their case in the middle of it."""
    rest = in_mid_sentence(clause, names)
    qualifier = row_opening(at)
    row_text = as_sentence(f"{qualifier}, {rest}" if qualifier else clause)
    return Statement(kind, as_sentence(f"{opening_time(at)}, {rest}"), lines, at=at, row_text=row_text)


def continue_rows(passage: Iterable[Statement]) -> Iterator[Statement]:
    """Yield a passage in which each sentence that follows a timed one belongs to its row, unless it stands alone."""
    has_row = False
    for statement in passage:
        has_row = has_row or bool(statement.row_text)
        is_sequel = statement.topic in (NarrativeTopic.BY_ROLE, NarrativeTopic.HEADLINE) and not _is_recovery(statement)
        yield replace(statement, in_list=True) if has_row and is_sequel else statement


def limit_explanations(statements: Sequence[Statement]) -> list[Statement]:
    """Return the statements with at most three that follow the list. The others become details for the appendix."""
    own = (each for each in statements if not (each.in_list or each.row_text or each.role is NarrativeRole.UNKNOWN))
    explanations = [each for each in own if each.topic in _EXPLAINING and not _is_recovery(each)]
    explanations.sort(key=lambda each: (each.kind.name not in FIRST_EXPLANATIONS, each.kind.name in LAST_EXPLANATIONS))
    surplus = explanations[_MOST_EXPLANATIONS:]
    return [each.with_topic(NarrativeTopic.DETAIL) if each in surplus else each for each in statements]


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
