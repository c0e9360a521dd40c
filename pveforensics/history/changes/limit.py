"""Limits the number of changes. Routine activity makes way first, and leaves the analysis complete."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Change

MOST = 2_000

_FEWEST_REPEATS = 5
"""An account that changes the same setting this often is taken for a script."""


def without_excess_routine(changes: Sequence[Change]) -> Sequence[Change]:
    """Return the sorted changes without as many routine ones as exceed `MOST`, beginning with the oldest.

    Changes of labels go first, and then the longest series of repeats. The last change of each series stays.
    """
    excess = len(changes) - MOST
    if excess <= 0:
        return changes
    routine = [position for position, change in enumerate(changes) if change.topic == "routine"]
    series = group_by_key(
        ((change.node, change.subject or change.what, change.key, change.actor), position)
        for position, change in enumerate(changes)
        if change.topic != "routine"
    )
    for positions in sorted(series.values(), key=len, reverse=True):
        if len(positions) >= _FEWEST_REPEATS:
            routine += positions[:-1]
    dropped = set(routine[:excess])
    return [change for position, change in enumerate(changes) if position not in dropped]


def newest_changes(changes: Sequence[Change]) -> tuple[Change, ...]:
    """Limit the sorted changes to `MOST`. The newest are kept, and undated ones fill any remaining slots."""
    dated = [change for change in changes if change.at is not None]
    return (*dated[-MOST:], *changes[len(dated) :])[:MOST]
