"""Decides which user of a shared address came last and should give way, and which stopped guest would be the next."""

from collections.abc import Iterator, Sequence

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, join_names
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.node_defects import listed_status
from pveforensics.setup.dependencies.unique_addresses import AddressUse, find_conflicts, find_taken_addresses
from pveforensics.setup.parts import is_set
from pveforensics.timebase import FOREVER_US

_MOST_LINES = 8


def track(view: TimelineIndex, configuration: Configuration, _intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `node:<name>` address_conflict for the node of the newest user of each shared address."""
    for uses in find_conflicts(view):
        *owners, newest = sorted(uses, key=lambda use: (bool(use.guest), _first_task_us(view, use), use.guest))
        kind, _, vmid = newest.guest.partition(":")
        fields = {
            "user": newest.guest,
            "needs": f"address:{newest.address}",
            "purpose": "reach",
            "defect": "in_use",
            "actual": join_names([owner.user for owner in owners], 3),
            "address": newest.address,
            "family": newest.family,
            "bridge": newest.segment.bridge,
            "users": join_names([use.user for use in (*owners, newest)], 3),
            "newest": newest.user,
            "owner": "guest" if owners[0].guest else "node",
            "key": newest.key,
            "type": kind,
            "vmid": vmid,
            "disconnected": _disconnected_nic(configuration, newest),
            "nic": newest.key.replace("ipconfig", "net"),
            "basis": "shown" if all(use.is_certain for use in uses) else "suspected",
            "set_inside": "yes" if any(use.is_set_inside for use in uses) else "",
            "sids": " ".join(use.guest for use in uses if use.guest),
        }
        lines = distinct_lines(newest.line, *(owner.line for owner in owners))[:_MOST_LINES]
        yield Interval(f"node:{newest.node}", "address_conflict", None, None, fields, lines)


def track_stopped_copies(
    view: TimelineIndex, configuration: Configuration, _intervals: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` address_taken for each stopped guest that its node would start with an address in use."""
    managed = {resource.sid for resource in configuration.resources or () if resource.state != "ignored"}
    for wanted, owner in find_taken_addresses(view):
        guest = configuration.guests[wanted.guest]
        if is_set(guest.options, "onboot") and guest.sid not in managed and listed_status(view, guest) == "stopped":
            fields = {"guest": guest.sid, "address": wanted.address, "family": wanted.family, "owner": owner.user}
            lines = distinct_lines(wanted.line, owner.line, guest.lines.get("onboot"))
            yield Interval(f"guest:{guest.sid}@{guest.node}", "address_taken", None, None, fields, lines)


def _first_task_us(view: TimelineIndex, use: AddressUse) -> int:
    """Return when a guest first appears in the tasks. One without any task is older than the logs."""
    return next((request.at.us for request in requests_between(view, use.guest, 0, FOREVER_US)), 0)


def _disconnected_nic(configuration: Configuration, use: AddressUse) -> str:
    """Return the value of a guest's NIC option with its link down, which ends the conflict without a shutdown."""
    value = configuration.guests[use.guest].options[use.key.replace("ipconfig", "net")]
    return f"{value.replace(',link_down=0', '')},link_down=1"
