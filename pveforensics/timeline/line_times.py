"""Dates all lines of a log in bulk: converts their timestamps to UTC and moves them to the common clock."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, TypeAlias

import numpy as np
import numpy.typing as npt

from pveforensics.clocks.align import Shifts
from pveforensics.clocks.dating.file_clock import FileClock, Passes, both_passes, choose_passes
from pveforensics.clocks.dating.years import StampYears
from pveforensics.clocks.offsets import ClockError
from pveforensics.model import Event
from pveforensics.sources.logs.coverage import MONTH_BEGINS
from pveforensics.sources.readings import NodeNames, WrittenStamp
from pveforensics.timebase import DAY, FOREVER_US, QUARTER, SECOND, Instant, TimeBasis
from pveforensics.timeline.line_parts import NO_FORM, NumberedFile, StampForm
from pveforensics.timeline.selection import NEVER

Indexes = npt.NDArray[np.int64]

DATING_COLUMNS = ("at", "form", "line", "host")
BASES = tuple(TimeBasis)
_UNKNOWN = -FOREVER_US


class LineMoments(NamedTuple):
    """The UTC time, basis and error of each line. `basis` is an index into `BASES`, or -1 for an undated line."""

    us: Indexes
    basis: Indexes
    error_us: Indexes


MomentRule: TypeAlias = tuple[int, int, int, int]
"""Converts a timestamp to UTC: the amount to add, the extra for a repeated hour's second pass, basis and error."""

_NO_MOMENT: MomentRule = (0, 0, -1, 0)


class LineTimes:
    """Dates the lines of one file. Its blocks must be passed in order."""

    def __init__(self, clock: FileClock, forms: Sequence[StampForm]) -> None:
        """Prepare to date a file whose timestamp formats are listed by number in `forms`."""
        self._clock = clock
        self._forms = forms
        self._previous: int | None = None
        self._turns = _year_turns(clock.book)

    def date(self, at: Indexes, form: Indexes, line: Indexes) -> LineMoments:
        """Return the times of a block of lines. `at` holds their timestamps as returned by `comparable_time`."""
        # One rule dates all timestamps of the same format and quarter hour, unless the year changes between their
        # lines.
        kind = (at // QUARTER * len(self._forms) + form) * (len(self._turns) + 1) + np.searchsorted(
            self._turns, line, "right"
        )
        _, first, kinds = np.unique(kind, return_index=True, return_inverse=True)
        rules, uneven = [], []
        for number, row in enumerate(first.tolist()):
            begin, some_form, some_line = int(at[row]) // QUARTER * QUARTER, int(form[row]), int(line[row])
            rules.append(self._rule(self._forms[some_form], begin, some_line))
            # If the rule differs at the end of the quarter hour, the lines of this group are dated one by one below.
            if rules[-1] != self._rule(self._forms[some_form], begin + QUARTER - 1, some_line):
                uneven.append(number)
        ruled = np.array(rules, np.int64)[kinds]
        for row in np.flatnonzero(np.isin(kinds, uneven)).tolist() if uneven else ():
            ruled[row] = self._rule(self._forms[form[row]], int(at[row]), int(line[row]))
        delta, second, basis, error_us = ruled.T
        found = LineMoments(at + delta, basis, error_us)
        dated = np.flatnonzero(basis >= 0)
        if second.any():
            self._resolve_repeated_hour(found, second, dated)
        if len(dated):
            self._previous = int(found.us[dated[-1]])
        return found

    def _rule(self, form: StampForm, at: int, line: int) -> MomentRule:
        """Return how to convert the timestamp `at`, which has this format and is in this line, to UTC.

        The result holds the microseconds to add, a further amount for the second occurrence of the hour that repeats
        when daylight saving time ends (otherwise 0), the index of the time basis, and the possible error. It is
        `_NO_MOMENT` if the line has no timestamp or cannot be dated.
        """
        if form == NO_FORM:
            return _NO_MOMENT
        if form.kind == "uptime":
            first = self._clock.start.instant(at, form.resolution_us) if self._clock.start is not None else None
            second = None
        else:
            first, second = both_passes(self._clock.book, self._clock.zone, line, _stamp(form, at))
        if first is None:
            return _NO_MOMENT
        return (
            first.us - at,
            second.us - first.us if second is not None else 0,
            BASES.index(first.basis),
            first.error_us,
        )

    def _resolve_repeated_hour(self, found: LineMoments, second_pass_us: Indexes, dated: Indexes) -> None:
        """Decide, for lines in the hour that repeats when daylight saving time ends, which occurrence is meant.

        The times of the neighboring lines decide, and `found` is updated in place. `second_pass_us` holds the
        microseconds to add for the second occurrence, or 0 for other lines. `dated` has the indexes of the dated lines.
        """
        places = np.flatnonzero(second_pass_us[dated])
        before = int(places[0]) - 1
        previous = int(found.us[dated[before]]) if before >= 0 else self._previous
        rows = dated[places[0] : places[-1] + 2].tolist()  # The following line is included because it can decide.
        lines: list[Passes] = []
        for row in rows:
            at = Instant(int(found.us[row]), int(found.error_us[row]), BASES[found.basis[row]])
            later = Instant(at.us + int(second_pass_us[row]), at.error_us, at.basis)
            lines.append((at, later if second_pass_us[row] else None))
        for row, moment in zip(rows, choose_passes(lines, previous), strict=True):
            if moment is not None:
                found.us[row], found.basis[row], found.error_us[row] = (
                    moment.us,
                    BASES.index(moment.basis),
                    moment.error_us,
                )


