"""Recognizes a Ceph cluster that counts as full although it has room."""

from pveforensics.index.evidence import whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot

_FAR_BELOW_FULL_PERCENT = 80


def find_low_full_ratio(view: TimelineIndex) -> Snapshot | None:
    """Return the newest `ceph status` if it shows every OSD as full at a `usage` far below the default full ratio.

    If only some OSDs are full, uneven placement explains a low total just as well.
    """
    statuses = (dump for dump in view.dumps("ceph_status") if dump.fields.keys() >= {"usage", "osds"})
    newest = max(statuses, key=lambda dump: dump.at.us if dump.at else 0, default=None)
    if newest is None or whole_number(newest.fields["usage"]) >= _FAR_BELOW_FULL_PERCENT:
        return None
    are_all_full = any(row["what"] == f"{newest.fields['osds']} full osd(s)" for row in newest.rows)
    return newest if are_all_full else None
