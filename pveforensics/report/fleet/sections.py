"""Prepares the tables that follow the top of the overview page."""

from collections.abc import Sequence

from msgspec import Struct

from pveforensics.case.fleet_schema import FleetCluster, FleetFile, FleetRisk, VersionCorrelation
from pveforensics.common.grouping import group_by_key
from pveforensics.model import join_names
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words
from pveforensics.report.fleet.content import FleetContent, version_name
from pveforensics.report.labels import STATUSES, UNJUDGED, label_of
from pveforensics.report.phrases import as_sentence, capitalize, known_times
from pveforensics.timebase import SECOND, duration_words

_SMALL_GROUP = 20  # In a smaller group, a single cluster changes the share by more than five points.


class RiskGroup(Struct, frozen=True):
    """The clusters with one kind of configuration risk. Those in `unknown` have no recent evidence."""

    title: str
    present: int
    unknown: int
    risks: list[FleetRisk]
    """The newest evidence comes first."""


def group_risks(content: FleetContent) -> list[RiskGroup]:
    """Return a group for each rule, with the current and most severe risks first."""
    groups = group_by_key((risk.rule, risk) for risk in content.document.risks)
    return sorted((_risk_group(content, rule, risks) for rule, risks in groups.items()), key=_urgency, reverse=True)


def _risk_group(content: FleetContent, rule: str, risks: Sequence[FleetRisk]) -> RiskGroup:
    titles = {risk.title for risk in risks}
    # The title of a finding says what is wrong, whereas that of its rule may only name what was checked.
    title = content.sentence(risks[0].title).removesuffix(".") if len(titles) == 1 else ""
    present = {risk.cluster_id for risk in risks if risk.status == "present"}
    unknown = {risk.cluster_id for risk in risks} - present
    newest_first = sorted(risks, key=lambda risk: risk.as_of or "", reverse=True)
    return RiskGroup(title or content.rule_title(rule), len(present), len(unknown), newest_first)


def _urgency(group: RiskGroup) -> tuple[bool, int, int]:
    return group.present > 0, max(severity_rank(risk.criticality) for risk in group.risks), group.present


def explain_correlation(version: VersionCorrelation) -> str:
    """Return the sentences that strengthen or weaken a correlation."""
    sentences = []
    free, changed = version.free_since
    if changed:
        clusters = count_words(changed, "affected cluster")
        sentences.append(f"The fault was not seen again in {free:,} of {clusters} that changed the version.")
    if version.same_as:
        companions = join_names([version_name(each) for each in version.same_as], 3)
        sentences.append(f"The data cannot separate this version from {companions}.")
    (_, with_version), (_, without_version) = version.with_, version.without
    if min(with_version, without_version) < _SMALL_GROUP:
        sentences.append("The numbers are small, so treat this with caution.")
    return " ".join(sentences)


def describe_state(cluster: FleetCluster) -> str:
    """Return the state of a cluster at the end of its newest logs."""
    if cluster.ongoing:
        return "Ongoing failure"
    return UNJUDGED if cluster.unjudged else label_of(STATUSES, cluster.status)


def logged_time(cluster: FleetCluster) -> str:
    """Return how much time the logs of a cluster cover in total."""
    periods = [known_times(period.start, period.end) for period in cluster.periods]
    return duration_words(sum(max(edges) - min(edges) for edges in periods if edges) / SECOND)


def group_files(files: Sequence[FleetFile]) -> list[tuple[str, list[FleetFile]]]:
    """Return each reason with its files, the most common reason first."""
    groups = group_by_key((_reason_as_sentence(file.reason), file) for file in files)
    return sorted(groups.items(), key=lambda group: -len(group[1]))


def _reason_as_sentence(reason: str) -> str:
    """Return a reason as a sentence. One that starts with a file name keeps its case."""
    starts_with_word = reason.partition(" ")[0].isalpha()
    return as_sentence(capitalize(reason) if starts_with_word else reason) or "The reason is unknown."
