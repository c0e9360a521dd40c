"""Chooses the failures that an incident lists: its chain from the first fault, and its worst effects."""

from collections.abc import Collection, Iterable, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.causes.aggravations import AddedHarm
from pveforensics.incidents.causes.root_cause import find_ancestors, find_lead_up
from pveforensics.incidents.failures import includes_lost_link, is_failure
from pveforensics.incidents.incident_view import IncidentView, is_mirror, is_same_job
from pveforensics.incidents.linking.links import reach_all
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.seriousness import seriousness_of
from pveforensics.incidents.start_times import first_seen_in
from pveforensics.model import Criticality, FailureHarm, Finding
from pveforensics.timebase import MINUTE, SECOND

_MOST_OF_EACH = 2
"""So many failures are listed between the first and the main one, and so many after it."""
_SIGNS_OF_LOST_NODE = frozenset({"network_failure", "quorum_loss", "node_lost"})
_LASTING_HARM_OF_FULL_DISK = ("pmxcfs-blocked", "scheduled-backup-missed")


def choose_failures(logs: LogContext, incident: AssessedIncident) -> list[Finding]:
    """Return one finding of each kind that matters. The others are symptoms, which the other activity has."""
    view = incident.view
    known = (view.head, incident.cause.finding, incident.interrupted_fault, find_earlier_fault(incident))
    chosen = [*filter(None, known), *view.failures_under_repair[:1], *incident.graver_effects[:1]]
    between = sorted(filter(is_failure, find_ancestors(view)), key=seriousness_of, reverse=True)
    chosen += _choose_distinct(between, chosen)
    effects = _choose_distinct(_find_effects(logs, incident, chosen), chosen)
    chosen += (effect for effect in effects if not _began_earlier(logs, view, effect))
    # Failed replication explains a loss of data, not the outage.
    chosen += [failure for failure in find_lead_up(view) if failure.class_ != "replication_failure"][:1]
    return list({failure.id: failure for failure in chosen}.values())


