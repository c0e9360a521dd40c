"""Explains the downtimes of guests: who requested each, whether nobody did, and why a guest is still down."""

from collections.abc import Iterator
from itertools import pairwise, takewhile

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.actions.resources import actor_of
from pveforensics.history.cluster.departed_guests import changes_in_cluster_log
from pveforensics.history.cluster.ha_daemons import guests_set_aside, still_disarmed
from pveforensics.history.episodes import end_of_logs_us, is_due_to_shutdown, is_stopping
from pveforensics.history.guests.backup_processes import BACKUP_LINES, backup_at, is_backup_without_stop
from pveforensics.history.guests.container_restarts import restarts_of
from pveforensics.history.guests.guest_changes import ORDER_HOLDS_US, SAME_END_US
from pveforensics.history.guests.guest_listings import guests_listed_as_running
from pveforensics.history.guests.guest_requests import is_stop_for_unlogged_reboot, requests_between
from pveforensics.history.guests.guest_witnesses import last_report
from pveforensics.history.guests.missed_guests import (
    find_boot_without_autostart,
    find_delayed_start,
    find_missed_boot,
    find_renamed_boot,
    find_stalled_start,
    find_undone_deletion,
)
from pveforensics.history.guests.restores import find_backup_for_restore, is_id_reused, judge_restore
from pveforensics.history.guests.starts import autostart_awaits_quorum, lines_of_autostart, was_excluded_from_boot
from pveforensics.history.operations.decide import requester_of_worker
from pveforensics.history.operations.parents import lines_of_guest
from pveforensics.history.operations.record import Channel, GuestRequest, TaskOutcome
from pveforensics.history.operations.stops import stop_request_at
from pveforensics.index.evidence import distinct_lines, pid_of_line
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Evidence, Interval
from pveforensics.model.actions import HA, SYSTEMD
from pveforensics.model.incidents import LOSSY
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import (
    REMOVING_TASKS,
    REPLACING_TASKS,
    STARTING_TASKS,
    STOPPING_TASKS,
    TaskEffect,
    noun_of_task,
)
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND, Instant, duration_words

_OTHER_CAUSES = ("guest.vcpu_stopped", "oom_kill", "host.oom_detail", "service.oom_killed")
_LEAVE_PROCESS_ALONE = ("qmclone", "qmresume")
_BULK_SHUTDOWNS = ("stopall", "bulk-shutdown")
_BOOT_S = 5
_REBOOT_TAKES_S = 30
"""A guest that is back this soon without HA was rebooted from inside."""
_MISSED_WITHIN_US = 7 * DAY
"""A guest that nobody has started for this long is not missed, even if it is set to start at boot."""

_SCHEDULE_STEP_US = 5 * MINUTE
_JITTER_US = 10 * SECOND
_LONGEST_SCHEDULE_US = 8 * DAY
_COMPARED_TASKS = 4


class GuestSetup(Struct, frozen=True):
    """What decides whether a guest is started again. `starts_at_boot` is None without its configuration."""

    guest: str
    starts_at_boot: bool | None
    has_ha: bool

    @property
    def should_run(self) -> bool:
        """Whether the guest is set up to run all the time."""
        return self.has_ha or bool(self.starts_at_boot)


def explain_downtime(view: TimelineIndex, down: Interval, setup: GuestSetup) -> Interval:
    """Return a downtime with `actor` and `request` if it was requested, and with `unrequested` if it is a failure."""
    if is_id_reused(view, down):
        down = _with_fields(down, id_reused="yes")
    since = down.start
    if since is None or down.fields["state"] not in ("stopped", "ended") or down.is_unplanned:
        return down
    node = down.fields["node_before"]
    if backup := _stopping_backup(view, setup.guest, node, since):
        lines = distinct_lines(*down.evidence[:1], *backup, *down.evidence[1:])
        return _with_backup(view, replace(down, evidence=lines), backup, since)
    if request := stop_request_at(view, setup.guest, since):
        return _with_request(view, down, request, since)
    is_of_unlogged_shutdown = any(stop.evidence == down.evidence[:1] for stop in changes_in_cluster_log(view))
    if is_of_unlogged_shutdown or is_due_to_shutdown(view, node, since):
        return _with_fields(down, planned="yes", request="node_shutdown")
    if down.fields["state"] == "stopped":
        return _with_fields(down, request="stop", actor=actor_of(*down.evidence[:1]) or "")
    backup = _running_backup(view, setup.guest, node, since)
    if backup and _can_backup_end_process(view, setup.guest, node, since):
        return _with_backup(view, down, backup, since)
    if down.fields["planned"]:
        return down
    return _explain_exit(view, down, setup, since)


