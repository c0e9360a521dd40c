"""Finds the storages that a backup did not fit on, and that still lack space when the bundle is collected."""

import re
from collections.abc import Iterator, Sequence

from pveforensics.history.jobs.good_backups import find_good_backups
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.collected.configuration import Configuration

NEARLY_FULL = re.compile(r"(?:9\d|100)\b")
"""A failed backup removes its partial archive, so its storage no longer shows 100%."""


def track(view: TimelineIndex, _: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `storage:<s>@<n>` still_full, from the last backup that did not fit and has not succeeded since."""
    failed = [task for task in intervals if task.fields.get("full_storage") and task.fields["guest"]]
    if not failed:
        return
    last_good_us = {backup.vmid: backup.at.us for backup in find_good_backups(view)}
    unrepeated = {
        f"storage:{task.fields['full_storage']}@{task.node}": task
        for task in failed
        for guest in task.fields["guest"].split()
        if task.end is not None and last_good_us.get(guest.partition(":")[2], 0) < task.end.us
    }
    reported = {full.subject for full in intervals if full.state == "full" and full.end is None}
    for subject, task in unrepeated.items():
        if subject not in reported:
            yield from _shown_as_full(view, subject, task)


def _shown_as_full(view: TimelineIndex, subject: str, task: Interval) -> Iterator[Interval]:
    """Yield the state if the node's last storage status is newer than the task and shows little free space."""
    name = task.fields["full_storage"]
    for dump in view.snapshots_of(task.node, "pvesm_status")[-1:]:
        is_later = dump.at is not None and task.start is not None and dump.at >= task.start
        for row in dump.rows:
            if is_later and row["storage"] == name and (usage := NEARLY_FULL.match(row.get("percent", ""))):
                lines = (*lines_of_rows(dump, row), *task.evidence[:1])
                yield Interval(subject, "still_full", task.end, None, {"storage": name, "percent": usage[0]}, lines)
