"""Finds what narrows down a failure that involves a storage, where no line states its cause."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.history.storage.sampled_storages import find_exhaustion
from pveforensics.history.storage.storage_signs import STORAGE_EVENTS, may_be_storage_trouble
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import (
    failure_time,
    quoted_reason,
)
from pveforensics.incidents.record import AssessedIncident
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import CauseBasis, Finding
from pveforensics.model.outages import Depth
from pveforensics.setup.earlier.storages import storages_at
from pveforensics.timebase import MINUTE, Instant


class FullStorage(NamedTuple):
    """The first sample that shows a storage full. `guest` is empty unless it is known to have had a disk there."""

    storage: MetricSubject
    sample: MetricSample
    guest: str


class UnaffectedClients(NamedTuple):
    """The other nodes that kept using a storage which `node` could not reach, with a sample of each."""

    storage: str
    node: str
    peers: Sequence[str]
    samples: Sequence[MetricSample]


def find_full_storages(index: CaseIndex, incident: AssessedIncident, view: TimelineIndex) -> Iterator[FullStorage]:
    """Yield the storages of a guest that had filled up when the guest failed without an error of its own."""
    root = incident.cause.finding
    at = failure_time(root)
    if at is None or not _is_unexplained_failure_of_guest(incident):
        return
    guest, node = root.guests[0], root.nodes[0]
    own = index.case.history.storages_at(guest, at)
    # After a move of its disks, nothing shows where they had been.
    names = own or _find_storages_for_disks(view, guest, at)
    store = view.timeline.metric_store
    for storage in store.subjects("storage"):
        is_candidate = storage.node == node and storage.name in names
        full = find_exhaustion(store, storage, None, at) if is_candidate else None
        # A storage that was never seen with free space has not changed.
        if full and full.persists and full.last_free:
            yield FullStorage(storage, full.first, guest if own else "")


def _find_storages_for_disks(view: TimelineIndex, guest: str, at: Instant) -> list[str]:
    """Return the storages that can have held the disks of a guest, as opposed to only backups or ISO images."""
    content = "images" if guest.startswith("vm:") else "rootdir"
    storages = storages_at(view, at).value or {}
    return [name for name, storage in storages.items() if storage.may_hold(content)]


def _is_unexplained_failure_of_guest(incident: AssessedIncident) -> bool:
    root = incident.cause.finding
    is_open = incident.cause.basis is CauseBasis.UNKNOWN or root.rule == "guest-process-ended"
    is_of_one_guest = incident.view.depth is Depth.GUEST and len(root.guests) == len(root.nodes) == 1
    return is_open and is_of_one_guest and not (incident.trigger or quoted_reason(root))


def find_unaffected_clients(incident: AssessedIncident, view: TimelineIndex) -> UnaffectedClients | None:
    """Return the other clients of a storage that one node lost for no stated reason, if all of them kept using it."""
    root = incident.cause.finding
    if not _is_unexplained_loss_of_storage(root) or root.start is None or root.end is None:
        return None
    node, name = root.nodes[0], root.storages[0]
    storage = (storages_at(view, root.start).value or {}).get(name)
    if storage is None or not storage.servers:
        return None
    peers = [peer for peer in view.nodes if peer != node and storage.is_usable_on(peer)]
    samples = [_find_undisturbed_poll(view, peer, name, root.start, root.end) for peer in peers]
    if not samples or not all(samples):
        return None
    return UnaffectedClients(name, node, peers, list(filter(None, samples)))


def _is_unexplained_loss_of_storage(failure: Finding) -> bool:
    is_single = len(failure.nodes) == len(failure.storages) == 1
    return failure.rule == "storage-offline" and is_single and not failure.headline.because


def _find_undisturbed_poll(
    view: TimelineIndex, node: str, storage: str, start: Instant, end: Instant
) -> MetricSample | None:
    """Return a sample that a node took of a storage within a period, if its log covers that and has no storage error."""
    events = view.events_between(node, start.us - MINUTE, end.us + MINUTE, *STORAGE_EVENTS)
    if any(may_be_storage_trouble(event) for _, event in events) or not view.covered(node, start, end):
        return None
    samples = view.timeline.metric_store.samples(MetricSubject("storage", storage, node), start, end)
    within = (sample for sample in samples if start <= sample.start and sample.at <= end)
    return next((sample for sample in within if sample.percent(Quantity.DISK_USED) is not None), None)
