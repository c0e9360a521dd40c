"""Finds the bridges that lack their uplink, from the errors of ifupdown2 and from the output of `ip address`."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.actions.logins import logins_at
from pveforensics.history.changes.boots import find_boot_changes
from pveforensics.history.episodes import NodeEpisodes
from pveforensics.history.nodes.one_shot_units import is_uplink_forwarding, network_reloads
from pveforensics.history.storage.signs_of_use import first_start, starts_from_storage
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, ClosedBy, Event, Evidence, Interval, Snapshot, join_names
from pveforensics.model.actions import NETWORKING
from pveforensics.model.dependencies import DefectKind, ResourceKind, UnmetRequirement
from pveforensics.outages.symptoms.cut_off_guests import GuestsBehindPorts
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import LiveInterface, NodeNetwork, network_of, parse_ip
from pveforensics.setup.dated import setup_of
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.dependencies.network_users import is_spare_bridge
from pveforensics.setup.dependencies.node_defects import is_in_this_boot, locate_option
from pveforensics.setup.management import infer_management_network, management_address_on, uplink_to
from pveforensics.setup.service_table import unit_named_by
from pveforensics.setup.versions.file_times import modification_times
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

_STATE = "without_port"
_RELOADS = ("ifreload", "ifup", "systemctl restart networking")
_HOW_BY_DEFECT = {DefectKind.MISSING: "absent", DefectKind.INACTIVE: "absent", DefectKind.DETACHED: "detached"}
_SETUP_US = 15 * SECOND  # The other ports of a bridge begin to forward this close to the error about a missing one.
_EARLY_BOOT_S = 10  # The log of a boot begins within this time.
_BOOT_US = 5 * MINUTE  # A boot has set up the network within this time.
_NOTICED_US = MINUTE  # pvestatd has logged the loss of a storage within this time.

_SignOfUplink = tuple[Instant, Sequence[Evidence]]


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `without_port` state of `bridge:<name>@<node>`, with the guests that it cut off."""
    guests = GuestsBehindPorts(view, configuration, intervals)
    for node in view.nodes:
        listing = network_of(view, node).listing
        losses = _logged_losses(view, node)
        if listing is not None:
            losses = _compare_with_listing(view, losses, listing)
        else:
            losses = [_end_by_shares(view, loss) for loss in losses]
        for loss in _date_by_reloads(view, losses, intervals):
            bridge = loss.fields["bridge"]
            unused = "yes" if is_spare_bridge(view, node, bridge) else ""
            users = {
                "unused": unused,
                "address": management_address_on(view, node, bridge),
                "restored_port": _port_that_ended(view, loss),
                **guests.fields_of(loss, bridge),
            }
            yield _with_new_name(view, replace(loss, fields={**loss.fields, **users}), intervals)


def _port_that_ended(view: TimelineIndex, loss: Interval) -> str:
    """Return the uplink that began to forward at the end of a loss, or an empty string."""
    changes = view.events_between(loss.node, loss.end.us, loss.end.us, "bridge_port_state") if loss.end else ()
    own = (change for _, change in changes if change.fields["bridge"] == loss.fields["bridge"])
    return next((change.fields["ifname"] for change in own if is_uplink_forwarding(change)), "")


