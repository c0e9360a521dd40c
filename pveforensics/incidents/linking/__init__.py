"""Groups findings into incidents, each with its root cause, its causal links and its trigger."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import time_order
from pveforensics.incidents.linking.grouping import group_findings, surrounding_findings
from pveforensics.incidents.linking.in_effect import CausePeriods, ResumedProblems
from pveforensics.incidents.linking.links import drop_implied_links, find_links, related_pairs
from pveforensics.incidents.linking.order import count_recurrences, make_incident
from pveforensics.incidents.linking.requirements import RequirementLinks
from pveforensics.incidents.reported_outages import ReportedOutages
from pveforensics.model import Criticality, Finding, History, Incident, Link
from pveforensics.outages.fold import outages_of
from pveforensics.rulepack.clauses import CausalPath
from pveforensics.timebase import FOREVER_US


class KnownLinks(NamedTuple):
    """The links and the related pairs of findings that an earlier bundle has established."""

    links: Sequence[Link] = ()
    related: Sequence[tuple[str, str]] = ()


def order_incidents(
    findings: Sequence[Finding], history: History, paths: Sequence[CausalPath], known: KnownLinks = KnownLinks()
) -> tuple[Incident, ...]:
    """Return the incidents in order of time, with the undated ones last.

    An incident is a group of related findings, or a single finding above `info`. Other `info` findings are attached to
    an incident in which they played a part.
    """
    by_id = {finding.id: finding for finding in sorted(findings, key=time_order)}
    incidents = _make_incidents(tuple(by_id.values()), paths, history, known)
    incidents.sort(key=lambda incident: (incident.start.us if incident.start else FOREVER_US, incident.id))
    return count_recurrences(incidents, by_id, {member.name for member in history.cluster.members})


def _make_incidents(
    findings: tuple[Finding, ...], paths: Sequence[CausalPath], history: History, known: KnownLinks
) -> list[Incident]:
    """Return the incidents of findings that are in order of time, without their guests and backups."""
    periods = CausePeriods(history.intervals, outages_of(history))
    related = related_pairs(findings, paths, history, periods)
    links = find_links(findings, paths, history, periods)
    requirements = RequirementLinks(findings, history.intervals)
    links = requirements.extend(links)
    related += requirements.find_related()
    related += ReportedOutages(periods.outages, history, findings).pair_findings()
    resumed = ResumedProblems(findings, history.node_periods)
    links = resumed.without_later_causes(links)
    settled = {frozenset((link.cause, link.effect)) for link in known.links}
    links = [*(link for link in links if frozenset((link.cause, link.effect)) not in settled), *known.links]
    related += known.related
    links_to = group_by_key((link.effect, link) for link in links)

    groups: list[list[Finding]] = []
    loose: list[Finding] = []
    pairs = [(link.cause, link.effect) for link in links] + related
    for group in group_findings(findings, pairs, periods, history.dependencies, resumed.continuations()):
        if len(group) == 1 and group[0].criticality is Criticality.INFO:
            loose += group
        else:
            groups.append(group)

    incidents = []
    for group, context in zip(groups, surrounding_findings(groups, loose), strict=True):
        members = {finding.id for finding in group}
        own_links = [link for finding in group for link in links_to[finding.id] if link.cause in members]
        incidents.append(make_incident(group, context, drop_implied_links(own_links)))
    return incidents
