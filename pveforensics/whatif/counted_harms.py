"""Separates the part of each outcome that counts from the part that only restates an accepted finding."""

from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.model import Finding
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.failures import FailureKind
from pveforensics.whatif.outcome import GuestOutcome, HarmKind, ScenarioOutcome, harms_to_guest
from pveforensics.whatif.scenario import ScenarioWriter
from pveforensics.whatif.schema import AcceptedRisk, Scenario
from pveforensics.whatif.severity import rank_outcome


class CountedOutcome(Struct, frozen=True):
    """An outcome, and what remains of it without the accepted risks. `counted` is None if nothing bad remains."""

    whole: ScenarioOutcome
    counted: ScenarioOutcome | None
    accepted: tuple[AcceptedRisk, ...] = ()

    @property
    def rank(self) -> tuple[bool, tuple[int, ...]]:
        """The sort key that puts the worst outcome first, and the accepted ones last."""
        return self.counted is None, rank_outcome(self.counted or self.whole)

    def write(self, writer: ScenarioWriter) -> Scenario:
        """Return the scenario with all of its facts. Its title and severity are those of the part that counts."""
        scenario = writer.write(self.counted or self.whole)
        return replace(scenario, accepted=list(self.accepted), is_accepted=self.counted is None)


def count_outcome(state: ClusterState, outcome: ScenarioOutcome, findings: Sequence[Finding]) -> CountedOutcome:
    """Apply the accepted findings to an outcome. A finding is about one failure, so it excuses no combination."""
    if len(outcome.failures) > 1 or not outcome.is_bad:
        return CountedOutcome(outcome, outcome)
    risks = (
        AcceptedRisk(rule=finding.rule, reason=finding.accepted.reason, expires=finding.accepted.expires)
        for finding in findings
        if finding.accepted and _covers_any_harm(state, outcome, finding)
    )
    return CountedOutcome(outcome, without_accepted_risks(state, outcome, findings), tuple(dict.fromkeys(risks)))


def _covers_any_harm(state: ClusterState, outcome: ScenarioOutcome, finding: Finding) -> bool:
    remaining = without_accepted_risks(state, outcome, [finding])
    return remaining is None or len(remaining.guests) < len(outcome.guests)


def without_accepted_risks(
    state: ClusterState, outcome: ScenarioOutcome, accepted: Sequence[Finding]
) -> ScenarioOutcome | None:
    """Return an outcome without the guests whose harm is accepted, or None if all that makes it bad is accepted."""
    if not accepted or not outcome.is_bad:
        return outcome
    if _is_cause_accepted(state, outcome, {finding.traits.predicts for finding in accepted}):
        return None
    guests = {sid: guest for sid, guest in outcome.guests.items() if not _is_harm_accepted(guest, accepted)}
    remaining = replace(outcome, guests=guests)
    return remaining if remaining.is_bad else None


def _is_cause_accepted(state: ClusterState, outcome: ScenarioOutcome, predicted: set[str]) -> bool:
    """Return whether an accepted risk of the whole cluster is what makes this scenario bad."""
    if outcome.failures[0].kind is FailureKind.LINK and "link_loss" in predicted:
        return True
    harms = {harm.kind for harm in outcome.harms}
    if predicted & harms & {HarmKind.NO_REJOIN, HarmKind.SLOW_MEMBERSHIP}:
        return True
    # A cluster that has already lost a node lacks votes for another reason than its design.
    is_complete = not any(node.is_offline for node in state.nodes.values())
    is_node_lost = outcome.failures[0].kind is not FailureKind.LINK
    return HarmKind.NO_QUORUM in harms and is_complete and is_node_lost and HarmKind.NO_QUORUM in predicted


def _is_harm_accepted(guest: GuestOutcome, accepted: Sequence[Finding]) -> bool:
    """Return whether a guest is harmed, and an accepted finding about that guest predicts each of its harms."""
    predicted = {finding.traits.predicts for finding in accepted if guest.sid in finding.guests}
    harms = harms_to_guest(guest)
    return bool(harms) and predicted.issuperset(harms)
