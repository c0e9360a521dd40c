"""Finds the successful runs of a replication job in the logs."""

import re
from collections.abc import Iterable, Iterator

from pveforensics.history.evidence import whole_number
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.timebase import SECOND, Instant

_RUN_EVENTS = (
    "replication.snapshot_create",
    "replication.run_ok",
    "replication.job_failed",
    "replication.sync_incremental",
)


def instants_of_epochs(epochs: Iterable[int]) -> list[Instant]:
    """Convert epoch seconds to instants with an uncertainty of one second."""
    return [Instant(epoch * SECOND, SECOND) for epoch in epochs]


def logged_runs(view: TimelineIndex, node: str, job_id: str) -> list[Instant]:
    """Return the start of each run that the node's logs show to have succeeded."""
    return instants_of_epochs(_logged_epochs(view, node, job_id)) if job_id else []


def _logged_epochs(view: TimelineIndex, node: str, job_id: str) -> Iterator[int]:
    """Yield the starts of the successful runs in epoch seconds.

    A run has succeeded if a later run builds on it, or if a success message follows the creation of its snapshot in the
    same file.
    """
    job = re.escape(job_id)
    earlier_run = re.compile(rf"(?:-base __replicate_{job}_|prepare-local-job {job} .*--last_sync )(\d{{9,11}})")
    started_in_file: dict[str, int] = {}
    for event in view.events_of(node, *_RUN_EVENTS):
        path = event.evidence[0].path if event.evidence else ""
        # A failed run quotes the base in its command line, so the `base` field is put in the same form.
        command = event.fields.get("error", "") or f"-base {event.fields.get('base', '')}"
        if base := earlier_run.search(command):
            yield int(base[1])
        elif event.fields.get("jobid") != job_id:
            continue
        elif epoch := whole_number(event.fields.get("epoch")):
            started_in_file[path] = epoch
        elif event.kind == "replication.run_ok" and path in started_in_file:
            yield started_in_file[path]
