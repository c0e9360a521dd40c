"""Lists the missing files and facts that limit what can be said about a scenario."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.whatif.engine.fates import fails_only_for_local_files
from pveforensics.whatif.engine.memory import arrivals_by_node
from pveforensics.whatif.engine.run import ScenarioRun
from pveforensics.whatif.outcome import Fate, GuestOutcome, Overcommitment, RecoveryDelay, Uncertainty, UncertaintyKind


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