def _result_of_stop(task: GuestRequest) -> tuple[Evidence, ...]:
    """Return the result of a task that left its guest off. The bare `TASK OK` of its own log shows less than systemd."""
    if task.effect not in (TaskEffect.STOPS, TaskEffect.HIBERNATES):
        return ()
    return tuple(line for line in task.result_lines if task.type in line.text)


def _with_request(view: TimelineIndex, down: Interval, task: GuestRequest, since: Instant) -> Interval:
    """Return a downtime as planned, with the task that began it.

    `account` is the one under which the task ran, if somebody else asked for it. Custom rules can read it.
    """
    # The line of a task that HA ran does not show who had asked for it.
    request = (task.parent or task.command or task) if task.channel is Channel.HA else task
    is_with_node = _is_for_node_shutdown(view, task, since)
    is_bulk = task.origin.type in _BULK_SHUTDOWNS and not is_with_node
    bulk_lines = task.origin.evidence[:1] if is_bulk else ()
    lines = distinct_lines(
        *_result_of_stop(task), *down.evidence[:1], *request.evidence, *bulk_lines, *down.evidence[1:]
    )
    down = _with_fields(down, bulk="yes") if is_bulk else down
    down = _with_fields(down, hook_of=task.hook_of) if task.hook_of else down
    is_for_somebody = bool(task.requester) or task.channel is Channel.HA
    if task.account and is_for_somebody and task.requester != task.account:
        down = _with_fields(down, account=task.account)
    return _with_fields(
        replace(down, evidence=lines),
        planned="yes",
        request="node_shutdown" if is_with_node else task.purpose_of_stop,
        actor="" if task.requester == SYSTEMD else task.requester,
        operation=noun_of_task(task.type),
    )


def _with_backup(view: TimelineIndex, down: Interval, backup: tuple[Evidence, ...], since: Instant) -> Interval:
    """Return a downtime as planned, with the requester of the backup whose worker logged the given line."""
    requester = requester_of_worker(view, down.fields["node_before"], pid_of_line(backup[0].text), since)
    return _with_fields(down, planned="yes", request="backup", actor=requester or actor_of(*backup) or "")


def explain_remaining_stop(view: TimelineIndex, down: Interval) -> Interval:
    """Return a downtime that is still unexplained, such as one that only samples show, with the task that began it."""
    since = down.start
    is_explained = "actor" in down.fields or down.fields.get("request") == "node_shutdown"
    if since is None or down.is_unplanned or is_explained:
        return down
    if request := stop_request_at(view, down.guest, since):
        return _with_request(view, down, request, since)
    for task in requests_between(view, down.guest, since.us - ORDER_HOLDS_US["stop"], since.us)[-1:]:
        is_backup_of_container = task.type == "vzdump" and down.guest.startswith("ct:")
        if not is_backup_of_container or _is_finished_backup(view, task, since.plus(-1)):
            continue
        is_running = task.end is None or task.was_running_at(since)
        if is_running and not is_backup_without_stop(view, task.node, down.guest, since):
            return _with_fields(down, planned="yes", request="backup", actor=task.requester)
    return down


def explain_late_start(view: TimelineIndex, down: Interval, setup: GuestSetup) -> Interval:
    """Return a downtime with `left_out` if the guest went down with its node, whose boot was not meant to start it."""
    is_with_node = down.fields["state"] == "node" or down.fields.get("request") == "node_shutdown"
    if down.start is None or down.end is None or setup.has_ha or not is_with_node:
        return down
    start = _only_start(view, setup.guest, down.start, down.end)
    if start is None or not _was_left_out_at_boot(view, start, down.start):
        return down
    lines = (*down.evidence[:1], *lines_of_autostart(view, setup.guest, down.start), *down.evidence[1:])
    return _with_fields(replace(down, evidence=lines), left_out="yes")


