"""The measure for a failure that went unnoticed for long."""

from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Remedy
from pveforensics.model.actions import Delivery
from pveforensics.timebase import duration_words

ALERTS = "alerts"
_MONITOR = "Monitor for this failure, unless an alert already covers it"
_ADD_TARGET = "Set up monitoring and a notification target"


def advise_on_alerts(lead: AssessedIncident | None) -> list[AdvisedStep]:
    """Return the step that sets up alerts, if none was sent and the wait alone made the outage a long one."""
    if lead is None or lead.response is None or lead.long_standing:
        return []
    milestones, notification = lead.response.milestones, lead.response.notification
    has_no_target = notification is not None and notification.delivery is Delivery.NO_TARGET
    # Without an action, only a missing target shows that nobody can have been alerted.
    noticed = milestones.first_action or (milestones.restored if has_no_target else None)
    if milestones.first_sign is None or noticed is None or (milestones.notified and not has_no_target):
        return []
    delay_s = noticed.seconds_since(milestones.first_sign)
    if delay_s < LONG_OUTAGE_S:
        return []
    reason = "The first logged repair attempt came after" if milestones.first_action else "No repair is logged for"
    # The reason is a sentence of its own, which the brief leaves out: the logs do not show all that people did.
    text = f"{_ADD_TARGET if has_no_target else _MONITOR}. {reason} {duration_words(delay_s)}"
    return [AdvisedStep(Remedy(text, "later", goal=ALERTS), "later", (lead.view.head.id,))]
