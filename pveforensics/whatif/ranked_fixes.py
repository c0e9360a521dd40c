"""Puts the fixes in the order in which to apply them, and enters them into the scenarios of the document."""

from collections.abc import Sequence

from msgspec.structs import asdict, replace

from pveforensics.model.wording import sort_names
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.fixes import FoundFix, find_fixes
from pveforensics.whatif.outcome import Fate, ScenarioOutcome
from pveforensics.whatif.schema import RankedFix, Scenario, ScenarioFix


def add_fixes(
    state: ClusterState,
    outcomes: Sequence[ScenarioOutcome],
    scenarios: Sequence[Scenario],
    counted: Sequence[ScenarioOutcome],
) -> tuple[list[Scenario], list[RankedFix]]:
    """Return the scenarios with their fixes, and the distinct fixes. Both inputs are in the same order, worst first.

    The fixes for the first scenario come first, so that a summary and its first fix agree. The other proven fixes
    follow, and then the rest. Within a scenario, those that keep the most guests from staying down lead. Only
    the harms in `counted` get a fix.
    """
    found = find_fixes(state, outcomes, counted)
    positions = {outcome.failures: position for position, outcome in enumerate(outcomes)}

    def rank(fix: FoundFix) -> tuple[bool, bool, int, int, str]:
        first = min(positions[failures] for failures in fix.defuses)
        return first > 0, not fix.proven, first, -_count_kept_running(fix, outcomes[first]), fix.wording.text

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


def _count_kept_running(fix: FoundFix, outcome: ScenarioOutcome) -> int:
    """Return how many of the guests that a fix is for would or might stay down in a scenario without it."""
    guests = (outcome.guests[sid] for sid in fix.defuses.get(outcome.failures, ()) if sid in outcome.guests)
    return sum(guest.fate is Fate.DOWN or bool(guest.possible_causes) for guest in guests)
