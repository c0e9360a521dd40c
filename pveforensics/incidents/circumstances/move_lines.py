"""Finds the lines that show that a guest changed nodes."""

from pveforensics.history.guests.moves import MIGRATION_TASKS, MOVING_STATES
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Event, Evidence, GuestOutage
from pveforensics.model.outages import NEARBY_US


def lines_of_recoveries(index: CaseIndex, guest: str, first_us: int, last_us: int) -> list[Evidence]:
    """Return the lines in which HA recovered a guest from a fenced node to another one in a period."""
    recoveries = _list_ha_events(index, "ha_service_recovered", guest, first_us, last_us)
    return [line for recovery in recoveries if recovery.fields.get("to") for line in recovery.evidence[:1]]


def lines_of_migration(index: CaseIndex, stop: GuestOutage) -> list[Evidence]:
    """Return HA's order for the move for which a guest was stopped, which names the target, or else the task."""
    stop_us = stop.down_from.us if stop.down_from else 0
    changes = _list_ha_events(index, "crm_service_state_changed", stop.guest, stop_us - NEARBY_US, stop_us)
    orders = (line for last in changes[-1:] if last.fields.get("to") in MOVING_STATES for line in last.evidence)
    tasks = (line for line in stop.interval.evidence if any(f":{task}:" in line.text for task in MIGRATION_TASKS))
    return [*orders, *tasks][:1]


def _list_ha_events(index: CaseIndex, kind: str, guest: str, first_us: int, last_us: int) -> list[Event]:
    """Return the events about a guest in order of time. Any node can have been the HA master."""
    series = (index.event_series(node, kind).by_ha_resource.get(guest) for node in index.nodes)
    own = (event for of_node in series if of_node is not None for event in of_node.touching(first_us, last_us))
    return sorted(own, key=lambda event: event.at.us if event.at else 0)
