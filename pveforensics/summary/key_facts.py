"""Short answers by topic, such as the root cause. An answer without content is left out."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.certainty import claimed_causes, doubt_about
from pveforensics.incidents.failures import confidence_word, failure_time, is_risk
from pveforensics.incidents.fences import describe_earlier_fault, describe_mechanism
from pveforensics.incidents.incident_view import IncidentView, is_same_failure
from pveforensics.incidents.root_cause import Explanation, cause_name, certainty_of_root, limit_of_link
from pveforensics.model import CONFIRMED, LIKELY, NODE_ENDING_CLASSES, Criticality, Finding, KeyFact, Outcome
from pveforensics.summary.clauses import as_sentence, describe, title_of, write_clause
from pveforensics.summary.gaps import describe_deciding_evidence, describe_gaps
from pveforensics.summary.headline import quote_error
from pveforensics.wording import count_words, repeats_error

UNDETERMINED_REASON = "The underlying reason was not determined."

_LONGEST_EXCERPT = 10
_MOST_BENIGN = 2
_QUOTED_WORDS = 30
_AS_CAUSE = {"likely": "the likely cause", "possible": "a possible cause"}


def describe_root_cause(
    index: CaseIndex, view: IncidentView, root: Finding, explanation: Explanation | None
) -> KeyFact:
    """Return the first failure in the chain, what is known about its reason, and how it led to a fence."""
    fact = _first_failure(index, view, root, explanation)
    details = (fact.detail, describe_earlier_fault(index, view.head), describe_mechanism(index, view.group))
    return replace(fact, detail=" ".join(filter(None, details)))


def _first_failure(index: CaseIndex, view: IncidentView, root: Finding, explanation: Explanation | None) -> KeyFact:
    """Return the root cause as a key fact. A logged event is stated as a fact, and only its role is hedged.

    The answer is the explanation if that names every fault, the reason for the main failure if no finding led to it,
    and otherwise the root finding with its time.
    """
    if explanation is not None and explanation.is_complete:
        answer = _qualify(explanation.clause, view.head.confidence)
        return KeyFact("root_cause", answer, "", (root.id,), root.proof[:1])
    if root.id == view.head.id:
        return _reason_of_single_failure(root, explanation)
    group = [each for each in view.findings if is_same_failure(root, each)]
    at = min(filter(None, map(failure_time, group)), default=None)
    statement = title_of(root)
    if at is not None and index.is_from_logs(root):
        statement = f"{describe(group, index.count_nodes())} at {at.utc_words()}"
    certainty = certainty_of_root(view.head, root, explanation)
    role = "" if certainty >= CONFIRMED else f"This is {_AS_CAUSE[confidence_word(certainty)]} of the failure."
    detail = f"{role} {_underlying_cause(root)}".strip()
    return KeyFact("root_cause", as_sentence(doubt_about(root) + statement), detail, (root.id,), root.proof[:1])


def _certainty_of_reason(head: Finding, explanation: Explanation) -> float:
    """Return the confidence of the headline's reason. One that a line states is in doubt only if its finding is."""
    confidence = explanation.confidence or limit_of_link(head, explanation.finding or head)
    return confidence if head.confidence >= LIKELY else min(confidence, head.confidence)


def _qualify(statement: str, confidence: float) -> str:
    """Return the statement as a sentence that begins with `Likely:` or `Possible:` unless it is confirmed."""
    if confidence >= CONFIRMED:
        return as_sentence(statement)
    return f"{confidence_word(confidence).capitalize()}: {statement}."


def _reason_of_single_failure(head: Finding, explanation: Explanation | None) -> KeyFact:
    """Return the root cause for a failure that no other finding led to.

    The answer is its explanation, or else its claimed causes, or else its title. The detail quotes the log, unless the
    quote would only repeat that title.
    """
    quote = head.headline.detail and f"The log states: {quote_error(head.headline.detail, _QUOTED_WORDS)}."
    if explanation is not None:
        answer = _qualify(explanation.clause, _certainty_of_reason(head, explanation))
        return KeyFact("root_cause", answer, quote or head.headline.lead, ((explanation.finding or head).id,))
    if causes := claimed_causes(head):
        names = " or ".join(cause_name(each.cause) for each in causes)
        word = confidence_word(causes[0].confidence).capitalize()
        return KeyFact("root_cause", f"{word}: {names}.", quote or head.headline.lead, (head.id,))
    title = title_of(head)
    is_new = quote and not repeats_error(title, head.headline.detail)
    detail = quote if is_new else _underlying_cause(head)
    statement = as_sentence(doubt_about(head) + title)
    # The loss of a node is never its own cause, whereas a failing disk can be.
    if head.class_ in NODE_ENDING_CLASSES and detail.endswith(UNDETERMINED_REASON):
        return KeyFact("root_cause", "Unknown.", f"{statement} {detail}", (head.id,))
    return KeyFact("root_cause", statement, detail, (head.id,))


