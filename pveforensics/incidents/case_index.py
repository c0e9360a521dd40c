"""Lookups in a case that all parts of the incident summary share."""

import copy
from bisect import bisect_right
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cached_property
from itertools import accumulate, islice
from operator import itemgetter
from typing import Self

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, open_span, span_of_times
from pveforensics.history.guests.records import GuestRecord, guest_records
from pveforensics.history.nodes.last_period import CURRENT_US, SAME_TIME_US
from pveforensics.history.nodes.states import LOSS_NOTICED_US, WRITES_UNTIL_RESET_US
from pveforensics.incidents.action_index import ActionIndex
from pveforensics.incidents.causes.candidate_changes import ChangeIndex
from pveforensics.incidents.cluster_size import ClusterSize, find_cluster_size
from pveforensics.incidents.failures import is_failed_start, is_failure, lines_of, span_of_failure
from pveforensics.incidents.impact.guest_reports import AttributedOutages
from pveforensics.incidents.log_context import find_wall_clock
from pveforensics.incidents.reported_outages import ReportedOutages
from pveforensics.incidents.series import EventSeries, IntervalSeries, NodeSeries
from pveforensics.index.evidence import distinct_lines, line_before
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.model import (
    BootManner,
    Case,
    Ending,
    Event,
    Evidence,
    Finding,
    GuestOutage,
    Incident,
    Interval,
    working_things,
)
from pveforensics.model.dependencies import Resource
from pveforensics.model.evidence import Coverage, latest_line
from pveforensics.model.outages import Aspect, Capability, Outages, SeenIn
from pveforensics.outages.fold import outages_of
from pveforensics.timebase import FOREVER_US, SECOND, Instant, Meaning

_TASK_RECORDS = ("task_log", "task_list", "grepped_tasks", "clusterlog")


def _locations_of(finding: Finding) -> list[tuple[str, int]]:
    return [(line.path, line.line) for line in (*finding.proof, *finding.evidence)]


