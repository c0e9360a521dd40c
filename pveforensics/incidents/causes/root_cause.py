"""Why the main failure of an incident happened, and how certain that is. All of the top of the report uses this."""

from collections.abc import Sequence

from msgspec import Struct

from pveforensics.findings.time_order import start_us, time_order
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.certainty import (
    CAUSES,
    ONLY_POSSIBLE,
    certainty_as_cause,
    claimed_causes,
    doubt_about,
)
from pveforensics.incidents.causes.fences import (
    CUT_CLAUSES,
    diagnosis_of,
    has_lacked_link,
    mechanism_clause,
    missing_votes_clause,
    took_missing_votes,
)
from pveforensics.incidents.causes.prerequisites import full_storage_of
from pveforensics.incidents.failures import REQUIREMENT_RULE, failure_time, is_failure, is_problem, is_risk, nodes_of
from pveforensics.incidents.incident_view import IncidentView, is_same_failure
from pveforensics.incidents.linking.links import CLASSES, HA_CLASSES, names_as_cause, reach_all
from pveforensics.incidents.seriousness import is_more_harmful, seriousness_of
from pveforensics.model import (
    LIKELY,
    NODE_ENDING_CLASSES,
    POSSIBLE,
    Cause,
    CauseBasis,
    Course,
    Criticality,
    Ending,
    FailureHarm,
    Finding,
    GuestOutage,
)
from pveforensics.model.hedges import basis_at, hedge
from pveforensics.model.outages import Aspect, Depth, Outage
from pveforensics.timebase import MINUTE, SECOND

_LEAD_UP_US = 30 * MINUTE
"""A failure that began at least this long before the main failure is not part of the same event."""

_REACTION_US = 30 * SECOND
"""What fails this shortly before a node goes down is more likely a part of its crash."""

_STUCK_LOCKS = ("lock-held-by-task", "lock-without-task")
_EXCLUDING_RULES = (
    "corosync-address-missing",
    "corosync-packets-refused",
    "corosync-setup-broken",
    "corosync-traffic-blocked",
)
"""A node cannot be a member in these states, so they explain its lack of quorum without further evidence."""


class Explanation(Struct, frozen=True):
    """The reason for a failure as a clause, and the finding that describes it, if there is one.

    `confidence` is None if the reason is only known to have come before the failure.
    """

    clause: str
    confidence: float | None
    finding: Finding | None = None
    is_complete: bool = False
    """Whether the clause names every fault, so that no single finding is the root cause."""

    @property
    def conjunction(self) -> str:
        """Return the words that join the reason to the failure."""
        if self.confidence is None:
            return " after"
        return hedge(basis_at(self.confidence), ", {adverb}") + " because"


class RootCause(Struct, frozen=True):
    """Why the main failure happened. `finding` begins the chain, and is that failure itself if nothing led to it.

    `reason` is the step of the chain that explains the failure best, which need not be the first.
    """

    finding: Finding
    basis: CauseBasis
    confidence: float | None = None
    reason: Explanation | None = None


def decide_cause(index: CaseIndex, view: IncidentView, outages: Sequence[Outage]) -> RootCause:
    """Return the cause of an incident's main failure, with how it is known and how certain it is."""
    head = view.head
    if required := _find_required_cause(index, view) or _find_closed_target(view):
        confidence = min(head.confidence, required.confidence)
        need = Explanation(required.headline.reason, confidence, required)
        return RootCause(required, CauseBasis.LINKED, confidence, need)
    root = _find_root(view)
    reason = _explain(index, view)
    if reason is not None and reason.is_complete:
        return RootCause(root, CauseBasis.STATED, head.confidence, reason)
    if root.id != head.id:
        return RootCause(root, CauseBasis.LINKED, _certainty_of_root(head, root, reason), reason)
    if reason is not None:
        basis = CauseBasis.STATED if head.headline.because else CauseBasis.WEIGHED
        return RootCause(root, basis, _certainty_of_reason(head, reason), reason)
    if causes := claimed_causes(head):
        return RootCause(root, CauseBasis.WEIGHED, causes[0].confidence)
    if storage := _find_full_storage(view, outages):
        return RootCause(root, CauseBasis.WEIGHED, LIKELY, Explanation(f"storage {storage} was full", LIKELY))
    return RootCause(root, CauseBasis.UNKNOWN)


