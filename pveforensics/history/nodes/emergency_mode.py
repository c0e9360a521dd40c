"""Tracks for how long a node stayed in emergency mode. A reset that leads there again changes nothing."""

from collections.abc import Iterator

from pveforensics.index.by_node import for_every_node, remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval

_SAME_TRANSACTION_S = 2
"""A boot that halts can still log the targets that were already queued."""


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` emergency, from the first boot that halted until one got past its local file systems."""
    yield from halted_periods(view, node)


@remembered
def halted_periods(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the periods of a node in emergency mode, in order of time."""
    # multi-user.target also waits for quorum and each start delay (pve-manager:services/pve-guests.service).
    completions = view.times_of(node, "boot.basic_target", "boot_target_multiuser")
    periods: list[Interval] = []
    for at, halt in view.dated_events(node, "boot.emergency_mode"):
        is_still_halted = bool(periods) and (periods[-1].end is None or at < periods[-1].end)
        if is_still_halted:
            continue
        end = completions.after(at.plus(_SAME_TRANSACTION_S).us)
        fields = {"closed_by": ClosedBy.BACK if end else ClosedBy.NOTHING}
        periods.append(Interval(f"node:{node}", "emergency", at, end, fields, halt.evidence[:1]))
    return periods
