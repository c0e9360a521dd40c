"""When kernel second zero was, for logs that count kernel seconds: of the running boot, or of one that crashed (kdump's `dmesg`, pstore)."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise

from pveforensics.clocks.dating.file_clock import FileClock, KernelStart
from pveforensics.clocks.dating.zones import ZonesByNode
from pveforensics.sources.identity import name_said
from pveforensics.sources.readings import Document, NodeNames, ScannedLog
from pveforensics.timebase import HOUR, SECOND, Instant, TimeBasis, local_us, parse_local, parse_offset

_STAMP = re.compile(
    r"(?<!\d)(20\d\d)-?(\d\d)-?(\d\d)[-_T]?([01]\d|2[0-3])[:.]?([0-5]\d)(?:[:.]?([0-5]\d))?(?!\d)", re.ASCII
)
"""kdump-tools names the folder by the minute, in local time; others by the second."""
_PSTORE = re.compile(
    r"/pstore/(?:[^/]*/)*?(\d{10})(?:/|$)", re.ASCII
)  # systemd-pstore names the folder by the second since 1970
_DUMP_US = 60 * SECOND  # the kernel that writes the dump has to start first
_OF_EARLIER_BOOT = re.compile(r"(?:^|/)dmesg\.\d+(?:\.gz)?$", re.ASCII)
"""So Debian keeps the messages of the boots before, and nothing in them tells which."""
_SLACK_US = 5 * SECOND  # Timestamps and kernel seconds of one boot disagree by up to this much.
_SHUTDOWN_KINDS = frozenset({"clean_reboot_requested", "clean_poweroff_requested", "clean_kexec_requested"})
_RECORDS = frozenset({"last", "last_json", "wtmp", "wtmpdb", "utmpdump", "boot_list"})


def recorded_starts(
    documents: Sequence[Document], naming: NodeNames, zoned: ZonesByNode
) -> Mapping[str, list[KernelStart]]:
    """The boots of each node by `last`, wtmp, `journalctl --list-boots`, `who -b` and `uptime -s`."""
    found: dict[str, list[KernelStart]] = defaultdict(list)
    for document in documents:
        for dump in document.snapshots if document.kind in _RECORDS else ():
            node = name_said(dump.node, naming.aliases) or naming.node_of_path.get(document.path, "")
            for row in dump.rows:
                text = row.get("first") or (row.get("start", "") if row.get("what") == "reboot" else "")
                local, zone = parse_local(text[:19]), text[19:].strip()
                if local is not None:
                    offset = parse_offset(zone) if zone else None
                    offset = zoned.zone(node, document.path).offsets(local)[0] if offset is None else offset
                    # `last` shows minutes, and the first record of a boot is written some seconds after the kernel's start
                    found[node].append(KernelStart(local - offset, 60 * SECOND, TimeBasis.ZONE_INFERRED))
    return found


def kernel_starts_by_log(
    scans: Sequence[ScannedLog],
    clocks: Mapping[str, FileClock],
    naming: NodeNames,
    recorded: Mapping[str, list[KernelStart]],
) -> dict[str, KernelStart | None]:
    """When kernel second zero was, for each log: by its own lines that state both clocks, else by those of its node, else as `recorded`."""
    found: dict[str, list[KernelStart]] = {}
    of_node: dict[str, list[KernelStart]] = defaultdict(list)
    for scan in scans:
        both = (
            (clocks[scan.path].instant(each.line, each.stamp), each.uptime_us)
            for each in scan.records
            if each.uptime_us is not None
        )
        found[scan.path] = _starts_of_boots(
            (at, uptime) for at, uptime in both if at is not None and uptime is not None
        )
        of_node[naming.node_of_path.get(scan.path, "")].extend(found[scan.path])
    starts: dict[str, KernelStart | None] = {}
    for scan in scans:
        own, others = found[scan.path], of_node[naming.node_of_path.get(scan.path, "")]
        if not own and any(
            record.kind == "kernel_panic" for record in scan.records
        ):  # a boot that panicked runs no more
            lines = _dated_lines_of_node(naming.node_of_path.get(scan.path, ""), scans, clocks, naming)
            starts[scan.path] = _start_of_crashed_boot(scan, clocks[scan.path], others, lines)
        else:  # a file of kernel seconds alone (dmesg) holds the running boot only
            near = own or (
                []
                if _OF_EARLIER_BOOT.search(scan.path)
                else others or recorded.get(naming.node_of_path.get(scan.path, ""), [])
            )
            starts[scan.path] = max(near, key=lambda start: start.us, default=None)
    return starts


def _starts_of_boots(pairs: Iterable[tuple[Instant, int]]) -> list[KernelStart]:
    """Kernel starts, one per boot, from lines that carry both a moment and kernel seconds, in the order of the file."""
    boots: list[list[tuple[int, Instant, int]]] = []
    for at, uptime in pairs:
        if not boots or uptime < boots[-1][-1][2] - 60 * SECOND:
            boots.append([])
        boots[-1].append((at.us - uptime, at, uptime))
    starts = []
    for boot in boots:
        zeros = sorted(zero for zero, _, _ in boot)
        first = min(boot, key=lambda entry: entry[0])[
            1
        ]  # a line is never logged before it happened, so the least difference is the best
        late = 0 if any(uptime > 60 * SECOND for _, _, uptime in boot) else 30 * SECOND
        error = max(zeros[len(boot) // 2] - zeros[0], first.error_us, late)
        starts.append(KernelStart(zeros[0], min(error, HOUR), first.basis))
    return starts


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
    """Kernel second zero of the boot that crashed: by the name of the record, else by the one boot that was as long."""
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
    """Return the boot that logged nothing after this uptime and was followed by another within an hour.

    Of several, one without a shutdown is preferred, and then the one whose successor began soonest.
    """
    candidates = []
    for start, later in pairwise(sorted(starts, key=lambda start: start.us)):
        crash_us = start.us + uptime
        gap_us = later.us - crash_us
        if not -_SLACK_US <= gap_us <= HOUR:
            continue
        own = [(us, kind) for us, kind in lines if start.us <= us < later.us - later.error_us - _SLACK_US]
        if any(us > crash_us + start.error_us + _SLACK_US for us, _ in own):
            continue
        was_shut_down = any(kind in _SHUTDOWN_KINDS for _, kind in own)
        candidates.append((was_shut_down, gap_us, start))
    return min(candidates, key=lambda candidate: candidate[:2])[2] if candidates else None


def _start_by_name(path: str, clock: FileClock, uptime: int) -> KernelStart | None:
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
