"""A backup that hangs is an outage from its start, and not only from the error with which it ends."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.jobs.backup_hangs import backup_hung_by
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.observers.logs import good_backups


def observe_hung_backups(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each backup that made no progress while a storage was offline or stalled, its lock, and its repeats."""
    for outage in intervals:
        hung = backup_hung_by(view, outage)
        if hung is None or not hung.is_overdue:
            continue
        backup = Capability(Aspect.BACKUP, f"{hung.guest}:{hung.storage}")
        hang = Observation(backup, hung.start, Effect.HUNG, hung.evidence, node=outage.node, is_inferred=True)
        hang = replace(hang, until_us=hung.until.us - 1, is_open=hung.is_ongoing, condition="hung")
        yield hang
        # The backup may have begun long before the outage to which it belongs.
        yield replace(hang, at=outage.start or hung.start, evidence=outage.evidence[:1])
        yield replace(hang, capability=Capability(Aspect.UNLOCKED, hung.guest), effect=Effect.FAILING, condition="")
        yield from good_backups(view, backup, hung.storage)
