"""Lists what a scenario depends on but the bundle does not show, and merges the results of the alternatives."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from itertools import permutations
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.outlook.placement.selection import ChoiceReason
from pveforensics.whatif.engine.fates import arrivals_by_node, fails_only_for_local_files
from pveforensics.whatif.engine.index import ClusterIndex
from pveforensics.whatif.engine.run import ScenarioRun
from pveforensics.whatif.engine.scheduler import COUNTS_ALL_GUESTS_SINCE, Assumptions
from pveforensics.whatif.outcome import (
    Fate,
    GuestOutcome,
    Overcommitment,
    RecoveryDelay,
    StartAttempt,
    Uncertainty,
    UncertaintyKind,
)

_MOST_NODES_TO_PERMUTE = 4
_MOST_NODES_TO_TRY = 8


class OpenQuestion(NamedTuple):
    """Something that the bundle does not show, with the other assumptions under which to play the scenario.

    `equivalents` maps a node to all nodes that could take its place in these runs.
    """

    uncertainty: Uncertainty
    alternatives: Sequence[Assumptions]
    equivalents: Mapping[str, Sequence[str]] = {}


def first_assumptions(index: ClusterIndex) -> Assumptions:
    """Return the assumptions of the first run of every scenario."""
    ha = index.state.ha
    counts_all = ha.version is not None and ha.version >= COUNTS_ALL_GUESTS_SINCE
    return Assumptions(counts_all, ranking=() if ha.scheduler == "basic" else index.online)


def open_questions(first: Assumptions, run: ScenarioRun) -> Iterator[OpenQuestion]:
    """Yield the questions whose answers could have changed a choice in the first run."""
    index, ha = run.index, run.index.state.ha
    # By the time that a new master fences, the locks of all lost nodes have expired, so it fences them in one round.
    lost = () if run.delay is RecoveryDelay.MASTER_LOST else run.lost_together
    if len(lost) > _MOST_NODES_TO_PERMUTE:
        # With this many orders, any node that the rules leave may be the one with the fewest guests.
        yield _question_of_load(Uncertainty(UncertaintyKind.FENCE_ORDER, lost), first, run)
    elif len(lost) > 1:
        orders = [replace(first, fence_order=order) for order in permutations(lost)]
        yield OpenQuestion(Uncertainty(UncertaintyKind.FENCE_ORDER, lost), orders)
    if not run.stack.scheduler.has_compared_load:
        return
    if ha.scheduler != "basic":
        yield _question_of_load(Uncertainty(UncertaintyKind.SCHEDULER, subject=ha.scheduler), first, run)
        return
    may_count_all = first.counts_guests_without_ha or _may_count_all_guests(index)
    counting_all = replace(first, counts_guests_without_ha=True)
    if may_count_all and ha.version is None:
        yield OpenQuestion(Uncertainty(UncertaintyKind.VERSION), [counting_all])
    if may_count_all and index.possibly_running:
        uncertainty = Uncertainty(UncertaintyKind.RUNNING_GUESTS, guests=index.possibly_running)
        yield OpenQuestion(uncertainty, [replace(counting_all, unknown_guests_run=True)])


def _may_count_all_guests(index: ClusterIndex) -> bool:
    """Return whether the version is unknown and may be a recent one. Those convert HA groups to rules."""
    return index.state.ha.version is None and not index.state.configuration.groups


def _question_of_load(uncertainty: Uncertainty, first: Assumptions, run: ScenarioRun) -> OpenQuestion:
    """Return alternatives in which each candidate, or an equivalent node, is the least loaded once."""
    classes = _interchangeable_nodes(run)
    # Two nodes of a class show whether the result of a guest depends on the choice within that class.
    leaders = {node for nodes in classes for node in nodes[:2]}
    orders = [run.index.online]
    # Guests that are kept apart also need the second place, so it must go to more than one neighbor.
    if not run.index.state.configuration.apart.keys().isdisjoint(run.stack.services):
        orders.append(run.index.online[::-1])
    rankings = [order[at:] + order[:at] for order in orders for at, node in enumerate(order) if node in leaders]
    alternatives = [replace(first, ranking=ranking) for ranking in rankings if ranking != first.ranking]
    return OpenQuestion(uncertainty, alternatives, {node: nodes for nodes in classes for node in nodes})


def _interchangeable_nodes(run: ScenarioRun) -> list[list[str]]:
    """Group the candidates of a run that make no difference to any guest, so that a large cluster needs few runs."""
    services = run.stack.services.values()
    choices = [(service.sid, frozenset(move.choice.candidates)) for service in services for move in service.moves]
    candidates = sorted({node for _, nodes in choices for node in nodes})
    if len(candidates) <= _MOST_NODES_TO_TRY:
        return [[node] for node in candidates]

    def effects_of(node: str) -> Hashable:
        verdicts = tuple(_verdicts(run.index, sid, node) if node in nodes else None for sid, nodes in choices)
        return verdicts, node in run.stack.scheduler.online, node in run.connectivity.lost_storages

    return list(group_by_key((effects_of(node), node) for node in candidates).values())


def _verdicts(index: ClusterIndex, sid: str, node: str) -> Hashable:
    return tuple((check.verdict, check.age_s) for check in index.checks(sid, node))


def is_same_result(one: GuestOutcome, other: GuestOutcome) -> bool:
    """Return whether a guest ends up alike in two runs."""
    return (one.fate, one.node, one.cause) == (other.fate, other.node, other.cause)


def merge(results: Sequence[GuestOutcome], equivalents: Mapping[str, Sequence[str]]) -> GuestOutcome:
    """Return what can be said about a guest that has these results in the runs of a scenario."""
    first = results[0]
    if all(is_same_result(first, other) for other in results):
        return first
    nodes = {node for each in results for node in ([each.node] if each.node else each.candidates)}
    merged = replace(first, starts=_first_starts(results))
    if len(nodes) > 1:
        candidates = nodes.union(*(equivalents.get(node, ()) for node in nodes))
        merged = replace(_without_choices(merged), node=None, candidates=tuple(sorted(candidates)))
    if all((each.fate, each.cause) == (first.fate, first.cause) for each in results):
        return merged
    causes = {cause for each in results for cause in (each.cause, *each.possible_causes) if cause is not None}
    return replace(merged, fate=Fate.UNKNOWN, cause=None, after_s=None, possible_causes=tuple(sorted(causes)))


def _first_starts(results: Sequence[GuestOutcome]) -> tuple[StartAttempt, ...]:
    """Return the first start of each run, once per node."""
    starts = {each.starts[0].node: each.starts[0] for each in reversed(results) if each.starts}
    return tuple(starts[node] for node in sorted(starts))


def _without_choices(guest: GuestOutcome) -> GuestOutcome:
    """Keep only the first move of a guest, and leave its target open, because the runs do not agree on it."""
    if not guest.moves:
        return guest
    move = guest.moves[0]
    choice = replace(move.choice, node=None, reason=ChoiceReason.SCHEDULER, related=())
    return replace(guest, moves=(replace(move, choice=choice, obstacle=None),))


def uncertainties_about_nodes(
    run: ScenarioRun, guests: Sequence[GuestOutcome], overcommitted: Sequence[Overcommitment]
) -> Iterator[Uncertainty]:
    """Yield what is unknown about fencing, timing, memory and later rebalancing."""
    state = run.index.state
    if without_status := sorted(run.may_be_fenced - run.connectivity.undecided):
        yield Uncertainty(UncertaintyKind.LRM_STATUS, tuple(without_status))
    if at_risk := sorted(run.at_risk_while_forming):
        yield Uncertainty(UncertaintyKind.SLOW_MEMBERSHIP, tuple(at_risk))
    if run.delay is RecoveryDelay.NODE_LOST and state.ha.master is None:
        yield Uncertainty(UncertaintyKind.MASTER)
    receivers = sorted(arrivals_by_node(guests))
    if unmeasured := tuple(node for node in receivers if state.nodes[node].memory_bytes is None):
        yield Uncertainty(UncertaintyKind.MEMORY, unmeasured)
    if overcommitted:
        yield Uncertainty(UncertaintyKind.OOM_VICTIM, tuple(each.node for each in overcommitted))
    rebalances = state.ha.rebalances_automatically and state.ha.scheduler != "basic"
    if rebalances and any(guest.moves for guest in guests):
        yield Uncertainty(UncertaintyKind.REBALANCING, subject=state.ha.scheduler)


def uncertainties_about_guests(run: ScenarioRun, guests: Sequence[GuestOutcome]) -> Iterator[Uncertainty]:
    """Yield what is unknown about the guests. Guests with the same question share one entry."""
    grouped = group_by_key((question, guest.sid) for guest in guests for question in _questions_about(run, guest))
    for question, sids in grouped.items():
        yield Uncertainty(question.kind, question.nodes, tuple(sids), question.subject)


def _questions_about(run: ScenarioRun, guest: GuestOutcome) -> Iterator[Uncertainty]:
    if any(start.check.verdict == "unknown" for start in guest.starts):
        yield Uncertainty(UncertaintyKind.START)
    if nodes := tuple(start.node for start in guest.starts if fails_only_for_local_files(start)):
        yield Uncertainty(UncertaintyKind.LOCAL_FILE, nodes)
    if guest.fate is Fate.UNKNOWN:
        yield from _reasons_for_unknown_fate(run, guest)


def _reasons_for_unknown_fate(run: ScenarioRun, guest: GuestOutcome) -> Iterator[Uncertainty]:
    index = run.index
    resource = index.resources.get(guest.sid)
    if index.state.configuration.resources is None and guest.node is None:
        yield Uncertainty(UncertaintyKind.HA_CONFIGURATION)
    if resource is not None and index.has_unknown_group(guest.sid):
        yield Uncertainty(UncertaintyKind.HA_CONFIGURATION, subject=resource.group)
    if resource is None and index.state.guests[guest.sid].is_running is None:
        yield Uncertainty(UncertaintyKind.RUNNING_GUESTS)
    lost = run.connectivity.lost_storages.get(guest.node or "", {})
    yield from (Uncertainty(UncertaintyKind.STORAGE, subject=each) for each in guest.storages if each not in lost)
