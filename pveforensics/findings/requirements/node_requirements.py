"""Follows each function of a node down to the first requirement that is unmet, and finds the guests above it."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.network.carriers import carriers_of
from pveforensics.history.nodes.emergency_mode import halted_periods
from pveforensics.index.by_node import first_lines
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.dependencies import DefectKind, Resource, ResourceKind, UnmetRequirement
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.dependencies.network_users import is_inactive_uplink
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    NodeFunction,
    last_boot_start,
    last_web_clients,
    listed_status,
)
from pveforensics.setup.dependencies.node_network import is_gateway_responding
from pveforensics.setup.dependencies.services import UNIT_OF_FUNCTION
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.parts import Guest, is_set, name_guests
from pveforensics.setup.references import parse_properties
from pveforensics.setup.service_table import AUTOSTART, OPTIONAL_UNITS, SERVICES
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, Instant, Meaning

_MOST_NAMED = 4
_STATE_OF_FUNCTION = {
    NodeFunction.GUEST_INVENTORY: "renamed",
    NodeFunction.NAME_RESOLUTION: "misaddressed",
    NodeFunction.CLUSTER_MEMBERSHIP: "without_link_address",
    NodeFunction.COROSYNC_SETUP: "unfit_to_join",
    NodeFunction.COROSYNC_TRAFFIC: "corosync_blocked",
    NodeFunction.FORWARDING: "not_forwarding",
    NodeFunction.LOGIN: "locked_out",
}
"""The functions whose defects already show everything that is affected."""


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield a state of `node:<name>` for each broken part."""
    outages = {down.subject: down for down in intervals if down.state == "down" and down.end is None}
    guests = group_by_key((guest.node, guest) for guest in configuration.guests.values())
    for node in view.nodes:
        without_ha = [guest for guest in guests[node] if not configuration.is_under_ha(guest.sid)]
        yield from _blocked_services(view, node, without_ha, outages)
        yield from _lost_network(view, node, guests[node])
        yield from _blocked_access(view, node)
        for function, state in _STATE_OF_FUNCTION.items():
            yield from (_as_state(state, *found) for found in _find_defects(view, function.on(node)))


def _find_defects(view: TimelineIndex, user: Resource) -> Iterator[tuple[UnmetRequirement, NodeDefect]]:
    """Yield the unmet requirements, apart from those that other trackers report, such as a failed unit or NIC."""
    for unmet in dependencies_of_view(view).unmet(user):
        if isinstance(unmet.defect, NodeDefect):
            yield unmet, unmet.defect


def _as_state(state: str, unmet: UnmetRequirement, defect: NodeDefect, **facts: str) -> Interval:
    fields = {**unmet.state_fields, "problem": defect.problem}
    subject = f"node:{unmet.user.node}"
    return Interval(subject, state, defect.since, None, {**fields, **defect.facts, **facts}, unmet.evidence)


def _lost_network(view: TimelineIndex, node: str, guests: Sequence[Guest]) -> Iterator[Interval]:
    """Yield the lowest defect between the uplink and the time source, because it explains those above it."""
    broken = dependencies_of_view(view).unmet(NodeFunction.NETWORK.on(node))
    if not broken:
        yield from (_as_state("without_time", *found) for found in _find_defects(view, NodeFunction.CLOCK.on(node)))
        yield from (_as_state("without_dns", *found) for found in _find_defects(view, NodeFunction.DNS.on(node)))
    for port in (unmet for unmet in broken if unmet.resource.kind is ResourceKind.NIC):
        if port.defect.actual == "NO-CARRIER" or (port.defect.actual == "DOWN" and _is_attached(view, port)):
            yield from _lost_carrier(view, port, guests)
            return
        is_port_of_bridge = len(port.chain) > 1 and not is_inactive_uplink(view, port.resources[1])
        if is_port_of_bridge and port.defect.kind is not DefectKind.DOWN:
            return  # The bridge that lacks this port has a state of its own.
    yield from _lost_route(view, node, guests)


