"""The measure for a failure that no notification could report."""

from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Remedy
from pveforensics.model.actions import Delivery

_ADD_TARGET = Remedy(
    "Set up a notification target under Datacenter > Notifications. None was usable, so no alert could be sent.",
    "later",
)


def advise_on_alerts(lead: AssessedIncident | None) -> list[AdvisedStep]:
    """Return the step that adds a notification target, if there was none during the leading incident."""
    notification = lead.response.notification if lead and lead.response else None
    if lead is None or notification is None or notification.delivery is not Delivery.NO_TARGET:
        return []
    return [AdvisedStep(_ADD_TARGET, "later", (lead.view.head.id,))]
