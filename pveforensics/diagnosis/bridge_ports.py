"""Finds the bridges that lack their uplink, from the errors of ifupdown2 and from the output of `ip address`."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.diagnosis.cut_off_guests import GuestsBehindPorts
from pveforensics.history.episodes import NodeEpisodes
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval, Snapshot, join_names
from pveforensics.model.dependencies import DefectKind, ResourceKind, UnmetRequirement
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import NodeNetwork, network_of
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.dependencies.network_users import is_spare_bridge
from pveforensics.setup.dependencies.node_defects import locate_option
from pveforensics.setup.parts import GUEST_PORT
from pveforensics.timebase import FOREVER_US, SECOND

_STATE = "without_port"
_HOW_BY_DEFECT = {DefectKind.MISSING: "absent", DefectKind.INACTIVE: "absent", DefectKind.DETACHED: "detached"}
_SETUP_US = 15 * SECOND  # The other ports of a bridge begin to forward this close to the error about a missing one.


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `without_port` state of `bridge:<name>@<node>`, with the guests that it cut off."""
    guests = GuestsBehindPorts(view, configuration, intervals)
    for node in view.nodes:
        listing = network_of(view, node).listing
        losses = _logged_losses(view, node)
        if listing is not None:
            losses = _compare_with_listing(view, losses, listing)
        for loss in losses:
            bridge = loss.fields["bridge"]
            unused = "yes" if is_spare_bridge(view, node, bridge) else ""
            yield replace(loss, fields={**loss.fields, "unused": unused, **guests.fields_of(loss, bridge)})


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


def _compare_with_listing(view: TimelineIndex, logged: Sequence[Interval], listing: Snapshot) -> list[Interval]:
    """Return the logged losses, each confirmed or ended by the listing, and the losses that only the listing shows."""
    listed = {loss.subject: loss for loss in _listed_losses(view, listing.node)}
    network = network_of(view, listing.node)
    losses = []
    for loss in logged:
        is_open = loss.end is None
        precedes_listing = loss.start is not None and listing.saved is not None and loss.start.us < listing.saved.us
        if is_open and (shown := listed.pop(loss.subject, None)):
            lines = (*loss.evidence, *shown.evidence)
            losses.append(replace(loss, fields={**shown.fields, **loss.fields}, evidence=lines))
        elif is_open and precedes_listing and (ports := network.live_ports(loss.fields["bridge"])):
            fields = {**loss.fields, "closed_by": ClosedBy.DUMP}
            uplink = network.live.get(min(ports))
            lines = distinct_lines(*loss.evidence, uplink.evidence if uplink else None)
            losses.append(replace(loss, end=listing.saved, fields=fields, evidence=lines))
        else:
            losses.append(loss)
    return [*losses, *listed.values()]


def _listed_losses(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield an undated loss for each running bridge whose ports are missing or not attached."""
    network = network_of(view, node)
    for bridge in sorted(network.live.keys() & network.bridges):
        # A bridge on top of another one shares its fault, which is reported once.
        chains = dependencies_of_view(view).unmet(network.resource(bridge))
        own = (unmet for unmet in chains if all(step.user.kind is not ResourceKind.BRIDGE for step in unmet.chain[1:]))
        unmet = next((unmet for unmet in own if unmet.defect.kind in _HOW_BY_DEFECT), None)
        if unmet is None:
            continue
        fields = {
            "bridge": bridge,
            "port": unmet.resource.name,
            "how": _HOW_BY_DEFECT[unmet.defect.kind],
            "unconfigured": join_names(unmet.defect.similar),
            **_correction(network, unmet),
        }
        lines = distinct_lines(network.live[bridge].evidence, *unmet.evidence)
        yield Interval(f"bridge:{bridge}@{node}", _STATE, None, None, fields, lines)


def _correction(network: NodeNetwork, unmet: UnmetRequirement) -> dict[str, str]:
    """Return the likely `successor` of a missing NIC, and the line to change. Both names go into a sed script."""
    master = network.stanzas.get(unmet.chain[-1].user.name)
    successor = next(iter(unmet.defect.similar), "")
    if master is None or not (unmet.resource.name.isalnum() and successor.isalnum()):
        return {}
    return {**locate_option(master, master.ports_key), "successor": successor}
