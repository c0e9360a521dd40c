"""Selects the actions that the response to an incident lists."""

from collections.abc import Container, Iterator, Sequence
from itertools import chain

from pveforensics.history.actions.nodes import LONGEST_BOOT_US
from pveforensics.history.storage.storages import QUIET_US
from pveforensics.incidents.action_index import INTERRUPTIONS
from pveforensics.incidents.action_results import REACTION_US, STOPS, JudgedAction, is_change, list_action, tries_again
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.disruptions import ROUNDING_US, Disruption
from pveforensics.incidents.failures import is_failed_start, runs_twice
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.relevance import Relevance, RelevanceTest, is_restart_of_daemon
from pveforensics.model import Finding
from pveforensics.model.actions import JOBS, SHUTDOWN_TIMEOUT_US, START_AT_BOOT, Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import LONGEST_RETRY_US, Aspect
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

_START_REPORT_US = 5 * SECOND
"""A daemon can be at work before systemd reports its start."""
_STATUS_INTERVAL_US = 10 * SECOND
_MOST_CHORES = 20
_OPERATIONS = (*INTERRUPTIONS, Verb.START, Verb.RESUME, Verb.MIGRATE, Verb.MOVE, Verb.RESTORE, Verb.ROLL_BACK)


class ActionSelection:
    """Finds what was done during the disruptions of one incident, and between them."""

    def __init__(
        self, index: CaseIndex, view: IncidentView, test: RelevanceTest, first_sign: Instant, *, is_ongoing: bool
    ) -> None:
        self._index = index
        self._view = view
        self._test = test
        self._first_sign = first_sign
        self._is_ongoing = is_ongoing

    def during(self, disruption: Disruption) -> Iterator[JudgedAction]:
        """Yield the actions that bear on a disruption, in order of time."""
        out_until_us = self._out_until_us(disruption)
        last_us = max(out_until_us, self._in_doubt_until_us(disruption))
        lag_us = _START_REPORT_US if disruption.resource.kind is ResourceKind.SERVICE else 0
        first_us = max(self._start_of_response_us(disruption), self._onset_us(disruption))
        if disruption.resource.kind is ResourceKind.SERVICE and self._first_sign.meaning.is_latest:
            first_us -= ROUNDING_US  # The command of a restart precedes the stop that shows a hang.
        resources = [disruption.resource, *self._test.obstructing_guests]
        for action in self._index.actions.around_resources(resources, first_us, last_us + lag_us):
            if not self._is_step(action) or self._is_beside_guest(action, disruption):
                continue
            has_brought_it_back = action.change is not None and action.at.us == disruption.start_us
            least = Relevance.POSSIBLE if action.at.us <= out_until_us else Relevance.NEEDED
            relevance = self._test.relevance_of(action, disruption)
            is_foreign = relevance is Relevance.POSSIBLE and self._repairs_other_incident(action)
            if relevance >= least and not (has_brought_it_back or is_foreign or has_begun_downtime(action, disruption)):
                yield list_action(action, disruption, relevance)

    def around(self, disruptions: Sequence[Disruption]) -> Iterator[JudgedAction]:
        """Yield what people did to guests, daemons and nodes while the incident was open, whether or not these were out.

        A chore has no bearing on the repair, and neither has the stop that began the outage.
        """
        outages = [disruption for disruption in disruptions if not disruption.is_of_job]
        if not outages or self._view.incident.long_standing:
            return
        first_us = max(self._first_sign.us, min(outage.start_us for outage in outages))
        last_us = max(map(self._out_until_us, outages))
        affected = {outage.guest: outage for outage in reversed(outages) if outage.guest}
        for outage in affected.values():
            yield from self._list_operations(outage, first_us, last_us)
        stops = self._without_everyday_work(list(self._stops_of_guests(first_us, last_us)), affected)
        restarts = filter(self._is_restart_nearby, self._index.actions.on_resource(None, first_us, last_us))
        for action in chain(stops, restarts):
            if self._is_step(action) and not self._repairs_other_incident(action):
                own_outage = affected.get(action.guest)
                relevance = Relevance.NONE if self._is_chore(action, own_outage) else Relevance.POSSIBLE
                yield list_action(action, own_outage or outages[0], relevance)

    def _without_everyday_work(self, actions: Sequence[Action], affected: Container[str]) -> Sequence[Action]:
        """Return the actions, without those on bystanders if these are so many that they would bury the incident."""
        relevant = [action for action in actions if action.guest in affected or self._test.can_involve(action.guest)]
        return actions if len(actions) - len(relevant) <= _MOST_CHORES else relevant

    def _list_operations(self, outage: Disruption, first_us: int, last_us: int) -> Iterator[JudgedAction]:
        for action in filter(self._is_step, self._operations_on(outage, first_us, last_us)):
            is_needless = action.verb is Verb.START and action.has_succeeded is False and action.at.us > outage.end_us
            is_response = action.at.us >= first_us and not (is_needless or self._is_chore(action, outage))
            yield list_action(action, outage, Relevance.DIRECT if is_response else Relevance.NONE)

    def _is_chore(self, action: Action, own_outage: Disruption | None) -> bool:
        """Return whether a guest was stopped or started that the failure had not affected, and that had no part in it."""
        if own_outage:
            return not _is_since(own_outage, action) or has_begun_downtime(action, own_outage)
        return bool(action.guest) and not self._test.can_involve(action.guest)

    def _operations_on(self, outage: Disruption, first_us: int, last_us: int) -> Iterator[Action]:
        """Yield what people did to an affected guest since the request that took it down, which can be a job's."""
        down_us = min(first_us, outage.down_from_us or first_us)
        for action in self._index.actions.on_resource(outage.resource, down_us - SHUTDOWN_TIMEOUT_US, last_us):
            is_operation = action.verb in _OPERATIONS or action.is_ha_request
            is_at_onset = action.verb in INTERRUPTIONS and action.last_us + ROUNDING_US >= down_us
            has_taken_down = is_at_onset and not self._view.head.is_node_end
            is_during_failure = action.at.us >= first_us
            is_of_person = is_operation and not action.is_automatic and (is_during_failure or has_taken_down)
            if is_of_person or (is_during_failure and has_taken_down and _is_failed_reboot_by_job(action)):
                yield action

    def _stops_of_guests(self, first_us: int, last_us: int) -> Iterator[Action]:
        """Yield each requested stop on an affected node, with the start that followed it. A token is a script's."""
        for stop in self._index.actions.stops_of_guests(first_us, last_us):
            if stop.node not in self._test.nodes or stop.has_succeeded is False or "!" in stop.actor:
                continue
            yield stop
            later = self._index.actions.on_resource(stop.resource, stop.at.us, FOREVER_US) if stop.verb in STOPS else ()
            yield from [action for action in later if action.verb is Verb.START][:1]

    def _is_restart_nearby(self, action: Action) -> bool:
        """Return whether a node or daemon was restarted where the failure showed. Each web interface shows all nodes."""
        if action.verb is Verb.REBOOT:
            return any(_is_same_reboot(action, reboot) for reboot in self._view.shutdowns_during_repair)
        if not is_restart_of_daemon(action) or action.is_automatic or self._test.is_harmless:
            return False
        return action.node in self._test.nodes or (bool(action.author) and self._view.is_headed_by_depth)

    def _repairs_other_incident(self, action: Action) -> bool:
        """Return whether an action concerns something that was out in another incident at that time."""
        if action.resource is None:
            return False
        failures = self._index.failures_of_resource(action.resource).around(action.at, _STATUS_INTERVAL_US)
        outages = [failure.id for failure in failures if self._index.reported.depth_of(failure) is not None]
        return bool(outages) and not self._view.look_up(outages)

    def _is_step(self, action: Action) -> bool:
        """Return False for the failure itself, and for what a reset, a reboot or a migration entails."""
        is_entailed = action.is_of_system and action.verb in STOPS and action.has_succeeded is not False
        # The starts at boot are one step, which would be incomplete without the first of them.
        is_start_at_boot = action.actor == START_AT_BOOT and not is_failed_start(self._view.head)
        is_first_sign = _is_first_failure(action, self._first_sign) and not is_start_at_boot
        is_failure = is_first_sign or self._is_main_failure(action)
        return not (is_entailed or is_failure or self._is_onset(action) or self._is_boot_after_reset(action))

    def _is_main_failure(self, action: Action) -> bool:
        """Return whether the main failure consists of an action, such as a deletion, or directly follows from it."""
        head = self._view.head
        if _is_start_by_migration(action, head):
            return True
        if head.start is None or action.at.us > head.start.us + MINUTE:
            return False
        own_lines = (*action.evidence, *action.result_lines)
        if action.has_succeeded and not set(head.evidence[:1]).isdisjoint(own_lines):
            return not runs_twice(head)
        if action.verb is Verb.SHUT_DOWN and not action.guest:
            causes = self._view.look_up(self._view.causes_of.get(head.id, ()))
            return any(cause.class_ == "planned_shutdown" and action.node in cause.nodes for cause in causes)
        return action.actor == START_AT_BOOT and not action.has_succeeded and is_failed_start(head)

    def _is_onset(self, action: Action) -> bool:
        """Return whether a failure began with an action. A service that is stopped is missed since its last status."""
        is_of_service = action.resource is not None and action.resource.kind is ResourceKind.SERVICE
        if is_of_service and action.verb is Verb.RESTART and self._first_sign.meaning.is_latest:
            return False  # The restart only brought a hang to light.
        lag_us = _STATUS_INTERVAL_US if is_of_service and action.verb is Verb.STOP else 0
        if action.command and is_change(action):
            lag_us = ROUNDING_US  # Nobody responds that fast, and the first sign may be dated only to the second.
        return not action.is_automatic and 0 <= action.at.us - self._first_sign.us <= lag_us

    def _is_boot_after_reset(self, action: Action) -> bool:
        """Return whether a node booted by itself after its watchdog or a panic had reset it."""
        if action.verb is not Verb.BOOT:
            return False
        resets = (boot for boot in self._index.actions.resets.around(action.at, MINUTE) if boot.node == action.node)
        return any(boot.end and action.at.us - boot.end.us <= LONGEST_BOOT_US for boot in resets)

    def _is_beside_guest(self, action: Action, disruption: Disruption) -> bool:
        """Return whether the boot or shutdown of a node was no attempt to bring back a guest."""
        if not disruption.guest or action.resource is None or action.resource.kind is not ResourceKind.NODE:
            return False
        if action.verb is Verb.SHUT_DOWN and self._is_pause_of_node(action, disruption):
            return True
        if not disruption.is_downtime:
            return False
        # Another node reaches a guest only through quorum.
        hosts = self._index.record_of(disruption.guest).nodes_between(Instant(disruption.start_us), disruption.end)
        return bool(hosts) and action.resource.name not in hosts

    def _is_pause_of_node(self, shutdown: Action, outage: Disruption) -> bool:
        """Return whether a node stayed off for longer than a power cycle, and its guest did not come back with it."""
        boot = self._index.returns_of(shutdown.node).after(shutdown.at.us)
        if boot is None or boot.us - shutdown.last_us <= LONGEST_BOOT_US:
            return False
        later = self._index.actions.on_resource(outage.resource, boot.us, outage.end_us)
        return outage.end_us > boot.us + LONGEST_BOOT_US or any(task.has_succeeded is False for task in later)

    def _start_of_response_us(self, disruption: Disruption) -> int:
        """Return the first sign. A task is dated to the second, in which an edit can have come before it."""
        sign_us = self._first_sign.us
        tasks = self._index.actions.on_resource(disruption.resource, sign_us, sign_us + ROUNDING_US)
        return next((task.at.us for task in tasks if _is_first_failure(task, self._first_sign)), sign_us)

    def _onset_us(self, disruption: Disruption) -> int:
        """Return the start of a disruption, or that of the start at boot whose error dates it."""
        start = Instant(disruption.start_us)
        earlier = self._index.actions.on_resource(disruption.resource, self._first_sign.us, start.us)
        failed = (task for task in earlier if task.actor == START_AT_BOOT and _is_first_failure(task, start))
        return next((task.at.us for task in failed), start.us)

    def _out_until_us(self, disruption: Disruption) -> int:
        """Return until when something was out. Without a dated end, that is just after its last error."""
        end = disruption.end
        if end is None and self._is_ongoing:
            return FOREVER_US
        if end and disruption.is_lasting:
            return end.us + end.error_us
        is_dated = end is not None and end.meaning is not Meaning.OUTPUT
        last_us = end.us + end.error_us if end and is_dated else disruption.last_failure_us + REACTION_US
        return min(last_us, self._next_error_due_us(disruption))

    def _in_doubt_until_us(self, disruption: Disruption) -> int:
        """Return until when something that fails only when it is used can have been broken."""
        is_repeated = disruption.last_failure_us > disruption.start_us and not (
            disruption.guest or disruption.is_of_job
        )
        # A running guest uses its disks and its network all the time.
        has_fallen_silent = disruption.is_downtime and not disruption.is_lasting
        if is_repeated or has_fallen_silent or disruption.resource.kind in (ResourceKind.NODE, ResourceKind.STORAGE):
            return 0
        last_us = min(disruption.end_us, self._next_error_due_us(disruption))
        later = self._index.actions.on_resource(disruption.resource, disruption.last_failure_us, last_us)
        return next((use.at.us for use in later if use.has_succeeded and tries_again(use, disruption)), last_us)

    def _next_error_due_us(self, disruption: Disruption) -> int:
        """Return by when a replication job would have been retried, or the poll of a storage have failed again."""
        if disruption.aspect is Aspect.JOB:
            return disruption.last_failure_us + 2 * LONGEST_RETRY_US
        if disruption.aspect is not Aspect.STORAGE or disruption.end is None:
            return FOREVER_US
        boot = self._index.returns_of(disruption.resource.node).after(disruption.last_failure_us)
        if boot is None:
            return FOREVER_US
        return boot.us if disruption.is_lasting else min(boot.us, disruption.last_failure_us + QUIET_US)


