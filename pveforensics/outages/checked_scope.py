"""Finds what the collected state shows to be working, and what it leaves open. An all-clear states both."""

from collections.abc import Callable, Iterator, Mapping, Sequence

from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.row_times import end_of_logs
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import History
from pveforensics.model.scope import (
    CheckedArea,
    CheckedScope,
    ClosedSshPort,
    FailedCheck,
    FirewallLimit,
    NetworkModel,
    QuietUplink,
    UnevaluatedSetting,
    UnloggedLinkLoss,
)
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.dependencies.forwarding import find_unevaluated_forwarding
from pveforensics.setup.dependencies.guest_networks import find_internal_vlan
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.dependencies.network_users import is_spare_interface
from pveforensics.setup.dependencies.node_defects import last_web_clients, listed_status, newest_rows
from pveforensics.setup.dependencies.node_network import (
    default_routes,
    has_recent_traffic,
    is_gateway_responding,
    is_isolated,
)
from pveforensics.setup.dependencies.remote_access import find_ssh_drop, find_unevaluated_access, host_firewall
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.dependencies.web_proxy import is_responding
from pveforensics.setup.parts import Guest, is_set
from pveforensics.setup.service_table import WEB_PORT, ServiceRole, units_with
from pveforensics.timebase import DAY


def find_scope(view: TimelineIndex, configuration: Configuration, history: History) -> CheckedScope:
    """Return the areas that work on every node of the bundle, and those that some node does not show."""
    by_node = {area: {node: check(view, node) for node in view.nodes} for area, check in _CHECKS.items()}
    results = {area: set(answers.values()) or {None} for area, answers in by_node.items()}
    statuses = [listed_status(view, guest) for guest in _guests_that_should_run(configuration)]
    results[CheckedArea.GUESTS] = {status == "running" if status else None for status in statuses}
    if not configuration.whole and not configuration.guests:
        results[CheckedArea.GUESTS] = {None}
    link_losses = list(_unlogged_link_losses(view))
    return CheckedScope(
        working=tuple(area for area in CheckedArea if results[area] == {True}),
        unchecked=tuple(area for area in CheckedArea if None in results[area]),
        running_guests=statuses.count("running"),
        modified_files=_modified_files(view),
        firewall=next(_firewall_limits(view), None),
        guests_with_edited_firewall=_guests_with_edited_firewall(view, history),
        closed_ssh=next(_closed_ssh_ports(view), None),
        unevaluated=tuple(_unevaluated_settings(view)),
        link_loss=next(iter(link_losses), None),
        quiet_uplink=max(_quiet_uplinks(view, link_losses), key=lambda uplink: uplink.has_lost_link, default=None),
        failed=tuple(_failed_checks(view, by_node)),
    )


def _failed_checks(
    view: TimelineIndex, by_node: Mapping[CheckedArea, Mapping[str, bool | None]]
) -> Iterator[FailedCheck]:
    """Yield the vital areas that do not work. Guests, services and bridges can be unused on purpose."""
    for area in (CheckedArea.STORAGES, CheckedArea.GATEWAY):
        nodes = [node for node, works in by_node[area].items() if works is False]
        if area is CheckedArea.GATEWAY:
            nodes = [node for node in nodes if not is_isolated(view, node)]
        if nodes:
            yield FailedCheck(area, tuple(nodes))


def _guests_that_should_run(configuration: Configuration) -> Iterator[Guest]:
    for guest in configuration.guests.values():
        starts_at_boot = is_set(guest.options, "onboot") and not configuration.is_under_ha(guest.sid)
        if not guest.template and (starts_at_boot or guest.sid in configuration.sids_to_keep_running):
            yield guest


def _modified_files(view: TimelineIndex) -> tuple[str, ...]:
    rows = (row for dump in view.dumps("package_files") for row in dump.rows)
    return tuple(sorted({row["path"] for row in rows if _is_program_file(row)}))


def _are_storages_active(view: TimelineIndex, node: str) -> bool | None:
    configuration = configuration_of_view(view)
    statuses = {configuration.status_of(node, storage.id)[0] for storage in configuration.storages_on(node)}
    return statuses == {"active"} if statuses and "" not in statuses else None


def _are_bridges_connected(view: TimelineIndex, node: str) -> bool | None:
    network = network_of(view, node)
    if network.listing is None or not network.stanzas or not network.bridges:
        return None
    dependencies = dependencies_of_view(view)
    bridges = map(network.resource, network.bridges)
    return not any(dependencies.state_of(bridge).defect or dependencies.unmet(bridge) for bridge in bridges)


def _are_services_running(view: TimelineIndex, node: str) -> bool | None:
    states = {listed_service(view, node, unit).active for unit in units_with(ServiceRole.ESSENTIAL)}
    return None if "" in states else states == {"active"}


