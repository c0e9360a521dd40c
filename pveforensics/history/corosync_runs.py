"""The lives of corosync on one node: when it started, when it ended and how."""

import re
from bisect import bisect_right

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.history.by_node import remembered
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.timebase import SECOND, Instant

STOPPING = frozenset({"corosync_shutdown", "corosync_stopping", "corosync_stopped"})
"""What corosync says as it stops in order (corosync:exec/main.c, exec/service.c)."""

STARTING = frozenset(
    {
        "corosync_started",
        "corosync_features",
        "corosync_transport_initialized",
        "corosync_quorum_provider",
        "corosync_service_loaded",
        "corosync_watchdog_disabled",
    }
)
"""What it says only as it starts; in an excerpt its first line may be missing."""

DYING = frozenset({"corosync_fatal_exit", "corosync_killed_by_peer", "corosync_config_version_mismatch"})
"""What it says as it ends by a fault; an unloading of the engines may follow all the same."""

ANNOUNCED = "corosync_node_shutdown_announced"
DISCONNECTED = "pmxcfs_corosync_disconnected"
UNREACHABLE = "pmxcfs_corosync_unreachable"

UNIT_STARTED, _NAME = "service.started", "Corosync Cluster Engine"

_PROCESS = re.compile(r"corosync\[\d+\]")


class CorosyncRun(Struct, frozen=True):
    """One life of corosync. `start` None: it ran before it was first `seen`; `end` None: it ran on.

    `ended` is `clean` (it said that it stops), `crash`, `boot_end` (the node went down under it), `unknown` (a new
    start without a word of the end; `end` is the last sign) or empty (still running).
    """

    node: str
    start: Instant | None
    end: Instant | None = None
    ended: str = ""
    version: str = ""
    evidence: tuple[Evidence, ...] = ()
    start_seq: int = 0
    end_seq: int = 0
    seen: Instant | None = None


class _RunReader(Struct):
    """The run that is being read, and the last sign of corosync. Where all lines are cut, what they lack is no sign of a crash."""

    node: str
    is_cut: bool = False
    done: list[CorosyncRun] = field(default_factory=list)
    open: CorosyncRun | None = None
    last: Instant | None = None
    stopped: Instant | None = None

    def begin(self, at: Instant | None, event: Event) -> None:
        self.open = CorosyncRun(
            self.node,
            at,
            version=event.fields.get("version", ""),
            evidence=event.evidence[:1],
            start_seq=event.seq,
            seen=event.at,
        )
        self.stopped = None

    def finish(self, at: Instant, ended: str, event: Event | None = None) -> None:
        if self.open is not None:
            evidence = self.open.evidence + (event.evidence[:1] if event else ())
            self.done.append(
                replace(self.open, end=at, ended=ended, evidence=evidence, end_seq=event.seq if event else 0)
            )
        self.open, self.stopped = None, at


def is_corosync(event: Event) -> bool:
    """True for a line that corosync itself wrote."""
    return event.program.lower() == "corosync" or (
        not event.program
        and event.kind.startswith(("corosync_", "totem_", "knet_"))
        and event.kind != "corosync_unit_failed"
    )


@remembered
def corosync_of(view: TimelineIndex, node: str) -> tuple[Event, ...]:
    """The lines of a node that its corosync wrote, in order."""
    # processes that were started beside the running one and gave up: none of them was the node's corosync
    second = {_process_of(event) for event in view.events_of(node, "corosync_already_running")} - {""}
    return tuple(
        e for e in view.events_of_program(node, "corosync", "") if is_corosync(e) and _process_of(e) not in second
    )


def _process_of(event: Event) -> str:
    """The process that wrote the line, as `corosync[48811]`; empty in a log without numbers."""
    found = _PROCESS.search(event.evidence[0].text) if event.evidence else None
    return found[0] if found else ""


def is_unit_failure(event: Event) -> bool:
    """True for systemd's word that corosync's process ended by a fault."""
    if event.kind != "service_failed":
        return False
    named = event.fields.get("unit") or event.signature
    return (named.startswith("corosync") and not named.startswith("corosync-")) or any(
        "corosync.service" in e.text for e in event.evidence
    )


