"""Searches for the least intrusive changes that cure the harms of some outcomes and worsen nothing."""

import math
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.failures import FailureKind
from pveforensics.whatif.fixes.cluster_changes import CHANGES_BY_INTRUSIVENESS, GIB, MemoryAddition, cluster_changes
from pveforensics.whatif.fixes.guest_candidates import Changes, GuestCandidates, GuestTrouble
from pveforensics.whatif.fixes.guest_changes import NodeBinding
from pveforensics.whatif.fixes.proof import FixProver, Regression, ReplayResult, ScenarioHarm, harms_by_cause
from pveforensics.whatif.outcome import GuestOutcome, HarmKind, ScenarioOutcome

_HARMS_OF_PLACEMENT = frozenset(
    {HarmKind.START_FAILS, HarmKind.NO_NODE, HarmKind.WRONG_DATA, HarmKind.OLD_REPLICA, HarmKind.WAITS}
)

# A replay costs about as much for a node as for four guests. The budget is counted in guests, and not in seconds, so
# that the result does not depend on the machine.
_GUESTS_PER_NODE = 4
_GUESTS_PER_STRATEGY = 2_000
_FEWEST_REPLAYS = 3


class FixCandidate(Struct, frozen=True):
    """Changes that belong together, and the harms that they are meant to cure or have been proven to cure."""

    changes: Changes
    harms: frozenset[ScenarioHarm]


class RejectedCandidate(Struct, frozen=True):
    """Changes that cure a harm but make another scenario worse."""

    changes: Changes
    regression: Regression


