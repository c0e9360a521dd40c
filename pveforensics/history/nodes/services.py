"""Finds the services that were down through a fault.

The sources are systemd, the kernel and the services' own messages.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, index_intervals
from pveforensics.history.cluster.blocked_pmxcfs import PMXCFS, REFUSED, RESTART_US, blocked_pmxcfs
from pveforensics.history.episodes import (
    Episode,
    NodeEpisodes,
    events_of_kinds,
    is_due_to_shutdown,
    is_starting,
    newest_of,
)
from pveforensics.history.nodes.daemon_stops import daemon_stops
from pveforensics.history.nodes.inactive_daemons import find_startup_without
from pveforensics.history.nodes.one_shot_units import find_done_work
from pveforensics.history.storage.zfs_pools import pool_of_unit
from pveforensics.index.by_node import boot_end_after, for_every_node, sort_times_by_name
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval, join_names
from pveforensics.model.wording import sort_names
from pveforensics.rulepack.reasons import find_last_error, find_reason_around
from pveforensics.setup.basis import Basis
from pveforensics.setup.dated import Setup, setup_of
from pveforensics.setup.service_table import (
    PROXMOX_UNITS,
    RESULTS,
    ServiceRole,
    unit_named_by,
    unit_of,
    unit_of_process,
    units_with,
)
from pveforensics.sources.documents.dumps.unit_status import LISTS_FAILED
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning

_MISSING_MODULE = LazyPattern(r"locate ([\w/]+)\.pm in @INC")
_PROGRAM = LazyPattern(r"^/usr/s?bin/([\w-]+)$")
_HA_UNITS = units_with(ServiceRole.HA)

_FAILURE_OF_KIND = {
    "service.restart_gave_up": "start_limit",
    "service.timeout": "hang",
    "service.start_failed": "failed",
    "service.dependency_failed": "failed",
}
FAILURES = (
    *_FAILURE_OF_KIND,
    "service.exited",
    "service.failed",
    "service_failed",
    "service_state",
    "process.segfault",
    "process.trap",
    "service.daemon_error",
    "pmxcfs_start_failed",
)
RETURNS = (
    "service.started",
    "service.daemon_start",
    "ha_daemon_started",
    "pmxcfs_cluster_connect",
    "pmxcfs_quorum_gained",
)

_END_OF_PROCESS = LazyPattern(r"code=(?P<code>killed|dumped),? status=(?P<status>\d+)(?:/(?P<name>\w+))?")

_CRASHES = frozenset({"SEGV", "ABRT", "BUS", "ILL", "FPE", "TRAP", "SYS", "QUIT"})

_PREFIX = LazyPattern(r"^.*?(?:\[\w+\] crit: |ERROR: |start failed - )")

_START_TAKES_S = 90
"""systemd allows a unit this long to start, so work within that time can be its own."""

_BY_SEVERITY = ("unknown", "failed", "crash", "hang", "start_limit")
"""The kinds of failure, the most significant last. A hang outranks the crash with which systemd ends it."""


class _UnitFailure(NamedTuple):
    """A unit that failed, and how. `soft` failures do not count while the unit is being stopped."""

    unit: str
    ended: str
    soft: bool = False


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return `service:<unit>@<n>` down, blocked and force_restarted, and `modules:<program>@<n>` broken."""
    known = (_with_import_error(view, _with_pmxcfs_error(view, outage)) for outage in _outages(view, node))
    explained = (_with_former_name(view, _with_last_error(view, outage)) for outage in known)
    outages = map(_with_further_reason, explained)
    of_pmxcfs = (*_boots_without_pmxcfs(view, node), *blocked_pmxcfs(view, node))
    return (*outages, *of_pmxcfs, *_forced_restarts(view, node), *_broken_modules(view, node))


