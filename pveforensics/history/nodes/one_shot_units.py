"""Finds when the work of a failed unit that runs only once, at boot, was done in another way.

systemd lists such a unit as failed until the next boot, so its state does not show whether anything is still out.
"""

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import NamedTuple

from pveforensics.history.guests.guest_listings import listed_processes
from pveforensics.history.guests.guest_requests import guest_requests, requests_between
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.guests.starts import starts_at_boot
from pveforensics.history.storage.signs_of_use import SignOfUse, starts_from_storage
from pveforensics.history.storage.zfs_pools import pool_of_unit, storages_on_pool
from pveforensics.index.finished_tasks import finished_tasks
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event
from pveforensics.model.actions import NETWORKING
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import GUEST_PORT
from pveforensics.setup.service_table import AUTOSTART
from pveforensics.sources.task_types import REMOVING_TASKS, STARTING_TASKS
from pveforensics.timebase import FOREVER_US, Instant, Meaning


class DoneWork(NamedTuple):
    """The sign that a unit's work was done. It is `idle` if the unit had nothing left to do when it failed."""

    sign: SignOfUse
    closed_by: ClosedBy


def find_done_work(view: TimelineIndex, node: str, unit: str, failed: Instant) -> DoneWork | None:
    """Return when the work of a unit was done after its failure, or None if it was not or the unit keeps running."""
    pool = pool_of_unit(unit)
    find_sign = partial(_used_pool, pool) if pool else _SIGNS_OF_WORK.get(unit)
    sign = find_sign(view, node, failed) if find_sign else None
    if sign is None:
        return None
    if sign.at.us <= failed.us:
        return DoneWork(SignOfUse(failed, ()), ClosedBy.IDLE)
    return DoneWork(sign, ClosedBy.SUCCEEDED)


def is_uplink_forwarding(event: Event) -> bool:
    """Return whether a line shows that a port of a bridge forwards traffic, other than the port of a guest."""
    return event.fields.get("state") == "forwarding" and not GUEST_PORT.fullmatch(event.fields["ifname"])


def network_reloads(view: TimelineIndex, node: str, after_us: int) -> Iterator[SignOfUse]:
    """Yield the later tasks that applied the network configuration without an error."""
    for at, task in view.events_with(node, "tid", NETWORKING, "task.end"):
        if at.us > after_us and task.fields["status"] == "OK":
            yield SignOfUse(at, task.evidence[:1])


def _started_guests(view: TimelineIndex, node: str, failed: Instant) -> SignOfUse | None:
    """Return the last start that made up for pve-guests, unless a guest is still waiting for its turn."""
    due = _guests_to_start(view, node, failed)
    if not due:
        return SignOfUse(failed, ()) if _are_all_guests_known(view) else _start_of_all(view, node, failed)
    starts = list(filter(None, (_first_attempt(view, node, guest, failed) for guest in due)))
    return max(starts, key=_time_of) if len(starts) == len(due) else None


def _guests_to_start(view: TimelineIndex, node: str, at: Instant) -> list[str]:
    """Return the guests that pve-guests starts on a node. It leaves those under HA to the LRM.

    A guest whose configuration is missing counts if pve-guests has started or stopped it before.
    """
    setup = setup_of(view)
    handled = (task.guest for task in guest_requests(view) if (task.node, task.program) == (node, AUTOSTART))
    unconfigured = set() if _are_all_guests_known(view) else set(handled).difference(setup.guest_ids)
    local = (guest for guest, last in setup.last_nodes.items() if moves_of(view, guest).node_at(at, last) == node)
    due = unconfigured.union(guest for guest in local if starts_at_boot(view, guest, node, at))
    return sorted(guest for guest in due if setup.ha_resource(guest, at).value is None)


def _are_all_guests_known(view: TimelineIndex) -> bool:
    setup = setup_of(view)
    listed = {f"{row['type']}:{row['vmid']}" for dump in view.dumps("vmlist") for row in dump.rows}
    return setup.has_all_guests or (bool(listed) and listed.issubset(setup.guest_ids))


def _first_attempt(view: TimelineIndex, node: str, guest: str, failed: Instant) -> SignOfUse | None:
    """Return when a guest got its turn in a boot. A later start that fails is a failure of the guest, not of the unit."""
    boot = view.boot_at(node, failed)
    booted = boot.start if boot and boot.start else failed
    for task in requests_between(view, guest, booted.us, FOREVER_US):
        is_later_start = task.type in STARTING_TASKS and task.at >= failed
        is_removed = task.type in REMOVING_TASKS and task.has_succeeded
        if is_later_start or is_removed or task.has_started_guest:
            return SignOfUse(task.end or task.at, task.evidence[:1])
    listing = listed_processes(view).get(guest)
    if listing is None or listing.at < failed:
        return None
    return SignOfUse(listing.at.meant_as(Meaning.DETECTED), listing.evidence)


def _start_of_all(view: TimelineIndex, node: str, failed: Instant) -> SignOfUse | None:
    tasks = finished_tasks(view, "startall").get("", ())
    return next(
        (SignOfUse(task.end, task.evidence) for task in tasks if task.node == node and task.start > failed), None
    )


def _raised_network(view: TimelineIndex, node: str, failed: Instant) -> SignOfUse | None:
    """Return the first sign that the network was set up. A bridge that still lacks its port has a state of its own."""
    changes = view.events_between(node, failed.us + 1, FOREVER_US, "bridge_port_state")
    uplinks = (
        SignOfUse(at, change.evidence[:1])
        for at, change in changes
        if is_uplink_forwarding(change) and _may_be_main_bridge(view, node, change.fields["bridge"], at)
    )
    return min((*uplinks, *network_reloads(view, node, failed.us)), key=_time_of, default=None)


def _may_be_main_bridge(view: TimelineIndex, node: str, bridge: str, at: Instant) -> bool:
    """Return whether a bridge can lead to the gateway. A failed setup still raises others, and Docker has its own."""
    candidates = setup_of(view).main_bridges(node, at).value
    return bridge in candidates if candidates else bridge.startswith("vmbr")


def _used_pools(view: TimelineIndex, node: str, failed: Instant) -> SignOfUse | None:
    """Return when each ZFS storage with guests had been used. Proxmox VE imports a pool itself when it needs one."""
    setup = setup_of(view)
    pools = (storage.id for storage in setup.storages_on(node, failed) if storage.type == "zfspool")
    needed = [pool for pool in pools if setup.guests_on([pool], failed)]
    first_uses = (min(starts_from_storage(view, node, pool, failed), key=_time_of, default=None) for pool in needed)
    uses = list(filter(None, first_uses))
    return max(uses, key=_time_of, default=None) if len(uses) == len(needed) else None


def _used_pool(pool: str, view: TimelineIndex, node: str, failed: Instant) -> SignOfUse | None:
    """Return the first start of a guest from a pool. Its unit also fails if another one has imported it first."""
    storages = (storage.id for storage in storages_on_pool(view, node, pool, failed) if storage.type == "zfspool")
    starts = (start for storage in storages for start in starts_from_storage(view, node, storage, failed))
    return min(starts, key=_time_of, default=None)


def _time_of(sign: SignOfUse) -> int:
    return sign.at.us


_SIGNS_OF_WORK: Mapping[str, Callable[[TimelineIndex, str, Instant], SignOfUse | None]] = {
    AUTOSTART: _started_guests,
    NETWORKING: _raised_network,
    "zfs-import-cache": _used_pools,
    "zfs-import-scan": _used_pools,
}
