"""Plays one scenario through the state of a cluster."""

from collections.abc import Sequence

from pveforensics.history.cluster_state import ClusterState
from pveforensics.whatif.failures import Failure
from pveforensics.whatif.outcome import Outcome


class ScenarioPlayer:
    """Plays any number of scenarios through one state, which it indexes only once."""

    def __init__(self, state: ClusterState) -> None:
        self.state = state

    def play(self, failures: Sequence[Failure]) -> Outcome:
        """Return what happens if the planned failures happen first, and then all others at once."""
        raise NotImplementedError


def play(state: ClusterState, failures: Sequence[Failure]) -> Outcome:
    """Return the outcome of one scenario. Use a `ScenarioPlayer` for several."""
    return ScenarioPlayer(state).play(failures)