def _is_finished_backup(view: TimelineIndex, task: GuestRequest, at: Instant) -> bool:
    """Return whether a task is a backup that was over and had stopped nothing. A long log may lack the task's end."""
    if task.type != "vzdump":
        return False
    if task.end is not None:
        return task.end < at and (task.has_succeeded or is_backup_without_stop(view, task.node, task.guest, task.end))
    logged = lines_of_guest(view, task.node, task.guest, *BACKUP_LINES).between(task.at.us, at.us)
    return any(event.kind == "backup.guest_end" for _, event in logged)


def _with_fields(down: Interval, **fields: str) -> Interval:
    return replace(down, fields={**down.fields, **fields})


def _is_for_node_shutdown(view: TimelineIndex, request: GuestRequest, stopped: Instant) -> bool:
    """Return whether `stopall` or HA requested a stop because the node was shutting down."""
    is_stop_of_all = request.channel is Channel.NODE or is_stop_for_unlogged_reboot(view, request)
    return is_stop_of_all or (request.requester == HA and is_stopping(view, request.node, stopped))


def _stopping_backup(view: TimelineIndex, guest: str, node: str, stopped: Instant) -> tuple[Evidence, ...]:
    """Return the first line of the backup in stop mode that shut a VM down at a time."""
    backup = backup_at(view, node, guest, stopped)
    if backup is None or backup.stopped_at is None or stopped.us < backup.stopped_at.us - SAME_END_US:
        return ()
    resumed_us = backup.process[0].us if backup.process else backup.until_us
    return backup.evidence if stopped.us <= resumed_us else ()


def _running_backup(view: TimelineIndex, guest: str, node: str, at: Instant) -> tuple[Evidence, ...]:
    """Return the first line of a backup of the guest that was in progress at a time. That of a VM may just have ended."""
    lines: tuple[Evidence, ...] = ()
    of_backups = lines_of_guest(view, node, guest, *BACKUP_LINES)
    for logged_at, event in of_backups.between(at.us - ORDER_HOLDS_US["backup"], at.us):
        if event.kind == "backup.guest_start":
            lines = event.evidence[:1]
        elif guest.startswith("ct:") or at.us - logged_at.us > SAME_END_US:
            lines = ()
    return lines


def _can_backup_end_process(view: TimelineIndex, guest: str, node: str, at: Instant) -> bool:
    """Return False for a running guest in snapshot mode. The backup of a stopped VM has a process of its own in any mode."""
    if not is_backup_without_stop(view, node, guest, at):
        return True
    report = last_report(view, guest, at)
    return guest.startswith("vm:") and not (report and report.is_running)


def _explain_exit(view: TimelineIndex, down: Interval, setup: GuestSetup, since: Instant) -> Interval:
    """Explain the end of a process for which no request is known."""
    node = down.fields["node_before"]
    around = since.us - SAME_END_US, since.us + SECOND
    signals = view.events_between(node, *around, "guest.process_ended")
    if any(event.fields.get("by", "").endswith("qmeventd") for _, event in signals):
        return _with_fields(down, planned="yes", request="guest")  # qmeventd ends a VM that has powered itself off.
    if view.events_between(node, *around, *_OTHER_CAUSES) or _may_have_task(view, setup.guest, node, since):
        return down
    if _is_reboot_of_container(view, down, since):
        return _with_fields(down, planned="yes", request="reboot")
    if not _is_missed(view, down, setup, since):
        return down
    if setup.starts_at_boot is False and not setup.has_ha and is_scheduled_run(view, setup.guest, since):
        return _with_fields(down, planned="yes", request="guest")
    return _with_fields(down, planned="no", unrequested="yes")


