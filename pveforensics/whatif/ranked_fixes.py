"""Puts the fixes in the order in which to apply them, and enters them into the scenarios of the document."""

from collections.abc import Sequence

from msgspec.structs import asdict, replace

from pveforensics.history.cluster_state import ClusterState
from pveforensics.whatif.fixes import FoundFix, find_fixes
from pveforensics.whatif.outcome import ScenarioOutcome
from pveforensics.whatif.schema import RankedFix, Scenario, ScenarioFix
from pveforensics.wording import sort_names


def add_fixes(
    state: ClusterState, outcomes: Sequence[ScenarioOutcome], scenarios: Sequence[Scenario]
) -> tuple[list[Scenario], list[RankedFix]]:
    """Return the scenarios with their fixes, and the distinct fixes. Both inputs are in the same order, worst first.

    Proven fixes come first, and among them those for the worst scenario.
    """
    positions = {outcome.failures: position for position, outcome in enumerate(outcomes)}

    def rank(fix: FoundFix) -> tuple[bool, int, str]:
        return not fix.proven, min(positions[failures] for failures in fix.defuses), fix.wording.text

    ranked = []
    entries: list[list[ScenarioFix]] = [[] for _ in scenarios]
    for number, fix in enumerate(sorted(find_fixes(state, outcomes), key=rank), 1):
        common = {**asdict(fix.wording), "proven": fix.proven, "number": number}
        for failures, guests in fix.defuses.items():
            entries[positions[failures]].append(ScenarioFix(**common, defuses=list(guests)))
        helped = [scenarios[position] for position in sorted(positions[failures] for failures in fix.defuses)]
        saved = sort_names({sid for guests in fix.defuses.values() for sid in guests})
        ids = [scenario.id for scenario in helped]
        ranked.append(RankedFix(**common, criticality=helped[0].criticality, scenarios=ids, defuses=saved))
    return [replace(scenario, fixes=fixes) for scenario, fixes in zip(scenarios, entries, strict=True)], ranked
