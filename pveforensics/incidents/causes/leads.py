"""Finds what preceded a failure whose cause is unknown. A lead needs no rule, and is never called a cause."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, zip_longest
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.findings.errors.error_messages import ErrorMessage, ErrorMessages
from pveforensics.findings.errors.relevance import STARTUP_US
from pveforensics.history.actions.resources import METADATA
from pveforensics.incidents.action_reach import SSH_SETTINGS, ActionReach
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.causes.change_reach import PARTS
from pveforensics.incidents.failed_objects import find_objects, first_of_last_burst, is_stated_by
from pveforensics.incidents.failures import failure_time, is_failed_start, is_failure, nodes_of, quoted_reason
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import NEAR_US
from pveforensics.incidents.unlogged_changes import full_storage_of
from pveforensics.model import LIKELY, CauseBasis, Finding
from pveforensics.model.actions import NETWORKING, Action, ActionTrace, Login, Verb
from pveforensics.model.changes import REWRITTEN_FILES, ChangeRole
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.rulepack.alarms import TROUBLE
from pveforensics.setup.service_table import unit_of_process
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND, Instant, Meaning

Occurrence = Action | Login | ErrorMessage

_MOST_LEADS = 3
_PARALLEL_START_US = 2 * SECOND
_SHORTLY_US = 5 * MINUTE
_LONGEST_DELAY_US = 7 * DAY
"""An edit takes effect with the next start or boot, which can be this much later."""
_POWER_VERBS = (Verb.START, Verb.STOP, Verb.SHUT_DOWN, Verb.REBOOT, Verb.RESET)
_HEAVY_VERBS = (Verb.BACK_UP, Verb.MIGRATE, Verb.MOVE, Verb.RESTORE)
_MANAGEMENT_UNITS = ("pvedaemon", "pveproxy", "pvescheduler", "pvestatd", "spiceproxy", "ssh")
_SETTINGS_OF_TASKS = ("/etc/pve/storage.cfg", "/etc/pve/datacenter.cfg", "/etc/pve/mapping/", "/etc/pve/sdn/")
"""Any task can fail on these files without naming them."""
_KNOWN_SETTINGS = (
    *SSH_SETTINGS,
    *(setting for name, part in PARTS.items() if name != "devices" for setting in part.settings),
)
"""What these set up is known. Those of drivers are left out, because they can affect anything."""
_CLASSES_WITH_MANY_NEEDS = ("service_failure", "task_failure")
_OBSERVERS = ("corosync", "pct", "pmxcfs", "pve", "qm", "systemd", "vzdump", "watchdog-mux")
"""The known errors of these programs describe a failure, not its origin."""


class _Onset(NamedTuple):
    """Where and when the first fault of an incident showed, and since when something can have led to it."""

    fault: Finding
    at: Instant
    nodes: frozenset[str]
    since_us: int
    untested_since_us: Mapping[str, int]
    """By guest or node, the time after which an edit first took effect with the start that failed."""

    def is_target_of(self, action: Action) -> bool:
        """Return whether an action was on the object that failed."""
        names = (failed.name for failed in find_objects(self.fault))
        return action.resource is not None and action.resource.name in names


def has_open_cause(incident: AssessedIncident) -> bool:
    """Return whether it is unknown why the first fault of an incident happened."""
    root = incident.cause.finding
    if not incident.has_failed or any(candidate.role is ChangeRole.CAUSE for candidate in incident.changes):
        return False
    if full_storage_of(root):
        return False
    if incident.cause.basis is CauseBasis.UNKNOWN:
        return True
    if incident.cause.basis is CauseBasis.STATED or root.headline.because or not is_failure(root):
        return False
    return bool(root.causes) and all(cause.confidence < LIKELY for cause in claimed_causes(root))


def is_deliberate(action: Action) -> bool:
    """Return whether somebody chose to do something that can break or repair anything."""
    if action.change is not None and action.change.subject in REWRITTEN_FILES:
        return False
    return not (action.is_routine or action.is_harmless or action.is_automatic or action.verb is Verb.BOOT)


class LeadFinder:
    """Searches the actions, logins and error messages of one case."""

    def __init__(self, index: CaseIndex, messages: ErrorMessages) -> None:
        history = index.case.history
        self._index = index
        self._messages = messages
        self._actions = SpanIndex(filter(is_deliberate, history.actions), lambda action: (action.at.us, action.last_us))
        self._logins = SpanIndex(history.logins, lambda login: (login.start.us, login.end.us))
        shutdowns = (finding for finding in index.case.findings if finding.class_ == "planned_shutdown")
        self._shutdowns = SpanIndex(shutdowns, lambda stop: span_of_times(stop.start, stop.end))
        self._boots_us = group_by_key(sorted((boot.node, boot.start.us) for boot in history.boots if boot.start))
        self._first_lines_us = {node.name: min(node.coverage)[0].us for node in index.case.nodes if node.coverage}

    def leads_of(self, incident: AssessedIncident) -> list[Occurrence]:
        """Return the best leads. Actions and messages take turns, so that many of one kind cannot hide the other."""
        onset = self._find_onset(incident) if has_open_cause(incident) else None
        if onset is None:
            return []
        actions = self._actions_before(onset, incident)
        in_turns = chain.from_iterable(zip_longest(actions, self._messages_before(onset, incident)))
        leads: list[Occurrence] = [lead for lead in in_turns if lead is not None]
        return [*leads, *self._login_before(onset, actions)][:_MOST_LEADS]

    def new_at_last_boot(self) -> list[ErrorMessage]:
        """Return the unknown errors of services in a boot just before the logs end that the previous boot lacks."""
        end_us = self._index.end.us if self._index.end else 0
        recent = self._messages.first_logged(end_us - NEAR_US, end_us)
        of_services = (message for message in recent if unit_of_process(message.program) and not message.signature)
        of_system = (message for message in of_services if not message.program.startswith(_OBSERVERS))
        new = (message for message in of_system if self._count_startups(message) > 1)
        return _first_of_each_program(new)[:_MOST_LEADS]

    def _find_onset(self, incident: AssessedIncident) -> _Onset | None:
        fault = incident.cause.finding
        at = failure_time(fault) or (self._index.end if incident.ongoing else None)
        if at is None:
            return None
        # Either end of a lost connection can be at fault.
        alike = [problem for problem in incident.view.problems if problem.class_ == fault.class_]
        nodes = frozenset((*fault.nodes, *nodes_of(alike)))
        starts_us = dict(self._previous_starts(fault, at))
        outages = self._index.outages.of_findings([fault])
        # A success can still follow the action that ends it, for as long as that takes effect.
        worked_us = [outage.last_worked.at.us - MINUTE for outage in outages if outage.last_worked]
        # pvestatd asks each storage every ten seconds, so one that it did not report was still working.
        is_polled = fault.class_ == "storage_failure" and at.meaning is Meaning.DETECTED
        since_us = max(at.us - (_SHORTLY_US if is_polled else HOUR), min(starts_us.values() or worked_us, default=0))
        return _Onset(fault, at, nodes, since_us, starts_us | dict(self._previous_boots(fault, at, since_us)))

    def _actions_before(self, onset: _Onset, incident: AssessedIncident) -> list[Action]:
        """Return the last action on each resource: those on the failed one first, and then the newest."""
        since_us = min([onset.since_us, *onset.untested_since_us.values()])
        recent = self._actions.touching(max(since_us, onset.at.us - _LONGEST_DELAY_US), onset.at.us)
        # What was done about an earlier sign of the same incident is reported with the response.
        responses = {judged.action for judged in incident.response.actions} if incident.response else set()
        reach = ActionReach([onset.fault], self._index.case.history)
        close = (action for action in recent if action not in responses and _can_bear_on(action, onset))
        found = [action for action in close if _is_plausible(action, onset, reach)]
        found.sort(key=lambda action: (onset.is_target_of(action), action.at.us), reverse=True)
        by_target = group_by_key((action.resource or action.command, action) for action in found)
        return [alike[0] for alike in by_target.values()]

    def _previous_starts(self, fault: Finding, at: Instant) -> Iterator[tuple[str, int]]:
        """Yield each guest that did not start, with the last start at which its settings worked."""
        for guest in fault.guests if is_failed_start(fault) else ():
            starts = self._index.case.history.guest_starts_us.get(guest, ())
            earlier = bisect_left(starts, (fault.start or at).us - SECOND)
            yield guest, starts[earlier - 1] if earlier else 0

    def _previous_boots(self, fault: Finding, at: Instant, worked_us: int) -> Iterator[tuple[str, int]]:
        """Yield each node on which the fault came with a boot, with the boot before that."""
        is_unrelated_task = fault.class_ == "task_failure" and not is_failed_start(fault)
        for node in () if is_unrelated_task else fault.nodes:
            boots = self._boots_us[node]
            begun = bisect_left(boots, at.us + SECOND)
            if begun and boots[begun - 1] >= max(at.us - STARTUP_US, worked_us):
                yield node, boots[begun - 2] if begun > 1 else self._first_lines_us.get(node, at.us)

    def _messages_before(self, onset: _Onset, incident: AssessedIncident) -> list[ErrorMessage]:
        """Return the first new error of each program: those about the failed resource first, and then the closest."""
        objects = find_objects(onset.fault)
        # Output shows a fault that may have begun long before.
        is_onset_known = onset.fault.start is not None and onset.at.meaning is not Meaning.OUTPUT
        since_us = onset.at.us - (NEAR_US if is_onset_known else HOUR)
        # Services start in parallel, so their order within seconds of a boot means nothing.
        is_at_boot = not onset.nodes.isdisjoint(onset.untested_since_us)
        until_us = onset.at.us + (_PARALLEL_START_US if is_at_boot else min(onset.at.error_us, SECOND))
        own, others = [], []
        for message in self._messages.first_logged(since_us, until_us):
            if message.node not in onset.nodes or is_stated_by(message, (onset.fault, incident.view.head)):
                continue
            if any(failed.is_described_by(message) for failed in objects):
                own.append(message)
            elif self._is_news(message, onset):
                others.append(message)
        closest_first = _first_of_each_program(others)
        closest_first.sort(key=lambda message: message.at.us, reverse=True)
        return [*_first_of_each_program(own), *closest_first]

    def _is_news(self, message: ErrorMessage, onset: _Onset) -> bool:
        """Return False for a symptom, and for a mild line that looks new only because the log has nothing to compare."""
        if self._is_of_earlier_shutdown(message, onset):
            return False
        lead_time_us = onset.at.us - message.at.us
        is_of_observer = message.program.startswith(_OBSERVERS)
        if is_of_observer and (message.signature or lead_time_us < 0):
            return False
        is_grave = message.weight > TROUBLE + 1
        if not is_grave and lead_time_us > (MINUTE if is_of_observer else _SHORTLY_US):
            return False
        if self._count_startups(message) == 1:
            return lead_time_us <= MINUTE and is_grave
        return lead_time_us <= MINUTE or message.at.us - self._first_lines_us.get(message.node, 0) > STARTUP_US

    def _is_of_earlier_shutdown(self, message: ErrorMessage, onset: _Onset) -> bool:
        """Return whether a mild line belongs to a clean shutdown that was over before the failure."""
        shutdowns = (stop for stop in self._shutdowns.around(message.at) if message.node in stop.nodes)
        return message.weight <= TROUBLE + 1 and any(stop.end and stop.end <= onset.at for stop in shutdowns)

    def _count_startups(self, message: ErrorMessage) -> int:
        """Return the number of logged startups up to the one that has a message, or 0 if it is of no startup."""
        boots = self._boots_us[message.node]
        begun = bisect_left(boots, message.at.us + SECOND)
        if not begun or message.at.us - boots[begun - 1] > STARTUP_US:
            return 0
        return begun - bisect_left(boots, self._first_lines_us.get(message.node, 0) - STARTUP_US)

    def _login_before(self, onset: _Onset, actions: Sequence[Action]) -> list[Login]:
        """Return the last login that no action accounts for. What is typed in a root shell leaves no line."""
        if onset.fault.class_ == "task_failure" and quoted_reason(onset.fault):
            return []  # The error says more, and whoever started the task had to log in.
        actors = {action.actor for action in actions if onset.at.us - action.at.us <= NEAR_US}
        logins = self._logins.touching(max(onset.since_us, onset.at.us - NEAR_US), onset.at.us)
        silent = (login for login in logins if login.node in onset.nodes and login.user not in actors)
        return sorted(silent, key=lambda login: login.start.us)[-1:]


def _can_bear_on(action: Action, onset: _Onset) -> bool:
    """Return whether an action was on the failed object, or on its node and close enough for what it does."""
    is_edit = action.change is not None or action.trace is ActionTrace.FILE_TIME
    is_untested = is_edit and action.at.us > onset.untested_since_us.get(action.guest or action.node, onset.at.us)
    if action.last_us < onset.since_us and not is_untested:
        return False
    if action.guest:
        return _can_guest_task_bear_on(action, onset)
    if action.node and action.node not in onset.nodes:
        return False
    if onset.is_target_of(action):
        return action.has_succeeded is not False  # Otherwise, it is the failure itself.
    return is_untested or onset.at.us - action.last_us <= _reach_us(action)


def _is_plausible(action: Action, onset: _Onset, reach: ActionReach) -> bool:
    """Return False for an action on something whose purpose is known, and has nothing to do with the failure."""
    resource = action.resource
    if resource is None or action.guest or onset.is_target_of(action):
        return True
    if resource.kind is ResourceKind.NODE:
        # A failure during a shutdown is reported with that shutdown.
        return action.last_us < onset.at.us or resource.name in onset.untested_since_us
    if reach.touches(action) or reach.is_set_up_by(action):
        return True
    return action.part != METADATA and _can_reach_unnoticed(resource, onset.fault, onset.at.us - action.last_us)


def _can_reach_unnoticed(resource: Resource, fault: Finding, age_us: int) -> bool:
    """Return whether a failure can rest on a changed resource, although nothing shows that it does."""
    has_many_needs = fault.class_ in _CLASSES_WITH_MANY_NEEDS
    if resource.kind is ResourceKind.SERVICE:
        return has_many_needs or resource.name not in _MANAGEMENT_UNITS
    if not resource.node:
        is_task_setting = resource.kind is ResourceKind.STORAGE or resource.name.startswith(_SETTINGS_OF_TASKS)
        return is_task_setting and fault.class_ == "task_failure"
    is_old_program = age_us > HOUR and resource.kind is ResourceKind.FILE and not resource.name.startswith("/etc/")
    return has_many_needs or not (is_old_program or str(resource).startswith(_KNOWN_SETTINGS))


def _reach_us(action: Action) -> int:
    """Return how long before a failure of something else an action is still worth naming."""
    if action.resource is None or action.resource.name == NETWORKING or action.resource.kind is ResourceKind.PACKAGE:
        return HOUR
    if action.resource.kind in (ResourceKind.SERVICE, ResourceKind.NODE):
        return 0 if action.verb is Verb.START else 2 * MINUTE
    return NEAR_US if action.node else _SHORTLY_US  # Proxmox VE itself rewrites the files of the cluster.


def _can_guest_task_bear_on(action: Action, onset: _Onset) -> bool:
    fault = onset.fault
    if action.has_succeeded is False:
        return False
    if action.guest in fault.guests and not fault.is_node_end:
        return _can_bear_on_own_guest(action, onset)
    if action.node not in onset.nodes or fault.class_ == "task_failure":
        return False
    # Another guest matters only through its load, or through a device that it takes from the node at its start.
    is_just_before = onset.at.us - action.last_us <= MINUTE
    if action.verb is Verb.START:
        return is_just_before and fault.is_node_end
    is_in_progress = action.last_us >= onset.at.us or action.has_succeeded is None
    return is_in_progress and action.verb in _HEAVY_VERBS


def _can_bear_on_own_guest(action: Action, onset: _Onset) -> bool:
    if onset.fault.traits.interrupts == "backups" and (action.is_ha_request or action.verb is Verb.CREATE):
        return False
    is_completed = action.has_succeeded and action.last_us <= onset.at.us
    return action.verb is not Verb.START and not (is_completed and action.verb in _POWER_VERBS)


def _first_of_each_program(messages: Iterable[ErrorMessage]) -> list[ErrorMessage]:
    by_program = group_by_key((message.program, message) for message in messages)
    return [first_of_last_burst(own) for own in by_program.values()]