class FixSearch:
    """One search. After `run`, every harm is either cured by a candidate in `proven` or remains in `open_harms`.

    Every candidate is compared with the original state, so no fix depends on another. The placement of a guest is
    changed by only one fix, so that the commands do not contradict each other.
    """

    def __init__(
        self, state: ClusterState, outcomes: Sequence[ScenarioOutcome], counted: Sequence[ScenarioOutcome]
    ) -> None:
        self._state = state
        self._outcomes = {outcome.failures: outcome for outcome in outcomes}
        self._prover = FixProver(state, outcomes)
        self._guest_candidates = GuestCandidates(state)
        size = len(state.guests) + _GUESTS_PER_NODE * len(state.nodes)
        self._most_replays = max(_FEWEST_REPLAYS, _GUESTS_PER_STRATEGY // max(size, 1))
        self._changed_guests: set[str] = set()
        self.open_harms = {
            ScenarioHarm(outcome.failures, harm) for outcome in counted for harm in harms_by_cause(outcome)
        }
        self.proven: list[FixCandidate] = []
        self.rejected: dict[ScenarioHarm, RejectedCandidate] = {}

    def run(self) -> None:
        """Try changes of guests, then of the cluster, and then memory."""
        self._fix_guests()
        self._fix_cluster()
        self._fix_memory()

    # --- what to try ---------------------------------------------------------------------------------

    def _fix_guests(self) -> None:
        placement_harms = (each for each in self.open_harms if each.harm.kind in _HARMS_OF_PLACEMENT)
        harms_by_guest = group_by_key((each.harm.subject, each) for each in placement_harms)
        guests = sorted(
            filter(
                self._state.configuration.is_under_ha, harms_by_guest.keys() & self._state.configuration.guests.keys()
            )
        )
        goals = {sid: _without_link_failures(harms_by_guest[sid]) for sid in guests}
        troubles = {sid: self._trouble(sid, goals[sid]) for sid in guests}
        for strategy in self._guest_candidates.strategies():
            proposals = ((strategy(troubles[sid]), sid) for sid in guests if goals[sid] <= self.open_harms)
            # Guests that need the same change, such as a bridge, share one candidate.
            candidates = [
                FixCandidate(changes, frozenset(harm for sid in sids for harm in goals[sid]))
                for changes, sids in group_by_key(proposals).items()
                if changes and self._changed_guests.isdisjoint(_bound_guests(changes))
            ]
            self._prove_all(candidates)

    def _trouble(self, sid: str, harms: Iterable[ScenarioHarm]) -> GuestTrouble:
        targets = [_first_targets(self._outcomes[each.failures].guests[sid]) for each in harms]
        nodes = tuple(sorted({node for each in targets for node in each}))
        return GuestTrouble(self._state.configuration.guests[sid], nodes, lacks_node=not all(targets))

    def _fix_cluster(self) -> None:
        """Try each change of the cluster, and then each pair, on all scenarios for which it is proposed."""
        proposed = group_by_key(
            (change, outcome.failures)
            for outcome in self._outcomes.values()
            if outcome.is_bad
            for change in cluster_changes(self._state, outcome)
        )
        ordered = sorted(proposed, key=lambda change: CHANGES_BY_INTRUSIVENESS.index(type(change)))
        for changes in (*combinations(ordered, 1), *combinations(ordered, 2)):
            scenarios = set.intersection(*(set(proposed[change]) for change in changes))
            harms = frozenset(each for each in self.open_harms if each.failures in scenarios)
            if harms:
                self._prove_for_any_harm(FixCandidate(changes, harms))

    def _fix_memory(self) -> None:
        """Try to keep a guest away from each overcommitted node, and then to add memory to the node."""
        for node, harms in list(self._overcommitted_nodes().items())[: self._most_replays // _FEWEST_REPLAYS]:
            for changes in self._diversions(node, harms):
                if harms <= self.open_harms:
                    self._prove_all([FixCandidate(changes, harms)])
        candidates = []
        for node, harms in self._overcommitted_nodes().items():
            loads = (
                load for each in harms for load in self._outcomes[each.failures].overcommitted if load.node == node
            )
            missing_bytes = max(load.needed_bytes - load.total_bytes for load in loads)
            candidates.append(FixCandidate((MemoryAddition(node, math.ceil(missing_bytes / GIB)),), harms))
        self._prove_all(candidates)

    def _overcommitted_nodes(self) -> dict[str, frozenset[ScenarioHarm]]:
        harms = (each for each in self.open_harms if each.harm.kind is HarmKind.OVERCOMMITTED)
        by_node = group_by_key((each.harm.subject, each) for each in harms)
        return {node: frozenset(by_node[node]) for node in sorted(by_node)}

    def _diversions(self, node: str, harms: Iterable[ScenarioHarm]) -> Iterator[Changes]:
        """Yield a rule for each of the largest guests that arrive on the node."""
        loads = (load for each in harms for load in self._outcomes[each.failures].overcommitted if load.node == node)
        arrivals = sorted({sid for load in loads for sid in load.arrivals})
        arrivals.sort(key=lambda sid: self._state.guests[sid].memory_bytes or 0, reverse=True)
        for sid in arrivals[:_FEWEST_REPLAYS]:
            changes = self._guest_candidates.avoid_node(sid, node)
            if changes and self._changed_guests.isdisjoint(_bound_guests(changes)):
                yield changes

    # --- how to prove it -----------------------------------------------------------------------------

    def _prove_for_any_harm(self, candidate: FixCandidate) -> None:
        """Accept a candidate for those of its harms that it cures."""
        result = self._prover.replay(candidate.changes, candidate.harms)
        cure = FixCandidate(candidate.changes, result.cured)
        if result.regressions:
            self._reject(cure, result.regressions[0])
        elif result.cured:
            self._accept(cure)

    def _prove_all(self, candidates: list[FixCandidate]) -> None:
        """Accept the candidates that cure all of their harms. If there are too many, they are replayed together."""
        if len(candidates) <= self._most_replays:
            batches = deque([candidate] for candidate in candidates)
        else:
            batches = deque([candidates])
        for _ in range(self._most_replays):
            if not batches:
                return
            batches += filter(None, self._prove_batch(batches.popleft()))

    def _prove_batch(self, batch: list[FixCandidate]) -> list[list[FixCandidate]]:
        """Accept the batch as a whole, or return the parts of it that deserve another replay."""
        changes = tuple(dict.fromkeys(change for candidate in batch for change in candidate.changes))
        result = self._prover.replay(changes, {harm for candidate in batch for harm in candidate.harms})
        innocent = self._without_failed(batch, result)
        if len(innocent) < len(batch):
            return [innocent]
        if not result.regressions:
            for candidate in batch:
                self._accept(candidate)
            return []
        if len(batch) == 1:
            self._reject(batch[0], result.regressions[0])
            return []
        middle = len(batch) // 2
        return [batch[:middle], batch[middle:]]

    def _without_failed(self, batch: list[FixCandidate], result: ReplayResult) -> list[FixCandidate]:
        """Return the candidates that cure their harms, and whose own guests fare no worse in any scenario."""
        regressions = {regression.subject: regression for regression in reversed(result.regressions)}
        innocent = []
        for candidate in batch:
            if not candidate.harms <= result.cured:
                continue
            worsened = sorted(regressions.keys() & {each.harm.subject for each in candidate.harms})
            if worsened:
                self._reject(candidate, regressions[worsened[0]])
            else:
                innocent.append(candidate)
        return innocent

    def _accept(self, candidate: FixCandidate) -> None:
        self.proven.append(candidate)
        self.open_harms -= candidate.harms
        self._changed_guests.update(_bound_guests(candidate.changes))

    def _reject(self, candidate: FixCandidate, regression: Regression) -> None:
        for harm in candidate.harms:
            # A change that worsens the very scenario that it is meant for is no advice for it.
            if harm.failures != regression.failures:
                self.rejected.setdefault(harm, RejectedCandidate(candidate.changes, regression))


def _bound_guests(changes: Changes) -> set[str]:
    return {sid for change in changes if isinstance(change, NodeBinding) for sid in change.guests}


def _without_link_failures(harms: Sequence[ScenarioHarm]) -> frozenset[ScenarioHarm]:
    """Return the harms of a guest that do not follow from a failed link, or all of them if there are no others.

    A failed link can remove any number of nodes, which another link cures better than a change of the guest.
    """
    others = [each for each in harms if all(failure.kind is not FailureKind.LINK for failure in each.failures)]
    return frozenset(others or harms)


def _first_targets(guest: GuestOutcome) -> tuple[str, ...]:
    """Return the node to which HA first sends a guest, or all candidates if that is unknown."""
    if not guest.moves:
        return ()
    choice = guest.moves[0].choice
    return (choice.node,) if choice.node else choice.candidates
