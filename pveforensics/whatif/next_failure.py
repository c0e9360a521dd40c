"""Sums up all single failures in the one line that a post-mortem has about the next failure."""

from collections.abc import Iterator, Sequence

from pveforensics.model import Finding, NextFailure, join_names
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.counted_harms import without_accepted_risks
from pveforensics.whatif.failures import FailureKind, single_failures
from pveforensics.whatif.not_known import describe_unchecked_memory
from pveforensics.whatif.outcome import ScenarioOutcome
from pveforensics.whatif.phrases import count_bad_failures, describe_scenario, name_inherent_risks
from pveforensics.whatif.play import ScenarioPlayer
from pveforensics.whatif.severity import is_uncertain, rank_outcome, rate_outcome


def predict_next_failure(state: ClusterState, accepted: Sequence[Finding] = ()) -> NextFailure | None:
    """Return the result of all single failures, or None without the configuration of a cluster with HA guests.

    Harm that only restates one of the `accepted` findings is neither described nor counted.
    """
    if len(state.nodes) < 2 or not state.configuration.resources:
        return None
    played = list(_play_single_failures(state))
    outcomes = list(filter(None, (without_accepted_risks(state, outcome, accepted) for outcome in played)))
    if not outcomes:
        return None
    distinct = {outcome.failures: outcome for outcome in outcomes}
    worst = min(distinct.values(), key=lambda outcome: (outcome.is_inherent_risk, rank_outcome(outcome)))
    bad = sum(outcome.is_bad and not outcome.is_inherent_risk for outcome in outcomes)
    unknown = sum(map(is_uncertain, outcomes))
    memory_note = describe_unchecked_memory(outcomes)
    left_out = name_inherent_risks(outcomes)
    left_out += ["accepted risks"] if len(outcomes) < len(played) else []
    count = count_bad_failures(bad, unknown, len(played), is_memory_checked=not memory_note, left_out=left_out)
    offline = tuple(sorted(name for name, node in state.nodes.items() if node.is_offline))
    scenario = f"{_write_opening(offline)} {describe_scenario(state, worst)}." if bad else ""
    result = f"{scenario} {count}.".lstrip()
    return NextFailure(
        text=f"{result} {memory_note}".rstrip(),
        criticality=rate_outcome(worst),
        fail=tuple(map(str, worst.failures)) if bad else (),
        bad=bad,
        unknown=unknown,
        total=len(played),
        scenario=scenario,
        offline=offline,
    )


def _play_single_failures(state: ClusterState) -> Iterator[ScenarioOutcome]:
    """Yield an outcome for each single failure. The reset of the whole cluster is not played again for every node.

    In a large cluster, corosync can take so long to notice a loss that all watchdogs expire. Once the losses of two
    nodes have shown this, every watchdog is known to be armed, and the loss of any other node ends the same way.
    """
    player = ScenarioPlayer(state)
    resets: dict[FailureKind, list[ScenarioOutcome]] = {FailureKind.NODE: [], FailureKind.CUT: []}
    for failure in single_failures(state):
        earlier = resets.get(failure.kind, [])
        if len(earlier) == 2:
            yield earlier[0]
            continue
        outcome = player.play((failure,))
        if _resets_all_while_forming(state, outcome):
            earlier.append(outcome)
        yield outcome


def _resets_all_while_forming(state: ClusterState, outcome: ScenarioOutcome) -> bool:
    if not outcome.fenced_while_forming or outcome.connectivity.doubts:
        return False
    online = {name for name, node in state.nodes.items() if not node.is_offline}
    return online == {*outcome.stopped, *outcome.fenced}


def _write_opening(offline: tuple[str, ...]) -> str:
    """Return the first words of a scenario. A node that is offline may be running, but cut off from the others."""
    if not offline:
        return "If"
    return f"While {join_names(offline)} {'is' if len(offline) == 1 else 'are'} unavailable, if"
