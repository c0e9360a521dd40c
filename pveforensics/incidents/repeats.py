"""What the repeats of a failure have in common."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.timebase import MINUTE, Instant

_AFTER_BACKUP_US = 30 * MINUTE


def follow_backup_starts(index: CaseIndex, starts: Sequence[Instant], nodes: Sequence[str]) -> bool:
    """Return whether one of these nodes began a backup shortly before each start."""
    kinds = ("backup.job_start", "backup.guest_start")
    backups = [index.event_series(node, kind).by_time for node in nodes for kind in kinds]
    return all(any(events.touching(start.us - _AFTER_BACKUP_US, start.us) for events in backups) for start in starts)
