"""The plain engine, which searches for one literal at a time. It is slow but always available, and is the reference."""

from collections.abc import Iterator, Sequence

from pveforensics.rulepack.required_literals import literal_pattern
from pveforensics.sources.logs.scan.matcher import LITERAL_BITS


class PlainMatcher:
    """Searches for each literal and word separately, and continues in the next line after a hit."""

    name = "plain"

    def __init__(
        self, literals: Sequence[bytes], alarms: Sequence[bytes] = (), _: frozenset[int] = frozenset()
    ) -> None:
        self._literals = tuple(literals)
        self._alarms = tuple(alarms)
        self._fixed_parts = tuple(max(literal.split(b"\xff"), key=len) for literal in literals)

    def hits(self, buffer: bytes) -> list[int]:
        """Return one hit per literal and line."""
        found = [
            end << LITERAL_BITS | index
            for index, fixed_part in enumerate(self._fixed_parts)
            if fixed_part in buffer  # Most literals never occur, so their patterns need not be compiled.
            for end in _once_a_line(self._literals[index], buffer)
        ]
        lower = buffer.lower() if self._alarms else b""
        return found + [
            end << LITERAL_BITS | len(self._literals)
            for word in self._alarms
            if word in lower
            for end in _once_a_line(word, lower)
        ]


def _once_a_line(literal: bytes, buffer: bytes) -> Iterator[int]:
    """Yield the end offset of the first match in each line."""
    pattern = literal_pattern(literal)
    hit = pattern.search(buffer)
    while hit is not None:
        yield hit.end()
        newline = buffer.find(b"\n", hit.end())
        hit = pattern.search(buffer, newline + 1) if newline >= 0 else None