class CaseIndex:
    """A case with its findings by id, its intervals and events by kind, and the span of its logs."""

    def __init__(self, case: Case) -> None:
        self.case = case
        self.findings = {finding.id: finding for finding in case.findings}
        self.nodes = {node.name: node for node in case.nodes}
        self.clock = find_wall_clock(case.nodes)
        self.ongoing = frozenset(case.at_end.ongoing)
        self.guests_at_end = {state.guest: state for state in case.at_end.guests}
        self.log_ends = {node.name: max(end for _, end in node.coverage) for node in case.nodes if node.coverage}
        self.start = min((start for node in case.nodes for start, _ in node.coverage), default=None)
        self.end = max(self.log_ends.values(), default=None)
        self.has_logs = any(source.format for source in case.sources)
        self._logs = _find_logs(case)
        self._node_series = {node.name: NodeSeries(node.boots, node.coverage) for node in case.nodes}
        self._interval_series: dict[tuple[str, str], IntervalSeries] = {}
        self._event_series: dict[tuple[str, str], EventSeries] = {}
        self._downtimes: dict[str, SpanIndex[GuestOutage]] = {}
        self._returns: dict[str, SortedTimes] = {}
        self._joins: dict[str, SpanIndex[tuple[Instant, Evidence]]] = {}

    def asked_at(self, at: str | None) -> Self:
        """Return the index as if this were the time of `--at`. It shares its lookups."""
        asked = copy.copy(self)
        asked.case = replace(self.case, options=replace(self.case.options, at=at, day_end=None))
        return asked

    def without_ongoing(self, findings: Collection[str]) -> Self:
        """Return the index as if these findings were not ongoing and kept no guest down. It shares its lookups."""
        ongoing = tuple(key for key in self.case.at_end.ongoing if key not in findings)
        narrowed = copy.copy(self)
        kept_down = {
            guest for failure in self.look_up(findings) if is_failed_start(failure) for guest in failure.guests
        }
        guests = tuple(state for state in self.case.at_end.guests if state.guest not in kept_down)
        narrowed.case = replace(self.case, at_end=replace(self.case.at_end, ongoing=ongoing, guests=guests))
        narrowed.ongoing = frozenset(ongoing)
        return narrowed

    @cached_property
    def size(self) -> ClusterSize:
        """The number of nodes in the cluster."""
        return find_cluster_size(self.case)

    @cached_property
    def working(self) -> Mapping[str, Interval]:
        """The things that command output shows to be working."""
        return working_things(self.case.history.intervals)

    def intervals(self, subject: str, state: str) -> Sequence[Interval]:
        """Return the intervals in which a subject, such as `node:pve1`, was in a state."""
        return self._intervals.get((subject, state), ())

    @cached_property
    def _intervals(self) -> Mapping[tuple[str, str], Sequence[Interval]]:
        return group_by_key(((interval.subject, interval.state), interval) for interval in self.case.history.intervals)

    def series(self, subject: str, state: str) -> IntervalSeries:
        """Return the same intervals for lookups by time or line."""
        if (subject, state) not in self._interval_series:
            self._interval_series[subject, state] = IntervalSeries(self.intervals(subject, state), self.time_of)
        return self._interval_series[subject, state]

    def node_series(self, node: str) -> NodeSeries:
        """Return the boots and logs of a node for lookups by time. An unknown node has none."""
        return self._node_series.get(node) or NodeSeries((), ())

    def event_series(self, node: str, kind: str) -> EventSeries:
        """Return a node's events of one kind for lookups by time or fields."""
        if (node, kind) not in self._event_series:
            self._event_series[node, kind] = EventSeries(self.events(node, kind))
        return self._event_series[node, kind]

    @cached_property
    def lost_last_links(self) -> SpanIndex[Interval]:
        """The outages of corosync links that left two nodes without a connection, by their starts."""
        outages = (interval for interval in self.case.history.intervals if interval.is_about("link"))
        last_links = (outage for outage in outages if outage.fields.get("last_link") == "yes")
        return SpanIndex(last_links, lambda outage: span_of_times(outage.start))

    def has_lost_peer(self, node: str, first_us: int, last_us: int) -> bool:
        """Return whether a node logged in a period that its last corosync link to a peer went down."""
        return any(loss.link[0] == node for loss in self.lost_last_links.touching(first_us, last_us))

    @cached_property
    def requirement_users(self) -> frozenset[tuple[str | None, str]]:
        """The id of each finding that reports an unmet requirement, paired with each user of the broken resource."""
        current = ((row.finding, row.user) for row in self.case.requirements)
        earlier = (
            (state.id, row.user) for state in self.case.findings if state.earlier for row in state.earlier.requirements
        )
        return frozenset((*current, *earlier))

    def findings_of_rules(self, rules: Iterable[str]) -> list[Finding]:
        """Return the findings of these rules."""
        return self.in_order(finding for rule in rules for finding in self._findings_by_rule.get(rule, ()))

    @cached_property
    def _findings_by_rule(self) -> Mapping[str, Sequence[Finding]]:
        return group_by_key((finding.rule, finding) for finding in self.case.findings)

    def failures_naming(self, guest: str) -> Sequence[Finding]:
        """Return the failures that name a guest."""
        return self._failures_by_guest.get(guest, ())

    @cached_property
    def _failures_by_guest(self) -> Mapping[str, Sequence[Finding]]:
        failures = filter(is_failure, self.case.findings)
        return group_by_key((guest, failure) for failure in failures for guest in set(failure.guests))

    def failures_of_resource(self, resource: Resource) -> SpanIndex[Finding]:
        """Return the dated failures of a resource for lookups by time."""
        return self._failures_by_resource.get(resource) or SpanIndex((), span_of_failure)

    @cached_property
    def _failures_by_resource(self) -> Mapping[Resource, SpanIndex[Finding]]:
        dated = (finding for finding in self.case.findings if finding.start and is_failure(finding))
        keyed = ((seen.resource, failure) for failure in dated for seen in failure.observations if seen.effect)
        return {resource: SpanIndex(own, span_of_failure) for resource, own in group_by_key(keyed).items()}

    @cached_property
    def dated_findings(self) -> SpanIndex[Finding]:
        """The findings by their times. One that has only a start or an end is found at that time alone."""
        return SpanIndex(self.case.findings, lambda finding: span_of_times(finding.start, finding.end))

    def findings_of(self, incident: Incident) -> list[Finding]:
        """Return the findings of an incident, without those that this case leaves out."""
        return self.look_up(incident.findings)

    def in_order(self, findings: Iterable[Finding]) -> list[Finding]:
        """Return findings in the order that they have in the case."""
        return sorted(findings, key=lambda finding: self._positions[finding.id])

    @cached_property
    def _positions(self) -> Mapping[str, int]:
        return {key: position for position, key in enumerate(self.findings)}

    def outages_of(self, guest: str) -> Sequence[GuestOutage]:
        """Return the periods in which a guest was down, in order of time."""
        return self._outages_by_guest.get(guest, ())

    @cached_property
    def _outages_by_guest(self) -> Mapping[str, Sequence[GuestOutage]]:
        return group_by_key((outage.guest, outage) for outage in self.case.guest_outages if not outage.kept_running)

    def downtimes_of(self, guest: str) -> SpanIndex[GuestOutage]:
        """Return those of the same periods that have a start, for lookups by time."""
        if guest not in self._downtimes:
            dated = (outage for outage in self.outages_of(guest) if outage.down_from)
            self._downtimes[guest] = SpanIndex(dated, lambda outage: open_span(outage.down_from, outage.down_to))
        return self._downtimes[guest]

    def outages_in(self, incident: str) -> Sequence[GuestOutage]:
        """Return the guest outages that the incident with this id owns, including requested stops."""
        return self._outages_by_incident.get(incident, ())

    @cached_property
    def _outages_by_incident(self) -> Mapping[str, Sequence[GuestOutage]]:
        return group_by_key((outage.incident, outage) for outage in self.case.guest_outages if outage.incident)

    def look_up(self, ids: Iterable[str]) -> list[Finding]:
        """Return the findings with these ids, without those that this case leaves out."""
        return [self.findings[key] for key in ids if key in self.findings]

    def incident_of(self, finding: str | None) -> Incident | None:
        """Return the incident that has the finding with this id."""
        return next(iter(self._incidents.get(finding or "", ())), None)

    @cached_property
    def during_repair(self) -> frozenset[str]:
        """The IDs of the findings about what people stopped, rebooted or broke during a repair."""
        return frozenset(key for incident in self.case.incidents for key in incident.during_repair)

    @cached_property
    def ends_of_logs_with_guests(self) -> set[tuple[str, int]]:
        """The node and time of each last line at which a guest was still running, so that no shutdown was complete."""
        starts = ((outage.node_before, outage.interval.start) for outage in self.case.guest_outages)
        return {(node, start.us) for node, start in starts if start and start.meaning is Meaning.LAST_LINE}

    def failures_in(self, incident: str, guest: str) -> Sequence[Finding]:
        """Return the failures that name a guest in the incident with this id."""
        return self._failures_by_incident.get((incident, guest), ())

    @cached_property
    def _failures_by_incident(self) -> Mapping[tuple[str, str], Sequence[Finding]]:
        return group_by_key(
            ((incident.id, guest), failure)
            for incident in self.case.incidents
            for failure in filter(is_failure, self.findings_of(incident))
            for guest in failure.guests
        )

    @cached_property
    def last_backups(self) -> Mapping[tuple[str, str], Instant | None]:
        """The time of the last backup before an incident, by incident id and guest."""
        backups = ((incident.id, backup) for incident in self.case.incidents for backup in incident.backups)
        return {(incident, backup.guest): backup.at for incident, backup in backups if backup.age_s is not None}

    @cached_property
    def guests(self) -> Mapping[str, GuestRecord]:
        """The record of every known guest."""
        return guest_records(self.case.history)

    def record_of(self, guest: str) -> GuestRecord:
        """Return the record of a guest, which is empty if only a finding or a message names it."""
        return self.guests.get(guest) or GuestRecord(guest)

    def name_of_guest(self, guest: str) -> str:
        """Return the name of a guest, or an empty string."""
        return self.record_of(guest).name

    @cached_property
    def guests_without_backup_job(self) -> frozenset[str]:
        """The guests that the configuration shows to be in no backup job."""
        risks = (risk for node in self.nodes for risk in self.intervals(f"config:backup@{node}", "backup"))
        return frozenset(guest for risk in risks for guest in risk.fields.get("guest_ids", "").split())

    def events(self, node: str, *kinds: str) -> list[Event]:
        """Return a node's events of the given kinds."""
        return [event for kind in kinds for event in self._events.get((node, kind), ())]

    @cached_property
    def _events(self) -> Mapping[tuple[str, str], Sequence[Event]]:
        return group_by_key(((event.node, event.kind), event) for event in self.case.events)

    def events_cited_by(self, finding: Finding) -> list[Event]:
        """Return the events that were read from the lines of one of the case's findings."""
        return [event for location in _locations_of(finding) for event in self._cited_events.get(location, ())]

    @cached_property
    def _cited_events(self) -> Mapping[tuple[str, int], Sequence[Event]]:
        # Most events of a large case are cited by no finding.
        cited = {location for finding in self.case.findings for location in _locations_of(finding)}
        return group_by_key(
            (location, event)
            for event in self.case.events
            for line in event.evidence
            if (location := (line.path, line.line)) in cited
        )

    @cached_property
    def actions(self) -> ActionIndex:
        """The actions of the case by what they concern."""
        return ActionIndex(self.case.history)

    @cached_property
    def changes(self) -> ChangeIndex:
        """The changes of the case by what they touch."""
        return ChangeIndex(self.case.history, self.case.findings, self.case.requirements)

    @cached_property
    def outages(self) -> Outages:
        """When each capability failed and worked again."""
        boots = tuple(boot for node in self.case.nodes for boot in node.boots)
        periods = {node.name: node.periods for node in self.case.nodes}
        return outages_of(replace(self.case.history, boots=boots, node_periods=periods))

    @cached_property
    def signs_of_polls(self) -> frozenset[Evidence]:
        """The lines from which it only follows that an earlier poll of pvestatd had found a storage working."""
        successes = (seen for seen in self.outages.observations if seen.effect is None)
        return frozenset(line for seen in successes if seen.is_inferred for line in seen.evidence)

    @cached_property
    def reported(self) -> ReportedOutages:
        """The groups of outages, and the findings that report each."""
        return ReportedOutages(self.outages, self.case.history, self.case.findings)

    @cached_property
    def guest_reports(self) -> AttributedOutages:
        """The observed outages of guests, by the findings that account for them."""
        return AttributedOutages(self.outages, self.reported, self.case.findings, self.guests)

    def returns_of(self, node: str) -> SortedTimes:
        """Return when a node booted or rejoined."""
        if node not in self._returns:
            returns = self.outages.successes.get((Capability(Aspect.PRESENT, node=node), SeenIn.INFERENCE), ())
            self._returns[node] = SortedTimes.build(back.at for back in returns)
        return self._returns[node]

    def joins_of(self, node: str) -> SpanIndex[tuple[Instant, Evidence]]:
        """Return the times and lines of the memberships in which other nodes saw a node join."""
        if node not in self._joins:
            joins = self._find_joins(node)
            self._joins[node] = SpanIndex(joins, lambda join: span_of_times(join[0], self.time_of(join[1])))
        return self._joins[node]

    def join_lines_at(self, node: str, moment: Instant) -> tuple[Evidence, ...]:
        """Return the lines in which other nodes saw a node join at a moment."""
        return self.lines_at(moment, (line for _, line in self.joins_of(node).around(moment, SAME_TIME_US)))

    def _find_joins(self, node: str) -> list[tuple[Instant, Evidence]]:
        number = ""
        if info := self.nodes.get(node):
            # A node that is known only by its corosync ID has that ID in its name.
            number = node.removeprefix("node") if info.name_basis == "id" else str(info.nodeid)
        rings = (ring for peer in self.nodes if peer != node for ring in self.events(peer, "totem_membership_changed"))
        joins = (ring for ring in rings if number in ring.fields.get("joined", "").split())
        return sorted(((ring.at, ring.evidence[0]) for ring in joins if ring.at and ring.evidence), key=itemgetter(0))

    def has_ha_master_since(self, at: Instant) -> bool:
        """Return whether HA was active at a time or later."""
        terms = (term for node in self.nodes for term in self.intervals(f"crm:{node}", "master"))
        return any(term.end is None or term.end >= at for term in terms)

    def has_rejoined_at_once(self, finding: Finding) -> bool:
        """Return whether a lost node was logged as joining again too soon for the outage to have a duration."""
        start, end = finding.start, finding.end
        if finding.class_ != "node_lost" or finding.ending is not Ending.RECOVERY or start is None or end is None:
            return False
        joins = (at.us for node in finding.nodes for at, _ in self.joins_of(node).around(end))
        return end.us - start.us < SECOND and end.us in joins

    def fence_by_peers(self, finding: Finding) -> Interval | None:
        """Return the interval in which the HA manager fenced a node, if the finding rests on that report alone.

        Such a finding starts when the node was lost, not when it was reset.
        """
        if finding.class_ != "fencing" or any(line.node in finding.nodes for line in finding.proof):
            return None
        series = (self.series(f"node:{node}", "fence_claimed") for node in finding.nodes)
        claims = (claim for of_node in series for claim in of_node.citing(finding.proof))
        return next((claim for claim in claims if claim.fields.get("own_log") == "no"), None)

    def fence_confirmed_at(self, finding: Finding) -> Instant | None:
        """Return when the HA manager confirmed a fence that only it reports. It has no end while its node is down."""
        claim = self.fence_by_peers(finding)
        return (finding.end or claim.end) if claim else None

    def has_current_log(self, node: str) -> bool:
        """Return whether the node's log reaches the end of the logs."""
        return self.end is not None and node in self.log_ends and self.end.us - self.log_ends[node].us < CURRENT_US

    def is_from_logs(self, finding: Finding) -> bool:
        """Return whether a finding cites a log, and not only command output or configuration."""
        return any(line.path in self._logs for line in finding.evidence)

    def nodes_with_task_logs(self) -> set[str]:
        """Return the nodes that have task logs or task lists. These are read as documents, so they have no format."""
        return {source.node for source in self.case.sources if source.kind in _TASK_RECORDS}

    def time_of(self, line: Evidence) -> Instant | None:
        """Return the time of a line on the common clock. The line itself has its node's time."""
        node = self.nodes.get(line.node)
        if line.at is None or node is None:
            return line.at
        begun = bisect_right(self._offset_starts_us[node.name], line.at.us)
        return line.at.plus(-(node.clock_offsets[begun - 1].seconds if begun else node.clock_offset_s))

    @cached_property
    def _offset_starts_us(self) -> Mapping[str, Sequence[int]]:
        """The ascending times from which each offset or a later one applies. A clock may have been set back."""
        starts = {}
        for node in self.case.nodes:
            newest_first = (offset.start.us if offset.start else -FOREVER_US for offset in reversed(node.clock_offsets))
            starts[node.name] = list(accumulate(newest_first, min))[::-1]
        return starts

    def lines_at(self, moment: Instant, lines: Iterable[Evidence]) -> tuple[Evidence, ...]:
        """Return those lines that were written at a moment, in their given order."""
        dated = ((line, self.time_of(line)) for line in dict.fromkeys(lines))
        return tuple(line for line, at in dated if at is not None and abs(at.us - moment.us) <= SAME_TIME_US)

    def cited_lines_at(self, moment: Instant, nodes: Iterable[str], state: str) -> tuple[Evidence, ...]:
        """Return the lines that were written at a moment, among those that the intervals of nodes in a state cite."""
        series = (self.series(f"node:{node}", state) for node in nodes)
        return tuple(dict.fromkeys(line for each in series for line in each.lines.around(moment, SAME_TIME_US)))

    def with_times(self, lines: Sequence[Evidence], *moments: Instant | None) -> list[Evidence]:
        """Return the lines of a statement, and for each of its times that they lack, the line that it was read from."""
        lacking = (moment for moment in moments if moment and lines and not self.lines_at(moment, lines))
        return [*lines, *(line for moment in lacking for line in self._lines_by_time.get(moment.us, ())[:1])]

    @cached_property
    def _lines_by_time(self) -> Mapping[int, Sequence[Evidence]]:
        """The lines of the events with fractions of a second. Without those, unrelated lines share a time."""
        events = reversed(self.case.events)
        return {event.at.us: event.evidence for event in events if event.at and event.at.us % SECOND}

    def lines_of_failures(self, group: Sequence[Finding]) -> list[Evidence]:
        """Return the lines of findings, beginning with the one that best shows the first."""
        lines = lines_of(group)
        if group and group[0].class_ == "quorum_loss":
            return self.with_lost_quorum_first(lines)
        crashes = (finding for finding in group[:1] if finding.class_ == "unclean_boot")
        ends = (line for each in crashes for node in each.nodes for line in self.lines_of_node_end(node, each.start))
        return [*ends, *lines]

    def lines_of_node_end(self, node: str, at: Instant | None) -> Sequence[Evidence]:
        """Return the last line of a node that went down at a time, the signs of a crash, and the start of its next boot."""
        ends = self.series(f"node:{node}", "ended").spans.touching(at.us, at.us + WRITES_UNTIL_RESET_US) if at else ()
        ended = next((each for each in ends if each.end != at), None)
        if at is None or ended is None or node not in self.nodes:
            return []
        last_line = latest_line(self._logs_by_end[node, ended.start])
        next_boot = ended.evidence[-1:] if ended.end else ()
        if last_line is None and next_boot:  # Without separators, a file is one period across its boots.
            last_line = next((replace(line, at=None, written="") for line in line_before(next_boot[0], "")), None)
        if ended.fields.get("manner") != BootManner.UNCLEAN:
            return distinct_lines(last_line, *next_boot)
        losses = self.series(f"node:{node}", "unreachable").starts.touching(at.us, at.us + LOSS_NOTICED_US)
        return distinct_lines(*(losses[0].evidence[:1] if losses else ()), last_line, *ended.evidence[:1], *next_boot)

    @cached_property
    def _logs_by_end(self) -> Mapping[tuple[str, Instant | None], Sequence[Coverage]]:
        return group_by_key(((name, log.end), log) for name, node in self.nodes.items() for log in node.logs)

    @cached_property
    def edges_of_partial_logs(self) -> set[tuple[str, Instant]]:
        """The node and time at which each period of a log that is not complete begins and ends."""
        partial = (log for node in self.nodes.values() for log in node.logs if not log.whole)
        return {(log.node, edge) for log in partial for edge in (log.start, log.end)}

    def with_lost_quorum_first(self, lines: Sequence[Evidence]) -> list[Evidence]:
        """Return the lines of a loss of quorum. The error with which pmxcfs loses corosync does not state that loss."""
        at = self.time_of(lines[0]) if lines else None
        if at is None:
            return list(lines)
        errors, losses = (
            self.event_series(lines[0].node, kind).by_time.around(at, SAME_TIME_US)
            for kind in ("pmxcfs_corosync_disconnected", "pmxcfs_quorum_lost")
        )
        stated = losses[0].evidence[:1] if losses and any(lines[0] in error.evidence for error in errors) else ()
        rings = self.event_series(lines[0].node, "corosync_members").by_time.around(at, SAME_TIME_US)
        # The list of the remaining members shows how many votes were left.
        members = (line for ring in rings if ring.fields.get("n") != "0" for line in ring.evidence[:1])
        first, *others = (*stated, *lines)
        return [first, *islice(members, 1), *others]

    def time_of_node_end(self, finding: Finding) -> Instant | None:
        """Return when a finding's node went down in its incident. A panic on a console often has no timestamp."""
        members = (member for incident in self._incidents.get(finding.id, ()) for member in self.findings_of(incident))
        ends = (each for each in members if each.is_node_end and each.nodes == finding.nodes)
        return min(filter(None, (each.start for each in ends)), default=None)

    @cached_property
    def _incidents(self) -> Mapping[str, Sequence[Incident]]:
        return group_by_key((key, incident) for incident in self.case.incidents for key in incident.findings)

    def count_nodes(self, at: Instant | None = None) -> int:
        """Return the size of the cluster at a time or in the end. If it is unknown (0), nothing may say "all nodes"."""
        size = self.size_at(at)
        return size.nodes if size.is_exact else 0

    def size_at(self, at: Instant | None) -> ClusterSize:
        """Return the size of the cluster at a time or in the end."""
        history = self.case.history
        cluster = history.cluster_at(at)
        if cluster is history.cluster:
            return self.size
        return ClusterSize(len(cluster.members) or self.size.nodes, is_exact=bool(cluster.members))


def _find_logs(case: Case) -> set[str]:
    """Return the paths of the logs.

    Command output is also searched like a log if it has a word such as `linkdown`. It then has two sources, and counts
    as a log only if that search found a message or a time.
    """
    documents = (source for source in case.sources if not source.format and source.kind not in _TASK_RECORDS)
    outputs = {source.path for source in documents if source.recognized == source.lines}
    searched = (source for source in case.sources if source.format)
    return {source.path for source in searched if source.recognized or source.first or source.path not in outputs}
