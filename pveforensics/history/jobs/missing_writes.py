"""Replays the stays of a guest and the runs of its job, to date the writes that it left on its former node.

A stay adds writes to the disks on its node, and a whole run replaces those on its target.
"""

from typing import NamedTuple

from pveforensics.history.guests.stays import last_running_stay
from pveforensics.history.jobs.data_ages import RecoveredGuest
from pveforensics.history.jobs.runs import RunEnding, runs_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.timebase import Instant


class MissingWrites(NamedTuple):
    """The period whose writes a guest likely lacks. It ends at the latest time at which the guest can have written."""

    since: Instant
    until: Instant
    evidence: tuple[Evidence, ...]
    is_whole_stay: bool = False
    """Whether it came back to the disks that it had left, which no run had updated in the meantime."""


def find_missing_writes(view: TimelineIndex, found: RecoveredGuest) -> MissingWrites | None:
    """Return the writes that the copy on the new node lacked, or None if the runs to that node are not all known."""
    if found.lost is None or found.moved_at is None:
        return None
    runs, until = runs_of(view, found.job.id), found.lost.plus(found.unseen_s)
    stay = last_running_stay(view, found.sid, found.lost)
    began = stay.ran_from if stay and stay.node == found.before else None
    earlier = last_running_stay(view, found.sid, began) if began else None
    if began and earlier and earlier.node == found.after:
        has_only_failed = all(
            run.result is RunEnding.FAILED for run in runs.between(began.us, found.moved_at.us, found.after)
        )
        if has_only_failed and runs.shows_all_runs(found.before, found.after, began, found.moved_at):
            return MissingWrites(began, until, (), is_whole_stay=True)
    last = runs.last_whole(found.moved_at, found.before, found.after)
    return MissingWrites(last.start, until, last.evidence) if last and last.start < found.lost else None
