"""Words the cause of an incident: the reason that its headline gives, and the change or shared part behind that."""

from collections.abc import Iterator

from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.causes.common_parts import CommonPart
from pveforensics.incidents.causes.root_cause import cause_name
from pveforensics.incidents.failures import (
    is_orderly_shutdown,
    is_risk,
    lines_of,
)
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import (
    CauseBasis,
    ExplanationKind,
    ExplanationSentence,
    IncidentCause,
    SentenceBasis,
)
from pveforensics.model.action_wording import describe_deed
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.hedges import basis_at, hedge
from pveforensics.summary.citations import lines_of_subjects
from pveforensics.summary.clauses import as_sentence, describe
from pveforensics.summary.recent_changes import name_cause_briefly, name_revealed_cause
from pveforensics.summary.times import opening_time
from pveforensics.summary.triggers import (
    action_as_reason,
    describe_trigger,
    origin_of_service_failure,
    suspected_action,
    told_trigger,
)

_COMMON_PARTS = {
    CommonPart.POWER: "The nodes stopped at the same time, which points to something that they share, such as power.",
    CommonPart.NETWORK: (
        "The nodes lost their connections at the same time, which points to something that they share, such as a switch."
    ),
    CommonPart.SWITCH_PORT: (
        "The node logged no loss of its link, and no other node logged the loss of its storage server. "
        "That points to its switch port or VLAN, unless its own address or firewall was changed."
    ),
    CommonPart.STORAGE_SERVER: (
        "The nodes lost the storage at the same time and stayed in the cluster, which points to its server{at_address}, or "
        "to the network path to it."
    ),
}


def summarize_cause(logs: LogContext, incident: AssessedIncident) -> IncidentCause:
    """Return the cause as the JSON report stores it for every incident. A risk has none."""
    cause = incident.cause
    if is_risk(incident.view.head):
        return IncidentCause(finding=cause.finding.id)
    brief = _name_reason(logs, incident) or name_cause_briefly(incident)
    origin = _name_origin(logs, incident)
    return IncidentCause(
        text=f"{brief} {origin}".strip(),
        brief=brief,
        basis=cause.basis,
        confidence=cause.confidence,
        finding=cause.finding.id,
        origin="" if told_trigger(incident) else origin or name_cause_briefly(incident),
        change=_name_change(logs, incident),
    )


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
        server = incident.details.server
        lines = (*lines_of_subjects(logs, incident.view.group, ()), *(server.evidence if server else ()))
        yield ExplanationSentence(ExplanationKind.CAUSE, _name_origin(logs, incident), lines, SentenceBasis.LIKELY)


def _name_change(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the change or action that caused the failure, unless it is the reason in the headline."""
    is_in_headline = action_as_reason(incident) or (suspected_action(incident) and not incident.cause.reason)
    if is_in_headline or origin_of_service_failure(incident) or incident.view.failures_under_repair:
        return ""
    if action := told_trigger(incident):
        # Only its command shows what an edit has changed, which job it was, or how a snapshot was destroyed.
        needs_command = action.verb is Verb.CHANGE or action.is_automatic or _has_destroyed_volume(action)
        clause = describe_trigger(action) if needs_command else describe_deed(action)
        return f"{opening_time(action.at)}, {clause}."
    return name_revealed_cause(logs, incident) or ("" if incident.common_part else name_cause_briefly(incident))


def _has_destroyed_volume(action: Action) -> bool:
    return action.is_deletion and action.resource is not None and action.resource.kind is not ResourceKind.FILE


def _name_reason(logs: LogContext, incident: AssessedIncident) -> str:
    """Return the reason in the headline as a sentence, or else the first fault, or the causes that were weighed."""
    cause, reason = incident.cause, incident.cause.reason
    if reason and reason.confidence is None:
        return as_sentence(f"After {reason.clause}")
    if reason:
        # The headline gives the reason of a failed service in a sentence of its own.
        service = reason.finding if reason.finding and reason.finding.class_ == "service_failure" else None
        return _with_confidence((service and service.headline.because) or reason.clause, reason.confidence)
    if cause.basis is CauseBasis.LINKED:
        return _with_confidence(describe(incident.view.with_equals(cause.finding), logs), cause.confidence)
    names = " or ".join(cause_name(weighed.cause) for weighed in claimed_causes(incident.view.head))
    return _with_confidence(names[0].upper() + names[1:], cause.confidence) if names else ""


def _with_confidence(clause: str, confidence: float | None) -> str:
    return as_sentence(clause + hedge(basis_at(confidence or 0), " ({adjective})"))


def _name_origin(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the change that caused the first fault, or on the part to which that fault points."""
    server = incident.details.server
    at_address = f" at {server.address}" if server else ""
    common_part = _COMMON_PARTS[incident.common_part].format(at_address=at_address) if incident.common_part else ""
    return name_revealed_cause(logs, incident) or common_part