def _find_full_storage(view: IncidentView, outages: Sequence[Outage]) -> str:
    """Return the storage of a guest that was full when the guest failed without logging an error of its own."""
    if view.head.headline.detail:
        return ""
    if named := full_storage_of(view.head):
        return named
    full = (outage.capability.name for outage in outages if outage.capability.aspect is Aspect.SPACE)
    return next(full, "") if view.depth is Depth.GUEST else ""


def _find_required_cause(index: CaseIndex, view: IncidentView) -> Finding | None:
    """Return the only first cause of the main failure if it is a resource that the configuration shows to be needed."""
    if not index.requirement_users:
        return None
    uncaused = (cause for cause in find_ancestors(view) if not view.causes_of.get(cause.id))
    firsts = [cause for cause in uncaused if cause.class_ != "planned_shutdown"]
    if len({cause.headline.reason for cause in firsts}) != 1 or not firsts[0].headline.reason:
        return None
    cause = firsts[0]
    is_needed = any((cause.id, guest) in index.requirement_users for guest in view.head.guests)
    return cause if is_needed or cause.rule == REQUIREMENT_RULE else None


def _find_closed_target(view: IncidentView) -> Finding | None:
    """Return the obstacle on the target of a failed transfer, which says more than the error of the SSH client."""
    causes = view.look_up(view.causes_of.get(view.head.id, ()))
    obstacles = (cause for cause in causes if cause.rule == "node-closed-to-transfers")
    return next((cause for cause in obstacles if not set(cause.evidence).isdisjoint(view.head.evidence)), None)


def _certainty_of_reason(head: Finding, reason: Explanation) -> float:
    """Return the confidence of a reason. One that a line states is in doubt only if its finding is."""
    confidence = reason.confidence or _limit_of_link(head, reason.finding or head)
    return confidence if head.confidence >= LIKELY else min(confidence, head.confidence)


def cause_name(cause: str) -> str:
    """Return the display name of a cause."""
    return str(CAUSES.get(cause, {}).get("name", cause.replace("_", " ")))


def _find_root(view: IncidentView) -> Finding:
    """Return the first link in the chain that led to the main failure; the failure itself if nothing led to it."""
    ancestors = find_ancestors(view)
    if crash := _crash_during_planned_work(view, ancestors):
        return crash
    if not ancestors:
        return view.head
    first = next((cause for cause in ancestors if cause.id == view.incident.root), ancestors[0])
    return _first_of_series(view, first)


def _first_of_series(view: IncidentView, cause: Finding) -> Finding:
    """Return the first occurrence of a hardware fault, such as the first of the errors that a disk had over weeks."""
    if cause.class_ != "hardware_error":
        return cause
    series = (other for other in view.findings if (other.rule, other.subject) == (cause.rule, cause.subject))
    return min(series, key=time_order)


def _crash_during_planned_work(view: IncidentView, ancestors: Sequence[Finding]) -> Finding | None:
    """Return the crash of another node that coincided with planned work. The crash is the fault, not the work."""
    if not any(each.id == view.incident.root and each.class_ == "planned_shutdown" for each in ancestors):
        return None
    effects = {link.effect for link in view.incident.links}
    crashes = (each for each in ancestors if each.is_node_end and each.id not in effects)
    return next((each for each in crashes if set(each.nodes).isdisjoint(view.head.nodes)), None)


