"""Reads RRD files as a 64-bit little-endian system writes them (rrdtool:src/rrd_format.h)."""

import struct
from collections.abc import Callable, Container, Iterator
from typing import NamedTuple

from msgspec import Struct

from pveforensics.metrics.columns import COLUMNS
from pveforensics.metrics.samples import MetricSubject

RRD_MAGIC = b"RRD\0"
END_OF_TIME_S = 3_000_000_000
"""A later time is the result of damage."""

_HEADER = struct.Struct("<4x4s8xd3Q80x")
_COLUMN = struct.Struct("<20s100x")
_ARCHIVE = struct.Struct("<20s4x2Q80x")
_UPDATE = struct.Struct("<q8x")
_COLUMN_STATE_BYTES, _ARCHIVE_STATE_BYTES, _NUMBER_BYTES = 112, 80, 8
_FLOAT_COOKIE = 8.642135e130
_VERSIONS = (b"0003", b"0004", b"0005")
_MOST_DEFINITIONS = 100
_MOST_ROWS = 20_000
_LONGEST_ROW_S = 366 * 86_400
_COARSEST_GUEST_ROW_S = 3 * 3600
_DAMAGED = "the RRD metrics file is damaged"
_CUT = "the RRD metrics file is truncated"


class RrdError(ValueError):
    """Nothing in an RRD file can be used. The message gives the reason."""


class RrdRow(NamedTuple):
    """The numbers for the period that ends at `time_s`. An unknown number is NaN."""

    time_s: int
    resolution_s: int
    numbers: tuple[float, ...]


class RrdArchive(Struct, frozen=True):
    """A ring buffer of undecoded rows. `function` is `AVERAGE` or `MAX`."""

    function: str
    resolution_s: int
    row_count: int
    newest_row: int
    data: bytes


class RrdFile(Struct, frozen=True):
    """The complete archives of a file, from the finest to the coarsest. `problems` says why others are missing."""

    subject: MetricSubject
    columns: tuple[str, ...]
    updated_s: int
    archives: tuple[RrdArchive, ...]
    problems: tuple[str, ...] = ()

    def rows(
        self,
        resolutions: range,
        period: range = range(END_OF_TIME_S),
        function: str = "AVERAGE",
        skip: Container[int] = (),
    ) -> Iterator[RrdRow]:
        """Yield the finest rows that end in a period, from the newest to the oldest, except at the times in `skip`."""
        layout = struct.Struct(f"<{len(self.columns)}d")
        until = min(period.stop - 1, self.updated_s)
        for archive in self.archives:
            step = archive.resolution_s
            if archive.function != function or step not in resolutions:
                continue
            newest = self.updated_s - self.updated_s % step
            before_oldest = newest - archive.row_count * step
            for time_s in range(until - until % step, max(before_oldest, period.start - 1, 0), -step):
                if time_s not in skip:
                    position = (archive.newest_row - (newest - time_s) // step) % archive.row_count
                    yield RrdRow(time_s, step, layout.unpack_from(archive.data, position * layout.size))
            until = min(until, before_oldest)


def read_rrd(subject: MetricSubject, read: Callable[[int], bytes]) -> RrdFile:
    """Read a file through `read`, without decoding its rows. Raise RrdError if its header is unusable."""
    column_count, archive_count, step_s = _read_header(read)
    columns = tuple(_text(name) for (name,) in _COLUMN.iter_unpack(_take(read, _COLUMN.size * column_count)))
    if COLUMNS[subject.kind].keys().isdisjoint(columns):
        raise RrdError(f"the RRD file does not have the columns of a Proxmox VE {subject.kind}")
    definitions = _ARCHIVE.iter_unpack(_take(read, _ARCHIVE.size * archive_count))
    (updated_s,) = _UPDATE.unpack(_take(read, _UPDATE.size))
    if not 0 < updated_s < END_OF_TIME_S:
        raise RrdError(_DAMAGED)
    _take(read, column_count * (_COLUMN_STATE_BYTES + _ARCHIVE_STATE_BYTES * archive_count))
    newest_rows = struct.unpack(f"<{archive_count}Q", _take(read, _NUMBER_BYTES * archive_count))
    archives = []
    problems = []
    for (function, row_count, steps), newest_row in zip(definitions, newest_rows, strict=True):
        if not (newest_row < row_count <= _MOST_ROWS and 0 < step_s * steps <= _LONGEST_ROW_S):
            raise RrdError(_DAMAGED)
        size = row_count * column_count * _NUMBER_BYTES
        archive = RrdArchive(_text(function), step_s * steps, row_count, newest_row, read(size))
        if len(archive.data) < size:
            problems.append(_CUT)
            break
        if _is_needed(subject, archive):
            archives.append(archive)
    archives.sort(key=lambda archive: archive.resolution_s)
    return RrdFile(subject, columns, updated_s, tuple(archives), tuple(problems))


def _read_header(read: Callable[[int], bytes]) -> tuple[int, int, int]:
    """Return the number of columns, the number of archives, and the seconds of one step."""
    header = _take(read, _HEADER.size)
    if not header.startswith(RRD_MAGIC):
        raise RrdError("the metrics file is damaged or is not an RRD file")
    version, cookie, column_count, archive_count, step_s = _HEADER.unpack(header)
    if version in _VERSIONS and 0 < column_count < _MOST_DEFINITIONS and 0 < archive_count < _MOST_DEFINITIONS:
        return column_count, archive_count, step_s
    is_foreign = cookie != _FLOAT_COOKIE or version not in _VERSIONS
    raise RrdError(f"{_DAMAGED} or comes from another architecture or version" if is_foreign else _DAMAGED)


def _is_needed(subject: MetricSubject, archive: RrdArchive) -> bool:
    """Return whether to keep an archive. Guests are numerous, and their peaks and long history are never used."""
    return subject.kind != "guest" or (archive.function == "AVERAGE" and archive.resolution_s <= _COARSEST_GUEST_ROW_S)


def _take(read: Callable[[int], bytes], size: int) -> bytes:
    data = read(size)
    if len(data) < size:
        raise RrdError(_CUT)
    return data


def _text(padded: bytes) -> str:
    return padded.partition(b"\0")[0].decode("ascii", "replace")