def _is_reboot_of_container(view: TimelineIndex, down: Interval, since: Instant) -> bool:
    """Return whether the unit of a container came back at once without a task, as it does for a reboot from inside."""
    restart = restarts_of(view, down.fields["node_before"], down.guest).first_from(since.us)
    return restart is not None and restart.at == down.end and restart.at.seconds_since(since) <= _REBOOT_TAKES_S


def _may_have_task(view: TimelineIndex, guest: str, node: str, at: Instant) -> bool:
    """Return whether a task of the guest was running at a time, or the log would not show such a task."""
    shows_tasks = view.times_of(node, "task.start", "task.end", "task.guest_action").any_between(0, FOREVER_US)
    shows_start = view.covered(node, _earliest_request(view, guest, at), at)
    # A task that began before the log would still log its end.
    shows_end = view.covered(node, at, at.plus(60))
    if not shows_tasks or not (shows_start or shows_end):
        return True
    for request in reversed(requests_between(view, guest, at.us - DAY, at.us - 1)):
        has_restarted = request.definition.restarts and request.has_succeeded and not request.was_running_at(at)
        if request.has_started_guest or has_restarted:
            return False  # Earlier tasks were about another process.
        if _may_be_at_work(view, request, at):
            return True
    return False


def _may_be_at_work(view: TimelineIndex, task: GuestRequest, at: Instant) -> bool:
    """Return whether a task can have been acting on the process of its guest at a time."""
    if task.outcome is TaskOutcome.REFUSED and task.type not in REPLACING_TASKS:
        return False  # Only a rollback takes its lock again after it has stopped its guest.
    if _is_finished_backup(view, task, at) or (task.type in STARTING_TASKS and not task.status):
        return False
    if task.type in _LEAVE_PROCESS_ALONE and task.has_succeeded and not task.was_running_at(at):
        return False
    end_us = task.end.us if task.end else task.at.us + ORDER_HOLDS_US["stop"]
    return end_us + SAME_END_US >= at.us


def _earliest_request(view: TimelineIndex, guest: str, ended: Instant) -> Instant:
    """Return from when on a task can have ended a guest. One that exits right after its start needs no older log."""
    earliest = Instant(ended.us - MINUTE)
    recent = requests_between(view, guest, earliest.us, ended.us)
    return next((task.at for task in recent if task.has_started_guest), earliest)


def _is_missed(view: TimelineIndex, down: Interval, setup: GuestSetup, since: Instant) -> bool:
    """Return whether the end of a process counts as a failure, although a power-off from inside looks the same.

    A guest that need not run all the time counts only if it ended just before someone collected the logs.
    """
    if down.end is not None:
        is_back_at_once = not setup.has_ha and down.end.seconds_since(since) <= _REBOOT_TAKES_S
        # Unlike a VM, a container that is rebooted from inside comes back without a task.
        has_needed_start = setup.guest.startswith("ct:") and _only_start(view, setup.guest, since, down.end) is not None
        return setup.should_run and (has_needed_start or not is_back_at_once)
    if _removal(view, setup.guest, since):
        return False
    return end_of_logs_us(view) - since.us <= (_MISSED_WITHIN_US if setup.should_run else HOUR)


def _removal(view: TimelineIndex, guest: str, since: Instant) -> GuestRequest | None:
    """Return the task that removed a guest, unless a later one has used its ID again."""
    requests = requests_between(view, guest, since.us - MINUTE, FOREVER_US)
    last = next((request for request in reversed(requests) if request.has_succeeded), None)
    return last if last is not None and last.type in REMOVING_TASKS else None


