"""When the scheduler tries a failed replication again. See pve-guest-common:src/PVE/ReplicationState.pm."""

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.outages import LONGEST_RETRY_US
from pveforensics.setup.service_table import unit_named_by
from pveforensics.timebase import SECOND, Instant

PASS_S = 60
"""The scheduler looks for due jobs once a minute."""
RUN_S = PASS_S + 180
"""A job whose target does not respond has failed this long after it was due."""
EARLY_RETRIES = 3
"""This many retries follow after 5, 10 and 15 minutes, and all later ones after 30."""

_FIRST_RETRY_S = 300
_LONGEST_RETRY_S = LONGEST_RETRY_US / SECOND
_SCHEDULER = "pvescheduler"


def next_retry(last_failure: Instant, failures: int) -> Instant:
    """Return when a job is due that has failed this many times in a row."""
    return last_failure.plus(failures * _FIRST_RETRY_S if failures <= EARLY_RETRIES else _LONGEST_RETRY_S)


def end_of_silent_retry(view: TimelineIndex, node: str, first: Instant, last: Instant, failures: int) -> Instant | None:
    """Return by when the retry after a series of failures was over, if the log of a running scheduler covers it."""
    # Failures before the log count too, and a version before 7.2 always waits for the longest time.
    is_count_known = view.covered(node, first.plus(-_LONGEST_RETRY_S - PASS_S), last)
    has_early_retries = failures > 1 and last.seconds_since(first) / (failures - 1) < _LONGEST_RETRY_S - PASS_S
    due = next_retry(last, failures) if is_count_known and has_early_retries else last.plus(_LONGEST_RETRY_S)
    due = _first_free_pass(view, node, due)
    over = due.plus(RUN_S)
    has_rebooted = view.starts_of_boots(node).any_between(last.us, over.us)
    is_watched = view.covered(node, last, over) and not has_rebooted
    return over if is_watched and not _was_scheduler_stopped(view, node, last, due) else None


def is_scheduler_held_up(view: TimelineIndex, node: str, last_failure: Instant, due: Instant) -> bool:
    """Return whether the scheduler was stopped or failing from when a retry was due until the end of the log."""
    end = view.last_sign(node) or due
    if all(_was_scheduler_stopped(view, node, last_failure, until) for until in (due, end)):
        return True
    free = _first_free_pass(view, node, due)
    return free > due and free.plus(RUN_S) > end


def can_scheduler_run(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether the scheduler had not been stopped by a time, and its passes around that time did not fail."""
    booted = Instant(view.booted_us(node, at))
    return not _was_scheduler_stopped(view, node, booted, at) and _first_free_pass(view, node, at) == at


def _first_free_pass(view: TimelineIndex, node: str, due: Instant) -> Instant:
    """Return the first pass from a time on that did not fail as a whole, as one does without the lock of its jobs."""
    for first, last in _failed_passes(view, node):
        if first > due.plus(2 * PASS_S):
            break
        due = max(due, last.plus(PASS_S))
    return due


@remembered
def _failed_passes(view: TimelineIndex, node: str) -> list[tuple[Instant, Instant]]:
    errors = (event for event in view.events_of_program(node, _SCHEDULER) if "replication: " in event.text)
    return [(error.at, error.last or error.at) for error in errors if error.at]


def _was_scheduler_stopped(view: TimelineIndex, node: str, since: Instant, until: Instant) -> bool:
    """Return whether the scheduler stopped in a period, and was not started again in it."""
    changes = view.events_between(node, since.us, until.us, "service.started", "service.stopped")
    kinds = [change.kind for _, change in changes if unit_named_by(change) == _SCHEDULER]
    return kinds[-1:] == ["service.stopped"]
