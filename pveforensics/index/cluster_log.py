"""The requests to edit a guest, which the journal of their node and the cluster log both record."""

from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.setting_values import shown_options
from pveforensics.index.row_times import dated_rows
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.timebase import SECOND, Instant

_SAME_LINE_US = 2 * SECOND
_GUEST_UPDATE = LazyPattern(r"update (?P<type>VM|CT) (?P<vmid>\d+):(?! (?:resize|move) )")
"""The resize and the move of a disk log such a line too, but they are tasks."""


class ClusterLogUpdate(NamedTuple):
    """A request to edit a guest. Secret values are withheld from its `options` and its `lines`."""

    at: Instant
    node: str
    user: str
    program: str
    guest: str
    options: str
    lines: tuple[Evidence, ...]


def updates_in_journals(view: TimelineIndex) -> Iterator[ClusterLogUpdate]:
    """Yield each `update VM` line once, although the cluster log of every node repeats it."""
    seen = set()
    for at, event in view.events_of_all("guest.updated"):
        guest, options = f"{event.fields['type'].lower()}:{event.fields['vmid']}", event.fields["options"]
        if (identity := (at.us // SECOND, guest, options)) not in seen:
            seen.add(identity)
            yield ClusterLogUpdate(at, event.node, event.fields["user"], event.program, guest, options, event.evidence)


def updates_without_journal(view: TimelineIndex) -> Iterator[ClusterLogUpdate]:
    """Yield the edits that only the cluster log has, because the journal of their node is missing."""
    logged = SortedTimes.build(at for at, _ in view.events_of_all("guest.updated"))
    for at, _, row, lines in dated_rows(view, "clusterlog", "time"):
        update = _GUEST_UPDATE.match(row["msg"])
        if update and not logged.any_between(at.us - _SAME_LINE_US, at.us + _SAME_LINE_US):
            node, guest = view.resolve(row.get("node", "")), f"{update['type'].lower()}:{update['vmid']}"
            shown = shown_options(row["msg"][update.end() :].strip())
            cited = tuple(replace(line, text=f"{update[0].strip()} {shown}", at=at, derived=True) for line in lines)
            yield ClusterLogUpdate(at, node, row.get("user", ""), row.get("tag", ""), guest, shown, cited)
