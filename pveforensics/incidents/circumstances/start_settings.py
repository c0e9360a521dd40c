"""Finds out which guests of an incident HA was no longer going to start."""

from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Event
from pveforensics.setup.dated import Setup


def find_removals_from_ha(setup: Setup, incident: AssessedIncident) -> dict[str, Event]:
    """Return the line of the removal for each guest that HA no longer managed when its node failed."""
    with_node = (down for down in incident.guests if down.state == "node" and not down.planned)
    removals = {down.guest: setup.removal_from_ha(down.guest, down.down_from) for down in with_node}
    return {guest: removal for guest, removal in removals.items() if removal}
