"""Every line of every log in columns, as the scan tells them; they wait in a file without a name until all that dates them has been read."""

from __future__ import annotations

import mmap
import tempfile
from collections.abc import Iterable
from typing import IO, NamedTuple, TypeAlias, TypeVar

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from pveforensics.errors import UsageError
from pveforensics.sources.logs.coverage import comparable_time
from pveforensics.sources.logs.formats.line import ParsedLine
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.sources.logs.scan.line_batches import LONGEST_LINE
from pveforensics.sources.readings import WrittenStamp
from pveforensics.timeline.plain_lines import WRITTEN_LINES, PlainLineReader, message_start

BLOCK = 1 << 20
"""Bytes of messages after which a block is written."""


_Name = TypeVar("_Name")
_Row: TypeAlias = tuple[int, int, int, int, int, int, str]
"""The values of `WRITTEN_LINES`."""


class StampForm(NamedTuple):
    """What stamps of one shape have in common: the kind of moment that `comparable_time` gives, the zone and the resolution."""

    kind: str
    zone: str
    resolution_us: int


NO_FORM = StampForm("", "", 0)
"""Of lines without a stamp; number 0 in every file."""


class LineCollector:
    """The lines of all logs of a bundle. `open` gives the sink of a file, `finish` ends the last one."""

    def __init__(self, spool: BatchSpool) -> None:
        self.spool = spool
        self.files: list[FileLines] = []
        self.programs: dict[str, int] = {"": 0}

    def open(self, path: str) -> FileLines:
        """The sink of the file at a path; the one before it has ended with this."""
        for last in self.files[-1:]:
            last.write()
        self.files.append(FileLines(path, self.spool, self.programs))
        return self.files[-1]

    def finish(self) -> None:
        """All has been read. Raises UsageError if there was no room for it."""
        for last in self.files[-1:]:
            last.write()
        self.spool.finish()


class FileLines:
    """Takes the lines of one file from the scan.

    `blocks` are their places in the spool, `hosts` and `forms` what the numbers in their columns stand for, and `began` is the moment of
    lines that state none.
    """

    def __init__(self, path: str, spool: BatchSpool, programs: dict[str, int]) -> None:
        self.path = path
        self.blocks: list[int] = []
        self.hosts = {"": 0}
        self.forms = {NO_FORM: 0}
        self.began: WrittenStamp | None = None
        self._spool = spool
        self._programs = programs
        self._plain = PlainLineReader(self._head)
        self._waiting: list[pa.RecordBatch] = []
        self._size = 0

    def text(self, first: int, data: bytes) -> None:
        """Whole lines without their last newline; blank ones are left out."""
        lines = _split_lines(data)
        plain = self._plain.read(first, lines)
        odd = np.ones(len(lines), np.bool_)
        odd[plain["line"].to_numpy() - first] = False
        texts = [(first + index, lines[index].as_py()) for index in np.flatnonzero(odd).tolist()]
        others = _as_batch(self._row(number, text) for number, text in texts if text and not text.isspace())
        self._add(
            pa.Table.from_batches([plain, others]).sort_by("line").combine_chunks().to_batches()[0]
            if len(others)
            else plain
        )

    def dated_from(self, stamp: WrittenStamp) -> None:
        """The moment of lines that state none."""
        self.began = stamp

    def _row(self, number: int, text: str) -> _Row:
        """A line by itself: how it reads does not depend on those before it. Where its program is one too many, the whole text is the message."""
        read = LineReader().read(text)
        if read is None:
            return number, 0, 0, 0, 0, 0, text
        line = read[1]
        form, host, program = self._head(line)
        at = comparable_time(line.stamp)[1] if line.stamp is not None and form else 0
        pid = int(line.pid) if line.pid.isdecimal() and len(line.pid) <= 10 else 0
        message = text[message_start(text, line) :] if program >= 0 else text
        return number, at, pid if pid <= (1 << 32) - 1 else 0, form, host, max(program, 0), message

    def _head(self, line: ParsedLine) -> tuple[int, int, int]:
        """The numbers of a line's form of stamp, host and program; -1 for a program that is one too many."""
        stamp = line.stamp
        form = StampForm(comparable_time(stamp)[0], stamp.zone, stamp.resolution_us) if stamp is not None else NO_FORM
        return (
            _number(self.forms, form, 0),
            _number(self.hosts, line.host, 0),
            _number(self._programs, line.program, -1),
        )

    def _add(self, batch: pa.RecordBatch) -> None:
        if len(batch):
            self._waiting.append(batch)
            self._size += batch.nbytes
        if self._size >= BLOCK:
            self.write()

    def write(self) -> None:
        """Put what waits into the spool, as one block."""
        if self._waiting:
            (block,) = pa.Table.from_batches(self._waiting).combine_chunks().to_batches()
            self.blocks.append(self._spool.write(block))
        self._waiting, self._size = [], 0


