"""The rows for the dated changes that no action shows, such as a new kernel, and one row for each upgrade."""

from collections.abc import Collection, Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.sequence.entries import Entry, Upgrade, Weight
from pveforensics.incidents.sequence.steps import actions_between
from pveforensics.index.by_node import group_neighbours
from pveforensics.model import Change, Evidence
from pveforensics.model.changes import REWRITTEN_FILES, ValueSource
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import MINUTE, Instant

_LINES_PER_UPGRADE = 8
_Dated = tuple[Instant, Change]


def find_upgrade_entries(index: CaseIndex, period: Span, listed: Collection[Evidence]) -> Iterator[Entry]:
    """Yield a row for each run of the package manager, without the packages whose lines are `listed`."""
    packages = (pair for pair in _changes_in(index, period, listed) if pair[1].is_of_packages)
    for node, own in group_by_key((change.node, (at, change)) for at, change in packages).items():
        for run in group_neighbours(own, lambda run, pair: pair[0].us - run[-1][0].us <= 10 * MINUTE):
            changes = sorted((change for _, change in run), key=_rank_package)
            lines = tuple(dict.fromkeys(line for change in changes for line in change.evidence[:1]))
            yield Entry(
                at=run[0][0],
                kind=RowKind.ACTION,
                source=Upgrade(changes),
                evidence=lines[:_LINES_PER_UPGRADE],
                nodes=(node,),
            )


def find_change_entries(index: CaseIndex, period: Span, listed: Collection[Evidence]) -> Iterator[Entry]:
    """Yield the changes that have no other row. The time of a file that Proxmox VE rewrites shows no edit."""
    # A task or a request can have begun before the change that it made.
    actions = actions_between(index, period[0] - MINUTE, period[1])
    shown = {line for action in actions for line in action.evidence}
    edits = {action.change for action in actions}
    for at, change in _changes_in(index, period, listed):
        is_shown = change in edits or (change.is_time_exact and not shown.isdisjoint(change.evidence))
        has_other_row = (
            change.is_of_packages or change.kind == "login" or change.old_source is ValueSource.PREVIOUS_BOOT
        )
        if not (is_shown or has_other_row or change.subject in REWRITTEN_FILES):
            yield entry_of_change(at, change)


def find_boot_entries(index: CaseIndex, period: Span) -> Iterator[Entry]:
    """Yield what differed from the previous boot, such as the kernel. The row of the boot can cite the same line."""
    dated = _changes_in(index, period, ())
    yield from (entry_of_change(at, change) for at, change in dated if change.old_source is ValueSource.PREVIOUS_BOOT)


def entry_of_change(at: Instant, change: Change) -> Entry:
    """Return the row of a change that no action shows."""
    has_content = bool(change.subject) and change.topic != "routine" and not change.has_unknown_content
    return Entry(
        at=at,
        kind=RowKind.STATE if change.old_source is ValueSource.PREVIOUS_BOOT else RowKind.ACTION,
        source=change,
        evidence=change.evidence,
        weight=Weight.SUPPORTING if has_content else Weight.ROUTINE,
        nodes=(change.node,) if change.node else (),
        guests=(change.guest,) if change.guest else (),
    )


def _changes_in(index: CaseIndex, period: Span, listed: Collection[Evidence]) -> Sequence[_Dated]:
    first_us, last_us = period
    dated = ((change.at, change) for change in index.case.history.changes if change.at and change.evidence)
    return [(at, change) for at, change in dated if first_us <= at.us <= last_us and change.evidence[0] not in listed]


def _rank_package(change: Change) -> tuple[bool, bool, bool]:
    """Return a sort key with an unfinished run first, then a kernel, and last the packages that are only counted."""
    return not change.is_about("apt"), change.kind != "kernel", change.topic == "bulk"
