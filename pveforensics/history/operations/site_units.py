"""Relates the run of a tool to the site's own systemd units. A text log does not state the unit of a process."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex
from pveforensics.history.actions.logins import logins_at
from pveforensics.history.operations.cron_scripts import find_script_before
from pveforensics.history.operations.record import LAUNCH_US, ROOT
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import LOCAL_COMMAND, TIMER
from pveforensics.timebase import MINUTE, SECOND, Instant

_STANDARD_UNIT = LazyPattern(
    r"apt-|ceph|corosync|dpkg-|e2scrub|ifupdown2|kmod|lvm2|lxc|nfs-|postfix|proxmox-|pve|rpc|systemd-|wtmpdb|zfs-"
    r"|(?:blk-availability|chrony|dbus|fstrim|ldconfig|logrotate|man-db|networking|open-iscsi|qmeventd|rrdcached"
    r"|rsyslog|smartmontools|spiceproxy|ssh)$"
)
"""The units that come with Proxmox VE. None of them runs a command such as `qm` for the site."""

_FREQUENT_US = 5 * MINUTE
"""A unit that runs this often ends with about one in a hundred tools by chance, given times in whole seconds."""


class _UnitRun(NamedTuple):
    """One run of a service. It has no `end` if the log shows none."""

    name: str
    start: Instant
    end: Instant | None = None
    usual_us: int | None = None
    """How long the previous run took, if the unit runs frequently."""

    @property
    def last_us(self) -> int:
        """The time until which it can have run a tool."""
        return self.end.us if self.end else self.start.us + LAUNCH_US

    def has_waited_for(self, started: Instant, ended: Instant | None) -> bool:
        """Return whether it began just before a tool, and ended as soon as that tool had."""
        if self.end is None or ended is None:
            return False
        return started.us - self.start.us <= LAUNCH_US and 0 <= self.end.us - ended.us <= SECOND

    def may_coincide_with(self, started: Instant, ended: Instant | None) -> bool:
        """Return whether it runs frequently, and would have lasted as long as a tool anyway."""
        return self.usual_us is not None and ended is not None and ended.us - started.us <= self.usual_us


def requester_by_units(view: TimelineIndex, node: str, started: Instant, ended: Instant | None) -> str:
    """Return who ran a tool that logged as root: a job, root, or nobody known if a unit is as likely as a person."""
    running = _runs_on(view, node).around(started)
    waiting = [run for run in running if run.has_waited_for(started, ended)]
    if logins_at(view, node, started.us, started.us):
        return "" if waiting else ROOT
    if not running:
        # The log does not show what a script of cron ran, so neither it nor an administrator is blamed.
        return LOCAL_COMMAND if find_script_before(view, node, started) else ROOT
    # A frequent unit may also run the tool every time, so a possible coincidence clears nobody and blames nobody.
    evident = (run for run in waiting if not run.may_coincide_with(started, ended))
    return TIMER if any(has_timer(view, node, run.name) for run in evident) else ""


def has_timer(view: TimelineIndex, node: str, service: str) -> bool:
    """Return whether the site has a timer for a service, whose name is given without its suffix."""
    return service in _timers_on(view, node)


@remembered
def _timers_on(view: TimelineIndex, node: str) -> frozenset[str]:
    listings = view.snapshots_of(node, "custom_units", "changed_files")
    files = (row["path"].rpartition("/")[2] for listing in listings for row in listing.rows)
    listed = (file.removesuffix(".timer") for file in files if file.endswith(".timer"))
    logged = (event.fields["name"] for event in view.events_of(node, "timer.started"))
    return frozenset((*listed, *logged))


@remembered
def _runs_on(view: TimelineIndex, node: str) -> SpanIndex[_UnitRun]:
    runs: list[_UnitRun] = []
    pending: dict[str, int] = {}
    for at, event in view.dated_events(node, "unit.run", "service.started", "service.start_failed"):
        name = event.fields.get("name") or event.fields.get("unit", "").removesuffix(".service")
        if event.fields.get("phase") == "Starting":
            pending[name] = len(runs)
            runs.append(_UnitRun(name, at))
        elif name in pending:
            position = pending.pop(name)
            runs[position] = runs[position]._replace(end=at)
        elif event.kind == "service.started" and has_timer(view, node, name):
            # systemd does not wait for a simple service, and logs only that it has started.
            runs.append(_UnitRun(name, at))
    own = (run for run in runs if not _STANDARD_UNIT.match(run.name))
    return SpanIndex(_with_usual_lengths(own), lambda run: (run.start.us, max(run.start.us, run.last_us)))


def _with_usual_lengths(runs: Iterable[_UnitRun]) -> Iterator[_UnitRun]:
    last_runs: dict[str, _UnitRun] = {}
    for run in runs:
        previous = last_runs.get(run.name)
        last_runs[run.name] = run
        if previous and previous.end and run.start.us - previous.start.us <= _FREQUENT_US:
            yield run._replace(usual_us=previous.end.us - previous.start.us)
        else:
            yield run
