"""Finds what preceded a failure whose cause is unknown. A lead needs no rule, and is never called a cause."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, zip_longest
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.findings.errors.error_messages import ErrorMessage, ErrorMessages
from pveforensics.findings.errors.relevance import STARTUP_US
from pveforensics.incidents.bearing import BearingTest
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.aggravations import AddedHarm
from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.causes.change_search import ChangeSearch, find_network_work
from pveforensics.incidents.causes.prerequisites import full_storage_of
from pveforensics.incidents.failed_objects import find_objects, first_of_last_burst, is_stated_by
from pveforensics.incidents.failures import failure_time, is_failed_start, is_failure, nodes_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import NEAR_US
from pveforensics.model import LIKELY, CauseBasis, Finding
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.changes import ChangeRole
from pveforensics.model.dependencies import ResourceKind
from pveforensics.rulepack.alarms import TROUBLE
from pveforensics.setup.service_table import unit_of_process
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND, Instant, Meaning

Occurrence = Action | ErrorMessage

_MOST_LEADS = 3
_PARALLEL_START_US = 2 * SECOND
_SHORTLY_US = 5 * MINUTE
_LONGEST_DELAY_US = 7 * DAY
"""An edit takes effect with the next start or boot, which can be this much later."""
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

    def is_untested(self, action: Action) -> bool:
        """Return whether nothing is known to have worked since an action."""
        resource = action.resource
        is_edit = (
            action.change is not None or action.trace is ActionTrace.FILE_TIME or action.verb in (Verb.CHANGE, Verb.SET)
        )
        if is_edit and action.at.us > self.untested_since_us.get(action.guest or action.node, self.at.us):
            return True
        # A service or a node that has been stopped or restarted shows at once whether that did any harm.
        is_momentary = resource is not None and resource.kind in (ResourceKind.SERVICE, ResourceKind.NODE)
        return action.last_us >= max(self.since_us, self.at.us - _SHORTLY_US if is_momentary else 0)


def has_open_cause(incident: AssessedIncident) -> bool:
    """Return whether it is unknown why the first fault of an incident happened."""
    root = incident.cause.finding
    if not incident.has_failed or any(candidate.role is ChangeRole.CAUSE for candidate in incident.changes):
        return False
    if full_storage_of(root) or any(known.harm is AddedHarm.SECOND_COPY for known in incident.aggravations):
        return False
    if incident.cause.basis is CauseBasis.UNKNOWN:
        return True
    if incident.cause.basis is CauseBasis.STATED or root.headline.because or not is_failure(root):
        return False
    return bool(root.causes) and all(cause.confidence < LIKELY for cause in claimed_causes(root))


def find_later_network_work(index: CaseIndex, lead: AssessedIncident) -> list[Action]:
    """Return a recent stop or restart of the firewall or the network after an incident, with the edits around it.

    A node that was unreachable logs no error, so this work may be the only trace of a newer outage.
    """
    if lead.ongoing or lead.end is None or index.end is None:
        return []
    stated = {judged.action for judged in lead.response.actions} if lead.response else set()
    recent = find_network_work(index, max(lead.end.us, index.end.us - HOUR) + 1, index.end.us)
    work = [action for action in recent if action not in stated]
    restarts = [position for position, action in enumerate(work) if action.verb in (Verb.STOP, Verb.RESTART)]
    return work[max(0, restarts[-1] - 1) :][:_MOST_LEADS] if restarts else []


def _unproven_trigger(incident: AssessedIncident) -> list[Occurrence]:
    """Return an edit that only its reversal points to. No error confirms it, so the basis of the cause stays unknown."""
    trigger = incident.trigger
    if trigger is None or trigger.is_certain or incident.correction is None:
        return []
    return [trigger.action] if incident.cause.basis is CauseBasis.UNKNOWN else []


class LeadFinder:
    """Searches the actions and error messages of one case."""

    def __init__(self, index: CaseIndex, messages: ErrorMessages) -> None:
        history = index.case.history
        self._index = index
        self._messages = messages
        shutdowns = (finding for finding in index.case.findings if finding.class_ == "planned_shutdown")
        self._shutdowns = SpanIndex(shutdowns, lambda stop: span_of_times(stop.start, stop.end))
        self._boots_us = group_by_key(sorted((boot.node, boot.start.us) for boot in history.boots if boot.start))
        self._first_lines_us = {node.name: min(node.coverage)[0].us for node in index.case.nodes if node.coverage}

    def leads_of(self, incident: AssessedIncident) -> list[Occurrence]:
        """Return the best leads. Actions and messages take turns, so that many of one kind cannot hide the other."""
        if incident.is_only_reported:
            return [*self._messages_only_during(incident)]
        onset = self._find_onset(incident) if has_open_cause(incident) else None
        if onset is None:
            return _unproven_trigger(incident)
        actions = self._actions_before(onset, incident)
        in_turns = chain.from_iterable(zip_longest(actions, self._messages_before(onset, incident)))
        leads: list[Occurrence] = [lead for lead in in_turns if lead is not None]
        return leads[:_MOST_LEADS]

    def new_at_last_boot(self) -> list[ErrorMessage]:
        """Return the unknown errors of services in a boot just before the logs end that the previous boot lacks."""
        end_us = self._index.end.us if self._index.end else 0
        recent = self._messages.first_logged(end_us - NEAR_US, end_us)
        of_services = (message for message in recent if unit_of_process(message.program) and not message.signature)
        of_system = (message for message in of_services if not message.program.startswith(_OBSERVERS))
        new = (message for message in of_system if self._count_startups(message) > 1)
        return _first_of_each_program(new)[:_MOST_LEADS]

    def _messages_only_during(self, incident: AssessedIncident) -> list[ErrorMessage]:
        """Return the errors that the node of a ticket's subject logged in its time, and neither before nor long after."""
        match = incident.tickets[0]
        nodes = set(nodes_of(incident.view.findings)) or self._index.nodes.keys()
        first_us, last_us = match.rows[0].start_us - _SHORTLY_US, match.rows[-1].end_us
        new = self._messages.first_logged(first_us, min(last_us, first_us + DAY))
        own = (message for message in new if message.node in nodes and message.last.us - _SHORTLY_US <= last_us)
        # In the first minutes of a log or a boot, every line is new.
        settled = (message for message in own if message.at.us - self._first_lines_us.get(message.node, 0) > STARTUP_US)
        return _first_of_each_program(settled)[:_MOST_LEADS]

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
        since_us = max(
            at.us - (_SHORTLY_US if is_polled else HOUR if starts_us or worked_us else NEAR_US),
            min(starts_us.values() or worked_us, default=0),
        )
        return _Onset(fault, at, nodes, since_us, starts_us | dict(self._previous_boots(fault, at, since_us)))

    def _actions_before(self, onset: _Onset, incident: AssessedIncident) -> list[Action]:
        """Return the last action on each resource that bears on the fault, the closest and the newest first."""
        alike = [problem for problem in incident.view.problems if problem.class_ == onset.fault.class_]
        test = BearingTest([onset.fault, *alike[:_MOST_LEADS]], self._index.case.history)
        since_us = max(min([onset.since_us, *onset.untested_since_us.values()]), onset.at.us - _LONGEST_DELAY_US)
        bearings = ChangeSearch(self._index, test, test.failed[:_MOST_LEADS], since_us, onset.at.us).find_all()
        # What was done about an earlier sign of the same incident is reported with the response.
        responses = {judged.action for judged in incident.response.actions} if incident.response else set()
        untested = (action for action in bearings if action not in responses and onset.is_untested(action))
        found = [action for action in untested if not _is_told_elsewhere(action, onset)]
        found.sort(key=lambda action: (bearings[action], action.at.us), reverse=True)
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
        for node in () if is_unrelated_task or fault.class_ == "unclean_boot" else fault.nodes:
            boots = self._boots_us[node]
            begun = bisect_left(boots, at.us + SECOND)
            is_at_boot = begun and boots[begun - 1] >= max(at.us - STARTUP_US, worked_us)
            if is_at_boot and not self._index.changes.has_joined(fault, boots[begun - 1], at.us):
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
        own += (message for message in self._storage_errors_around(onset, incident) if message not in (*own, *others))
        closest_first = _first_of_each_program(others)
        closest_first.sort(key=lambda message: message.at.us, reverse=True)
        return [*_first_of_each_program(own), *closest_first]

    def _storage_errors_around(self, onset: _Onset, incident: AssessedIncident) -> Iterator[ErrorMessage]:
        """Yield the new, unknown errors of storage that preceded a hang and ended with it. Caches can delay the hang."""
        end = self._index.end if incident.ongoing else onset.fault.end
        if end is None or (onset.fault.impact.effect != "hung" and onset.fault.class_ != "storage_failure"):
            return
        for message in self._messages.first_logged(onset.at.us - HOUR, onset.at.us):
            if message.node not in onset.nodes or message.signature or is_stated_by(message, (onset.fault,)):
                continue
            is_new = message.at.us - self._first_lines_us.get(message.node, 0) > STARTUP_US
            has_same_end = message.last > onset.at and abs(message.last.us - end.us) <= _SHORTLY_US
            if is_new and has_same_end and self._messages.is_of_storage(message):
                yield message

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


def _is_told_elsewhere(action: Action, onset: _Onset) -> bool:
    """Return whether an action is a shutdown that the incident reports, or left everything as it should be."""
    is_of_node = action.resource is not None and action.resource.kind is ResourceKind.NODE and not action.part
    return action.is_harmless or (is_of_node and action.node not in onset.untested_since_us)


def _first_of_each_program(messages: Iterable[ErrorMessage]) -> list[ErrorMessage]:
    by_program = group_by_key((message.program, message) for message in messages)
    return [first_of_last_burst(own) for own in by_program.values()]
