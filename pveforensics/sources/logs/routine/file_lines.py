"""Gives access to the routine lines of one file, with their times on the common clock."""

import mmap
import re
from collections.abc import Callable, Iterator
from functools import cached_property

import numpy as np

from pveforensics.rulepack.signatures import Signature, SignatureIndex
from pveforensics.sources.logs.byte_words import EightBytes, words_of
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.sources.logs.routine.gathered import Numbers, RoutineColumns, unpack, unpack_columns
from pveforensics.sources.logs.routine.line_times import FileTimes
from pveforensics.sources.readings import RoutineLines, WrittenStamp


class RoutineLog:
    """The routine lines of one file. They are decompressed on first use and stay in memory until `unload` is called."""

    def __init__(self, lines: RoutineLines, moments: FileTimes) -> None:
        self.moments = moments
        self._lines = lines
        self._reader = LineReader()

    def __len__(self) -> int:
        return self._lines.count

    @cached_property
    def columns(self) -> RoutineColumns:
        """The metadata of the lines, by column."""
        return unpack_columns(self._lines)

    @cached_property
    def _text(self) -> mmap.mmap:
        return unpack(self._lines.text, self._lines.length)

    @cached_property
    def at(self) -> Numbers:
        """The time of each line in microseconds."""
        return self.moments.of_all(self.columns.line, self.columns.moment, self._stamps)

    @cached_property
    def order(self) -> Numbers:
        """The positions of the lines, sorted by time. File order is already close to this."""
        return np.argsort(self.at, kind="stable")

    def unload(self) -> None:
        """Free the large caches, which add up over all files.

        The times are kept, because they are costly to recompute.
        """
        for name in ("columns", "_text", "order"):
            self.__dict__.pop(name, None)

    def lines(self, places: Numbers) -> Iterator[bytes]:
        """Yield the raw lines at these positions."""
        return (self._text[start:end] for start, end in self._spans(places))

    def find_all(self, pattern: re.Pattern[bytes]) -> Iterator[tuple[int, re.Match[bytes]]]:
        """Yield the line position and the match for every match of the pattern.

        The lines are stored without separators, so the pattern must not be able to match across two of them.
        """
        found = [*pattern.finditer(self._text)]
        order = np.argsort(self.columns.start, kind="stable")
        places = order[np.searchsorted(self.columns.start, [match.start() for match in found], "right", order) - 1]
        return zip(places.tolist(), found, strict=True)

    def search(self, pattern: re.Pattern[bytes], places: Numbers) -> Iterator[tuple[int, re.Match[bytes]]]:
        """Yield the position and the match for each of the given lines that the pattern matches."""
        for position, span in zip(places.tolist(), self._spans(places), strict=True):
            if (found := pattern.search(self._text, *span)) is not None:
                yield position, found

    def places_of(self, index: SignatureIndex, is_wanted: Callable[[Signature], bool]) -> Numbers:
        """Return the positions of the lines whose signature is wanted."""
        return np.flatnonzero(np.array([*map(is_wanted, index.signatures)], np.bool_)[self.columns.signature])

    def eight_bytes(self, places: Numbers, before: int) -> EightBytes:
        """Return eight bytes of each of these lines, starting `before` bytes from the end of the line."""
        eights: EightBytes = words_of(self._text)[(self.columns.start + self.columns.length)[places] - before]
        return eights

    def _spans(self, places: Numbers) -> Iterator[tuple[int, int]]:
        starts = self.columns.start[places]
        return zip(starts.tolist(), (starts + self.columns.length[places]).tolist(), strict=True)

    def _stamps(self, places: Numbers) -> Iterator[WrittenStamp | None]:
        """Parse the lines at these positions and yield their timestamps, or None for a line without one."""
        for line in self.lines(places):
            read = self._reader.read(line.decode("utf-8", "replace"))
            yield read[1].stamp if read else None
