"""Finds the details of the state at the end of the logs that the status line reports."""

from collections.abc import Collection
from typing import NamedTuple

from pveforensics.history.guests.records import GuestRecord
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest, is_left_shut_down
from pveforensics.model import (
    GuestState,
)


class GuestLeftBehind(NamedTuple):
    """A guest of a node that has left the cluster, and whether that node shut it down first."""

    guest: str
    node: str
    was_shut_down: bool


def find_guests_left_behind(index: CaseIndex, absent: Collection[str]) -> list[GuestLeftBehind]:
    """Return the guests of absent nodes that are not known to be running."""
    hosted = (record for record in index.guests.values() if record.configured_on in absent and not record.is_template)
    unseen = (record for record in hosted if find_state_of_guest(index, record.guest).state is not GuestState.RUNNING)
    return [
        GuestLeftBehind(record.guest, record.configured_on, _was_shut_down_by_node(index, record)) for record in unseen
    ]


def _was_shut_down_by_node(index: CaseIndex, record: GuestRecord) -> bool:
    last_entries = index.intervals(f"node:{record.configured_on}", "last_word")
    is_listed = any(record.guest in entry.fields.get("stopped_guests", "").split() for entry in last_entries)
    return is_listed or is_left_shut_down(index, record.configured_on)


def is_in_emergency_mode(index: CaseIndex, node: str) -> bool:
    """Return whether the last boot of a node has not left the emergency mode."""
    return any(period.end is None for period in index.intervals(f"node:{node}", "emergency"))


def is_likely_down(index: CaseIndex, guest: str) -> bool:
    """Return whether a guest of unknown state should have started, and likely has not."""
    unstarted = index.record_of(guest).unstarted
    is_undecided = find_state_of_guest(index, guest).state is GuestState.UNKNOWN
    return is_undecided and unstarted is not None and unstarted.fields["down"] == "likely"


def find_all_guests(index: CaseIndex) -> set[str]:
    """Return the guests of the whole cluster, or none if the bundle may have those of only some nodes."""
    existing = [record for record in index.guests.values() if record.configured_on or record.listings]
    hosts = {record.configured_on for record in existing} - {""}
    if len(hosts) != index.size.nodes:
        return set()
    return {record.guest for record in existing if not record.is_template}