@remembered
def corosync_runs(view: TimelineIndex, node: str) -> tuple[CorosyncRun, ...]:
    """The lives of corosync on a node, in order, from corosync's own lines, its unit's failure, pmxcfs and the boots."""
    signs = [(event.at, event) for event in corosync_of(view, node) if event.at is not None]
    stops = SortedTimes.build(at for at, event in signs if event.kind in STOPPING or event.kind == ANNOUNCED)
    unreachable = SortedTimes.build(at for at, _ in view.dated_events(node, UNREACHABLE))
    reading = _RunReader(node, view.is_cut(node))
    marks: list[tuple[Instant, int, Event | None]] = [(at, 0, event) for at, event in signs]
    others = view.dated_events(node, DISCONNECTED, "service_failed")
    marks += ((at, 0, event) for at, event in others if event.kind == DISCONNECTED or is_unit_failure(event))
    if not signs:  # of systemd's lines alone, its start is the only one that tells that corosync came back
        marks += (
            (at, 0, event)
            for at, event in view.dated_events(node, UNIT_STARTED)
            if _NAME in event.fields.get("desc", "")
        )
    for boot in view.boots_of(
        node
    ):  # its end comes after the events of its moment, the start of the next boot before them
        if boot.end is not None and boot.manner != "open":
            marks.append((boot.end, 1, None))
        elif boot.end is None and boot.next_start is not None:
            marks.append((boot.next_start, -1, None))
    for at, _, sign in sorted(marks, key=lambda mark: (mark[0].us, mark[1], mark[2].seq if mark[2] is not None else 0)):
        if sign is None:
            reading.finish(at, "boot_end")
            reading.stopped = None
        elif is_unit_failure(sign):
            if reading.open is None and reading.stopped is None:
                reading.begin(None, sign)  # it ran, though no line of its own is in this log
            reading.finish(at, "crash", sign)
        elif sign.kind == UNIT_STARTED:
            if reading.open is None:
                reading.begin(at, sign)
        elif sign.kind == DISCONNECTED:
            # corosync was gone when pmxcfs lost it, if not a line of the same corosync follows
            following = [each for _, each in signs[bisect_right(signs, at.us, key=lambda each: each[0].us) :][:1]]
            is_gone = (
                following[0].kind in STARTING if following else unreachable.any_between(at.us, at.us + 60 * SECOND)
            )
            if reading.open is not None and is_gone and not stops.any_between(at.us - 15 * SECOND, at.us + 5 * SECOND):
                reading.finish(at, "unknown" if reading.is_cut else "crash", sign)
        else:
            _read_own_line(view, reading, at, sign)
            reading.last = at
    return (*reading.done, *([reading.open] if reading.open is not None else []))


def _read_own_line(view: TimelineIndex, reading: _RunReader, at: Instant, event: Event) -> None:
    """Take one line of corosync's own."""
    if event.kind in STARTING:
        run = reading.open
        width = 2 * SECOND if event.kind == "corosync_started" else 60 * SECOND
        if run is not None and run.start is not None and at.us - run.start.us <= width:
            return
        if run is not None:
            reading.finish(reading.last or at, "unknown")
        reading.begin(at, event)
    elif event.kind in DYING:
        # `pvecm delnode` ends the removed node's corosync so (pve-cluster:src/PVE/API2/ClusterConfig.pm): ordered, not a fault
        killed = event.kind == "corosync_killed_by_peer"
        ordered = killed and "corosync-cfgtool" in event.fields.get("reason", "")
        reading.finish(at, "clean" if ordered else "unknown" if killed and reading.is_cut else "crash", event)
    elif event.kind in STOPPING or (
        event.kind == ANNOUNCED and view.resolve(event.fields.get("node", "")) == reading.node
    ):
        if reading.open is None and reading.stopped is None:
            reading.begin(None, event)
        if reading.open is not None:
            reading.finish(at, "clean", event)
    elif reading.open is None and (reading.stopped is None or at.us - reading.stopped.us > 90 * SECOND):
        reading.begin(None, event)
