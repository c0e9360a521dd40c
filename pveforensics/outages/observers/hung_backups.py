"""The backups that waited for their storage. Such a task logs nothing, and fails only when somebody stops it."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.jobs.backup_runs import BackupRun, runs_of_node
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, Event, Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.timebase import MINUTE, Instant

_SHORTEST_HANG_US = 3 * MINUTE
"""The NFS and SMB clients wait this long before they consider their server unresponsive."""


def observe_hung_backups(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each backup that made no progress while its storage was offline, and the lock that it held."""
    for outage in intervals:
        if outage.state != "offline" or outage.start is None or not outage.fields.get("backing_up"):
            continue
        run = next((run for run in reversed(runs_of_node(view, outage.node)) if run.start <= outage.start), None)
        if run and run.scope and run.scope.storage in outage.fields["ids"].split():
            yield from _of_waiting_run(view, run, run.scope.storage, outage, outage.start)


def _of_waiting_run(
    view: TimelineIndex, run: BackupRun, storage: str, outage: Interval, since: Instant
) -> Iterator[Observation]:
    guest, node = outage.fields["backing_up"], outage.node
    begun = _line_about(run, guest, "backup.guest_start")
    # A backup that succeeded was late at most, and the storage may only have been too busy to answer a poll.
    if begun is None or begun.at is None or _line_about(run, guest, "backup.guest_end") or run.task.has_succeeded:
        return
    error = _line_about(run, guest, "backup.guest_failed")
    end = min(
        filter(None, (error.at if error else None, run.task.end, boot_end_after(view, node, since))), default=None
    )
    lapsed = Instant(int(outage.fields[LAPSED_AT])) if LAPSED_AT in outage.fields else None
    waited_until = min(filter(None, (end, outage.end, lapsed, view.last_sign(node))), default=since)
    if waited_until.us - since.us < _SHORTEST_HANG_US:
        return
    backup = Capability(Aspect.BACKUP, f"{guest}:{storage}")
    hang = Observation(backup, begun.at, Effect.HUNG, begun.evidence[:1], node=node, is_inferred=True)
    hang = replace(hang, until_us=(end or waited_until).us - 1, is_open=not (end or outage.end or lapsed))
    yield hang
    yield replace(hang, at=since, evidence=outage.evidence[:1])
    yield replace(hang, capability=Capability(Aspect.UNLOCKED, guest), effect=Effect.FAILING)


def _line_about(run: BackupRun, guest: str, kind: str) -> Event | None:
    own = [event for event in run.lines(kind) if event.fields["vmid"] == guest.partition(":")[2]]
    # The log of the task repeats the line of the journal, but without its time.
    return min(own, key=lambda event: event.at is None or event.at.is_approximate, default=None)
