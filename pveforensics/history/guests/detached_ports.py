"""Finds the running guests whose ports had left their bridge for a while. Proxmox VE attaches a port only at a start."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_changes import name_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.by_node import first_lines, for_every_node, remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.sources.task_types import STOPPING_TASKS
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant, Meaning

_PORT = r"(?:tap|veth|fwpr)(?P<vmid>[0-9]{3,9})[ip][0-9]+"
_GUEST_PORT = LazyPattern(_PORT)
_ATTACHMENT = LazyPattern(rf"ip link set (?=.*\b{_PORT}\b).*\bmaster (?P<bridge>\S+)")
_TEARDOWN_US = 2 * SECOND  # A bridge that is taken down disables all of its ports within this time.
_SHORTEST_US = 10 * SECOND  # A reload attaches the ports again within this time.
_SHUTDOWN_US = 10 * MINUTE


class _PortChange(NamedTuple):
    at: Instant
    event: Event


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return `bridge:<name>@<n>` lost_guest and regained_guest. A port that is still detached shows in `ip address`."""
    losses = list(_logged_losses(view, node))
    return tuple(losses or _manual_attachments(view, node))


def _logged_losses(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the guest ports that were disabled together with the uplink. A lost link disables only the uplink."""
    for torn_down, uplink in view.dated_events(node, "bridge_port_down"):
        span = torn_down.us - _TEARDOWN_US, torn_down.us + _TEARDOWN_US
        changes = (_PortChange(*dated) for dated in view.events_between(node, *span, "bridge_port_state"))
        wanted = uplink.fields["bridge"], "disabled"
        disabled = (
            change for change in changes if (change.event.fields["bridge"], change.event.fields["state"]) == wanted
        )
        for change in {change.event.fields["ifname"]: change for change in disabled}.values():
            yield from _loss_of_port(view, change, uplink)


def _loss_of_port(view: TimelineIndex, disabled: _PortChange, uplink: Event) -> Iterator[Interval]:
    """Yield the time until a port forwarded again in the same boot, unless its guest was being stopped."""
    name = disabled.event.fields["ifname"]
    port = _GUEST_PORT.fullmatch(name)
    returns = _returns_by_port(view, uplink.node).get(name)
    returned = returns.first_from(disabled.at.us) if returns else None
    if port is None or returned is None or returned.at.us - disabled.at.us < _SHORTEST_US:
        return
    guest = name_guest(view, port["vmid"], "pct" if name.startswith("veth") else "")
    last_tasks = requests_between(view, guest, disabled.at.us - _SHUTDOWN_US, disabled.at.us)[-1:]
    has_rebooted = view.starts_of_boots(uplink.node).any_between(disabled.at.us, returned.at.us)
    if has_rebooted or any(task.type in STOPPING_TASKS for task in last_tasks):
        return
    bridge = uplink.fields["bridge"]
    fields = {"bridge": bridge, "guest": guest, "closed_by": ClosedBy.UP}
    lines = first_lines((disabled.event, uplink, returned.event), 3)
    yield Interval(f"bridge:{bridge}@{uplink.node}", "lost_guest", disabled.at, returned.at, fields, lines)


@remembered
def _returns_by_port(view: TimelineIndex, node: str) -> Mapping[str, TimeSequence[_PortChange]]:
    changes = (_PortChange(*dated) for dated in view.dated_events(node, "bridge_port_state"))
    returns = (change for change in changes if change.event.fields["state"] == "forwarding")
    by_port = group_by_key((change.event.fields["ifname"], change) for change in returns)
    return {port: TimeSequence(own, lambda change: change.at) for port, own in by_port.items()}


def _manual_attachments(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the ports that a user attached to a bridge which a start had found missing. This needs no kernel log."""
    for attached, command in view.dated_events(node, "change.network_command"):
        attachment = _ATTACHMENT.match(command.fields["command"])
        if attachment is None:
            continue
        bridge = attachment["bridge"]
        for missed, error in _errors_about(view, node, bridge, attached)[:1]:
            fields = {"bridge": bridge, "guest": name_guest(view, attachment["vmid"]), "closed_by": ClosedBy.UP}
            start = missed.meant_as(Meaning.DETECTED)
            lines = first_lines((error, command), 2)
            yield Interval(f"bridge:{bridge}@{node}", "regained_guest", start, attached, fields, lines)


def _errors_about(view: TimelineIndex, node: str, bridge: str, until: Instant) -> Sequence[tuple[Instant, Event]]:
    errors = view.events_between(node, until.us - DAY, until.us, "guest.bridge_missing")
    # A line of a task log has only the time at which its task began.
    return [(at, error) for at, error in errors if error.fields["bridge"] == bridge and error.program]
