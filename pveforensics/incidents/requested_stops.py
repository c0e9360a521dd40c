"""Finds the requested stops that were no planned work: the guest could not start again, or it was failing."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, open_span
from pveforensics.findings.failed_capabilities import has_logged_recovery
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.history.actions.resources import guest_resource
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import (
    failure_time,
    has_held_up_guest,
    is_failed_start,
    is_failure,
    is_lasting_stop,
    is_orderly_shutdown,
    is_power_off,
    is_reboot,
)
from pveforensics.incidents.impact.downtime import RESTART_US, has_dated_stop, restarted_by
from pveforensics.incidents.impact.guest_surroundings import find_obstacles, has_failed_to_start, index_failures
from pveforensics.model import Course, Finding, GuestOutage
from pveforensics.model.actions import Verb
from pveforensics.model.outages import PREPARATION_US, Aspect
from pveforensics.setup.service_table import AUTOSTART
from pveforensics.sources.task_types import REPLACING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

EARLY_S = 5.0
"""An effect may be logged this long before the first line about its cause."""
_POLL_S = 10.0
"""pvestatd queries each VM this often, so an older timeout does not belong to the round in which a stop began."""
_RESTART_REPORT_S = 30.0
_RECOVERY_S = 600.0
"""Guests start within this time after their node has gained quorum."""
_UNITS_THAT_START_GUESTS = ("service:pve-cluster@", "service:pve-guests@")


class RequestedStops:
    """Judges downtimes by the failures of their guests and nodes, which it indexes once."""

    def __init__(self, index: CaseIndex, quorum_losses: SpanIndex[Finding]) -> None:
        self._index = index
        self._quorum_losses = quorum_losses
        failures = list(filter(is_failure, index.case.findings))
        self._failed_units = index_failures(index, filter(_prevents_start_at_boot, failures))

    def reconsider(
        self, stop: GuestOutage, shutdown: Finding | None, naming: SpanIndex[Finding]
    ) -> tuple[GuestOutage, Finding | None]:
        """Return a downtime and the failure that made it unplanned, if any. `naming` has the failures of its guest."""
        unplanned = replace(stop, planned=False)
        if shutdown is None:
            repaired = _failure_at_stop(self._index, stop, naming)
            if repaired and (stop.planned or stop.stays_down == "start_failed"):
                return replace(unplanned, is_repair=True), repaired
            if failure := _failed_operation(stop, naming):
                return unplanned, failure
            blocker = _obstacle_to_return(stop, naming) or self._quorum_lost_at_stop(stop)
        else:
            blocker = self._blocker_after_boot(stop, shutdown, naming)
            repaired = self._failure_before_reboot(shutdown)
        if blocker := blocker or self._failed_autostart(stop) or _outage_until_start(stop, naming):
            was_planned = (stop.planned or shutdown is not None) and repaired is None
            return _split_at(blocker, unplanned, shutdown) if was_planned else unplanned, blocker
        return (replace(unplanned, is_repair=True), repaired) if repaired and stop.planned else (stop, None)

    def without_plan(self, finding: Finding) -> Finding:
        """Return a finding, which no longer calls a reboot planned if that was a step of a repair."""
        if finding.rule != "orderly-shutdown" or self._failure_before_reboot(finding) is None:
            return finding
        clause = f"{'powered off' if is_power_off(finding) else 'restarted'} during the outage"
        headline = replace(
            finding.headline, says=f"was {clause}", many=f"were {clause}", reason=f"the node was {clause}"
        )
        headline = replace(headline, reason_elsewhere=f"{finding.nodes[0]} was {clause}")
        return replace(finding, headline=headline, variant="during_outage", severity_reason="the restart was requested")

    def _missing_quorum(self, stop: GuestOutage, shutdown: Finding) -> Finding | None:
        """Return the loss of quorum that a guest waited for. One that began long after the boot is not the reason."""
        back = shutdown.end or stop.down_to
        losses = self._quorum_losses.touching(*open_span(stop.down_from, back.plus(60) if back else None))
        return next((loss for loss in losses if _has_waited_for(loss, stop)), None)

    def _blocker_after_boot(self, stop: GuestOutage, shutdown: Finding, naming: SpanIndex[Finding]) -> Finding | None:
        return (
            self._missing_quorum(stop, shutdown)
            or _failed_start_after_boot(self._index, stop, naming)
            or self._failed_boot(stop, shutdown)
        )

    def _quorum_lost_at_stop(self, stop: GuestOutage) -> Finding | None:
        """Return the loss of quorum in which a guest was stopped, if that kept somebody from starting it again."""
        if not stop.planned or stop.down_from is None:
            return None
        losses = filter(is_failure, self._quorum_losses.touching(stop.down_from.us, stop.down_from.us))
        own = (loss for loss in losses if stop.node_before in loss.nodes)
        return next((loss for loss in own if self._has_held_back(loss, stop)), None)

    def _has_held_back(self, loss: Finding, stop: GuestOutage) -> bool:
        """Return whether a guest was started soon after a loss of quorum, or was refused in one that still lasts."""
        if loss.end and stop.down_to:
            return 0 <= stop.down_to.seconds_since(loss.end) <= _RECOVERY_S
        if loss.end or stop.down_to:
            return False
        requests = self._index.actions.on_resource(guest_resource(stop.guest), *open_span(stop.down_from, None))
        return any(request.verb is Verb.START and request.lacked_quorum for request in requests)

    def _failed_boot(self, stop: GuestOutage, shutdown: Finding) -> Finding | None:
        """Return the first failure after a boot of a unit without which no guest starts, if the guest waited for it."""
        if shutdown.end is None:
            return None
        for failure in self._failed_units.touching(shutdown.end.us, shutdown.end.us + RESTART_US):
            is_of_boot = stop.node_before in failure.nodes and start_us(failure) >= shutdown.end.us
            if is_of_boot and (_was_delayed_by(failure, stop) or self._has_missed_its_boot(failure, stop)):
                return failure
        return None

    def _has_missed_its_boot(self, unit: Finding, stop: GuestOutage) -> bool:
        """Return whether a guest that starts at boot lost its turn while a unit was out, however soon that was repaired.

        pve-guests runs only once in a boot, so its failure shows that, unless HA starts the guest. So does another shutdown.
        """
        node = stop.node_before
        if stop.down_to is None or "left_out" in stop.interval.fields or stop.node_after not in ("", node):
            return False
        first_us, last_us = start_us(unit), min(end_us(unit), stop.down_to.us)
        shutdowns = filter(is_orderly_shutdown, self._index.dated_findings.touching(first_us, last_us))
        lost_turns = [shutdown.start for shutdown in shutdowns if node in shutdown.nodes]
        if not restarted_by(stop):
            errors = self._index.events(node, "service.failed", "service.dependency_failed")
            lost_turns += (error.at for error in errors if error.fields.get("unit") == f"{AUTOSTART}.service")
        return any(at and first_us <= at.us <= last_us for at in lost_turns)

    def _failed_autostart(self, stop: GuestOutage) -> Finding | None:
        """Return the failure of the unit that should have started a guest at boot."""
        if stop.planned or stop.stays_down != "start_at_boot_failed":
            return None
        unit = f"service:pve-guests@{stop.node_before}"
        failures = self._failed_units.touching(*open_span(stop.down_from, None))
        return next((failure for failure in reversed(failures) if failure.subject == unit), None)

    def _failure_before_reboot(self, shutdown: Finding) -> Finding | None:
        """Return the first failure of the incident whose repair a reboot was a part of, if possible on that node."""
        incident = self._index.incident_of(shutdown.id)
        if incident is None or shutdown.id not in incident.during_repair:
            return None
        failures = filter(is_failure, self._index.findings_of(incident))
        return min(failures, key=lambda failure: shutdown.nodes[0] not in failure.nodes, default=None)


def with_moves_back(downtimes: Sequence[GuestOutage]) -> Iterator[GuestOutage]:
    """Yield the downtimes, which are sorted by guest. The return from a failover belongs to an incident that is open."""
    ends_us = group_by_key((down.incident, down.down_to.us) for down in downtimes if down.down_to and not down.planned)
    over_us = {incident: max(own_us) for incident, own_us in ends_us.items() if incident}
    yield from downtimes[:1]
    for failover, stop in pairwise(downtimes):
        is_way_back = (stop.node_before, stop.node_after) == (failover.recovered_to, failover.node_before)
        is_return = stop.guest == failover.guest and stop.planned and bool(failover.recovered_to) and is_way_back
        if is_return and stop.down_from and stop.down_from.us < over_us.get(failover.incident, 0):
            yield replace(stop, planned=False, is_repair=True, incident=failover.incident, caused_by=failover.caused_by)
        else:
            yield stop


def with_forgotten_guests(index: CaseIndex, downtimes: Sequence[GuestOutage]) -> Iterator[GuestOutage]:
    """Yield the downtimes. A guest that a reboot left off is missed if another one was, or if none can start."""
    failed = (down for down in downtimes if down.unplanned_from)
    missed = (down for down in failed if "left_out" in down.interval.fields or _waits_for_node(index, down))
    by_reboot = {reboot: down for down in missed for reboot in down.ended_by}
    by_bad_boot = _index_failed_with_node(index, downtimes)
    for stop in downtimes:
        is_left_out = stop.planned and stop.stays_down == "no_onboot"
        repaired = next(filter(None, map(by_reboot.get, stop.ended_by)), None) if is_left_out else None
        repaired = repaired or _find_repair_before_start(stop, by_bad_boot)
        if repaired is None:
            yield stop
            continue
        forgotten = replace(stop, planned=False, unplanned_from=repaired.unplanned_from)
        forgotten = replace(forgotten, is_failed_restart=repaired.is_failed_restart and has_dated_stop(stop.interval))
        yield replace(forgotten, incident=repaired.incident, caused_by=repaired.caused_by)


def with_missed_boots(index: CaseIndex, downtimes: Sequence[GuestOutage]) -> Iterator[GuestOutage]:
    """Yield the downtimes of a guest for its rows. The plan ends with the boot that has left the guest off.

    Nothing failed in that, so the downtime itself stays planned and makes no incident an outage.
    """
    for stop in downtimes:
        ends = index.look_up(stop.ended_by) if stop.planned and stop.stays_down == "no_onboot" else ()
        report = next(filter(is_lasting_stop, ends), None)
        booted = next((end.end for end in ends if end.class_ == "planned_shutdown"), None)
        if report is None or booted is None or not _is_within(stop, booted.us):
            yield stop
            continue
        missed = replace(stop, planned=False, unplanned_from=booted, is_failed_restart=True)
        yield replace(missed, incident="", caused_by=report.id)


def _index_failed_with_node(index: CaseIndex, downtimes: Sequence[GuestOutage]) -> dict[str, GuestOutage]:
    """Return, for each reboot that left its node without a network, one guest that stayed down after it."""
    failed = (down for down in downtimes if down.unplanned_from and _has_failed_with_node(index, down))
    return {reboot: down for down in failed for reboot in down.ended_by}


def _has_failed_with_node(index: CaseIndex, down: GuestOutage) -> bool:
    """Return whether a guest stayed down in an incident in which the network of its whole node had failed."""
    incident = index.incident_of(down.caused_by)
    failures = filter(is_failure, index.findings_of(incident)) if incident else ()
    of_node = (failure for failure in failures if failure.is_about("node") and down.node_before in failure.nodes)
    return any(failure.class_ == "network_failure" for failure in of_node)


def _find_repair_before_start(stop: GuestOutage, by_reboot: Mapping[str, GuestOutage]) -> GuestOutage | None:
    """Return a failed guest of the same reboot, if one that does not start at boot was started in the same work.

    A later start is no sign of the outage, because any reboot would have left that guest off.
    """
    if not stop.planned or stop.down_to is None or "left_out" not in stop.interval.fields:
        return None
    failed = next(filter(None, map(by_reboot.get, stop.ended_by)), None)
    if failed is None or failed.down_to is None:
        return None
    return failed if 0 <= stop.down_to.us - failed.down_to.us <= RESTART_US else None


def _waits_for_node(index: CaseIndex, down: GuestOutage) -> bool:
    """Return whether a guest is still down because its node cannot start any."""
    cause = index.findings.get(down.caused_by or "")
    if cause is None or down.down_to is not None:
        return False
    return cause.rule == "services-blocked" or _prevents_start_at_boot(cause)


def _prevents_start_at_boot(failure: Finding) -> bool:
    return any(name.startswith(_UNITS_THAT_START_GUESTS) for name in (failure.subject, *failure.needs_working))


def _split_at(blocker: Finding, stop: GuestOutage, shutdown: Finding | None) -> GuestOutage:
    """Return a downtime that is unplanned from a failure on, or as a whole if that failure has no exact time."""
    since = failure_time(blocker)
    if since is None or not _is_within(stop, since.us):
        return stop
    # The services of a halted boot have been down since the shutdown, but only the halt made that unplanned.
    is_halt = blocker.rule == "services-blocked" and since.meaning is Meaning.DETECTED
    if since.meaning.is_latest and not is_halt:
        return stop
    # A node that is rebooted is meant to be right back, however long it takes to shut down and boot.
    due = shutdown.end if shutdown and shutdown.end and is_reboot(shutdown) else stop.down_from
    is_same_work = due is not None and since.us - due.us <= RESTART_US
    return replace(stop, unplanned_from=since, is_failed_restart=is_same_work and has_dated_stop(stop.interval))


def _is_within(stop: GuestOutage, at_us: int) -> bool:
    first_us, last_us = open_span(stop.down_from, stop.down_to)
    return stop.down_from is not None and first_us < at_us < last_us


def _was_delayed_by(unit: Finding, stop: GuestOutage) -> bool:
    """Return whether a guest should have started at boot, and did so only with the repair of a unit or not at all."""
    if unit.end is not None and unit.course is not Course.EVENT and unit.end.us - start_us(unit) < MINUTE:
        return False
    if stop.down_to is None:
        is_repaired = unit.recovered_by is not None or has_logged_recovery(unit)
        return stop.stays_down == "start_at_boot_failed" and not stop.planned and not is_repaired
    over = unit.recovered_by or unit.end
    over_us = over.us if over else FOREVER_US
    # A guest that does not start at boot is easily forgotten after the repair, but any reboot would have left it off.
    # The unit then accounts for its downtime only if it was out for most of that.
    blocked_us = over_us - start_us(unit) if "left_out" in stop.interval.fields else 0
    delay_us = max(RESTART_US, blocked_us)
    is_in_time = start_us(unit) + MINUTE <= min(stop.down_to.us, over_us) and stop.down_to.us <= over_us + delay_us
    return is_in_time and stop.node_after in ("", stop.node_before)


def _failure_at_stop(index: CaseIndex, stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the hang, the lost disk, the old data or the lock from which a guest suffered when it was stopped."""
    if stop.down_from is None:
        return None
    if stop.interval.fields.get("request") not in ("stop", "reboot", "migration"):
        return None
    requested = _time_of_request(stop, stop.down_from)
    for failure in naming.touching(stop.down_from.us - MINUTE, stop.down_from.us):
        if index.guest_reports.disk_losses(stop.guest, [failure]) or _has_hung_until(index, failure, stop):
            return failure
        over = failure.end if has_logged_recovery(failure) else failure.recovered_by
        if over and over < requested:
            continue  # The guest worked again, so it did not need this stop.
        is_failing = failure.impact.effect in ("hung", "unreachable")
        # A guest with a lock or with old data still works, so a stop that lasts may be meant to.
        is_stuck = is_failing or (_hampers_guest(failure, stop) and stop.down_to is not None)
        if is_stuck and _precedes_stop(failure, stop):
            return failure
    return _disk_loss_before(index, stop, naming)


