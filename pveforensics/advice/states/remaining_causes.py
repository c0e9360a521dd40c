"""Finds what began or prolonged an outage, and would do so again because the recovery has not removed it."""

from collections.abc import Iterator, Sequence

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.findings.matched_facts import matches_of
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.operations.record import GuestRequest
from pveforensics.incidents.causes.repaired_causes import IN_MEMORY, is_link_of_disk
from pveforensics.incidents.failures import is_failed_failover, is_skipped_at_boot
from pveforensics.incidents.fix.evident_repairs import is_mount_source
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.actions import CRON_JOB, Verb
from pveforensics.model.incidents import GuestOutage
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.dependencies.unique_addresses import shares_address
from pveforensics.setup.parts import Guest, is_set
from pveforensics.sources.task_types import REMOVING_TASKS, REPLACING_TASKS
from pveforensics.timebase import FOREVER_US

_ROUTINE_VERBS = (Verb.BACK_UP, Verb.REBOOT, Verb.RELOAD, Verb.RESTART, Verb.START)
"""A job that does one of these only brings a defect to light. The defect is what needs correcting."""
_REPEATED_BY_START = ("nodes-fall-with-guest", "address-conflict", "address-taken-at-boot")
"""The start of a guest with such a finding can cause the next outage."""
_REFUSED_ROLLBACKS = ("guest-locked", "guest-undefined", "no-quorum", "rollback-not-latest", "snapshot-missing")
_TAKES_DISKS_OF_NODE = ("disk-controller-taken",)


def find_remaining_causes(context: StateContext, needs: Sequence[Need]) -> Iterator[Need]:
    """Yield the need to remove each such cause. None of them turns on what may be protecting data."""
    # A boot must not start a guest that one of the `needs` has yet to repair.
    in_repair = {guest for need in needs for guest in (need.subject, *need.guests)}
    for incident in context.incidents:
        yield from (need for need in _failed_rollbacks(context, incident) if need.subject not in in_repair)
        if incident.is_outage:
            yield from _cron_job(incident)
            yield from _device_links(incident)
            yield from _volatile_sources(context, incident)
            yield from _guests_with_local_disks(context, incident)
        if incident.is_outage or is_skipped_at_boot(incident.view.head):
            yield from (need for need in _guests_left_out(context, incident) if need.subject not in in_repair)


def _failed_rollbacks(context: StateContext, incident: AssessedIncident) -> Iterator[Need]:
    """Yield the guests that were started after a failed rollback. It reverts one disk at a time, so a start proves nothing."""
    for guest in dict.fromkeys(guest for problem in incident.view.problems for guest in problem.guests):
        tasks = requests_between(context.view, guest, 0, FOREVER_US)
        last = next(filter(can_have_replaced_disks, reversed(tasks)), None)
        if last is None or last.has_succeeded or last.definition.noun != "rollback":
            continue
        start = next((task for task in tasks if task.has_started_guest and task.at > last.at), None)
        if start and start.at.us >= incident.start_us:
            facts = {**context.guest_facts(guest), "at": (last.end or last.at).utc_words()}
            yield Need("leftover-failed-rollback", guest, facts, (incident.view.head,), guests=(guest,))


def can_have_replaced_disks(task: GuestRequest) -> bool:
    """Return whether a task replaces or removes disks, and was not refused before it began."""
    error = look_up_error(task.status)
    is_refused = error is not None and error.meaning.id in _REFUSED_ROLLBACKS
    return task.type in REPLACING_TASKS | REMOVING_TASKS and not is_refused


def _device_links(incident: AssessedIncident) -> Iterator[Need]:
    """Yield the links of disks that were created manually. They are kept in memory, so the next boot removes them."""
    changes = incident.response.fix.changes if incident.response else ()
    for link in (change.action for change in changes if is_link_of_disk(change.action)):
        facts = {"node": link.node, "path": link.resource.name if link.resource else ""}
        yield Need("leftover-device-link", f"{facts['path']} on {link.node}", facts, (incident.view.head,))


