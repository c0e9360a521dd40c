"""Gives numpy access to a page (a few megabytes) of a log: where each line begins, and which minute it states."""

import itertools
import re
from collections import Counter
from collections.abc import Iterator

import numpy as np
import numpy.typing as npt

from pveforensics.sources.logs.byte_words import EightBytes, digits_of, words_of
from pveforensics.sources.logs.coverage import comparable_time
from pveforensics.sources.readings import WrittenStamp
from pveforensics.timebase import SECOND

Indexes = npt.NDArray[np.int64]
Mask = npt.NDArray[np.bool_]

MINUTE = 8
"""The length of `14 02:13` (day, hour and minute).

These bytes are at the same offset in every line, so the rest of the timestamp format does not matter.
"""

HOUR = np.uint64(0xFF_FFFF_FFFF)
"""A mask for the day and hour (`14 02`) in `14 02:13`."""

_BEFORE_MINUTE = re.compile(rb"\n(.{0,29}?)[ \d]\d[ T]\d\d:\d\d:\d\d")
_SAMPLE = 16_384
_BLOCK = 1 << 18
"""The number of bytes that are compared at once, which keeps the result in the CPU cache."""

_MASK, _FORM = (
    np.uint64(int.from_bytes(text, "little")) for text in (b"\xe0\xf0\0\xf0\xf0\xff\xf0\xf0", b" 0\x0000:00")
)
_SECONDS_OF_MONTH = np.array([864_000, 86_400, 0, 36_000, 3_600, 0, 600, 60])
_DECIMALS = np.array([0, 100_000, 10_000, 1_000, 100, 10, 1, 0])

MOST_ALIKE = 64
"""The number of hosts or programs per page whose lines are grouped in bulk."""

_LONGEST_HEAD = 64

_BACK, _AHEAD = -60, 59 * 60
"""The steps in seconds beyond which the clock may have been changed or the log may have a gap."""


class LogPage:
    """Complete lines of a log, without the last newline.

    `minutes` holds eight bytes of each line, which are valid where `stamped` is true. A line is `alone` if it has a
    timestamp and the next line does not continue it. `numbers` holds the line numbers in the file, which skip the
    empty lines that were removed from the page.
    """

    def __init__(self, data: bytes, column: int, numbers: Indexes | int = 1) -> None:
        """Index the lines. `column` is the byte offset of the day, hour and minute in each line.

        `numbers` is the number of each line, or only that of the first line if they are consecutive.
        """
        self.data = data
        self.column = column
        edges = np.concatenate(([-1], _find_newlines(data), [len(data)]))
        self.starts: Indexes = edges[:-1] + 1
        self.ends: Indexes = edges[1:]
        if b"\r" in data:
            self.ends -= np.frombuffer(data, np.uint8)[np.maximum(self.ends - 1, 0)] == ord("\r")
        self.numbers: Indexes = np.arange(numbers, numbers + len(self)) if isinstance(numbers, int) else numbers
        self._eights = words_of(data)
        self.minutes = self.eight_bytes(self.starts + column)
        self.stamped: Mask = (self.minutes & _MASK) == _FORM
        self.alone: Mask = self.stamped & np.append(self.stamped[1:], True)
        self.originals: Indexes = np.arange(len(self))
        """The index of each line itself, or of an earlier line that is known to differ only in its time."""

    def __len__(self) -> int:
        return len(self.starts)

    def eight_bytes(self, offsets: Indexes) -> EightBytes:
        """Return the eight bytes at each of these offsets."""
        found: EightBytes = self._eights[np.minimum(offsets, len(self._eights) - 1)]
        return found

    def line(self, index: int) -> str:
        """Return one decoded line."""
        return self.data[self.starts.item(index) : self.ends.item(index)].decode("utf-8", "replace").rstrip("\r")

    def lines_with_nul_bytes(self) -> list[int]:
        """Return the indexes of the lines with NUL bytes, which show that data was lost."""
        nuls = np.flatnonzero(np.frombuffer(self.data, np.uint8) == 0) if b"\0" in self.data else np.empty(0, np.int64)
        lines = np.searchsorted(self.ends, nuls)
        places: list[int] = lines[np.diff(lines, prepend=-1) != 0].tolist()
        return places

    def raw_lines(self, places: Indexes) -> list[bytes]:
        """Return the raw lines at these indexes."""
        data = self.data
        return [
            data[start:end] for start, end in zip(self.starts[places].tolist(), self.ends[places].tolist(), strict=True)
        ]

    def behind_stamps(self, places: Indexes) -> list[bytes]:
        """Return the text after the timestamp for each of these lines."""
        # The 3 skips the seconds (`:05`). The next space ends the timestamp, after any fraction and UTC offset.
        times = self.starts[places] + self.column + MINUTE + 3
        return [
            self.data[self.data.find(b" ", time) : end]
            for time, end in zip(times.tolist(), self.ends[places].tolist(), strict=True)
        ]

    def lines(self, begin: int, end: int) -> list[str]:
        """Return the decoded lines from `begin` up to but not including `end`."""
        return self.data[self.starts.item(begin) : self.ends.item(end - 1)].decode("utf-8", "replace").split("\n")

    def lines_alike(self, places: Indexes, end: bytes) -> Iterator[Indexes]:
        """Yield groups of these lines that have the same text from the timestamp up to and including the byte `end`.

        This groups them by host or program. After `MOST_ALIKE` groups, each remaining line is its own group.
        """
        for _ in range(MOST_ALIKE):
            if not len(places):
                return
            start = self.starts.item(places[0])
            begin = self.data.find(b" ", start + self.column + MINUTE + 3) + 1
            head = self.data[begin : self.data.find(end, begin) + 1][:_LONGEST_HEAD]
            starts, same = self.starts.take(places), np.ones(len(places), np.bool_)
            # All lines are compared with the first line's text, eight bytes at a time.
            for at in range(0, len(head), 8):
                part = head[at : at + 8]
                mask, wanted = (np.uint64(int.from_bytes(text, "little")) for text in (b"\xff" * len(part), part))
                same &= (self.eight_bytes(starts + (begin - start + at)) & mask) == wanted
            # The first line always belongs to its own group, so that every round makes progress.
            same[0] = True
            alike, places = (places, places[:0]) if same.all() else (places[same], places[~same])
            yield alike
        yield from places[:, None]

    def runs(self, places: Indexes, steps: Mask | None = None) -> Iterator[tuple[int, int]]:
        """Split the lines at the indexes `places` into runs, and yield the first and last index of each run.

        A run ends where the time jumps back by more than a minute or ahead by about an hour or more, which suggests a
        clock step or a gap. If the mask `steps` is given, a run can end only before a line for which it is true.
        """
        if not len(places):
            return
        minutes = self.minutes.take(places)
        changes = np.flatnonzero(minutes[1:] != minutes[:-1])
        if steps is not None:
            changes = changes[steps[places[changes + 1]]]
        seconds = _seconds_of_month(minutes[changes + 1]) - _seconds_of_month(minutes[changes])
        cuts = changes[(seconds < _BACK) | (seconds > _AHEAD)]
        yield from zip(places[[0, *(cuts + 1)]].tolist(), places[[*cuts, -1]].tolist(), strict=True)

    def shift(self, index: int, stamp: WrittenStamp) -> int:
        """Return the microseconds that the month and year of a line's timestamp add to its day and time."""
        return comparable_time(stamp)[1] - self.microseconds(np.array([index])).item()

    def microseconds(self, places: Indexes) -> Indexes:
        """Return the times of these lines in microseconds within their month."""
        at = self.starts[places] + self.column
        # The minute is followed by `:SS` and possibly `.ffffff`. The weights turn the decimals into a number.
        following = self.eight_bytes(at + MINUTE).view(np.int64)
        seconds = 10 * (following >> 8 & 15) + (following >> 16 & 15)
        moments: Indexes = (_seconds_of_month(self.minutes[places]) + seconds) * SECOND
        has_decimals = (following >> 24 & 255) == ord(".")
        if has_decimals.any():
            moments += has_decimals * (digits_of(self.eight_bytes(at + MINUTE + 3)) @ _DECIMALS)
        return moments