def _disk_loss_before(index: CaseIndex, stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the loss of a disk soon after which a guest was restarted. Failed writes leave it read-only until then."""
    first_us, last_us = open_span(stop.down_from, stop.down_to)
    is_restart = stop.interval.fields.get("request") in ("stop", "reboot") and last_us - first_us <= RESTART_US
    recent = naming.touching(first_us - RESTART_US, first_us) if is_restart else ()
    return next((failure for failure in recent if index.guest_reports.disk_losses(stop.guest, [failure])), None)


def _time_of_request(stop: GuestOutage, down_from: Instant) -> Instant:
    return min((line.at for line in stop.interval.evidence if line.at), default=down_from)


def _has_hung_until(index: CaseIndex, failure: Finding, stop: GuestOutage) -> bool:
    """Return whether a failure, such as that of a task, accounts for a hang that only a later stop ended."""
    if stop.down_from is None or not _precedes_stop(failure, stop):
        return False
    hangs = (report.outage for report in index.guest_reports.about(stop.guest, [failure]) if report.effect == "hung")
    return any(hang.restored_at is None or hang.restored_at >= stop.down_from for hang in hangs)


def _precedes_stop(failure: Finding, stop: GuestOutage) -> bool:
    """Return whether a failure is too old to be an effect of a stop. A guest misses some queries while it shuts down."""
    if failure.start is None or stop.down_from is None:
        return False
    requested = _time_of_request(stop, stop.down_from)
    had_hung = failure.impact.effect == "hung" and requested.seconds_since(failure.start) > _POLL_S
    return had_hung or stop.down_from.us - failure.start.us >= MINUTE


def _hampers_guest(failure: Finding, stop: GuestOutage) -> bool:
    """Return whether a guest was locked, did not react to a shutdown, or ran on old data until it was moved back."""
    if failure.impact.effect != "data_lost" and stop.kind_of_stop == "rollback":
        return False  # It is refused while the guest is locked, and nobody discards data just to stop a guest.
    is_inoperable = any(seen.capability.aspect is Aspect.OPERABLE for seen in failure.observations)
    had_old_data = failure.impact.effect == "data_lost" and failure.end is not None
    return failure.class_ == "stuck_lock" or is_inoperable or had_old_data


def _obstacle_to_return(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the first failed start or move of a stopped guest that was then brought up, or the storage it waited for.

    The outage of a storage names a guest that was already off only if it waited.
    """
    if not stop.planned or stop.down_from is None or stop.down_to is None:
        return None
    during = naming.touching(stop.down_from.us, stop.down_to.us)
    attempts = (failure for failure in during if is_failed_start(failure) or has_held_up_guest(failure))
    outages = (failure for failure in during if failure.is_about("storage") and failure.course is Course.OUTAGE)
    return next((obstacle for obstacle in (*attempts, *outages) if _is_within(stop, start_us(obstacle))), None)


def _failed_preparation(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the failed restore, rollback or offline migration for which a guest was stopped."""
    if not stop.planned or stop.down_from is None:
        return None
    last_us = min(stop.down_from.us + PREPARATION_US, stop.down_to.us if stop.down_to else FOREVER_US)
    during = naming.touching(stop.down_from.us, last_us)
    return next((task for task in during if has_held_up_guest(task) or _types_of_tasks(task) & REPLACING_TASKS), None)


def _outage_until_start(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    during = naming.touching(*open_span(stop.down_from, stop.down_to))
    return next((failure for failure in during if _has_kept_down(failure, stop)), None)


def _has_kept_down(failure: Finding, stop: GuestOutage) -> bool:
    """Return whether a failure says that a guest was down until the very start that ended a stop."""
    is_downtime = failure.course is Course.OUTAGE and failure.impact.effect == "down"
    # A failure of several guests ends with the last of them, but its facts have the end for each.
    own_ends = (match.first.end for match in failure.facts if match.first.fields.get("guest") == stop.guest)
    return is_downtime and stop.down_to is not None and stop.down_to in (failure.end, *own_ends)


def _types_of_tasks(failure: Finding) -> set[str]:
    return {match.first.fields.get("type", "") for match in failure.facts if failure.class_ == "task_failure"}


def _failed_backup(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the backup that had stopped a guest in vain. vzdump starts a container again before it reports the error."""
    if not stop.planned or stop.down_from is None or stop.interval.fields.get("request") != "backup":
        return None
    is_container = stop.guest.startswith("ct:")
    until = stop.down_to.plus(_RESTART_REPORT_S) if stop.down_to and is_container else stop.down_to
    rules = ("backup-task-aborted", "backup-task-failed") if is_container else ("backup-task-aborted",)
    return next((task for task in naming.touching(*open_span(stop.down_from, until)) if task.rule in rules), None)


def _has_waited_for(loss: Finding, stop: GuestOutage) -> bool:
    """Return whether a guest that was stopped for work on its node stayed down until that node regained quorum."""
    if stop.down_from is None or loss.start is None or stop.node_before not in loss.nodes or not is_failure(loss):
        return False
    if stop.down_from.us > loss.start.us:
        return False
    if stop.down_to is None or loss.end is None:
        return stop.down_to == loss.end
    return -EARLY_S <= stop.down_to.seconds_since(loss.end) <= _RECOVERY_S - EARLY_S


def _failed_operation(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the failure of the operation for which a guest was stopped."""
    searches = (_failed_restart, _failed_reboot, _failed_move, _failed_backup, _failed_preparation)
    return next(filter(None, (search(stop, naming) for search in searches)), None)


def _failed_restart(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the failure of a start that followed a requested stop so soon that the guest was only meant to restart."""
    if not stop.planned or stop.down_from is None:
        return None
    first_us = stop.down_from.us
    last_us = min(first_us + RESTART_US, stop.down_to.us if stop.down_to else FOREVER_US)
    soon = naming.touching(first_us, last_us)
    return next((failure for failure in soon if has_failed_to_start(failure) or _has_kept_down(failure, stop)), None)


def _failed_reboot(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the reboot that could not start a container again. Its task can end before systemd logs the stop."""
    if not stop.planned or stop.down_from is None or stop.interval.fields.get("request") != "reboot":
        return None
    near = naming.around(stop.down_from, round(EARLY_S * SECOND))
    return next((task for task in near if is_failed_start(task) and "vzreboot" in _types_of_tasks(task)), None)


def _failed_move(stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the failed migration for which a guest was stopped in vain."""
    if not stop.planned or stop.down_from is None or stop.node_after not in ("", stop.node_before):
        return None
    near = naming.around(stop.down_from, round(EARLY_S * SECOND))
    return next((failure for failure in near if failure.rule == "migration-failed"), None)


def _failed_start_after_boot(index: CaseIndex, stop: GuestOutage, naming: SpanIndex[Finding]) -> Finding | None:
    """Return the first failed or blocked start of a guest after the reboot for which it was stopped."""
    stopped = stop.down_from
    for failure in find_obstacles(index, stop, (naming,)):
        is_refusal = has_failed_to_start(failure) or failure.rule in ("services-blocked", "guests-under-former-name")
        if stopped is None or failure.start is None or not is_refusal:
            continue
        boots = index.node_series(stop.node_before).boots.touching(stopped.us, failure.start.us)
        if any(boot.next_start and stopped.us < boot.next_start.us <= failure.start.us for boot in boots):
            return failure
    return None
