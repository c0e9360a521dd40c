"""Finds the runs of a backup job that failed one after another with the same error, which are one failure."""

from collections.abc import Iterable

from pveforensics.findings.apply_rule import FindingDraft
from pveforensics.findings.index import FactIndex
from pveforensics.model import Finding
from pveforensics.timebase import LONGEST_DAILY_PAUSE


def group_failing_runs(runs: Iterable[FindingDraft], first_step: str, index: FactIndex) -> list[list[FindingDraft]]:
    """Return the failed runs, which must be in order of time, as series that no success or other error interrupts."""
    all_series: list[list[FindingDraft]] = []
    latest: dict[tuple[object, ...], list[FindingDraft]] = {}
    for run in runs:
        finding = run.finding
        job = (finding.nodes, frozenset(finding.guests), finding.storages)
        series = latest.get(job, [])
        errors = _errors_of(run, first_step)
        is_same_error = bool(series) and all(errors) and errors == _errors_of(series[-1], first_step)
        if not (is_same_error and _is_next_run(series[-1].finding, finding, index)):
            series = latest[job] = []
            all_series.append(series)
        series.append(run)
    return all_series


def _errors_of(run: FindingDraft, first_step: str) -> set[str]:
    return {member.bound[first_step].fields.get("reason", "") for member in run.members or (run,)}


def _is_next_run(previous: Finding, run: Finding, index: FactIndex) -> bool:
    """Return whether a run followed within about a day, and no backup of its guests is logged in between."""
    if previous.start is None or run.start is None or run.start.us - previous.start.us > LONGEST_DAILY_PAUSE:
        return False
    vmids = frozenset(guest.rpartition(":")[2] for guest in run.guests)
    for backups in index.events.of_kind("backup.guest_end", None):
        own = backups.with_values("vmid", vmids) if vmids else backups
        if own.undated or own.has_any_between(previous.start.us, run.start.us):
            return False
    return True
