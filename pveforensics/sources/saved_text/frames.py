"""Splits syslog as it was sent over TCP (RFC 6587), where each message follows its length and has no line end."""

from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.encodings import encode_text
from pveforensics.sources.saved_text.line_changes import LineChange

_LENGTH = LazyPattern(r"(\d{1,12}) (?=<\d{1,3}>(?:1 \d{4}-|[A-Z][a-z]{2} [ \d]\d ))")


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that puts each message on its own line, if the first line has frames."""
    return _split_frames if lines and _LENGTH.search(lines[0]) else None


def _split_frames(lines: Iterable[str]) -> Iterator[str]:
    """Split each line from its end, because the size of a message shows which of the digits before it are its length."""
    for line in lines:
        parts = _LENGTH.split(line)
        messages = [parts.pop()]
        while parts:
            digits, before = parts.pop(), parts.pop()
            length = str(len(encode_text(messages[-1])))
            messages.append(before + digits[: -len(length)])
        yield from filter(None, reversed(messages))
