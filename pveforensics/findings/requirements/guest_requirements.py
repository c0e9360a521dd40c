"""Reports the guests that should run and do not, and the unmet requirements of all guests."""

from collections.abc import Iterator, Sequence
from functools import partial

from msgspec.structs import replace

from pveforensics.findings.requirements.corrections import Correction, find_correction, find_dependent_limit
from pveforensics.findings.requirements.disk_contents import find_unusable_disks
from pveforensics.findings.requirements.obstacles import (
    Obstacle,
    ObstacleRole,
    explain_symptom,
    is_error_outdated,
    own_unmet,
)
from pveforensics.findings.requirements.rejected_settings import find_rejected_settings
from pveforensics.findings.requirements.states import has_own_finding, state_of_obstacle
from pveforensics.findings.requirements.task_errors import TaskError
from pveforensics.history.changes.edits import find_edits
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.paused_guests import paused_guests
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, Interval
from pveforensics.model.changes import SECTION_KEY
from pveforensics.model.dependencies import RequirementPurpose, Resource, ResourceKind
from pveforensics.outages.symptoms.stopped_guests import GuestSymptom, StillDown, SymptomFinder, SymptomKind
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dated import setup_of
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.dependencies.network_users import is_inactive_uplink
from pveforensics.setup.dependencies.node_defects import is_in_this_boot
from pveforensics.setup.parts import Guest, without_port
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, HOUR


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` unstarted and paused, and `need:<kind>@<n>` unmet."""
    dependencies = dependencies_of_view(view)
    finder = SymptomFinder(view, configuration, intervals)
    symptoms = {symptom.guest: symptom for symptom in finder.find_all()}
    offline = [state for state in intervals if state.qualified_state == "storage.offline"]
    for sid, symptom in symptoms.items():
        explanations = explain_symptom(dependencies, symptom, _own_fault(view, configuration, symptom))
        obstacles = list(map(partial(_test_against_starts, view, finder), explanations))
        cause = next((str(found.unmet.resource) for found in obstacles if found.role is ObstacleRole.CAUSE), "")
        if symptom.kind is SymptomKind.PAUSED:
            yield _pause(view, symptom, cause)
        elif symptom.kind is not SymptomKind.WENT_DOWN and (cause or symptom.kind is not SymptomKind.STOPPED):
            cleared = "" if cause else _why_cleared(view, configuration, symptom, offline)
            yield from _missing_start(view, symptom, cause, cleared, is_managed=finder.is_managed(sid))
        yield from (_requirement(view, finder, configuration.guests[sid], obstacle) for obstacle in obstacles)
    for sid, guest in configuration.guests.items():
        if sid not in symptoms:
            yield from _without_symptom(view, finder, guest)


def _own_fault(view: TimelineIndex, configuration: Configuration, symptom: GuestSymptom) -> Obstacle | None:
    """Return the disk or setting that the last failed start points to, unless its option has been edited since."""
    guest = configuration.guests.get(symptom.guest)
    if guest is None or not symptom.failed_starts or guest.node != symptom.node:
        return None
    task = symptom.failed_starts[-1]
    error = TaskError.of_task(task)
    faults = (*find_unusable_disks(view, guest, error), *find_rejected_settings(guest, error))
    if not faults or task.end is None:
        return next(iter(faults), None)
    return None if setup_of(view).was_edited_since(guest.sid, faults[0].unmet.key, task.end.plus(1)) else faults[0]


def _without_symptom(view: TimelineIndex, finder: SymptomFinder, guest: Guest) -> Iterator[Interval]:
    """Yield the states of a guest that is running, or that nothing has tried to start."""
    dependencies = dependencies_of_view(view)
    user = dependencies.guest(guest.sid)
    pause = paused_guests(view).get(guest.sid)
    if pause is not None and not guest.lock and pause.status != "prelaunch":
        yield Interval(str(user), "paused", None, None, {"status": pause.status, "unwanted": "no"}, pause.evidence)
    is_needed = not guest.template and (finder.is_running(guest.sid) or finder.should_run(guest.sid))
    role = ObstacleRole.RISK if is_needed else ObstacleRole.DORMANT
    # The volumes of a guest that is being created, moved or removed are not where its configuration says.
    if guest.lock not in ("create", "clone", "migrate", "destroyed"):
        for unmet in own_unmet(dependencies, user):
            yield _requirement(view, finder, guest, _test_against_starts(view, finder, Obstacle(unmet, role)))


def _test_against_starts(view: TimelineIndex, finder: SymptomFinder, obstacle: Obstacle) -> Obstacle:
    """Return the obstacle as refuted if a VM has run in this boot with that hardware. A file can go at any time."""
    unmet = obstacle.unmet
    is_kvm = unmet.key == "kvm"
    is_hardware = is_kvm or unmet.resource.kind in (ResourceKind.CPU, ResourceKind.MEMORY)
    if not is_hardware or obstacle.role is ObstacleRole.DORMANT:
        return obstacle
    # All VMs need the same of KVM, so each one is a witness for the others.
    users = dependencies_of_view(view).users_of(unmet.resource) if is_kvm else [unmet.user]
    guests = [user.name for user in users]
    start = _last_telling_start(view, obstacle, guests)
    if start is None:
        has_worked = _do_vms_run_without_kvm(view, finder, obstacle)
    else:
        setup = setup_of(view)
        # A size may have been raised with an editor, which leaves no request in the logs.
        is_known = is_kvm or setup.option(start.guest, unmet.key, start.at).is_shown
        has_worked = start.has_succeeded and is_known and not setup.was_edited_since(start.guest, unmet.key, start.at)
    return replace(obstacle, role=ObstacleRole.REFUTED) if has_worked else obstacle


def _last_telling_start(view: TimelineIndex, obstacle: Obstacle, guests: Sequence[str]) -> GuestRequest | None:
    """Return the last start in this boot that succeeded, or that the obstacle can have stopped."""
    unmet = obstacle.unmet
    blamed = unmet.user.name if obstacle.role is ObstacleRole.CAUSE else ""
    tasks = (task for sid in guests for task in requests_between(view, sid, 0, FOREVER_US) if task.type == "qmstart")
    starts = (task for task in tasks if task.node == unmet.user.node and is_in_this_boot(view, task.node, task.at))
    telling = (
        task
        for task in starts
        if task.has_succeeded or task.guest == blamed or TaskError(task.status, ()).is_about(unmet)
    )
    return max(telling, key=lambda task: task.at.us, default=None)


def _do_vms_run_without_kvm(view: TimelineIndex, finder: SymptomFinder, obstacle: Obstacle) -> bool:
    """Return whether KVM has stopped no start, and a VM that needs it runs."""
    if obstacle.unmet.key != "kvm" or obstacle.role is ObstacleRole.CAUSE:
        return False
    users = dependencies_of_view(view).users_of(obstacle.unmet.resource)
    return any(finder.is_running(user.name) for user in users if user.kind is ResourceKind.GUEST)


def _requirement(view: TimelineIndex, finder: SymptomFinder, guest: Guest, obstacle: Obstacle) -> Interval:
    unmet = obstacle.unmet
    is_unapplied = _is_unapplied_bridge(view, unmet.resource)
    correction = Correction() if is_unapplied else obstacle.correction or find_correction(guest, unmet)
    details = {"guest": guest.sid, "candidate": correction.candidate, "new_value": correction.new_value}
    if _do_vms_run_without_kvm(view, finder, obstacle):
        details["vms_run"] = "yes"
    if is_unapplied:
        details["unapplied"] = "yes"
    details["server"] = _server_of(view, unmet.resource)
    details |= find_dependent_limit(guest, unmet.key, correction.new_value)
    if correction.removes and (line := unmet.chain[0].evidence):
        details["removes"] = f"{line.line}{{/^{unmet.key}/d}}"  # This is an expression for sed.
    # A guest that HA took away from its disks has findings and repairs that know where its data is.
    is_disk = unmet.resources[1].kind is ResourceKind.VOLUME and unmet.purpose is RequirementPurpose.RUN
    is_stranded = is_disk and bool(guest.landed)
    is_reported = is_stranded or has_own_finding(unmet) or is_inactive_uplink(view, unmet.resource)
    return state_of_obstacle(obstacle, unmet.user.node, details, is_reported=is_reported)


def _server_of(view: TimelineIndex, resource: Resource) -> str:
    """Return the only server of a storage, or an empty string. One of several may be down without harm."""
    storage = configuration_of_view(view).storage(resource.name) if resource.kind is ResourceKind.STORAGE else None
    return without_port(storage.servers[0]) if storage and len(storage.servers) == 1 else ""


def _is_unapplied_bridge(view: TimelineIndex, resource: Resource) -> bool:
    """Return whether a bridge is only in interfaces.new, where the web interface keeps changes until they are applied."""
    if resource.kind is not ResourceKind.BRIDGE:
        return False
    pending = (edit for edit in find_edits(view) if edit.is_pending and edit.node == resource.node)
    added = (edit for edit in pending if edit.is_about("interface") and edit.key == SECTION_KEY and not edit.old)
    return any(edit.name == resource.name and edit.evidence[0].path.endswith(".new") for edit in added if edit.evidence)


def _has_storage_returned(guest: Guest, symptom: GuestSymptom, offline: Sequence[Interval]) -> bool:
    """Return whether the storages of a guest have stopped failing since its last start. The repair still checks them."""
    on_node = (outage for outage in offline if outage.node == symptom.node)
    own = (outage for outage in on_node if not set(guest.storages).isdisjoint(outage.fields.get("ids", "").split()))
    ends_us = (outage.end.us if outage.end else int(outage.fields.get(LAPSED_AT) or FOREVER_US) for outage in own)
    tried = symptom.failed_starts[-1].start
    return tried is not None and tried.us <= max(ends_us, default=0) < FOREVER_US


def _why_cleared(
    view: TimelineIndex, configuration: Configuration, symptom: GuestSymptom, offline: Sequence[Interval]
) -> str:
    """Return `storage_returned` or `corrected` if what the last start lacked is there now, or an empty string."""
    guest = configuration.guests.get(symptom.guest)
    if guest is None or not symptom.failed_starts or symptom.still_down is not StillDown.SHOWN:
        return ""
    error = TaskError.of_task(symptom.failed_starts[-1])
    statuses = {configuration.status_of(symptom.node, disk.storage)[0] for disk in guest.disks if disk.storage}
    is_listed = bool(symptom.evidence) and any(statuses)
    has_returned = statuses == {"active"} if is_listed else _has_storage_returned(guest, symptom, offline)
    if has_returned and error.is_one_of("errors_about_late_storage"):
        return "storage_returned"
    if not symptom.evidence:
        return ""
    if error.is_one_of("errors_about_locks"):
        return "" if guest.lock else "corrected"
    return "corrected" if is_error_outdated(dependencies_of_view(view), guest.sid, error) else ""


def _missing_start(
    view: TimelineIndex, symptom: GuestSymptom, cause: str, cleared: str, *, is_managed: bool
) -> Iterator[Interval]:
    """Yield the state `unstarted`. A mere trial is an outage only while its user can still be waiting for the guest."""
    if cleared and symptom.is_trial:
        return
    attempts = filter(None, (task.end for task in symptom.failed_starts))
    is_abandoned = symptom.is_trial and all(end_of_logs_us(view) - failed.us > HOUR for failed in attempts)
    fields = {
        "guest": symptom.guest,
        "at_boot": "yes" if _has_failed_at_boot(view, symptom.guest) else "",
        "symptom": str(symptom.kind),
        "managed": "yes" if is_managed else "no",
        "down": str(StillDown.NOT_SHOWN if is_abandoned else symptom.still_down),
        "blocked_by": cause,
        "cleared": cleared,
        "waits_for": symptom.delay[0],
        "delay_s": symptom.delay[1],
        "has_run": "yes" if symptom.has_run else "",
        "undated": "yes" if symptom.is_undated else "",
    }
    errors = (line for task in symptom.failed_starts[-1:] for line in task.evidence[:1])
    lines = distinct_lines(*errors, *symptom.evidence)
    yield Interval(f"guest:{symptom.guest}@{symptom.node}", "unstarted", symptom.since, None, fields, lines)


def _has_failed_at_boot(view: TimelineIndex, guest: str) -> bool:
    starts = [task for task in requests_between(view, guest, 0, FOREVER_US) if task.type in STARTING_TASKS]
    return any(last.is_start_at_boot and last.has_failed for last in starts[-1:])


def _pause(view: TimelineIndex, symptom: GuestSymptom, cause: str) -> Interval:
    fields = {"status": symptom.status, "unwanted": "yes", "blocked_by": cause, "why": symptom.status}
    fields["pid"] = paused_guests(view)[symptom.guest].pid
    if symptom.status == "paused":
        last = requests_between(view, symptom.guest, 0, FOREVER_US)[-1:]
        request = next((task for task in last if task.type == "qmpause" and task.requester), None)
        fields |= {"why": "request", "actor": request.requester} if request else {"why": ""}
    return Interval(f"guest:{symptom.guest}@{symptom.node}", "paused", symptom.since, None, fields, symptom.evidence)


def mark_blocked_tasks(intervals: Sequence[Interval], diagnosed: Sequence[Interval]) -> list[Interval]:
    """Give each failed start its resource and problem, so that only failures with one cause are merged."""
    blocked = {state.fields["guest"]: state for state in diagnosed if state.state == "unstarted"}

    causes = (state.fields for state in diagnosed if state.fields.get("role") == ObstacleRole.CAUSE)
    problems = {cause.get("guest"): cause["problem"] for cause in causes}

    def mark(task: Interval) -> Interval:
        unstarted = blocked.get(task.fields.get("guest", ""))
        failed = task.end or task.start
        if unstarted is None or (failed and unstarted.start and failed < unstarted.start):
            return task
        problem = problems.get(task.fields["guest"]) or TaskError.of_task(task).own_problem
        return replace(task, fields={**task.fields, "blocked_by": unstarted.fields["blocked_by"], "problem": problem})

    return [mark(state) if state.fields.get("how") == "start" else state for state in intervals]