def _split_lines(data: bytes) -> pa.StringArray:
    """The lines of a text as the reader of lines gets them."""
    text = data if data.isascii() else data.decode("utf-8", "replace").encode()
    lines = pc.split_pattern(pa.array([text], pa.string()), "\n").flatten()
    if b"\r" in text:
        lines = pc.ascii_rtrim(lines, "\r")
    return (
        pc.utf8_slice_codeunits(lines, 0, LONGEST_LINE)
        if pc.max(pc.binary_length(lines)).as_py() > LONGEST_LINE
        else lines
    )


def _as_batch(rows: Iterable[_Row]) -> pa.RecordBatch:
    columns = list(zip(*rows, strict=True)) or [()] * len(WRITTEN_LINES)
    columns[-1] = tuple(message.encode("utf-8", "replace") for message in columns[-1])
    return pa.RecordBatch.from_arrays(
        [pa.array(*column) for column in zip(columns, WRITTEN_LINES.types, strict=True)], schema=WRITTEN_LINES
    )


def _number(known: dict[_Name, int], name: _Name, too_many: int) -> int:
    # hosts of one file, programs of all and forms of stamps that are told apart; a further program stays in the message
    return known.setdefault(name, len(known)) if name in known or len(known) < 30_000 else too_many


class BatchSpool:
    """Record batches that are written one after the other, and after `finish` read by their numbers."""

    def __init__(self, schema: pa.Schema, folder: str | None = None) -> None:
        self._schema = schema
        self._folder = folder or tempfile.gettempdir()
        self._file: IO[bytes] | None = None
        self._writer: pa.RecordBatchFileWriter | None = None
        self._failed: OSError | None = None
        self._pages: mmap.mmap | None = None
        self._reader: pa.RecordBatchFileReader | None = None
        self._count = 0

    def write(self, batch: pa.RecordBatch) -> int:
        """Add a batch and give its number. What cannot be written is told by `finish`: a full disk is no fault of the log at hand."""
        try:
            if self._writer is None:
                self._file = tempfile.TemporaryFile(dir=self._folder)  # noqa: SIM115 - closed by `close`
                self._writer = pa.ipc.new_file(pa.PythonFile(self._file, "w"), self._schema)
            if self._failed is None:
                self._writer.write_batch(batch)
        except OSError as error:
            self._failed = error
        self._count += 1
        return self._count - 1

    def finish(self) -> None:
        """All has been written. Raises UsageError if there was no room for it."""
        try:
            if self._writer is not None and self._file is not None and self._failed is None:
                self._writer.close()
                self._file.flush()
                self._reader = pa.ipc.open_file(self._source(self._file))
        except OSError as error:
            self._failed = error
        if self._failed is not None:
            raise UsageError(
                f"Cannot write the temporary file for sorting to {self._folder}: {self._failed.strerror or self._failed}. "
                "Set TMPDIR to a directory with enough free space for the uncompressed logs."
            )

    def _source(self, file: IO[bytes]) -> pa.Buffer | pa.PythonFile:
        """The pages of the file, or where its file system lends none the file itself."""
        try:
            self._pages = mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ)
        except OSError:
            return pa.PythonFile(file, "r")
        return pa.py_buffer(self._pages)

    def read(self, number: int) -> pa.RecordBatch:
        """A batch; in pages that the system lends nothing is copied."""
        if self._reader is None:
            raise ValueError("nothing was written")
        return self._reader.get_batch(number)

    def release(self) -> None:
        """Give the memory of all pages back that were looked at: the system reads them again where they are needed."""
        if self._pages is not None and hasattr(mmap, "MADV_DONTNEED"):  # Windows has no madvise.
            self._pages.madvise(mmap.MADV_DONTNEED)

    def close(self) -> None:
        """Give the room on the disk back."""
        if self._file is not None:
            self._file.close()
