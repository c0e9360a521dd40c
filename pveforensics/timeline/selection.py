"""Selection: which rows of the timeline were asked for."""

import datetime as dt
import re
from collections.abc import Sequence
from fnmatch import translate
from typing import NamedTuple

import numpy as np
import numpy.typing as npt
import pyarrow as pa
import pyarrow.compute as pc
from msgspec import Struct

from pveforensics.clocks.dating.window import parse_window
from pveforensics.errors import UsageError
from pveforensics.model import Event, Options
from pveforensics.timebase import Instant

NEVER = 1 << 62
"""The key of lines that no line of their file gives a place in time: they come last."""


class TimelineRequest(NamedTuple):
    """What is asked for: `every_line` or events, in a window, of nodes, of kinds such as `corosync_*`, whose message fits `grep` (RE2)."""

    every_line: bool = False
    since: str | None = None
    until: str | None = None
    nodes: tuple[str, ...] = ()
    kinds: tuple[str, ...] = ()
    grep: str = ""


class RowSelection(Struct, frozen=True):
    """Narrows the timeline; empty parts narrow nothing. `since` and `until` are microseconds, both included; what has no time is kept."""

    since: int | None = None
    until: int | None = None
    nodes: frozenset[str] = frozenset()
    kinds: re.Pattern[str] | None = None
    grep: str = ""

    def has_node(self, node: str) -> bool:
        """True if rows of this node were asked for."""
        return not self.nodes or node.lower() in self.nodes

    def has_kind(self, kind: str) -> bool:
        """True if events of this kind were asked for."""
        return self.kinds is None or self.kinds.fullmatch(kind) is not None

    def has_event(self, event: Event) -> bool:
        """True for an event that was asked for: a storm of which a part is inside, and in every window one without a moment."""
        inside = event.at is None or self.may_hold(event.at.us, (event.last or event.at).us)
        return inside and self.has_node(event.node) and self.has_kind(event.kind)

    def may_hold(self, first: int, last: int) -> bool:
        """True if a block with keys from `first` to `last` may hold rows that were asked for."""
        return (self.since is None or last >= self.since) and (
            self.until is None or first <= self.until or last == NEVER
        )

    def inside(self, keys: npt.NDArray[np.int64]) -> npt.NDArray[np.bool_]:
        """The same for keys of lines."""
        within = keys >= self.since if self.since is not None else np.ones(len(keys), np.bool_)
        return within & (keys <= self.until) | (keys == NEVER) if self.until is not None else within

    def matching(self, batch: pa.RecordBatch) -> pa.RecordBatch:
        """The rows whose message holds what was searched for."""
        if not self.grep:
            return batch
        return batch.filter(pc.match_substring_regex(batch.column("message"), self.grep))


def make_selection(
    request: TimelineRequest, last: Instant | None, known: Sequence[str], zone: dt.tzinfo = dt.UTC
) -> RowSelection:
    """The selection that a call asks for; `last` is the moment of the last log line, `known` are the case's nodes, `zone` is the cluster's.

    Raises UsageError for a text that is no time, a node that is none of the case's, or a bad expression.
    """
    since, until = parse_window(Options(since=request.since, until=request.until), last, zone)
    names = {name.lower() for name in known}
    for node in request.nodes:
        if node.lower() not in names:
            raise UsageError(
                f"--node {node}: The bundle has no node with this name. Known nodes: {', '.join(known) or 'none'}."
            )
    try:
        pc.match_substring_regex(pa.array([""]), request.grep)
    except (pa.ArrowInvalid, UnicodeEncodeError) as error:
        raise UsageError(f"--grep {request.grep}: {' '.join(str(error).split())}") from error
    return RowSelection(
        since.us if since is not None else None,
        until.us if until is not None else None,
        frozenset(node.lower() for node in request.nodes),
        re.compile("|".join(map(translate, request.kinds))) if request.kinds else None,
        request.grep,
    )