def _volatile_sources(context: StateContext, incident: AssessedIncident) -> Iterator[Need]:
    """Yield the sources of bind mounts that were supplied manually, in a file system that a reboot empties."""
    head = incident.view.head
    changes = incident.response.fix.changes if incident.response else ()
    # A directory that is created at each boot would take the place of a disk, and keep the new data only in memory.
    if any(step.action.verb is Verb.MOUNT for step in changes):
        return
    for change in (step.action for step in changes):
        path = change.resource.name if change.resource else ""
        if path.startswith(IN_MEMORY) and is_mount_source(context.index, head.guests, path):
            facts = {"node": change.node, "path": path}
            yield Need("leftover-volatile-source", f"{path} on {change.node}", facts, (head,))


def _cron_job(incident: AssessedIncident) -> Iterator[Need]:
    """Yield the job that began an outage. Mere nearness in time is no reason to change it."""
    trigger = incident.trigger
    if trigger is None or trigger.action.actor != CRON_JOB or trigger.action.verb in _ROUTINE_VERBS:
        return
    job = trigger.action
    if trigger.is_certain or trigger.is_interruption:
        facts: RepairFacts = {"node": job.node, "at": job.at.utc_words(), "is_filter": job.verb is Verb.BLOCK}
        yield Need("leftover-cron-job", f"cron on {job.node}", facts, (incident.view.head,))


def _guests_with_local_disks(context: StateContext, incident: AssessedIncident) -> Iterator[Need]:
    """Yield the guests that HA moved away from their disks, and that have only been taken out of HA since."""
    configuration = context.configuration
    moves = {
        guest: finding for finding in filter(is_failed_failover, incident.view.findings) for guest in finding.guests
    }
    for guest, move in moves.items():
        configured = configuration.guests.get(guest)
        is_outside_ha = configuration.resources is not None and guest not in context.ha_resources
        if configured is None or not is_outside_ha or configuration.jobs_of(configured.vmid):
            continue
        storages = filter(None, map(configuration.storage, configured.storages))
        if context.gate.are_guests_running(move) and not all(storage.shared for storage in storages):
            yield Need("leftover-local-disks", guest, context.guest_facts(guest), (move,), guests=(guest,))


def _guests_left_out(context: StateContext, incident: AssessedIncident) -> Iterator[Need]:
    """Yield the guests that ran before an outage, and that the next boot of their node would leave down again."""
    risky = {guest for finding in context.index.findings_of_rules(_REPEATED_BY_START) for guest in finding.guests}
    takeovers = matches_of(list(context.index.findings_of_rules(_TAKES_DISKS_OF_NODE)), "taken")
    risky.update(takeover.fields["guest"] for takeover in takeovers)
    left_out = [down.guest for down in incident.guests if _was_left_out(down)]
    left_out += (guest for stop in filter(is_skipped_at_boot, incident.view.group) for guest in stop.guests)
    for guest in dict.fromkeys(left_out):
        configured = context.configuration.guests.get(guest)
        if configured is None or guest in risky or guest in context.ha_resources:
            continue
        if not is_set(configured.options, "onboot") and not _is_kept_off(context, incident, configured):
            facts = context.guest_facts(guest)
            yield Need("leftover-no-autostart", guest, facts, (incident.view.head,), guests=(guest,))


def _is_kept_off(context: StateContext, incident: AssessedIncident, guest: Guest) -> bool:
    """Return whether a guest has been retired or replaced, or somebody has turned off its start since the outage."""
    if guest.template or shares_address(context.view, guest):
        return True
    edits = (edit for edit in context.case.history.changes if (edit.guest, edit.key) == (guest.sid, "onboot"))
    began = incident.view.start
    return began is not None and any(edit.at and began <= edit.at for edit in edits)


def _was_left_out(down: GuestOutage) -> bool:
    is_skipped_by_boot = "left_out" in down.interval.fields or down.stays_down == "no_onboot"
    return is_skipped_by_boot and (down.is_forgotten or not down.planned)
