"""Finds what narrows down a failure that involves a storage, where no line states its cause."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.history.storage.sampled_storages import find_exhaustion
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import (
    failure_time,
    quoted_reason,
)
from pveforensics.incidents.record import AssessedIncident
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject
from pveforensics.model import CauseBasis
from pveforensics.model.outages import Depth
from pveforensics.setup.earlier.storages import storages_at
from pveforensics.timebase import Instant


class FullStorage(NamedTuple):
    """The first sample that shows a storage full."""

    storage: MetricSubject
    sample: MetricSample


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
            yield FullStorage(storage, full.first)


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
