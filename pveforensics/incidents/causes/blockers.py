"""The one list of what blocks the start of a guest. Each blocker is a finding, which has its times and its origin."""

from collections.abc import Container

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import REQUIREMENT_RULE, is_current_failed_start
from pveforensics.incidents.linking.links import reach_all
from pveforensics.model import Finding, GuestAtEnd
from pveforensics.model.outages import Aspect

_NEEDED_BY_START = (Aspect.STORAGE, Aspect.POOL, Aspect.UNLOCKED, Aspect.QUORUM, Aspect.PMXCFS)


def find_last_failed_start(index: CaseIndex, guest: str) -> list[Finding]:
    """Return the last start that has failed since a guest last ran, if there is one."""
    unstarted = index.record_of(guest).unstarted
    return [failure for failure in index.failures_naming(guest) if is_current_failed_start(failure, unstarted)][-1:]


def find_failed_needs(index: CaseIndex, guest: str) -> list[Finding]:
    """Return the failures because of which that start lacked something, whether or not they are over."""
    starts = find_last_failed_start(index, guest)
    links = (link for start in starts if (incident := index.incident_of(start.id)) for link in incident.links)
    ancestors = reach_all((start.id for start in starts), group_by_key((link.effect, link.cause) for link in links))
    return list(filter(_breaks_need, index.in_order(index.look_up(ancestors))))


def find_blockers(index: CaseIndex, state: GuestAtEnd, ongoing: Container[str]) -> tuple[str, ...]:
    """Return the IDs of those that last and of the lost storages of the guest, and then that of the start."""
    storages = (failure for failure in index.failures_naming(state.guest) if failure.breaks(Aspect.STORAGE))
    lasting = (failure for failure in (*find_failed_needs(index, state.guest), *storages) if failure.id in ongoing)
    # What fails on the node that a guest has left does not keep it from starting on its present one.
    local = (failure for failure in lasting if state.node in failure.nodes or not state.node)
    return tuple(dict.fromkeys(blocker.id for blocker in (*local, *find_last_failed_start(index, state.guest))))


def _breaks_need(cause: Finding) -> bool:
    """Return False for what only led to a start, such as the loss of the node from which HA took the guest."""
    is_of_guest = cause.rule == REQUIREMENT_RULE or cause.class_ == "stuck_lock"
    return is_of_guest or any(map(cause.breaks, _NEEDED_BY_START))