def _underlying_cause(root: Finding) -> str:
    """Return a sentence on why the root finding itself happened, or that this was not determined.

    Planned work and configuration risks need no reason, so the result is empty if they state none.
    """
    if root.headline.because:
        return f"This happened because {root.headline.because}. {root.headline.lead}".rstrip()
    if causes := claimed_causes(root):
        names = " or ".join(cause_name(each.cause) for each in causes)
        return f"{confidence_word(causes[0].confidence).capitalize()} reason: {names}. {root.headline.lead}".rstrip()
    if root.headline.known:
        return f"{root.headline.lead} {as_sentence(root.headline.known)}".lstrip()
    if root.class_ == "planned_shutdown" or is_risk(root):
        return ""
    return f"{root.headline.lead} {UNDETERMINED_REASON}".lstrip()


def describe_recurrence(risks: Sequence[Finding], repeats: int) -> KeyFact | None:
    """Return why the failure is likely to happen again, or None if nothing indicates that."""
    reasons = [f"This kind of failure happened {repeats} times in these logs."] if repeats > 1 else []
    risks = [risk for risk in risks if not risk.accepted]
    reasons += [f"{as_sentence(title_of(risk))} {risk.headline.consequence}".strip() for risk in risks[:1]]
    if not reasons:
        return None
    return KeyFact("recurrence", "High.", " ".join(reasons), tuple(risk.id for risk in risks[:1]))


def describe_configuration_risk(index: CaseIndex, view: IncidentView | None = None) -> KeyFact | None:
    """Return the worst configuration risk. Next to the incident `view`, only a serious one outside of it counts."""
    least = Criticality.MEDIUM if view is None else Criticality.HIGH
    in_incident = {finding.id for finding in view.findings} if view else set()
    findings = (finding for finding in index.case.counted_findings if finding.id not in in_incident)
    risks = [finding for finding in findings if is_risk(finding) and finding.criticality.rank >= least.rank]
    worst = max(risks, key=lambda each: each.criticality.rank, default=None)
    if worst is None:
        return None
    others = f" The report lists {count_words(len(risks) - 1, 'more risk')}." if len(risks) > 1 else ""
    return KeyFact("risk", as_sentence(title_of(worst)), f"{worst.headline.consequence}{others}".strip(), (worst.id,))


def _explain_benign_excerpt(index: CaseIndex) -> str:
    """Return why the messages of a short excerpt are harmless, since they are the reason why it was sent."""
    if sum(source.lines for source in index.case.sources) > _LONGEST_EXCERPT:
        return ""
    return " ".join(f"{as_sentence(message.text)} {message.why}" for message in index.case.benign[:_MOST_BENIGN])


def describe_confidence(index: CaseIndex, view: IncidentView | None) -> KeyFact:
    """Return how certain the main finding is. The root cause carries its own qualifier."""
    if view is None:
        return KeyFact("confidence", "This result covers only the files provided.", _explain_benign_excerpt(index))
    head = view.head
    # If a line states the failure, the confidence of its rule is only about what that line means.
    answer = f"{confidence_word(CONFIRMED if head.headline.logged else head.confidence).capitalize()}:"
    is_state = not index.is_from_logs(head) and head.end is None
    present = write_clause(view.group, "present", index.count_nodes()) if is_state else ""
    statement = as_sentence(present or describe(view.group, index.count_nodes()))
    return KeyFact("confidence", answer, statement, (head.id,))


def describe_missing_evidence(index: CaseIndex, view: IncidentView | None, root: Finding | None) -> KeyFact | None:
    """Return what the bundle lacks: the logs of nodes, damaged files, and what would settle the cause."""
    gaps = describe_gaps(index)
    if view is not None and root is not None:
        gaps += describe_deciding_evidence(view.head, root)
    not_run = {check.rule for check in index.case.checks if check.outcome is Outcome.COULD_NOT_CHECK}
    # Skipped checks limit an all-clear. Next to an incident or a reboot, their number tells the reader nothing.
    has_planned_work = any(finding.class_ == "planned_shutdown" for finding in index.case.findings)
    if not_run and view is None and not has_planned_work and len(gaps) < 2:
        gaps.append(f"{count_words(len(not_run), 'check')} lacked the data for some or all nodes.")
    return KeyFact("missing_evidence", gaps[0], " ".join(gaps[1:])) if gaps else None
