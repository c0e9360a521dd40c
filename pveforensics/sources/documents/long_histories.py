"""Keeps the newest entries of a history, such as dpkg.log, that is too long for a page. They are at its end."""

import itertools
from collections import deque
from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from pveforensics.sources.documents import page
from pveforensics.sources.documents.page import NewestPart
from pveforensics.sources.readings import Document

_LEADING_LINES = 20


def last_lines(pieces: Iterable[bytes]) -> NewestPart:
    """Return a text that fits on a page, or else complete lines from its end."""
    end = bytearray()
    line_ends = 0
    for piece in pieces:
        line_ends += piece.count(b"\n")
        end += piece
        del end[: -page.LONGEST_DOCUMENT]
    data = bytes(end)
    if page.fits_on_page(data):
        return NewestPart(data)
    data = data[-page.LONGEST_DOCUMENT // page.OVERSIZED_DIVISOR :]
    # The first line may have lost its beginning, so it is always dropped.
    surplus = max(1, data.count(b"\n") - page.MOST_LINES // page.OVERSIZED_DIVISOR)
    data = data.replace(b"\n", b" ", surplus - 1).partition(b"\n")[2]
    skipped = line_ends - data.count(b"\n")
    return NewestPart(data, f"limit: the file is too long, so its oldest {skipped:,} lines were not read", skipped)


def first_and_last_lines(pieces: Iterable[bytes]) -> NewestPart:
    """Return the end of a task log, which has its result, after the first lines, which say what the task is about."""
    rest = iter(pieces)
    first = next(rest, b"")
    end = last_lines(itertools.chain([first], rest))
    if not end.problem:
        return end
    *leading, _ = first[: len(end.data) // 10].split(b"\n", _LEADING_LINES)
    beginning = b"".join(line + b"\n" for line in leading)
    # The end gives up as many bytes and lines as the beginning takes.
    ending = end.data[len(beginning) :].split(b"\n", len(leading) + 1)[-1]
    skipped = end.skipped_lines + end.data.count(b"\n") - ending.count(b"\n") - len(leading)
    problem = f"limit: the file is too long, so {skipped:,} lines after line {len(leading)} were not read"
    return NewestPart(beginning + ending, problem, skipped, len(leading))


class PassingText:
    """Remembers the end of a text that is being scanned, because a file in an archive can be read only once."""

    def __init__(self) -> None:
        self._end: deque[bytes] = deque()
        self._size = 0
        self._dropped_lines: list[int] = []

    def watch(self, pieces: Iterable[bytes]) -> Iterator[bytes]:
        """Yield the pieces unchanged."""
        for piece in pieces:
            self._end.append(piece)
            self._size += len(piece)
            while self._size - len(self._end[0]) >= page.LONGEST_DOCUMENT:
                oldest = self._end.popleft()
                self._size -= len(oldest)
                self._dropped_lines.append(oldest.count(b"\n"))
            yield piece

    def replay(self) -> Iterator[bytes]:
        """Yield the text again. The lines before its last page are empty, which keeps the line numbers true."""
        yield from (b"\n" * count for count in self._dropped_lines)
        yield from self._end


def last_records(record_size: int, pieces: Iterable[bytes]) -> NewestPart:
    """Return as many records from the end of a binary file as fit on a page."""
    end = bytearray()
    problem = ""
    for piece in pieces:
        end += piece
        surplus = (len(end) - page.LONGEST_DOCUMENT) // record_size
        if surplus > 0:
            del end[: surplus * record_size]
            problem = "limit: the file is too long, so its oldest records were not read"
    return NewestPart(bytes(end), problem)


def shift_lines(document: Document, part: NewestPart) -> Document:
    """Return the document of a part of a file with the line numbers of the entire file."""

    def shift(line: int) -> int:
        return line + part.skipped_lines if line > part.leading_lines else line

    def shift_row(row: Mapping[str, str]) -> Mapping[str, str]:
        return {**row, "line": str(shift(int(row["line"])))} if "line" in row else row

    dumps = []
    for dump in document.snapshots:
        rows = tuple(map(shift_row, dump.rows))
        dumps.append(replace(dump, line=shift(dump.line), fields=shift_row(dump.fields), rows=rows))
    hints = tuple(replace(hint, line=shift(hint.line)) for hint in document.hints)
    return replace(document, lines=document.lines + part.skipped_lines, snapshots=tuple(dumps), hints=hints)
