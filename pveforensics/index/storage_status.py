"""How far the status of a storage can be trusted. `pvesm status` asks the storage, but the API repeats pvestatd."""

import math
from collections.abc import Iterator, Mapping

from pveforensics.index.by_node import remembered
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot
from pveforensics.timebase import Instant

CACHE_EXPIRES_S = 300
"""pmxcfs serves the last good status of a storage for this long (RRDEXPIRE in pve-cluster:src/pmxcfs/status.c)."""

POLL_S = 30
"""A running pvestatd has checked every storage, and has logged each one that is offline, within this time."""


def age_of_status(view: TimelineIndex, status: Snapshot) -> int:
    """Return how many seconds older than its output a status can be."""
    if not status.fields.get("is_cached") or status.at is None:
        return 0
    sent = times_of_metrics(view, status.node)
    # On a busy node, the last report of pvestatd is copied long before the status is asked for.
    gap_s = min((math.ceil(abs(status.at.seconds_since(at))) for at in sent), default=CACHE_EXPIRES_S)
    return POLL_S if gap_s <= POLL_S else min(gap_s + POLL_S, CACHE_EXPIRES_S)


@remembered
def times_of_metrics(view: TimelineIndex, node: str) -> list[Instant]:
    """Return when a node last sent its metrics, according to each copy of /etc/pve/.rrd."""
    rows = (row for dump in view.dumps("metrics") for row in dump.rows if row["name"] == node)
    return list(filter(None, (row_time(view, node, row["time"]) for row in rows)))


def trusted_status(view: TimelineIndex, status: Snapshot, row: Mapping[str, str]) -> str:
    """Return the status in a row, unless it is a cached `active` that something newer contradicts.

    The result is `unknown` if the storage did not respond at the time. It is empty if the status may merely be older
    than a logged error, which leaves the decision to the log.
    """
    shown = row.get("status", "")
    if shown != "active" or not status.fields.get("is_cached") or status.at is None:
        return shown
    node, storage = status.node, row["storage"]
    reports = _last_reports(view, node)
    reported = reports.get(storage)
    # pvestatd reports all active storages with the same time.
    is_left_out = reported is not None and max(reports.values()).seconds_since(reported) >= POLL_S
    if is_left_out or storage in storages_that_timed_out(view, node):
        return "unknown"
    oldest = status.at.plus(-age_of_status(view, status))
    since = max(oldest, reported or oldest)
    errors = view.events_between(node, since.us, status.at.plus(POLL_S).us, "storage.offline", "storage.unreachable")
    return "" if any(error.fields.get("storage") == storage for _, error in errors) else shown


@remembered
def _last_reports(view: TimelineIndex, node: str) -> Mapping[str, Instant]:
    """Return when pvestatd last found each storage of a node active, according to /etc/pve/.rrd."""
    store = view.timeline.metric_store
    own = (subject for subject in store.subjects("storage") if subject.node == node)
    return {subject.name: sample.at for subject in own for sample in store.latest(subject)}


def timed_out_paths(view: TimelineIndex, node: str) -> Iterator[tuple[Snapshot, Mapping[str, str]]]:
    """Yield the paths that the collection script could not look up in time, one for each mount."""
    for dump in view.snapshots_of(node, "referenced_paths")[-1:]:
        yield from ((dump, row) for row in dump.rows if row["state"] == "timeout")


@remembered
def storages_that_timed_out(view: TimelineIndex, node: str) -> set[str]:
    """Return the storages whose mount did not answer the collection script."""
    mounts = {row["mount"] for _, row in timed_out_paths(view, node)}
    sections = (row for dump in view.dumps("storage_cfg") for row in dump.rows)
    return {row["_id"] for row in sections if row.get("path", f"/mnt/pve/{row['_id']}") in mounts}
