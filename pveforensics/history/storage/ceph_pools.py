"""Finds the Ceph pools that block I/O as soon as one replica is missing."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval

_INACTIVE_GROUP = LazyPattern(r"\bpg (\d+)\.[0-9a-f]+ is stuck inactive")


def track(view: TimelineIndex) -> tuple[Interval, ...]:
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
