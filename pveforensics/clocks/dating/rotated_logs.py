"""Groups the files of a rotated log by name, and determines whether they are complete and continue each other."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.clocks.dating.file_clock import FileClock
from pveforensics.common.grouping import group_by_key
from pveforensics.sources.logfiles import is_full_system_log, log_of_file, rotation_of, rotations_between
from pveforensics.sources.logs.coverage import BACK_US, HOLE_US
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import Instant


def rotation_sets(scans: Sequence[ScannedLog]) -> list[list[ScannedLog]]:
    """Group the files of each rotated log, newest first. A log that is not rotated forms a group of one."""
    sets = group_by_key((rotation_of(scan.path)[0], scan) for scan in scans)
    return [sorted(each, key=lambda scan: rotation_of(scan.path)[1]) for each in sets.values()]


def _log_identity(scan: ScannedLog, node_of_path: Mapping[str, str]) -> tuple[str, ...]:
    """Return a key that the files of one log share. `pve.1` and `pve.2` from two nodes are different logs."""
    return log_of_file(scan.path), scan.kind, node_of_path.get(scan.path, "")


def judge_rotation_sets(scans: Sequence[ScannedLog], node_of_path: Mapping[str, str]) -> list[ScannedLog]:
    """Return the logs with their programs and completeness judged by all files of their rotated log.

    Rotation cuts a log at an arbitrary point, so a single file can lack programs by chance. A file is therefore also
    marked complete if its rotated files together have the programs of a full system log.
    """
    programs: dict[tuple[str, ...], frozenset[str]] = defaultdict(frozenset)
    for scan in scans:
        programs[_log_identity(scan, node_of_path)] |= scan.programs
    judged = []
    for scan in scans:
        all_programs = programs[_log_identity(scan, node_of_path)]
        is_full_with_others = all_programs != scan.programs and is_full_system_log(scan.path, all_programs)
        is_whole = scan.whole or (is_full_with_others and not scan.lacks_events)
        judged.append(replace(scan, programs=all_programs, whole=is_whole, is_kernel_only=scan.programs == {"kernel"}))
    return judged


class RotatedPlace(NamedTuple):
    """The position of a file in its rotated log.

    `log` is the oldest file from which the log continues to this one without a gap. `joint` is the time at which the
    previous file ends, if this one continues it.
    """

    log: str
    joint: Instant | None = None


def find_rotated_places(
    scans: Sequence[ScannedLog], clocks: Mapping[str, FileClock], node_of_path: Mapping[str, str]
) -> dict[str, RotatedPlace]:
    """Return the position of every file in its rotated log, by path."""
    places = {scan.path: RotatedPlace(scan.path) for scan in scans}
    for series in rotation_sets(scans):
        for older, scan in pairwise(reversed(series)):
            joint = _end_if_continued(older, scan, clocks)
            if joint is not None and _log_identity(older, node_of_path) == _log_identity(scan, node_of_path):
                places[scan.path] = RotatedPlace(places[older.path].log, joint)
    return places


def _end_if_continued(older: ScannedLog, newer: ScannedLog, clocks: Mapping[str, FileClock]) -> Instant | None:
    """Return the time at which `older` ends if `newer` continues it directly.

    The result is None if a file is missing between them, if that cannot be determined, or if they overlap.
    """
    if rotations_between(older.path, newer.path) != 1 or not older.runs or not newer.runs:
        return None
    last_run = older.runs[-1]
    first_run = newer.runs[0]
    end = clocks[older.path].instant(last_run.last_line, last_run.last)
    start = clocks[newer.path].instant(first_run.first_line, first_run.first)
    if end is None or start is None:
        return None
    return end if -BACK_US <= start.us - end.us <= HOLE_US else None
