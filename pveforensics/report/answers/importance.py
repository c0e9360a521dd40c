"""Which incident leads: what still hurts goes before what healed, and what hit guests before what only made noise."""

from collections.abc import Iterable, Sequence

from pveforensics.case import schema
from pveforensics.report.phrases import criticality_rank, known_times, time_us

NO_FAILURE = frozenset(
    {"planned_shutdown", "evidence_gap", "misconfiguration", "near_miss"}
)  # classes that are told but are no failure
ENDS_OF_NODES = frozenset({"fencing", "unclean_boot", "kernel_crash", "node_lost"})

_TROUBLE_OF_CLUSTERS = frozenset({"fencing", "quorum_loss", "network_failure", "node_lost", "ha_failure", "near_miss"})

_SIDE_EFFECTS = frozenset(
    {"task_failure", "replication_failure", "service_failure", "storage_failure", "network_failure", "ha_failure"}
)
"""Classes of what fails for as long as a node is away, and goes on by itself when it is back."""

_MEDIUM, _SETTLED_US = criticality_rank("medium"), 600_000_000

_WEIGHTS = {
    "fencing": 96,
    "unclean_boot": 90,
    "kernel_crash": 88,
    "node_lost": 80,
    "ha_failure": 78,
    "replication_divergence": 74,
    "resource_exhaustion": 72,
    "storage_failure": 70,
    "ha_replication_mismatch": 62,
    "hardware_error": 60,
    "quorum_loss": 58,
    "replication_failure": 46,
    "service_failure": 44,
    "network_failure": 40,
    "stuck_lock": 38,
    "clock_jump": 34,
    "task_failure": 30,
}
"""How much each class hurts by itself; a finding that goes on, or that hit guests, weighs more."""

_STILL, _GUESTS, _LONG, _MINOR, _PLANNED = 30, 12, 14, 25, 25


class IncidentView:
    """Findings that belong together, cause first; `incident` is None for one that stands alone. `head` is the one that is the news."""

    def __init__(self, incident: schema.Incident | None, findings: Sequence[schema.Finding]) -> None:
        """Weigh the failures among the findings; where nothing failed, the first stands for them."""
        self.incident, self.findings = incident, findings
        # Those that were off by it, but not on purpose.
        self.guests = [each for each in incident.impact.guests if each.planned is not True] if incident else []
        failures = list(filter(is_failure, findings)) or findings[:1]
        ends_of_nodes = {
            node: each.start or "" for each in failures if each.class_ in ENDS_OF_NODES for node in each.nodes
        }

        def weigh(finding: schema.Finding) -> int:
            # what a node saw until it went down has no end that it could see
            unseen = bool(finding.nodes) and all(
                ends_of_nodes.get(node, "") > (finding.start or "") for node in finding.nodes
            )
            return weigh_finding(finding, hit_guests=bool(self.guests), may_be_over=unseen)

        weights = {finding.id: weigh(finding) for finding in failures}
        self.head = max(failures, key=lambda each: (weights[each.id], each.confidence, -(time_us(each.start) or 0)))
        self.weight = weights[self.head.id] + (_STILL if any(guest.down_to is None for guest in self.guests) else 0)
        starts, ends = known_times(*(each.start for each in failures)), known_times(*(each.end for each in failures))
        self.start, self.end = min(starts, default=None), max(starts + ends, default=None)
        self.backups = incident.impact.backups if incident else []
        self.key = self.head.rule, tuple(sorted(self.head.nodes))  # equal for incidents of one kind on the same nodes


def is_failure(finding: schema.Finding) -> bool:
    """True for what went wrong; a planned stop, a gap in the evidence, a weak setting and a near miss did not."""
    return finding.class_ not in NO_FAILURE and criticality_rank(finding.criticality) > 0


