"""Leaves out the checks whose output the report already quotes, or whose question it answers."""

from collections.abc import Sequence
from pathlib import PurePosixPath

from pveforensics.advice.gate import DATA_AT_RISK, may_return_by_itself, outlasts_failure
from pveforensics.advice.states.context import StateContext
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.incidents.causes.fences import diagnosis_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import LIKELY, AdvisedStep, Case, CauseBasis, Finding, Purpose, Status
from pveforensics.model.actions import Verb
from pveforensics.model.changes import ChangeRole
from pveforensics.model.votes import VoteReason

_READ_TASK_LOG = "pvenode task log "
_TASK_RESULT = "TASK ERROR: "
_TIME_LIMIT = LazyPattern(r"^timeout -k \d+ \d+ ")
_READ_PAST_JOURNAL = LazyPattern(r"journalctl [^;>|]*(?:--since|--until|-b) [^;>]*")


def without_answered_checks(case: Case) -> tuple[AdvisedStep, ...]:
    """Return the steps without those that would show what the report has. A check before a change always stays."""
    logs = (source for source in case.sources if source.kind == "task_log" and source.lines == 1)
    quoted_logs = {_READ_TASK_LOG + log.path.rpartition("/")[2] for log in logs}
    by_id = {finding.id: finding for finding in case.findings}
    guarded = {key for step in case.steps if step.remedy.follows_check for key in step.findings}

    def is_answered(step: AdvisedStep) -> bool:
        command = _TIME_LIMIT.sub("", step.remedy.command.replace("'", ""))
        if command in quoted_logs:
            return True
        finding = by_id.get(step.main_finding)
        if finding is None or step.remedy.requires or not guarded.isdisjoint(step.findings):
            return False
        if command.startswith(_READ_TASK_LOG):
            return _quotes_error_of_task(finding, command.removeprefix(_READ_TASK_LOG))
        return step.purpose == Purpose.DIAGNOSE and _quotes_output(finding, command, step.remedy.node)

    return tuple(step for step in case.steps if step.repair or not is_answered(step))


def _quotes_error_of_task(finding: Finding, upid: str) -> bool:
    """Return whether a finding states an error from the log of a task, which says more than its result."""
    own = (line.text for line in finding.evidence if PurePosixPath(line.path).name == upid)
    messages = (text for text in own if not text.startswith(_TASK_RESULT))
    return any(message == finding.headline.detail for message in messages)


def _quotes_output(finding: Finding, command: str, node: str) -> bool:
    """Return whether a finding cites the collected output of a command, whose file is named after it."""
    name = command.replace(" ", "-")
    return any(line.node == node and PurePosixPath(line.path).name == f"{name}.txt" for line in finding.evidence)


def without_reading_of_known_logs(steps: Sequence[AdvisedStep], context: StateContext) -> list[AdvisedStep]:
    """Return the steps without those that only print a part of a journal that the bundle has in full."""
    guarded = {key for step in steps if step.remedy.follows_check for key in step.findings}

    def is_in_bundle(finding: Finding, node: str) -> bool:
        if finding.start is None or finding.class_ == "evidence_gap" or finding.id in guarded:
            return False
        return context.view.covered(node, finding.start, finding.start)

    def is_needless(step: AdvisedStep) -> bool:
        if step.remedy.step != "look" or not _READ_PAST_JOURNAL.fullmatch(step.remedy.command):
            return False
        findings = context.index.look_up(step.findings)
        return bool(findings) and all(is_in_bundle(finding, step.remedy.node) for finding in findings)

    return [step for step in steps if not is_needless(step)]


def without_search_for_known_causes(steps: Sequence[AdvisedStep], context: StateContext) -> tuple[AdvisedStep, ...]:
    """Return the steps without the diagnosis of what works again and is explained. A check before a change stays."""
    explained = {
        finding.id
        for incident in context.incidents
        if incident.shown_status is Status.RECOVERED
        for finding in incident.view.findings
        if not context.gate.is_open(finding) and _is_explained(finding, incident)
    }
    guarded = {key for step in steps if step.remedy.follows_check for key in step.findings}
    explained -= guarded
    cut_by_firewall = _find_cut_by_firewall(context) - guarded

    def is_needless(step: AdvisedStep) -> bool:
        if step.remedy.step != "look":
            return False
        if step.haste not in DATA_AT_RISK and cut_by_firewall.issuperset(step.findings):
            return True
        return not outlasts_failure(step) and explained.issuperset(step.findings)

    return tuple(step for step in steps if not is_needless(step))


def _find_cut_by_firewall(context: StateContext) -> set[str]:
    """Return the past losses of a connection that a firewall rule set off. No faulty NIC or cable is left to find."""
    blocked = filter(_is_of_firewall_rule, context.incidents)
    findings = (
        finding for incident in blocked for finding in incident.view.findings if not context.gate.is_open(finding)
    )
    return {finding.id for finding in findings if finding.class_ in ("network_failure", "quorum_loss")}


def _is_of_firewall_rule(incident: AssessedIncident) -> bool:
    was_added = incident.trigger is not None and incident.trigger.action.verb is Verb.BLOCK
    return was_added or diagnosis_of(incident.cause.finding) == VoteReason.FIREWALL_RULE


def _is_explained(problem: Finding, incident: AssessedIncident) -> bool:
    """Return whether the report says why a problem occurred. The first link of a chain has no stated cause."""
    cause = incident.cause
    if incident.trigger and incident.trigger.is_certain:
        return True
    if may_return_by_itself(problem):
        return False
    if any(candidate.role is ChangeRole.CAUSE for candidate in incident.changes):
        return True
    if cause.basis is CauseBasis.STATED:
        return problem.rule == incident.view.head.rule or problem.rule != cause.finding.rule
    is_likely = cause.basis is CauseBasis.LINKED and (cause.confidence or 0) >= LIKELY
    return is_likely and problem.rule != cause.finding.rule
