"""Finds the boot time for logs that count seconds since boot: `dmesg`, and crash logs from kdump or pstore."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.clocks.dating.file_clock import FileClock, KernelStart
from pveforensics.clocks.dating.zones import ZonesByNode
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.boot_list import start_of_journal
from pveforensics.sources.identity import name_said
from pveforensics.sources.readings import Document, NodeNames, ScannedLog
from pveforensics.timebase import HOUR, MINUTE, SECOND, Instant, TimeBasis, local_us, parse_local, parse_offset

_STAMP = LazyPattern(
    r"(?<!\d)(20\d\d)-?(\d\d)-?(\d\d)[-_T]?([01]\d|2[0-3])[:.]?([0-5]\d)(?:[:.]?([0-5]\d))?(?!\d)", re.ASCII
)
"""The local time in the name of a crash dump directory. kdump-tools uses minutes, and other tools use seconds."""
# systemd-pstore names its directories by the seconds since 1970.
_PSTORE = LazyPattern(r"/pstore/(?:[^/]*/)*?(\d{10})(?:/|$)", re.ASCII)
_DUMP_US = 60 * SECOND  # The kernel that writes the dump needs this long to start.
_OF_EARLIER_BOOT = LazyPattern(r"(?:^|/)dmesg\.\d+(?:\.gz)?$", re.ASCII)
"""The files in which Debian keeps the messages of earlier boots. Nothing in them identifies the boot."""
_SLACK_US = 5 * SECOND  # Timestamps and kernel seconds of one boot disagree by up to this much.
_SHUTDOWN_KINDS = frozenset({"clean_reboot_requested", "clean_poweroff_requested", "clean_kexec_requested"})
_RECORDS = frozenset({"last", "last_json", "wtmp", "wtmpdb", "utmpdump", "boot_list"})


def recorded_starts(
    documents: Sequence[Document], naming: NodeNames, zoned: ZonesByNode
) -> Mapping[str, list[KernelStart]]:
    """Return the boots of each node according to `last`, wtmp, `journalctl --list-boots`, `who -b` and `uptime -s`."""
    found: dict[str, list[KernelStart]] = defaultdict(list)
    for document in documents:
        for dump in document.snapshots if document.kind in _RECORDS else ():
            node = name_said(dump.node, naming.aliases) or naming.node_of_path.get(document.path, "")
            for text in _boot_times(dump.rows):
                # The format is `2026-11-22 09:46:10 CET`, and the zone is optional.
                local, zone = parse_local(text[:19]), text[19:].strip()
                if local is not None:
                    offset = parse_offset(zone) if zone else None
                    offset = zoned.zone(node, document.path).offsets(local)[0] if offset is None else offset
                    # `last` shows only minutes, and a boot is recorded some seconds after the kernel starts.
                    found[node].append(KernelStart(local - offset, 60 * SECOND, TimeBasis.ZONE_INFERRED))
    return found


def _boot_times(rows: Sequence[Mapping[str, str]]) -> Iterator[str]:
    """Yield the boot times in the rows of a boot list or of login records, as they are written."""
    journal_start = start_of_journal(rows)
    for row in rows:
        # A boot list has the time in `first`. The other records have it in `start`, but also list logins.
        if row.get("first", "") != journal_start:
            yield row.get("first", "")
        elif row.get("what") == "reboot":
            yield row.get("start", "")


def kernel_starts_by_log(
    scans: Sequence[ScannedLog],
    clocks: Mapping[str, FileClock],
    naming: NodeNames,
    recorded: Mapping[str, list[KernelStart]],
) -> dict[str, KernelStart | None]:
    """Return the boot time for each log by path, or None where it is unknown.

    The best source is a line in the same log with both a timestamp and an uptime. The next best is such a line in
    another log of the node, and the last is the list of `recorded` boots.
    """
    of_log: dict[str, list[KernelStart]] = {}
    of_node: dict[str, list[KernelStart]] = defaultdict(list)
    for scan in scans:
        of_log[scan.path] = _starts_of_boots(_times_with_uptime(scan, clocks[scan.path]))
        of_node[naming.node_of_path.get(scan.path, "")].extend(of_log[scan.path])
    starts: dict[str, KernelStart | None] = {}
    for scan in scans:
        node = naming.node_of_path.get(scan.path, "")
        if of_log[scan.path]:
            starts[scan.path] = _latest(of_log[scan.path])
        elif any(record.kind == "kernel_panic" for record in scan.records):
            # A boot that ended in a panic cannot be the running one.
            lines = _dated_lines_of_node(node, scans, clocks, naming)
            starts[scan.path] = _start_of_crashed_boot(scan, clocks[scan.path], of_node[node], lines)
        elif _OF_EARLIER_BOOT.search(scan.path):
            starts[scan.path] = None
        else:
            # Any other file with only uptimes (dmesg) belongs to the running boot.
            starts[scan.path] = _latest(of_node[node] or recorded.get(node, []))
    return starts


def _latest(starts: Iterable[KernelStart]) -> KernelStart | None:
    return max(starts, key=lambda start: start.us, default=None)


class _KernelLine(NamedTuple):
    """A line that has both a wall-clock time and an uptime."""

    at: Instant
    uptime_us: int

    @property
    def boot_us(self) -> int:
        """The boot time that this line implies."""
        return self.at.us - self.uptime_us


def _times_with_uptime(scan: ScannedLog, clock: FileClock) -> Iterator[_KernelLine]:
    """Yield the lines of a log that have both a wall-clock time and an uptime."""
    for record in scan.records:
        if record.uptime_us is not None and (at := clock.instant(record.line, record.stamp)) is not None:
            yield _KernelLine(at, record.uptime_us)


def _starts_of_boots(lines: Iterable[_KernelLine]) -> list[KernelStart]:
    """Return the start of each boot in a log. A new boot begins where the uptime falls by more than a minute."""
    boots: list[list[_KernelLine]] = []
    for line in lines:
        if not boots or line.uptime_us < boots[-1][-1].uptime_us - MINUTE:
            boots.append([])
        boots[-1].append(line)
    return [_start_of_boot(boot) for boot in boots]


def _start_of_boot(lines: Sequence[_KernelLine]) -> KernelStart:
    """Estimate when a boot started. A line is never logged before it happens, so the earliest estimate is the best."""
    ranked = sorted(lines, key=lambda line: line.boot_us)
    best, middle = ranked[0], ranked[len(ranked) // 2]
    # Lines from the first minute can all have been logged late.
    delay_us = 0 if any(line.uptime_us > MINUTE for line in lines) else 30 * SECOND
    error_us = max(middle.boot_us - best.boot_us, best.at.error_us, delay_us)
    return KernelStart(best.boot_us, min(error_us, HOUR), best.at.basis)


def _dated_lines_of_node(
    node: str, scans: Sequence[ScannedLog], clocks: Mapping[str, FileClock], naming: NodeNames
) -> Iterator[tuple[int, str]]:
    """Yield the time and the kind of each recognized line in the logs of a node."""
    for scan in scans:
        if naming.node_of_path.get(scan.path, "") != node:
            continue
        for record in scan.records:
            if (at := clocks[scan.path].instant(record.line, record.stamp)) is not None:
                yield at.us, record.kind


def _start_of_crashed_boot(
    scan: ScannedLog, clock: FileClock, of_node: Sequence[KernelStart], lines: Iterable[tuple[int, str]]
) -> KernelStart | None:
    """Return the start of the boot that crashed, from the crash time in the path or from a boot of matching length."""
    uptimes = [
        record.stamp.uptime_us
        for record in scan.records
        if record.stamp is not None and record.stamp.uptime_us is not None
    ]
    if not uptimes:
        return None
    if start := _start_by_name(scan.path, clock, max(uptimes)):
        return start
    return _boot_that_ended_at(max(uptimes), of_node, list(lines))


def _boot_that_ended_at(
    uptime: int, starts: Sequence[KernelStart], lines: Sequence[tuple[int, str]]
) -> KernelStart | None:
    """Return the start of the boot that fits a crash at `uptime` microseconds after boot, or None if none fits.

    `starts` are the known boots of the node, and `lines` has the time and event kind of its log lines. A boot fits if
    it logged nothing after that uptime and the next boot began within an hour. Of several, one without a requested
    shutdown is preferred, and then the one whose successor began soonest.
    """
    candidates = []
    for start, next_start in pairwise(sorted(starts, key=lambda start: start.us)):
        crash_us = start.us + uptime
        gap_us = next_start.us - crash_us
        if not -_SLACK_US <= gap_us <= HOUR:
            continue
        lines_of_boot = [
            (us, kind) for us, kind in lines if start.us <= us < next_start.us - next_start.error_us - _SLACK_US
        ]
        if any(us > crash_us + start.error_us + _SLACK_US for us, _ in lines_of_boot):
            continue
        was_shut_down = any(kind in _SHUTDOWN_KINDS for _, kind in lines_of_boot)
        candidates.append((was_shut_down, gap_us, start))
    return min(candidates, key=lambda candidate: candidate[:2])[2] if candidates else None


def _start_by_name(path: str, clock: FileClock, uptime: int) -> KernelStart | None:
    """Return the boot time as the crash time in the path of a dump minus the uptime, or None if the path has none."""
    if found := _PSTORE.search(path):
        return KernelStart(int(found[1]) * SECOND - uptime, _DUMP_US, TimeBasis.STATED)
    stamps = list(_STAMP.finditer(path))
    if not stamps or not re.search(r"crash|dump|dmesg|vmcore|pstore", path, re.IGNORECASE):
        return None
    year, month, day, hour, minute, second = (int(part or 0) for part in stamps[-1].groups())
    local = local_us(year, month, day, hour * 3600 + minute * 60 + second)
    if local is None:
        return None
    return KernelStart(local - clock.zone.offsets(local)[0] - uptime, _DUMP_US, TimeBasis.ZONE_INFERRED)
