"""Applies the correction of a wrong hardware clock, which one file records, to the other files of its node.

journald begins a new file when the clock jumps, so only the boot ID connects the correction with the start of its boot.
"""

from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.clocks.dating.boot_clocks import LONGEST_WRONG_CLOCK_US, WrongBootClock, clock_us
from pveforensics.clocks.dating.file_stamps import local_us_in_year
from pveforensics.clocks.dating.zones import NodeZone
from pveforensics.common.grouping import group_by_key
from pveforensics.model import MisdatedBoot
from pveforensics.sources.readings import CoveredStretch, MatchedLine, ScannedLog, WrittenStamp
from pveforensics.timebase import DAY, SECOND, Instant

_STEPS = frozenset({"clock_stepped", "journal_clock_step"})
_LARGEST_STEP_S = 1e10


class _BootClockStep(NamedTuple):
    """A clock that was set forward by `size_us`, so that it showed `at_us`."""

    path: str
    boot_id: str
    at_us: int
    size_us: int


def find_misdated_boots(scans: Sequence[ScannedLog], node_of_path: Mapping[str, str]) -> dict[str, list[MisdatedBoot]]:
    """Return the boots of each node whose clock was corrected by more than a day in their first hour, newest first."""
    starts_us = {record.boot_id: at_us for scan in scans for at_us, record in _records_of_boots(scan, {"boot_started"})}
    found: dict[str, tuple[str, MisdatedBoot]] = {}
    for step in (*_logged_steps(scans), *_steps_between_files(scans)):
        start_us = starts_us.get(step.boot_id)
        if start_us is None or abs(step.size_us) <= DAY:
            continue
        wrong_us = step.at_us - step.size_us
        if 0 <= wrong_us - start_us <= LONGEST_WRONG_CLOCK_US:
            boot = MisdatedBoot(step.boot_id, start_us, wrong_us, step.size_us)
            found.setdefault(step.boot_id, (node_of_path.get(step.path, ""), boot))
    return dict(group_by_key(sorted(found.values(), key=lambda pair: -(pair[1].first_us + pair[1].step_us))))


def _logged_steps(scans: Sequence[ScannedLog]) -> Iterator[_BootClockStep]:
    for scan in scans:
        for at_us, record in _records_of_boots(scan, _STEPS):
            yield _BootClockStep(scan.path, record.boot_id, at_us, _step_us(record))


def _steps_between_files(scans: Sequence[ScannedLog]) -> Iterator[_BootClockStep]:
    """Yield how the wall clock moved against the monotonic clock from one journal to the next. `date -s` logs no size."""
    by_boot = group_by_key((part.boot_id, (scan.path, part)) for scan in scans for part in scan.boot_parts)
    for parts in by_boot.values():
        for (_, before), (path, after) in pairwise(sorted(parts, key=lambda pair: pair[1].first_uptime_us)):
            elapsed_us = after.first_uptime_us - before.last_uptime_us
            yield _BootClockStep(path, after.boot_id, after.first_us, after.first_us - before.last_us - elapsed_us)


def _records_of_boots(scan: ScannedLog, kinds: Container[str]) -> Iterator[tuple[int, MatchedLine]]:
    """Yield the records of these kinds that have both a boot ID and an absolute time, each after that time."""
    for record in scan.records:
        if record.kind in kinds and record.boot_id and record.stamp and record.stamp.epoch_us is not None:
            yield record.stamp.epoch_us, record


def _step_us(record: MatchedLine) -> int:
    """Return how far a clock was set forward, or 0 if the size is unreadable or absurd."""
    try:
        seconds = float(record.fields.get("seconds", ""))
    except ValueError:
        return 0
    return round(seconds * SECOND) if abs(seconds) < _LARGEST_STEP_S else 0


def find_misdated_runs(scan: ScannedLog, boots: Sequence[MisdatedBoot], zone: NodeZone) -> Iterator[WrongBootClock]:
    """Yield a correction for each run of lines that lies entirely within the wrong times of one of `boots`.

    With a dead battery, every boot begins at the same wrong time. Lines without a boot ID are then attributed to the
    newest boot, because that is the one which commands such as `systemctl status` show.
    """
    for run in scan.runs:
        fitting = [boot for boot in boots if _is_within(run, boot, zone)]
        if not fitting:
            continue
        ids = {record.boot_id for record in scan.records if run.first_line <= record.line <= run.last_line} - {""}
        own = next((boot for boot in fitting if not ids or boot.boot_id in ids), None)
        if own is not None:
            wrong = _stamp_like(run.last, own.last_us, zone)
            right = _stamp_like(run.last, own.last_us + own.step_us, zone)
            # The kernel's banner can be the line just above the first run of its boot.
            yield WrongBootClock(run.first_line - 1, run.last_line + 1, clock_us(wrong) or 0, right)


def _is_within(run: CoveredStretch, boot: MisdatedBoot, zone: NodeZone) -> bool:
    year = Instant(boot.first_us).as_datetime().year
    edges_us = (_epoch_us(stamp, year, zone) for stamp in (run.first, run.last))
    return all(edge_us is not None and boot.has_shown(edge_us) for edge_us in edges_us)


def _epoch_us(stamp: WrittenStamp, assumed_year: int, zone: NodeZone) -> int | None:
    if stamp.epoch_us is not None:
        return stamp.epoch_us
    local_us = local_us_in_year(stamp, stamp.year or assumed_year)
    return None if local_us is None else local_us - zone.offsets(local_us)[0]


def _stamp_like(pattern: WrittenStamp, epoch_us: int, zone: NodeZone) -> WrittenStamp:
    """Return a time in the form of another timestamp: absolute, or local with or without its year."""
    if pattern.epoch_us is not None:
        return WrittenStamp("", epoch_us=epoch_us)
    # Offsets are looked up by local time, which the first lookup approximates.
    rough_local_us = epoch_us + zone.offsets(epoch_us)[0]
    local = Instant(epoch_us + zone.offsets(rough_local_us)[0]).as_datetime()
    return WrittenStamp(
        "",
        year=None if pattern.year is None else local.year,
        month=local.month,
        day=local.day,
        second_of_day=local.hour * 3600 + local.minute * 60 + local.second,
        micro=local.microsecond,
    )