def _stamp(form: StampForm, at: int) -> WrittenStamp:
    """Rebuild a timestamp from the value of `comparable_time`, which counts 366 days for every year."""
    if form.kind == "epoch":
        return WrittenStamp("", at, resolution_us=form.resolution_us, zone=form.zone)
    year, of_year = divmod(at // DAY - 1, 366)
    month = sum(begin <= of_year for begin in MONTH_BEGINS)
    day, (second, micro) = of_year - MONTH_BEGINS[month - 1] + 1, divmod(at % DAY, SECOND)
    return WrittenStamp(
        text="",
        year=year if form.kind == "dated" else None,
        month=month,
        day=day,
        second_of_day=second,
        micro=micro,
        resolution_us=form.resolution_us,
        zone=form.zone,
    )


def _year_turns(book: StampYears) -> Indexes:
    """Return the line numbers at which the inferred year can change, because the date jumps by over 60 days.

    `book.places` holds the local time of each line in `book.lines`, or None where that is unknown.
    """
    places = [moment if moment is not None else _UNKNOWN for moment in book.places]
    if not places:
        return np.zeros(0, np.int64)
    known = np.array([_UNKNOWN, *places, _UNKNOWN, _UNKNOWN], np.int64)
    # An unknown position takes that of a neighbor. Only a jump of more than 60 days counts.
    filled = np.where(known[1:-1] != _UNKNOWN, known[1:-1], np.where(known[:-2] != _UNKNOWN, known[:-2], known[2:]))
    turns: Indexes = np.array(book.lines, np.int64)[np.abs(filled[1:] - filled[:-1]) > 60 * DAY] + 1
    return turns


class LineCalendar:
    """Dates log lines, using the clock of each file, the node of each host, and the clock offset of each node."""

    def __init__(
        self, clocks: Mapping[str, FileClock], naming: NodeNames, shifts: Shifts, events: Sequence[Event]
    ) -> None:
        """Take the `events`, whose sequence numbers show at which line of a file a clock was set."""
        self._clocks = clocks
        self._naming = naming
        self._shifts = shifts
        self._turns = _offset_changes(events, shifts)

    def knows(self, file: NumberedFile) -> bool:
        """Return whether a file has a clock. A file that could not be read has none."""
        return file.path in self._clocks

    def nodes(self, file: NumberedFile) -> list[str]:
        """Return the node of each host in a file, indexed by the host's number."""
        return [self._naming.node_of_line(host, file.path) for host in file.hosts]

    def date(self, file: NumberedFile, blocks: Iterable[Sequence[Indexes]]) -> Iterator[LineMoments]:
        """Yield the sort times of each block of a file. An undated line gets the time of the previous line.

        A block consists of the columns that `DATING_COLUMNS` names.
        """
        above: int | None = None
        undated: list[int] = []
        for found in self._moments(file, blocks):
            dated = np.flatnonzero(found.basis >= 0)
            if above is None and not len(dated):
                undated.append(len(found.us))
                continue
            if above is None:  # Lines before the first dated line are sorted directly before it.
                above = int(found.us[dated[0]])
                yield from _all_at(above, undated)
                undated = []
            last = np.maximum.accumulate(np.where(found.basis >= 0, np.arange(len(found.us)), -1))
            filled = np.where(last >= 0, found.us[last], above)
            above = int(filled[-1])
            yield found._replace(us=filled)
        yield from _all_at(NEVER, undated)

    def _moments(self, file: NumberedFile, blocks: Iterable[Sequence[Indexes]]) -> Iterator[LineMoments]:
        """Yield the times of each block of a file on the common clock. Undated lines have a basis of -1."""
        forms = list(file.forms)
        began = file.began.epoch_us if file.began is not None else None
        # Lines without a timestamp (form 0), as in a task log, are dated from the start of the task.
        if file.began is not None and began is not None:
            forms[0] = StampForm("epoch", "", file.began.resolution_us)
        times, nodes = LineTimes(self._clocks[file.path], forms), self.nodes(file)
        for at, form, line, host in blocks:
            found = times.date(at if began is None else np.where(form == 0, began, at), form, line)
            if any(node in self._shifts for node in nodes):
                self._align(file.path, nodes, host, line, found)
            yield found

    def _align(self, path: str, nodes: Sequence[str], host: Indexes, line: Indexes, found: LineMoments) -> None:
        """Move the times in `found` to the common clock, using the offsets of the node that wrote each line."""
        for number in np.flatnonzero(np.bincount(host)).tolist():
            offsets = self._shifts.get(nodes[number])
            if offsets is None:
                continue
            rows = np.flatnonzero((host == number) & (found.basis >= 0))
            which = _offset_of_each(offsets, self._turns.get((path, nodes[number])), line[rows], found.us[rows])
            for index, offset in enumerate(offsets):
                if offset.seconds or offset.doubt:
                    moved = rows[which == index]
                    found.us[moved] -= round(offset.seconds * SECOND)
                    found.error_us[moved] += round(offset.error * SECOND)
                    found.basis[moved] = BASES.index(TimeBasis.ALIGNED) if offset.seconds else found.basis[moved]


def _all_at(key: int, sizes: Sequence[int]) -> Iterator[LineMoments]:
    """Yield blocks of the given sizes whose lines are all undated and sorted at `key`."""
    for size in sizes:
        yield LineMoments(np.full(size, key), np.full(size, -1), np.zeros(size, np.int64))


def _offset_of_each(
    offsets: Sequence[ClockError], turns: tuple[Indexes, Indexes] | None, line: Indexes, us: Indexes
) -> Indexes:
    """Return, for each line, the index of the entry in `offsets` that describes the node's clock error there.

    `line` and `us` hold the line numbers and times. `turns` has the line numbers of the file's events and the offset
    index of each, or is None. A line uses the offset of the event above it. Without one, it uses the last offset that
    began at or before its own time.
    """
    which = np.zeros_like(line)
    for index, each in enumerate(offsets):
        if each.start is not None:
            which[us >= each.start.us] = index
    if turns is not None:
        event_lines, event_offsets = turns
        above = np.searchsorted(event_lines, line, "right") - 1
        which = np.where(above >= 0, event_offsets[above], which)
    return which


def _offset_changes(events: Sequence[Event], shifts: Shifts) -> dict[tuple[str, str], tuple[Indexes, Indexes]]:
    """Return, by path and node, the line numbers of events and the index of the offset that applies from each on.

    Only nodes with more than one offset are included.
    """
    found: dict[tuple[str, str], list[tuple[int, int]]] = {}
    begins = {node: [offset.seq for offset in offsets] for node, offsets in shifts.items() if len(offsets) > 1}
    for event in events:
        if event.node in begins:
            index = max(0, bisect_right(begins[event.node], event.seq) - 1)
            for proof in event.evidence:
                found.setdefault((proof.path, event.node), []).append((proof.line, index))
    return {
        key: (np.array(sorted(marks), np.int64)[:, 0], np.array(sorted(marks), np.int64)[:, 1])
        for key, marks in found.items()
    }