def track_missing_bridges(view: TimelineIndex, _: Configuration, __: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `not_created` for the bridge with the address of a node that booted without networking.service.

    It ends with the first sign of the bridge. While the bridge is still missing, a listing of the interfaces shows that.
    """
    errors = (pair for pair in view.events_of_all("guest.bridge_missing") if pair[1].program == "pve-guests")
    boots = set()
    ends = set()
    for at, error in errors:
        node, bridge = error.node, error.fields["bridge"]
        booted = _boot_without_network(view, node, at)
        address = _address_lost_with(view, node, bridge, at) if booted else ""
        if not address or (node, booted) in boots:
            continue
        boots.add((node, booted))
        signs = list(_signs_of_bridge(view, node, bridge, at))
        existed_us = min((shown.us for shown, _ in signs), default=FOREVER_US)
        signs += _logins_through(view, node, bridge, at, existed_us)
        end, lines = min(signs, key=lambda sign: sign[0], default=(None, ()))
        if (node, end) in ends or (end is None and not _may_still_lack_network(view, node, at)):
            continue
        ends.add((node, end))
        fields = {"bridge": bridge, "address": address, "closed_by": ClosedBy.BACK if end else ClosedBy.NOTHING}
        fields["enabled_since"] = "yes" if _was_networking_enabled_since(view, node, booted) else ""
        evidence = (*error.evidence[:1], *lines[:1])
        yield Interval(f"bridge:{bridge}@{node}", "not_created", booted, end, fields, evidence)


def _was_networking_enabled_since(view: TimelineIndex, node: str, booted: Instant | None) -> bool:
    """Return whether networking.service is enabled by a link that is newer than a boot. An older one did not help."""
    unit = listing_of(view, node, "unit_properties", "unit").rows.get(f"{NETWORKING}.service")
    if booted is None or unit is None or unit["startup"] != "enabled":
        return False
    files = (row for dump in view.snapshots_of(node, "changed_files") for row in dump.rows)
    links = (row for row in files if row["path"].endswith(f".wants/{NETWORKING}.service"))
    times = (row_time(view, node, link["changed"]) for link in links)
    return any(at and at > booted for at in times)


def _may_still_lack_network(view: TimelineIndex, node: str, since: Instant) -> bool:
    """Return whether nothing shows a network after a time. `ip` creates one without a log line, and so can a daemon."""
    if network_of(view, node).listing is not None or _has_reached_peer(view, node, since.us, FOREVER_US):
        return False
    clients = (parse_ip(login.address) for login in logins_at(view, node, since.us, FOREVER_US) if login.start > since)
    return not any(client and not client.is_loopback for client in clients)


def _has_reached_peer(view: TimelineIndex, node: str, first_us: int, last_us: int) -> bool:
    return bool(view.events_between(node, first_us, last_us, "knet_link_up"))


def _address_lost_with(view: TimelineIndex, node: str, bridge: str, missed: Instant) -> str:
    """Return the address that a node lacked with a bridge. A late first start of the network shows that it had none."""
    inferred = infer_management_network(view, node)
    starts = _changes_of_networking(view, node, missed.us, "service.started")
    is_started_late = any(view.boot_at(node, started) is view.boot_at(node, missed) for started, _ in starts[:1])
    return inferred.address if inferred and is_started_late else management_address_on(view, node, bridge)


def _boot_without_network(view: TimelineIndex, node: str, at: Instant) -> Instant | None:
    """Return the start of a boot whose complete log shows that networking.service had not run. Only one that ran stops."""
    boot = view.boot_at(node, at)
    if boot is None or boot.start is None or not view.covered(node, boot.start.plus(_EARLY_BOOT_S), at):
        return None
    changes = _changes_of_networking(view, node, boot.start.us, "service.started", "service.stopped", "service.failed")
    has_run = any(changed <= at or change.kind == "service.stopped" for changed, change in changes[:1])
    # Something else has then configured the interfaces, such as systemd-networkd.
    has_network = _has_reached_peer(view, node, boot.start.us, at.us)
    return None if has_run or has_network else boot.start


def _changes_of_networking(view: TimelineIndex, node: str, since_us: int, *kinds: str) -> list[tuple[Instant, Event]]:
    changes = view.events_between(node, since_us, FOREVER_US, *kinds)
    return [(at, change) for at, change in changes if unit_named_by(change) == NETWORKING]


def _signs_of_bridge(view: TimelineIndex, node: str, bridge: str, missed: Instant) -> Iterator[_SignOfUplink]:
    """Yield what shows a bridge after it was missed. `ifup` and `ifreload` create it without networking.service."""
    yield from ((at, start.evidence) for at, start in _changes_of_networking(view, node, missed.us, "service.started"))
    yield from network_reloads(view, node, missed.us)
    for at, change in view.events_between(node, missed.us, FOREVER_US, "bridge_port_state"):
        if change.fields["bridge"] == bridge and is_uplink_forwarding(change):
            yield at, change.evidence
    yield from _starts_on_bridge(view, node, bridge, missed)


def _logins_through(
    view: TimelineIndex, node: str, bridge: str, missed: Instant, until_us: int
) -> Iterator[_SignOfUplink]:
    """Yield the logins after the last error about a bridge. An earlier one came through an address on the bare NIC."""
    errors = view.events_between(node, missed.us, until_us, "guest.bridge_missing")
    last_missed = max((at for at, error in errors if error.fields["bridge"] == bridge), default=missed)
    for login in logins_at(view, node, last_missed.us, until_us):
        if login.start > last_missed and uplink_to(view, node, login.address) == bridge:
            yield login.start.meant_as(Meaning.DETECTED), login.evidence


def _starts_on_bridge(view: TimelineIndex, node: str, bridge: str, after: Instant) -> Iterator[_SignOfUplink]:
    """Yield the next start of each guest on a bridge, which fails if that does not exist."""
    setup = setup_of(view)
    for sid in setup.guest_ids:
        start = first_start(view, node, [sid], after)
        guest = setup.guest(sid, start.at).value if start else None
        if start and guest and bridge in guest.bridges:
            yield start.at.meant_as(Meaning.DETECTED), start.evidence


def _date_by_reloads(
    view: TimelineIndex, losses: Sequence[Interval], intervals: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield the losses, each from the command that applied its wrong port. In a shell, `ifreload` logs no error."""
    for loss in losses:
        reloads = _reloads_before(view, loss, intervals) if loss.fields["how"] == "absent" else ()
        at, lines = min(reloads, key=lambda reload: reload[0], default=(None, ()))
        evidence = distinct_lines(*loss.evidence[:1], *lines, *loss.evidence[1:])
        yield replace(loss, start=at, evidence=evidence) if at else loss


def _reloads_before(view: TimelineIndex, loss: Interval, intervals: Sequence[Interval]) -> Iterator[_SignOfUplink]:
    """Yield the reloads with which a storage behind a bridge failed, if it was still out when the port was found missing.

    A reload alone proves nothing, because the port may still have existed then.
    """
    node = loss.node
    if loss.start is None:
        return
    # The error is usually that of the next boot, and no storage is polled while the node is down.
    boot_ends = (
        boot.end
        for boot in view.boots_of(node)
        if boot.next_start and 0 <= loss.start.us - boot.next_start.us <= _BOOT_US
    )
    polled_until = next(filter(None, boot_ends), loss.start)
    for offline in intervals:
        if (offline.qualified_state, offline.node) != ("storage.offline", node) or offline.start is None:
            continue
        last_us = offline.end.us if offline.end else int(offline.fields.get(LAPSED_AT, FOREVER_US))
        if offline.start > loss.start or last_us < polled_until.us - _NOTICED_US:
            continue
        if offline.subject_name in _storages_behind(view, node, loss.fields["bridge"], offline.start):
            commands = view.events_between(
                node, offline.start.us - _NOTICED_US, offline.start.us, "change.network_command"
            )
            yield from (
                (at, command.evidence[:1]) for at, command in commands if command.fields["command"].startswith(_RELOADS)
            )


def _storages_behind(view: TimelineIndex, node: str, bridge: str, at: Instant) -> Iterator[str]:
    for storage in setup_of(view).storages_on(node, at):
        if any(uplink_to(view, node, server) == bridge for server in storage.servers):
            yield storage.id


def _uses_after_edit(view: TimelineIndex, node: str, bridge: str, error_us: int) -> Iterator[_SignOfUplink]:
    """Yield the starts of guests from the storages that had failed behind a bridge until its configuration was edited."""
    edited = _edit_after(view, node, bridge, error_us)
    if edited is None:
        return
    for storage in _storages_behind(view, node, bridge, edited):
        errors = view.events_with(node, "storage", storage, "storage.offline")
        if any(at < edited and (error.last or at).us > error_us for at, error in errors):
            yield from starts_from_storage(view, node, storage, edited)


def _edit_after(view: TimelineIndex, node: str, bridge: str, error_us: int) -> Instant | None:
    stanza = network_of(view, node).stanzas.get(bridge)
    line = stanza.line_of() if stanza else None
    edited = modification_times(view).get(line.path) if line else None
    return edited if edited and edited.us >= error_us else None


def _with_new_name(view: TimelineIndex, loss: Interval, intervals: Sequence[Interval]) -> Interval:
    """Add the name that a missing port got in this boot, and the kernel if that was new as well."""
    boot = view.boot_at(loss.node, loss.start) if loss.start else None
    if boot is None:
        return loss
    of_node = (change for change in find_boot_changes(view, intervals) if change.node == loss.node)
    changes = {change.subject: change for change in of_node if change.at and view.boot_at(loss.node, change.at) is boot}
    found = {"renamed_to": changes.get(f"nic:{loss.fields['port']}"), "new_kernel": changes.get("boot:kernel")}
    fields = {field: change.new for field, change in found.items() if change}
    lines = (line for change in found.values() if change for line in change.evidence)
    evidence = distinct_lines(*loss.evidence[:1], *lines, *loss.evidence[1:])
    return replace(loss, fields={**loss.fields, **fields}, evidence=evidence)


def _logged_losses(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the periods from the error about a missing port until an uplink of that bridge forwards traffic."""
    episodes = NodeEpisodes(view, node, FOREVER_US, outlives_boot=True)
    for event in view.events_of(node, "net.ifreload_error", "bridge_port_state"):
        if is_uplink_forwarding(event):
            episodes.recover((f"bridge:{event.fields['bridge']}@{node}", _STATE), event)
        elif event.fields.get("port") and not _has_other_uplink(view, event):
            bridge = event.fields["iface"]
            _end_at_clean_boot(view, episodes, (f"bridge:{bridge}@{node}", _STATE), event.at.us if event.at else 0)
            fields = {"bridge": bridge, "port": event.fields["port"], "how": "absent"}
            episodes.add(event.at, event, f"bridge:{bridge}@{node}", _STATE, fields)
    # A listing of the interfaces says more about the last loss than the lack of an error does.
    if network_of(view, node).listing is None:
        for key in list(episodes.going_on):
            _end_at_clean_boot(view, episodes, key, FOREVER_US)
    return episodes.leave_open()


def _end_by_shares(view: TimelineIndex, loss: Interval) -> Interval:
    """End a loss when a share behind the bridge came back, if the log would show its end only at the next boot.

    A share whose route is unknown proves nothing. The loss is then only last seen at its error.
    """
    node, start, bridge = loss.node, loss.start, loss.fields["bridge"]
    if start is None or view.events_of(node, "bridge_port_state"):
        return loss
    until_us = loss.end.us if loss.end else FOREVER_US
    errors = view.events_between(node, start.us, until_us, "storage.offline")
    last_errors = {error.fields["storage"]: at for at, error in errors}
    behind = last_errors.keys() & _storages_behind(view, node, bridge, start)
    are_routes_known = bool(behind) or bridge in network_of(view, node).stanzas
    shares = sorted(behind if are_routes_known else last_errors)
    starts = (use for share in shares for use in starts_from_storage(view, node, share, last_errors[share]))
    uses = [(at, lines) for at, lines in starts if at.us < until_us]
    if not uses:
        return loss
    if not are_routes_known:
        return replace(loss, end=start, fields={**loss.fields, "closed_by": ClosedBy.LAST_MESSAGE})
    at, proof = min(uses, key=lambda use: use[0])
    ended = replace(loss, end=at.meant_as(Meaning.DETECTED), fields={**loss.fields, "closed_by": ClosedBy.BACK})
    return replace(ended, evidence=distinct_lines(*loss.evidence, *proof[:1]))


def _end_at_clean_boot(view: TimelineIndex, episodes: NodeEpisodes, key: tuple[str, ...], until_us: int) -> None:
    """End a loss if a boot between its last error and a time set up the network without that error."""
    loss = episodes.going_on.get(key)
    if loss is None or loss.last is None:
        return
    for at, lines in _starts_in_later_boots(view, episodes.node, loss.last.us):
        if at.us + _SETUP_US < until_us:
            loss.evidence[4:] = lines[:1]
            episodes.end(key, at.meant_as(Meaning.DETECTED), ClosedBy.BACK)
            return


def _has_other_uplink(view: TimelineIndex, error: Event) -> bool:
    if error.at is None:
        return False
    near = view.events_between(error.node, error.at.us - _SETUP_US, error.at.us + _SETUP_US, "bridge_port_state")
    return any(is_uplink_forwarding(event) and event.fields["bridge"] == error.fields["iface"] for _, event in near)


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
            losses.append(_end_loss(view, loss, listing, network.live.get(min(ports))))
        else:
            losses.append(loss)
    return [*losses, *listed.values()]


def _end_loss(view: TimelineIndex, loss: Interval, listing: Snapshot, uplink: LiveInterface | None) -> Interval:
    """Return a loss that a listing shows to be over, with the earliest time by which it must have ended."""
    node, bridge = listing.node, loss.fields["bridge"]
    errors = view.events_with(node, "iface", bridge, "net.ifreload_error")
    last_error_us = max((at.us for at, error in errors if error.fields.get("port")), default=FOREVER_US)
    signs = (
        *_later_setups(view, node, last_error_us),
        *_logins_after_edit(view, node, bridge, last_error_us),
        *_uses_after_edit(view, node, bridge, last_error_us),
    )
    lines = distinct_lines(*loss.evidence, uplink.evidence if uplink else None)
    ended = replace(loss, end=listing.saved, fields={**loss.fields, "closed_by": ClosedBy.DUMP}, evidence=lines)
    if not signs:
        return ended
    at, proof = min(signs, key=lambda sign: sign[0])
    return replace(ended, end=at.meant_as(Meaning.DETECTED), evidence=distinct_lines(*lines, *proof[:1]))


def _later_setups(view: TimelineIndex, node: str, error_us: int) -> Iterator[_SignOfUplink]:
    """Yield the reloads and boots after the last error about a port. Each of them would have repeated that error."""
    yield from network_reloads(view, node, error_us)
    yield from _starts_in_later_boots(view, node, error_us)


def _starts_in_later_boots(view: TimelineIndex, node: str, error_us: int) -> Iterator[_SignOfUplink]:
    if boot := view.starts_of_boots(node).after(error_us):
        starts = view.events_with(node, "unit", NETWORKING, "service.started")
        yield from ((at, start.evidence) for at, start in starts if at.us >= boot.us)


def _logins_after_edit(view: TimelineIndex, node: str, bridge: str, error_us: int) -> Iterator[_SignOfUplink]:
    """Yield the logins through a bridge after its configuration was edited. `ifreload` in a shell logs nothing."""
    edited = _edit_after(view, node, bridge, error_us)
    if edited is None:
        return
    logins = [login for login in logins_at(view, node, error_us, FOREVER_US) if login.start.us > error_us]
    # A client that logged in during the failure is on this side of the uplink, as a guest is.
    local_clients = {login.address for login in logins if login.start.us < edited.us}
    for login in logins:
        if login.address not in local_clients and uplink_to(view, node, login.address) == bridge:
            yield login.start, login.evidence


def _listed_losses(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield a loss for each running bridge whose ports are missing or not attached."""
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
        yield _date_by_removal(view, Interval(f"bridge:{bridge}@{node}", _STATE, None, None, fields, lines), network)


def _date_by_removal(view: TimelineIndex, loss: Interval, network: NodeNetwork) -> Interval:
    """Return a listed loss from when its bridge disabled its last uplink, if that still exists outside of any bridge."""
    node, bridge = loss.node, loss.fields["bridge"]
    changes = view.dated_events(node, "bridge_port_down", "bridge_port_state")
    own = (pair for pair in reversed(list(changes)) if pair[1].fields["bridge"] == bridge)
    of_uplinks = (pair for pair in own if pair[1].kind == "bridge_port_down" or is_uplink_forwarding(pair[1]))
    at, last = next(of_uplinks, (None, None))
    if at is None or last is None or is_uplink_forwarding(last) or not is_in_this_boot(view, node, at):
        return loss
    former = network.live.get(last.fields["ifname"])
    if former is None or former.master:
        return loss
    is_replaced = loss.fields["how"] == "absent" and loss.fields["port"] in network.configured_ports(bridge)
    fields = {**loss.fields, "former_port": former.name if is_replaced else ""}
    lines = distinct_lines(*loss.evidence[:1], *last.evidence[:1], *loss.evidence[1:])
    return replace(loss, start=at, fields=fields, evidence=lines)


def _correction(network: NodeNetwork, unmet: UnmetRequirement) -> dict[str, str]:
    """Return the likely `successor` of a missing NIC, and the line to change. Both names go into a sed script."""
    master = network.stanzas.get(unmet.chain[-1].user.name)
    successor = next(iter(unmet.defect.similar), "")
    if master is None or not (unmet.resource.name.isalnum() and successor.isalnum()):
        return {}
    return {**locate_option(master, master.ports_key), "successor": successor}
