"""Chooses the failures of an incident that its narrative mentions in addition to the first and the main one."""

from collections.abc import Collection, Sequence
from itertools import chain

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.causes.aggravations import AddedHarm
from pveforensics.incidents.causes.root_cause import find_ancestors
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.incident_view import (
    IncidentView,
    is_mirror,
    is_same_failure,
    is_same_job,
)
from pveforensics.incidents.linking.links import reach_all
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.seriousness import seriousness_of
from pveforensics.incidents.start_times import first_seen_in
from pveforensics.model import (
    Criticality,
    FailureHarm,
    Finding,
)
from pveforensics.timebase import MINUTE, SECOND

_MOST_STEPS_BETWEEN = 2
_MOST_CONSEQUENCES = 2
_SIGNS_OF_LOST_NODE = frozenset({"network_failure", "quorum_loss", "node_lost"})

_Group = Sequence[Finding]


def with_equals(view: IncidentView, finding: Finding) -> list[Finding]:
    """Return a finding together with those of the incident that the same sentence describes."""
    others = (other for other in view.findings if other.id != finding.id)
    return [finding, *(other for other in others if is_same_failure(finding, other))]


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


def find_steps_between(view: IncidentView, covered: Collection[Finding]) -> list[_Group]:
    """Return the weightiest failures between the first fault and the main failure, in order of time."""
    steps = sorted(filter(is_failure, find_ancestors(view)), key=seriousness_of, reverse=True)
    return _choose_distinct(view, steps, covered, _MOST_STEPS_BETWEEN)


def find_consequences(logs: LogContext, incident: AssessedIncident, covered: Collection[Finding]) -> list[_Group]:
    """Return the worst failures that the `covered` ones led to, and those of the incident that persist."""
    view, later = incident.view, incident.later_fault
    effects = reach_all((finding.id for finding in covered), view.effects_of) | _errors_that_reveal_fence(view)
    with_old_data = {row.guest for row in incident.impact if row.data_age_s or row.restart == "doubled"}
    by_jobs = group_by_key((finding.jobs, finding) for finding in view.findings if finding.jobs)
    candidates = []
    for finding in filter(is_failure, view.findings):
        if _is_second_start(incident, finding):
            continue
        matters = _is_worth_telling(incident, finding, effects) or finding.id in logs.ongoing or finding is later
        if matters and not _adds_nothing(view, finding, by_jobs[finding.jobs], with_old_data):
            candidates.append(finding)
    candidates.sort(key=lambda each: (each is later, each.id in logs.ongoing, seriousness_of(each)), reverse=True)
    chosen = _choose_distinct(view, candidates, covered, _MOST_CONSEQUENCES)
    return [group for group in chosen if not _began_earlier(logs, view, group)]


def _is_second_start(incident: AssessedIncident, failure: Finding) -> bool:
    """Return whether a recovery onto a replica is the start of a second instance, which has a sentence of its own."""
    started = {known.guest for known in incident.aggravations if known.harm is AddedHarm.SECOND_COPY}
    if failure.class_ != "ha_replication_mismatch" or started.isdisjoint(failure.guests):
        return False
    doubled = (each for each in incident.view.findings if each.traits.harm is FailureHarm.RUNS_TWICE)
    return any(each.start == failure.start and each.guests == failure.guests for each in doubled)


def _is_worth_telling(incident: AssessedIncident, failure: Finding, effects: Collection[str]) -> bool:
    """Return whether a failure is a serious effect. Without times, nothing shows that it is only a side effect."""
    if not (failure.start or failure.end or incident.at):
        return failure.criticality.rank >= Criticality.MEDIUM.rank
    if failure.class_ == "network_failure" and failure.headline.about == "guests":
        return not set(failure.guests).issubset(incident.view.head.guests)  # Nothing else names these guests.
    if failure.class_ == "unclean_boot" and incident.view.head.class_ == "network_failure":
        return True  # The reset of a node that was cut off is no effect of that, but it stopped its guests.
    if failure.rule == "guest-process-ended" and incident.view.head.is_node_end:
        return True  # Otherwise, the guest would seem to have gone down with that node.
    if failure.rule == "daemon-crashed" and incident.view.head.class_ == "service_failure":
        return False  # A daemon that only needed the failed one would read as a second fault.
    # A node that returns without its services is still out of service, whatever had taken it down.
    has_delayed_return = incident.view.head.is_node_end and failure.class_ == "service_failure"
    return (failure.id in effects or has_delayed_return) and failure.criticality.rank >= Criticality.HIGH.rank


def _errors_that_reveal_fence(view: IncidentView) -> set[str]:
    """Return the IDs of the HA errors that are the evidence for a fence. Without a start, it has no links to them."""
    lines = {line for fence in view.group if fence.class_ == "fencing" and not fence.start for line in fence.evidence}
    errors = (finding for finding in view.findings if finding.class_ == "ha_failure")
    return {error.id for error in errors if not lines.isdisjoint(error.evidence)}


def _began_earlier(logs: LogContext, view: IncidentView, group: _Group) -> bool:
    """Return whether a side effect began so long before the main failure that it would read as the cause."""
    at = first_seen_in(logs, view, group)
    failed = first_seen_in(logs, view, view.group)
    if at is None or failed is None:
        return False
    is_only_last_sign = at.meaning.is_latest and view.head.is_node_end
    return failed.us - at.us > (0 if is_only_last_sign else MINUTE)


def _choose_distinct(view: IncidentView, findings: _Group, covered: Collection[Finding], most: int) -> list[_Group]:
    """Return the first findings that add something to each other and to the `covered` ones, in order of time."""
    chosen: list[Finding] = []
    for finding in findings:
        if not any(_is_alike(finding, other) for other in chain(chosen, covered)):
            chosen.append(finding)
        if len(chosen) == most:
            break
    chosen.sort(key=lambda finding: (finding.start is None, start_us(finding)))
    return [with_equals(view, finding) for finding in chosen]


def _adds_nothing(view: IncidentView, consequence: Finding, of_same_jobs: _Group, with_old_data: set[str]) -> bool:
    """Return whether a consequence restates a failure or the impact, or is the noise of a node that went down."""
    head = view.head
    if _has_later_report(consequence, of_same_jobs):
        return True
    if head.is_node_end and consequence.class_ in _SIGNS_OF_LOST_NODE:
        is_on_survivors = set(consequence.nodes).isdisjoint(node for lost in view.group for node in lost.nodes)
        return not (consequence.class_ == "quorum_loss" and is_on_survivors)
    if head.class_ == "kernel_crash" and consequence.class_ == "unclean_boot" and consequence.nodes == head.nodes:
        # A node can survive an oops, so a reset is news unless it followed at once.
        return abs(start_us(consequence) - start_us(head)) < SECOND
    if {head.class_, consequence.class_} == {"replication_divergence", "replication_failure"}:
        return True
    return bool(consequence.guests) and with_old_data.issuperset(consequence.guests)


def _is_alike(one: Finding, other: Finding) -> bool:
    """Return whether a sentence about one finding would repeat a sentence about the other."""
    return one.rule == other.rule or is_mirror(one, other) or is_same_job(one, other)


def _has_later_report(job: Finding, findings: _Group) -> bool:
    """Return whether a logged run says when a job failed. The status of the job is dated by its last success."""
    reports = (other for other in findings if is_same_job(job, other) and other.rule != job.rule)
    return any(start_us(report) > start_us(job) for report in reports)
