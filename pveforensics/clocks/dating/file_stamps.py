"""The stamps of one file in the order of its lines, and what dated things the whole bundle holds."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct, field

from pveforensics.sources.readings import Document, ScannedLog, TimeHint, WrittenStamp
from pveforensics.timebase import DAY, HOUR, SECOND, local_us, parse_local

_PLAUSIBLE_MTIME = 1_199_145_600  # 1 January 2008, the year of the first Proxmox VE: older file times are resets (0, 1980) of archivers


def real_time(at: int | None) -> int | None:
    """The moment, if it lies between 2000 and 2100: an older one is of a clock that was never set, of a damaged field, or no time at all."""
    return at if at is not None and 946_684_800 * SECOND <= at < 4_102_444_800 * SECOND else None


_DATE_IN_PATH = re.compile(r"(?<!\d)(20\d\d)([-_.]?)(0[1-9]|1[0-2])\2(0[1-9]|[12]\d|3[01])(?!\d)", re.ASCII)


class StampAtLine(Struct, frozen=True):
    """A stamp and the line on which it stands."""

    line: int
    stamp: WrittenStamp


def stamps_in_order(scan: ScannedLog) -> list[StampAtLine]:
    """Every stamp that the scan kept, by line."""
    found: dict[tuple[int, str], StampAtLine] = {}
    for line, stamp in stamps_of_scan(scan):
        if stamp is not None:
            found.setdefault((line, stamp.text), StampAtLine(line, stamp))
    return sorted(found.values(), key=lambda mark: mark.line)


def stamps_of_scan(scan: ScannedLog) -> Iterable[tuple[int, WrittenStamp | None]]:
    """The stamps that the scan kept with their lines, in no order; some stand there more than once."""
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
    """Local microseconds of a stamp's wall clock in a year; None for 29 February in most years."""
    if stamp.month is None or stamp.day is None:
        return None
    return local_us(year, stamp.month, stamp.day, stamp.second_of_day, stamp.micro)


def local_us_with_year(stamp: WrittenStamp) -> int | None:
    """Local or absolute microseconds of a stamp that states its year: good to 14 hours, which is all that years need."""
    return real_time(
        stamp.epoch_us if stamp.epoch_us is not None or stamp.year is None else local_us_in_year(stamp, stamp.year)
    )


def has_no_year(stamp: WrittenStamp) -> bool:
    """True for a stamp with month and day and no year."""
    return stamp.epoch_us is None and stamp.year is None and stamp.month is not None


def file_time_us(mtime: float | None) -> int | None:
    """A file's time in microseconds, if it can be a real one."""
    return real_time(round(mtime * SECOND)) if mtime is not None and _PLAUSIBLE_MTIME <= mtime < 1e10 else None


def date_in_path_us(path: str) -> int | None:
    """The last date in the names of a file and its folders (`syslog-20261122`, `2026-11-22 outage/syslog`); None if there is none."""
    dates = (parse_local(f"{year}-{month}-{day} 12:00:00") for year, _, month, day in _DATE_IN_PATH.findall(path))
    return next((at for at in reversed([*dates]) if at is not None and at >= _PLAUSIBLE_MTIME * SECOND), None)


def hint_us(hint: TimeHint) -> int | None:
    """The moment of a hint, local or absolute; None if it has none that can be real."""
    return real_time(hint.epoch_us if hint.epoch_us is not None else parse_local(hint.local))


def is_lower_bound(hint: TimeHint) -> bool:
    """True for a moment that only lies before the lines: a start (`Active: ... since`), a build date, the age of a file."""
    return not hint.exact and bool(re.search(r"active|since|build|built|version|begin|lower", hint.what, re.IGNORECASE))


class NewestDate(Struct):
    """The newest dated thing and the newest lower bound of a node or of the whole bundle (local microseconds)."""

    newest: int | None = None
    what: str = ""
    bound: int | None = None
    built: int | None = None

    def add(self, at: int | None, what: str) -> None:
        """Take note of a dated thing."""
        if at is not None and (self.newest is None or at > self.newest):
            self.newest, self.what = at, what

    def see_hint(self, hint: TimeHint, path: str) -> None:
        """Take note of a hint, which may be no more than a lower bound."""
        at = hint_us(hint)
        if at is None:
            return
        if hint.what == "kernel-build":  # a kernel runs for years after it was built
            self.built = max(at, self.built or at)
        elif is_lower_bound(hint):
            self.bound = max(at, self.bound or at)
        else:
            self.add(at, f"{hint.what or 'date'} in {path}:{hint.line}")


class NewestDates(Struct, frozen=True):
    """What is dated, for each node and for all together."""

    of_node: Mapping[str, NewestDate] = field(default_factory=dict)
    of_all: NewestDate = field(default_factory=NewestDate)


def collect_newest_dates(
    scans: Sequence[ScannedLog], documents: Sequence[Document], node_of_path: Mapping[str, str]
) -> NewestDates:
    """Collect the dated things of all files."""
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


SLACK_US = (
    36 * HOUR
)  # lines may be late, clocks may step and zones differ by this much before an order of dates means another year
MONTHS_US = 60 * DAY  # a dump or dated line may be this much older than the newest line beside it
