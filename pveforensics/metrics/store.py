"""Answers queries for samples from all metrics files of a bundle, and decodes only what is asked for."""

from __future__ import annotations

import functools
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import repeat
from operator import itemgetter
from typing import NamedTuple, TypeAlias

from pveforensics.metrics.columns import HEARTBEAT_S, name_values
from pveforensics.metrics.rrd_files import END_OF_TIME_S, RrdFile
from pveforensics.metrics.samples import RATES, SAMPLE_INTERVAL_S, MetricSample, MetricSubject, Quantity, SampleRun
from pveforensics.metrics.text_files import (
    TIME_DIGITS,
    StatusLine,
    TextSeries,
    decode_row,
    disk_usage_of_guest,
    is_stopped_guest,
)
from pveforensics.timebase import SECOND, Instant

StoredSeries: TypeAlias = RrdFile | TextSeries | StatusLine
SampleClock: TypeAlias = Callable[[int], Instant]
"""Converts the time that is stored with a sample to the common clock."""

_MOST_INDEXED_SUBJECTS = 16
_SPOT_CHECKED_ROW = 4
_TIME_OF_ROW = itemgetter(slice(TIME_DIGITS))


class RecordedSeries(NamedTuple):
    """What one file has about one subject, with the node that stored the file."""

    series: StoredSeries
    recorder: str
    path: str


class _JournalIndex(NamedTuple):
    """The sorted times of a subject in all journals, and the row, line number and file for each time."""

    times: list[int]
    rows: dict[int, tuple[bytes, int, RecordedSeries]]

    def covers(self, end_s: int, length_s: int) -> bool:
        """Return whether an average would only repeat single samples, or would hide a short gap between them."""
        position = bisect_right(self.times, end_s)
        return position > 0 and end_s - self.times[position - 1] < max(length_s, HEARTBEAT_S)


def _uncorrected_time(time_s: int) -> Instant:
    return Instant(time_s * SECOND)