def _lost_route(view: TimelineIndex, node: str, guests: Sequence[Guest]) -> Iterator[Interval]:
    """Yield a defect of the address, route or gateway, with the guests that share it."""
    clustered = "yes" if node in view.numbered else ""
    for unmet, defect in _find_defects(view, NodeFunction.NETWORK.on(node)):
        if defect.problem == "unused":
            yield Interval(f"node:{node}", "isolated", None, None, defect.facts, unmet.evidence)
            continue
        extent = "remote" if "gateway" in defect.facts or defect.problem == "no_gateway" else "all"
        affected = _guests_sharing(view, node, guests, defect)
        # Missing time replies are a symptom, and do not show where the traffic is lost.
        cause = "" if defect.problem == "suspect" else defect.problem
        yield _as_state("without_route", unmet, defect, cause=cause, extent=extent, clustered=clustered, **affected)


def _guests_sharing(view: TimelineIndex, node: str, guests: Sequence[Guest], defect: NodeDefect) -> dict[str, str]:
    """Return the `sids` that a defect of the uplink cuts off too, and the guests that it `perhaps` does."""
    running = [guest for guest in guests if listed_status(view, guest) == "running"]
    attached = [guest for guest in running if defect.facts.get("iface") in guest.bridges]
    network = network_of(view, node)
    is_removed = network.listing is not None and defect.facts.get("iface") not in network.live
    if is_removed or defect.problem in ("no_port", "vlan", "edited_port", "down"):
        return {"sids": " ".join(guest.sid for guest in attached), "detached": "yes" if is_removed else ""}
    if defect.problem != "silent":
        return {}
    behind = (guest.sid for guest in running if defect.facts["gateway"] in _gateways_of(guest))
    unknown = [guest for guest in attached if not _gateways_of(guest)]
    return {"sids": " ".join(behind), "perhaps": name_guests(unknown, _MOST_NAMED)}


def _is_attached(view: TimelineIndex, port: UnmetRequirement) -> bool:
    """Return whether a NIC is a port of a running bridge or bond. Without one, it was never brought up."""
    return bool(network_of(view, port.resource.node).live[port.resource.name].master)


