"""What the recorder measured. It sees both edges of an outage within seconds, which few logs do."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.index.recorded import recorded_periods
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.observers.states import failed, worked

_OF_SERVICES = {"pveproxy": Aspect.WEB, "pmxcfs": Aspect.PMXCFS}


def observe_recorder(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the start and the end of each recorded failure."""
    yield from _responding_storages(view, intervals)
    for state in intervals:
        if not state.is_about("recorded") or state.start is None:
            continue
        guests = tuple(state.fields.get("guests", "").split())
        for capability, effect in _failed_capabilities(state, guests):
            failure = failed(capability, effect, state.start, state.end)
            yield replace(
                failure, evidence=state.evidence[:1], node=state.node, is_open=state.end is None, guests=guests
            )
            if state.end and state.fields["closed_by"] == ClosedBy.BACK:
                yield worked(capability, state.end, state.evidence[-1:])


def _responding_storages(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield when a storage that had been offline was mounted again, which pvestatd does not log."""
    offline = {(state.node, state.subject_name) for state in intervals if state.qualified_state == "storage.offline"}
    for node in view.nodes:
        for line in (period.first for period in recorded_periods(view, node)["storage"]):
            is_mounted = line.state == "responding" and line.fields.get("was") == "unmounted"
            if is_mounted and (node, line.name) in offline:
                yield Observation(Capability(Aspect.STORAGE, line.name, node), line.at, evidence=line.evidence)


def _failed_capabilities(state: Interval, guests: Sequence[str]) -> Iterator[tuple[Capability, Effect]]:
    name = state.fields.get("name", "")
    match state.state:
        case "service" if name in _OF_SERVICES:
            yield Capability(_OF_SERVICES[name], node=state.node), Effect.HUNG
        case "storage":
            effect = Effect.HUNG if state.fields["how"] == "hung" else Effect.FAILING
            yield Capability(Aspect.STORAGE, name, state.node), effect
        case "guest":
            effect = Effect.HUNG if state.fields["how"] == "shutdown" else Effect.PAUSED
            yield Capability(Aspect.UNPAUSED, name), effect
        case "port":
            yield Capability(Aspect.REACHABLE, name), Effect.UNREACHABLE
        case "path" if state.fields.get("uplink") == "yes":
            yield Capability(Aspect.REACHABLE, node=state.node), Effect.UNREACHABLE
            yield from ((Capability(Aspect.REACHABLE, guest), Effect.UNREACHABLE) for guest in guests)
