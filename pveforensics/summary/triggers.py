"""Words the action that set off a failure, for the top of a story."""

from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.action_wording import describe_deed, describe_edit, name_command
from pveforensics.model.actions import Action, ActionTrace
from pveforensics.model.dependencies import ResourceKind

_PARTS_OF_SERVICES = (ResourceKind.FILE, ResourceKind.PACKAGE)


def told_trigger(incident: AssessedIncident) -> Action | None:
    """Return the trigger if the top of the story states it. A setting or a file time has only its row."""
    action = incident.trigger.action if incident.trigger else None
    if action is None:
        return None
    is_edit = action.trace is ActionTrace.FILE_TIME or bool(incident.changes[0].change.key)
    return action if action.command or not is_edit else None


def suspected_action(incident: AssessedIncident) -> str:
    """Return the clause for a trigger to which only the order of events points, such as an edit that the repair undid."""
    trigger = incident.trigger
    if trigger is None or trigger.is_certain or not trigger.action.author:
        return ""
    return describe_deed(trigger.action, is_earlier=True, names_node=False)


def action_as_reason(incident: AssessedIncident) -> str:
    """Return the trigger as the reason of a failure that a stop explains, such as `kofi stopped corosync`."""
    action, trigger, reason = told_trigger(incident), incident.trigger, incident.cause.reason
    if action is None or trigger is None or reason is None or not action.author:
        return ""
    is_planned_stop = reason.finding is not None and reason.finding.class_ == "planned_shutdown"
    is_stop = is_planned_stop or (trigger.is_interruption and trigger.is_certain)
    is_elsewhere = action.node not in incident.view.head.nodes
    return describe_deed(action, names_node=is_elsewhere) if is_stop else ""


def origin_of_service_failure(incident: AssessedIncident) -> str:
    """Return the edit of a file or the change of a package behind a failed service, to follow its reason."""
    action = incident.trigger.action if incident.trigger else None
    if action is None or action.resource is None or action.resource.kind not in _PARTS_OF_SERVICES:
        return ""
    if incident.cause.reason is None or incident.cause.finding.class_ != "service_failure":
        return ""
    if action.change and action.change.is_unfinished:
        return f" after an unfinished upgrade of {action.change.name}"
    return f" after {describe_deed(action, names_node=False) if action.author else describe_edit(action)}"


def describe_trigger(action: Action) -> str:
    """Return a clause with the account, the node and the command."""
    return describe_deed(action) + name_command([action])
