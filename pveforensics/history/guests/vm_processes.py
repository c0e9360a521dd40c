"""Finds the guests that have a process on two nodes at collection.

A node no longer lists a guest whose configuration was moved away, and logs nothing about it until its process ends.
"""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.sources.task_types import is_task_success
from pveforensics.timebase import Instant

_SAME_START_S = 60
"""A process whose age differs more than this from a logged start has only reused its PID."""


class GuestProcess(NamedTuple):
    """The process of a guest in a process list, with its logged start."""

    guest: str
    node: str
    started: Instant
    listed: Instant
    evidence: tuple[Evidence, ...]


def simultaneous_processes(view: TimelineIndex) -> Iterator[tuple[GuestProcess, GuestProcess]]:
    """Yield the oldest and the newest process of each guest that was listed on one node after its start on another."""
    processes = (
        process for node in sorted(view.nodes) for process in (*_vms_on(view, node), *_containers_on(view, node))
    )
    by_start = sorted(processes, key=lambda process: process.started.us)
    for of_guest in group_by_key((process.guest, process) for process in by_start).values():
        first, second = of_guest[0], of_guest[-1]
        doubt_us = first.listed.error_us + second.started.error_us
        if first.node != second.node and first.listed.us > second.started.us + doubt_us:
            yield first, second


def _vms_on(view: TimelineIndex, node: str) -> Iterator[GuestProcess]:
    dumps = view.snapshots_of(node, "vm_processes")
    newest = max(dumps, key=lambda dump: dump.at.us if dump.at else 0, default=None)
    if newest is None or newest.at is None:
        return
    by_pid = {row["pid"]: row for row in newest.rows}
    for at, start in view.dated_events(node, "task.vm_started"):
        row = by_pid.get(start.fields.get("pid", ""))
        if row and abs(newest.at.seconds_since(at) - int(row["age_s"])) <= _SAME_START_S:
            lines = (*start.evidence[:1], *lines_of_rows(newest, row))
            yield GuestProcess(f"vm:{start.fields['vmid']}", node, at, newest.at, lines)


def _containers_on(view: TimelineIndex, node: str) -> Iterator[GuestProcess]:
    """Yield the listed containers. No line has the PID of a container, so its last successful start counts."""
    dumps = view.snapshots_of(node, "guest_processes")
    newest = max(dumps, key=lambda dump: dump.at.us if dump.at else 0, default=None)
    if newest is None or newest.at is None:
        return
    for row in (row for row in newest.rows if row.get("type") == "ct"):
        starts = [(at, task) for at, task in _container_starts(view, node, row["vmid"]) if at <= newest.at]
        for at, start in starts[-1:]:
            lines = (*start.evidence[:1], *lines_of_rows(newest, row))
            yield GuestProcess(f"ct:{row['vmid']}", node, at, newest.at, lines)


def _container_starts(view: TimelineIndex, node: str, vmid: str) -> list[tuple[Instant, Event]]:
    """Return the last line of each start that did not fail. A bulk start, as at boot, does not log how they end."""
    lines = view.events_with(node, "tid", vmid, "task.start", "task.end")
    by_task = {task.fields.get("upid"): (at, task) for at, task in lines if task.fields.get("type") == "vzstart"}
    return [(at, task) for at, task in by_task.values() if is_task_success(task.fields.get("status", "OK"))]
