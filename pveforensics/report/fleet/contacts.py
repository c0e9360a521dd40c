"""Says whom to contact first, and why."""

import itertools
from collections.abc import Iterator

from msgspec import Struct

from pveforensics.case.fleet_schema import FleetCluster, FleetFault, FleetRecurrence, FleetRisk, VersionCorrelation
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words
from pveforensics.report.fleet.content import FleetContent, is_within, mark_possible, version_name

_MOST_CONTACTS = 4


class Contact(Struct, frozen=True):
    """A reason to contact the owner of a cluster or, without a cluster, everyone who runs a version."""

    reason: str
    detail: str
    action: str = ""
    criticality: str = "info"
    cluster: FleetCluster | None = None
    version: VersionCorrelation | None = None

    def as_text(self, content: FleetContent) -> str:
        """Return the whole entry as plain text, with the name of its cluster."""
        label = f"{content.labels[self.cluster.cluster_id]}:" if self.cluster else ""
        return " ".join(filter(None, (label, self.reason, self.detail, self.action)))


def first_contacts(content: FleetContent) -> list[Contact]:
    """Return the most urgent clusters in the order of the document, and then the first version that is still in use."""
    in_use = [version for version in content.document.versions if version.still_running]
    notices = [_version_notice(content, version) for version in in_use[:1]]
    contacts = filter(None, (contact_for(content, cluster) for cluster in content.named.values()))
    return [*itertools.islice(contacts, _MOST_CONTACTS - len(notices)), *notices]


def contact_for(content: FleetContent, cluster: FleetCluster) -> Contact | None:
    """Return the strongest reason to contact the owner of a cluster, or None if there is none."""
    reasons = next(filter(None, _reasons_by_urgency(content, cluster)), [])
    return max(reasons, key=lambda reason: severity_rank(reason.criticality), default=None)


def _reasons_by_urgency(content: FleetContent, cluster: FleetCluster) -> Iterator[list[Contact]]:
    """Yield groups of reasons in the order by which the document sorts its clusters."""
    now, totals = content.document.generator.now, content.totals
    ongoing = [_ongoing_failure(content, cluster, fault) for fault in cluster.ongoing[:1]]
    if cluster.age_days is not None and cluster.age_days <= totals.recent_days:
        yield ongoing

    recurrences = sorted(content.recurrences.get(cluster.cluster_id, []), key=lambda each: -each.occurrences)
    active = [each for each in recurrences if is_within(each.last, totals.stale_days, now)]
    recent = [_past_fault(content, cluster, fault) for fault in content.recent_faults(cluster)]
    yield [_recurring_fault(content, cluster, each) for each in active] + recent
    yield ongoing + [_recurring_fault(content, cluster, each) for each in recurrences]
    yield _minor_reasons(content, cluster)


def _minor_reasons(content: FleetContent, cluster: FleetCluster) -> list[Contact]:
    """Return the single faults that are not much older than the newest logs, and the configuration risks."""
    faults = [each for each in cluster.faults if is_within(each.start, content.totals.stale_days, cluster.as_of)]
    risks = [_risk(content, cluster, risk) for risk in content.risks.get(cluster.cluster_id, [])]
    return [_past_fault(content, cluster, fault) for fault in reversed(faults)] + risks


def _ongoing_failure(content: FleetContent, cluster: FleetCluster, fault: FleetFault) -> Contact:
    detail = f"This was ongoing when the logs ended on {content.date_and_age(cluster.as_of)}."
    detail += _describe_beginning(content, fault.began_with, fault.start)
    action = content.sentence(fault.action, fault.start)
    return Contact(content.describe_fault(fault), detail, action, fault.criticality, cluster)


def _recurring_fault(content: FleetContent, cluster: FleetCluster, recurrence: FleetRecurrence) -> Contact:
    reason, detail = describe_recurrence(content, recurrence)
    detail += _describe_beginning(content, recurrence.began_with, recurrence.last)
    action = content.sentence(recurrence.action, recurrence.last)
    return Contact(reason, detail, action, recurrence.criticality, cluster)


def _past_fault(content: FleetContent, cluster: FleetCluster, fault: FleetFault) -> Contact:
    ending = ", and the logs show a recovery" if fault.recovered else ""
    detail = f"This happened on {content.date(fault.start)}{ending}."
    detail += _describe_beginning(content, fault.began_with, fault.start)
    if recurrences := content.recurrences.get(cluster.cluster_id):
        detail += f" The cluster has had {count_words(len(recurrences), 'recurring fault')}."
    action = content.sentence(fault.action, fault.start)
    return Contact(content.describe_fault(fault), detail, action, fault.incident_severity or fault.criticality, cluster)


def _describe_beginning(content: FleetContent, root_title: str, time: str | None) -> str:
    """Return a sentence to append about the root cause of an incident, or an empty string."""
    return f" Start of the incident: {content.sentence(root_title, time)}" if root_title else ""


def _risk(content: FleetContent, cluster: FleetCluster, risk: FleetRisk) -> Contact:
    reason = content.sentence(risk.title or content.rule_title(risk.rule))
    detail = f"This is a configuration risk as of {content.date_and_age(risk.as_of)}."
    return Contact(reason, detail, content.sentence(risk.action), risk.criticality, cluster)


def describe_recurrence(content: FleetContent, recurrence: FleetRecurrence) -> tuple[str, str]:
    """Return a sentence about what happened, and one about how often."""
    title = (recurrence.title or content.rule_title(recurrence.rule)) + mark_possible(is_possible=recurrence.possible)
    counts = f"{count_words(recurrence.occurrences, 'occurrence')} in {count_words(recurrence.cases, 'bundle')}"
    how_often = f"This happened on {content.date(recurrence.last)} and was the latest of {counts}."
    return content.sentence(title, recurrence.last), how_often


def describe_correlation(content: FleetContent, version: VersionCorrelation) -> str:
    """Return the rest of a sentence that starts with a version: the fault that it correlates with, and both counts."""
    (hit, total), (other_hit, other_total) = version.with_, version.without
    return (
        f"correlates with “{content.rule_title(version.rule)}”, which affected {hit:,} of {total:,} clusters "
        f"with this version and {other_hit:,} of {other_total:,} without it."
    )


def _version_notice(content: FleetContent, version: VersionCorrelation) -> Contact:
    reason = f"Review the {count_words(len(version.still_running), 'cluster')} last seen with {version_name(version)}."
    return Contact(reason, f"It {describe_correlation(content, version)}", version=version)
