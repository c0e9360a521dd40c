"""When each guest started, and so proved that its configuration worked."""

import itertools
from collections.abc import Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import name_guest
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.running_state import RUNNING_GUESTS


def find_guest_starts_us(view: TimelineIndex) -> Mapping[str, Sequence[int]]:
    """Return when each guest started. Baselines reach further back than logs, but give only the earliest time."""
    tasks = (task for node in view.nodes for task in tasks_of_node(view, node) if task.type in ("qmstart", "vzstart"))
    starts = [
        (name_guest(view, task.tid, task.type), task.start.us)
        for task in tasks
        if task.start and task.status.startswith(("OK", "WARNINGS"))
    ]
    listings = (version for file, version in baseline_versions(view) if file.path == RUNNING_GUESTS)
    for before, after in itertools.pairwise(listings):
        started = after.settings.keys() - before.settings.keys()
        starts += ((subject.removeprefix("guest:"), before.until.us) for subject, _ in started if before.until)
    return dict(group_by_key(sorted(starts)))
