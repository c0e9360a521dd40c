"""Finds the guests that were running and are down at the end of the logs, or whose restart is not logged."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import Fact
from pveforensics.advice.states.context import StateContext
from pveforensics.history.cluster.ha_daemons import resource_mode, still_disarmed
from pveforensics.history.guests.starts import autostart_awaits_quorum
from pveforensics.incidents.causes.blockers import find_failed_needs, find_last_failed_start
from pveforensics.incidents.failures import is_lasting_stop
from pveforensics.incidents.impact.downtime_rows import find_guests_left_stopped
from pveforensics.incidents.rank import first_ranked
from pveforensics.model import Course, Finding, GuestState, Status
from pveforensics.model.actions import AUTOMATIC_ACTORS, CRON_JOB
from pveforensics.model.outages import Aspect, Capability, Health
from pveforensics.setup.dependencies.listings import sections_of
from pveforensics.setup.dependencies.mounts import find_boot_mount
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.parts import is_set
from pveforensics.setup.service_table import AUTOSTART

GUEST_DOWN = "guest-down"
GUEST_IN_DOUBT = "guest-state-unknown"
GUEST_STOPPED = "guest-left-stopped"
_GUEST_DELETED = "guest-without-configuration"
GUEST_PROCEDURES = (GUEST_DOWN, GUEST_IN_DOUBT, GUEST_STOPPED, _GUEST_DELETED)

_BLOCKING_CLASSES = frozenset({"storage_failure", "ha_failure", "ha_replication_mismatch", "hardware_error"})


def find_guests_down(context: StateContext) -> Iterator[Need]:
    """Yield one need for each such guest. Its findings explain the downtime, but a start does not answer them."""
    found = {guest: (GUEST_IN_DOUBT, [cause]) for guest, cause in _without_logged_restart(context)}
    for guest, shutdown in _stopped_during_a_failure(context):
        found[guest] = (GUEST_STOPPED if _is_listed_as_stopped(context, guest) else GUEST_IN_DOUBT, [shutdown])
    heads = {row.guest: incident.view.head for incident in context.incidents for row in incident.impact}
    for state in context.case.at_end.guests:
        if state.state is GuestState.DOWN or _is_unstarted(context, state.guest):
            found[state.guest] = (GUEST_DOWN, _explain_downtime(context, state.guest, heads))
    found |= {guest: (GUEST_STOPPED, [stop]) for guest, stop in _left_stopped(context)}
    for guest, (procedure, findings) in found.items():
        is_removed = any(outage.removed for outage in context.index.outages_of(guest)[-1:])
        if findings and not is_removed:
            yield _need_of(context, guest, procedure, findings)


def _left_stopped(context: StateContext) -> Iterator[tuple[str, Finding]]:
    """Yield the guests that may be meant to stay stopped, unlike one whose start an ongoing loss of quorum refused."""
    index = context.index
    for stop in filter(is_lasting_stop, context.case.findings):
        for guest in stop.guests:
            wanted = (down for down in index.outages_of(guest)[-1:] if not down.planned and not down.is_left_off)
            causes = index.look_up(down.caused_by for down in wanted if down.caused_by)
            if not any(cause.class_ == "quorum_loss" and cause.id in index.ongoing for cause in causes):
                yield guest, stop


def _is_unstarted(context: StateContext, guest: str) -> bool:
    """Return whether a guest did not start, and has not been seen running since its failed start."""
    unstarted = context.index.record_of(guest).unstarted
    if unstarted is None or unstarted.start is None or unstarted.fields["down"] == "yes":
        return unstarted is not None
    return context.index.outages.health(Capability(Aspect.RUNNING, guest), unstarted.start.us) is not Health.WORKING


def _need_of(context: StateContext, guest: str, procedure: str, findings: Sequence[Finding]) -> Need:
    if _lacks_configuration(context, guest):
        procedure = _GUEST_DELETED
    facts = _facts(context, guest)
    # The steps of a failed start check its storage, and so have to precede the next start.
    starts = find_last_failed_start(context.index, guest) if facts.get("was_storage_late") else []
    findings = [*findings, *(start for start in starts if start not in findings)]
    return Need(procedure, guest, facts, findings, guests=(guest,))


def _lacks_configuration(context: StateContext, guest: str) -> bool:
    """Return whether the guest list of pmxcfs confirms that a guest's file is gone. `rm` leaves no task."""
    if guest in context.configuration.guests:
        return False
    return sections_of(context.view, "vmlist", "vmid").absence_of(guest.partition(":")[2]) is not None


def find_start_obstacles(context: StateContext, guest: str) -> list[Finding]:
    """Return the faults that can make a start fail or do harm. Unlike a blocker, such a fault need not be proven."""
    outages = context.index.outages_of(guest)[-1:]
    delaying = context.index.look_up(key for outage in outages for key in outage.prolonged_by)
    candidates = (*context.index.failures_naming(guest), *delaying)
    faults = (each for each in candidates if each.class_ in _BLOCKING_CLASSES and each.course is not Course.EVENT)
    return list(filter(context.gate.is_open, faults))


