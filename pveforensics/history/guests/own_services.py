"""Follows the services inside a guest through its own log, or the status that `pct exec` printed."""

import enum
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.model.guest_logs import BOOT_KINDS, UNIT_KINDS, GuestLog
from pveforensics.model.outages import RELAPSE_US
from pveforensics.setup.dated import setup_of
from pveforensics.sources.documents.dumps.unit_status import OF_CONTAINER
from pveforensics.sources.logs import unit_errors
from pveforensics.timebase import MINUTE, Instant, Meaning

_MOST_OUTAGES = 50
"""Only the newest outages of a guest are kept, because its log is not trusted."""
_SAVED_EARLIER_US = 15 * MINUTE
"""A log that was saved this long before the bundle still shows the present."""
_WITH_EFFECT_INSIDE = ("exhausted", "disk_was_full")
_NAMESPACE_STATUS = "226"
_REFUSED_NAMESPACE = LazyPattern(
    r"(?:namespacing|NAMESPACE spawning \S+|: (?:/run/systemd/[\w-]+)?(?:/|/(?:proc|sys|dev)(?:/\S*)?)?)"
    r": (?:Permission denied|Operation not permitted)"
)
"""A missing or unreadable directory of the service has the same status, but its error names that directory."""
_HOUSEKEEPING = LazyPattern(
    r"(?:systemd-(?!networkd$|resolved$).*|(?:.*getty|user|user-runtime-dir|modprobe|e2scrub).*|apt-daily.*|dnf-makecache"
    r"|motd-news|logrotate|man-db|fstrim|fwupd-refresh|dpkg-db-backup|phpsessionclean|sysstat-.*)$"
)
"""Nobody waits for these units, many of which always fail in a container."""


class _UnitStep(enum.Enum):
    """What happened to a unit."""

    BOOT = enum.auto()
    STARTED = enum.auto()
    STOPPING = enum.auto()
    STOPPED = enum.auto()
    RESTARTING = enum.auto()
    ERROR = enum.auto()
    EXITED = enum.auto()
    FAILED = enum.auto()
    START_FAILED = enum.auto()


_STEPS_OF_KINDS = {
    "service.started": _UnitStep.STARTED,
    "service.stopped": _UnitStep.STOPPED,
    "service.restarted": _UnitStep.RESTARTING,
    "service.exited": _UnitStep.EXITED,
    "service.failed": _UnitStep.FAILED,
    "service.start_failed": _UnitStep.START_FAILED,
    unit_errors.KIND: _UnitStep.ERROR,
}
_BETWEEN_RUNS_OF_SERVICE = frozenset({_UnitStep.STOPPING, _UnitStep.STOPPED, _UnitStep.RESTARTING})
"""One of these precedes the next start of a service. An automatic restart logs no `Stopping`."""


class _UnitLine(NamedTuple):
    """One step of a unit, with the event that shows it."""

    at: Instant
    step: _UnitStep
    event: Event


@dataclass
class _UnitOutage:
    """The failures of a unit between two times at which it worked. `first` is the stop if a restart failed."""

    first: _UnitLine
    failure: _UnitLine
    last: _UnitLine
    had_worked: bool
    exit: _UnitLine | None
    error: _UnitLine | None
    recovery: _UnitLine | None = None


