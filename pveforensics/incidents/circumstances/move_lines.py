"""Finds the lines that show that a guest changed nodes."""

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Event, Evidence


def lines_of_recoveries(index: CaseIndex, guest: str, first_us: int, last_us: int) -> list[Evidence]:
    """Return the lines in which HA recovered a guest from a fenced node to another one in a period."""
    recoveries = list_ha_events(index, "ha_service_recovered", guest, first_us, last_us)
    return [line for recovery in recoveries if recovery.fields.get("to") for line in recovery.evidence[:1]]


def list_ha_events(index: CaseIndex, kind: str, guest: str, first_us: int, last_us: int) -> list[Event]:
    """Return the events about a guest in order of time. Any node can have been the HA master."""
    series = (index.event_series(node, kind).by_ha_resource.get(guest) for node in index.nodes)
    own = (event for of_node in series if of_node is not None for event in of_node.touching(first_us, last_us))
    return sorted(own, key=lambda event: event.at.us if event.at else 0)