def _stopped_during_a_failure(context: StateContext) -> Iterator[tuple[str, Finding]]:
    """Yield the guests that a shutdown left stopped, unless they are not meant to start with their node or all went well."""
    for guest, shutdown in find_guests_left_stopped(context.index):
        incident = context.incident_of(shutdown)
        if incident is not None and incident.has_failed and _may_autostart(context, guest):
            yield guest, shutdown


def _is_listed_as_stopped(context: StateContext, guest: str) -> bool:
    return any(listing.fields.get("status") == "stopped" for listing in context.index.record_of(guest).listings)


def _may_autostart(context: StateContext, sid: str) -> bool:
    guest = context.configuration.guests.get(sid)
    return guest is None or is_set(guest.options, "onboot") or sid in context.configuration.sids_to_keep_running


def _without_logged_restart(context: StateContext) -> Iterator[tuple[str, Finding]]:
    """Yield the guests in an unknown state that a current incident took down, with its main failure."""
    unknown = {state.guest for state in context.case.at_end.guests if state.state is GuestState.UNKNOWN}
    first = first_ranked(context.incidents)
    for incident in context.incidents:
        may_lead = incident is first or bool(incident.tickets)
        if incident.status is Status.ONGOING or (may_lead and incident.status is Status.UNKNOWN):
            rows = (row for row in incident.impact if row.effect == "down" and row.end is None)
            yield from ((row.guest, incident.view.head) for row in rows if row.guest in unknown)


def _explain_downtime(context: StateContext, guest: str, heads: Mapping[str, Finding]) -> list[Finding]:
    index = context.index
    causes = index.look_up(outage.caused_by for outage in index.outages_of(guest)[-1:] if outage.caused_by)
    naming: Sequence[Finding] = index.failures_naming(guest)
    causes += (failure for failure in naming if failure.id in index.ongoing)
    causes = causes or find_last_failed_start(index, guest)
    return causes or ([heads[guest]] if guest in heads else list(naming[-1:]))


def _awaits_cluster(context: StateContext, guest: str) -> bool:
    """Return whether HA or "Start at boot" starts a guest as soon as its node is back and has quorum."""
    node = context.node_of(guest)
    if guest in context.ha_resources:
        return guest in context.configuration.sids_to_keep_running
    configured = context.configuration.guests.get(guest)
    if configured is None or not is_set(configured.options, "onboot"):
        return False
    autostart = listed_service(context.view, node, AUTOSTART)
    if autostart.is_waiting or autostart.active == "activating" or find_boot_mount(context.view, node):
        return True
    return autostart_awaits_quorum(context.view, node) or context.is_off(node) or _is_lost_with_node(context, guest)


def _is_lost_with_node(context: StateContext, guest: str) -> bool:
    """Return whether a guest went down with a node that is not back. The node may have been collected just before."""
    index = context.index
    causes = index.look_up(outage.caused_by for outage in index.outages_of(guest)[-1:] if outage.caused_by)
    return any(cause.is_node_end and cause.id in index.ongoing for cause in causes)


def awaits_backup(context: StateContext, guest: str) -> bool:
    """Return whether the backup that has shut a guest down is still running. It starts the guest when it ends."""
    down = context.index.record_of(guest).open_downtime
    if down is None or down.fields.get("request") != "backup":
        return False
    node = context.node_of(guest)
    is_kept_down = any(stop.end is None for stop in context.index.intervals(f"guest:{guest}@{node}", "down_for_backup"))
    locks = context.index.intervals(f"lock:{guest}@{node}", "set")
    return is_kept_down or any(lock.fields["held"] == "yes" for lock in locks)


def _facts(context: StateContext, guest: str) -> dict[str, Fact]:
    facts = context.guest_facts(guest)
    facts["awaits_cluster"] = _awaits_cluster(context, guest)
    facts["awaits_backup"] = awaits_backup(context, guest)
    if unstarted := context.index.record_of(guest).unstarted:
        storages = [need for need in find_failed_needs(context.index, guest) if need.breaks(Aspect.STORAGE)]
        has_returned = any(storage.id not in context.index.ongoing for storage in storages)
        is_active = unstarted.fields["cleared"] == "storage_returned"
        facts["was_storage_late"] = bool(unstarted.fields["at_boot"]) and (has_returned or is_active)
    for outage in context.index.outages_of(guest)[-1:]:
        facts["ended_as"] = outage.state
        facts["was_out_of_memory"] = any(end.rule == "out-of-memory" for end in context.index.look_up(outage.ended_by))
        facts["stays_down"] = outage.stays_down
        can_be_asked = outage.stays_down == "stopped_on_request" and outage.actor not in AUTOMATIC_ACTORS
        facts["actor"] = (outage.actor or "") if can_be_asked else ""
        facts["was_stopped_by_cron"] = outage.actor == CRON_JOB
    if facts["is_ha"] and still_disarmed(context.view):
        # A request to disarmed HA starts nothing. Only in the mode `ignore` can the guest be started directly.
        is_ignored = resource_mode(context.view) == "ignore"
        facts |= {"is_ha": not is_ignored, "is_disarmed": not is_ignored}
    return facts