def _explain(index: CaseIndex, view: IncidentView) -> Explanation | None:
    """Return the best reason for the main failure: the one that it states, a linked finding, or its weighed cause."""
    head = view.head
    if head.headline.because and not _is_storage_without_network(view):
        guests = {guest for finding in view.group for guest in finding.guests}
        plural = head.headline.because_many if len(guests) > 1 else ""
        return Explanation(plural or head.headline.because, LIKELY if head.headline.inferred else 1.0)
    if votes := missing_votes_clause(index, view.group):
        return Explanation(votes, head.confidence, is_complete=True)
    causes = claimed_causes(head)
    weighed = causes[0] if causes and causes[0].confidence >= LIKELY else None
    linked = _linked_reason(view, weighed)
    if linked is not None:
        return _explain_by_link(index, view, linked, weighed)
    if weighed is None:
        return None
    clause = mechanism_clause(index, view.group, weighed.cause) or CAUSES.get(weighed.cause, {}).get("clause")
    return Explanation(clause, weighed.confidence) if clause else None


def _explain_by_link(index: CaseIndex, view: IncidentView, linked: Finding, weighed: Cause | None) -> Explanation:
    """Return a linked finding as the reason. One that took the very votes that were missing needs no weighing."""
    if diagnosis := diagnosis_of(linked):
        return Explanation(CUT_CLAUSES[diagnosis], LIKELY, linked)
    is_logged = certainty_as_cause(linked) >= LIKELY and took_missing_votes(index, view.group, view.with_equals(linked))
    confidence = view.head.confidence if is_logged else _confidence_of_link(view.head, linked, weighed)
    if confidence is None and linked.class_ == "network_failure" and has_lacked_link(index, view.group):
        confidence = LIKELY
    return Explanation(_reason_clause(view, linked), confidence, linked)


def _is_storage_without_network(view: IncidentView) -> bool:
    """Return whether a network failure led to that of a storage, whose own error then only says how this showed."""
    causes = view.look_up(view.causes_of.get(view.head.id, ()))
    return view.head.class_ == "storage_failure" and any(cause.class_ == "network_failure" for cause in causes)


def find_ancestors(view: IncidentView) -> list[Finding]:
    """Return the findings that led to the main failure, causes before their effects."""
    if not view.incident.links:
        return []
    ids = reach_all((finding.id for finding in view.group), view.causes_of)
    linked = (each for each in view.findings if each.id in ids)
    return [each for each in linked if not _restates(each, view.head) and not _is_outweighed(each, view.head)]


def find_graver_effects(view: IncidentView, ongoing: Sequence[Finding]) -> list[Finding]:
    """Return the worst kind of failure that HA made of the main one, a second instance, or a graver one that lasts."""
    lasting = (failure for failure in ongoing if failure.course is not Course.EVENT and view.is_headed_by_depth)
    graver = [failure for failure in lasting if _can_harm_guests(failure) and is_more_harmful(failure, view.head)]
    graver += (problem for problem in view.problems if _is_failed_recovery(problem, view))
    graver += _find_second_instances(view)
    worst = max(graver, key=seriousness_of, default=None)
    return [problem for problem in view.problems if is_same_failure(worst, problem)] if worst else []


def _can_harm_guests(failure: Finding) -> bool:
    """Return whether a failure concerns guests, and not only their jobs. Those of a storage are often not known."""
    if failure.jobs:
        return failure.impact.effect == "data_lost"
    return bool(failure.guests) or failure.class_ == "storage_failure"


def _find_second_instances(view: IncidentView) -> list[Finding]:
    """Return the findings that guests ran or may have run twice, unless the main failure says that of them."""
    doubled = [problem for problem in view.problems if _is_second_instance(problem)]
    stated = {guest for problem in doubled if problem in view.group for guest in problem.guests}
    return [problem for problem in doubled if not stated.issuperset(problem.guests)]


def _is_second_instance(problem: Finding) -> bool:
    is_possible = any(match.first.fields.get("by") == "forced_unseen" for match in problem.facts)
    return is_possible or problem.traits.harm is FailureHarm.RUNS_TWICE


