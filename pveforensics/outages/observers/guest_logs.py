"""What the guests' own logs show: failed services and panics."""

from collections.abc import Iterator, Sequence

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.observers.states import of_state, worked


def observe_guest_logs(_view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the edges of each outage. A guest's log proves nothing about anything but that guest."""
    kills = (state.fields for state in intervals if state.qualified_state == "memory.exhausted")
    killed = {(kill["guest"], kill["guest_unit"]) for kill in kills}
    for state in intervals:
        match state.qualified_state:
            case "guest.service_down":
                service = Capability(Aspect.GUEST_SERVICE, f"{state.guest}/{state.fields['unit']}", state.node)
                yield from of_state(service, Effect.DOWN, state)
                is_back = state.fields["closed_by"] == ClosedBy.STARTED
                if is_back and state.end and (state.guest, f"{state.fields['unit']}.service") in killed:
                    yield worked(Capability(Aspect.PROCESSES, state.guest), state.end, state.evidence[-1:])
            case "guest.panicked":
                yield from of_state(Capability(Aspect.UNPAUSED, state.guest), Effect.HUNG, state)
