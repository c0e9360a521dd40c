"""Finds the VMs that have a process on two nodes at collection.

A node no longer lists a VM whose configuration was moved away, and logs nothing about it until its process ends.
"""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.timebase import Instant

_SAME_START_S = 60
"""A process whose age differs more than this from a logged start has only reused its PID."""


class VmProcess(NamedTuple):
    """A QEMU process in a process list, with the logged start that names its VM."""

    guest: str
    node: str
    started: Instant
    listed: Instant
    evidence: tuple[Evidence, ...]


def simultaneous_processes(view: TimelineIndex) -> Iterator[tuple[VmProcess, VmProcess]]:
    """Yield the oldest and the newest process of each VM that was listed on one node after its start on another."""
    processes = (process for node in sorted(view.nodes) for process in _processes_on(view, node))
    by_start = sorted(processes, key=lambda process: process.started.us)
    for of_guest in group_by_key((process.guest, process) for process in by_start).values():
        first, second = of_guest[0], of_guest[-1]
        doubt_us = first.listed.error_us + second.started.error_us
        if first.node != second.node and first.listed.us > second.started.us + doubt_us:
            yield first, second


def _processes_on(view: TimelineIndex, node: str) -> Iterator[VmProcess]:
    dumps = view.snapshots_of(node, "vm_processes")
    newest = max(dumps, key=lambda dump: dump.at.us if dump.at else 0, default=None)
    if newest is None or newest.at is None:
        return
    by_pid = {row["pid"]: row for row in newest.rows}
    for at, start in view.dated_events(node, "task.vm_started"):
        row = by_pid.get(start.fields.get("pid", ""))
        if row and abs(newest.at.seconds_since(at) - int(row["age_s"])) <= _SAME_START_S:
            lines = (*start.evidence[:1], *lines_of_rows(newest, row))
            yield VmProcess(f"vm:{start.fields['vmid']}", node, at, newest.at, lines)
