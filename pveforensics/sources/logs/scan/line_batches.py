"""Regroups chunks of bytes into complete lines of limited length, and defines the receiver of all lines."""

from collections.abc import Callable, Iterable, Iterator
from typing import Protocol

from pveforensics.sources.readings import WrittenStamp

LONGEST_LINE = 1 << 20
"""The length limit of a line in bytes. The rest is dropped."""


class LineSink(Protocol):
    """Receives the lines of one file in order."""

    def text(self, first: int, data: bytes) -> None:
        """Receive complete lines without the last newline. `first` is the number of the first one, starting at 1."""

    def dated_from(self, stamp: WrittenStamp) -> None:
        """Receive the time for all lines without a timestamp. This is called after the file has been read."""


OpenSink = Callable[[str], LineSink]
"""A function that returns the sink for the file at a path."""


def whole_line_pieces(chunks: Iterable[bytes], least: int = 0) -> Iterator[bytes]:
    """Yield pieces of complete lines without the last newline. All but the last piece have at least `least` bytes."""
    waiting: list[bytes] = []
    length = open_line_length = 0  # These count the pending bytes, and those of them in the incomplete last line.
    for chunk in chunks:
        part = chunk
        # The current line is already over the limit, so everything up to its newline is dropped.
        if open_line_length > LONGEST_LINE:
            part = chunk[chunk.find(b"\n") :] if b"\n" in chunk else b""
        last_newline = part.rfind(b"\n")
        open_line_length = len(part) - last_newline - 1 if last_newline >= 0 else open_line_length + len(part)
        length += len(part)
        if last_newline >= 0 and length >= least:
            yield _join_and_clear(waiting, memoryview(part)[:last_newline])
            waiting, length = [part[last_newline + 1 :]], open_line_length
        else:
            waiting.append(part)
    if length:
        yield _join_and_clear(waiting, b"").removesuffix(b"\n")


def _join_and_clear(parts: list[bytes], last: bytes | memoryview) -> bytes:
    """Join the parts and release them, so that a page is not held twice while it is scanned."""
    joined = b"".join((*parts, last))
    parts.clear()
    return joined
