"""The parts of every narrative that are not steps in time: why it became an outage, and what is unknown."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.causes.common_parts import CommonPart
from pveforensics.incidents.causes.fences import describe_earlier_fault
from pveforensics.incidents.causes.root_cause import cause_name, find_lead_up
from pveforensics.incidents.failures import (
    confidence_word,
    failure_time,
    is_failed_start,
    is_failure,
    is_only_observed,
    lines_of,
    quoted_reason,
    runs_twice,
)
from pveforensics.incidents.fix.conclusion import FixKind
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import LIKELY, Event, Finding, Interval
from pveforensics.model.changes import ChangeRole
from pveforensics.model.scope import UnloggedLinkLoss
from pveforensics.model.wording import list_guests, list_nodes, without_parentheses
from pveforensics.summary.accepted_findings import mark_if_accepted
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence, title_of, write_clause
from pveforensics.summary.gaps import describe_deciding_evidence
from pveforensics.summary.last_messages import describe_repetition
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.general import stated_reason
from pveforensics.summary.stories.plot import find_earlier_fault, with_equals
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import sentence_time
from pveforensics.timebase import duration_words

_TEST_OF_SHARED_SWITCH = "To determine the cause, check the uptime, log and power of any switch that the nodes share."


def tell_contributing(logs: LogContext, incident: AssessedIncident, covered: Collection[str]) -> Iterator[Statement]:
    """Yield why the fault became an outage. A fault without an outage needs no such explanation."""
    view = incident.view
    if not incident.is_outage:
        return
    if earlier_fault := describe_earlier_fault(incident.fence.lost_votes):
        yield Statement(kinds.CONTRIBUTING_FAULT, earlier_fault, lines_of(view.group))
    # Failed replication explains a loss of data, not the outage.
    lead_up = [finding for finding in find_lead_up(view) if finding.class_ != "replication_failure"]
    uncovered = [finding for finding in lead_up if finding.id not in covered]
    yield from _tell_lead_up(logs, view, uncovered, kinds.CONTRIBUTING_FAULT)
    root = incident.cause.finding
    is_uplink_told = root.rule == "card-lost-link" and bool(root.headline.lead)
    if incident.lost_uplinks and not is_uplink_told:
        uplink = incident.lost_uplinks[0]
        text = f"NIC {uplink.nic} is {uplink.description}."
        yield Statement(kinds.CONTRIBUTING_FAULT, text, uplink.evidence)
    for risk in incident.risks[:1]:
        if risk.id not in covered and incident.has_contributed(risk):
            text = mark_if_accepted(_describe_risk(logs, view, risk), risk)
            yield Statement(kinds.CONTRIBUTING_FAULT, text, lines_of([risk]))


def _describe_risk(logs: LogContext, view: IncidentView, risk: Finding) -> str:
    """Return a risk as a sentence. The title of a placement risk is a forecast, which is wrong once it came true."""
    has_come_true = any(link.cause == risk.id for link in view.incident.links)
    state = write_clause([risk], "present", logs)
    if has_come_true and state and risk.class_ == "ha_replication_mismatch":
        return as_sentence(state + stated_reason(risk))
    return as_sentence(title_of(risk))


def tell_old_replica(logs: LogContext, incident: AssessedIncident, covered: Collection[str]) -> Iterator[Statement]:
    """Yield the failed replication or the manual move because of which a guest was restarted with old data."""
    lead_up = (finding for finding in find_lead_up(incident.view) if finding.id not in covered)
    jobs = [finding for finding in lead_up if finding.class_ == "replication_failure"]
    yield from _tell_lead_up(logs, incident.view, jobs, kinds.OLD_DATA, "The replica was out of date because ")
    yield from _tell_manual_moves(incident)
    for failover in incident.view.findings:
        for match in failover.facts[:1]:
            if match.first.fields.get("diverged_at"):
                text = _describe_diverged_replica(failover, match.first.fields)
                yield Statement(kinds.OLD_DATA, text, lines_of([failover]))
            elif match.first.fields.get("maybe_copied_at"):
                text = _describe_possible_copy(match.first.fields)
                yield Statement(kinds.OLD_DATA, text, lines_of([failover]), at=failover.start)


def tell_current_replicas(starts: Sequence[Interval]) -> Iterator[Statement]:
    """Yield that a guest was restarted on a replica, and why that cost no data."""
    for start in starts:
        fields = start.fields
        text = (
            f"{list_guests([fields['guest']])} was started on {fields['node_after']} from its replica. "
            f"That replica was current, because {fields['node_before']} had replicated the guest again while it was down."
        )
        yield Statement(kinds.OLD_DATA, text, start.evidence, "replicated", start.start)


def _describe_possible_copy(recovery: Mapping[str, str]) -> str:
    return (
        f"Before the recovery, {recovery['node_before']} had booted and logged in to {recovery['node_after']} "
        f"at {recovery['maybe_copied_at']}, as a replication run does. "
        f"Such a run may have copied the newest data of {list_guests([recovery['guest']])}, but the logs do not prove it."
    )


def _tell_manual_moves(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that a guest has old data because somebody moved it to its replica."""
    for down in incident.guests:
        is_on_replica = bool(down.data_age_s) and "on_own_disks" not in down.interval.fields
        if is_on_replica and down.was_moved_by_hand and down.node_after:
            text = f"{list_guests([down.guest])} was moved manually to {down.node_after}, which had its replica."
            yield Statement(kinds.OLD_DATA, text, down.interval.evidence, "moved manually", down.down_from)


