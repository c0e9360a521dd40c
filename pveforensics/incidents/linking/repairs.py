"""Finds what happened to a failure while it was open: what people rebooted or broke, and what failed for its guests."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex, span_of_times
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.history.guests.records import GuestRecord, guest_records
from pveforensics.incidents.failures import (
    is_failed_start,
    is_failure,
    is_of_background_service,
    is_orderly_shutdown,
    is_power_off,
    runs_twice,
)
from pveforensics.incidents.linking.links import reach
from pveforensics.incidents.reported_outages import ReportedOutages
from pveforensics.model import Course, Ending, Finding, History, Link
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import RELAPSE_US, Aspect, Depth, Effect, Outage
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND

_BEFORE_SHUTDOWN_US = 3 * MINUTE
"""Trackers disregard the errors that precede a shutdown by up to this time."""
_OWN_ERRORS_US = 30 * SECOND
"""What fails this shortly before a shutdown or a command is logged may be a first effect of the same work."""
_LONGEST_POWER_OFF_US = HOUR
"""By the definition of an incident, a longer power-off is work of its own."""
_DISRUPTIVE_VERBS = (Verb.STOP, Verb.RESTART, Verb.RELOAD)
_CLUSTER_UNITS = ("corosync", "pve-cluster", "networking")


class OpenFailures:
    """The new failures that people would notice, by the time for which each was open."""

    def __init__(
        self, findings: Sequence[Finding], links: Sequence[Link], reported: ReportedOutages, history: History
    ) -> None:
        self._findings = {finding.id: finding for finding in findings if finding.start}
        self._reported = reported
        self._history = history
        self._causes_of = group_by_key((link.effect, link.cause) for link in links)
        self._effects_of = group_by_key((link.cause, link.effect) for link in links)
        noticeable = list(filter(self._is_noticeable, self._findings.values()))
        self._spans = {failure.id: self._open_span(failure) for failure in noticeable}
        by_site = group_by_key(
            (site, failure) for failure in noticeable for site in (*_nodes_of(failure), *failure.guests)
        )
        self._by_site = {site: SpanIndex(own, lambda failure: self._spans[failure.id]) for site, own in by_site.items()}

    def find_attempts(self) -> Iterator[tuple[str, str]]:
        """Yield the ID of a failure with that of each reboot during it, and of each failure that its repair caused."""
        if not self._by_site:
            return
        for finding in self._findings.values():
            if not (_is_requested_restart(finding) or runs_twice(finding) or self._follows_command(finding)):
                continue
            failures = (failure for node in _nodes_of(finding) for failure in self._open_at(node, finding))
            repaired = [failure for failure in failures if self._may_have_prompted(failure, finding)]
            if repaired:
                # One reboot does not join two unrelated failures. It is taken for an attempt at the newer one.
                yield max(repaired, key=start_us).id, finding.id

    def pair_operations(self) -> Iterator[tuple[str, str]]:
        """Yield the ID of a failure with that of each task or lock that failed for a guest which it was affecting."""
        for finding in self._findings.values():
            if finding.class_ not in ("task_failure", "stuck_lock") or not is_failure(finding):
                continue
            is_explained = bool(self._causes_of.get(finding.id))
            is_backup = finding.class_ == "task_failure" and finding.traits.interrupts == "backups"
            if finding.is_about("guest") and not is_explained and not is_backup:
                affecting = self._open_at(finding.subject_name, finding)
                yield from ((failure.id, finding.id) for failure in affecting[-1:])

    def effects_of(self, finding: str) -> set[str]:
        """Return the ID of a finding with the IDs of all that followed from it."""
        began_us = start_us(self._findings[finding]) - SECOND
        effects = (self._findings[key] for key in reach(finding, self._effects_of) if key in self._findings)
        return {effect.id for effect in effects if start_us(effect) >= began_us}

    def _open_at(self, site: str, finding: Finding) -> list[Finding]:
        if site not in self._by_site:
            return []
        at_us = start_us(finding)
        return [failure for failure in self._by_site[site].touching(at_us, at_us) if start_us(failure) < at_us]

    def _is_noticeable(self, failure: Finding) -> bool:
        """Return whether people would work on a failure. A job, a spare vote or an idle storage fails unnoticed."""
        depth = self._reported.depth_of(failure)
        if depth is None or depth is Depth.JOB:
            return False
        if depth is not Depth.SERVICE:
            return True
        if failure.class_ == "storage_failure":
            return bool(failure.guests or self._effects_of.get(failure.id)) or self._reported.has_hung_something(
                failure
            )
        return all(outage.capability.aspect is not Aspect.QDEVICE for outage in self._reported.of_finding(failure))

    def _open_span(self, failure: Finding) -> Span:
        outages = [] if runs_twice(failure) else self._reported.main_outages_of([failure])
        if outages:
            return start_us(failure), max(map(_open_until_us, outages))
        if failure.end is None and failure.course is not Course.EVENT:
            return start_us(failure), failure.recovered_by.us if failure.recovered_by else FOREVER_US
        return start_us(failure), end_us(failure) + (0 if failure.ending is Ending.RECOVERY else _BEFORE_SHUTDOWN_US)

    def _may_have_prompted(self, failure: Finding, attempt: Finding) -> bool:
        """Return whether work was about a failure. It was not if the failure was days old and then stayed for days."""
        if is_power_off(attempt) and is_of_background_service(failure):
            return False  # Nobody powers off a node to restart such a daemon.
        effects = {(outage.capability.aspect, outage.effect) for outage in self._reported.main_outages_of([failure])}
        has_guest_ended = failure.is_about("guest") and effects == {(Aspect.RUNNING, Effect.DOWN)}
        if has_guest_ended and attempt.class_ == "network_failure":
            return False  # The network can be why a start fails, but not why the process of a guest ended.
        first_us, last_us = self._spans[failure.id]
        at_us = start_us(attempt)
        is_tolerated = at_us - first_us > DAY and last_us - at_us > DAY
        if at_us - first_us < _OWN_ERRORS_US or is_tolerated:
            return False
        return not self._is_maintenance(failure) and not self._is_of_unused_guests(failure)

    def _is_of_unused_guests(self, failure: Finding) -> bool:
        """Return whether a start failed for guests that had not been running, so that nothing was lost."""
        if not is_failed_start(failure) or failure.class_ != "task_failure" or failure.start is None:
            return False
        records = filter(None, map(self._guests.get, failure.guests))
        return not any(record.was_in_use_at(failure.start) for record in records)

    @cached_property
    def _guests(self) -> Mapping[str, GuestRecord]:
        return guest_records(self._history)

    def _is_maintenance(self, failure: Finding) -> bool:
        """Return whether a failure began during a planned shutdown that caused it."""
        causes = (self._findings[key] for key in reach(failure.id, self._causes_of) if key in self._findings)
        work = (cause for cause in causes if cause.class_ == "planned_shutdown")
        return any(shutdown.end is None or start_us(failure) < shutdown.end.us for shutdown in work)

    def _follows_command(self, failure: Finding) -> bool:
        """Return whether a failure without another cause began when somebody stopped or restarted what it needs."""
        if not is_failure(failure) or self._causes_of.get(failure.id):
            return False
        if failure.rule == "daemon-hung":
            return False  # The command only revealed the hang.
        at_us = start_us(failure)
        of_nodes = (self._commands[node] for node in failure.nodes if node in self._commands)
        commands = (command for own in of_nodes for command in own.touching(at_us - RELAPSE_US, at_us + SECOND))
        units = {command.resource.name for command in commands if command.resource}
        is_of_cluster = failure.class_ in ("fencing", "network_failure")
        has_broken_it = failure.subject_name in units or (is_of_cluster and not units.isdisjoint(_CLUSTER_UNITS))
        return has_broken_it and not self._continues_outage(failure)

    def _continues_outage(self, failure: Finding) -> bool:
        outages = self._reported.of_finding(failure)
        return any(
            outage.start_us < start_us(failure) - _OWN_ERRORS_US for outage in outages if _is_own(outage, failure)
        )

    @cached_property
    def _commands(self) -> Mapping[str, SpanIndex[Action]]:
        by_node = group_by_key((action.node, action) for action in self._history.actions if _interrupts_service(action))
        return {node: SpanIndex(own, lambda action: span_of_times(action.at)) for node, own in by_node.items()}


def _nodes_of(finding: Finding) -> list[str]:
    """Return the nodes of a finding. A guest that ran twice also has the node of its first instance."""
    of_first_instances = (match.first.fields.get("other", "") for match in finding.facts if runs_twice(finding))
    return [*finding.nodes, *filter(None, of_first_instances)]


def _is_own(outage: Outage, failure: Finding) -> bool:
    return outage.resource.name == failure.subject_name


def _interrupts_service(action: Action) -> bool:
    is_of_service = action.resource is not None and action.resource.kind is ResourceKind.SERVICE
    return is_of_service and action.verb in _DISRUPTIVE_VERBS and not action.is_automatic


def _is_requested_restart(finding: Finding) -> bool:
    """Return whether somebody took a node or its corosync down and up again. A UPS has a reason of its own."""
    has_trigger = any(match.first.fields.get("trigger") for match in finding.facts)
    is_brief = finding.end is not None and finding.end.us - start_us(finding) < _LONGEST_POWER_OFF_US
    return is_orderly_shutdown(finding) and is_brief and not has_trigger


def _open_until_us(outage: Outage) -> int:
    """Return until when an outage can have been open. A guest that could not start stays down without another sign."""
    if outage.capability.aspect is Aspect.RUNNING:
        return outage.end_us
    return min(outage.end_us, outage.until_us + _BEFORE_SHUTDOWN_US)
