"""Short answers by topic, such as the risk of recurrence. An answer without content is left out."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import confidence_word, is_risk
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import CONFIRMED, Course, Criticality, Finding, KeyFact, Outcome
from pveforensics.model.wording import count_words
from pveforensics.summary.clauses import as_sentence, describe, title_of, write_clause
from pveforensics.summary.gaps import describe_deciding_evidence, describe_gaps

_LONGEST_EXCERPT = 10
_MOST_BENIGN = 2


def describe_recurrence(risks: Sequence[Finding], repeats: str) -> KeyFact | None:
    """Return why the failure is likely to happen again, or None if nothing indicates that."""
    reasons = [f"This kind of failure happened {repeats} in these logs."] if repeats else []
    risks = [risk for risk in risks if not risk.accepted]
    reasons += [f"{as_sentence(title_of(risk))} {risk.headline.consequence}".strip() for risk in risks[:1]]
    if not reasons:
        return None
    return KeyFact("recurrence", "High.", " ".join(reasons), tuple(risk.id for risk in risks[:1]))


def describe_configuration_risk(index: CaseIndex, view: IncidentView | None = None) -> KeyFact | None:
    """Return the worst configuration risk. Next to the incident `view`, only one that bears on it counts."""
    in_incident = {finding.id for finding in view.findings} if view else set()
    findings = (
        finding for finding in index.case.counted_findings if finding.id not in in_incident and not finding.earlier
    )
    risks = [finding for finding in findings if is_risk(finding) and _is_notable_risk(finding, view)]
    worst = max(risks, key=lambda each: each.criticality.rank, default=None)
    if worst is None:
        return None
    others = f" The report lists {count_words(len(risks) - 1, 'more risk')}." if len(risks) > 1 else ""
    return KeyFact("risk", as_sentence(title_of(worst)), f"{worst.headline.consequence}{others}".strip(), (worst.id,))


def _is_notable_risk(risk: Finding, view: IncidentView | None) -> bool:
    """Return whether a risk belongs on the first screen. One that has had an effect, such as a lost alert, does."""
    has_had_effect = risk.course is Course.EVENT and risk.start is not None and not risk.reading
    if view is None or has_had_effect:
        return risk.criticality.rank >= Criticality.MEDIUM.rank
    head = view.head
    is_about_same_guest = head.headline.about == "guests" and not set(head.guests).isdisjoint(risk.guests)
    is_related = is_about_same_guest or risk.class_ == head.class_
    least = Criticality.HIGH if is_related else Criticality.CATASTROPHIC
    return risk.criticality.rank >= least.rank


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
    present = write_clause(view.group, "present", index) if is_state else ""
    statement = as_sentence(present or describe(view.group, index))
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
