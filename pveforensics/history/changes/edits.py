"""The changes of single settings, with their old and new values."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.change_wording import name_subject, word_edit
from pveforensics.model.changes import SECTION_KEY, Change
from pveforensics.setup.versions.baselines import baseline_versions, time_of_collection
from pveforensics.setup.versions.collected_versions import current_versions, earlier_versions
from pveforensics.setup.versions.differences import FileComparison, FileVersion
from pveforensics.setup.versions.recorded_versions import edits_of_uncollected_network
from pveforensics.setup.versions.running_state import NIC_NAMES, PACKAGES, RUNNING_GUESTS
from pveforensics.setup.versions.settings import HOSTS, LINE_SEPARATOR
from pveforensics.timebase import Instant

LABEL_KEYS = frozenset({"tags", "name", "protection", "keyboard", "alias", "mailto", "mailnotification"})
"""Nothing needs these keys in order to work."""


@remembered
def find_edits(view: TimelineIndex) -> Sequence[Change]:
    """Return the differences between all known versions of each file."""
    current = current_versions(view)
    earlier = group_by_key((*baseline_versions(view), *earlier_versions(view)))
    edits: list[Change] = []
    for file in dict.fromkeys((*current, *earlier)):
        versions = sorted(earlier[file], key=lambda version: version.until.us if version.until else 0)
        if file in current:
            versions.append(current[file])
        if file.path != RUNNING_GUESTS:
            comparison = FileComparison(file, _with_plausible_times(versions, time_of_collection(view)))
            edits += filter(None, map(_with_wording, comparison.changes))
    for file, pair in edits_of_uncollected_network(view, current):
        edits += filter(None, map(_with_wording, FileComparison(file, pair).changes))
    return edits


def compare_files(old: TimelineIndex, new: TimelineIndex) -> Iterator[Change]:
    """Yield the differences between the configuration files that two bundles have in common."""
    before = current_versions(old)
    for file, version in current_versions(new).items():
        if file in before and file.path not in (RUNNING_GUESTS, PACKAGES):
            versions = (replace(before[file], in_effect={}), replace(version, in_effect={}))
            yield from filter(None, map(_with_wording, FileComparison(file, versions).changes))


def _with_plausible_times(versions: Sequence[FileVersion], collected: Instant | None) -> Iterator[FileVersion]:
    """Yield the versions, dated by when they were seen if their modification time is unknown or too early.

    A file that was moved into place keeps its older time.
    """
    previous: FileVersion | None = None
    for version in versions:
        # A request that was refused leaves the file as it was, so only a copy of the file sets a lower limit.
        earliest_us = previous.until.us if previous and previous.until and not previous.actor else 0
        if version.since and version.since.us >= earliest_us:
            yield version
        else:
            yield replace(version, since=collected if version is versions[-1] else version.until)
        previous = version


def _with_wording(change: Change) -> Change | None:
    """Return a change with its sentence, or None for an entry that merely appeared in a listing or left it."""
    if change.file in (NIC_NAMES, PACKAGES):
        return _describe_state(replace(change, file="")) if change.old and change.new else None
    if LINE_SEPARATOR in change.old + change.new:
        change = _only_differing_lines(change)
    thing = name_subject(change.subject)
    verb, values = word_edit(change.old, change.new)
    option = thing if change.file == HOSTS else f"the {change.key} option of {thing}"
    what = f"{option} was {verb}{values}"
    if change.key == SECTION_KEY and not (change.old and change.new):
        what = f"{thing} was {'added' if change.new else 'removed'}"
    elif change.is_time_exact and change.reverted_at == change.at:
        what = f"a change of {option} was requested"
    guest = change.name if change.is_about("guest", "ha_resource") else ""
    return replace(change, what=what, guest=guest, topic="routine" if change.key in LABEL_KEYS else "")


def _describe_state(change: Change) -> Change:
    if change.key == "name":
        return replace(change, what=f"NIC {change.old} was renamed to {change.new}", subject=f"nic:{change.old}")
    return replace(change, what=f"{change.name} was changed from {change.old} to {change.new}", kind="package")


def _only_differing_lines(change: Change) -> Change:
    """Return the change of a repeated key without the lines that stayed, unless only their order changed."""
    before, after = change.old.split(LINE_SEPARATOR), change.new.split(LINE_SEPARATOR)
    old = LINE_SEPARATOR.join(line for line in before if line not in after)
    new = LINE_SEPARATOR.join(line for line in after if line not in before)
    return replace(change, old=old, new=new) if old or new else change