def _is_failed_recovery(problem: Finding, view: IncidentView) -> bool:
    """Return whether HA could not start a guest of a lost node. A boot is no recovery."""
    ended = {node for end in view.group if end.is_node_end for node in end.nodes[:1]}
    is_elsewhere = bool(ended) and ended.isdisjoint(problem.nodes[:1])
    return is_elsewhere and problem.class_ in HA_CLASSES and problem.impact.effect == "down"


def find_interrupted_fault(view: IncidentView) -> Finding | None:
    """Return the failure that lasted until its node went down for no known reason. A manual reset looks like that."""
    head = view.head
    if head.class_ != "unclean_boot" or len(view.group) > 1 or find_ancestors(view) or claimed_causes(head):
        return None
    for problem in sorted(view.problems, key=time_order):
        is_hang = problem.class_ in ("storage_failure", "service_failure") and problem.ending is Ending.INTERRUPTED
        is_earlier = problem.start is not None and start_us(head) - problem.start.us >= _REACTION_US
        if is_hang and is_earlier and problem.nodes == head.nodes and not doubt_about(problem):
            return problem
    return None


def find_later_fault(view: IncidentView, outages: Sequence[GuestOutage]) -> Finding | None:
    """Return a service or storage that failed after its node went down and lasts or delayed a guest, or a stuck lock."""
    locks = (lock for lock in view.problems if lock.rule in _STUCK_LOCKS and view.head.class_ != "stuck_lock")
    if not view.head.is_node_end:
        return max(locks, key=time_order, default=None)
    delays = {key for outage in outages for key in outage.prolonged_by}
    later = (problem for problem in sorted(view.problems, key=time_order) if start_us(problem) > start_us(view.head))
    fault = next((problem for problem in later if _outlasts_node_end(view, problem, delays)), None)
    return fault or max(locks, key=time_order, default=None)


def _outlasts_node_end(view: IncidentView, problem: Finding, delays: set[str]) -> bool:
    if problem.class_ == "storage_failure":
        # The status names one that lasts.
        return problem.end is not None and not delays.isdisjoint(view.effects_of.get(problem.id, ()))
    is_independent = problem.class_ == "service_failure" and not view.causes_of.get(problem.id)
    return is_independent and (problem.id in delays or (problem.end is None and problem.recovered_by is None))


def find_lead_up(view: IncidentView) -> list[Finding]:
    """Return the earlier failures that did not cause the main failure but made its consequences worse.

    An example is a replication job that had been failing for days when HA recovered its guest from the replica.
    """
    failed = failure_time(view.head)
    if failed is None or not view.incident.links:
        return []
    consequences = reach_all([view.head.id], view.effects_of)
    contributing = reach_all(consequences, view.causes_of) - reach_all([view.head.id], view.causes_of)
    failures = (failure for failure in filter(is_failure, view.findings) if failure.id in contributing)
    return [failure for failure in failures if failure.start and failure.start.us < failed.us - _LEAD_UP_US]


def _is_outweighed(cause: Finding, head: Finding) -> bool:
    """Return whether a network finding (`cause`) is only a symptom of the main failure (`head`).

    A stalled or crashed node also drops off the network. That is assumed if the report names another cause for the main
    failure, and rates the network as less than possible.
    """
    weights = [each.confidence for each in head.causes if _describes(cause, each)]
    is_other_claimed = any(not _describes(cause, each) for each in claimed_causes(head))
    return cause.class_ == "network_failure" and is_other_claimed and max(weights, default=0) < POSSIBLE


def _restates(cause: Finding, head: Finding) -> bool:
    """Return whether a linked finding is the same failure again, as seen by another node or another log."""
    is_same_storage = cause.class_ == head.class_ and bool(set(cause.storages) & set(head.storages))
    is_same_crash = cause.class_ == head.class_ == "kernel_crash" and cause.nodes == head.nodes
    return cause.rule == head.rule or is_same_storage or is_same_crash or _is_only_lost_contact(cause, head)


