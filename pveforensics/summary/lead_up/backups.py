"""Finds the periods in which a node ran backups."""

from collections.abc import Iterable, Iterator, Sequence

from pveforensics.model import BackupPeriod, Boot, Event
from pveforensics.timebase import Instant

_START = "backup.guest_start"
BACKUP_KINDS = frozenset({_START, "backup.guest_end", "backup.guest_failed", "backup.job_end"})


def backup_periods(events: Iterable[Event], boots: Sequence[Boot]) -> Iterator[BackupPeriod]:
    """Yield the backups in the events of one node. vzdump backs up one guest at a time."""
    dated = sorted((event.at, event.seq, event.kind) for event in events if event.at)
    for position, (start, _, kind) in enumerate(dated):
        if kind != _START:
            continue
        logged_ends = [at for at, _, following in dated[position + 1 : position + 2] if following != _START]
        next_at = dated[position + 1][0] if position + 1 < len(dated) else None
        yield BackupPeriod(start, min((*logged_ends, *_boot_ends(boots, start, next_at)), default=None))


def _boot_ends(boots: Sequence[Boot], start: Instant, limit: Instant | None) -> list[Instant]:
    """Return the ends of boots in a period. They cut off a backup without a message."""
    ends = (boot.end for boot in boots if boot.end and boot.has_ended)
    return [end for end in ends if start.us <= end.us and (limit is None or end.us <= limit.us)]
