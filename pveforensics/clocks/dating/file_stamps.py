"""Lists the timestamps of a file, and finds the newest dates in the bundle, from which missing years are inferred."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct, field

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.readings import Document, ScannedLog, TimeHint, WrittenStamp
from pveforensics.timebase import DAY, HOUR, SECOND, local_us, parse_local

# Proxmox VE was first released in 2008. Older file times (1970, 1980) are placeholders written by archivers.
_PLAUSIBLE_MTIME = 1_199_145_600


def real_time(at: int | None) -> int | None:
    """Return the time if it is between the years 2000 and 2100, otherwise None.

    Any other value comes from a clock that was never set, a damaged field, or a number that is not a time.
    """
    return at if at is not None and 946_684_800 * SECOND <= at < 4_102_444_800 * SECOND else None


_DATE_IN_PATH = LazyPattern(r"(?<!\d)(20\d\d)([-_.]?)(0[1-9]|1[0-2])\2(0[1-9]|[12]\d|3[01])(?!\d)", re.ASCII)


class StampAtLine(Struct, frozen=True):
    """A timestamp and the number of its line."""

    line: int
    stamp: WrittenStamp


def stamps_in_order(scan: ScannedLog) -> list[StampAtLine]:
    """Return the distinct timestamps that the scan kept, in the order of their lines."""
    found: dict[tuple[int, str], StampAtLine] = {}
    for line, stamp in stamps_of_scan(scan):
        if stamp is not None:
            found.setdefault((line, stamp.text), StampAtLine(line, stamp))
    return sorted(found.values(), key=lambda mark: mark.line)


def stamps_of_scan(scan: ScannedLog) -> Iterable[tuple[int, WrittenStamp | None]]:
    """Yield the timestamps that the scan kept with their line numbers, unordered and possibly repeated."""
    for run in scan.runs:
        yield run.first_line, run.first
        yield run.last_line, run.last
    for record in scan.records:
        yield record.line, record.stamp
    for hint in scan.hints:
        yield hint.line, hint.stamp
    for nul in scan.nul_runs:
        yield max(nul.line - 1, 0), nul.before
        yield nul.line, nul.after


def local_us_in_year(stamp: WrittenStamp, year: int) -> int | None:
    """Return the local microseconds of a timestamp in the given year, or None if there is no such date."""
    if stamp.month is None or stamp.day is None:
        return None
    return local_us(year, stamp.month, stamp.day, stamp.second_of_day, stamp.micro)


def local_us_with_year(stamp: WrittenStamp) -> int | None:
    """Return the time of a timestamp that states its year, or None.

    The result is in local time or in UTC. It can be off by 14 hours, which is accurate enough for inferring years.
    """
    return real_time(
        stamp.epoch_us if stamp.epoch_us is not None or stamp.year is None else local_us_in_year(stamp, stamp.year)
    )


def has_no_year(stamp: WrittenStamp) -> bool:
    """Return whether a timestamp has a month and day but no year."""
    return stamp.epoch_us is None and stamp.year is None and stamp.month is not None


def is_local_time(stamp: WrittenStamp) -> bool:
    """Return whether a timestamp has a date but no time zone."""
    return stamp.month is not None and stamp.epoch_us is None and not stamp.zone


def file_time_us(mtime: float | None) -> int | None:
    """Return a file's modification time in microseconds, or None if it is implausible."""
    return real_time(round(mtime * SECOND)) if mtime is not None and _PLAUSIBLE_MTIME <= mtime < 1e10 else None


def date_in_path_us(path: str) -> int | None:
    """Return noon of the last date in a path (`syslog-20261122`, `2026-11-22 outage/syslog`), or None."""
    dates = (parse_local(f"{year}-{month}-{day} 12:00:00") for year, _, month, day in _DATE_IN_PATH.findall(path))
    return next((at for at in reversed([*dates]) if at is not None and at >= _PLAUSIBLE_MTIME * SECOND), None)


def hint_us(hint: TimeHint) -> int | None:
    """Return the time of a hint, in local time or UTC, or None if it has no plausible time."""
    return real_time(hint.epoch_us if hint.epoch_us is not None else parse_local(hint.local))


def is_lower_bound(hint: TimeHint) -> bool:
    """Return whether a hint is only known to precede the log lines, like `Active: ... since` or a build date."""
    return not hint.exact and bool(re.search(r"active|since|build|built|version|begin|lower", hint.what, re.IGNORECASE))


class NewestDate(Struct):
    """The newest date, lower bound and kernel build date of a node or of the bundle, in local microseconds."""

    newest: int | None = None
    what: str = ""
    bound: int | None = None
    built: int | None = None

    def add(self, at: int | None, what: str) -> None:
        """Record a date if it is the newest so far. `what` describes its source."""
        if at is not None and (self.newest is None or at > self.newest):
            self.newest, self.what = at, what

    def see_hint(self, hint: TimeHint, path: str) -> None:
        """Record a hint as a date, a lower bound or a kernel build date."""
        at = hint_us(hint)
        if at is None:
            return
        if hint.what == "kernel-build":  # A kernel can run for years after it was built.
            self.built = max(at, self.built or at)
        elif is_lower_bound(hint):
            self.bound = max(at, self.bound or at)
        else:
            self.add(at, f"{hint.what or 'date'} in {path}:{hint.line}")


class NewestDates(Struct, frozen=True):
    """The newest dates of each node and of the whole bundle."""

    of_node: Mapping[str, NewestDate] = field(default_factory=dict)
    of_all: NewestDate = field(default_factory=NewestDate)


def collect_newest_dates(
    scans: Sequence[ScannedLog], documents: Sequence[Document], node_of_path: Mapping[str, str]
) -> NewestDates:
    """Return the newest dates in the hints, snapshots and timestamps of all files."""
    dates: dict[str, NewestDate] = defaultdict(NewestDate)
    everything = NewestDate()
    sources: tuple[ScannedLog | Document, ...] = (*scans, *documents)
    for source in sources:
        for sink in (dates[node_of_path.get(source.path, "")], everything):
            for hint in source.hints:
                sink.see_hint(hint, source.path)
            for snapshot in source.snapshots if isinstance(source, Document) else ():
                at = snapshot.epoch_us if snapshot.epoch_us is not None else parse_local(snapshot.local)
                sink.add(real_time(at), f"{snapshot.kind} in {source.path}:{snapshot.line}")
            for run in source.runs if isinstance(source, ScannedLog) else ():
                for stamp in (run.first, run.last):
                    sink.add(local_us_with_year(stamp), f"stamps of {source.path}")
    return NewestDates(dates, everything)


# Late lines, clock steps and time zones can put dates out of order by this much. A larger fall means another year.
SLACK_US = 36 * HOUR
MONTHS_US = 60 * DAY  # A snapshot or dated line can be this much older than the newest line of the bundle.
