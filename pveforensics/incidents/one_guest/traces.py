"""Finds the node of a guest, also if no incident has that guest."""

from pveforensics.common.grouping import only_name
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.history.guests.mentions import number_of, numbers_in_event
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import GuestAtEnd


def find_node_of_guest(index: CaseIndex, state: GuestAtEnd) -> str:
    """Return the node on which a guest was last seen or is configured, or an empty string."""
    guest = state.guest
    last_seen = state.node or index.record_of(guest).last_node
    node = last_seen or _source_of_failed_migration(index, guest) or _only_node_that_names_guest(index, guest)
    return "" if node == UNKNOWN_NODE else node


def _source_of_failed_migration(index: CaseIndex, guest: str) -> str:
    """Return the node that the guest failed to leave. The target names the guest too, but never took it over."""
    failed = (each.fields for each in index.case.history.intervals if each.state == "failed")
    sources = {each.get("from_node", "") for each in failed if each.get("guest") == guest} - {""}
    return only_name(sources)


def _only_node_that_names_guest(index: CaseIndex, guest: str) -> str:
    """Return the one node whose messages name the guest. The HA manager names the guests of every node."""
    events = (each for each in index.case.events if each.program != "pve-ha-crm")
    nodes = {each.node for each in events if number_of(guest) in numbers_in_event(each)}
    return nodes.pop() if len(nodes) == 1 and nodes <= index.nodes.keys() else ""
