"""Finds time hints, which are lines that state a time twice, or a year or zone that the surrounding lines lack."""

import re
from collections.abc import Collection

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.upid import UPID_HEAD
from pveforensics.sources.logs.coverage import comparable_time
from pveforensics.sources.logs.formats.months import month_number
from pveforensics.sources.readings import TimeHint, WrittenStamp
from pveforensics.timebase import HOUR, QUARTER, SECOND, parse_local

ANCHORS = (
    b"starting task UPID:",
    b"UPID:",
    b"__replicate_",
    b" TIME ",
    b"(@",
    b"Active: ",
    b"Date: ",
    b" begin",
    b"Linux version ",
    b"audit(1",
)
"""The literals of which every hint contains one."""

TASK_HINTS = 2
"""The number of leading anchors that appear in the lines of tasks."""

FREQUENT = frozenset({*range(TASK_HINTS), ANCHORS.index(b"audit(1")})
"""The anchors for which the first hit in a page of a long log is enough."""

MOST = 5_000
_EARLIEST, _LATEST = 1_104_537_600, 4_102_444_800  # Times outside 2005 to 2100 are implausible.
THIN_US = HOUR

_UPID = re.compile(UPID_HEAD)
_EPOCHS = (
    ("replicate", "__replicate_", LazyPattern(r"__replicate_\d+-\d+_(\d{9,10})__"), SECOND, False),
    ("mce", " TIME ", LazyPattern(r"PROCESSOR \S+ TIME (\d{9,10}) "), SECOND, False),
    ("corosync", "(@", LazyPattern(r"\(@(\d{12,13})\)"), 1_000, True),
    ("audit", "audit(1", LazyPattern(r"\baudit\((1\d{9})\.\d{3}:\d+\)"), SECOND, True),
)
_LOCAL = r"(?:\w+\.? )?(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) ?([A-Z]{2,5}|[+-]\d\d(?::?\d\d)?)?"
_DATES = (
    ("active", LazyPattern(rf"Active: .*\bsince {_LOCAL}(?=[;\s]|$)")),
    ("journal-begin", LazyPattern(rf"-- (?:Logs|Journal) begins? at {_LOCAL}")),
    ("journal-end", LazyPattern(rf"-- (?:Logs|Journal) begins? at .*, ends? at {_LOCAL}")),
)
_WORDY_DATE = LazyPattern(r"Date: +\w{3} ([A-Z][a-z]{2}) +(\d{1,2}) (\d\d:\d\d:\d\d) (?:([A-Z]{2,5}) )?(\d{4})\b")
_BUILD = re.compile(r"Linux version .*\((\d{4}-\d\d-\d\d)T(\d\d:\d\d)Z\)")


class TimeHints:
    """Collects the time hints of one file. One hint of each type per hour is enough."""

    def __init__(self) -> None:
        self.found: list[TimeHint] = []
        self._latest: dict[tuple[str, bool, int], int] = {}
        self._looked: dict[int, int] = {}

    def look_if_due(self, line: int, text: str, stamp: WrittenStamp | None, anchors: Collection[int]) -> None:
        """Examine a line with these anchors, unless each of them has already been examined in the same hour."""
        hour = comparable_time(stamp)[1] // THIN_US if stamp is not None else None
        if hour is None or any(self._looked.get(anchor) != hour for anchor in anchors):
            self.collect(line, text, stamp)
        if hour is not None:
            self._looked.update(dict.fromkeys(anchors, hour))

    def collect(self, line: int, text: str, stamp: WrittenStamp | None) -> None:
        """Add the hints in a line. `stamp` is the line's own timestamp."""
        if len(self.found) >= MOST:
            return
        text = text[:4096]
        if "UPID:" in text:
            for upid in _UPID.finditer(text):
                self._epoch(
                    line, "upid", stamp, int(upid["starttime"], 16) * SECOND, exact=_is_start(text, upid.start())
                )
        for what, word, pattern, unit_us, exact in _EPOCHS:
            if word in text and (found := pattern.search(text)):
                self._epoch(line, what, stamp, int(found[1]) * unit_us, exact=exact)
        built = _BUILD.search(text) if "Linux version " in text else None
        if built and (moment := parse_local(f"{built[1]} {built[2]}")) is not None:
            self._epoch(line, "kernel-build", stamp, moment, exact=False)
        if stamp is None:
            self._collect_local_dates(line, text)

    def _collect_local_dates(self, line: int, text: str) -> None:
        """Add a hint for each full local date in a line without a timestamp, such as `Active: ... since DATE`."""
        dates = [(what, date[1], date[2]) for what, pattern in _DATES if (date := pattern.search(text))]
        if date := _WORDY_DATE.search(text):
            month, day, time, zone, year = date.groups()
            dates.append(("date", f"{year}-{month_number(month):02}-{int(day):02} {time}", zone))
        for what, local, zone in dates:
            if parse_local(local) is not None:
                self.found.append(TimeHint(line, what, local=local, zone=zone or ""))

    def _epoch(self, line: int, what: str, stamp: WrittenStamp | None, epoch_us: int, *, exact: bool) -> None:
        """Add a hint for an absolute time, unless it is implausible or within an hour of the last one of its type.

        `exact` means that the line's own timestamp denotes the same instant.
        """
        if not _EARLIEST * SECOND < epoch_us < _LATEST * SECOND:
            return
        # The first hint after a change of the UTC offset may be the only proof of that change.
        shift = round((comparable_time(stamp)[1] - epoch_us) / QUARTER) if exact and stamp is not None else 0
        latest = self._latest.get((what, exact, shift))
        if latest is not None and abs(latest - epoch_us) < THIN_US:
            return
        self._latest[what, exact, shift] = epoch_us
        self.found.append(TimeHint(line, what, stamp, epoch_us, exact=exact and stamp is not None))


def _is_start(text: str, upid: int) -> bool:
    """Return whether `starting task` precedes the UPID at this offset.

    Looking back from the UPID is faster than a pattern with this prefix, which would be tried at every letter.
    """
    return text[max(0, upid - 14) : upid].removesuffix("task ").removesuffix(" ").endswith("starting")
