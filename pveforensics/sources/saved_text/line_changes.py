"""Defines line changes, which transform the lines of a file, and the functions that detect the need for one."""

import functools
from collections.abc import Callable, Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import LIMIT
from pveforensics.sources.logs.scan.line_batches import LONGEST_LINE

LineChange = Callable[[Iterable[str]], Iterator[str]]
"""A function that transforms the lines of a file."""

FindChange = Callable[[list[str]], LineChange | None]
"""A function that inspects the first lines of a file and returns the change for all of them, or None."""

LARGEST_DOCUMENT = 64 << 20
"""A document that must be parsed as a whole is read up to this many characters."""

_FEW_DAMAGED = 2
"""Cutting a file at both ends damages this many records. The records between them are still complete evidence."""


class RecordChange:
    """A change that turns records into lines and counts the damaged records."""

    damaged = 0
    exceeds_limit = False
    missing_records = ""
    """Why the records are only part of a search result, if the document says so."""

    def take_whole(self, lines: Iterator[str]) -> list[str]:
        """Return the lines of a document that has to be read whole, and remember whether they reach the limit."""
        taken = take_document(lines)
        self.exceeds_limit = sum(map(len, taken)) + len(taken) > LARGEST_DOCUMENT
        return taken

    @property
    def is_cut(self) -> bool:
        """Return whether so many records are damaged that the absence of a message proves nothing."""
        return self.damaged > _FEW_DAMAGED

    @property
    def problems(self) -> tuple[str, ...]:
        """Return descriptions of what could not be read. They are complete only after all lines are read."""
        if self.exceeds_limit:
            return (f"{LIMIT}only the first {LARGEST_DOCUMENT >> 20} MiB of the document were read",)
        if self.missing_records:
            return (f"{LIMIT}{self.missing_records}",)
        return (f"{self.damaged} entries are incomplete",) if self.damaged else ()


def split_lines(pieces: Iterable[str]) -> Iterator[str]:
    """Yield the lines of a text that arrives in pieces, without line ends. An overlong line is split into several."""
    carry = ""
    for piece in pieces:
        *whole, carry = (carry + piece).split("\n")
        yield from whole
        while len(carry) > LONGEST_LINE:
            yield carry[:LONGEST_LINE]
            carry = carry[LONGEST_LINE:]
    if carry:
        yield carry


def sample_lines(text: str, *, is_partial: bool) -> list[str]:
    """Split the beginning of a file into lines. Drop an incomplete last line, unless it is most of the text."""
    lines = text.split("\n")
    if is_partial and len(lines[-1]) * 2 < len(text):
        lines.pop()
    return lines


def join_lines(lines: Iterable[str]) -> str:
    """Return the text that `split_lines` has split. The guest agent puts a whole log into one overlong line."""
    return "".join(line if len(line) == LONGEST_LINE else f"{line}\n" for line in lines).removesuffix("\n")


def change_each(change: Callable[[str], str]) -> LineChange:
    """Return a change that applies a function to each line separately."""
    return functools.partial(map, change)


def share_of_lines(lines: list[str], *patterns: LazyPattern) -> float:
    """Return the share of non-empty lines among the first 100 that match one of the patterns at their start."""
    filled = [line for line in lines[:100] if line.strip()]
    return sum(any(pattern.match(line) for pattern in patterns) for line in filled) / max(len(filled), 1)


def take_document(lines: Iterator[str]) -> list[str]:
    """Consume and return the lines of a document up to the size limit. The rest remains in the iterator."""
    taken, length = [], 0
    for line in lines:
        taken.append(line)
        length += len(line) + 1
        if length > LARGEST_DOCUMENT:
            break
    return taken