def explain_open_downtime(view: TimelineIndex, down: Interval, setup: GuestSetup, *, is_node_down: bool) -> Interval:
    """Return the last downtime of a guest with `stays_down`, the reason why no start has ended it."""
    if down.start is None or down.end is not None or down.fields.get("unseen_on"):
        return down
    if removal := _removal(view, setup.guest, down.start):
        removed = replace(down, evidence=distinct_lines(*down.evidence, *removal.evidence))
        return _with_fields(removed, stays_down="removed", removed="yes", removed_by=removal.requester)
    if is_node_down and not down.fields["recovered_to"] and down.fields["state"] != "error":
        return _with_fields(down, stays_down="node_down")
    reason, lines = _why_not_started(view, down, setup, down.start)
    node = down.fields["node_before"]
    has_booted = view.starts_of_boots(node).any_between(down.start.us, FOREVER_US)
    if _would_log_start(view, setup.guest, node, down.start, reason):
        down = _with_fields(down, would_log_start="yes")
    was_meant_to_return = setup.starts_at_boot and down.fields.get("request") == "node_shutdown"
    if reason in ("start_at_boot_failed", "start_failed") and was_meant_to_return:
        down = _with_fields(down, planned="no")
    if has_booted and not down.fields["recovered_to"] and autostart_awaits_quorum(view, node):
        down = _with_fields(down, awaits_quorum="yes")
    return _with_fields(replace(down, evidence=distinct_lines(*down.evidence, *lines)), stays_down=reason)


def _would_log_start(view: TimelineIndex, guest: str, node: str, since: Instant, reason: str) -> bool:
    """Return whether only its own node can have restarted a guest, and the log of that node is complete."""
    last = view.last_sign(node) or since
    spans = [(since, last)]
    if reason == "no_onboot":
        if setup_of(view).last_nodes.get(guest, "") not in ("", node):
            return False  # Its configuration is on another node by now.
        # The journal begins a moment after each boot, and no guest starts that early.
        boots = view.boots_of(node)
        spans = [(boot.start.plus(_BOOT_S), boot.end or last) for boot in boots if boot.start and boot.start > since]
    is_complete = all(view.covered(node, start, max(start, end)) for start, end in spans)
    return reason in ("not_restarted", "no_onboot") and is_complete and not view.timeline.lacks_guest_tasks


def _why_not_started(
    view: TimelineIndex, down: Interval, setup: GuestSetup, since: Instant
) -> tuple[str, tuple[Evidence, ...]]:
    """Return why a guest on a running node is still down, with any further line that shows it."""
    later = requests_between(view, setup.guest, since.us, FOREVER_US)
    if starts := [request for request in later if request.type in STARTING_TASKS]:
        has_failed = starts[-1].status and not starts[-1].has_succeeded
        return ("start_failed" if has_failed else ""), ()
    if disarmed := _disarm_that_holds_back(view, down, setup.guest):
        return "ha_disarmed", disarmed.evidence[:1]
    node = down.fields["node_before"]
    has_booted = view.starts_of_boots(node).any_between(since.us, FOREVER_US)
    if has_booted and not setup.has_ha:
        return _why_not_started_at_boot(view, down, setup)
    if down.fields.get("request") == "stop":
        return "stopped_on_request", ()
    has_exited = down.fields["state"] in ("ended", "killed", "crashed") and not down.is_planned
    return ("not_restarted" if has_exited and not setup.has_ha else ""), ()


def _disarm_that_holds_back(view: TimelineIndex, down: Interval, guest: str) -> Interval | None:
    """Return the disarm of HA if armed HA would have started a guest. In either mode, it applies no requested state."""
    resource = setup_of(view).ha_resource(guest, newest_time(view)).value
    is_wanted = resource.should_run if resource else guest in guests_set_aside(view)
    is_meant_to_stay_off = down.fields.get("request") == "stop" or down.fields["state"] == "error"
    return still_disarmed(view) if is_wanted and not is_meant_to_stay_off else None


def _why_not_started_at_boot(
    view: TimelineIndex, down: Interval, setup: GuestSetup
) -> tuple[str, tuple[Evidence, ...]]:
    """Return why the last boot of its node did not start a guest."""
    if down.fields.get("request") == "stop" and not setup.starts_at_boot:
        return "stopped_on_request", ()
    if setup.starts_at_boot is False:
        is_template = setup_of(view).option(setup.guest, "template", newest_time(view)).value == "1"
        return ("", ()) if is_template else ("no_onboot", lines_of_autostart(view, setup.guest, newest_time(view)))
    node = down.fields["node_before"]
    booted = view.boots_of(node)[-1].start
    failures = view.events_with(node, "unit", "pve-guests.service", "service.failed", "service.dependency_failed")
    if booted is not None and failures and failures[-1][0].us >= booted.us:
        return "start_at_boot_failed", failures[-1][1].evidence[:1]
    return "", ()


