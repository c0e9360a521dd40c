"""Finds out what was going to start the guests of an incident: HA, the boot of their node, or nothing."""

from collections.abc import Collection

from msgspec import Struct

from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Event, ImpactRow
from pveforensics.setup.dated import Setup


class StartSettings(Struct, frozen=True):
    """What starts the guests of an incident."""

    managed: Collection[str] = ()
    """The collected HA resources, for the guests that are still down. Without any, HA is not worth mentioning."""
    manual: Collection[str] = ()
    """The guests that neither HA nor the boot of their node was going to start."""


def find_start_settings(setup: Setup, incident: AssessedIncident, managed: Collection[str]) -> StartSettings:
    """Return what starts the guests of an incident, as far as the bundle has their configuration."""
    return StartSettings(managed, {row.guest for row in incident.impact if _needed_manual_start(setup, row)})


def _needed_manual_start(setup: Setup, row: ImpactRow) -> bool:
    """Return whether neither HA nor the boot of its node was going to start a guest when it went down."""
    guest = setup.guest(row.guest, row.start).value
    if not setup.has_all_guests or guest is None or not guest.options:
        return False
    is_managed = setup.ha_resource(row.guest, row.start).value is not None
    return not is_managed and setup.option(row.guest, "onboot", row.start).value in ("", "0")


def find_removals_from_ha(setup: Setup, incident: AssessedIncident) -> dict[str, Event]:
    """Return the line of the removal for each guest that HA no longer managed when its node failed."""
    with_node = (down for down in incident.guests if down.state == "node" and not down.planned)
    removals = {down.guest: setup.removal_from_ha(down.guest, down.down_from) for down in with_node}
    return {guest: removal for guest, removal in removals.items() if removal}
