"""Follows a file system whose journal thread hung to its storage, and to the first sign that it worked again."""

from msgspec.structs import replace

from pveforensics.common.grouping import only_name
from pveforensics.history.episodes import HUNG_TASK_CHECK_US
from pveforensics.history.storage.file_systems import describe_place
from pveforensics.history.storage.mount_history import mount_history
from pveforensics.history.storage.signs_of_use import SignOfUse, resumed_writes
from pveforensics.history.storage.storage_signs import StorageSign
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.timebase import Instant, Meaning


def with_stalled_storage(view: TimelineIndex, node: str, sign: StorageSign, at: Instant | None) -> StorageSign:
    """Return the sign of a hung journal with the storage on its file system, if that is known and the only one."""
    if not sign.journal_of:
        return sign
    storage = only_name(describe_place(view, node, sign.journal_of, at)["ids"].split())
    return sign._replace(name=storage, by="id", how="stalled", devices=sign.journal_of) if storage else sign


def end_stall(view: TimelineIndex, stall: Interval) -> Interval:
    """End a stall with its recovery. The kernel reports only ten hung tasks in a boot, so silence may prove nothing."""
    if stall.fields["how"] != "stalled" or stall.start is None or stall.end is None:
        return stall
    use = _first_use(view, stall, stall.start, stall.end)
    if use is None:
        return stall
    is_over_earlier = stall.fields["closed_by"] == ClosedBy.QUIET and use.at.us - stall.end.us > HUNG_TASK_CHECK_US
    if is_over_earlier:
        return stall
    fields = {**stall.fields, "closed_by": ClosedBy.BACK}
    return replace(stall, end=use.at, fields=fields, evidence=(*stall.evidence, *use.evidence))


def _first_use(view: TimelineIndex, stall: Interval, start: Instant, last_report: Instant) -> SignOfUse | None:
    """Return the first write of a guest that had been blocked, or the next mount of the file system."""
    mounts = mount_history(view, stall.node).later_mounts(stall.fields["devices"], start)
    signs = [SignOfUse(mount.at.meant_as(Meaning.DETECTED), mount.evidence) for mount in mounts]
    signs += resumed_writes(view, stall.node, stall.subject_name, start)
    return min((sign for sign in signs if sign.at >= last_report), key=lambda sign: sign.at.us, default=None)
