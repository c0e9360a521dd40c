"""The vocabulary of a story: the parts in which a statement can stand, and how it is known."""

from collections.abc import Iterable, Sequence
from enum import StrEnum
from itertools import chain, repeat

from pveforensics.case import schema
from pveforensics.common.sentence_spans import find_sentences
from pveforensics.model import SentenceBasis
from pveforensics.model.hedges import limit_basis, lowest_basis
from pveforensics.summary.citations import MOST_CITED


class StoryPart(StrEnum):
    """Where a statement stands, in reading order."""

    TITLE = "title"
    LEAD = "lead"
    STATUS = "status"
    ALERT = "alert"
    OTHER_MATTERS = "other_matters"
    IMPACT = "impact"
    EVENTS = "events"
    STEPS = "steps"
    QUESTIONS = "questions"
    SCOPE = "scope"
    NOTES = "notes"
    FOLLOW_UP = "follow_up"
    REPAIR = "repair"
    ACTIVITY = "activity"


class StatementKind(StrEnum):
    """What a statement is about."""

    FAILURE = "failure"
    REMARK = "remark"
    TRIGGER = "trigger"
    EVENT = "event"
    CAUSE = "cause"
    STATED_CAUSE = "stated_cause"
    QUESTION = "question"
    FIX = "fix"
    STATED_FIX = "stated_fix"
    SELECTION = "selection"
    STATE = "state"
    GAP = "gap"
    UNREAD = "unread"
    KEY_FACT = "key_fact"
    STILL_AFFECTED = "still_affected"
    DATA_LOSS = "data_loss"
    EFFECT = "effect"
    OTHER_PROBLEM = "other_problem"
    OTHER_OUTAGE = "other_outage"
    HAZARD = "hazard"
    OCCURRENCE = "occurrence"
    STEP = "step"
    NOTE = "note"
    NEXT_STEP = "next_step"
    CHANGE = "change"
    TEST = "test"
    GOAL = "goal"
    ACTION = "action"
    CAUTION = "caution"


StoryBasis = SentenceBasis
_HIGHEST_BASES = {
    **dict.fromkeys((StatementKind.FAILURE, StatementKind.TRIGGER, StatementKind.CAUSE), StoryBasis.LOGGED),
    **dict.fromkeys((StatementKind.EVENT, StatementKind.OCCURRENCE, StatementKind.STEP), StoryBasis.LOGGED),
    **dict.fromkeys((StatementKind.STATED_CAUSE, StatementKind.STATED_FIX, StatementKind.NOTE), StoryBasis.STATED),
    **dict.fromkeys((StatementKind.QUESTION, StatementKind.UNREAD), StoryBasis.UNKNOWN),
}


def highest_basis(kind: StatementKind) -> StoryBasis:
    """Return the highest basis on which a kind of statement is ever stored."""
    return _HIGHEST_BASES.get(kind, StoryBasis.DERIVED)


def state(
    part: StoryPart, kind: StatementKind, basis: StoryBasis, text: str, evidence: Iterable[str] = ()
) -> schema.StoryStatement:
    """Return a statement with its lines. Its basis is no higher than its kind and its hedge allow."""
    lines = list(dict.fromkeys(evidence))[:MOST_CITED]
    basis = limit_basis(lowest_basis(basis, highest_basis(kind)), text)
    return schema.StoryStatement(part=part.value, kind=kind.value, basis=basis.value, text=text, evidence=lines)


def split_sentences(text: str) -> list[str]:
    """Return the sentences of a text. A period in code or in a quotation ends none."""
    return [found[0] for found in find_sentences(" ".join(text.split()))]


def split_with_lines(text: str, citations: Sequence[schema.Citation]) -> list[tuple[str, list[str]]]:
    """Return the sentences of a text, each with the lines that show it."""
    lines = chain((citation.evidence for citation in citations), repeat([]))
    return list(zip(split_sentences(text), lines, strict=False))
