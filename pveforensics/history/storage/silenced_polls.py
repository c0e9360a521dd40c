"""Finds the storages whose errors stopped although no poll has passed.

pvestatd logs the error of a plugin as it is, and several lack the ID of the storage (`storage_info` in
pve-storage:src/PVE/Storage.pm). It does not poll a disabled storage.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.episodes import is_stopping
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.row_times import newest_time
from pveforensics.index.storage_status import POLL_S, storages_that_timed_out
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import LAPSED_AT, ClosedBy, Event, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.service_table import unit_named_by
from pveforensics.timebase import FOREVER_US, Instant

POLLER = "pvestatd"
SLOW_ROUND_S = 120
"""On a busy node, one round of pvestatd can take this long."""

_OTHER_ERRORS = (
    "storage.poll_failed",
    "storage.smb_error",
    "storage.mount_failed",
    "storage.content_directory_failed",
    "command.failed",
)


def is_polled(outage: Interval) -> bool:
    """Return whether an outage rests on the polls of pvestatd. A job can fail while these succeed."""
    return outage.fields["source"] == "daemon" and any(POLLER in line.text for line in outage.evidence[-1:])


def without_false_silence(view: TimelineIndex, troubles: Sequence[Interval]) -> Iterator[Interval]:
    """Yield all problems. The last outage of a storage loses its `quiet` end if its silence has another reason."""
    newest = {trouble.subject: trouble for trouble in troubles if trouble.state == "offline" and trouble.start}
    for trouble in troubles:
        has_fallen_silent = trouble.fields["closed_by"] == ClosedBy.QUIET and is_polled(trouble)
        if has_fallen_silent and trouble.end and newest.get(trouble.subject) is trouble:
            yield _judge_silence(view, trouble, trouble.end)
        else:
            yield trouble


def _judge_silence(view: TimelineIndex, outage: Interval, last_error: Instant) -> Interval:
    node, name = outage.node, outage.fields["storage"]
    if _is_measured(view, MetricSubject("storage", name, node), last_error, None):
        return outage
    unproven = replace(outage, fields={**outage.fields, "closed_by": ClosedBy.LAST_MESSAGE})
    if is_disabled(view, name):
        return unproven
    is_same_boot = boot_end_after(view, node, last_error) is None
    if _was_poller_stopped(view, node, last_error):
        still_hangs = is_same_boot and name in storages_that_timed_out(view, node)
        return _without_end(outage) if still_hangs else unproven
    silent_since = last_possible_error(view, outage, last_error)
    if is_same_boot and is_missing_from_samples(view, node, name, last_error, silent_since):
        return _without_end(outage)
    return outage if view.covered(node, silent_since, silent_since.plus(SLOW_ROUND_S)) else unproven


def _without_end(outage: Interval) -> Interval:
    fields = {key: value for key, value in outage.fields.items() if key != LAPSED_AT}
    return replace(outage, end=None, fields={**fields, "closed_by": ClosedBy.NOTHING})


def is_disabled(view: TimelineIndex, name: str) -> bool:
    """Return whether a storage is disabled at the end of the logs. Only the last edit of storage.cfg has a time."""
    storage = setup_of(view).storages(newest_time(view)).or_else({}).get(name)
    return storage is not None and storage.disabled


def _was_poller_stopped(view: TimelineIndex, node: str, last_error: Instant) -> bool:
    """Return whether pvestatd ended within a round of an error, and was not restarted."""
    round_end = last_error.plus(SLOW_ROUND_S)
    kinds = ("service.started", "service.stopped", "service.failed")
    stopped = None
    for at, change in view.events_between(node, last_error.us, FOREVER_US, *kinds):
        if at > round_end and stopped is None:
            break
        if unit_named_by(change) == POLLER:
            stopped = None if change.kind == "service.started" else at
    return stopped is not None and not is_stopping(view, node, stopped)


def last_possible_error(view: TimelineIndex, outage: Interval, last_error: Instant) -> Instant:
    """Return until when pvestatd repeated errors that may be of a storage, and that are no older than its outage."""
    began = (outage.start or last_error).plus(-SLOW_ROUND_S)
    older = {_gist(error) for _, error in _errors_of_round(view, outage, began.plus(-SLOW_ROUND_S))}
    last = last_error
    while new := [at for at, error in _errors_of_round(view, outage, last) if _gist(error) not in older]:
        last = max(new)
    return last


def _errors_of_round(view: TimelineIndex, outage: Interval, since: Instant) -> Iterator[tuple[Instant, Event]]:
    """Yield the errors that may be of a storage, each with the time of its last repetition."""
    for at, error in view.events_between(outage.node, since.us + 1, since.plus(SLOW_ROUND_S).us, *_OTHER_ERRORS):
        if error.program == POLLER and _may_be_about(error, outage):
            yield max(at, error.last or at), error


def _gist(error: Event) -> tuple[str, ...]:
    return (error.kind, *error.fields.values())


def _may_be_about(error: Event, outage: Interval) -> bool:
    if named := error.fields.get("storage"):
        return named == outage.fields["storage"]
    # Without storage.cfg, the kind of each storage on a server is `network`.
    if error.kind == "command.failed":
        return "iscsi" in error.fields.get("command", "") and outage.fields["kind"] in ("iscsi", "lvm", "network")
    return error.kind != "storage.smb_error" or outage.fields["kind"] in ("cifs", "network")


def is_missing_from_samples(view: TimelineIndex, node: str, name: str, first: Instant, last: Instant) -> bool:
    """Return whether pvestatd measured only the other storages, from `first` until a round after `last`."""
    is_defined = any(storage.id == name for storage in setup_of(view).storages_on(node, newest_time(view)))
    until = last.plus(SLOW_ROUND_S)
    if not is_defined or _is_measured(view, MetricSubject("storage", name, node), first, until):
        return False
    others = (other for other in view.timeline.metric_store.subjects("storage") if other.node == node)
    return any(_is_measured(view, other, first.plus(POLL_S), until) for other in others)


def _is_measured(view: TimelineIndex, storage: MetricSubject, since: Instant, until: Instant | None) -> bool:
    samples = view.timeline.metric_store.samples(storage, since, until)
    return any(sample.values and sample.start >= since for sample in samples)
