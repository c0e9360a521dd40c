"""Checks time hints (dates inside messages) against the timestamps of their own lines, and drops the wrong ones."""

from collections import Counter
from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.clocks.dating.file_stamps import has_no_year, hint_us, is_lower_bound, local_us_with_year
from pveforensics.clocks.dating.years import nearest_year
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.readings import ScannedLog, TimeHint
from pveforensics.timebase import DAY, HOUR, SECOND

RTC_READ = "time.rtc_read"
_SYNCHRONIZED = LazyPattern(r"\w{3} (\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)(?:\.\d+)? ([A-Z]{2,5}|[+-]\d\d)")


def hint_fits_line(hint: TimeHint) -> bool | None:
    """Return whether a hint's time agrees with the timestamp of its line, or None if they cannot be compared."""
    at, stamp = hint_us(hint), hint.stamp
    if at is None or stamp is None or is_lower_bound(hint):
        return None
    written = local_us_with_year(stamp)
    if written is None:
        if not has_no_year(stamp):
            return None
        written = nearest_year(stamp, at)  # The hint itself supplies the year.
        if written is None:
            return False  # The line is dated February 29, but no leap year is near.
    # Time zones differ by at most 26 hours. An inexact hint can name a task, snapshot or error that began long before.
    return -26 * HOUR <= written - at <= (26 * HOUR if hint.exact else 90 * DAY)


def drop_wrong_hints(scans: Sequence[ScannedLog]) -> list[ScannedLog]:
    """Return the logs without the hint times that contradict their lines. The lines keep their timestamps."""
    return [_drop_contradicted(_add_hints_of_clock(scan)) for scan in scans]


def _add_hints_of_clock(scan: ScannedLog) -> ScannedLog:
    """Add a hint for each message that reports setting the clock, if the timestamp of its line has no year.

    The kernel states the new time in UTC, and systemd-timesyncd states it with year and time zone.
    """
    found: list[TimeHint] = []
    for record in scan.records:
        if record.stamp is None or not has_no_year(record.stamp):
            continue
        if record.kind == RTC_READ:
            found.append(TimeHint(record.line, "rtc", record.stamp, int(record.fields["epoch"]) * SECOND, exact=True))
        elif "Initial clock" in record.fields.get("what", ""):
            stated = _SYNCHRONIZED.match(record.fields.get("rest", ""))
            if stated:
                date, time, zone = stated.groups()
                found.append(TimeHint(record.line, "timesyncd", record.stamp, local=f"{date} {time}", zone=zone))
    return replace(scan, hints=(*scan.hints, *found)) if found else scan


def _drop_contradicted(scan: ScannedLog) -> ScannedLog:
    """Remove the time from each hint that contradicts its line.

    If most hints of one kind do, all of that kind that can be checked are dropped. Their numbers are then not times,
    and some fit only by chance.
    """
    verdicts = [hint_fits_line(hint) for hint in scan.hints]
    if False not in verdicts:
        return scan
    votes = Counter((hint.what, verdict) for hint, verdict in zip(scan.hints, verdicts, strict=True))
    wrong = [
        verdict is False or (verdict and votes[hint.what, False] > votes[hint.what, True])
        for hint, verdict in zip(scan.hints, verdicts, strict=True)
    ]
    hints = (
        replace(hint, epoch_us=None, local="") if is_wrong else hint
        for hint, is_wrong in zip(scan.hints, wrong, strict=True)
    )
    return replace(scan, hints=tuple(hints))
