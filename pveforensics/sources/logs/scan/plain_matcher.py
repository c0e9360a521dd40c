"""The plain engine, which searches for one literal at a time. It is slow but always available, and is the reference."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.rulepack.required_literals import literal_pattern
from pveforensics.sources.logs.scan.matcher import LITERAL_BITS

_KEY_BYTES = 8
"""A literal is searched only in a buffer that has this many bytes of its end."""


class PlainMatcher:
    """Searches for each literal and word separately, and continues in the next line after a hit."""

    name = "plain"

    def __init__(
        self, literals: Sequence[bytes], alarms: Sequence[bytes] = (), _: frozenset[int] = frozenset()
    ) -> None:
        self._literals = tuple(literals)
        self._alarms = tuple(alarms)
        self._fixed_parts = tuple(max(literal.split(b"\xff"), key=len) for literal in literals)
        self._by_key = group_by_key((part[-_KEY_BYTES:], index) for index, part in enumerate(self._fixed_parts))
        self._short_keys = [key for key in self._by_key if len(key) < _KEY_BYTES]

    def hits(self, buffer: bytes) -> list[int]:
        """Return one hit per literal and line."""
        found = [
            end << LITERAL_BITS | index
            for index in self._find_candidates(buffer)
            if self._fixed_parts[index] in buffer  # Most literals never occur, so their patterns need not be compiled.
            for end in _once_a_line(self._literals[index], buffer)
        ]
        lower = buffer.lower() if self._alarms else b""
        return found + [
            end << LITERAL_BITS | len(self._literals)
            for word in self._alarms
            if word in lower
            for end in _once_a_line(word, lower)
        ]

    def _find_candidates(self, buffer: bytes) -> list[int]:
        """Return the indexes of the literals that may occur. One pass is faster than a search for each of thousands."""
        windows = (buffer[start : start + _KEY_BYTES] for start in range(len(buffer) - _KEY_BYTES + 1))
        keys = (*(self._by_key.keys() & windows), *self._short_keys)
        return sorted(index for key in keys for index in self._by_key[key])


def _once_a_line(literal: bytes, buffer: bytes) -> Iterator[int]:
    """Yield the end offset of the first match in each line."""
    pattern = literal_pattern(literal)
    hit = pattern.search(buffer)
    while hit is not None:
        yield hit.end()
        newline = buffer.find(b"\n", hit.end())
        hit = pattern.search(buffer, newline + 1) if newline >= 0 else None
