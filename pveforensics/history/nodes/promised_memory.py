"""Compares the memory that guests were configured with to what their node or their limit allowed at an OOM kill."""

from collections.abc import Iterator, Sequence

from pveforensics.bundle.limits import KIB, MIB, size_words
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.storage.thin_provisioning import PromisedCapacity
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.evidence import whole_number
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Guest
from pveforensics.setup.references import parse_properties
from pveforensics.sources.task_types import STOPPING_TASKS
from pveforensics.timebase import SECOND, Instant

_SAMPLED_S = 1800
"""Samples from before the last day are averages over this time."""
_LATEST_KILLS = 20
"""A node that is short of memory can log thousands of kills, and each comparison reads all guests."""


def find_memory_limits(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the position of each OOM kill with the limit of its cgroup, or whether its node was `overcommitted`."""
    of_vms = []
    for position, kill in enumerate(intervals):
        if kill.state != "exhausted" or kill.start is None or not kill.is_about("memory"):
            continue
        if kill.fields["limit"]:
            yield position, _describe_limit(view, kill, kill.start)
        # If the largest process was no VM, it may have exhausted the memory whatever the guests had.
        elif (kill.fields["scope"], kill.fields["victim"]) == ("host", "guest") and not kill.fields["numa"]:
            of_vms.append((position, kill.node, kill.start))
    for position, node, at in of_vms[-_LATEST_KILLS:]:
        if memory := overcommitment_of_memory(view, node, at):
            yield position, memory.as_fields()


def _describe_limit(view: TimelineIndex, kill: Interval, at: Instant) -> dict[str, str]:
    """Return the limit that the kernel logged, and the configured one of a guest if that is now higher."""
    logged = view.events_between(kill.node, at.us - SECOND, (kill.end or at).us, "host.oom_limit")
    limits = {int(event.fields["limit_kib"]) * KIB for _, event in logged}
    if len(limits) != 1:
        return {}
    is_of_guest = kill.fields["limit"] == "guest"
    guest = setup_of(view).guest(kill.fields["guest"], newest_time(view)).value if is_of_guest else None
    limit, configured = limits.pop(), _memory_of(guest) if guest else 0
    return {"size": size_words(limit), "raised_to": size_words(configured) if configured > limit else ""}


def overcommitment_of_memory(view: TimelineIndex, node: str, at: Instant) -> PromisedCapacity | None:
    """Return the memory of a node and that of the guests that are shown to have been running, if they had more."""
    size = _memory_of_node(view, node, at)
    setup = setup_of(view)
    guests = filter(None, (setup.guest(sid, at).value for sid in setup.guest_ids if size))
    local = (guest for guest in guests if moves_of(view, guest.sid).node_at(at, guest.node) == node)
    running = (guest for guest in local if _was_running(view, guest, node, at))
    promised = sum(map(_memory_of, running))
    if promised <= size:
        return None
    return PromisedCapacity(size_words(size), size_words(promised))


def _memory_of(guest: Guest) -> int:
    return whole_number(parse_properties(guest.options.get("memory", ""), "current").get("current")) * MIB


def _memory_of_node(view: TimelineIndex, node: str, at: Instant) -> int:
    """Return the bytes of memory, or 0. Adding memory is a usual repair, and it takes a boot."""
    listings = view.snapshots_of(node, "meminfo")
    if listings and boot_end_after(view, node, at) is None:
        return whole_number(listings[-1].fields.get("total_kib")) * KIB
    for sample in reversed(view.timeline.metric_store.samples(MetricSubject("node", node), at.plus(-_SAMPLED_S), at)):
        if total := sample.values.get(Quantity.MEMORY_TOTAL):
            return round(total)
    return 0


def _was_running(view: TimelineIndex, guest: Guest, node: str, at: Instant) -> bool:
    if samples := view.timeline.metric_store.samples(MetricSubject("guest", guest.vmid), at.plus(-_SAMPLED_S), at):
        return samples[-1].is_running
    tasks = requests_between(view, guest.sid, view.booted_us(node, at), at.us)
    changes = [task for task in tasks if task.has_started_guest or task.type in STOPPING_TASKS]
    return bool(changes) and changes[-1].has_started_guest