def weigh_finding(finding: schema.Finding, *, hit_guests: bool = False, may_be_over: bool = False) -> int:
    """How much a finding is the news; 0 for what is no failure."""
    if not is_failure(finding):
        return 0
    weight = _WEIGHTS.get(finding.class_, 30) + finding.headline.weight
    start, end = time_us(finding.start), time_us(finding.end)
    if finding.class_ not in ("fencing", "unclean_boot", "kernel_crash") and start is not None:
        weight += (0 if may_be_over else _STILL) if end is None else _LONG if end - start >= 60_000_000 else 0
    if finding.best_cause and finding.best_cause.cause == "planned" and end is not None:
        weight -= _PLANNED  # somebody meant it, and it is over
    stands_still = (
        finding.class_ == "storage_failure" and finding.criticality == "catastrophic"
    )  # with all guests whose disks lie on it
    weight += _GUESTS * (hit_guests or bool(finding.guests) or stands_still)
    return max(1, weight // 8, weight - _MINOR * max(0, 3 - criticality_rank(finding.criticality)))


def view_incidents(doc: schema.Document) -> tuple[IncidentView, ...]:
    """Every incident and every failure that stands alone, in order of time."""
    unplaced = {finding.id: finding for finding in doc.findings}
    views = []
    for incident in doc.incidents:
        found = tuple(unplaced.pop(key) for key in dict.fromkeys(incident.findings) if key in unplaced)
        failures = [finding for finding in found if is_failure(finding)]
        if failures and not _is_planned_work(incident, found, failures):
            views.append(IncidentView(incident, found))
        else:
            unplaced.update((finding.id, finding) for finding in found if finding not in failures)
    views += [IncidentView(None, (finding,)) for finding in unplaced.values() if is_failure(finding)]
    return tuple(sorted(views, key=lambda each: (each.start is None, each.start or 0)))


def _is_planned_work(
    incident: schema.Incident, findings: Sequence[schema.Finding], failures: Sequence[schema.Finding]
) -> bool:
    """True if all that failed came of a stop on purpose, harmed no guest, began before the node was back and was over soon after."""
    stops = {finding.id: finding for finding in findings if finding.class_ == "planned_shutdown"}
    own = {finding.id for finding in failures}
    if any(guest.planned is not True for guest in incident.impact.guests):
        return False
    for finding in failures:
        causes = {link.cause for link in incident.links if link.effect == finding.id}
        start, end = time_us(finding.start), time_us(finding.end)
        is_minor = finding.class_ in _SIDE_EFFECTS and criticality_rank(finding.criticality) <= _MEDIUM
        if not is_minor or start is None or end is None or not causes or not causes <= stops.keys() | own:
            return False
        backs = known_times(*(stops[cause].end for cause in causes & stops.keys()))
        if backs and (start >= max(backs) or end > max(backs) + _SETTLED_US):
            return False
    return True


def find_weakness(doc: schema.Document) -> IncidentView | None:
    """What is told where nothing failed: the gravest fault of the configuration that has a sentence of its own."""
    faults = [each for each in doc.findings if each.class_ == "misconfiguration" and each.headline.says]
    worst = max(faults, key=lambda each: criticality_rank(each.criticality), default=None)
    return (
        IncidentView(None, (worst,))
        if worst and criticality_rank(worst.criticality) >= criticality_rank("medium")
        else None
    )


def find_risks(doc: schema.Document, view: IncidentView | None) -> tuple[schema.Finding, ...]:
    """Settings that may repeat the incident, its own first: those of the cluster's network are no risk to a disk."""
    risks = [
        each for each in doc.findings if each.class_ == "misconfiguration" and criticality_rank(each.criticality) > 1
    ]
    if view is None:
        return tuple(risks)
    own = {each.id for each in view.findings}
    if _TROUBLE_OF_CLUSTERS.isdisjoint(each.class_ for each in view.findings):
        risks = [each for each in risks if each.id in own]
    return tuple(sorted(risks, key=lambda each: each.id not in own))


def lead_incident(views: Iterable[IncidentView]) -> IncidentView | None:
    """The one that the first sentence tells: the worst, and if the same came back later, the last of them."""
    every = tuple(views)
    worst = max(
        every,
        key=lambda each: (each.weight, criticality_rank(each.head.criticality), each.start or each.end or 0),
        default=None,
    )
    if worst is None:
        return None
    # With or without guests on the node it is the same trouble; what has not ended weighs more than that.
    alike = [each for each in every if each.key == worst.key and each.weight >= worst.weight - _GUESTS]
    return max(alike, key=lambda each: each.start or each.end or 0)
