"""Weighs the hypotheses of a question against each other, by the evidence for and against each one."""

import math
from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.findings.conditions import Passes, check_fields
from pveforensics.findings.context import CITED, Holds, RuleContext
from pveforensics.findings.evaluate import evaluate
from pveforensics.findings.index import FactMatch
from pveforensics.findings.losses import was_repaired_before
from pveforensics.model import CONFIRMED, NO_FIELDS, Cause, Evidence, Reason, RuledOut
from pveforensics.rulepack.clauses import AbsenceClause, AllClause, AnyClause, Clause, Hypothesis, ReasonedClause

RULED_OUT_BELOW = 0.05  # Only a hypothesis less probable than this can be ruled out by a reason against it.
DISPROVING_WEIGHT = 2.0  # A lighter reason is a hint: it lowers the probability, but rules nothing out.
CIRCUMSTANTIAL_AT_MOST = 0.9  # A cause that no line states is likely, but never confirmed.

_LOSSES_OF_CONTACT = ("network_trouble", "contact_lost", "inquorate", "unreachable")

_IMPLIED_CAUSES = {"out_of_memory": "starved_host"}
"""A cause, and the wider cause of which it is one form. While the first is open, the second is not ruled out."""


class WeighedHypothesis(Struct, frozen=True):
    """A hypothesis with the reasons that hold. `confidence` is the log-odds until it becomes a probability."""

    hypothesis: Hypothesis
    confidence: float
    speaks_for: tuple[Reason, ...]
    against: tuple[Reason, ...]
    excluded: RuledOut | None
    disproof: Reason | None = None
    """The strongest reason against it that rests on positive evidence."""
    is_circumstantial: bool = True
    """Whether no line states it."""


# An answer has all hypotheses of a question for one match, the most probable first and the excluded ones last.
QuestionAnswer = tuple[WeighedHypothesis, ...]


def first_evidence(matches: Sequence[FactMatch]) -> tuple[Evidence, ...]:
    """Return at most `CITED` lines of evidence for the matches.

    A single match gives its first lines. Of several, each state (a match with a subject) gives two lines, and any other
    match gives one.
    """
    if len(matches) == 1:
        return matches[0].evidence[:CITED]
    return tuple(line for match in matches[:CITED] for line in match.evidence[: 2 if match.subject else 1])[:CITED]


def weigh_hypotheses(hypotheses: Sequence[Hypothesis], context: RuleContext) -> QuestionAnswer:
    """Return the hypotheses with their probabilities, the most probable first.

    The log-odds of each are its prior plus the weights of its reasons. A softmax over those that are not excluded turns
    them into probabilities.
    """
    rows = []
    for hypothesis in _applicable(hypotheses, context):
        support = list(_reasons_that_hold(hypothesis.speaks_for, context))
        speaks_for = tuple(reason for _, reason in support)
        objections = list(_reasons_that_hold(hypothesis.against, context))
        against = tuple(reason for _, reason in objections)
        log_odds = hypothesis.prior + sum(reason.weight for reason in speaks_for)
        log_odds -= sum(reason.weight for reason in against)
        _, proof = next(_reasons_that_hold(hypothesis.excluded_by, context), (None, None))
        excluded = RuledOut(hypothesis.cause, proof.text, proof.evidence) if proof else None
        is_stated = any(each.stated for each, _ in support)
        filled = replace(hypothesis, decided_by="" if is_stated else _wanted_evidence(hypothesis, context))
        disproof = _find_disproof(objections)
        rows.append(WeighedHypothesis(filled, log_odds, speaks_for, against, excluded, disproof, not is_stated))
    highest_log_odds = max((row.confidence for row in rows if not row.excluded), default=0.0)
    total = math.fsum(math.exp(row.confidence - highest_log_odds) for row in rows if not row.excluded)
    weighed = [
        replace(row, confidence=0.0 if row.excluded else math.exp(row.confidence - highest_log_odds) / total)
        for row in rows
    ]
    return tuple(sorted(weighed, key=lambda each: (each.excluded is not None, -each.confidence)))


def _applicable(hypotheses: Sequence[Hypothesis], context: RuleContext) -> Iterator[Hypothesis]:
    """Yield the hypotheses whose `where` fits the match in question, which is the first one that was bound."""
    fields = next((match.whole_fields for match in context.bound.values()), NO_FIELDS)
    return (hypothesis for hypothesis in hypotheses if check_fields(hypothesis.where, fields) is not Passes.NO)


def causes_and_ruled_out(answer: QuestionAnswer) -> tuple[tuple[Cause, ...], tuple[RuledOut, ...]]:
    """Return the possible causes, the most probable first, and the causes that are ruled out.

    Several hypotheses can have the same cause. That cause remains possible as long as one of them does.
    """
    still_open: dict[str, list[WeighedHypothesis]] = {}
    ruled_out: dict[str, RuledOut] = {}
    probable = (each.hypothesis.cause for each in answer if each.confidence >= RULED_OUT_BELOW)
    implied = {_IMPLIED_CAUSES.get(cause) for cause in probable}
    for each in answer:
        name = each.hypothesis.cause
        if each.excluded is not None:
            ruled_out.setdefault(name, each.excluded)
        elif each.confidence < RULED_OUT_BELOW and each.disproof and name not in implied:
            ruled_out.setdefault(name, RuledOut(name, each.disproof.text, each.disproof.evidence))
        else:
            still_open.setdefault(name, []).append(each)
    causes = sorted((_cause(name, rows) for name, rows in still_open.items()), key=lambda cause: -cause.confidence)
    not_ruled_out = {*still_open, *implied, "unknown"}
    return tuple(causes), tuple(row for name, row in ruled_out.items() if name not in not_ruled_out)