def find_idle_services(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the field `idle` for the outages of daemons for which neither the logs nor the setup show any work."""
    setup = setup_of(view)
    was_ha_used = any(interval.state == "armed" for interval in intervals)
    for position, outage in enumerate(intervals):
        if outage.qualified_state not in ("service.down", "service.inactive"):
            continue
        is_deliberate = outage.state == "inactive"
        if outage.fields.get("unit") not in _HA_UNITS:
            is_idle = is_deliberate and setup.has_all_guests and _has_no_work(setup, outage)
        elif is_deliberate:
            # Nodes without HA often have its daemons turned off, so only a sign of its use makes that a fault.
            is_idle = not was_ha_used and not _shows_ha_guests(view, outage.start)
        else:
            is_idle = not was_ha_used and setup.has_all_guests and _has_no_ha_guests(setup, outage.start)
        if is_idle:
            yield position, {"idle": "yes"}


def _shows_ha_guests(view: TimelineIndex, at: Instant | None) -> bool:
    setup = setup_of(view)
    is_configured = any(setup.ha_resource(guest, at).value for guest in setup.guest_ids)
    return is_configured or any(view.events_of_all("crm_service_state_changed", "ha_service_started"))


def _has_no_ha_guests(setup: Setup, at: Instant | None) -> bool:
    resources = [setup.ha_resource(guest, at) for guest in setup.guest_ids]
    return bool(resources) and all(known.basis is not Basis.UNKNOWN and known.value is None for known in resources)


def _has_no_work(setup: Setup, outage: Interval) -> bool:
    """Return whether there was no VM for qmeventd, or no job for the scheduler."""
    match outage.fields["unit"]:
        case "qmeventd":
            return not any(guest.startswith("vm:") for guest in setup.guest_ids)
        case "pvescheduler":
            has_replication = any(setup.replication(guest, outage.start).value for guest in setup.guest_ids)
            return not has_replication and not setup.backup_jobs(outage.start).value
    return False


def find_sdn_users(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the SDN zones that needed a failed service, and the guests of its node that use them."""
    setup = setup_of(view)
    for position, outage in enumerate(intervals):
        if outage.qualified_state != "service.down":
            continue
        served = setup.zones_served_by(outage.node, outage.fields["unit"])
        if served is None:
            continue
        attached = setup.guests_behind(served.vnets, outage.start).values()
        local = (guest for guest in attached if guest.current_node == outage.node and not guest.template)
        users = sort_names(guest.sid for guest in local if served.is_used_by(guest))
        fields = {
            "sdn_service": served.service,
            "sdn_zones": join_names(served.zones),
            "sdn_zone_count": str(len(served.zones)),
            "sdn_users": join_names(users),
        }
        yield position, fields


def _boots_without_pmxcfs(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield an outage of pve-cluster for each boot in which its clients started without it.

    systemd logs nothing about a unit that is masked or disabled, or that it dropped to break an ordering cycle.
    """
    if not view.events_of(node, REFUSED):
        return
    signs = _signs_of_pmxcfs(view, node)
    for boot in view.boots_of(node):
        if boot.start is None:
            continue
        start = next(iter(signs.between(boot.start.us, boot.end.us if boot.end else FOREVER_US)), None)
        until = (start.at if start else boot.end) or view.last_sign(node) or boot.start
        refusals = view.events_between(node, boot.start.us, until.us - RESTART_US, REFUSED)
        if not refusals or not is_starting(view, node, refusals[0][0]):
            continue
        if len({event.program for _, event in refusals}) > 1 or find_startup_without(view, boot, PMXCFS):
            yield _missing_pmxcfs(node, refusals, start, boot.end)


def _signs_of_pmxcfs(view: TimelineIndex, node: str) -> TimeSequence[Event]:
    """Return the lines of pmxcfs, and those of systemd on the starts and failures of its unit."""
    of_systemd = (event for event in view.events_of(node, *FAILURES, *RETURNS) if unit_named_by(event) == PMXCFS)
    return TimeSequence((*view.events_of_program(node, "pmxcfs"), *of_systemd), lambda event: event.at)


def _missing_pmxcfs(
    node: str, refusals: Sequence[tuple[Instant, Event]], start: Event | None, boot_end: Instant | None
) -> Interval:
    """Return the outage from the first refused client until pmxcfs was started, or else until the end of the boot."""
    outage = _new_outage(node, _UnitFailure(PMXCFS, "silent"), refusals[0][0])
    outage.fields["further_reason"] = ""
    for at, refusal in refusals:
        outage.add(at, refusal)
    if start is None:
        return outage.as_interval(boot_end, ClosedBy.BOOT_END if boot_end else ClosedBy.NOTHING)
    outage.fields["restarted"] = "yes"
    outage.cite_end(start.evidence[:1])
    return outage.as_interval(start.at, ClosedBy.STARTED)


def _with_pmxcfs_error(view: TimelineIndex, outage: Interval) -> Interval:
    """Add the error with which pmxcfs gave up on its database or its start just before its unit failed."""
    if outage.fields["unit"] != PMXCFS or outage.fields["reason"] or outage.start is None:
        return outage
    span = outage.start.us - 5 * SECOND, outage.start.us
    errors = view.events_between(outage.node, *span, "pmxcfs_db_error", "pmxcfs_start_failed")
    lines = [line for _, event in errors for line in event.evidence[:1]]
    reason = find_reason_around(lines).text
    if not reason:
        return outage
    return replace(outage, fields={**outage.fields, "reason": reason}, evidence=(*outage.evidence, lines[0]))


def _with_former_name(view: TimelineIndex, outage: Interval) -> Interval:
    """Add the old and the new host name if pmxcfs failed because it could not resolve a name that had changed."""
    if outage.fields["unit"] != PMXCFS or outage.start is None:
        return outage
    errors = view.events_between(outage.node, outage.start.us - 5 * SECOND, outage.start.us, "pmxcfs_start_failed")
    unresolved = next((error for _, error in errors if error.fields.get("node")), None)
    changed = setup_of(view).name_change_before(unresolved) if unresolved else None
    if changed is None:
        return outage
    names = {"former_name": changed.former, "new_name": changed.actual}
    return replace(outage, fields={**outage.fields, **names}, evidence=(*outage.evidence, *changed.evidence[1:]))


def _with_import_error(view: TimelineIndex, outage: Interval) -> Interval:
    """Add the error of a unit that imports ZFS pools. It is logged under the name of `zpool`, and not of the unit."""
    unit = outage.fields["unit"]
    if not unit.startswith("zfs-import") or outage.start is None:
        return outage
    errors = view.events_between(outage.node, outage.start.us - 5 * SECOND, outage.start.us, "storage.import_failed")
    own = next((error for _, error in errors if pool_of_unit(unit) in ("", error.fields["pool"])), None)
    if own is None:
        return outage
    reason = f"cannot import '{own.fields['pool']}': {own.fields['reason']}"
    return replace(outage, fields={**outage.fields, "reason": reason}, evidence=(*outage.evidence, *own.evidence[:1]))


def _with_last_error(view: TimelineIndex, outage: Interval) -> Interval:
    """Add the service's last error before it exited, even if no signature recognizes that message."""
    if outage.fields["reason"] or find_reason_around(outage.evidence).text:
        return outage
    lines = list(outage.evidence)
    if outage.start is not None:
        # The exit of a control process is no part of the outage, but it is nearer to the daemon's last lines.
        exits = view.events_between(outage.node, outage.start.us - 5 * SECOND, outage.start.us, "service.exited")
        lines += [line for _, event in exits for line in event.evidence[:1]]
    errors = (find_last_error(outage.fields["unit"], line) for line in lines)
    return replace(outage, fields={**outage.fields, "reason": next(filter(None, errors), "")})


def _with_further_reason(outage: Interval) -> Interval:
    """Return the outage with the field `further_reason`, which is its `reason` unless that would be a repetition.

    A finding quotes the first evidence line. If that line already contains the reason, the field is empty.
    """
    reason = outage.fields.get("reason", "")
    first_lines = (line.text[slice(*line.match)] if line.match else line.text for line in outage.evidence[:1])
    is_quoted = any(reason in text for text in first_lines)
    return replace(outage, fields={**outage.fields, "further_reason": "" if is_quoted else reason})


def _broken_modules(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the Proxmox VE programs that cannot load their Perl modules, as after an unfinished upgrade."""
    # After an hour without the error, a command either works or was not started again.
    episodes = NodeEpisodes(view, node, HOUR)
    for at, event in events_of_kinds(view, node, "service.module_broken", "service.daemon_start"):
        if event.kind == "service.daemon_start":
            _end_broken_modules(episodes, event)
            continue
        # A line without its syslog header may still name the program, as the file that failed to compile.
        named = _PROGRAM.match(event.fields.get("file", ""))
        name = event.program.lower() or (named[1] if named else "")
        fields = {"program": name, "file": event.fields.get("file", ""), "why": "", "defect": ""}
        episode = episodes.add(at, event, f"modules:{name or 'program'}@{node}", "broken", fields)
        episode.fields["why"] = episode.fields["why"] or event.fields.get("missing", "")
        if not episode.fields["defect"]:
            episode.fields.update(_describe_defect(event))
        if name in PROXMOX_UNITS:
            episode.quiet_us = FOREVER_US  # A service logs its next start.
    return episodes.leave_open()


def _describe_defect(error: Event) -> dict[str, str]:
    """Return the module that is at fault. Perl's other errors only name the files that were loading it."""
    if missing := _MISSING_MODULE.search(error.fields.get("missing", "")):
        return {"defect": "missing", "module": missing[1].replace("/", "::")}
    if error.fields.get("what") == "syntax error":
        return {"defect": "syntax", "module": error.fields["file"].removeprefix("/usr/share/perl5/")}
    return {}


def _end_broken_modules(episodes: NodeEpisodes, start: Event) -> None:
    """End the error of a program that has started, and those of the others that had missed the same module.

    Only a new start proves a repair. After a failed reload, a unit stays active with its old modules.
    """
    own = (f"modules:{start.program.lower()}@{episodes.node}", "broken")
    missing = episodes.going_on[own].fields["why"] if own in episodes.going_on else ""
    alike = [key for key, episode in episodes.going_on.items() if missing and episode.fields["why"] == missing]
    for key in (own, *alike):
        episodes.recover(key, start)


def _outages(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the times when units were down after a failure.

    The field `closed_by` states how each ended: the unit `started`, was `alive` (it logged a line), must have run
    since it failed `again`, or reached its `boot_end`. That of a unit that runs once also ends when its work has
    `succeeded` in another way, or at once if it was `idle`.
    """
    outages: dict[str, Episode] = {}
    restarts: dict[str, Instant] = {}
    stop_requests = _stop_requests(view, node)
    forced_restarts = index_intervals(_forced_restarts(view, node))
    for at, event in events_of_kinds(view, node, *FAILURES, *RETURNS):
        if event.kind in RETURNS:
            _note_restart(view, node, event, outages, restarts)
            continue
        failure = _failure_of_event(event)
        if failure is None or not failure.unit:
            continue
        if is_due_to_shutdown(view, node, at) or _is_part_of_stop(failure, at, stop_requests):
            continue
        unit = failure.unit
        if _is_kill_in_restart(unit, at, forced_restarts):
            continue
        if unit in outages and (
            over := _close_if_over_before_failure(view, node, outages[unit], restarts.pop(unit, None), at, event)
        ):
            yield over
            del outages[unit]
        if unit not in outages:
            outages[unit] = _new_outage(node, failure, at)
        _add_failure(view, node, outages[unit], failure, event)
    for unit, outage in outages.items():
        back = restarts.get(unit)
        yield _close_at_start(view, node, outage, back) if back else _close_outage(view, node, outage)


def _stop_requests(view: TimelineIndex, node: str) -> Mapping[str, SortedTimes]:
    """Return when systemd began to stop each unit."""
    return sort_times_by_name(
        (unit_named_by(event), at)
        for at, event in view.dated_events(node, "service.stopped")
        if event.fields.get("what") == "Stopping"
    )


def _is_part_of_stop(failure: _UnitFailure, at: Instant | None, stop_requests: Mapping[str, SortedTimes]) -> bool:
    """Return whether a soft failure is only the end of a requested stop.

    systemd kills a unit that is still running 90 s after the request (DefaultTimeoutStopSec).
    """
    if not failure.soft or at is None or failure.unit not in stop_requests:
        return False
    return stop_requests[failure.unit].any_between(at.us - 100 * SECOND, at.us)


def _is_kill_in_restart(unit: str, at: Instant | None, forced_restarts: SpanIndex[Interval]) -> bool:
    """Return whether a daemon was only killed to restart it. Whether it had hung is a state of its own."""
    return at is not None and any(restart.subject_name == unit for restart in forced_restarts.around(at))


def _forced_restarts(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the stop in each successful restart that needed a kill."""
    for stop in daemon_stops(view, node):
        if stop.kill and stop.is_successful_restart and view.covered(node, stop.requested, stop.stopped):
            subject = f"service:{stop.unit}@{node}"
            lines = stop.kill.evidence[:1]
            yield Interval(subject, "force_restarted", stop.requested, stop.stopped, {"unit": stop.unit}, lines)


def _note_restart(
    view: TimelineIndex, node: str, event: Event, outages: Mapping[str, Episode], restarts: dict[str, Instant]
) -> None:
    """Record the first start of a failed unit within the same boot, in its outage and in `restarts`."""
    if event.kind == "service.started":
        unit = unit_named_by(event)
    else:
        unit = PMXCFS if event.kind.startswith("pmxcfs") else unit_of(event.program.lower())
    outage = outages.get(unit)
    if outage is None or unit in restarts:
        return
    # A dated and an undated line cannot be ordered, so the start may have come before the failure.
    is_only_one_dated = (event.at is None) != (outage.start is None)
    if is_only_one_dated or _boot_ended_between(view, node, outage, event.at):
        return
    outage.fields["restarted"] = "yes"
    if event.at is not None:
        restarts[unit] = event.at


def _new_outage(node: str, failure: _UnitFailure, at: Instant | None) -> Episode:
    """Return the open `down` episode that the first failure of a unit begins."""
    fields = {
        "unit": failure.unit,
        "ended": failure.ended,
        "began": failure.ended,
        "restarted": "no",
        "restarts": "0",
        "own": "yes" if failure.unit in PROXMOX_UNITS else "",
        "reason": "",
    }
    return Episode(f"service:{failure.unit}@{node}", "down", at, at, fields=fields)


def _add_failure(view: TimelineIndex, node: str, outage: Episode, failure: _UnitFailure, event: Event) -> None:
    """Add a failure message to an outage, which keeps the most significant kind of failure and the first reason."""
    fields = outage.fields
    # systemd reports the result `signal` for a unit that was killed, which does not show a crash.
    only_repeats_kill = fields["ended"] == "unknown" and event.fields.get("result") and failure.ended == "crash"
    if not only_repeats_kill:
        fields["ended"] = max(fields["ended"], failure.ended, key=_BY_SEVERITY.index)
    fields.update(_exit_fields(event))
    fields["reason"] = fields["reason"] or _own_error(event)
    if not fields["reason"] and (helper := _error_of_helper(view, node, event.at)):
        fields["reason"] = helper.fields["reason"]
        outage.add(helper.at, helper)
    outage.add(event.at, event)


def _close_if_over_before_failure(
    view: TimelineIndex, node: str, outage: Episode, back: Instant | None, at: Instant | None, event: Event
) -> Interval | None:
    """Return the unit's earlier outage if it was over before this failure, or None if the failure continues it.

    `back` is when the unit was started after that outage, if it was. A start that did not last is counted in the
    outage's field `restarts`.
    """
    if back is not None:
        # A unit that fails again within a minute of its start never recovered, so this only counts as a restart.
        if at is None or at.us - back.us > MINUTE:
            return _close_at_start(view, node, outage, back)
        outage.fields["restarts"] = str(int(outage.fields["restarts"]) + 1)
        return None
    if _boot_ended_between(view, node, outage, at):
        return _close_outage(view, node, outage)
    main_process_ended = event.kind in ("service.exited", "process.segfault", "process.trap")
    # A main process that ends this long after the last failure was running meanwhile, even if no start was logged.
    if main_process_ended and at is not None and outage.last is not None and at.us - outage.last.us > 10 * MINUTE:
        return outage.as_interval(outage.last, ClosedBy.AGAIN)
    return None


def _error_of_helper(view: TimelineIndex, node: str, at: Instant | None) -> Event | None:
    """Return the error that a helper program of a unit, such as a pre-start command, logged just before a failure.

    The search goes by time, because lines of the same second may be in either order.
    """
    if at is None:
        return next(reversed(view.events_of(node, "service.helper_error")), None)
    errors = view.events_between(node, at.us - 10 * SECOND, at.us, "service.helper_error")
    return errors[-1][1] if errors else None


def _exit_fields(event: Event) -> dict[str, str]:
    """Return the exit `status` of the main process or systemd's `result` of the unit, if the event states one."""
    if event.fields.get("code") == "exited":
        return {"status": event.fields.get("status", "").partition("/")[0]}
    if event.kind == "service.failed" and event.fields.get("result") != "start-limit-hit":
        return {"result": event.fields.get("result", "")}
    return {}


def _own_error(event: Event) -> str:
    """Return the error that a service itself logged when it failed. systemd reports only that it ended."""
    if event.kind not in ("pmxcfs_start_failed", "service.daemon_error") or not event.evidence:
        return ""
    line = event.evidence[0]
    matched = line.text[slice(*line.match)] if line.match else line.text
    return _PREFIX.sub("", " ".join(matched.split()))[:200]


def _boot_ended_between(view: TimelineIndex, node: str, outage: Episode, at: Instant | None) -> bool:
    """Return whether the boot of the outage's last message ended before that time."""
    end = boot_end_after(view, node, outage.last)
    return end is not None and at is not None and end.us < at.us


def _close_outage(view: TimelineIndex, node: str, outage: Episode) -> Interval:
    """End an outage without a logged restart: at the service's next log line, or else at the end of its boot."""
    end, unit = boot_end_after(view, node, outage.last), outage.fields["unit"]
    alive = _next_sign_of_life(view, node, unit, outage.last) if outage.last else None
    if made_up_for := _close_by_done_work(view, node, outage, end):
        return made_up_for
    if alive is not None and (end is None or alive.us < end.us):
        outage.fields["restarted"] = "yes"
        # A log of errors lacks the start, which can have been at any time before this line.
        is_bound = all(log.has_only_errors for log in view.coverage_of(node))
        return outage.as_interval(alive.meant_as(Meaning.DETECTED) if is_bound else alive, ClosedBy.ALIVE)
    if end is not None:
        return outage.as_interval(end, ClosedBy.BOOT_END)
    if _was_dismissed(view, node, outage):
        outage.note_lapse()
    return outage.as_interval(None, ClosedBy.NOTHING)


def _next_sign_of_life(view: TimelineIndex, node: str, unit: str, failed: Instant) -> Instant | None:
    program = "pmxcfs" if unit == PMXCFS else unit
    logged_at = (event.at for event in view.events_of_program(node, program) if event.at and event.kind not in FAILURES)
    # A failing process still logs for a moment, so only a line more than two seconds later shows it running again.
    later = (at for at in logged_at if at.us > failed.us + 2 * SECOND)
    return next((at for at in later if not _fails_around(view, node, unit, at)), None)


def _close_at_start(view: TimelineIndex, node: str, outage: Episode, back: Instant) -> Interval:
    """End an outage with the start of its unit, unless its work had been done well before that."""
    return _close_by_done_work(view, node, outage, back.plus(-_START_TAKES_S)) or outage.as_interval(
        back, ClosedBy.STARTED
    )


def _close_by_done_work(view: TimelineIndex, node: str, outage: Episode, until: Instant | None) -> Interval | None:
    """End the outage of a unit that runs once, if its work was done in another way before a time."""
    work = find_done_work(view, node, outage.fields["unit"], outage.last) if outage.last else None
    if work is None or (until is not None and until <= work.sign.at):
        return None
    outage.evidence += work.sign.evidence
    return outage.as_interval(work.sign.at, work.closed_by)


def _was_dismissed(view: TimelineIndex, node: str, outage: Episode) -> bool:
    """Return whether systemd no longer lists a unit as failed, so that somebody has reset or removed it."""
    if outage.fields["unit"] in PROXMOX_UNITS:
        return False  # Their own status is collected.
    lists = (dump for dump in view.snapshots_of(node, "unit_status") if dump.fields.get(LISTS_FAILED))
    newest = newest_of(lists)
    if newest is None or newest.at is None or outage.last is None or newest.at.us - outage.last.us < MINUTE:
        return False
    return all(unit_of(row["unit"]) != outage.fields["unit"] for row in newest.rows)


def _fails_around(view: TimelineIndex, node: str, unit: str, at: Instant) -> bool:
    """Return whether a line of a unit belongs to a start that failed. Just before a shutdown, that opens no outage."""
    events = view.events_between(node, at.us - 2 * SECOND, at.us + 2 * SECOND, *FAILURES)
    return any(failure.unit == unit for _, event in events if (failure := _failure_of_event(event)))


def _failure_of_event(event: Event) -> _UnitFailure | None:
    """Return the failure that an event shows, or None. Its unit is empty if that unit is not tracked."""
    fields = event.fields
    text = event.text
    unit, process = unit_named_by(event), fields.get("process", "").strip()
    match event.kind:
        case "process.segfault" | "process.trap":
            return _UnitFailure(unit_of_process(process), "crash")
        # A control process runs a reload or a pre-start command, so its exit counts only if it was killed.
        case "service.exited" if fields.get("which", "").lower() != "control" or fields.get("name") == "KILL":
            return _failure_of_exit(unit, fields.get("code", ""), fields.get("status", ""), fields.get("name", ""))
        case "service_failed" if event.signature.endswith("pmxcfs.unit_killed"):
            if not fields.get("code"):
                return _UnitFailure(PMXCFS, "hang")
            number, _, name = fields.get("status", "").partition("/")
            return _failure_of_exit(PMXCFS, fields["code"], number, name)
        case "service_state":
            return _failure_of_watchdog_mux(fields.get("result", ""), text)
        case "service.failed":
            ended = RESULTS.get(fields.get("result", ""), "failed")
            return _UnitFailure(unit, ended, soft=ended in ("failed", "crash"))
        case "service.restart_gave_up" | "service.timeout" | "service.start_failed" | "service.dependency_failed":
            return _UnitFailure(unit, _FAILURE_OF_KIND[event.kind])
        case "service.daemon_error" if fields.get("reason"):
            return _UnitFailure(unit_of(event.program.lower()), "failed")
        case "pmxcfs_start_failed" if "pmxcfs lock" in text:
            return None  # pmxcfs was started twice, and the first instance is running.
        case "pmxcfs_start_failed" if "crit:" in text or "mountpoint" in text:
            return _UnitFailure(PMXCFS, "failed")
    return None


def _failure_of_watchdog_mux(result: str, text: str) -> _UnitFailure | None:
    """Return how watchdog-mux failed, by the signal that ended it or else by systemd's result."""
    if found := _END_OF_PROCESS.search(text):
        return _failure_of_exit("watchdog-mux", found["code"], found["status"], found["name"] or "")
    return _UnitFailure("watchdog-mux", RESULTS.get(result, "failed")) if result else None


def _failure_of_exit(unit: str, code: str, number: str, name: str) -> _UnitFailure | None:
    """Return the failure that the end of a main process means, or None if it ended cleanly.

    `code`, `number` and `name` are the parts of systemd's `code=killed, status=9/KILL`. An exit status and SIGKILL are
    soft failures, because a requested stop can end with either.
    """
    if code == "exited":
        return _UnitFailure(unit, "failed", soft=True) if number != "0" else None
    # systemd regards these four signals as a clean end (`SuccessExitStatus` in systemd.service(5)).
    if name in {"TERM", "HUP", "INT", "PIPE"}:
        return None
    return _UnitFailure(unit, "crash" if name in _CRASHES or code == "dumped" else "unknown", soft=name == "KILL")
