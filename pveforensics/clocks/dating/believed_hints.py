"""Which time hints are believed: those whose moment the stamp of their own line can denote."""

import re
from collections import Counter
from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.clocks.dating.file_stamps import has_no_year, hint_us, is_lower_bound, local_us_with_year
from pveforensics.clocks.dating.years import nearest_year
from pveforensics.sources.readings import ScannedLog, TimeHint
from pveforensics.timebase import DAY, HOUR, SECOND

RTC_READ = "time.rtc_read"
_SYNCHRONIZED = re.compile(r"\w{3} (\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)(?:\.\d+)? ([A-Z]{2,5}|[+-]\d\d)")


def hint_fits_line(hint: TimeHint) -> bool | None:
    """True if the hint's moment can be that of its line, False if the line's stamp contradicts it, None if the line has no stamp that could."""
    at, stamp = hint_us(hint), hint.stamp
    if at is None or stamp is None or is_lower_bound(hint):
        return None
    written = local_us_with_year(stamp)
    if written is None:
        if not has_no_year(stamp):
            return None
        written = nearest_year(stamp, at)  # the hint is there to tell which
        if written is None:
            return False  # a 29 February far from any leap year
    # one moment in two zones is never 26 hours apart; a line may name a task, a snapshot or an error that began long before it
    return -26 * HOUR <= written - at <= (26 * HOUR if hint.exact else 90 * DAY)


def drop_wrong_hints(scans: Sequence[ScannedLog]) -> list[ScannedLog]:
    """The scans without the moments that contradict their lines; the stamps of these lines stay."""
    return [_drop_contradicted(_add_hints_of_clock(scan)) for scan in scans]


def _add_hints_of_clock(scan: ScannedLog) -> ScannedLog:
    """Who sets the clock states to what: the kernel in UTC, timesyncd with year and zone, which their lines' stamps lack."""
    found: list[TimeHint] = []
    for record in scan.records:
        if record.stamp is None or not has_no_year(record.stamp):
            continue
        if record.kind == RTC_READ:
            found.append(TimeHint(record.line, "rtc", record.stamp, int(record.fields["epoch"]) * SECOND, exact=True))
        elif "Initial clock" in record.fields.get("what", "") and (
            stated := _SYNCHRONIZED.match(record.fields.get("rest", ""))
        ):
            found.append(
                TimeHint(record.line, "timesyncd", record.stamp, local=f"{stated[1]} {stated[2]}", zone=stated[3])
            )
    return replace(scan, hints=(*scan.hints, *found)) if found else scan


def _drop_contradicted(scan: ScannedLog) -> ScannedLog:
    """Of a sort of which most contradict none is believed: the numbers are no moments, and some fit by chance."""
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
