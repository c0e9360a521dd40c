"""Plays one scenario through the state of a cluster."""

from collections.abc import Hashable, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.setup.quorum_votes import options_that_stop_corosync
from pveforensics.whatif.engine.alternatives import (
    first_assumptions,
    is_same_result,
    merge,
    open_questions,
    uncertainties_about_guests,
    uncertainties_about_nodes,
)
from pveforensics.whatif.engine.fates import guest_outcomes, overcommitted_nodes
from pveforensics.whatif.engine.index import ClusterIndex
from pveforensics.whatif.engine.run import ScenarioRun, stuck_resources
from pveforensics.whatif.engine.scheduler import Assumptions
from pveforensics.whatif.failures import Failure, FailureKind
from pveforensics.whatif.outcome import Fate, GuestOutcome, ScenarioOutcome, Uncertainty

_Results = Mapping[str, GuestOutcome]


class ScenarioPlayer:
    """Plays any number of scenarios through one state, which it indexes only once."""

    def __init__(self, state: ClusterState) -> None:
        self.state = state
        self._index = ClusterIndex(state)
        self._first = first_assumptions(self._index)
        self._stuck = stuck_resources(self._index)
        self._is_corosync_conf_fatal = bool(options_that_stop_corosync(state.cluster))
        self._results_by_loss: dict[Hashable, tuple[_Results, list[Uncertainty]]] = {}

    def play(self, failures: Sequence[Failure]) -> ScenarioOutcome:
        """Return what happens if the planned failures happen first, and then all others at once."""
        run = self._run(failures, self._first)
        guests, open_choices = self._merged_results(failures, run)
        overcommitted = tuple(overcommitted_nodes(self._index, guests))
        touched = list(guests.values())
        unknowns = (
            *open_choices,
            *uncertainties_about_guests(run, touched),
            *uncertainties_about_nodes(run, touched, overcommitted),
        )
        return ScenarioOutcome(
            failures=tuple(failures),
            connectivity=run.connectivity,
            quorate=tuple(sorted(run.connectivity.quorate)),
            stopped=tuple(sorted(run.stopped)),
            fenced=tuple(sorted(run.fenced)),
            waits=tuple(sorted(run.waiting)),
            overcommitted=overcommitted,
            guests=guests,
            unknowns=unknowns,
            delay=run.delay,
            fenced_while_forming=tuple(sorted(run.fenced_while_forming)),
            cannot_rejoin=tuple(sorted(run.stopped | run.fenced)) if self._is_corosync_conf_fatal else (),
            is_inherent=all(map(self._is_inherent, failures)),
        )

    def _is_inherent(self, failure: Failure) -> bool:
        return failure.kind is FailureKind.STORAGE and not self.state.shared_storages[failure.storage].has_weak_point

    def _run(self, failures: Sequence[Failure], assumptions: Assumptions) -> ScenarioRun:
        run = ScenarioRun(self._index, assumptions, self._stuck)
        run.play(failures)
        return run

    def _merged_results(self, failures: Sequence[Failure], run: ScenarioRun) -> tuple[_Results, list[Uncertainty]]:
        """Compare the alternatives once per set of lost nodes. For guests, a fenced node is like a dead one."""
        connectivity = run.connectivity
        is_planned = any(failure.is_planned for failure in failures)
        survivor_loses_storage = not run.fenced.issuperset(connectivity.lost_storages)
        if is_planned or survivor_loses_storage or run.may_be_fenced or run.twice:
            return self._compare_alternatives(failures, run)
        doubts = frozenset((doubt.kind, doubt.storage) for doubt in connectivity.doubts)
        loss = (frozenset(run.stopped | run.fenced), connectivity.quorate, connectivity.undecided, doubts)
        if loss not in self._results_by_loss:
            self._results_by_loss[loss] = self._compare_alternatives(failures, run)
        return self._results_by_loss[loss]

    def _compare_alternatives(
        self, failures: Sequence[Failure], run: ScenarioRun
    ) -> tuple[_Results, list[Uncertainty]]:
        """Play the scenario under the other assumptions too. Return the merged results and what they depend on."""
        first = guest_outcomes(run)
        runs: list[_Results] = [first]
        open_choices = []
        all_equivalents: dict[str, Sequence[str]] = {}
        for uncertainty, alternatives, equivalents in open_questions(self._first, run):
            others = [guest_outcomes(self._run(failures, assumptions)) for assumptions in alternatives]
            if differing := {sid for other in others for sid in self._differences(first, other)}:
                open_choices.append(replace(uncertainty, guests=uncertainty.guests or tuple(sorted(differing))))
                runs.extend(others)
                all_equivalents.update(equivalents)
        if not open_choices:
            return dict(sorted(first.items())), []
        touched = sorted({sid for results in runs for sid in results})
        merged = {sid: merge([self._result(results, sid) for results in runs], all_equivalents) for sid in touched}
        return merged, open_choices

    def _differences(self, one: _Results, other: _Results) -> list[str]:
        sids = one.keys() | other.keys()
        return [sid for sid in sids if not is_same_result(self._result(one, sid), self._result(other, sid))]

    def _result(self, results: _Results, sid: str) -> GuestOutcome:
        """Return the result of a guest in one run, which may not have touched it."""
        if sid in results:
            return results[sid]
        home = self.state.guests[sid].node
        is_off = sid in self._index.resources and not self._index.resources[sid].should_run
        return GuestOutcome(sid, home, Fate.OFF if is_off else Fate.STAYS, home)


def play(state: ClusterState, failures: Sequence[Failure]) -> ScenarioOutcome:
    """Return the outcome of one scenario. Use a `ScenarioPlayer` for several."""
    return ScenarioPlayer(state).play(failures)
