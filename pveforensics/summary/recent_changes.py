"""Words the change that caused an incident."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Change, Evidence
from pveforensics.model.action_wording import describe_setting
from pveforensics.model.changes import HOST_KEYS, ChangeRole
from pveforensics.model.edit_phrases import phrase_of
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.wording import list_nodes
from pveforensics.summary.clauses import as_sentence
from pveforensics.summary.triggers import describe_trigger, told_trigger
from pveforensics.timebase import MINUTE


def _is_only_likely(incident: AssessedIncident) -> bool:
    """Return whether no value of the first change is known to be wrong, so that it is only the likely cause."""
    first = incident.changes[0]
    is_uncertain_trigger = incident.trigger is not None and not incident.trigger.is_certain
    return first.is_suspected_upgrade or (is_uncertain_trigger and not first.change.key)


def name_revealed_cause(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the change that caused the failure, or an empty string."""
    cause = next((candidate for candidate in incident.changes if candidate.role is ChangeRole.CAUSE), None)
    if cause is None:
        return ""
    # The reason in a headline covers a wrong setting, but neither an upgrade nor a new key.
    is_news = cause.is_suspected_upgrade or cause.change.subject == HOST_KEYS
    has_story = is_news or incident.correction or incident.trigger or cause.change.actor
    return _name_trigger(logs, incident) if has_story else ""


def _name_trigger(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the newest change that touches the first fault, if that is its cause."""
    of_root = (candidate for candidate in incident.changes if candidate.failure.id == incident.cause.finding.id)
    touching = [candidate for candidate in of_root if candidate.role is not ChangeRole.KEEPS_DOWN]
    likely = hedge(likely_if(_is_only_likely(incident)))
    if touching and (action := told_trigger(incident)):
        return f"This was {likely}triggered at {action.at.utc_words()}, when {describe_trigger(action)}."
    if not touching or touching[0].role is not ChangeRole.CAUSE:
        return ""
    cause = touching[0].change
    # The same change by the same actor on several nodes is one change.
    equal = [each for each in touching if (each.change.what, each.change.actor) == (cause.what, cause.actor)]
    clause = _describe_edit(cause) or f"{cause.what}{_name_author(cause)}"
    where = "" if cause.guest else _name_nodes(logs, equal)
    return f"The failure was {likely}triggered{_name_time(equal)}, when {clause}{where}."


def _describe_edit(cause: Change) -> str:
    """Return the clause in which an administrator would put the edit behind a failure, or an empty string."""
    phrase = phrase_of(cause)
    return describe_setting(cause, phrase) if phrase else ""


def name_cause_briefly(incident: AssessedIncident) -> str:
    """Return the change that caused the first fault as a short sentence."""
    for candidate in incident.changes:
        if candidate.failure.id == incident.cause.finding.id and candidate.role is ChangeRole.CAUSE:
            remark = hedge(likely_if(_is_only_likely(incident)), " ({adjective})")
            edit = _describe_edit(replace(candidate.change, actor=None))
            return as_sentence((edit or candidate.change.what) + remark)
    return ""


def lines_of_change(incident: AssessedIncident) -> tuple[Evidence, ...]:
    """Return the lines of the action or change that the sentences above call the cause."""
    if action := told_trigger(incident):
        return action.evidence
    causes = [candidate for candidate in incident.changes if candidate.role is ChangeRole.CAUSE]
    causes.sort(key=lambda candidate: candidate.failure.id != incident.cause.finding.id)
    return causes[0].change.evidence if causes else ()


def _name_author(change: Change) -> str:
    # The text of a command begins with its user.
    is_command = change.kind == "config" and change.is_about("command", "service")
    return f" by {change.actor}" if change.actor and not is_command else ""


def _name_nodes(logs: LogContext, equal: Sequence[CandidateChange]) -> str:
    # The HA master logs the mode of every node, so its own name would only mislead.
    names = {each.change.node for each in equal if each.change.subject != "ha:mode"} - {"", UNKNOWN_NODE}
    return f" on {list_nodes(names, logs.count_nodes(equal[0].at))}" if names else ""


def _name_time(equal: Sequence[CandidateChange]) -> str:
    at, change = equal[0].at, equal[0].change
    if change.is_time_exact:
        when = ", most recently at" if at.seconds_since(equal[-1].at) > 1 else " at"
    elif change.after and at.us - change.after.us > MINUTE:
        when = f" between {change.after.utc_words()} and"
    else:
        when = " no later than"
    return f"{when} {at.utc_words()}"
