"""Words the cause of an incident, in a long and a short form."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.incidents.causes.certainty import claimed_causes, doubt_about
from pveforensics.incidents.causes.common_parts import CommonPart
from pveforensics.incidents.causes.fences import describe_earlier_fault, describe_mechanism
from pveforensics.incidents.causes.root_cause import cause_name
from pveforensics.incidents.failures import (
    REQUIREMENT_RULE,
    confidence_word,
    failure_time,
    is_orderly_shutdown,
    is_risk,
    lines_of,
)
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import (
    CONFIRMED,
    LIKELY,
    CauseBasis,
    ExplanationKind,
    ExplanationSentence,
    Finding,
    IncidentCause,
    SentenceBasis,
)
from pveforensics.model.action_wording import describe_deed
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.hedges import basis_at, hedge
from pveforensics.model.wording import repeats_error, without_parentheses
from pveforensics.summary.clauses import as_sentence, describe, title_of
from pveforensics.summary.quotes import quote_error
from pveforensics.summary.recent_changes import name_candidate_cause, name_cause_briefly, name_revealed_cause
from pveforensics.summary.times import opening_time
from pveforensics.summary.triggers import (
    action_as_reason,
    describe_trigger,
    suspected_action,
    told_trigger,
)

_UNDETERMINED_REASON = "The underlying reason was not determined."
_COMMON_PARTS = {
    CommonPart.POWER: "The nodes stopped at the same time, which points to something that they share, such as power.",
    CommonPart.NETWORK: (
        "The nodes lost their connections at the same time, which points to something that they share, such as a switch."
    ),
    CommonPart.STORAGE_SERVER: (
        "The nodes lost the storage at the same time and stayed in the cluster, which points to its server{at_address}, or "
        "to that server's connection."
    ),
}


class CauseWords(NamedTuple):
    """A cause as an answer with further sentences (`detail`), and in a few words, which an unknown cause lacks."""

    answer: str
    detail: str = ""
    brief: str = ""


def summarize_cause(logs: LogContext, incident: AssessedIncident) -> IncidentCause:
    """Return the cause as the JSON report stores it for every incident. A risk has none."""
    cause = incident.cause
    if is_risk(incident.view.head):
        return IncidentCause(finding=cause.finding.id)
    wording = word_cause(logs, incident)
    text = f"{wording.answer} {wording.detail}".strip()
    origin = "" if told_trigger(incident) else _name_origin(logs, incident) or name_cause_briefly(incident)
    change = name_change(logs, incident)
    return IncidentCause(text, wording.brief, cause.basis, cause.confidence, cause.finding.id, origin, change)


def tell_cause(logs: LogContext, incident: AssessedIncident) -> Iterator[ExplanationSentence]:
    """Yield where the fault began, unless the top of the story has that."""
    if is_risk(incident.view.head) or is_orderly_shutdown(incident.view.head) or told_trigger(incident):
        return
    lines = tuple(lines_of([incident.cause.finding]))
    change = name_revealed_cause(logs, incident)
    # The top of the story has the change, unless it begins with a failure that people were repairing.
    if change and incident.view.failures_under_repair:
        yield ExplanationSentence(ExplanationKind.CAUSE, change, lines)
    elif incident.common_part and not change:
        yield ExplanationSentence(ExplanationKind.CAUSE, _name_origin(logs, incident), lines, SentenceBasis.LIKELY)


def name_change(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the change or action that caused the failure, unless it is the reason in the headline."""
    is_in_headline = action_as_reason(incident) or (suspected_action(incident) and not incident.cause.reason)
    if is_in_headline or incident.view.failures_under_repair:
        return ""
    if action := told_trigger(incident):
        # Only its command shows what an edit has changed, which job it was, or how a snapshot was destroyed.
        needs_command = action.verb is Verb.CHANGE or action.is_automatic or _has_destroyed_volume(action)
        deed = describe_trigger(action) if needs_command else describe_deed(action)
        return f"{opening_time(action.at)}, {deed}."
    return name_revealed_cause(logs, incident) or ("" if incident.common_part else name_cause_briefly(incident))


def _has_destroyed_volume(action: Action) -> bool:
    return action.is_deletion and action.resource is not None and action.resource.kind is not ResourceKind.FILE


def word_cause(logs: LogContext, incident: AssessedIncident) -> CauseWords:
    """Return the first failure in the chain, what is known about its reason, and how it led to a fence."""
    wording = _word_findings(logs, incident)
    if name_revealed_cause(logs, incident):
        wording = wording._replace(detail=" ".join(wording.detail.replace(_UNDETERMINED_REASON, "").split()))
    missing_vote = describe_earlier_fault(incident.fence.lost_votes)
    mechanism = describe_mechanism(incident.fence.last_minutes, logs.nodes)
    candidate = "" if incident.cause.finding.headline.because else name_candidate_cause(logs, incident)
    origin = _name_origin(logs, incident) or candidate
    detail = " ".join(filter(None, (wording.detail, origin, missing_vote, mechanism)))
    return CauseWords(wording.answer, detail, wording.brief or name_cause_briefly(incident))


