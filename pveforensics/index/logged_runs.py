"""Finds the successful runs of a replication job in the logs."""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.rulepack.reasons import ssh_target
from pveforensics.timebase import SECOND, Instant

_RUN_EVENTS = (
    "replication.snapshot_create",
    "replication.run_ok",
    "replication.job_failed",
    "replication.sync_incremental",
)
_EARLIER_RUN = LazyPattern(
    r"-base __replicate_(?P<base_of>[^\s_]+)_(?P<base>\d{9,11})"
    r"|prepare-local-job (?P<job>\S+) (?=.*--last_sync (?P<last_sync>\d{9,11}))"
)
_CLEANUP = LazyPattern(r"pvesr finalize-local-job (?P<job>\d+-\d+) .*--last_sync (?P<start>\d{9,11})")


class FinishedTransfer(NamedTuple):
    """A run that had copied all disks to `target` by `ended`."""

    job: str
    target: str
    started: Instant
    ended: Instant
    evidence: tuple[Evidence, ...]


def instants_of_epochs(epochs: Iterable[int]) -> list[Instant]:
    """Convert epoch seconds to instants with an uncertainty of one second."""
    return [Instant(epoch * SECOND, SECOND) for epoch in epochs]


def logged_runs(view: TimelineIndex, node: str, job_id: str) -> list[Instant]:
    """Return the start of each run that the node's logs show to have succeeded."""
    runs = instants_of_epochs(_epochs_by_job(view, node).get(job_id, ())) if job_id else []
    return runs + [transfer.started for transfer in finished_transfers(view, node) if transfer.job == job_id]


@remembered
def finished_transfers(view: TimelineIndex, node: str) -> list[FinishedTransfer]:
    """Return the runs of a node whose cleanup on the target failed, which leaves a line in the journal.

    The cleanup follows the last transfer, and its failure does not fail the run
    (pve-guest-common:src/PVE/Replication.pm).
    """
    transfers = []
    for event in view.events_of(node, "command.failed"):
        command = event.fields.get("command", "")
        if event.at and (cleanup := _CLEANUP.search(command)):
            (started,) = instants_of_epochs([int(cleanup["start"])])
            transfers.append(
                FinishedTransfer(cleanup["job"], ssh_target(command), started, event.at, event.evidence[:1])
            )
    return transfers


@remembered
def _epochs_by_job(view: TimelineIndex, node: str) -> Mapping[str, list[int]]:
    return group_by_key(_logged_epochs(view.events_of(node, *_RUN_EVENTS)))


def _logged_epochs(events: Iterable[Event]) -> Iterator[tuple[str, int]]:
    """Yield the job ID and the start in epoch seconds of each successful run.

    A run has succeeded if a later run builds on it, or if a success message follows the creation of its snapshot in the
    same file.
    """
    started_in_file: dict[tuple[str, str], int] = {}
    for event in events:
        earlier_runs = _earlier_runs(event)
        yield from earlier_runs.items()
        job_id = event.fields.get("jobid", "")
        if job_id in earlier_runs:
            continue
        job_in_file = job_id, event.evidence[0].path if event.evidence else ""
        if epoch := whole_number(event.fields.get("epoch")):
            started_in_file[job_in_file] = epoch
        elif event.kind == "replication.run_ok" and job_in_file in started_in_file:
            yield job_id, started_in_file[job_in_file]


def _earlier_runs(event: Event) -> dict[str, int]:
    """Return the start of the run that a line builds on, by job ID."""
    # A failed run quotes the base in its command line, so the `base` field is put in the same form.
    command = event.fields.get("error", "") or f"-base {event.fields.get('base', '')}"
    runs: dict[str, int] = {}
    for found in _EARLIER_RUN.finditer(command):
        runs.setdefault(found["base_of"] or found["job"], int(found["base"] or found["last_sync"]))
    return runs
