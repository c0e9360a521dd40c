"""What the repeats of a failure have in common: the weekday, the time of day, or a backup."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Finding
from pveforensics.model.wording import WEEKDAYS, local_time, time_words
from pveforensics.timebase import MINUTE, Instant

_LEAST_REPEATS = 3
"""Two failures share a weekday by chance in one case of seven."""

_SAME_TIME_MINUTES = 30
_MINUTES_PER_DAY = 24 * 60
_AFTER_BACKUP_US = 30 * MINUTE


def describe_pattern(index: CaseIndex, starts: Sequence[Instant], failure: Finding) -> str:
    """Return a sentence on what is true of every start, or nothing if they fall on too few days or share nothing."""
    days = [local_time(start, index.clock).date() for start in starts]
    if len(set(days)) < _LEAST_REPEATS:
        return ""
    parts = []
    if len({day.weekday() for day in days}) == 1:
        parts.append(f"on a {WEEKDAYS[days[0].weekday()]}")
    if typical := _typical_time(index, starts):
        parts.append(f"at about {time_words(typical, index.clock)}")
    if failure.class_ != "task_failure" and _follow_backup_starts(index, starts, failure.nodes):
        parts.append("within 30 minutes after the start of a backup")
    return f"Each began {' '.join(parts)}." if parts else ""


def _typical_time(index: CaseIndex, starts: Sequence[Instant]) -> Instant | None:
    """Return the start with the median time of day, if all are close together. They may surround midnight."""

    def minute_of_day(moment: Instant) -> int:
        local = local_time(moment, index.clock)
        return local.hour * 60 + local.minute

    def distance(moment: Instant) -> int:
        half_day = _MINUTES_PER_DAY // 2
        return (minute_of_day(moment) - minute_of_day(starts[0]) + half_day) % _MINUTES_PER_DAY - half_day

    ordered = sorted(starts, key=distance)
    is_close = distance(ordered[-1]) - distance(ordered[0]) <= _SAME_TIME_MINUTES
    return ordered[len(ordered) // 2] if is_close else None


def _follow_backup_starts(index: CaseIndex, starts: Sequence[Instant], nodes: Sequence[str]) -> bool:
    """Return whether one of these nodes began a backup shortly before each start."""
    kinds = ("backup.job_start", "backup.guest_start")
    backups = [index.event_series(node, kind).by_time for node in nodes for kind in kinds]
    return all(any(events.touching(start.us - _AFTER_BACKUP_US, start.us) for events in backups) for start in starts)
