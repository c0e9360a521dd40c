"""Finds the node from which a guest came, if only its replication job shows that.

A job is reversed when its guest moves to its target. Only a migration takes the time of the last sync along, so the
first run after any other move has none (pve-guest-common:src/PVE/ReplicationState.pm).
"""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.cluster.membership import losses_by_span
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval
from pveforensics.rulepack.reasons import ssh_target
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import HOUR, Instant

_WITHOUT_LAST_SYNC = LazyPattern(r"prepare-local-job .*--last_sync 0\b")


def find_former_node(view: TimelineIndex, stay: Interval, since: Instant) -> Interval | None:
    """Return the absence of the node from which a guest came, if nothing else explains the stay that it began then."""
    if stay.fields["came_from"]:
        return None
    attempts = sorted(_find_first_syncs(view, stay, since), key=lambda attempt: attempt[0].us)
    for at, target, line in attempts:
        for loss in losses_by_span(view, target).touching(at.us, at.us):
            is_during_stay = loss.start is not None and loss.start < since and (stay.end is None or at < stay.end)
            if is_during_stay and not _had_failed_before(loss, (at for at, _, _ in attempts)):
                return replace(loss, evidence=line)
    return None


def _find_first_syncs(
    view: TimelineIndex, stay: Interval, since: Instant
) -> Iterator[tuple[Instant, str, tuple[Evidence, ...]]]:
    """Yield the time, the target and the line of each failed run of a job that had never succeeded on this node."""
    for job in setup_of(view).replication(stay.guest, since).or_else(()):
        for at, failure in view.events_with(stay.fields["node"], "jobid", job.id, "replication.job_failed"):
            error = failure.fields.get("error", "")
            if _WITHOUT_LAST_SYNC.search(error):
                yield at, ssh_target(error), failure.evidence[:1]


def _had_failed_before(loss: Interval, attempts: Iterable[Instant]) -> bool:
    """Return whether the job was already on this node, where it has never worked. It retries twice an hour."""
    return any(loss.start and 0 < loss.start.us - at.us <= HOUR for at in attempts)
