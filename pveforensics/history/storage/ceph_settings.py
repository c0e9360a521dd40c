"""Finds the settings of Ceph that make a failure worse: `noout` flags, `min_size` and a low full ratio."""

from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import newest_of
from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval, Snapshot
from pveforensics.timebase import FOREVER_US

_NOOUT = LazyPattern(r"(?:(?P<osd>osd\.\d+)|host (?P<host>[\w.-]+)) has flags \S*\bnoout\b")

_LinesByHolder = dict[str, Evidence | None]

_INACTIVE_GROUP = LazyPattern(r"\bpg (\d+)\.[0-9a-f]+ is stuck inactive")

_FAR_BELOW_FULL_PERCENT = 80


def find_noout_holders(view: TimelineIndex, health: Interval, lost: Sequence[str]) -> _LinesByHolder:
    """Return the OSDs and hosts whose own `noout` flag covers a lost OSD, each with the line that shows the flag.

    `lost` has entries such as `osd.4 on pve2`. Only flags that were still set at the end of the period count.
    Such a flag keeps Ceph from rebuilding the data of the OSD.
    """
    holders = _holders_in_log(view, health)
    if health.end is None:
        for dump in view.snapshots_of(health.node, "ceph_status"):
            holders |= {_holder(row.get("what", "")): dump.line_of_row(row) for row in dump.rows}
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


def track_fragile_pools(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `ceph:<pool>` without_spare for each pool whose `min_size` equals its `size`.

    If the health output names inactive placement groups, only their pools are returned.
    """
    complaints = (row["what"] for dump in view.dumps("ceph_status") for row in dump.rows)
    blocked_ids = {pool_id for complaint in complaints for pool_id in _INACTIVE_GROUP.findall(complaint)}
    found = {}
    for dump in view.dumps("ceph_pools", "pveceph_pools"):
        for row in dump.rows:
            is_unaffected = bool(blocked_ids) and "id" in row and row["id"] not in blocked_ids
            if row["size"] == row["min_size"] != "1" and not is_unaffected:
                fields = {"pool": row["pool"], "size": row["size"], "type": row.get("type", "")}
                lines = lines_of_rows(dump, row)
                found[row["pool"]] = Interval(f"ceph:{row['pool']}", "without_spare", None, None, fields, lines)
    return tuple(found.values())


def find_low_full_ratio(view: TimelineIndex) -> Snapshot | None:
    """Return the newest `ceph status` if it shows every OSD as full at a `usage` far below the default full ratio.

    If only some OSDs are full, uneven placement explains a low total just as well.
    """
    statuses = (dump for dump in view.dumps("ceph_status") if dump.fields.keys() >= {"usage", "osds"})
    newest = newest_of(statuses)
    if newest is None or whole_number(newest.fields["usage"]) >= _FAR_BELOW_FULL_PERCENT:
        return None
    are_all_full = any(row["what"] == f"{newest.fields['osds']} full osd(s)" for row in newest.rows)
    return newest if are_all_full else None
