"""Finds the guests that went down with their node and that HA did not manage."""

from collections.abc import Iterator, Sequence

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.basis import Basis
from pveforensics.setup.dated import setup_of

_MESSAGES_OF_HA = ("ha_service_added", "ha_service_removed", "ha_service_started", "crm_service_state_changed")


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `failover:<guest>` unmanaged for each such downtime on a node from which HA has recovered a guest."""
    downtimes = [down for down in intervals if down.qualified_state == "guest.down"]
    nodes_with_failover = {down.fields["node_before"] for down in downtimes if down.fields.get("recovered_to")}
    for down in downtimes:
        if down.fields.get("start_basis") != "node_end" or down.fields["node_before"] not in nodes_with_failover:
            continue
        guest = down.subject.removeprefix("guest:")
        resource = setup_of(view).ha_resource(guest, down.start)
        if resource.value is not None or resource.basis is Basis.UNKNOWN:
            continue
        # The collected file may be newer than the failure, and somebody may have taken the guest out of HA since.
        if resource.is_shown or not any(view.events_of_all_with("sid", guest, *_MESSAGES_OF_HA)):
            yield Interval(f"failover:{guest}", "unmanaged", down.start, down.end, {}, resource.evidence)
