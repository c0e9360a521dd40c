"""Finds the bridges that lack their uplink, from the errors of ifupdown2 and from the output of `ip address`."""

import re
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.history.cluster_config import Configuration, bridge_of
from pveforensics.history.configuration.bridge_uplinks import GUEST_PORT
from pveforensics.history.evidence import lines_of_rows
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.episodes import NodeEpisodes
from pveforensics.model import ClosedBy, Event, Interval, Snapshot, join_names
from pveforensics.timebase import FOREVER_US, SECOND

_STATE = "without_port"
_NIC = re.compile(r"(?:en|eth|nic)\w+", re.ASCII)
_SETUP_US = 15 * SECOND  # The other ports of a bridge begin to forward this close to the error about a missing one.

_Interfaces = Mapping[str, Mapping[str, str]]
"""The settings of each interface in /etc/network/interfaces, by its name."""


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `without_port` state of `bridge:<name>@<node>`."""
    for node in view.nodes:
        interfaces = _configured_interfaces(view, node)
        listing = _complete_listing(view, node)
        losses = _logged_losses(view, node)
        if listing is not None:
            losses = _compare_with_listing(losses, listing, interfaces)
        for loss in losses:
            is_unused = _is_unused(loss.fields["bridge"], interfaces, configuration)
            yield replace(loss, fields={**loss.fields, "unused": "yes" if is_unused else ""})


def _configured_interfaces(view: TimelineIndex, node: str) -> _Interfaces:
    interfaces: dict[str, dict[str, str]] = {}
    for dump in view.snapshots_of(node, "interfaces"):
        for row in dump.rows:  # IPv4 and IPv6 have a section each.
            interfaces.setdefault(row["iface"], {}).update(row)
    return interfaces


def _complete_listing(view: TimelineIndex, node: str) -> Snapshot | None:
    """Return the last output of `ip` that lists all interfaces. Such a list begins with the loopback device."""
    for dump in reversed(view.snapshots_of(node, "interface_counters")):
        if "is_cut" not in dump.fields and any(row["iface"] == "lo" and "master" in row for row in dump.rows):
            return dump
    return None


def _logged_losses(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the periods from the error about a missing port until an uplink of that bridge forwards traffic."""
    episodes = NodeEpisodes(view, node, FOREVER_US, outlives_boot=True)
    for event in view.events_of(node, "net.ifreload_error", "bridge_port_state"):
        if _is_uplink_forwarding(event):
            episodes.recover((f"bridge:{event.fields['bridge']}@{node}", _STATE), event)
        elif event.fields.get("port") and not _has_other_uplink(view, event):
            bridge = event.fields["iface"]
            fields = {"bridge": bridge, "port": event.fields["port"], "how": "absent"}
            episodes.add(event.at, event, f"bridge:{bridge}@{node}", _STATE, fields)
    return episodes.leave_open()


def _is_uplink_forwarding(event: Event) -> bool:
    return event.fields.get("state") == "forwarding" and not GUEST_PORT.fullmatch(event.fields["ifname"])


def _has_other_uplink(view: TimelineIndex, error: Event) -> bool:
    if error.at is None:
        return False
    near = view.events_between(error.node, error.at.us - _SETUP_US, error.at.us + _SETUP_US, "bridge_port_state")
    return any(_is_uplink_forwarding(event) and event.fields["bridge"] == error.fields["iface"] for _, event in near)


def _compare_with_listing(logged: Sequence[Interval], listing: Snapshot, interfaces: _Interfaces) -> list[Interval]:
    """Return the logged losses, each confirmed or ended by the listing, and the losses that only the listing shows."""
    listed = {loss.subject: loss for loss in _listed_losses(listing, interfaces)}
    losses = []
    for loss in logged:
        is_open = loss.end is None
        precedes_listing = loss.start is not None and listing.saved is not None and loss.start.us < listing.saved.us
        if is_open and (shown := listed.pop(loss.subject, None)):
            lines = (*loss.evidence, *shown.evidence)
            losses.append(replace(loss, fields={**shown.fields, **loss.fields}, evidence=lines))
        elif is_open and precedes_listing and loss.fields["bridge"] in _bridges_with_uplink(listing):
            losses.append(replace(loss, end=listing.saved, fields={**loss.fields, "closed_by": ClosedBy.DUMP}))
        else:
            losses.append(loss)
    return [*losses, *listed.values()]


def _bridges_with_uplink(listing: Snapshot) -> set[str]:
    return {row.get("master", "") for row in listing.rows if not GUEST_PORT.fullmatch(row["iface"])}


def _listed_losses(listing: Snapshot, interfaces: _Interfaces) -> Iterator[Interval]:
    """Yield an undated loss for each bridge that is configured with ports, but has only those of guests."""
    rows = {row["iface"]: row for row in listing.rows}
    free_nics = (name for name, row in rows.items() if _NIC.fullmatch(name) and not row.get("master"))
    unconfigured = join_names([name for name in free_nics if name not in interfaces])
    for bridge in sorted(interfaces.keys() & rows.keys() - _bridges_with_uplink(listing)):
        settings = interfaces[bridge]
        port, _, _ = (settings.get("bridge-ports") or settings.get("bridge_ports", "")).partition(" ")
        if port in ("", "none"):
            continue
        how = "detached" if port in rows else "absent"
        fields = {"bridge": bridge, "port": port, "how": how, "unconfigured": unconfigured}
        lines = lines_of_rows(listing, rows[bridge])
        yield Interval(f"bridge:{bridge}@{listing.node}", _STATE, None, None, fields, lines)


def _is_unused(bridge: str, interfaces: _Interfaces, configuration: Configuration) -> bool:
    """Return whether the configuration shows that neither the node nor a guest needs a bridge."""
    if not interfaces or not configuration.guests:
        return False
    for name, settings in interfaces.items():
        is_on_bridge = bridge in (name.partition(".")[0], settings.get("vlan-raw-device"))
        if is_on_bridge and ("address" in settings or "method" in settings):
            return False
    options = (option for guest in configuration.guests.values() for option in guest.options.items())
    needed = {bridge_of(device) for key, device in options if key.startswith("net")} - {""}
    # A bridge that the file does not define may be an SDN network on top of this one.
    return bridge not in needed and needed.issubset(interfaces)