def _is_only_lost_contact(cause: Finding, head: Finding) -> bool:
    """Return whether a finding shows no more than that the node stopped responding, which explains nothing."""
    if cause.class_ == "node_lost" and head.is_node_end:
        return set(cause.nodes) <= set(head.nodes)
    if cause.class_ != "network_failure" or not head.is_node_end:
        return False
    if head.causes and head.causes[0].cause != "network" and _describes(cause, head.causes[0]):
        return False  # The finding shows a specific fault, such as a wrong corosync key.
    is_weighed_as_other = bool(cause.causes) and cause.causes[0].cause != "network"
    return cause.criticality is Criticality.INFO or is_weighed_as_other


def _linked_reason(view: IncidentView, weighed: Cause | None) -> Finding | None:
    """Return the finding that best explains the main failure, among those that led to it, or None.

    The best one was still going on shortly before the failure. Among equals, the root cause wins.

    `weighed` is the likely cause of the main failure, such as `network`. If causes.toml has a wording for it, None is
    returned unless some candidate is about that cause. Such a candidate also replaces a best one that is not a problem,
    such as planned work.
    """
    root = _find_root(view)
    candidates = [each for each in find_ancestors(view) if each.headline.reason]
    candidates.sort(key=lambda each: (_was_over(each, view.head), each.id != root.id))
    if weighed is None or not CAUSES.get(weighed.cause, {}).get("clause"):
        return candidates[0] if candidates else None
    supporting = [each for each in candidates if _describes(each, weighed)]
    if not supporting:
        return None
    return candidates[0] if is_problem(candidates[0]) else supporting[0]


def _was_over(cause: Finding, effect: Finding) -> bool:
    """Return whether a cause had ended well before its effect, so that a finding between the two says more."""
    if cause.end is None or effect.start is None:
        return False
    # Storage that fails after a link has returned is not explained by the loss of that link.
    has_recovered = cause.ending is Ending.RECOVERY and cause.course is Course.OUTAGE
    margin_us = 0 if has_recovered and effect.class_ == "storage_failure" else 2 * MINUTE
    return cause.end.us < effect.start.us - margin_us


def _describes(finding: Finding, cause: Cause) -> bool:
    """Return whether a finding is of a class that shows this cause, such as a network failure for `network`."""
    return cause.cause in names_as_cause(finding) or finding.class_ in CAUSES.get(cause.cause, {}).get("classes", ())


def is_cause_settled(head: Finding, root: Finding) -> bool:
    """Return whether the root finding shows the leading cause of the main failure and states its own reason."""
    if head.class_ == "quorum_loss" and root.class_ == "planned_shutdown":
        return True
    return bool(root.headline.because and head.causes) and _describes(root, head.causes[0])


def _confidence_of_link(head: Finding, cause: Finding, weighed: Cause | None) -> float | None:
    """Return how certain it is that `cause` led to the main failure, or None if it is only known to precede it.

    A link by time and node alone only proves the order. A finding that is undated or doubtful is merely a possible
    cause, unless the failure's own weighing supports it.
    """
    if head.class_ == "quorum_loss" and cause.rule in _EXCLUDING_RULES:
        return min(head.confidence, cause.confidence)
    if weighed is not None and _describes(cause, weighed):
        if _was_stopped_on_request(cause):
            return head.confidence
        return min(weighed.confidence, certainty_as_cause(cause))
    if head.rule == "guest-paused-on-io-error" and cause.rule == "share-full" and cause.start is None:
        # By default, QEMU pauses only for lack of space (werror=enospc), so the two collected states need no times.
        return _limit_of_link(head, cause)
    failed = failure_time(head)
    if cause.start is None or failed is None or certainty_as_cause(cause) < LIKELY:
        return ONLY_POSSIBLE
    return None if cause.start.us <= failed.us else _limit_of_link(head, cause)


def _was_stopped_on_request(cause: Finding) -> bool:
    """Return whether a line states that a user or script ended a service, which leaves no other cause to weigh."""
    is_requested = any(claim.cause == "operator" and claim.confidence >= LIKELY for claim in cause.causes)
    return cause.class_ == "service_failure" and bool(cause.headline.because) and is_requested


