"""Splits syslog as it was sent over TCP (RFC 6587), where each message follows its length and has no line end."""

import itertools
import re
from collections.abc import Callable, Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.encodings import encode_text
from pveforensics.sources.saved_text.line_changes import LineChange

_FRAME = LazyPattern(r"(\d{1,6})\s(?=<\d{1,3}>)")
_BEGIN = LazyPattern(r"\d{1,6}\s(?=<\d{1,3}>(?:1 \d{4}-|[A-Z][a-z]{2} [ \d]\d ))")
_LONGEST = 1 << 20
_FARTHEST = 512
"""After a wrong length, the next frame is searched for within this many characters."""


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that splits frames by their lengths or, if editing made the lengths wrong, by their headers.

    The way of joining lines that yields the most intact frames is used. If none is intact, the lines are split at the
    headers, provided that they hold more than two on average. Otherwise the result is None.
    """
    ways = _ways_to_join(lines) if _FRAME.match("\n".join(lines[:2])) else []
    counts = [_count_whole_frames(between.join(map(trim, lines))) for between, trim in ways]
    if any(counts):
        between, trim = ways[counts.index(max(counts))]
        return lambda source: _split_frames(between, map(trim, source))
    begins = sum(len(_BEGIN.findall(line)) for line in lines[:100] if "<" in line)
    return _split_lines if begins > 2 * sum(bool(line.strip()) for line in lines[:100]) else None


def _ways_to_join(lines: list[str]) -> list[tuple[str, Callable[[str], str]]]:
    """Return the separators and line trimmers that may undo wrapping, so that the frame lengths are right again.

    A line break replaces a space, possibly followed by an indent, or it is inserted between any two characters.
    """
    if len(lines) == 1:
        return [("", str)]
    return [("\n", str), ("\n", str.lstrip), ("", str)]


def _split_lines(lines: Iterable[str]) -> Iterator[str]:
    return (part.rstrip() for line in lines for part in _BEGIN.split(line) if part.strip())


def _count_whole_frames(text: str) -> int:
    """Count the frames that end exactly where the next frame begins or the text ends."""
    ends = (_end_of_frame(text, frame) for frame in _FRAME.finditer(text))
    return sum(end >= len(text.rstrip()) or _FRAME.match(text, end) is not None for end in ends)


def _split_frames(between: str, lines: Iterable[str]) -> Iterator[str]:
    """Join the lines with `between`, and yield each syslog message in the result as one line.

    Each message is a frame that begins with its length, as in `57 <30>Mar 14 ...`. If that length does not lead to the
    next frame, the message ends where the next syslog header is found.
    """
    waiting, length_for_next_search = "", 0
    for line in itertools.chain(lines, [None]):
        waiting += "" if line is None else line + between
        if line is not None and len(waiting) < length_for_next_search:
            continue
        start = 0
        while found := _FRAME.search(waiting, start):
            end = _end_of_frame(waiting, found)
            if not _FRAME.match(waiting, end) and (follows := _BEGIN.search(waiting, found.end(), end + _FARTHEST)):
                end = follows.start()  # The stated length is wrong.
            # The frame may continue in the next line, so more text is read first.
            if end >= len(waiting) and int(found[1]) < _LONGEST:
                break
            yield waiting[found.end() : end].replace("\n", " ").rstrip()
            start = end
        waiting = waiting[start:] if len(waiting) - start < _LONGEST else ""
        length_for_next_search = 2 * len(waiting)  # This avoids searching the same text again for every line.
    # The last frame is still waiting, because no other frame follows it.
    if found := _FRAME.match(waiting.lstrip()):
        yield waiting.lstrip()[found.end() :].replace("\n", " ").rstrip()


def _end_of_frame(text: str, frame: re.Match[str]) -> int:
    """Return the offset after a frame and its line ends. The stated length counts bytes, not characters."""
    length = int(frame[1])
    end = frame.end() + length
    message = text[frame.end() : end]
    if not message.isascii():
        end = frame.end() + len(encode_text(message)[:length].decode("utf-8", "ignore"))
    while end < len(text) and text[end] in "\r\n":
        end += 1
    return end
