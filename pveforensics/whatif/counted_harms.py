"""Separates the part of each outcome that counts from the part that only restates an accepted finding."""

from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.model import Finding
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.accepted_risks import without_accepted_risks
from pveforensics.whatif.outcome import ScenarioOutcome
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
