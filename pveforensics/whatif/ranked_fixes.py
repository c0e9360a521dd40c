"""Puts the fixes in the order in which to apply them, and enters them into the scenarios of the document."""

from collections.abc import Sequence

from msgspec.structs import asdict, replace

from pveforensics.history.cluster_state import ClusterState
from pveforensics.whatif.fixes import FoundFix, find_fixes
from pveforensics.whatif.outcome import ScenarioOutcome
from pveforensics.whatif.schema import RankedFix, Scenario, ScenarioFix
from pveforensics.whatif.severity import SEVERITIES, lacks_quorum, rate_outcome
from pveforensics.wording import sort_names


def add_fixes(
    state: ClusterState, outcomes: Sequence[ScenarioOutcome], scenarios: Sequence[Scenario]
) -> tuple[list[Scenario], list[RankedFix]]:
    """Return the scenarios with their fixes, and the distinct fixes. Both inputs are in the same order, worst first.

    Among equally severe scenarios, those with a proven fix move up. The fixes for the first scenario come first, so
    that a summary and its first fix agree. The other proven fixes follow, and then the rest.
    """
    found = find_fixes(state, outcomes)
    by_failures = {outcome.failures: scenario for outcome, scenario in zip(outcomes, scenarios, strict=True)}
    positions = {outcome.failures: position for position, outcome in enumerate(_by_urgency(outcomes, found))}
    scenarios = [by_failures[failures] for failures in positions]

    def rank(fix: FoundFix) -> tuple[bool, bool, int, str]:
        first = min(positions[failures] for failures in fix.defuses)
        return first > 0, not fix.proven, first, fix.wording.text

    ranked = []
    entries: list[list[ScenarioFix]] = [[] for _ in scenarios]
    for number, fix in enumerate(sorted(found, key=rank), 1):
        common = {**asdict(fix.wording), "proven": fix.proven, "number": number}
        for failures, guests in fix.defuses.items():
            entries[positions[failures]].append(ScenarioFix(**common, defuses=list(guests)))
        helped = [scenarios[position] for position in sorted(positions[failures] for failures in fix.defuses)]
        saved = sort_names({sid for guests in fix.defuses.values() for sid in guests})
        ids = [scenario.id for scenario in helped]
        ranked.append(RankedFix(**common, criticality=helped[0].criticality, scenarios=ids, defuses=saved))
    return [replace(scenario, fixes=fixes) for scenario, fixes in zip(scenarios, entries, strict=True)], ranked


def _by_urgency(outcomes: Sequence[ScenarioOutcome], fixes: Sequence[FoundFix]) -> list[ScenarioOutcome]:
    """Return the outcomes by severity. Among equal ones, lost quorum is first, and then those with a proven fix."""
    curable = {failures for fix in fixes if fix.proven for failures in fix.defuses}

    def urgency(outcome: ScenarioOutcome) -> tuple[int, bool, bool]:
        return -SEVERITIES.index(rate_outcome(outcome)), not lacks_quorum(outcome), outcome.failures not in curable

    return sorted(outcomes, key=urgency)
