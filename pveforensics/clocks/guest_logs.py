"""Dates the logs of guests. They take their year and time zone from the nodes, and give nothing back."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.clocks import DatedEvents
from pveforensics.clocks.align import on_common_clock
from pveforensics.clocks.dating import date_stamps
from pveforensics.clocks.dating.file_clock import FileClock
from pveforensics.clocks.dating.window import is_in_window
from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.model import Event, NodeClock, Options, Timeline
from pveforensics.model.guest_logs import BOOT_KINDS, READ_KINDS, SOURCE_KIND, UNIT_KINDS, GuestLog
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.logs.unit_errors import find_last_errors
from pveforensics.sources.readings import GuestScan, NodeNames, ScannedLog
from pveforensics.timebase import HOUR, MINUTE, SECOND, WEEK, Instant, load_zone

_LONGEST_BOOT_US = 3 * MINUTE


def date_guest_logs(
    scans: Sequence[GuestScan], names: NodeNames, dated: DatedEvents, year: int | None
) -> tuple[GuestLog, ...]:
    """Return the log of each guest on the common clock, within the window of `--since` and `--until`."""
    by_guest = group_by_key((scan.guest, scan) for scan in scans)
    return tuple(_date_log(own, names, dated, year) for own in by_guest.values())


def _date_log(scans: Sequence[GuestScan], names: NodeNames, dated: DatedEvents, year: int | None) -> GuestLog:
    guest = scans[0].guest
    node = names.aliases.get(scans[0].node.lower(), scans[0].node) or only_name(set(names.nodes)) or UNKNOWN
    own, has_assumed_zone = _date_in_likely_zone(scans, node, dated.common, year)

    def moved(at: Instant | None) -> Instant | None:
        """A container has the clock of its node, and a VM has its own."""
        return on_common_clock(at, node, dated.shifts) if guest.startswith("ct:") else at

    _, until = dated.common.window
    events = [
        replace(
            event,
            node="",
            at=moved(event.at),
            last=moved(event.last),
            evidence=tuple(replace(line, node="", at=moved(line.at)) for line in event.evidence),
        )
        for event in own.events
        if event.at and is_in_window(event.at.us, None, until)
    ]
    ends = [moved(source.last) for source in own.sources]
    ends += (Instant(int(scan.log.mtime) * SECOND) for scan in scans if scan.log.mtime)
    is_filtered = any(scan.log.has_only_errors or scan.log.lacks_records for scan in scans)
    return GuestLog(
        guest,
        node,
        tuple(events),
        tuple(replace(source, node="", kind=SOURCE_KIND) for source in own.sources),
        until=None if is_filtered else max(filter(None, ends), default=None),
        is_excerpt=_is_excerpt(scans, own.events),
        has_assumed_zone=has_assumed_zone,
    )


def _is_excerpt(scans: Sequence[GuestScan], events: Sequence[Event]) -> bool:
    return not any(event.kind in BOOT_KINDS for event in events) and not any(scan.log.whole for scan in scans)


def _has_offsets(scans: Sequence[GuestScan]) -> bool:
    return all(run.first.epoch_us is not None for scan in scans for run in scan.log.runs)


def _date_in_likely_zone(
    scans: Sequence[GuestScan], node: str, timeline: Timeline, year: int | None
) -> tuple[Timeline, bool]:
    """Date local times in the zone of the node, unless the boots show that the guest has UTC or another zone.

    The second result is whether the choice matters, and no boot has decided it.
    """
    zone = timeline.clocks.get(node, NodeClock()).timezone
    end = max((span.end for span in timeline.coverage), default=None)
    has_offsets = _has_offsets(scans)
    zones = ["UTC"] if has_offsets or not zone or load_zone(zone) is None else [zone, "UTC"]
    starts_us = _times_of_tasks_us(timeline, scans[0].guest)
    choices = [_date_in_zone(scans, name, end, year) for name in zones]
    if not has_offsets and not any(_count_boots_after(choice.events, starts_us) for choice in choices):
        choices += [_date_in_zone(scans, name, end, year) for name in _zones_by_boots(choices[-1].events, starts_us)]
    likely = max(choices, key=lambda choice: _count_boots_after(choice.events, starts_us))
    ends_us = {tuple(source.last.us for source in choice.sources if source.last) for choice in choices}
    return likely, len(ends_us) > 1 and not _count_boots_after(likely.events, starts_us)


def _zones_by_boots(events_in_utc: Sequence[Event], starts_us: Sequence[int]) -> list[str]:
    """Return the only zone of whole hours in which the boots of a guest follow its tasks, or none if several fit."""
    boots_us = (event.at.us for event in events_in_utc if event.at and event.kind in BOOT_KINDS)
    offsets = (divmod(boot_us - start_us, HOUR) for boot_us in boots_us for start_us in starts_us)
    # The sign in these names is the opposite of the usual one.
    names = {f"Etc/GMT{-hours:+d}" for hours, rest_us in offsets if rest_us <= _LONGEST_BOOT_US and -12 <= hours <= 14}
    return list(names) if len(names) == 1 else []


def _times_of_tasks_us(timeline: Timeline, guest: str) -> list[int]:
    vmid = guest.partition(":")[2]
    tasks = (event for event in timeline.events if event.kind == "task.start" and event.fields.get("tid") == vmid)
    return [task.at.us for task in tasks if task.at]


def _count_boots_after(events: Sequence[Event], starts_us: Sequence[int]) -> int:
    boots_us = (event.at.us for event in events if event.at and event.kind in BOOT_KINDS)
    return sum(any(0 <= boot_us - start_us <= _LONGEST_BOOT_US for start_us in starts_us) for boot_us in boots_us)


def _date_in_zone(scans: Sequence[GuestScan], zone: str, end: Instant | None, year: int | None) -> Timeline:
    guest = scans[0].guest
    by_path = {scan.log.path: scan for scan in scans}
    # A log without years is from the time of the bundle, whenever its file was last copied.
    logs = [replace(scan.log, mtime=(end.us + WEEK) / SECOND) if end else scan.log for scan in by_path.values()]
    naming = NodeNames((guest,), frozenset({guest}), dict.fromkeys(by_path, guest))

    def complete(checked: Sequence[ScannedLog], clocks: Mapping[str, FileClock]) -> list[ScannedLog]:
        return [_with_all_records(log, by_path[log.path], clocks[log.path]) for log in checked]

    return date_stamps(logs, (), naming, Options(year=year, timezones={guest: zone}), complete)[0]


def _with_all_records(log: ScannedLog, scan: GuestScan, clock: FileClock) -> ScannedLog:
    """Return a log with only the records that matter in a guest, including its routine ones and its last errors."""
    records = list(log.records)
    if log.routine is not None and scan.signatures is not None:
        from pveforensics.sources.logs.routine.select_lines import restore_lines  # noqa: PLC0415 - It needs numpy.

        records += restore_lines(log, scan.signatures, clock, UNIT_KINDS)
    # The kernel of a container is that of the node, whose messages a privileged container also logs.
    is_container = scan.guest.startswith("ct:")
    own = (line for line in records if line.kind in READ_KINDS and not (is_container and line.program == "kernel"))
    log = replace(log, records=tuple(own), routine=None, nul_runs=())
    return replace(log, records=tuple(sorted((*log.records, *find_last_errors(log)), key=lambda line: line.line)))