def _limit_of_link(head: Finding, cause: Finding) -> float:
    """Return how certain a finding can be as the cause of the main failure, if only a link connects the two."""
    weights = [each.confidence for each in claimed_causes(head) if _describes(cause, each)]
    return min(LIKELY, head.confidence, certainty_as_cause(cause), max(weights, default=LIKELY))


def _reason_clause(view: IncidentView, cause: Finding) -> str:
    """Return the cause's reason, with the names of its nodes unless they are those of the failure."""
    equals: Sequence[Finding] = [each for each in view.findings if is_same_failure(cause, each)] or [cause]
    is_same_nodes = set(nodes_of(equals)) >= set(nodes_of(view.group))
    if cause.class_ == "planned_shutdown":
        is_same_nodes = is_same_nodes and not set(cause.nodes).isdisjoint(nodes_of(view.group))
    is_subject = view.head.headline.about == "nodes" or len(nodes_of(equals)) > 1
    # Corosync blocks pmxcfs on all members, so the node whose log shows it is no culprit.
    is_shared_block = cause.rule == "pmxcfs-blocked" and set(cause.nodes) < set(nodes_of(view.group))
    if (is_same_nodes or is_shared_block) and is_subject:
        return cause.headline.because if _was_stopped_on_request(cause) else cause.headline.reason
    return cause.headline.reason_elsewhere or cause.headline.reason


def _certainty_of_root(head: Finding, root: Finding, explanation: Explanation | None) -> float:
    """Return how certain it is that the finding `root` caused the main failure `head`.

    If the reason in the headline (`explanation`) is that same finding, its confidence applies. Otherwise, only a causal
    link connects the two, which is at most likely, and no more certain than another finding that the headline cites.
    """
    if explanation is None or explanation.confidence is None or explanation.finding is None:
        return _limit_of_link(head, root)
    if explanation.finding.id == root.id:
        return explanation.confidence
    return min(explanation.confidence, _limit_of_link(head, root))


def find_risks(index: CaseIndex, view: IncidentView) -> list[Finding]:
    """Return the configuration risks that would repeat this incident: those linked to it, or known for its causes."""
    own = [finding for finding in filter(is_risk, view.findings) if finding.criticality is not Criticality.INFO]
    rules = _rules_of_missing_redundancy(view)
    related = [finding for finding in index.findings_of_rules(rules) if finding not in own]
    current = (risk for risk in (*own, *related) if not risk.earlier)
    risks = [risk for risk in current if risk.id != view.head.id and risk.rule != REQUIREMENT_RULE]
    # The placement risk of a guest can be part of an incident in which it played no role.
    causes = {link.cause for link in view.incident.links}
    return sorted(risks, key=lambda risk: risk.class_ == "ha_replication_mismatch" and risk.id not in causes)


def _rules_of_missing_redundancy(view: IncidentView) -> set[str]:
    """Return the rules about redundancy in the cluster that would have prevented this incident."""
    if view.head.class_ != "network_failure" and not has_disrupted_cluster(view):
        return set()
    # A fault that only followed the failure, or that has a cause of its own, is not one that redundancy would prevent.
    faults = [fault for fault in (*find_ancestors(view), *view.group) if not _has_other_cause(fault)]
    return {rule for fault in faults for rule in CLASSES.get(fault.class_, {}).get("repeated_by", ())}


def has_disrupted_cluster(view: IncidentView) -> bool:
    """Return whether a fault affected quorum, HA or a node. A reboot during its repair does not count."""
    effects_on_cluster = {"quorum_loss", "near_miss", "ha_failure", *NODE_ENDING_CLASSES}
    of_fault = (finding for finding in view.findings if finding.id not in view.incident.during_repair)
    return any(finding.class_ in effects_on_cluster for finding in of_fault)


def _has_other_cause(fault: Finding) -> bool:
    """Return whether a network finding shows something other than a failed path, such as a wrong key."""
    if fault.class_ != "network_failure":
        return False
    return bool(claimed_causes(fault) or fault.traits.weighed_as or diagnosis_of(fault))