def find_earlier_fault(incident: AssessedIncident) -> Finding | None:
    """Return the network failure during which somebody shut down a node, or started a guest a second time."""
    root = incident.cause.finding
    if root.start is None or not (root.class_ == "planned_shutdown" or root.traits.harm is FailureHarm.RUNS_TWICE):
        return None
    faults = (fault for fault in incident.view.problems if fault.class_ in _SIGNS_OF_LOST_NODE and fault.start)
    lasting = (
        fault for fault in faults if start_us(fault) < start_us(root) and (fault.end or root.start) >= root.start
    )
    return min(lasting, key=lambda fault: (start_us(fault) // SECOND, -len(fault.guests)), default=None)


def _choose_distinct(findings: Iterable[Finding], listed: Sequence[Finding]) -> list[Finding]:
    """Return the first findings that repeat neither each other nor a `listed` one."""
    chosen: list[Finding] = []
    for finding in findings:
        if not any(_is_alike(finding, other) for other in (*listed, *chosen)):
            chosen.append(finding)
        if len(chosen) == _MOST_OF_EACH:
            break
    return chosen


def _is_alike(one: Finding, other: Finding) -> bool:
    is_same_links = includes_lost_link(one, other) or includes_lost_link(other, one)
    is_same_share = {one.rule, other.rule} == {"storage-offline", "nas-not-responding"} and one.nodes == other.nodes
    return one.rule == other.rule or is_same_links or is_same_share or is_mirror(one, other) or is_same_job(one, other)


def _find_effects(logs: LogContext, incident: AssessedIncident, chain: Sequence[Finding]) -> list[Finding]:
    """Return the serious failures that the `chain` led to and those that persist, the worst first."""
    view, later = incident.view, incident.later_fault
    effects = reach_all((finding.id for finding in chain), view.effects_of)
    by_jobs = group_by_key((finding.jobs, finding) for finding in view.findings if finding.jobs)
    in_impact = _find_guests_with_harmed_data(incident)
    candidates = []
    for finding in filter(is_failure, view.findings):
        matters = finding is later or finding.id in logs.ongoing or _is_serious(incident, finding, effects)
        matters |= _has_same_obstacle(finding, view.head)
        is_in_impact = bool(finding.guests) and in_impact.issuperset(finding.guests)
        if matters and not (
            is_in_impact or _is_noise(logs, view, finding) or _has_later_run(finding, by_jobs[finding.jobs])
        ):
            candidates.append(finding)
    candidates.sort(key=lambda each: (each is later, each.id in logs.ongoing, seriousness_of(each)), reverse=True)
    return sorted(candidates, key=lambda each: not _is_separate_stop(each, view.head))


def _find_guests_with_harmed_data(incident: AssessedIncident) -> set[str]:
    """Return the guests that came back with old data or ran twice, which the impact states."""
    guests = {row.guest for row in incident.impact if row.data_age_s or row.restart == "doubled"}
    return guests | {known.guest for known in incident.aggravations if known.harm is AddedHarm.SECOND_COPY}


def _has_same_obstacle(job: Finding, head: Finding) -> bool:
    return bool(job.jobs and job.error_kind) and job.error_kind == head.error_kind


def _is_separate_stop(failure: Finding, head: Finding) -> bool:
    """Return whether guests stopped for another reason than the main failure, which would otherwise get the blame."""
    is_reset_after_cut = failure.class_ == "unclean_boot" and head.class_ == "network_failure"
    return is_reset_after_cut or (failure.rule == "guest-process-ended" and head.is_node_end)


def _is_serious(incident: AssessedIncident, failure: Finding, effects: Collection[str]) -> bool:
    """Return whether a failure is a serious effect. Without times, nothing shows that it is only a side effect."""
    head = incident.view.head
    if not (failure.start or failure.end or incident.at):
        return failure.criticality.rank >= Criticality.MEDIUM.rank
    if failure.class_ == "network_failure" and failure.headline.about == "guests":
        # Nothing else names these guests, or says why they stayed out.
        return not set(failure.guests).issubset(head.guests) or end_us(failure) > end_us(head)
    if _is_separate_stop(failure, head):
        return True
    if head.class_ == "resource_exhaustion" and failure.id in effects and failure.rule in _LASTING_HARM_OF_FULL_DISK:
        return True
    # A node that returns without its services is still out of service, whatever had taken it down.
    has_delayed_return = head.is_node_end and failure.class_ == "service_failure"
    return (failure.id in effects or has_delayed_return) and failure.criticality.rank >= Criticality.HIGH.rank


def _is_noise(logs: LogContext, view: IncidentView, effect: Finding) -> bool:
    """Return whether an effect only restates the main failure."""
    head = view.head
    if effect.rule == "newer-data-after-failed-start":
        return True  # The move has a row of its own, and the status names the hazard.
    if effect.class_ == head.class_ == "service_failure" and not effect.guests:
        # A daemon that only needed the failed one would read as a second fault, unless it has stayed down alone.
        return head.id in logs.ongoing or effect.id not in logs.ongoing
    if effect.class_ == head.class_ == "resource_exhaustion":
        return (effect.start, effect.nodes, effect.guests) == (head.start, head.nodes, head.guests)
    if head.is_node_end and effect.class_ in _SIGNS_OF_LOST_NODE:
        is_on_survivors = set(effect.nodes).isdisjoint(node for lost in view.group for node in lost.nodes)
        return not (effect.class_ == "quorum_loss" and is_on_survivors)
    if head.class_ == "kernel_crash" and effect.class_ == "unclean_boot" and effect.nodes == head.nodes:
        # A node can survive an oops, so a reset is news unless it followed at once.
        return abs(start_us(effect) - start_us(head)) < SECOND
    return {head.class_, effect.class_} == {"replication_divergence", "replication_failure"}


def _has_later_run(job: Finding, of_same_jobs: Sequence[Finding]) -> bool:
    """Return whether a logged run says when a job failed. The status of the job is dated by its last success."""
    reports = (other for other in of_same_jobs if is_same_job(job, other) and other.rule != job.rule)
    return any(start_us(report) > start_us(job) for report in reports)


def _began_earlier(logs: LogContext, view: IncidentView, effect: Finding) -> bool:
    """Return whether a side effect began so long before the main failure that it would read as the cause."""
    at = first_seen_in(logs, view, view.with_equals(effect))
    failed = first_seen_in(logs, view, view.group)
    if at is None or failed is None:
        return False
    is_only_last_sign = at.meaning.is_latest and view.head.is_node_end
    return failed.us - at.us > (0 if is_only_last_sign else MINUTE)
