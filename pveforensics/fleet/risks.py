"""Lists the configuration risks of a cluster with their age."""

from collections.abc import Iterable, Iterator

from pveforensics.case.fleet_schema import FleetRisk
from pveforensics.common.grouping import group_by_key
from pveforensics.fleet.occurrences import ClusterRecord, format_time
from pveforensics.model import Criticality, FindingKind
from pveforensics.model.wording import sort_names
from pveforensics.timebase import DAY

STALE_DAYS = 90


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
            -Criticality(risk.criticality).rank,
            risk.age_days or 0,
            risk.cluster_id,
            risk.rule,
        ),
    )