def _is_login_page_served(view: TimelineIndex, node: str) -> bool | None:
    """Return True or None. A request that timed out leaves the page unchecked."""
    return is_responding(view, node) or None


def _is_time_source_responding(view: TimelineIndex, node: str) -> bool | None:
    dumps = view.snapshots_of(node, "chrony_sources")
    return dumps[-1].fields["responding"] == "some" if dumps else None


def _are_files_intact(view: TimelineIndex, node: str) -> bool | None:
    dumps = [dump for dump in view.snapshots_of(node, "package_files") if "is_cut" not in dump.fields]
    return not any(map(_is_program_file, dumps[-1].rows)) if dumps else None


def _is_program_file(row: Mapping[str, str]) -> bool:
    return row["path"].startswith("/usr/") and not row["path"].startswith(("/usr/share/doc/", "/usr/share/man/"))


_CHECKS: Mapping[CheckedArea, Callable[[TimelineIndex, str], bool | None]] = {
    CheckedArea.STORAGES: _are_storages_active,
    CheckedArea.BRIDGES: _are_bridges_connected,
    CheckedArea.GATEWAY: is_gateway_responding,
    CheckedArea.SERVICES: _are_services_running,
    CheckedArea.WEB_INTERFACE: _is_login_page_served,
    CheckedArea.TIME_SOURCE: _is_time_source_responding,
    CheckedArea.PACKAGE_FILES: _are_files_intact,
}


def _firewall_limits(view: TimelineIndex) -> Iterator[FirewallLimit]:
    """Yield the nodes whose web interface only the management networks can reach."""
    for node in view.nodes:
        firewall = host_firewall(view, node)
        if firewall is not None and firewall.admits_only_management(WEB_PORT):
            yield FirewallLimit(node, tuple(firewall.management_names), firewall.switch.evidence)


def _guests_with_edited_firewall(view: TimelineIndex, history: History) -> tuple[str, ...]:
    end = end_of_logs(view)
    if end is None:
        return ()
    recent = (action for action in history.actions if 0 <= end.us - action.at.us <= DAY)
    files = {action.resource.name for action in recent if action.resource and action.has_succeeded is not False}
    return tuple(guest for guest in history.guest_nodes if f"/etc/pve/firewall/{guest.partition(':')[2]}.fw" in files)


def _unevaluated_settings(view: TimelineIndex) -> Iterator[UnevaluatedSetting]:
    finders = {
        NetworkModel.WEB_ACCESS: find_unevaluated_access,
        NetworkModel.FORWARDING: find_unevaluated_forwarding,
        NetworkModel.VLANS: find_internal_vlan,
    }
    for node in view.nodes:
        for model, find in finders.items():
            if lines := find(view, node):
                yield UnevaluatedSetting(node, model, lines)


def _closed_ssh_ports(view: TimelineIndex) -> Iterator[ClosedSshPort]:
    for node in view.nodes:
        clients = last_web_clients(view, node)
        if clients is not None and (drop := find_ssh_drop(view, node, clients)):
            source = drop.rule["client"] or str(clients.network)
            yield ClosedSshPort(node, drop.owner, source, distinct_lines(drop.rule.line))


def _unlogged_link_losses(view: TimelineIndex) -> Iterator[UnloggedLinkLoss]:
    """Yield the losses that only a counter shows. Without a time, they look like those of a boot or reload."""
    for node in view.nodes:
        for row, lines in newest_rows(view, node, "link_returns"):
            nic = row["iface"]
            is_logged = bool(view.events_with(node, "ifname", nic, "nic_link_down", "nic_link_up"))
            if not is_logged and not is_spare_interface(view, node, nic):
                yield UnloggedLinkLoss(node, nic, whole_number(row["count"]), lines)


def _quiet_uplinks(view: TimelineIndex, link_losses: Sequence[UnloggedLinkLoss]) -> Iterator[QuietUplink]:
    """Yield the uplinks whose gateway has only a stale ARP entry. An idle node keeps that after its router is gone."""
    for node in view.nodes:
        routes = default_routes(view, node)
        if len(routes) != 1 or has_recent_traffic(view, node) or _is_time_source_responding(view, node):
            continue
        if is_gateway_responding(view, node) is not None:
            continue
        interface, gateway = routes[0]["dev"], routes[0]["via"]
        entry = listing_of(view, node, "ip_neighbors", "address", "dev").rows.get(f"{gateway}/{interface}")
        if entry is None or entry["state"] != "STALE":
            continue
        nics = (interface, *network_of(view, node).live_ports(interface))
        losses = [loss for loss in link_losses if loss.node == node and loss.nic in nics]
        lines = distinct_lines(entry.line, *(line for loss in losses for line in loss.evidence))
        yield QuietUplink(node, gateway, bool(losses), lines)