def _word_findings(logs: LogContext, incident: AssessedIncident) -> CauseWords:
    """Word what the findings show of the cause, without what people did."""
    if _is_earlier_fault(incident):
        return _earlier_fault(logs, incident)
    if incident.cause.basis is CauseBasis.UNKNOWN:
        return _unexplained_failure(logs, incident.view)
    return _own_reason(incident)


def _is_earlier_fault(incident: AssessedIncident) -> bool:
    """Return whether another failure led to the main one. An unmet requirement is rather its reason."""
    reason = incident.cause.reason
    is_requirement = reason is not None and reason.finding is not None and reason.finding.rule == REQUIREMENT_RULE
    return incident.cause.basis is CauseBasis.LINKED and not is_requirement


def _name_origin(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the change that caused the first fault, or on the part to which that fault points."""
    server = incident.details.server
    at_address = f" at {server.address}" if server else ""
    common_part = _COMMON_PARTS[incident.common_part].format(at_address=at_address) if incident.common_part else ""
    return name_revealed_cause(logs, incident) or common_part


def _earlier_fault(logs: LogContext, incident: AssessedIncident) -> CauseWords:
    """Word the finding that led to the main failure. A logged event is stated as a fact, and only its role is hedged."""
    root = incident.cause.finding
    certainty = incident.cause.confidence or 0
    group = incident.view.with_equals(root)
    clause = describe(group, logs)
    at = min(filter(None, map(failure_time, group)), default=None)
    statement = f"{clause} at {at.utc_words()}" if at and logs.is_from_logs(root) else title_of(root)
    article = "the" if certainty >= LIKELY else "a"
    role = hedge(basis_at(certainty), f"This is {article} {{adjective}} cause of the failure.")
    detail = f"{role} {_underlying_cause(root)}".strip()
    # The headline gives the reason that the main failure states, so the cause has to name it too.
    if incident.view.head.headline.because not in ("", root.headline.because):
        detail = f"{detail} The immediate reason was that {incident.view.head.headline.because}.".strip()
    brief = _with_confidence(_name_earlier_fault(logs, incident), certainty)
    return CauseWords(as_sentence(doubt_about(root) + statement), detail, brief)


def _name_earlier_fault(logs: LogContext, incident: AssessedIncident) -> str:
    """Return the finding that led to the main failure, or the reason that it states, as a clause."""
    root = incident.cause.finding
    clause = describe(incident.view.with_equals(root), logs)
    # A hedge is in parentheses too, and two such remarks in a row are hard to read.
    has_two_remarks = (incident.cause.confidence or 0) < CONFIRMED and root.class_ == "unclean_boot"
    return _brief_reason(root, incident.view.head) or (without_parentheses(clause) if has_two_remarks else clause)


def _brief_reason(root: Finding, head: Finding) -> str:
    """Return the stated reason of an incident. What ended one daemon does not explain why a redundant storage failed."""
    is_one_daemon = (root.class_, head.class_) == ("service_failure", "storage_failure")
    if is_one_daemon and root.headline.because and head.headline.because:
        return head.headline.because
    if root.class_ == "planned_shutdown":
        return head.headline.because or root.headline.because  # Planned work is only the occasion of a failure.
    return root.headline.because


def _own_reason(incident: AssessedIncident) -> CauseWords:
    """Word the reason that the main failure states, or the causes that were weighed for it."""
    head = incident.view.head
    certainty = incident.cause.confidence or 0
    detail = _quote(head) or head.headline.lead
    if reason := incident.cause.reason:
        detail = "" if reason.is_complete else detail
        return CauseWords(_qualify(reason.clause, certainty), detail, _with_confidence(reason.clause, certainty))
    names = " or ".join(cause_name(cause.cause) for cause in claimed_causes(head))
    answer = f"{confidence_word(certainty).capitalize()}: {names}."
    return CauseWords(answer, detail, _with_confidence(names[0].upper() + names[1:], certainty))


def _unexplained_failure(logs: LogContext, view: IncidentView) -> CauseWords:
    """Word a failure that nothing explains, with the log's own words unless they would only repeat its title."""
    head = view.head
    title = describe(view.group, logs) if len(view.group) > 1 else title_of(head)
    statement = as_sentence(doubt_about(head) + title)
    if head.headline.detail and not repeats_error(title, head.headline.detail):
        return CauseWords(statement, _quote(head))
    # The loss of a node is never its own cause, whereas a failing disk can be.
    if head.is_node_end and not head.headline.known:
        return CauseWords("Unknown.", f"{statement} {_underlying_cause(head)}")
    return CauseWords(statement, _underlying_cause(head))


def _quote(finding: Finding) -> str:
    detail = finding.headline.detail
    return f"The log states: {quote_error(detail)}." if detail else ""


def _qualify(statement: str, confidence: float) -> str:
    """Return the statement as a sentence that begins with `Likely:` or `Possible:` unless it is confirmed."""
    opening = hedge(basis_at(confidence), "{Adjective}: ")
    return f"{opening}{statement}." if opening else as_sentence(statement)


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
    return f"{root.headline.lead} {_UNDETERMINED_REASON}".lstrip()


def _with_confidence(clause: str, confidence: float) -> str:
    """Return a cause as a sentence, followed by its confidence unless it is confirmed."""
    return as_sentence(clause + hedge(basis_at(confidence), " ({adjective})"))
