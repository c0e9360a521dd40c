"""Joins the changes from all sources, so that each has one record.

The text of a change is a past-tense clause that can stand as a sentence. Its `topic` says how much it matters.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.changes.actions import find_logged_changes, without_side_effects
from pveforensics.history.changes.authors import add_authors
from pveforensics.history.changes.boots import find_boot_changes
from pveforensics.history.changes.edits import find_edits
from pveforensics.history.changes.packages import find_package_changes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Change, Interval
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.collected_versions import current_versions
from pveforensics.setup.versions.file_times import find_modified_files
from pveforensics.setup.versions.running_state import has_other_nics_than_configured
from pveforensics.setup.versions.settings import INTERFACES, FileId

MOST = 2_000


def find_changes(view: TimelineIndex, intervals: Sequence[Interval]) -> tuple[Change, ...]:
    """Return all changes sorted by time, with undated ones last."""
    logged = [*find_package_changes(view), *find_boot_changes(view, intervals), *find_logged_changes(view)]
    outcomes = {(change.node, change.subject, change.new) for change in logged if change.key}
    edits = [edit for edit in find_edits(view) if (edit.node, edit.subject, edit.new) not in outcomes]
    every = list(_without_compared_files(view, add_authors(view, [*logged, *edits, *find_modified_files(view)])))
    every.sort(key=lambda change: (change.at is None, change.at.us if change.at else 0, change.node, change.what))
    return tuple(without_side_effects(every))


def _without_compared_files(view: TimelineIndex, every: Sequence[Change]) -> Iterator[Change]:
    """Yield the changes without the modification times that a comparison of the content accounts for."""
    edited = {(FileId(change.file, change.node), change.at) for change in every if change.file}
    compared_since = {file: version.until for file, version in reversed(baseline_versions(view))}
    for change in every:
        file = FileId(change.name, change.node)
        since = compared_since.get(file) if file in current_versions(view) else None
        if change.key or change.actor:
            yield change
        elif (file, change.at) not in edited:
            has_same_settings = since and change.at and since.us < change.at.us
            is_innocent = has_same_settings or _predates_new_nics(view, file, change)
            yield replace(change, topic="routine") if is_innocent else change


def _predates_new_nics(view: TimelineIndex, file: FileId, change: Change) -> bool:
    """Return whether the network file was saved before a boot that changed the NICs, and thus fitted the old ones."""
    current = current_versions(view).get(file) if file.path == INTERFACES else None
    if current is None or change.at is None or not view.starts_of_boots(file.node).after(change.at.us):
        return False
    return has_other_nics_than_configured(view, file.node, current.settings)


def newest_changes(every: Sequence[Change]) -> tuple[Change, ...]:
    """Limit the sorted changes to `MOST`. The newest are kept, and undated ones fill any remaining slots."""
    if len(every) > MOST:  # Tools that set tags all day must not displace the changes that matter.
        routine = [change for change in every if change.topic == "routine"]
        dropped = set(routine[: len(every) - MOST])
        every = [change for change in every if change not in dropped]
    dated = [each for each in every if each.at is not None]
    return (*dated[-MOST:], *every[len(dated) :])[:MOST]
