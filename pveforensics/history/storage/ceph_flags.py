"""Finds the `noout` flags of single OSDs and hosts, which keep Ceph from rebuilding the data of an OSD that is down."""

from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.evidence import evidence_of_row
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import FOREVER_US

_NOOUT = LazyPattern(r"(?:(?P<osd>osd\.\d+)|host (?P<host>[\w.-]+)) has flags \S*\bnoout\b")

_LinesByHolder = dict[str, Evidence | None]


def find_noout_holders(view: TimelineIndex, health: Interval, lost: Sequence[str]) -> _LinesByHolder:
    """Return the OSDs and hosts whose own `noout` flag covers a lost OSD, each with the line that shows the flag.

    `lost` has entries such as `osd.4 on pve2`. Only flags that were still set at the end of the period count.
    """
    holders = _holders_in_log(view, health)
    if health.end is None:
        for dump in view.snapshots_of(health.node, "ceph_status"):
            holders |= {_holder(row.get("what", "")): evidence_of_row(dump, row) for row in dump.rows}
    covering = {name for entry in lost for name in entry.split(" on ")}
    return {name: line for name, line in holders.items() if name and name in covering}


def _holders_in_log(view: TimelineIndex, health: Interval) -> _LinesByHolder:
    holders: _LinesByHolder = {}
    end_us = health.end.us if health.end else FOREVER_US
    kinds = ("storage.ceph_flags_of_part", "storage.ceph_health", "storage.ceph_healthy")
    for at, event in view.dated_events(health.node, *kinds):
        if at.us >= end_us:
            break
        if event.kind == "storage.ceph_flags_of_part":
            holders[_holder(event.fields["what"])] = next(iter(event.evidence), None)
        elif _shows_flags_cleared(event):
            holders.clear()
    return holders


def _shows_flags_cleared(event: Event) -> bool:
    """Return whether a line clears the check for these flags, or is a summary that no longer lists it."""
    code = event.fields.get("code", "")
    if event.kind == "storage.ceph_healthy":
        return code in ("", "OSD_FLAGS")
    return not code and "NOOUT" not in event.fields.get("what", "")


def _holder(text: str) -> str:
    """Return the OSD or host that has `noout` according to a health detail, or an empty string."""
    found = _NOOUT.search(text)
    return found["osd"] or found["host"] if found else ""