def _wanted_evidence(hypothesis: Hypothesis, context: RuleContext) -> str:
    """Return what would settle a hypothesis, unless that is a log which the bundle already has."""
    nodes = (context.node,) if context.node else context.facts.nodes
    if hypothesis.asks_for == "node_log" and any(node in context.facts.node_set for node in nodes):
        return ""
    if hypothesis.asks_for == "bmc_log" and context.facts.states.of_kind("node.bmc_record", tuple(nodes)):
        return ""
    return context.sentence_words().fill(hypothesis.decided_by)


def _find_disproof(objections: Sequence[tuple[ReasonedClause, Reason]]) -> Reason | None:
    """Return the strongest objection that can rule a hypothesis out, or None.

    It must be marked as disproving, weigh at least `DISPROVING_WEIGHT`, and not rest on a gap in the logs.
    """
    proofs = (reason for each, reason in objections if each.disproves and _is_evidence(each.clause))
    strong = (reason for reason in proofs if reason.weight >= DISPROVING_WEIGHT)
    return max(strong, key=lambda reason: reason.weight, default=None)


def _is_evidence(clause: Clause) -> bool:
    """Return False for a clause that may hold merely because the logs are incomplete."""
    if isinstance(clause, AllClause | AnyClause):
        return all(map(_is_evidence, clause.parts))
    return not (isinstance(clause, AbsenceClause) and clause.best_effort)


def _cause(name: str, rows: Sequence[WeighedHypothesis]) -> Cause:
    """Combine the hypotheses of one cause. They are alternatives, so their probabilities add up.

    The cause is never certain, and it is at most likely if no line states it. The evidence that would settle it is
    that of its most probable hypothesis, and is named only while it is not yet proven.
    """
    confidence = sum(each.confidence for each in rows)
    if all(each.is_circumstantial for each in rows):
        confidence = min(confidence, CIRCUMSTANTIAL_AT_MOST)
    deciders = (each.hypothesis.decided_by for each in rows if each.hypothesis.decided_by)
    return Cause(
        cause=name,
        confidence=round(min(confidence, 0.99), 2),
        speaks_for=tuple(reason for each in rows for reason in each.speaks_for),
        speaks_against=tuple(reason for each in rows for reason in each.against),
        decided_by=next(deciders, "") if confidence < CONFIRMED else "",
    )


def _reasons_that_hold(
    reasons: Sequence[ReasonedClause], context: RuleContext
) -> Iterator[tuple[ReasonedClause, Reason]]:
    """Yield the reasons whose clause holds. A clause that cannot be checked carries no weight."""
    for each in reasons:
        result = evaluate(each.clause, context)
        if isinstance(result, Holds) and not _are_of_past_outages(result.matches, context):
            text = context.sentence_words().fill(each.because)
            if _is_timing_assumed(each.clause, result.matches):
                text += " (the timing is assumed, because the cited line has no timestamp)"
            yield each, Reason(text, each.weight, _cite(each.clause, result.matches, context))


def _are_of_past_outages(matches: Sequence[FactMatch], context: RuleContext) -> bool:
    """Return whether the matches only show lost contact in outages that had recovered before the event in question."""
    event = next(iter(context.bound.values()), None)
    if not matches or event is None or event.start is None:
        return False
    outages = context.facts.outages
    return all(
        match.what in _LOSSES_OF_CONTACT and was_repaired_before(outages, match.node, match.end, event.start)
        for match in matches
    )


def _is_timing_assumed(clause: Clause, matches: Sequence[FactMatch]) -> bool:
    """Return whether a clause asks for a span of time, and holds only by undated matches."""
    window = getattr(clause, "between", None)
    is_span = window is not None and window.start.offset_s != window.end.offset_s
    return is_span and bool(matches) and all(match.start is None and match.end is None for match in matches)


def _cite(clause: Clause, matches: Sequence[FactMatch], context: RuleContext) -> tuple[Evidence, ...]:
    """Return the lines of a reason: the match nearest to the event first, and of each match its own node's lines first."""
    event = next(iter(context.bound.values()), None)
    if event is not None and not isinstance(clause, AllClause):  # The parts of `all` keep the order of the sentence.
        matches = sorted(matches, key=lambda match: _distance_us(match, event))
    return first_evidence([_with_own_lines_first(match) for match in matches[:CITED]])


def _distance_us(match: FactMatch, event: FactMatch) -> float:
    """Return how far a match is from the start of the event, or 0 if it was in progress at that time."""
    if match.start is None or event.start is None:
        return math.inf
    last_us = match.end.us if match.end else math.inf
    return max(match.start.us - event.start.us, event.start.us - last_us, 0)


def _with_own_lines_first(match: FactMatch) -> FactMatch:
    return replace(match, evidence=tuple(sorted(match.evidence, key=lambda line: line.node != match.node)))
