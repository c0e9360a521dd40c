"""Decides whether replication must be checked before a node rejoins the cluster."""

from functools import partial

from pveforensics.advice.pacemaker import is_pacemaker_cluster
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.index.rings import ring_memberships
from pveforensics.model import NodeState
from pveforensics.setup.parts import ReplicationJob


def rejoin_facts(context: StateContext, node: str) -> RepairFacts:
    """Return the facts for `before-power-on`."""
    if context.case.history.is_standalone:
        return {"is_standalone": True}
    if context.view.remember("is pacemaker", partial(is_pacemaker_cluster, context.case)):
        return {"is_pacemaker": True}  # Such a cluster has corosync, but no replication jobs.
    ends = context.view.remember("endangered nodes", partial(_endangered_nodes, context))
    return {
        "returning_node": node,
        "may_be_overwritten": "" in ends or node in ends,
        "is_quorum_missing": bool(context.without_quorum) and not context.nodes_in(NodeState.ONLINE),
    }


def _endangered_nodes(context: StateContext) -> set[str]:
    """Return the ends of the jobs that HA has reversed or may still reverse. An empty name stands for any node."""
    configuration = context.configuration
    if configuration.resources == ():
        return set()
    if configuration.jobs is None:
        return {""}
    targets = (job.target for job in configuration.jobs if not _is_only_a_replica(context, job))
    return {*targets, *(job.source for job in configuration.jobs)}


def _is_only_a_replica(context: StateContext, job: ReplicationJob) -> bool:
    """Return whether the logs cover the target's departure from the cluster, and show the guest only on its source."""
    guest = context.configuration.guests.get(f"vm:{job.vmid}") or context.configuration.guests.get(f"ct:{job.vmid}")
    if guest is None or guest.node != job.source or not context.index.has_current_log(job.source):
        return False
    shared = (ring.at for ring in reversed(ring_memberships(context.view, job.source)) if job.target in ring.members)
    joined = next(shared, None)
    end = context.view.last_sign(job.source)
    if joined is None or end is None or not context.view.covered(job.source, joined, end):
        return False
    stays = context.index.intervals(f"guest:{guest.sid}", "hosted")
    has_stayed = bool(stays) and all(stay.fields["node"] == job.source for stay in stays)
    has_arrived_later = any(stay.start and stay.start.us > joined.us for stay in stays)
    return has_stayed and not has_arrived_later
