"""Looks up and names the clusters, rules, versions and dates of a fleet document for all of its outputs."""

from collections import Counter
from collections.abc import Iterable

from pveforensics.case.fleet_schema import (
    MOST_NAMED_CLUSTERS,
    CompanionVersion,
    FleetCluster,
    FleetDocument,
    FleetFault,
    VersionCorrelation,
)
from pveforensics.common.grouping import group_by_key
from pveforensics.model import LIKELY, WallClock
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words, list_nodes
from pveforensics.report.clock import ReportClock
from pveforensics.report.labels import label_of
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line
from pveforensics.timebase import DAY

_LONGEST_NAME = 32
_LONGEST_SENTENCE = 160
_COMPONENTS = {
    "kernel": "kernel",
    "qemu": "QEMU",
    "zfs": "ZFS",
    "bios": "BIOS",
    "nic-firmware": "NIC firmware",
    "disk-firmware": "disk firmware",
}


def named_clusters(document: FleetDocument) -> list[FleetCluster]:
    """Return the clusters that the page names, the most urgent first. It links the `report` of each that has one."""
    return document.clusters[:MOST_NAMED_CLUSTERS]


class FleetContent:
    """A fleet document with its lists indexed by cluster. Dates are in UTC, because clusters are in many time zones."""

    def __init__(self, document: FleetDocument) -> None:
        self.document = document
        self.totals = document.totals
        self.clock = ReportClock(WallClock(), time_us(document.generator.now))
        self.named = {cluster.cluster_id: cluster for cluster in named_clusters(document)}
        self.labels = _label_clusters(self.named.values())
        self.recurrences = group_by_key((each.cluster_id, each) for each in document.recurrences)
        self.risks = group_by_key((each.cluster_id, each) for each in document.risks)
        self.ongoing = [cluster for cluster in document.clusters if cluster.ongoing and not cluster.stale]
        self.formerly_ongoing = [cluster for cluster in document.clusters if cluster.ongoing and cluster.stale]
        self.recently_affected = [cluster for cluster in document.clusters if self.recent_faults(cluster)]
        self.without_findings = [cluster for cluster in document.clusters if self._has_no_findings(cluster)]

    def _has_no_findings(self, cluster: FleetCluster) -> bool:
        """Return whether nothing was found although there are logs. Without logs, that would not be good news."""
        has_findings = cluster.faults or cluster.ongoing or self.risks.get(cluster.cluster_id)
        return bool(cluster.periods) and not has_findings and severity_rank(cluster.severity) == 0

    def recent_faults(self, cluster: FleetCluster) -> list[FleetFault]:
        """Return the last occurrence of each fault of the last days, the most severe first."""
        now, days = self.document.generator.now, self.totals.recent_days
        latest = {(each.rule, each.subject): each for each in cluster.faults if is_within(each.start, days, now)}
        newest_first = sorted(latest.values(), key=lambda fault: fault.start or "", reverse=True)
        return sorted(newest_first, key=lambda fault: -severity_rank(fault.criticality))

    def rule_title(self, rule: str) -> str:
        """Return the general name of a rule."""
        known = self.document.rules.get(rule)
        return clip(known.title if known and known.title else label_of({}, rule.replace("-", " ")), 80)

    def date(self, time: str | None) -> str:
        """Return `25 Nov`, with the year if it is not that of the run."""
        us = time_us(time)
        return "an unknown date" if us is None else self.clock.date(us)

    def date_and_age(self, time: str | None) -> str:
        """Return `25 Nov (6 days ago)`. Calendar days are counted, so that equal dates have equal ages."""
        us, now = time_us(time), self.clock.day
        days = 0 if us is None or now is None else now // DAY - us // DAY
        return f"{self.date(time)} ({count_words(days, 'day')} ago)" if days > 0 else self.date(time)

    def sentence(self, text: str, near: str | None = None) -> str:
        """Return a title or an action of a case as a plain sentence of limited length."""
        return as_sentence(clip(plain_prose(text, self.clock, time_us(near)), _LONGEST_SENTENCE))

    def describe_fault(self, fault: FleetFault) -> str:
        """Return the title of a fault as a sentence, which says so if the fault is only possible."""
        title = fault.title or self.rule_title(fault.rule)
        return self.sentence(title + mark_possible(is_possible=fault.confidence < LIKELY), fault.start)


def is_within(time: str | None, days: int, end: str | None) -> bool:
    """Return whether a time is known to be no more than `days` before `end`."""
    us, end_us = time_us(time), time_us(end)
    return us is not None and end_us is not None and us >= end_us - days * DAY


def mark_possible(*, is_possible: bool) -> str:
    """Return what follows the title of a fault that is neither confirmed nor likely."""
    return " (possible)" if is_possible else ""


def version_name(version: VersionCorrelation | CompanionVersion) -> str:
    """Return `kernel 6.8.12-9-pve` or `NIC firmware 9.20`."""
    return f"{clip(_COMPONENTS.get(version.component, version.component))} {clip(version.version)}"


def clip(text: str, longest: int = _LONGEST_NAME) -> str:
    """Return a text on one line, with an ellipsis in place of whatever exceeds `longest` characters."""
    line = as_one_line(text)
    return line if len(line) <= longest else f"{line[: longest - 1].rstrip()}…"


def _label_clusters(clusters: Iterable[FleetCluster]) -> dict[str, str]:
    """Return a unique label for each cluster id, such as `iris-labs / prod`. Equal labels are numbered."""
    labels = {cluster.cluster_id: _label_cluster(cluster) for cluster in clusters}
    counts = Counter(labels.values())
    seen: Counter[str] = Counter()
    # The ids give the order, so that a cluster keeps its number when it becomes more or less urgent.
    for cluster_id, label in sorted(labels.items()):
        if counts[label] > 1:
            seen[label] += 1
            labels[cluster_id] = f"{label} ({seen[label]})"
    return labels


def _label_cluster(cluster: FleetCluster) -> str:
    name = clip(cluster.name or list_nodes(cluster.nodes) or cluster.path.rpartition("/")[2]) or "unnamed cluster"
    return f"{clip(cluster.customer)} / {name}" if cluster.customer else name
