"""Words the action that set off a failure, and those that made it worse, with their accounts and commands."""

from pveforensics.incidents.causes.aggravations import AddedHarm, Aggravation
from pveforensics.incidents.causes.triggers import Trigger
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.action_wording import describe_deed, name_command
from pveforensics.model.actions import Action, ActionTrace
from pveforensics.model.wording import guest_label

_HARMS = {
    AddedHarm.OLD_REPLICA: "The replica of {guest} was outdated because {deed}.",
    AddedHarm.NO_REPLICA: "{deed}, although {guest} had no replica on {node}.",
    AddedHarm.REMOVED_REPLICA: "{deed}. That was the last replication job of {guest}.",
    AddedHarm.REMOVED_OTHER_JOB: "{deed}.",
    AddedHarm.WRONG_NODE: "{deed}. Afterward, HA could place {guest} on {node}, which lacked its disk.",
    AddedHarm.NO_NODE: "{deed}. Afterward, HA had no node on which it could recover {guest}.",
    AddedHarm.SECOND_COPY: "{deed}, while the first instance was still running.",
}


def told_trigger(incident: AssessedIncident) -> Action | None:
    """Return the trigger if the narrative states it. A setting or a file time is listed under the recent changes."""
    action = incident.trigger.action if incident.trigger else None
    if action is None:
        return None
    is_edit = action.trace is ActionTrace.FILE_TIME or bool(incident.changes[0].change.key)
    return action if action.command or not is_edit else None


def trigger_clause(incident: AssessedIncident) -> str:
    """Return a short clause for a headline, such as `dana had removed /etc/hosts`, or nothing without a certain trigger."""
    action = told_trigger(incident)
    if (
        action is None
        or deed_as_reason(incident)
        or not (incident.trigger and incident.trigger.is_certain and action.author)
    ):
        return ""
    return describe_deed(action, is_earlier=True, names_node=False)


def suspected_deed(incident: AssessedIncident) -> str:
    """Return the clause for a trigger to which only the order of events points, such as an edit that the repair undid."""
    trigger = incident.trigger
    if trigger is None or trigger.is_certain or not trigger.action.author:
        return ""
    return describe_deed(trigger.action, is_earlier=True, names_node=False)


def deed_as_reason(incident: AssessedIncident) -> str:
    """Return the trigger as the reason of a failure that a stop explains, such as `kofi stopped corosync`."""
    action, trigger, reason = told_trigger(incident), incident.trigger, incident.cause.reason
    if action is None or trigger is None or reason is None or not action.author:
        return ""
    is_planned_stop = reason.finding is not None and reason.finding.class_ == "planned_shutdown"
    is_stop = is_planned_stop or (trigger.is_interruption and trigger.is_certain)
    is_elsewhere = action.node not in incident.view.head.nodes
    return describe_deed(action, names_node=is_elsewhere) if is_stop else ""


def describe_trigger(action: Action) -> str:
    """Return a clause with the account, the node and the command."""
    return describe_deed(action) + name_command([action])


def describe_reload(trigger: Trigger | None) -> str:
    """Return the sentence on the command that applied an edit of the network, with a space before it."""
    reload = trigger.applied_by if trigger else None
    if reload is None or not reload.command:
        return ""
    return f" The change took effect when {describe_deed(reload, names_node=False)}{name_command([reload])}."


def describe_aggravation(aggravation: Aggravation) -> str:
    """Return the sentences on an action and the harm that it added."""
    action = aggravation.action
    deed = f"{describe_deed(action, is_earlier=True)} at {action.at.utc_words()}{name_command([action])}"
    return _HARMS[aggravation.harm].format(deed=deed, guest=guest_label(aggravation.guest), node=aggravation.node)
