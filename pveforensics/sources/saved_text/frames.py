"""Splits syslog as it was sent over TCP (RFC 6587), where each message follows its length and has no line end."""

from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.encodings import encode_text
from pveforensics.sources.saved_text.line_changes import LineChange, RecordChange, join_lines

_LENGTH = LazyPattern(r"(\d{1,12}) (?=<\d{1,3}>(?:1 \d{4}-|[A-Z][a-z]{2} [ \d]\d ))")


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that puts each message on its own line, if the first line has frames."""
    return _Frames() if lines and _LENGTH.search(lines[0]) else None


class _Frames(RecordChange):
    """Yields each message as a line, and counts those that a line break has damaged."""

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        wrapped = join_lines(self.take_whole(iter(lines))).strip().split("\n")
        parts = _LENGTH.split(" ".join(map(str.strip, wrapped)))
        messages = [parts.pop()]
        self.damaged = 0
        # The text is split from its end, because the size of a message shows which digits before it are its length.
        while parts:
            digits, before = parts.pop(), parts.pop()
            size = len(encode_text(messages[-1]))
            places = len(str(size))
            # A break within a word has become a space, which makes the message too long.
            self.damaged += len(wrapped) > 1 and size > int(digits[-places:])
            messages.append((before + digits[:-places]).rstrip())
        yield from filter(None, reversed(messages))
