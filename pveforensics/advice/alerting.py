"""The measure for a failure that went unnoticed for long."""

from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Remedy, join_names
from pveforensics.model.actions import Delivery
from pveforensics.model.wording import list_guests, list_nodes, sort_names
from pveforensics.timebase import duration_words

ALERTS = "alerts"
_MONITOR = "Add an alert for failures of {subject}, unless one exists"
_ADD_TARGET = "Set up monitoring of {subject} with a notification target"
_MOST_NAMED = 3


def advise_on_alerts(lead: AssessedIncident | None) -> list[AdvisedStep]:
    """Return the step that sets up alerts, if none was sent and the wait alone made the outage a long one."""
    if lead is None or lead.response is None or not _is_new_logged_failure(lead):
        return []
    milestones, notification = lead.response.milestones, lead.response.notification
    has_no_target = notification is not None and notification.delivery is Delivery.NO_TARGET
    noticed = milestones.first_action
    if milestones.first_sign is None or noticed is None or (milestones.notified and not has_no_target):
        return []
    delay_s = noticed.seconds_since(milestones.first_sign)
    if delay_s < LONG_OUTAGE_S:
        return []
    # The reason is a sentence of its own, which the brief leaves out: the logs do not show all that people did.
    measure = (_ADD_TARGET if has_no_target else _MONITOR).format(subject=_name_subject(lead))
    text = f"{measure}. The first logged repair attempt came after {duration_words(delay_s)}"
    return [AdvisedStep(Remedy(text, "later", goal=ALERTS), "later", (lead.view.head.id,))]


def _name_subject(lead: AssessedIncident) -> str:
    """Return what an alert would have had to watch."""
    head = lead.view.head
    if head.storages:
        noun = "storage" if len(head.storages) == 1 else "storages"
        return f"{noun} {join_names(sort_names(head.storages), _MOST_NAMED)}"
    if 0 < len(head.guests) <= _MOST_NAMED and not head.is_node_end:
        return list_guests(head.guests)
    nodes = {node for failure in lead.view.group for node in failure.nodes}
    node_names = list_nodes(nodes) if nodes else "the nodes"
    units = _find_failed_units(lead)
    return f"{join_names(units, _MOST_NAMED)} on {node_names}" if units else node_names


def _find_failed_units(lead: AssessedIncident) -> list[str]:
    """Return the services that were out, if nothing else was. An alert for their node would not have fired."""
    if any(row.kind not in ("service", "web") for row in lead.rows):
        return []
    units = {row.subject.partition(":")[2].partition("@")[0] for row in lead.rows if row.kind == "service"}
    web = ["the web interface"] if any(row.kind == "web" for row in lead.rows) else []
    return [*sort_names(units), *web]


def _is_new_logged_failure(incident: AssessedIncident) -> bool:
    return incident.has_failed and not (incident.long_standing or incident.rests_on_tickets)
