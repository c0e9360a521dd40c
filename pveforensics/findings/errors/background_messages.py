"""Decides which unknown messages are background: their subject is shown to work, and they have no shown effect."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.findings.errors.relevance import STARTUP_US, times_found_working
from pveforensics.model import Course, Event, Facts, Finding
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import PROOFS, Aspect, Observation, Outage, SeenIn
from pveforensics.rulepack.error_structure import ErrorStructure, ErrorSubject, service_of
from pveforensics.timebase import FOREVER_US, MINUTE, Instant, longest_pause_us

_LEAD_UP_US, _AFTERMATH_US = 5 * MINUTE, 2 * MINUTE
"""The messages of a failure can begin this long before it shows, and continue this long after its end."""
_BEFORE_CRASH_US = 15 * MINUTE
_SURGE = 10
"""An old message is new again once it is logged this many times as often as in all the time before."""
_SHORTEST_SERIES = 5
"""Fewer lines show no interval at which the next one would be due."""
_MOST_PASTED_LINES = 200
"""Without command output, a log of up to this many lines counts as an excerpt."""

_NO_FAILURES = frozenset({"misconfiguration", "evidence_gap", "planned_shutdown", "guest_stopped"})
_WORK_OF_NODE = frozenset(
    {Aspect.RUNNING, Aspect.MIGRATION, Aspect.BACKUP, Aspect.JOB, Aspect.WORK, Aspect.WEB, Aspect.PMXCFS, Aspect.QUORUM}
)
"""A success of these shows that a node does its work, which a boot or the start of a unit does not."""
_KINDS_WITH_OWN_STATE = {
    "storage": ResourceKind.STORAGE,
    "pool": ResourceKind.POOL,
    "job": ResourceKind.JOB,
    "vm": ResourceKind.GUEST,
    "ct": ResourceKind.GUEST,
}
"""A node can work while a subject of these kinds does not."""


class UnknownLine(NamedTuple):
    """The repeats of a line that no signature knows. `pattern` is its message without numbers, paths and names."""

    event: Event
    message: str
    pattern: str


class BackgroundLines(NamedTuple):
    """The path and number of the lines that are background. The `chronic` ones are as old as their logs."""

    places: frozenset[tuple[str, int]] = frozenset()
    chronic: frozenset[tuple[str, int]] = frozenset()

    def has(self, event: Event) -> bool:
        """Return whether the line of an event is background."""
        return _line_of(event) in self.places


class _RepeatedMessage(NamedTuple):
    """One kind of line on one node. If it `is_new`, its `onset` follows a time in which it was rare or absent."""

    node: str
    program: str
    subject: ErrorSubject
    onset: Instant
    last: Instant
    is_new: bool


class _FailedPeriod(NamedTuple):
    """A time in which something did not work."""

    start_us: int
    end_us: int

    def includes_end_of(self, message: _RepeatedMessage) -> bool:
        """Return whether a message stopped with the failure, or both still last."""
        return message.last.us <= self.end_us + _AFTERMATH_US

    def includes(self, message: _RepeatedMessage) -> bool:
        """Return whether a message was logged only during the failure, which can take a minute to show."""
        return self.start_us - MINUTE <= message.onset.us and self.includes_end_of(message)


def find_background(
    lines: Iterable[UnknownLine], findings: Sequence[Finding], facts: Facts, structure: ErrorStructure
) -> BackgroundLines:
    """Return the lines that are background in a bundle that is no short excerpt."""
    work = _ShownWork(facts)
    failures = _ShownFailures(findings, facts)
    judged = (line for line in lines if line.event.at and work.has_complete_log(line.event.node))
    kinds = group_by_key((_kind_of(line, structure), line) for line in judged)
    places: set[tuple[str, int]] = set()
    chronic: set[tuple[str, int]] = set()
    for (node, program, _, subject), alike in kinds.items():
        events = [line.event for line in alike]
        onset, last, is_new = _date_message(events, work.log_starts_us[node])
        endangers_data = structure.endangers_data(program, alike[0].message)
        if structure.concerns_storage_path(program, alike[0].message):
            endangers_data |= _continues(events, onset, last, work.log_ends_us[node])
        message = _RepeatedMessage(node, program, subject, onset, last, is_new)
        if (is_new and endangers_data) or not work.shows_subject_of(message) or failures.show_effect_of(message):
            continue
        places.update(map(_line_of, events))
        if not is_new and last.us - onset.us > STARTUP_US:
            chronic.update(map(_line_of, events))
    return BackgroundLines(frozenset(places), frozenset(chronic))


def _kind_of(line: UnknownLine, structure: ErrorStructure) -> tuple[str, str, str, ErrorSubject]:
    event = line.event
    return event.node, event.program, line.pattern, structure.locate(event.program, line.message).subject


def _line_of(event: Event) -> tuple[str, int]:
    return event.evidence[0].path, event.evidence[0].line


def _date_message(events: Sequence[Event], log_start_us: int) -> tuple[Instant, Instant, bool]:
    """Return the onset and the last line of a message, and whether the log shows a time without it."""
    stretches = sorted((event.at, event.last or event.at, event.count) for event in events if event.at)
    first = stretches[0][0]
    last = max(end for _, end, _ in stretches)
    earlier_lines = 0
    for start, _, count in stretches:
        if earlier_lines and count >= _SURGE * earlier_lines and start.us - first.us > STARTUP_US:
            return start, last, True
        earlier_lines += count
    usual_silence_us = max(STARTUP_US, longest_pause_us(first, last, earlier_lines))
    return first, last, first.us - log_start_us > usual_silence_us


def _continues(events: Sequence[Event], onset: Instant, last: Instant, log_end_us: int) -> bool:
    """Return whether a message is more than one burst, and its next line is not overdue when the log ends."""
    count = sum(event.count for event in events)
    is_series = count >= _SHORTEST_SERIES and last.us - onset.us > MINUTE
    return is_series and log_end_us - last.us <= longest_pause_us(onset, last, count)


def _resources_of(subject: ErrorSubject, node: str) -> tuple[Resource, ...]:
    """Return the forms in which observations can name a subject: on its node, and in the whole cluster."""
    kind = ResourceKind.SERVICE if subject.kind == "service" else _KINDS_WITH_OWN_STATE.get(subject.kind)
    if kind is None:
        return ()
    name = f"{subject.kind}:{subject.name}" if kind is ResourceKind.GUEST else subject.name
    return Resource(kind, name, node), Resource(kind, name)


class _ShownWork:
    """When nodes, guests, storages and jobs were last shown to work."""

    def __init__(self, facts: Facts) -> None:
        self._history = facts.history
        logs = [span for span in facts.coverage if span.whole]
        self.log_starts_us = dict(sorted(((span.node, span.start.us) for span in logs), reverse=True))
        self.log_ends_us = dict(sorted((span.node, span.end.us) for span in logs))
        self._lines = group_by_key((span.node, span.lines or 0) for span in logs)

    @cached_property
    def _successes(self) -> list[Observation]:
        """The proofs of work in order of time."""
        return [seen for seen in self._history.outages.observations if not seen.effect and seen.source in PROOFS]

    @cached_property
    def _of_nodes(self) -> list[Observation]:
        return [seen for seen in self._successes if seen.capability.aspect in _WORK_OF_NODE and seen.evidence]

    @cached_property
    def _collected_us(self) -> dict[str, int]:
        output = {seen.evidence[0].node: seen.at.us for seen in self._of_nodes if seen.source is SeenIn.OUTPUT}
        return output | times_found_working(self._history.intervals)

    @cached_property
    def _logged_us(self) -> dict[str, int]:
        return {seen.evidence[0].node: seen.at.us for seen in self._of_nodes}

    @cached_property
    def _worked_us(self) -> dict[Resource, int]:
        # The start of a unit is logged even if its daemon exits at once.
        proofs = (seen for seen in self._successes if seen.capability.aspect is not Aspect.SERVICE)
        return {seen.resource: seen.at.us for seen in proofs}

    @cached_property
    def _configured(self) -> set[tuple[ResourceKind, str]]:
        kinds = _KINDS_WITH_OWN_STATE.values()
        return {(user.kind, user.name) for user in self._history.dependencies.users if user.kind in kinds}

    def has_complete_log(self, node: str) -> bool:
        """Return whether a node has a system log that nobody has picked for its errors."""
        if node not in self._lines:
            return False
        return node in self._collected_us or sum(self._lines[node]) > _MOST_PASTED_LINES

    def shows_subject_of(self, message: _RepeatedMessage) -> bool:
        """Return whether the subject of a message has worked since its onset. Without one, that is its node."""
        onset_us = message.onset.us
        resources = _resources_of(message.subject, message.node)
        if any(self._worked_us.get(resource, 0) > onset_us for resource in resources):
            return True
        if message.subject.kind in _KINDS_WITH_OWN_STATE and self._may_exist(resources[0]):
            return False
        if self._collected_us.get(message.node, 0) > onset_us:
            return True
        # One successful task does not show that a new message has broken nothing else.
        return not message.is_new and self._logged_us.get(message.node, 0) > onset_us

    def _may_exist(self, resource: Resource) -> bool:
        is_configured = (resource.kind, resource.name) in self._configured
        return is_configured or not self._configured or self._history.dependencies.state_of(resource).is_seen


class _ShownFailures:
    """The periods in which findings or observers show that something did not work."""

    def __init__(self, findings: Sequence[Finding], facts: Facts) -> None:
        self._findings = [finding for finding in findings if finding.class_ not in _NO_FAILURES]
        self._observed = facts.history.outages.observed

    def _dated_findings(self) -> Iterator[tuple[Finding, _FailedPeriod]]:
        for finding in self._findings:
            if finding.start is None:
                continue
            is_open = finding.end is None and finding.course is not Course.EVENT
            yield finding, _FailedPeriod(finding.start.us, FOREVER_US if is_open else (finding.end or finding.start).us)

    def _outages(self) -> Iterator[tuple[Outage, _FailedPeriod]]:
        for outages in self._observed.values():
            yield from ((outage, _FailedPeriod(outage.start_us, outage.until_us)) for outage in outages)

    @cached_property
    def _by_resource(self) -> dict[Resource, list[_FailedPeriod]]:
        periods = [(outage.resource, _extend_undated(outage, period)) for outage, period in self._outages()]
        for finding, period in self._dated_findings():
            periods += ((resource, period) for resource in {seen.resource for seen in finding.observations})
        return dict(group_by_key(periods))

    @cached_property
    def _by_start(self) -> SpanIndex[tuple[str, _FailedPeriod]]:
        periods = [(outage.node, period) for outage, period in self._outages()]
        periods += ((node, period) for finding, period in self._dated_findings() for node in finding.nodes)
        return SpanIndex(periods, lambda entry: (entry[1].start_us - _LEAD_UP_US, entry[1].start_us + _AFTERMATH_US))

    @cached_property
    def _crashes_us(self) -> dict[str, list[int]]:
        crashes = ((finding, period) for finding, period in self._dated_findings() if finding.is_node_end)
        return dict(group_by_key((node, period.start_us) for crash, period in crashes for node in crash.nodes))

    def show_effect_of(self, message: _RepeatedMessage) -> bool:
        """Return whether a message came with a failure of its subject or its node, or warned of a crash."""
        return self._hit_subject_of(message) or self._began_with(message) or self._is_warning_of_crash(message)

    def _hit_subject_of(self, message: _RepeatedMessage) -> bool:
        subjects = (message.subject, service_of(message.program))
        resources = {resource for subject in subjects for resource in _resources_of(subject, message.node)}
        periods = (period for resource in resources for period in self._by_resource.get(resource, ()))
        lasting = (period for period in periods if message.onset.us <= period.end_us + _AFTERMATH_US)
        if message.is_new:
            return any(period.start_us <= message.last.us + _LEAD_UP_US for period in lasting)
        return any(period.includes(message) for period in lasting)

    def _began_with(self, message: _RepeatedMessage) -> bool:
        periods = (period for node, period in self._by_start.around(message.onset) if node == message.node)
        if message.is_new:
            return any(period.includes_end_of(message) for period in periods)
        # A chronic message and a chronic problem both begin with the log, so only a common end relates them.
        return any(period.end_us < FOREVER_US and period.includes(message) for period in periods)

    def _is_warning_of_crash(self, message: _RepeatedMessage) -> bool:
        if message.program != "kernel" or not message.is_new:
            return False
        crashes_us = self._crashes_us.get(message.node, ())
        return any(message.onset.us - MINUTE <= us <= message.last.us + _BEFORE_CRASH_US for us in crashes_us)


def _extend_undated(outage: Outage, period: _FailedPeriod) -> _FailedPeriod:
    """Return the longest period of an outage. If only command output shows it, it can have begun much earlier."""
    if outage.failures[0].source is not SeenIn.OUTPUT:
        return period
    return period._replace(start_us=outage.last_worked.at.us if outage.last_worked else 0)