def states_for_rules(view: TimelineIndex, down: Interval, setup: GuestSetup) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` exited for a process that ended unrequested, or left_stopped after a user's recent stop.

    The state is stayed_off if the guest recently stopped with its node or from inside, and nothing starts it again.
    It is started_again if somebody has since undone such a stop, and missed if the stop was not meant to last so long.
    """
    node = down.fields["node_before"]
    subject = f"{down.subject}@{node}"
    fields = {"guest": setup.guest, "managed": "yes" if setup.has_ha else "no"}
    if down.fields.get("unrequested"):
        fields |= {"type": setup.guest.partition(":")[0], "closed_by": down.fields["closed_by"]}
        yield _with_signal(view, replace(down, subject=subject, state="exited", fields=fields))
        return
    if missed := _as_missed(view, down, setup):
        yield replace(missed, subject=subject, state="missed", fields=fields | dict(missed.fields))
        return
    actor = down.fields.get("actor", "")
    fields |= {"operation": down.fields.get("operation", "unknown"), "hook_of": down.fields.get("hook_of", "")}
    fields |= {"bulk": down.fields.get("bulk", "")}
    is_stopped_by_user = down.fields.get("stays_down") == "stopped_on_request" and _is_by_account(down)
    last_change = down.end or down.start
    if last_change is None or end_of_logs_us(view) - last_change.us > DAY:
        return
    if is_stopped_by_user and setup.should_run and not _is_swapped_out(view, down):
        yield replace(down, subject=subject, state="left_stopped", fields={**fields, "actor": actor})
    elif why := _why_left_off(down, setup):
        yield replace(down, subject=subject, state="stayed_off", fields={"why": why})
    elif why := _why_started_again(view, down, setup):
        fields |= {"actor": actor, "why": why, "closed_by": ClosedBy.BACK.value}
        fields |= {"requester": actor} if why == "request" else {"requester": "", "operation": ""}
        # HA stops a guest only on request, but does not log whose that was.
        fields |= {"operation": "order"} if (why, actor) == ("request", HA) else {}
        yield replace(down, subject=subject, state="started_again", fields=fields | _describe_restore(view, down))


def _describe_restore(view: TimelineIndex, down: Interval) -> dict[str, str]:
    """Return the fields of a stop for a restore. `unsaved` is how long its guest ran during the backup that prepared it."""
    restore = judge_restore(view, down)
    backup = find_backup_for_restore(view, down)
    if backup is None or down.start is None:
        return {"unsaved": "", "restore": restore} | ({"operation": "overwrite", "requester": ""} if restore else {})
    has_run = restore == LOSSY and down.start.us - backup.at.us > SAME_END_US
    unsaved = duration_words(down.start.seconds_since(backup.at)) if has_run else ""
    return {"operation": "restore", "requester": "", "unsaved": unsaved, "restore": restore}


def _with_signal(view: TimelineIndex, exited: Interval) -> Interval:
    """Return an exit with the signal that QEMU logged. That line names no VM, so no other one may have ended then."""
    if exited.start is None:
        return exited
    node, ended_us = exited.node, exited.start.us
    signals = view.events_between(node, ended_us - SAME_END_US, ended_us + SECOND, "guest.process_ended")
    cleanups = view.events_between(node, ended_us - SAME_END_US, ended_us + SAME_END_US, "guest.cleanup")
    ended_vms = {f"vm:{cleanup.fields['vmid']}" for _, cleanup in cleanups}
    if len(signals) != 1 or ended_vms != {exited.guest}:
        return exited
    _, signal = signals[0]
    cited = replace(exited, evidence=distinct_lines(*signal.evidence[:1], *exited.evidence))
    return _with_fields(cited, signal=signal.fields.get("signal", ""), sender=signal.fields.get("by", ""))


def _is_by_account(down: Interval) -> bool:
    """Return whether a person or a script asked for a stop, and not Proxmox VE itself."""
    return down.fields.get("actor", "") not in ("", HA)


def _as_missed(view: TimelineIndex, down: Interval, setup: GuestSetup) -> Interval | None:
    """Return the part of a planned downtime that nobody can have meant, with the reason in `why`."""
    if not down.is_planned:
        return None
    starts_with_node = setup.starts_at_boot and not setup.has_ha
    if starts_with_node and (late := find_renamed_boot(view, down) or find_delayed_start(view, down)):
        return late
    if _why_started_again(view, down, setup) == "no_onboot":
        return find_missed_boot(view, down)
    if starts_with_node and (skipped := find_boot_without_autostart(view, down)):
        return skipped
    return (find_undone_deletion(view, down) if setup.should_run else None) or find_stalled_start(view, down)


def _why_started_again(view: TimelineIndex, down: Interval, setup: GuestSetup) -> str:
    """Return why a guest was off until a start that worked at once, or an empty string."""
    since, until = down.start, down.end
    if since is None or until is None or not down.is_planned or until.us - since.us < MINUTE:
        return ""
    start = _only_start(view, setup.guest, since, until)
    if start is None or "id_reused" in down.fields:
        return ""
    if down.fields.get("request") == "stop" and down.fields.get("actor") and setup.should_run:
        return "request"
    return "no_onboot" if down.fields.get("request") == "node_shutdown" and "left_out" in down.fields else ""


def _only_start(view: TimelineIndex, guest: str, since: Instant, until: Instant) -> GuestRequest | None:
    """Return the start of a guest in a period if it worked at the first attempt, and was not that of a boot."""
    tasks = requests_between(view, guest, since.us - SAME_END_US, until.us)
    starts = [task for task in tasks if task.type in STARTING_TASKS and task.at >= since]
    has_obstacle = any(task.type in REPLACING_TASKS and task.status and not task.has_succeeded for task in tasks)
    is_plain = len(starts) == 1 and starts[0].has_succeeded and not starts[0].is_start_at_boot
    return starts[0] if is_plain and not has_obstacle else None


def _was_left_out_at_boot(view: TimelineIndex, start: GuestRequest, stopped: Instant) -> bool:
    """Return whether the node of a stopped guest booted well before a start, without being set to start the guest."""
    boot = view.boot_at(start.node, start.at)
    if boot is None or boot.start is None or not stopped.us < boot.start.us < start.at.us - MINUTE:
        return False
    return was_excluded_from_boot(view, start.guest, start.node, boot.start)


def _why_left_off(down: Interval, setup: GuestSetup) -> str:
    """Return why a guest that nobody asked to stop is still off although nothing failed, or an empty string."""
    request = down.fields.get("request")
    stays_down = down.fields.get("stays_down")
    if (request, stays_down) == ("node_shutdown", "no_onboot"):
        return "no_onboot"
    has_powered_off = (request, stays_down) == ("guest", "")
    return "guest" if has_powered_off and setup.starts_at_boot and not setup.has_ha else ""


def is_scheduled_run(view: TimelineIndex, guest: str, ended: Instant) -> bool:
    """Return whether a run that ended by itself was a job: commands start the guest on a schedule, and nothing stops it."""
    tasks = requests_between(view, guest, ended.us - _LONGEST_SCHEDULE_US, ended.us)[-_COMPARED_TASKS:]
    since_last_stop = takewhile(lambda task: task.type not in STOPPING_TASKS, reversed(tasks))
    starts = [task.at.us for task in since_last_stop if task.has_started_guest and task.channel is Channel.TOOL]
    intervals_us = (later - earlier for later, earlier in pairwise(starts))
    return any(_fits_schedule(interval_us) and ended.us - starts[0] < interval_us for interval_us in intervals_us)


def _fits_schedule(interval_us: int) -> bool:
    steps, offset_us = divmod(interval_us + _JITTER_US, _SCHEDULE_STEP_US)
    return steps > 0 and offset_us <= 2 * _JITTER_US


def _is_swapped_out(view: TimelineIndex, down: Interval) -> bool:
    """Return whether the hook script of a guest that is running now stopped this one, as to take over its GPU."""
    return down.fields.get("hook_of") in guests_listed_as_running(view)
