"""The downtimes of one guest, and the findings that make up its story."""

from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.grouping import group_by_key
from pveforensics.history.guests import GuestRecord
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.downtime import has_kept_running
from pveforensics.incidents.exposed_guests import find_node_outages
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.guest_surroundings import (
    find_impairments,
    find_obstacles,
    has_failed_to_start,
    index_failures,
    may_block_any_guest,
)
from pveforensics.incidents.linking.impact import RECOVERY_S, impact_of_downtime
from pveforensics.incidents.linking.links import reach_all
from pveforensics.model import NODE_ENDING_CLASSES, Finding, GuestImpact, Incident, Interval
from pveforensics.span_index import SpanIndex, open_span
from pveforensics.timebase import SECOND

_OWN_ENDS = ("killed", "crashed", "ended", "stopped")
"""The states of a downtime that began with a line about the guest's process, so that its node was still running."""

_SHUTDOWNS = frozenset({"planned_shutdown"})
_IMPAIR_GUESTS = ("ha_failure", "ha_replication_mismatch", "resource_exhaustion", "storage_failure")
_OUT_OF_MEMORY = "resource_exhaustion"
_SAME_END_S = 60.0
_SAME_END_US = round(_SAME_END_S * SECOND)


class GuestOutage(Struct, frozen=True):
    """One downtime with its incident, if it has one, and the findings that took the guest down, the best first.

    `obstacles` are the failures that can have kept it down.
    """

    hit: GuestImpact
    interval: Interval
    incident: Incident | None
    causes: tuple[Finding, ...]
    obstacles: tuple[Finding, ...]


class OutageFinder:
    """Finds the downtimes of guests with their causes. It indexes the findings that can concern any guest once."""

    def __init__(self, index: CaseIndex) -> None:
        self._index = index
        findings = index.case.findings
        ends = (finding for finding in findings if finding.class_ in _SHUTDOWNS | NODE_ENDING_CLASSES)
        self._ends = SpanIndex(ends, lambda end: open_span(end.start or end.end, end.end))
        self._blockers = index_failures(index, filter(may_block_any_guest, filter(is_failure, findings)))
        fatal = (finding for finding in findings if finding.guests and _can_be_fatal(finding, is_killed=True))
        self._fatal_by_line = group_by_key((line, finding) for finding in fatal for line in set(finding.evidence))

    def find_outages(self, guest: str) -> list[GuestOutage]:
        """Return every downtime of a guest in order of time, including those that are planned or in no incident."""
        index = self._index
        in_incidents = {(hit.down_from, hit.down_to): (hit, incident) for hit, incident in index.hits_of(guest)}
        naming = index_failures(index, index.failures_naming(guest))
        outages = []
        for down in index.record_of(guest).downtimes:
            hit, incident = in_incidents.get((down.start, down.end)) or (impact_of_downtime(down, waited=False), None)
            if not has_kept_running(index, hit):
                outages.append(self._explain(hit, down, incident, naming))
        return outages

    def _explain(
        self, hit: GuestImpact, down: Interval, incident: Incident | None, naming: SpanIndex[Finding]
    ) -> GuestOutage:
        """Return a downtime with its causes and obstacles. `naming` holds the failures that name the guest."""
        index = self._index
        record = index.record_of(hit.guest)
        causes = (*_node_ends(index, hit, down, incident, self._ends), *self._guest_ends(hit, down, naming))
        if any(map(has_failed_to_start, causes)) or (
            hit.planned and causes and _has_failed_after_boot(index, record, down, naming)
        ):
            hit = replace(hit, planned=False)
        # After a stop on request, nothing has to start the guest, unless it was stopped with its node.
        awaits_start = not hit.planned or (bool(causes) and down.end is None)
        obstacles = tuple(find_obstacles(index, record, down, (naming, self._blockers))) if awaits_start else ()
        return GuestOutage(hit, down, incident, causes, obstacles)

    def _guest_ends(self, hit: GuestImpact, down: Interval, naming: SpanIndex[Finding]) -> list[Finding]:
        """Return the failures that name a guest and took it down: those that cite its end, then those of that time."""
        if hit.planned:
            return []
        is_killed = down.fields.get("state") == "killed"
        with_line = (failure for line in down.evidence[:1] for failure in self._fatal_by_line[line])
        citing = [failure for failure in with_line if hit.guest in failure.guests]
        fatal = [failure for failure in citing if _can_be_fatal(failure, is_killed=is_killed)]
        if not fatal:
            simultaneous = self._failures_at_start(hit, naming)
            fatal = [failure for failure in simultaneous if _can_be_fatal(failure, is_killed=is_killed)]
        return sorted(fatal, key=lambda failure: _distance_s(failure, hit))

    def _failures_at_start(self, hit: GuestImpact, naming: SpanIndex[Finding]) -> list[Finding]:
        """Return the failures that name a guest and began with its downtime. Any dated one fits an undated downtime."""
        moment = hit.down_from or hit.down_to
        near = naming.around(moment, _SAME_END_US) if moment else self._index.failures_naming(hit.guest)
        return [failure for failure in near if failure.start and _distance_s(failure, hit) <= _SAME_END_S]