def minute_column(data: bytes) -> int | None:
    """Return the byte offset at which most of the first lines state the day, hour and minute, or None."""
    sample = b"\n" + data[:_SAMPLE]
    found = Counter(map(len, _BEFORE_MINUTE.findall(sample)))
    column, count = found.most_common(1)[0] if found else (0, 0)
    return column if 2 * count > sample.count(b"\n") else None


def page_without_padding(data: bytes, first: int) -> LogPage | None:
    """Return a page of the lines that are not empty, or None if there is no timestamp column.

    `first` is the number of the first line. The last line stays even if it is empty, so that the page ends with `data`.
    """
    lines = data.split(b"\n")
    last_line = lines.pop()
    filled = b"\n".join([*filter(None, lines), last_line])
    column = minute_column(filled)
    if column is None:
        return None
    numbers = [*itertools.compress(itertools.count(first), lines), first + len(lines)]
    return LogPage(filled, column, np.array(numbers, np.int64))


def _find_newlines(data: bytes) -> Indexes:
    """Return the offsets of all newlines.

    Each 16 bytes are packed into a number with one bit per newline, which halves the time of the search. If a number
    has several bits set (`n & (n - 1)`), a line is very short, and the plain search is used instead.
    """
    text = np.frombuffer(data, np.uint8)
    bits = np.concatenate(
        [np.packbits(text[at : at + _BLOCK] == ord("\n"), bitorder="little") for at in range(0, len(text), _BLOCK)]
    )
    sixteens = np.pad(bits, (0, len(bits) % 2)).view("<u2")
    places = np.flatnonzero(sixteens != 0)
    found = sixteens.take(places)
    return (
        np.flatnonzero(text == ord("\n")) if (found & (found - 1)).any() else places * 16 + np.bitwise_count(found - 1)
    )


def _seconds_of_month(minutes: EightBytes) -> Indexes:
    """Convert each text such as `14 02:13` (day, hour and minute) to seconds within its month."""
    seconds: Indexes = digits_of(minutes) @ _SECONDS_OF_MONTH
    return seconds