class MetricStore:
    """The samples of all subjects. A sample that several nodes recorded is returned once."""

    def __init__(
        self,
        recorded: Mapping[MetricSubject, Sequence[RecordedSeries]] | None = None,
        clocks: Mapping[MetricSubject, SampleClock] | None = None,
    ) -> None:
        self._recorded = dict(recorded or {})
        self._clocks = clocks or {}
        self._indexes: dict[MetricSubject, _JournalIndex] = {}
        self._runs: dict[tuple[MetricSubject, float], list[SampleRun]] = {}

    def __bool__(self) -> bool:
        return bool(self._recorded)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, MetricStore) and self._recorded == other._recorded

    def __hash__(self) -> int:
        return hash(frozenset(self._recorded))

    def __repr__(self) -> str:
        return f"<MetricStore of {len(self._recorded)} subjects>"

    def subjects(self, kind: str) -> tuple[MetricSubject, ...]:
        """Return the sorted subjects of the kind `node`, `guest` or `storage`."""
        return tuple(sorted(subject for subject in self._recorded if subject.kind == kind))

    def samples(
        self,
        subject: MetricSubject,
        start: Instant | None = None,
        end: Instant | None = None,
        *,
        finest_s: int = 0,
        coarsest_s: int | None = None,
        peaks: bool = False,
    ) -> list[MetricSample]:
        """Return the samples from `start` to `end` in order, each in the finest available of the given resolutions.

        `peaks` selects the maximums of nodes and storages instead of their averages.
        """
        resolutions = range(finest_s, (coarsest_s or END_OF_TIME_S) + 1)
        period = self._stored_period(subject, start, end)
        wants_single = SAMPLE_INTERVAL_S in resolutions
        index = self._index(subject) if wants_single else _JournalIndex([], {})
        found = [
            *self._averages(subject, period, resolutions, index, peaks=peaks),
            *(self._status_samples(subject, period) if wants_single else ()),
            *self._journal_samples(subject, period, index),
        ]
        first_us = start.us if start else 0
        last_us = end.us if end else END_OF_TIME_S * SECOND
        by_time = {sample.at.us: sample for sample in found if first_us <= sample.at.us <= last_us}
        return [by_time[time_us] for time_us in sorted(by_time)]

    def averages(self, subject: MetricSubject, start: Instant, end: Instant, coarsest_s: int) -> list[MetricSample]:
        """Return the averages from `start` to `end` in order, for the times that no journal covers."""
        period = self._stored_period(subject, start, end)
        found = self._averages(subject, period, range(coarsest_s + 1), self._index(subject), peaks=False)
        by_time = {sample.at.us: sample for sample in found if start.us <= sample.at.us <= end.us}
        return [by_time[time_us] for time_us in sorted(by_time)]

    def outline(self, subject: MetricSubject, start: Instant, coarsest_s: int) -> list[MetricSample]:
        """Return the samples from `start` on, but only the first and the last of each run in the journals."""
        period = self._stored_period(subject, start, None)
        found = [
            *self._averages(subject, period, range(coarsest_s + 1), self._index(subject), peaks=False),
            *self.latest(subject),
            *(sample for run in self.runs(subject) for sample in (run.first, run.last)),
        ]
        by_time = {sample.at.us: sample for sample in found if start.us <= sample.at.us}
        return [by_time[time_us] for time_us in sorted(by_time)]

    def runs(self, subject: MetricSubject, longest_gap_s: float = 35) -> list[SampleRun]:
        """Return the runs of samples in the journals. A run ends at a longer gap, or when a guest starts or stops."""
        key = (subject, longest_gap_s)
        if key not in self._runs:
            self._runs[key] = list(self._find_runs(subject, longest_gap_s))
        return list(self._runs[key])

    def latest(self, subject: MetricSubject) -> list[MetricSample]:
        """Return the samples in the copies of `/etc/pve/.rrd` in order. Only these have an uptime."""
        return sorted(self._status_samples(subject, range(END_OF_TIME_S)), key=lambda sample: sample.at.us)

    def bytes_read(self, sample: MetricSample) -> float | None:
        """Return the disk read counter in a sample from `/etc/pve/.rrd`, or None if pvestatd did not get one."""
        for series, _, path in self._recorded.get(sample.subject, ()):
            if isinstance(series, StatusLine) and (path, series.line) == (sample.path, sample.line):
                return decode_row(sample.subject.kind, series.row).get(Quantity.DISK_READ)
        return None

    def may_reach_disk_usage(self, subject: MetricSubject, percent: float) -> bool:
        """Return whether the disk of a guest can have stayed this full for some samples. It decodes next to nothing."""
        return any(
            100 * used >= percent * size > 0
            for series, _, _ in self._recorded.get(subject, ())
            for used, size in _spot_disk_usage(series)
        )

    def renamed(self, rename: Callable[[str], str], move: Callable[[str], str]) -> MetricStore:
        """Return the same samples with `rename` applied to each name and `move` to each path."""
        rename, move = functools.cache(rename), functools.cache(move)
        recorded = {}
        clocks = {}
        for subject, copies in self._recorded.items():
            new = MetricSubject(subject.kind, rename(subject.name), rename(subject.node))
            recorded[new] = [RecordedSeries(series, rename(recorder), move(path)) for series, recorder, path in copies]
            clocks[new] = self._clock(subject)
        return MetricStore(recorded, clocks)

    def _clock(self, subject: MetricSubject) -> SampleClock:
        return self._clocks.get(subject, _uncorrected_time)

    def _stored_period(self, subject: MetricSubject, start: Instant | None, end: Instant | None) -> range:
        """Return the stored times that can fall within a period of the common clock."""
        first_s = start.us // SECOND if start else 0
        last_s = end.us // SECOND if end else END_OF_TIME_S
        clock = self._clock(subject)
        offsets = [0, *(time_s - clock(time_s).us // SECOND for time_s in (first_s, last_s))]
        return range(first_s + min(offsets) - 1, last_s + max(offsets) + 2)

    def _index(self, subject: MetricSubject) -> _JournalIndex:
        if subject not in self._indexes:
            if len(self._indexes) >= _MOST_INDEXED_SUBJECTS:
                self._indexes.clear()
            self._indexes[subject] = _index_journals(self._recorded.get(subject, ()))
        return self._indexes[subject]

    def _averages(
        self, subject: MetricSubject, period: range, resolutions: range, index: _JournalIndex, *, peaks: bool
    ) -> Iterator[MetricSample]:
        """Yield the rows of the RRD files. A further copy is decoded only where the earlier ones have a gap."""
        clock = self._clock(subject)
        known: set[int] = set()
        for series, recorder, path in self._recorded.get(subject, ()):
            if not isinstance(series, RrdFile):
                continue
            for time_s, resolution_s, numbers in series.rows(resolutions, period, "MAX" if peaks else "AVERAGE", known):
                if index.covers(time_s, resolution_s):
                    continue
                if values := name_values(subject.kind, series.columns, numbers):
                    known.add(time_s)
                    yield MetricSample(subject, clock(time_s), resolution_s, values, recorder, path, is_peak=peaks)

    def _status_samples(self, subject: MetricSubject, period: range) -> Iterator[MetricSample]:
        clock = self._clock(subject)
        for series, recorder, path in self._recorded.get(subject, ()):
            if not isinstance(series, StatusLine):
                continue
            time_s = int(series.row[:TIME_DIGITS])
            if time_s in period:
                values = _values_of_status(subject.kind, series.row, series.uptime_s)
                yield MetricSample(subject, clock(time_s), SAMPLE_INTERVAL_S, values, recorder, path, series.line)

    def _journal_samples(self, subject: MetricSubject, period: range, index: _JournalIndex) -> Iterator[MetricSample]:
        clock = self._clock(subject)
        # The rates of the first sample need the counters of the one before it.
        first = max(bisect_left(index.times, period.start) - 1, 0)
        previous: dict[Quantity, float] = {}
        previous_s = 0
        for time_s in index.times[first : bisect_left(index.times, period.stop)]:
            row, line, source = index.rows[time_s]
            counted = decode_row(subject.kind, row)
            if time_s in period:
                values = _with_rates(counted, previous, time_s - previous_s)
                yield MetricSample(
                    subject, clock(time_s), SAMPLE_INTERVAL_S, values, source.recorder, source.path, line
                )
            previous, previous_s = counted, time_s

    def _find_runs(self, subject: MetricSubject, longest_gap_s: float) -> Iterator[SampleRun]:
        index = self._index(subject)
        is_guest = subject.kind == "guest"
        spans: list[list[int]] = []
        was_stopped = None
        for time_s in index.times:
            is_stopped = is_guest and is_stopped_guest(index.rows[time_s][0])
            if is_stopped == was_stopped and time_s - spans[-1][1] <= longest_gap_s:
                spans[-1][1] = time_s
            else:
                spans.append([time_s, time_s])
            was_stopped = is_stopped
        for first_s, last_s in spans:
            (first,) = self._journal_samples(subject, range(first_s, first_s + 1), index)
            (last,) = self._journal_samples(subject, range(last_s, last_s + 1), index)
            yield SampleRun(first, last)


def _spot_disk_usage(series: StoredSeries) -> Iterator[tuple[float, float]]:
    """Yield the used and the total bytes of a guest in every few rows."""
    if isinstance(series, RrdFile) and {"disk", "maxdisk"} <= set(series.columns):
        stride = _SPOT_CHECKED_ROW * len(series.columns)
        used, size = series.columns.index("disk"), series.columns.index("maxdisk")
        for archive in series.archives:
            numbers = memoryview(archive.data).cast("d")
            yield from zip(numbers[used::stride], numbers[size::stride], strict=True)
    elif isinstance(series, TextSeries):
        yield from map(disk_usage_of_guest, filter(None, series.rows.split(b"\n")[::_SPOT_CHECKED_ROW]))


def _index_journals(copies: Iterable[RecordedSeries]) -> _JournalIndex:
    rows: dict[int, tuple[bytes, int, RecordedSeries]] = {}
    for copy in copies:
        if isinstance(copy.series, TextSeries):
            texts = copy.series.rows.split(b"\n")
            times = map(int, map(_TIME_OF_ROW, texts))
            rows.update(zip(times, zip(texts, copy.series.lines, repeat(copy)), strict=True))
    return _JournalIndex(sorted(rows), rows)


@functools.lru_cache(maxsize=16)  # Nodes that were collected together have the same row for a subject.
def _values_of_status(kind: str, row: bytes, uptime_s: int | None) -> Mapping[Quantity, float]:
    values = _with_rates(decode_row(kind, row), {}, 0)
    if uptime_s is not None:
        values[Quantity.UPTIME] = uptime_s
    return values


def _with_rates(
    counted: Mapping[Quantity, float], previous: Mapping[Quantity, float], seconds: int
) -> dict[Quantity, float]:
    """Return the values with rates in place of counters. A rate is unknown after a gap or a reset of its counter."""
    values = dict(counted)
    for quantity in RATES:
        counter = values.pop(quantity, None)
        if counter is not None and quantity in previous and counter >= previous[quantity] and seconds <= HEARTBEAT_S:
            values[quantity] = (counter - previous[quantity]) / seconds
    return values