def _blocked_access(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield what shuts out the users of a node. A new address is left to any worse failure that it has caused."""
    functions = (NodeFunction.NETWORK, NodeFunction.CLUSTER_MEMBERSHIP)
    is_cut_off = any(dependencies_of_view(view).unmet(function.on(node)) for function in functions)
    for unmet, defect in _find_defects(view, NodeFunction.REMOTE_ACCESS.on(node)):
        if "iface" not in defect.facts or not is_cut_off:
            yield _as_state("shut_off", unmet, defect, users=defect.expected if last_web_clients(view, node) else "")


def _lost_carrier(view: TimelineIndex, unmet: UnmetRequirement, guests: Sequence[Guest]) -> Iterator[Interval]:
    """Yield an uplink without a carrier, unless the log or the guests behind it already report that."""
    port = unmet.resource
    interfaces = {resource.name for resource in unmet.resources}
    has_guests = any(guest.bridges & interfaces and listed_status(view, guest) == "running" for guest in guests)
    is_logged = any(loss.interface == port.name and loss.end is None for loss in carriers_of(view, port.node).losses)
    if not has_guests and not is_logged and is_gateway_responding(view, port.node) is not True:
        problem = "down" if unmet.defect.actual == "DOWN" else "no_link"
        defect = NodeDefect(unmet.defect.kind, unmet.defect.expected, unmet.defect.actual, problem=problem)
        yield _as_state("without_route", unmet, defect, cause=problem, port=port.name, extent="all")


def _gateways_of(guest: Guest) -> set[str]:
    """Return the gateways in the configuration of a guest. Most VMs set theirs inside."""
    nics = (parse_properties(value) for key, value in guest.options.items() if key.startswith(("net", "ipconfig")))
    return {nic[key] for nic in nics for key in ("gw", "gw6") if key in nic}


def _blocked_services(
    view: TimelineIndex, node: str, guests: Sequence[Guest], outages: Mapping[str, Interval]
) -> Iterator[Interval]:
    """Yield `services_blocked` for each broken part, named after the most visible function that needs it."""
    unstarted = _unstarted_guests(view, node, guests)
    functions = [function for function, unit in UNIT_OF_FUNCTION.items() if unit != AUTOSTART or unstarted]
    states: dict[Resource, Interval] = {}
    for function in functions:
        for unmet, defect in _find_defects(view, function.on(node)):
            if unmet.resource not in states:
                state = _as_state("services_blocked", unmet, defect, function=function.value)
                states[unmet.resource] = _with_affected_units(view, state, unmet, unstarted, outages)
    yield from states.values()


def _with_affected_units(
    view: TimelineIndex,
    state: Interval,
    unmet: UnmetRequirement,
    unstarted: Sequence[str],
    outages: Mapping[str, Interval],
) -> Interval:
    """Return the state of a broken part with the `unit` right above it, and the `units` and guests that it keeps down."""
    node = state.node
    lowest = next(resource.name for resource in reversed(unmet.resources) if resource.kind is ResourceKind.SERVICE)
    units = _units_kept_down(view, unmet.resource)
    fields = {
        **state.fields,
        "unit": lowest,
        "units": " ".join(units),
        "startable": " ".join(unit for unit in units if unit != AUTOSTART),
        "sids": " ".join(unstarted) if AUTOSTART in units else "",
    }
    if not units:
        return replace(state, fields=fields)
    logged = [outages[subject] for unit in units if (subject := f"service:{unit}@{node}") in outages]
    lines = distinct_lines(*state.evidence, *listed_service(view, node, lowest).evidence, *first_lines(logged, 1))
    return replace(state, start=_first_failure(view, node, units, logged), fields=fields, evidence=lines)


def _units_kept_down(view: TimelineIndex, part: Resource) -> list[str]:
    """Return the services that are down and need a broken part, except those that would not run anyway."""
    dependencies = dependencies_of_view(view)
    units = []
    for unit in SERVICES:
        service = Resource(ResourceKind.SERVICE, unit, part.node)
        if not listed_service(view, part.node, unit).is_down or not _would_run_without(view, unit, part):
            continue
        if service == part or any(unmet.resource == part for unmet in dependencies.unmet(service)):
            units.append(unit)
    return units


def _would_run_without(view: TimelineIndex, unit: str, part: Resource) -> bool:
    """Return whether a service is meant to run once a broken part is repaired."""
    listed = listed_service(view, part.node, unit)
    if part.name == f"{unit}.service":
        return True
    # The removal of a package masks or deletes its units.
    if part.kind is ResourceKind.PACKAGE:
        return listed.startup != "disabled"
    if listed.startup in ("disabled", "masked") or not listed.is_installed:
        return False
    # Many system services start only on demand, and corosync only in a cluster.
    is_optional = unit in OPTIONAL_UNITS or (unit == "corosync" and part.node not in view.numbered)
    return not is_optional or part.name == unit


def _first_failure(view: TimelineIndex, node: str, units: Sequence[str], logged: Sequence[Interval]) -> Instant | None:
    """Return when the first of these units went down. One that has not run at all has been down since the boot."""
    booted = _lasting_halt(view, node) or last_boot_start(view, node)
    times = [outage.start for outage in logged]
    for unit in units:
        # systemd forgets when a masked or disabled unit stopped.
        names = (unit, f"{unit}.service")
        stops = (at for name in names for at, _ in view.events_with(node, "unit", name, "service.stopped"))
        listed = listed_service(view, node, unit)
        stopped = None if listed.active == "failed" else max(filter(None, (booted, *stops)), default=None)
        times.append(listed.since or stopped)
    return min(filter(None, times), default=None)


def _unstarted_guests(view: TimelineIndex, node: str, guests: Sequence[Guest]) -> list[str]:
    """Return the guests that pve-guests should have started in this boot, and that nobody has started instead."""
    if not listed_service(view, node, AUTOSTART).is_down:
        return []
    booted = last_boot_start(view, node)
    unstarted = []
    for guest in guests:
        status = listed_status(view, guest)
        is_stopped = status == "stopped" or (not status and booted is not None)
        requests = requests_between(view, guest.sid, booted.us if booted else 0, FOREVER_US)
        was_started = any(request.type in STARTING_TASKS for request in requests)
        if is_set(guest.options, "onboot") and not guest.template and is_stopped and not was_started:
            unstarted.append(guest.sid)
    return unstarted


def _lasting_halt(view: TimelineIndex, node: str) -> Instant | None:
    """Return since when a node has been in emergency mode, if it still is. Its services have been down for longer."""
    since = next((period.start for period in halted_periods(view, node) if period.end is None), None)
    return since.meant_as(Meaning.DETECTED) if since else None