def _is_failed_reboot_by_job(action: Action) -> bool:
    return action.actor in JOBS and action.verb is Verb.REBOOT and action.has_succeeded is False


def _is_since(outage: Disruption, action: Action) -> bool:
    """Return whether an action was not yet over when its guest went out. A stop without a logged end can take minutes."""
    lag_us = ROUNDING_US if action.end else SHUTDOWN_TIMEOUT_US
    return action.last_us + lag_us >= outage.start_us


def has_begun_downtime(action: Action, outage: Disruption) -> bool:
    """Return whether somebody stopped a guest that had been working until then."""
    down_us = outage.down_from_us
    if down_us is None or action.verb not in STOPS or action.resource != outage.resource or action.is_automatic:
        return False
    was_working = outage.aspect is Aspect.RUNNING and action.at.us - ROUNDING_US <= outage.start_us
    return was_working and action.has_succeeded is True and down_us <= action.last_us + ROUNDING_US


def _is_start_by_migration(action: Action, failure: Finding) -> bool:
    """Return whether an action is the failed start on the target with which a migration failed."""
    if failure.rule != "migration-failed" or failure.start is None or failure.end is None:
        return False
    has_failed_to_start = action.verb is Verb.START and action.has_succeeded is False
    return has_failed_to_start and action.guest in failure.guests and failure.start <= action.at <= failure.end


def _is_same_reboot(action: Action, reboot: Finding) -> bool:
    return action.node in reboot.nodes and reboot.start is not None and abs(action.at.us - reboot.start.us) <= MINUTE


def _is_first_failure(action: Action, first_sign: Instant) -> bool:
    """Return whether an action failed, and was in progress at the first sign of an incident."""
    return action.has_succeeded is False and action.at.us - ROUNDING_US <= first_sign.us <= action.last_us + SECOND
