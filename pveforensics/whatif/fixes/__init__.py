"""Finds fixes for the scenarios that are not tolerated, and proves them by replaying the failures on a changed state."""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model.wording import sort_names
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.fixes.draft import ConfigurationChange, FixStep
from pveforensics.whatif.fixes.guest_changes import DiskMove, NodeBinding, StorageExtension
from pveforensics.whatif.fixes.proof import Failures, ScenarioHarm
from pveforensics.whatif.fixes.search import FixCandidate, FixSearch, RejectedCandidate
from pveforensics.whatif.fixes.texts import FixText, node_to_run_on, sentence_key, write_fix
from pveforensics.whatif.fixes.unproven import required_step
from pveforensics.whatif.outcome import Harm, HarmKind, ScenarioOutcome


class FoundFix(Struct, frozen=True):
    """A fix, whether it is proven, and the guests that it would save in each scenario that it is meant for."""

    wording: FixText
    proven: bool
    defuses: Mapping[Failures, Sequence[str]]


def find_fixes(
    state: ClusterState, outcomes: Sequence[ScenarioOutcome], counted: Sequence[ScenarioOutcome]
) -> list[FoundFix]:
    """Return the distinct fixes for the outcomes, the proven ones first. Every bad outcome has at least one.

    `counted` limits the harms to cure to those of these parts of the outcomes.
    """
    search = FixSearch(state, outcomes, counted)
    search.run()
    by_failures = {outcome.failures: outcome for outcome in outcomes}
    proven = [
        FoundFix(wording, True, _saved_guests(by_failures, harms)) for wording, harms in _proven_fixes(state, search)
    ]
    unproven = [
        FoundFix(wording, False, _saved_guests(by_failures, harms))
        for wording, harms in _unproven_fixes(state, search, by_failures)
    ]
    return proven + unproven


def _proven_fixes(state: ClusterState, search: FixSearch) -> Iterator[tuple[FixText, list[ScenarioHarm]]]:
    """Yield one fix for all candidates that differ only in their guests."""
    extensions = _combined_extensions(change for candidate in search.proven for change in candidate.changes)
    for candidates in group_by_key((_likeness(state, each), each) for each in search.proven).values():
        changes = [extensions.get(change, change) for candidate in candidates for change in candidate.changes]
        steps = [change.step(state) for change in _with_bindings_merged(changes)]
        steps += _new_dependencies(state, changes)
        yield write_fix(state.configuration, steps), [harm for candidate in candidates for harm in candidate.harms]


def _new_dependencies(state: ClusterState, changes: Iterable[ConfigurationChange]) -> Iterator[FixStep]:
    """Yield the drawback of each move to a shared storage that the guest did not use, which the proof tolerates."""
    for change in changes:
        if not isinstance(change, DiskMove) or change.storage not in state.shared_storages:
            continue
        if all(disk.storage != change.storage for disk in state.configuration.guests[change.sid].disks):
            yield FixStep("depends_on_storage", {"storage": change.storage}, (change.sid,))


def _likeness(state: ClusterState, candidate: FixCandidate) -> Hashable:
    steps = (change.step(state) for change in candidate.changes)
    return tuple((sentence_key(step), node_to_run_on(step)) for step in steps)


def _combined_extensions(changes: Iterable[ConfigurationChange]) -> dict[ConfigurationChange, ConfigurationChange]:
    """Map each extension of a storage to one with the nodes of all, because each command replaces the whole list."""
    by_storage = group_by_key((each.storage, each) for each in changes if isinstance(each, StorageExtension))
    return {
        extension: StorageExtension(storage, frozenset(node for each in same for node in each.nodes))
        for storage, same in by_storage.items()
        for extension in same
    }


def _with_bindings_merged(changes: Sequence[ConfigurationChange]) -> list[ConfigurationChange]:
    """Return the changes, with one new rule or group for all guests that get the same nodes."""
    bindings = [change for change in changes if isinstance(change, NodeBinding)]
    merged = [
        replace(binding, guests=tuple(sort_names(sid for each in same for sid in each.guests)))
        for binding, same in group_by_key((replace(each, guests=()), each) for each in bindings).items()
    ]
    return [*(change for change in changes if not isinstance(change, NodeBinding)), *merged]


def _unproven_fixes(
    state: ClusterState, search: FixSearch, outcomes: Mapping[Failures, ScenarioOutcome]
) -> Iterator[tuple[FixText, list[ScenarioHarm]]]:
    """Yield what it would take to cure the remaining harms. These entries have no commands."""
    steps: dict[tuple[Hashable, ...], list[FixStep]] = defaultdict(list)
    harms: dict[tuple[Hashable, ...], list[ScenarioHarm]] = defaultdict(list)
    for each in sorted(search.open_harms, key=lambda each: (each.harm, *map(str, each.failures))):
        has_quorum_fix = ScenarioHarm(each.failures, Harm(HarmKind.NO_QUORUM)) not in search.open_harms
        if each.harm.kind is HarmKind.NO_QUORUM and has_quorum_fix:
            advice = [FixStep("needs_more_than_quorum", guests=(each.harm.subject,))]
        elif each in search.rejected:
            advice = _steps_with_drawback(state, search.rejected[each])
        else:
            advice = [required_step(state, outcomes[each.failures], each.harm)]
        key: tuple[Hashable, ...] = tuple(dict.fromkeys(map(sentence_key, advice)))
        steps[key] += advice
        harms[key].append(each)
    for key, same in steps.items():
        yield replace(write_fix(state.configuration, same), node="", command=""), harms[key]


def _steps_with_drawback(state: ClusterState, rejected: RejectedCandidate) -> list[FixStep]:
    """Return the steps of a candidate that cures a harm, followed by the reason why it was rejected."""
    regression = rejected.regression
    values = {"scenario": " + ".join(map(str, regression.failures))}
    if regression.subject in state.nodes:
        drawback = FixStep("worsens_node", {**values, "target": regression.subject})
    elif regression.subject:
        drawback = FixStep("worsens_guests", values, (regression.subject,))
    else:
        drawback = FixStep("worsens_quorum", values)
    return [*(change.step(state) for change in rejected.changes), drawback]


def _saved_guests(
    outcomes: Mapping[Failures, ScenarioOutcome], harms: Iterable[ScenarioHarm]
) -> dict[Failures, list[str]]:
    """Return the guests that the harms concern in each scenario."""
    guests: dict[Failures, set[str]] = defaultdict(set)
    for each in harms:
        outcome = outcomes[each.failures]
        concerned = guests[each.failures]
        if each.harm.kind is HarmKind.OVERCOMMITTED:
            concerned.update(
                sid for load in outcome.overcommitted if load.node == each.harm.subject for sid in load.arrivals
            )
        elif each.harm.subject in outcome.guests:
            concerned.add(each.harm.subject)
    return {failures: sort_names(sids) for failures, sids in guests.items()}
