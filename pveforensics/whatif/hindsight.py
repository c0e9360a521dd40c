"""Replays the failure of an incident with and without a recommended measure, to see whether it would have helped."""

from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.model import LIKELY, AdvisedStep, Case, Finding, join_names
from pveforensics.model.wording import sort_names
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.failures import Failure, FailureKind, link_numbers
from pveforensics.whatif.fixes.cluster_changes import LinkAddition, QDeviceSetup, VoterReturn
from pveforensics.whatif.fixes.draft import ConfigurationChange, apply_changes
from pveforensics.whatif.play import play

_STOP_A_NODE = frozenset({"unclean_boot", "kernel_crash", "planned_shutdown"})

# The logs do not show whether the fault would also have hit the new link or the path to the QDevice.
_CLAIM_FOR_LINK = "If only the corosync link failed, {victims} would have kept quorum with a second one"
_CLAIM_FOR_QDEVICE = "If only {node} failed, {victims} would have kept quorum with this vote"


def add_hindsight(case: Case, state: ClusterState) -> tuple[AdvisedStep, ...]:
    """Return the steps. Each measure that saves the quorum in a replay of the leading incident says so."""
    incident = next((incident for incident in case.incidents if incident.id == case.summary.incident), None)
    findings = [finding for finding in case.findings if incident and finding.id in incident.findings]
    victims = {node for finding in findings if finding.class_ == "quorum_loss" for node in finding.nodes}
    if not victims or not victims <= state.nodes.keys():
        return case.steps
    # The nodes that are down at the end of the logs were online before the incident.
    before = apply_changes(state, [VoterReturn()])
    claims = {
        goal: claim.format(victims=join_names(sort_names(victims)), node=failure.node)
        for goal, claim, failure, change in _trials(before, findings, victims)
        if _saves_quorum(before, failure, change, victims)
    }
    return tuple(_with_claim(step, claims.get(step.remedy.goal, "")) for step in case.steps)


def _trials(
    state: ClusterState, findings: Sequence[Finding], victims: Collection[str]
) -> Iterator[tuple[str, str, Failure, ConfigurationChange]]:
    """Yield the goal of each measure that can be tried, the template of its claim, the failure and the change."""
    cut_off = {finding.nodes[0] for finding in findings if _is_failed_path(finding)}
    stopped = {node for finding in findings if finding.class_ in _STOP_A_NODE for node in finding.nodes}
    links = link_numbers(state)
    if len(cut_off) == 1 and len(links) == 1 and stopped.issubset(victims):
        failure = Failure(FailureKind.LINK, cut_off.pop(), links[0])
        yield "redundant link", _CLAIM_FOR_LINK, failure, LinkAddition(int(links[0] == 0))
    lost = stopped.difference(victims)
    if len(lost) == 1 and lost <= state.nodes.keys() and state.qdevice is None:
        node = lost.pop()
        yield "qdevice", _CLAIM_FOR_QDEVICE, Failure(FailureKind.NODE, node), QDeviceSetup()


def _is_failed_path(finding: Finding) -> bool:
    """Return whether one node was cut off, and the network is the likely cause rather than the node itself."""
    if finding.class_ != "network_failure" or len(finding.nodes) != 1 or not finding.causes:
        return False
    return finding.causes[0].cause == "network" and finding.causes[0].confidence >= LIKELY


def _saves_quorum(state: ClusterState, failure: Failure, change: ConfigurationChange, victims: set[str]) -> bool:
    """Return whether the replay loses the quorum of exactly these nodes, as in the logs, but not with the change."""
    if failure.node not in state.nodes or play(state, [failure]).connectivity.inquorate != victims:
        return False
    outcome = play(apply_changes(state, [change]), [failure])
    return victims.issubset(outcome.quorate) and not outcome.fenced


def _with_claim(step: AdvisedStep, claim: str) -> AdvisedStep:
    return replace(step, remedy=replace(step.remedy, text=f"{step.remedy.text}. {claim}")) if claim else step