@dataclass
class _UnitLife:
    """Replays the lines of one unit."""

    outages: list[_UnitOutage] = field(default_factory=list)
    recent: dict[_UnitStep, _UnitLine] = field(default_factory=dict)
    """The last line of each step since the last boot or failure."""
    has_worked: bool = False
    is_job: bool = False
    """Whether it is started again and again without being stopped, as by a timer."""
    has_booted: bool = False

    @property
    def open_outage(self) -> _UnitOutage | None:
        """The outage that no start has ended."""
        return next((last for last in self.outages[-1:] if last.recovery is None), None)

    def take(self, line: _UnitLine) -> None:
        """Apply the next line."""
        self.close_if_started(line.at)
        if line.step is _UnitStep.BOOT:
            self.recent, self.has_booted = {}, True
        elif line.step is _UnitStep.FAILED:
            self._fail(line)
        elif line.step is _UnitStep.START_FAILED:
            self._doubt_last_run(line)
        else:
            self._note(line)

    def close_if_started(self, now: Instant | None) -> None:
        """End the open outage with a start that has held until a time, or until the end of the log."""
        start = self.recent.get(_UnitStep.STARTED)
        if start is not None and (now is None or now.us - start.at.us > RELAPSE_US):
            self.has_worked = True
            if outage := self.open_outage:
                outage.recovery = start

    def _note(self, line: _UnitLine) -> None:
        if line.step is _UnitStep.STARTED:
            is_running = _UnitStep.STARTED in self.recent and _BETWEEN_RUNS_OF_SERVICE.isdisjoint(self.recent)
            # Copies of a line in two files, and a folded series, are no second start.
            self.is_job |= is_running and self.recent[_UnitStep.STARTED].event is not line.event
            self.recent = {}
        self.has_worked |= line.step is _UnitStep.STOPPING
        self.recent[line.step] = line

    def _fail(self, line: _UnitLine) -> None:
        recent, self.recent = self.recent, {}
        stop, exit_, error = (recent.get(step) for step in (_UnitStep.STOPPING, _UnitStep.EXITED, _UnitStep.ERROR))
        if stop is not None and _UnitStep.STOPPED not in recent:
            self.recent = {_UnitStep.STOPPING: stop}  # It only exited badly when it was asked to stop.
        elif outage := self.open_outage:
            outage.last, outage.error, outage.exit = line, outage.error or error, outage.exit or exit_
        else:
            is_restart = stop is not None and line.at.us - stop.at.us <= RELAPSE_US
            was_running = not self.has_booted and _UnitStep.STARTED not in recent
            first = stop if stop and is_restart else line
            self.outages.append(_UnitOutage(first, line, line, self.has_worked or was_running, exit_, error))

    def _doubt_last_run(self, line: _UnitLine) -> None:
        """A unit that fails before any start in the log had been running, unless that failure was itself a start."""
        outage = self.open_outage
        if outage is not None and outage.last is outage.failure and line.at.us - outage.last.at.us <= MINUTE:
            outage.had_worked = self.has_worked


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` service_down for each outage of a service, and service_ignored for other failed units."""
    listed = {_service_of(state): state for state in _listed_failures(view)}
    logged = list(_logged_states(view))
    latest = {_service_of(state): state for state in logged}
    for state in logged:
        service = _service_of(state)
        if service not in listed or state is not latest[service]:
            yield state
        elif state.fields["closed_by"] != ClosedBy.STARTED:
            # The log has the error, and the status shows that the service is still down.
            del listed[service]
            yield replace(state, state="service_down", end=None, fields={**state.fields, "closed_by": ClosedBy.NOTHING})
        else:
            if _has_begun_before(listed[service], state.end):
                del listed[service]  # The status was printed before the service was started again.
            yield state
    yield from listed.values()


def _service_of(state: Interval) -> tuple[str, str]:
    return state.guest, state.fields["unit"]


def _has_begun_before(state: Interval, at: Instant | None) -> bool:
    return state.start is not None and at is not None and state.start < at


def _listed_failures(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the services that have failed according to the last status that shows them."""
    listings = view.dumps(OF_CONTAINER)
    last = {(dump.fields["guest"], row["unit"]): (dump, row) for dump in listings for row in dump.rows}
    for (guest, name), (dump, row) in last.items():
        unit = name.removesuffix(".service")
        has_failed = row["active"] == "failed" or (row["active"] == "activating" and row["result"])
        if not has_failed or unit == name or _HOUSEKEEPING.match(unit):
            continue
        fields = {"guest": guest, "unit": unit, "result": row["result"], "how": "ended", "closed_by": ClosedBy.NOTHING}
        fields |= dict.fromkeys(("error", "lacks_nesting", "unprivileged"), "")
        since = row_time(view, dump.node, row["since"])
        yield Interval(f"guest:{guest}@{dump.node}", "service_down", since, None, fields, lines_of_rows(dump, row))


def _logged_states(view: TimelineIndex) -> Iterator[Interval]:
    for log in view.timeline.guest_logs:
        states = [
            _state_of(view, log, unit, outage, is_job=life.is_job, shows_starts=shows_starts)
            for unit, life, shows_starts in _replay_units(log)
            for outage in life.outages[-_MOST_OUTAGES:]
        ]
        yield from sorted(states, key=lambda state: state.start.us if state.start else 0)[-_MOST_OUTAGES:]


def _replay_units(log: GuestLog) -> Iterator[tuple[str, _UnitLife, bool]]:
    """Yield each failed service with its life, and whether the log would show its next start."""
    units = _units_by_description(log.events)
    lines = group_by_key((_unit_of(event, units), line) for event in log.events for line in _lines_of(event))
    boots = [
        _UnitLine(event.at, _UnitStep.BOOT, event) for event in log.events if event.at and event.kind in BOOT_KINDS
    ]
    described = list(filter(_has_only_description, log.events))
    shows_descriptions = log.is_excerpt or any(event.kind == "service.started" for event in described)
    for unit, own in lines.items():
        if unit and any(line.step is _UnitStep.FAILED for line in own):
            life = _UnitLife()
            for line in sorted((*own, *boots), key=lambda line: (line.at.us, line.event.seq)):
                life.take(line)
            life.close_if_started(None)
            yield unit, life, not described or (shows_descriptions and unit in units.values())


def _has_only_description(event: Event) -> bool:
    """Before version 250, systemd logs only the description of a unit that it starts or stops."""
    return "desc" in event.fields and "unit" not in event.fields


def _lines_of(event: Event) -> Iterator[_UnitLine]:
    step = _UnitStep.STOPPING if event.fields.get("what") == "Stopping" else _STEPS_OF_KINDS.get(event.kind)
    if step is not None:
        yield from (_UnitLine(at, step, event) for at in dict.fromkeys((event.at, event.last)) if at)


def _unit_of(event: Event, units: Mapping[str, str]) -> str:
    """Return the name of the service without its suffix, or nothing for another kind of unit."""
    unit = event.fields.get("unit")
    if unit is None:
        return units.get(event.fields.get("desc", ""), "")
    return unit.removesuffix(".service") if unit.endswith(".service") or event.kind == "service.started" else ""


def _units_by_description(events: Sequence[Event]) -> dict[str, str]:
    """Return the services that a description stands for. After a failure, systemd logs both within a line."""
    units = {}
    kinds = UNIT_KINDS - {"service.restarted"}
    for failure, following in pairwise(event for event in events if event.kind in kinds):
        is_result = following.kind == "service.start_failed" or following.fields.get("what") == "Stopped"
        is_adjacent = following.evidence[0].line - failure.evidence[0].line in (1, 2, 3)
        if failure.kind == "service.failed" and is_result and is_adjacent and "unit" not in following.fields:
            units[following.fields["desc"]] = _unit_of(failure, {})
    failed = {_unit_of(event, {}) for event in events if event.kind == "service.failed"} - {"", *units.values()}
    described = {event.fields["desc"] for event in filter(_has_only_description, events)}
    for description in described - units.keys():
        if (first_word := description.partition(" ")[0].lower()) in failed:
            units[description] = first_word
    return units


def _state_of(
    view: TimelineIndex, log: GuestLog, unit: str, outage: _UnitOutage, *, is_job: bool, shows_starts: bool
) -> Interval:
    is_needed = outage.had_worked or outage.recovery is not None or log.is_excerpt
    is_outage = is_needed and not is_job and not _HOUSEKEEPING.match(unit)
    end, closed_by = _end_of(view, log, outage, shows_starts=shows_starts)
    is_unprivileged = setup_of(view).option(log.guest, "unprivileged", outage.failure.at).value == "1"
    fields = {
        "guest": log.guest,
        "unit": unit,
        "result": outage.failure.event.fields.get("result", ""),
        "error": outage.error.event.fields["message"] if outage.error else "",
        "how": "restart" if outage.first is not outage.failure else "ended" if outage.had_worked else "start",
        "lacks_nesting": "yes" if _lacks_nesting(view, log, outage) else "",
        "unprivileged": "yes" if is_unprivileged else "",
        "closed_by": closed_by,
    }
    cited = (outage.error, outage.first, outage.exit, outage.failure, outage.recovery or outage.last)
    lines = tuple(dict.fromkeys(line.event.evidence[0] for line in cited if line))
    state = "service_down" if is_outage else "service_ignored"
    return Interval(f"guest:{log.guest}@{log.node}", state, outage.first.at, end, fields, lines)


def _end_of(
    view: TimelineIndex, log: GuestLog, outage: _UnitOutage, *, shows_starts: bool
) -> tuple[Instant | None, ClosedBy]:
    """Return the end of an outage. It lasts only if the log would show a start, and is as new as those of the nodes."""
    if outage.recovery is not None:
        return outage.recovery.at, ClosedBy.STARTED
    known_until = log.until if log.until and shows_starts else outage.last.at
    if shows_starts and log.until and log.until.us >= end_of_logs_us(view) - _SAVED_EARLIER_US:
        return None, ClosedBy.NOTHING
    return max(known_until, outage.last.at).meant_as(Meaning.LAST_LINE), ClosedBy.LAST_MESSAGE


def _lacks_nesting(view: TimelineIndex, log: GuestLog, outage: _UnitOutage) -> bool:
    """Return whether systemd could not set up the namespaces of a service in a container that may not create any."""
    if outage.exit is None or outage.error is None or not log.guest.startswith("ct:"):
        return False
    is_refused = _REFUSED_NAMESPACE.search(outage.error.event.fields["message"])
    if outage.exit.event.fields.get("status") != _NAMESPACE_STATUS or not is_refused:
        return False
    features = setup_of(view).option(log.guest, "features", outage.failure.at).value
    return features is not None and "nesting=1" not in features


def find_logged_guests(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `has_log` for the states whose effect only a guest's own log shows, if that was read."""
    logged = {log.guest for log in view.timeline.guest_logs}
    for position, state in enumerate(intervals if logged else ()):
        if state.state in _WITH_EFFECT_INSIDE and state.fields.get("guest") in logged:
            yield position, {"has_log": "yes"}
