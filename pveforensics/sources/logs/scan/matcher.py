"""Defines the interface of the engines that find anchors. All engines must find the same literals in the same lines."""

from collections import Counter
from collections.abc import Callable, Sequence
from itertools import accumulate, pairwise, repeat
from operator import sub
from typing import NamedTuple, Protocol

from pveforensics.common.prefixes import shared_length


class Matcher(Protocol):
    """Finds literals in a buffer of complete lines.

    The byte 0xFF in a literal matches any digit. Error words are given in lowercase and match in any case. They all
    share the index after the last literal.
    """

    name: str

    def hits(self, buffer: bytes) -> list[int]:
        """Return the occurrences in any order, each as `end offset << LITERAL_BITS | index of the literal`.

        An engine must return at least one occurrence per literal and line.
        """
        ...


LITERAL_BITS = 20
"""The bits of a hit that hold the literal's index.

A long log has millions of hits, and tuples would be twice as slow.
"""

LITERAL_MASK = (1 << LITERAL_BITS) - 1


MARKS = (b"message repeated", b"notice  [", b"-- Boot ", b"-- Reboot --")
"""Extra literals after all others. They let the page scan find repeat counts, corosync 2 duplicates and boots."""

REPEATED, LEVELED, SEPARATORS, ALARMING = 0, 1, 2, len(MARKS)
"""Indexes into `MARKS`. All marks from `SEPARATORS` on are boot separators, and the error words follow them."""

_LEAST = 8
"""The minimum length of a shortened literal. Engines search for this many bytes at its end first."""

_SAMPLE = 64 << 10


def cut_literals(literals: Sequence[bytes], sample: bytes) -> Sequence[bytes]:
    """Shorten each literal so that its end is rare in the sample, which speeds up the search.

    Many literals end in common words. Rarity is measured in groups of three bytes.

    A literal keeps the bytes that distinguish it from the others, because lines with two literals are read
    individually. It stays complete if only the shortened form would occur in the sample.
    """
    sample = sample[:_SAMPLE]
    trigram_counts = Counter(zip(sample, sample[1:], sample[2:], strict=False))
    minimum_length = dict.fromkeys(literals, _LEAST)
    for pair in pairwise(sorted(minimum_length)) if trigram_counts else ():
        shared = shared_length(*pair)
        minimum_length.update((literal, max(minimum_length[literal], shared + 1)) for literal in pair)

    def cut(literal: bytes) -> bytes:
        """Return the prefix of a literal whose last `_LEAST` bytes are rarest in the sample, or the whole literal."""
        running_totals = [
            0,
            *accumulate(map(trigram_counts.get, zip(literal, literal[1:], literal[2:], strict=False), repeat(0))),
        ]
        # The order is reversed, so that the longest candidate wins a tie.
        ending_frequencies = [*map(sub, running_totals[_LEAST - 2 :], running_totals)][
            minimum_length[literal] - _LEAST :
        ][::-1]
        shorter = (
            literal[: len(literal) - ending_frequencies.index(min(ending_frequencies))]
            if ending_frequencies
            else literal
        )
        return (
            literal if min(ending_frequencies, default=0) and shorter in sample and literal not in sample else shorter
        )

    return [cut(literal) for literal in literals] if trigram_counts else literals


MakeMatcher = Callable[[Sequence[bytes], Sequence[bytes], frozenset[int]], Matcher]
"""Creates a matcher from literals, error words, and the indexes of the literals that need only one hit per buffer."""


class AnchoredLines(NamedTuple):
    """The anchors by line index (from 0), and the indexes of the lines with an error word."""

    anchors: dict[int, set[int]]
    alarming: list[int]


def find_anchors(matcher: Matcher, buffer: bytes, known: int) -> AnchoredLines:
    """Search a buffer, and return which literals occur in which line, and which lines contain an error word.

    Only literals with an index below `known` are reported, because the later ones serve only the page scan.
    """
    anchors: dict[int, set[int]] = {}
    alarming: dict[int, None] = {}
    line, at = 0, 0
    for hit in sorted(matcher.hits(buffer)):
        end, anchor = divmod(hit, 1 << LITERAL_BITS)
        line += buffer.count(b"\n", at, end)
        at = end
        if anchor < known:
            anchors.setdefault(line, set()).add(anchor)
        elif anchor == known + ALARMING:
            alarming[line] = None
    return AnchoredLines(anchors, list(alarming))