def _can_be_fatal(finding: Finding, *, is_killed: bool) -> bool:
    """Return whether a finding can have taken down a guest that it names."""
    return is_failure(finding) and (finding.impact.effect == "down" or (is_killed and finding.class_ == _OUT_OF_MEMORY))


def _has_failed_after_boot(index: CaseIndex, record: GuestRecord, down: Interval, naming: SpanIndex[Finding]) -> bool:
    """Return whether a guest that was stopped with its node then failed to start, which nobody planned."""
    failures = filter(has_failed_to_start, find_obstacles(index, record, down, (naming,)))
    last_failed = max(filter(None, (failure.start for failure in failures)), default=None)
    if down.start is None or last_failed is None:
        return False
    boots = index.node_series(down.fields.get("node_before", "")).boots.touching(down.start.us, last_failed.us)
    return any(boot.next_start and down.start.us < boot.next_start.us <= last_failed.us for boot in boots)


def _node_ends(
    index: CaseIndex, hit: GuestImpact, down: Interval, incident: Incident | None, all_ends: SpanIndex[Finding]
) -> list[Finding]:
    """Return the findings about the end of the node that took a guest with it.

    A fence or crash says more than the loss that the peers report, and comes first.
    """
    moment = hit.down_from or hit.down_to
    if moment is None:
        return []
    classes = _classes_of_node_ends(index, hit, down.fields.get("state", ""))
    members = incident.findings if incident else ()
    near = all_ends.around(moment, round(max(RECOVERY_S, _SAME_END_S) * SECOND))
    ends = [end for end in near if end.class_ in classes and _is_on_node(end, hit, members) and _coincides(end, hit)]
    if not ends:
        return []
    nearest_s = min(_distance_s(each, hit) for each in ends)
    # A node that went down twice within minutes has a finding for each time.
    ends = [each for each in ends if _distance_s(each, hit) <= nearest_s + 2 * _SAME_END_S]
    return sorted(
        ends,
        key=lambda each: (_is_only_a_report(each), _distance_s(each, hit) > _SAME_END_S, each.class_ == "unclean_boot"),
    )


def _is_only_a_report(finding: Finding) -> bool:
    """Return whether a finding says that a node was missed or stalled, and not that it ended."""
    return finding.class_ == "node_lost" or finding.rule == "cpu-lockup"


def _classes_of_node_ends(index: CaseIndex, hit: GuestImpact, state: str) -> frozenset[str]:
    """Return the classes of findings about a node that can explain a downtime that began in this state."""
    if state in _OWN_ENDS:
        may_be_shutdown = state in ("ended", "stopped") and has_ended_boot(index, hit.node_before)
        return _SHUTDOWNS if may_be_shutdown else frozenset()
    return _SHUTDOWNS if hit.planned else _SHUTDOWNS | NODE_ENDING_CLASSES


def _is_on_node(finding: Finding, hit: GuestImpact, members: Sequence[str]) -> bool:
    """Return whether a finding is about the guest's node. If that is unknown, the findings of its incident count."""
    return hit.node_before in finding.nodes if hit.node_before else finding.id in members


def _coincides(finding: Finding, hit: GuestImpact) -> bool:
    """Return whether a downtime began during a finding or within the time that a fence or shutdown takes."""
    begin, moment = finding.start or finding.end, hit.down_from or hit.down_to
    if begin is None or moment is None or (hit.down_to and hit.down_to.us < begin.us):
        return False
    has_begun = begin.seconds_since(moment) <= RECOVERY_S
    # A guest that went down after its node was back did not go down with it. HA may only notice the loss late.
    slack_s = RECOVERY_S if hit.down_from is None else _SAME_END_S
    return has_begun and (finding.end is None or moment.seconds_since(finding.end) <= slack_s)


def _distance_s(finding: Finding, hit: GuestImpact) -> float:
    begin, moment = finding.start or finding.end, hit.down_from or hit.down_to
    return abs(begin.seconds_since(moment)) if begin and moment else 0.0


def has_ended_boot(index: CaseIndex, node: str) -> bool:
    """Return whether a node's own log shows it going down. A planned stop of corosync alone stops no guest."""
    return node in index.nodes and any(boot.has_ended for boot in index.nodes[node].boots)


def find_story_findings(index: CaseIndex, guest: str, outages: Sequence[GuestOutage]) -> tuple[str, ...]:
    """Return the ids of the findings that name a guest, and of all that took it down, kept it down or slowed it."""
    record = index.record_of(guest)
    naming = [finding for finding in index.case.findings if guest in finding.guests]
    effects = [*filter(_may_affect_running_guest, naming), *find_impairments(index, record)]
    for outage in outages:
        effects += (*outage.causes, *outage.obstacles)
    for exposure in find_node_outages(index):
        if exposure.has_exposed(index, record):
            effects += exposure.find_reports(index.dated_findings)
    links = (link for incident in index.case.incidents for link in incident.links)
    causes_of = group_by_key((link.effect, link.cause) for link in links)
    ids = {finding.id for finding in naming} | reach_all((effect.id for effect in effects), causes_of)
    return tuple(finding.id for finding in index.case.findings if finding.id in ids)


def _may_affect_running_guest(finding: Finding) -> bool:
    """Return whether a finding that names a guest is more than a failed job, so that its causes matter too."""
    return is_failure(finding) and (finding.impact.effect != "unknown" or finding.class_ in _IMPAIR_GUESTS)