def _describe_diverged_replica(failover: Finding, fields: Mapping[str, str]) -> str:
    guest = list_guests([fields["guest"]])
    failure = f"had been failing for lack of a common snapshot since {fields['diverged_at']}"
    if failover.rule != "ran-on-old-replica":
        return f"The replica of {guest} was out of date because its replication {failure}."
    stay = f"{guest} ran on a replica on {fields['node_after']} with {fields['data']}"
    return f"{stay} until it returned to its original disks on {fields['node_before']}. Its replication {failure}."


def tell_overwritten_data(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that the writes which a failover left behind are gone. Only a listing rules out that they were saved."""
    losses = [finding for finding in incident.view.findings if finding.rule == "newer-data-was-overwritten"]
    recoveries = [match.first.fields for loss in losses for match in loss.facts]
    if recoveries and all(recovery["volumes_listed"] == "yes" for recovery in recoveries):
        guests = list_guests(recovery["guest"] for recovery in recoveries)
        nodes = list_nodes(recovery["node_before"] for recovery in recoveries)
        text = f"Replication has since overwritten the newer data of {guests} on {nodes}."
        if all(recovery.get("job_basis") == "own_disks" for recovery in recoveries):
            text = f"Replication has since overwritten what {guests} wrote while running on {nodes}."
        if migrated := {recovery["guest"] for recovery in recoveries if recovery.get("migrated_at")}:
            text += f" A migration of {list_guests(migrated)} back to the old node triggered that replication."
        yield Statement(kinds.OLD_DATA, text, lines_of(losses))


def _tell_lead_up(
    logs: LogContext, view: IncidentView, lead_up: Sequence[Finding], kind: kinds.SentenceKind, opening: str = ""
) -> Iterator[Statement]:
    """Yield the earlier failure that made the consequences worse, and how long before the main one it began."""
    failed = failure_time(view.head)
    for finding in lead_up[:1]:
        if failed is not None and finding.start is not None:
            group = with_equals(view, finding)
            clause = describe(group, logs)
            if opening:
                clause = opening + in_mid_sentence(clause, logs.nodes)
            lead = duration_words(failed.seconds_since(finding.start))
            first = "first " if finding.intermittent or len(group) > 1 else ""
            text = as_sentence(f"{clause}, {first}{sentence_time(finding.start)}, {lead} before the outage")
            yield Statement(kind, text, lines_of(group))


def tell_holdup(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield why guests stayed down after their node was up again, unless the row of a failed start has the reason."""
    holdup = incident.holdup
    if holdup is None or is_failed_start(holdup.obstacle):
        return
    obstacle = holdup.obstacle
    nodes = list_nodes([holdup.node, *holdup.peers])
    if obstacle.class_ == "quorum_loss":
        waiting = "those nodes were" if holdup.peers else f"{holdup.node} was"
        reason = f" because {waiting} waiting for quorum"
    elif obstacle.class_ == "storage_failure":
        reason = f" because {in_mid_sentence(describe([obstacle], logs), logs.nodes)}"
    else:
        reason = stated_reason(obstacle)
    # The guests return one by one, and some time after the obstacle is gone, so only their rows date that.
    text = f"After the boot of {nodes}, {list_guests(holdup.guests)} stayed down{reason}."
    yield Statement(kinds.HOLDUP, text, holdup.evidence, "stayed down", holdup.until)


def tell_removals_from_ha(removals: Mapping[str, Event]) -> Iterator[Statement]:
    """Yield which guests HA did not recover, because it had stopped managing them."""
    if not removals:
        return
    pronoun = "it" if len(removals) == 1 else "them"
    text = f"{list_guests(removals)} had been removed from HA earlier, so HA did not restart {pronoun}."
    lines = [line for removal in removals.values() for line in removal.evidence[:1]]
    yield Statement(kinds.STAYED_DOWN, text, lines, "removed from HA")


def tell_related(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield the tasks on other nodes that failed in the same way at about that time, and a later recurrence."""
    for task in incident.similar_tasks:
        if at := failure_time(task):
            clause = describe([task], logs)
            text = as_sentence(f"{clause} with the same error {sentence_time(at)}")
            yield Statement(kinds.RELATED_EVENT, text, lines_of([task]), "the same error", at)
    if finding := incident.recurrence:
        yield Statement(kinds.RELAPSE, describe_repetition(logs, finding), lines_of([finding]))


def tell_open_cause(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield what the logs leave open about the cause, and what would settle it."""
    root = incident.cause.finding
    if root.headline.because or quoted_reason(root) or root.headline.known or _is_answered(incident):
        return
    if (earlier := find_earlier_fault(incident)) and not earlier.headline.because:
        clause = in_mid_sentence(describe(with_equals(incident.view, earlier), logs), logs.nodes)
        yield Statement(kinds.QUESTION, f"Why {clause}.")
        # After a guest ran twice, a test would displace the check of its data from the follow-ups.
        tests = [] if runs_twice(root) else describe_deciding_evidence(earlier, earlier)
        yield from (Statement(kinds.NEXT_TEST, text) for text in tests)
        return
    texts = list(_describe_open_reason(logs, incident))
    deciding = describe_deciding_evidence(incident.view.head, root)
    if not deciding and incident.common_part is CommonPart.NETWORK:
        deciding = [_TEST_OF_SHARED_SWITCH]
    # The sentences follow the label "Still unknown", so the first one has to name what is unknown.
    if deciding and not texts:
        texts.append(_name_open_question(logs, incident))
    yield from (Statement(kinds.QUESTION, text) for text in texts)
    # The failure that was under way leads the headline, so its test comes first.
    yield from _tell_open_interrupted_fault(logs, incident.interrupted_fault)
    yield from (Statement(kinds.NEXT_TEST, text) for text in deciding)


def _tell_open_interrupted_fault(logs: LogContext, fault: Finding | None) -> Iterator[Statement]:
    if fault is None or fault.headline.because:
        return
    clause = in_mid_sentence(describe([fault], logs), logs.nodes)
    yield Statement(kinds.QUESTION, f"The logs do not show why {clause}.")
    for text in describe_deciding_evidence(fault, fault, question=f"why {clause}"):
        yield Statement(kinds.NEXT_TEST, text)


def tell_open_failure_under_repair(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that the failure which people were repairing is unexplained. The cause is only that of the later one."""
    view = incident.view
    group = view.failures_under_repair
    if find_earlier_fault(incident):
        return  # `tell_open_cause` asks about that fault.
    has_reason = any(each.headline.because or quoted_reason(each) or claimed_causes(each) for each in group)
    if group and not has_reason and not any(view.causes_of.get(each.id) for each in group):
        yield Statement(kinds.QUESTION, f"Why {in_mid_sentence(describe(group, logs), logs.nodes)}.")


def ask_about_link(loss: UnloggedLinkLoss) -> str:
    """Return the sentences on a NIC whose counter shows a loss of its link that no line dates."""
    question = f"The logs do not show whether NIC {loss.nic} on {loss.node} lost its link then."
    return f"{question} Its counter shows a loss, but not when."


def tell_suspect_link(loss: UnloggedLinkLoss | None) -> Iterator[Statement]:
    """Yield that a NIC has lost its link at an unknown time, which can be the cause."""
    if loss is not None:
        text = f"{ask_about_link(loss)} Such a loss can cut off the guests that use it."
        yield Statement(kinds.QUESTION, text, loss.evidence)


def _is_answered(incident: AssessedIncident) -> bool:
    """Return whether the report names the action or the change behind the first fault, or the setting that is wrong."""
    root = incident.cause.finding
    has_change = any(known.role is ChangeRole.CAUSE and known.failure.id == root.id for known in incident.changes)
    is_misconfigured = bool(root.causes) and root.causes[0].cause == "configuration"
    return bool(incident.trigger) or has_change or (is_misconfigured and bool(root.headline.lead))


def tell_open_end(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that a failed replication job is neither known to persist nor known to work again."""
    if incident.is_unconfirmed and not (incident.ongoing or incident.is_main_failure_over):
        state = f"/var/lib/pve-manager/pve-replication-state.json of {list_nodes(incident.view.head.nodes)}"
        yield Statement(kinds.OPEN_END, f"Whether the job has recovered. The file {state} would show it.")


def tell_open_fix(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that the last successful attempt is not the fix, because trying again removes no cause."""
    if incident.response and incident.response.fix.kind is FixKind.UNSEEN_CORRECTION:
        yield Statement(kinds.OPEN_FIX, "What removed the fault.")


def _describe_open_reason(logs: LogContext, incident: AssessedIncident) -> Iterator[str]:
    """Yield sentences on why the first fault happened, if no rule knows it or none of its causes is certain."""
    root = incident.cause.finding
    is_explained = root in incident.view.group and incident.cause.reason is not None
    is_bare_start = is_failed_start(root) and not incident.ongoing and not incident.changes
    is_open_question = bool(root.causes) or is_bare_start or is_only_observed(root)
    if is_explained or not is_open_question or not is_failure(root):
        return
    if _has_cause_elsewhere(incident.view, root):
        return
    yield _ask_why(logs, incident)
    # A reason that is only possible mostly rests on another fault of that time, so it stays in the findings.
    if (causes := claimed_causes(root)) and causes[0].confidence >= LIKELY:
        names = " or ".join(cause_name(cause.cause) for cause in causes)
        yield f"{confidence_word(causes[0].confidence).capitalize()} reason: {names}."


def _name_open_question(logs: LogContext, incident: AssessedIncident) -> str:
    """Return what a further test would settle. If the headline has a likely reason, that is only the detail."""
    root = incident.cause.finding
    has_reason = root in incident.view.group and incident.cause.reason is not None
    is_unexplained = is_failure(root) and bool(root.headline.says) and not has_reason
    return _ask_why(logs, incident) if is_unexplained else "The exact cause."


def _ask_why(logs: LogContext, incident: AssessedIncident) -> str:
    clause = describe(with_equals(incident.view, incident.cause.finding), logs)
    return f"Why {in_mid_sentence(without_parentheses(clause), logs.nodes)}."


def _has_cause_elsewhere(view: IncidentView, root: Finding) -> bool:
    """Return whether a finding that this view leaves out explains the first fault."""
    shown = {finding.id for finding in view.findings}
    links = (link for link in view.incident.links if link.effect == root.id)
    return any(link.cause not in shown for link in links)
