"""The Hyperscan engine, which searches for all literals at once at about a gigabyte per second."""

import functools
import threading
from collections.abc import Sequence
from typing import Any

from pveforensics.rulepack.required_literals import literal_expression
from pveforensics.sources.logs.scan import cpu
from pveforensics.sources.logs.scan.matcher import LITERAL_BITS

_QUICKENER = rb"\x00\x01"
"""Two bytes that no log contains and that are never reported.

Among hundreds of literals, one this short makes Hyperscan advance byte by byte, which is twice as fast as the larger
strides that it would otherwise choose.
"""


@functools.lru_cache(maxsize=16)  # Different rule packs mostly have the same literals.
def _compile(hyperscan: Any, literals: tuple[bytes, ...], alarms: tuple[bytes, ...], frequent: frozenset[int]) -> Any:
    database = hyperscan.Database(mode=hyperscan.HS_MODE_BLOCK)
    # Expressions are as fast as literals and can also match any digit.
    database.compile(
        expressions=[*(literal_expression(each) for each in (*literals, *alarms)), _QUICKENER],
        ids=[*range(len(literals)), *[len(literals)] * len(alarms), len(literals) + 1],
        elements=len(literals) + len(alarms) + 1,
        flags=[hyperscan.HS_FLAG_SINGLEMATCH if index in frequent else 0 for index in range(len(literals))]
        + [hyperscan.HS_FLAG_CASELESS] * len(alarms)
        + [hyperscan.HS_FLAG_QUIET],
    )
    return database


def forget_databases() -> None:
    """Let go of the compiled literals that are kept for further analyses."""
    _compile.cache_clear()


class HyperscanMatcher:
    """Compiles all literals into one Hyperscan database, which takes about a tenth of a second."""

    name = "hyperscan"

    def __init__(
        self, literals: Sequence[bytes], alarms: Sequence[bytes] = (), frequent: frozenset[int] = frozenset()
    ) -> None:
        """Compile the database. Raise ImportError if Hyperscan is missing or cannot run, and pass on its own errors."""
        if not cpu.runs_hyperscan():
            raise ImportError("this CPU lacks the instructions that Hyperscan requires")
        import hyperscan  # noqa: PLC0415 - on another processor the import itself may crash

        self._engine: Any = hyperscan
        self._database = _compile(hyperscan, tuple(literals), tuple(alarms), frequent)
        self._local = threading.local()

    def hits(self, buffer: bytes) -> list[int]:
        """Return every occurrence of the literals."""
        found: list[int] = []

        def report(index: int, _start: int, end: int, _flags: int, _context: object) -> None:
            found.append(end << LITERAL_BITS | index)

        scratch = getattr(self._local, "scratch", None)
        if scratch is None:  # Each thread needs its own scratch space.
            scratch = self._local.scratch = self._engine.Scratch(self._database)
        self._database.scan(buffer, match_event_handler=report, scratch=scratch)
        return found
