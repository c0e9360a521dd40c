"""Builds the fleet document, one cluster at a time."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.case.fleet_schema import (
    MOST_NAMED_CLUSTERS,
    FleetCluster,
    FleetDocument,
    FleetFault,
    FleetFile,
    FleetGenerator,
    FleetRecurrence,
    FleetRisk,
    FleetRule,
    FleetTotals,
    RecurringRule,
)
from pveforensics.case.schema import Span
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.identity import SURE_BY_MACHINE_IDS
from pveforensics.fleet.correlations import VersionExposure, find_correlations
from pveforensics.fleet.occurrences import ClusterRecord, FaultOccurrence, format_time
from pveforensics.fleet.rows import FileRow, FindingRow
from pveforensics.model import LIKELY, FindingKind
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import sort_names
from pveforensics.timebase import DAY, Instant, merge_spans, rfc3339

RECENT_DAYS = 30


STALE_DAYS = 90


class FleetSummary:
    """Collects what the fleet document says about each cluster. `now_us` is the time that ages refer to."""

    def __init__(self, now_us: int) -> None:
        self._now_us = now_us
        self._clusters: list[FleetCluster] = []
        self._recurrences: list[FleetRecurrence] = []
        self._risks: list[FleetRisk] = []
        self._rules: dict[str, FleetRule] = {}
        self._exposure = VersionExposure()

    def add(self, cluster: ClusterRecord) -> None:
        """Add a cluster. Its cases are not kept."""
        self._clusters.append(_describe_cluster(cluster, self._now_us))
        self._recurrences.extend(find_recurrences(cluster))
        self._risks.extend(find_risks(cluster, self._now_us))
        self._exposure.add(cluster)
        for finding in (occurrence.finding for occurrence in cluster.occurrences):
            title = finding.rule_title or finding.rule
            self._rules.setdefault(finding.rule, FleetRule(title=title, class_=finding.class_, kind=finding.kind))

    def finish(self, files: Sequence[FileRow], generator: FleetGenerator) -> FleetDocument:
        """Return the document. `files` are all files that were given, sorted by path."""
        clusters = _in_order_of_urgency(self._clusters, self._recurrences, self._risks, self._now_us)
        for index, cluster in enumerate(clusters[:MOST_NAMED_CLUSTERS]):
            clusters[index] = replace(cluster, report=f"reports/{cluster.cluster_id}.html")
        ranks = {cluster.cluster_id: rank for rank, cluster in enumerate(clusters)}
        versions = [
            replace(each, still_running=sorted(each.still_running, key=ranks.__getitem__))
            for each in find_correlations(self._exposure)
        ]
        by_status = group_by_key(_describe_files(files))
        return FleetDocument(
            generator=generator,
            totals=self._totals(files),
            rules=dict(sorted(self._rules.items())),
            clusters=clusters,
            recurrences=sort_recurrences(self._recurrences),
            recurring_rules=sum_by_rule(self._recurrences),
            versions=versions,
            risks=sort_risks(self._risks),
            unread=by_status["not_analyzed"],
            partial=by_status["partial"],
            duplicates=by_status["duplicate"],
        )

    def _totals(self, files: Sequence[FileRow]) -> FleetTotals:
        statuses = Counter(file.status for file in files)
        return replace(
            _count_clusters(self._clusters),
            files=len(files),
            analyzed=statuses["analyzed"],
            partial=statuses["partial"],
            duplicate=statuses["duplicate"],
            not_analyzed=statuses["not_analyzed"],
            clusters_with_recurrences=len({each.cluster_id for each in self._recurrences}),
            clusters_with_risks=len({risk.cluster_id for risk in self._risks if not is_stale(risk.age_days)}),
        )


def _describe_cluster(cluster: ClusterRecord, now_us: int) -> FleetCluster:
    newest = cluster.cases[-1]
    age_days = age_in_days(newest.rows.as_of_us, now_us)
    ongoing = [finding for finding in newest.rows.findings if finding.ongoing and finding.is_significant]
    ongoing.sort(
        key=lambda finding: (not finding.leads_report, finding.incident_rank, bool(finding.main), -finding.level)
    )
    periods = merge_spans((Instant(start), Instant(end)) for case in cluster.cases for start, end in case.rows.periods)
    # A truncated bundle or one without corosync.conf may lack the names.
    named = next((case for case in reversed(cluster.cases) if case.rows.identity.name), newest)
    return FleetCluster(
        cluster_id=cluster.cluster_id,
        customer=newest.file.customer,
        name=named.rows.identity.name,
        sure=min(case.sure for case in cluster.cases),
        nodes=sort_names(node.node for node in named.rows.nodes),
        cases=len(cluster.cases),
        case_id=newest.file.case_id,
        path=newest.file.path,
        ticket=newest.file.ticket,
        document=newest.file.document,
        as_of=format_time(newest.rows.as_of_us),
        age_days=age_days,
        stale=is_stale(age_days),
        status=newest.rows.status,
        unjudged=newest.rows.is_unjudged,
        severity=newest.rows.severity,
        headline=newest.rows.headline,
        ongoing=[_describe_fault(finding) for finding in ongoing],
        periods=[Span(start=start.iso(), end=end.iso()) for start, end in periods],
        faults=[_describe_fault(occurrence.finding.named_by_incident()) for occurrence in cluster.faults],
        new_faults=[_describe_fault(finding) for finding in _new_faults(cluster, now_us)],
    )


def _new_faults(cluster: ClusterRecord, now_us: int) -> Iterator[FindingRow]:
    """Yield the recent faults that are the first of their rule, if an earlier case could have shown that rule."""
    by_rule = group_by_key((each.finding.rule, each) for each in cluster.occurrences)
    for same_rule in by_rule.values():
        first = same_rule[0]
        start_us = first.start_us
        if start_us is None or not first.counts or now_us - start_us > RECENT_DAYS * DAY:
            continue
        earlier = (case.rows for case in cluster.cases if case.rows.periods and (case.rows.as_of_us or 0) < start_us)
        if any(first.finding.rule in rows.checked_rules() for rows in earlier):
            # A main failure that had happened before must not be called new.
            first_main = by_rule.get(first.finding.main_rule, same_rule)[0]
            is_main_new = first_main.finding.incident_id == first.finding.incident_id
            yield first.finding.named_by_incident() if is_main_new else first.finding


def _describe_fault(finding: FindingRow) -> FleetFault:
    return FleetFault(
        rule=finding.rule,
        subject=finding.subject,
        title=finding.title,
        criticality=finding.criticality,
        confidence=finding.confidence,
        nodes=list(finding.nodes),
        start=format_time(finding.start_us),
        action=finding.action,
        began_with=finding.began_with,
        incident_severity=finding.incident_severity,
        recovered=finding.recovered,
    )


def _describe_files(files: Sequence[FileRow]) -> Iterator[tuple[str, FleetFile]]:
    """Yield the status and the description of each file."""
    paths = {file.case_id: file.path for file in files if not file.duplicate_of}
    for file in files:
        original = paths.get(file.duplicate_of, "")
        yield file.status, FleetFile(path=file.path, reason=file.reason, customer=file.customer, duplicate_of=original)


def _in_order_of_urgency(
    clusters: Sequence[FleetCluster], recurrences: Sequence[FleetRecurrence], risks: Sequence[FleetRisk], now_us: int
) -> list[FleetCluster]:
    """Sort the clusters by their recent ongoing failures, then recent faults, then lasting or recurring faults.

    A fault that recurs counts as recent for `STALE_DAYS`. Stale clusters come last.
    """
    recent_from, active_from = (rfc3339(max(0, now_us - days * DAY)) for days in (RECENT_DAYS, STALE_DAYS))
    recurring = group_by_key((each.cluster_id, each) for each in recurrences)
    at_risk = group_by_key((each.cluster_id, each) for each in risks)

    def urgency(cluster: FleetCluster) -> tuple[int, ...]:
        repeated = recurring[cluster.cluster_id]
        worst = _worst_level([*cluster.ongoing, *repeated])
        recent = [fault for fault in cluster.faults if (fault.start or "") >= recent_from]
        active = [each for each in repeated if (each.last or "") >= active_from]
        return (
            not cluster.stale,
            _worst_level(cluster.ongoing) if _is_recent(cluster) else 0,
            _worst_level([*recent, *active]),
            worst,
            sum(each.occurrences for each in repeated if _worst_level([each]) == worst),
            severity_rank(cluster.severity),
            _worst_level(at_risk[cluster.cluster_id]),
            -(cluster.age_days or 0),
        )

    return sorted(clusters, key=urgency, reverse=True)


def _worst_level(entries: Sequence[FleetFault | FleetRecurrence | FleetRisk]) -> int:
    return max((severity_rank(each.criticality) for each in entries), default=0)


def _is_recent(cluster: FleetCluster) -> bool:
    return cluster.age_days is not None and cluster.age_days <= RECENT_DAYS


def _count_clusters(clusters: Sequence[FleetCluster]) -> FleetTotals:
    times = [time for cluster in clusters for span in cluster.periods for time in (span.start, span.end) if time]
    return FleetTotals(
        clusters=len(clusters),
        customers=len({cluster.customer for cluster in clusters} - {""}),
        start=min(times, default=None),
        end=max(times, default=None),
        recent_days=RECENT_DAYS,
        stale_days=STALE_DAYS,
        recent_clusters=sum(map(_is_recent, clusters)),
        stale_clusters=sum(cluster.stale for cluster in clusters),
        clusters_matched_by_name=sum(cluster.sure < SURE_BY_MACHINE_IDS for cluster in clusters),
    )


def find_recurrences(cluster: ClusterRecord) -> Iterator[FleetRecurrence]:
    """Yield each rule and subject that occurred at least twice, in at least two cases."""
    by_fault = group_by_key(((each.finding.rule, each.finding.subject), each) for each in cluster.faults)
    for occurrences in by_fault.values():
        cases = {each.case_id for occurrence in occurrences for each in occurrence.sightings if each.finding.is_fault}
        if len(occurrences) > 1 and len(cases) > 1:
            yield _recurrence(cluster.cluster_id, occurrences, len(cases))


def sort_recurrences(recurrences: Iterable[FleetRecurrence]) -> list[FleetRecurrence]:
    """Return the recurrences with the most severe and most frequent first."""
    return sorted(
        recurrences,
        key=lambda each: (
            -severity_rank(each.criticality),
            -each.occurrences,
            each.cluster_id,
            each.rule,
            each.subject,
        ),
    )


def sum_by_rule(recurrences: Iterable[FleetRecurrence]) -> list[RecurringRule]:
    """Return one sum for each rule, with the most severe and most widespread first."""
    by_rule = group_by_key((each.rule, each) for each in recurrences)
    sums = [_sum(rule, same) for rule, same in by_rule.items()]
    return sorted(
        sums, key=lambda each: (-severity_rank(each.criticality), -each.clusters, -each.occurrences, each.rule)
    )


def _recurrence(cluster_id: str, occurrences: Sequence[FaultOccurrence], cases: int) -> FleetRecurrence:
    findings = [occurrence.finding for occurrence in occurrences]
    # If the incidents had different main failures, only the finding that they share has recurred.
    if len({finding.main_rule for finding in findings}) == 1:
        findings = [finding.named_by_incident() for finding in findings]
    last = findings[-1]
    return FleetRecurrence(
        cluster_id=cluster_id,
        rule=last.rule,
        subject=last.subject,
        nodes=sort_names({node for finding in findings for node in finding.nodes}),
        occurrences=len(occurrences),
        cases=cases,
        last=format_time(occurrences[-1].start_us),
        times=[format_time(occurrence.start_us) for occurrence in occurrences],
        criticality=max((finding.criticality for finding in findings), key=severity_rank),
        possible=sum(finding.confidence >= LIKELY for finding in findings) < 2,
        title=last.title,
        action=last.action,
        began_with=last.began_with,
    )


def _sum(rule: str, recurrences: Sequence[FleetRecurrence]) -> RecurringRule:
    times = sorted(time for each in recurrences for time in each.times if time)
    return RecurringRule(
        rule=rule,
        criticality=max((each.criticality for each in recurrences), key=severity_rank),
        clusters=len({each.cluster_id for each in recurrences}),
        occurrences=len(times),
        last=times[-1],
        months=dict(Counter(time[: len("2026-11")] for time in times)),
    )


def age_in_days(as_of_us: int | None, now_us: int) -> int | None:
    """Return the number of whole days since a time. A time in the future has the age 0."""
    return None if as_of_us is None else max(0, (now_us - as_of_us) // DAY)


def is_stale(age_days: int | None) -> bool:
    """Return whether a case is undated or too old to say anything about today."""
    return age_days is None or age_days > STALE_DAYS


def find_risks(cluster: ClusterRecord, now_us: int) -> Iterator[FleetRisk]:
    """Yield one risk for each rule that found a state in the newest complete case."""
    newest = next((case.rows for case in reversed(cluster.cases) if case.file.status == "analyzed"), None)
    if newest is None:
        return
    age_days = age_in_days(newest.as_of_us, now_us)
    states = (each for each in newest.findings if each.kind == FindingKind.STATE and each.is_significant)
    for rule, findings in group_by_key((each.rule, each) for each in states).items():
        worst = max(findings, key=lambda finding: finding.level)
        yield FleetRisk(
            cluster_id=cluster.cluster_id,
            rule=rule,
            nodes=sort_names({node for finding in findings for node in finding.nodes}),
            as_of=format_time(newest.as_of_us),
            age_days=age_days,
            status="unknown" if is_stale(age_days) else "present",
            criticality=worst.criticality,
            title=worst.title,
            action=worst.action,
        )


def sort_risks(risks: Iterable[FleetRisk]) -> list[FleetRisk]:
    """Return the present risks before the unknown ones, each with the most severe and most recent first."""
    return sorted(
        risks,
        key=lambda risk: (
            is_stale(risk.age_days),
            -severity_rank(risk.criticality),
            risk.age_days or 0,
            risk.cluster_id,
            risk.rule,
        ),
    )
