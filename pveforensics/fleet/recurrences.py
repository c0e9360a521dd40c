"""Finds the faults that recur in a cluster, and sums them up by rule."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from pveforensics.case.fleet_schema import FleetRecurrence, RecurringRule
from pveforensics.common.grouping import group_by_key
from pveforensics.fleet.occurrences import ClusterRecord, FaultOccurrence, format_time
from pveforensics.model import LIKELY, Criticality
from pveforensics.model.wording import sort_names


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
        key=lambda each: (-_rank(each.criticality), -each.occurrences, each.cluster_id, each.rule, each.subject),
    )


def sum_by_rule(recurrences: Iterable[FleetRecurrence]) -> list[RecurringRule]:
    """Return one sum for each rule, with the most severe and most widespread first."""
    by_rule = group_by_key((each.rule, each) for each in recurrences)
    sums = [_sum(rule, same) for rule, same in by_rule.items()]
    return sorted(sums, key=lambda each: (-_rank(each.criticality), -each.clusters, -each.occurrences, each.rule))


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
        criticality=max((finding.criticality for finding in findings), key=_rank),
        possible=sum(finding.confidence >= LIKELY for finding in findings) < 2,
        title=last.title,
        action=last.action,
        began_with=last.began_with,
    )


def _sum(rule: str, recurrences: Sequence[FleetRecurrence]) -> RecurringRule:
    times = sorted(time for each in recurrences for time in each.times if time)
    return RecurringRule(
        rule=rule,
        criticality=max((each.criticality for each in recurrences), key=_rank),
        clusters=len({each.cluster_id for each in recurrences}),
        occurrences=len(times),
        last=times[-1],
        months=dict(Counter(time[: len("2026-11")] for time in times)),
    )


def _rank(criticality: str) -> int:
    return Criticality(criticality).rank
