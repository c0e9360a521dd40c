"""Decides whether a guest was running when its node went down, if it was started before the logs begin."""

from collections.abc import Container, Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import STOPS, GuestChange
from pveforensics.history.guests.guest_listings import listed_as_stopped
from pveforensics.history.guests.guest_reports import GuestReport, last_report
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.nodes.states import NodeDeath
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import Interval, cite_sample
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import MOVING_TASKS, STARTING_TASKS
from pveforensics.timebase import DAY, FOREVER_US, HOUR, Instant

_UNWATCHED_US = DAY + HOUR
"""Without a log that would show its end, a guest is presumed to run from one nightly report to the next."""
_SAMPLES_S = 1800
_LEAVING_TASKS = frozenset({*STOPS, *MOVING_TASKS, "hastop", "qmsuspend"})


def witness_of_run(view: TimelineIndex, guest: str, home: str, death: NodeDeath) -> GuestReport | None:
    """Return the report which shows that a guest ran on a node until that went down. `home` is its configured node."""
    report = last_report(view, guest, death.at)
    if report is None or not report.is_running or (report.node or home) != death.node:
        return None
    if not report.node and _has_task(view, guest, MOVING_TASKS, report.at.us, FOREVER_US):
        return None
    has_rebooted = view.starts_of_boots(death.node).any_between(report.at.us + 1, death.at.us)
    if has_rebooted or _has_task(view, guest, _LEAVING_TASKS, report.at.us, death.at.us):
        return None
    if death.at.us - report.at.us > _UNWATCHED_US and not view.covered(death.node, report.at, death.at):
        return None
    newest = _newest_report(view, guest, death.at)
    return newest if newest and newest.is_running else None


def find_idle_guests(view: TimelineIndex, deaths: Sequence[NodeDeath], tracked: Container[str]) -> Iterator[Interval]:
    """Yield `guest:<sid>` idle for a stopped guest that was already stopped when its node went down.

    `tracked` are the subjects that have a downtime, which says the same.
    """
    deaths_by_node = group_by_key((death.node, death) for death in deaths)
    for listing in listed_as_stopped(view):
        subject = f"guest:{listing.guest}"
        if subject in tracked:
            continue
        reports = (_newest_report(view, listing.guest, death.at) for death in deaths_by_node.get(listing.node, ()))
        stopped = next((report for report in reports if report and not report.is_running), None)
        if stopped and not _has_task(view, listing.guest, STARTING_TASKS, stopped.at.us, FOREVER_US):
            yield Interval(subject, "idle", stopped.at, None, {"node": listing.node}, stopped.evidence)


def find_later_guests(
    view: TimelineIndex, changes: Sequence[GuestChange], deaths: Sequence[NodeDeath]
) -> Iterator[Interval]:
    """Yield `guest:<sid>` idle until the creation of each guest that did not exist yet when a node went down."""
    setup = setup_of(view)
    first_death_us = min((death.at.us for death in deaths), default=FOREVER_US)
    first_signs = {change.guest: change.at for change in reversed(changes)}
    for guest, node in setup.last_nodes.items() if deaths else ():
        created = setup.created(guest)
        # An earlier sign of life is that of another guest with the same ID.
        if created and first_death_us < created.us <= first_signs.get(guest, created).us:
            yield Interval(
                f"guest:{guest}", "idle", None, created, {"node": node}, setup.guest(guest, created).evidence
            )


def _newest_report(view: TimelineIndex, guest: str, at: Instant) -> GuestReport | None:
    """Return the last report or the last sample before a time, whichever is newer."""
    report = last_report(view, guest, at)
    subject = MetricSubject("guest", guest.partition(":")[2])
    samples = view.timeline.metric_store.samples(subject, at.plus(-_SAMPLES_S), at, coarsest_s=_SAMPLES_S)
    if not samples or (report and report.at.us >= samples[-1].start.us):
        return report
    sample = samples[-1]
    return GuestReport(sample.at, guest, sample.is_running, (cite_sample(sample),), is_measured=True)


def _has_task(view: TimelineIndex, guest: str, types: Container[str], first_us: int, last_us: int) -> bool:
    """Return whether a task of these types began in a period, and is not known to have failed."""
    tasks = requests_between(view, guest, first_us, last_us)
    return any(task.type in types and (task.has_succeeded or not task.status) for task in tasks)
