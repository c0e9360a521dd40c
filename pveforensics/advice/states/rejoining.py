"""Decides what must be checked before a node rejoins the cluster or changes its network."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import partial

from pveforensics.advice.pacemaker import is_pacemaker_cluster
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import PMXCFS_DOWN, PMXCFS_HUNG, StateContext
from pveforensics.common.grouping import group_by_key
from pveforensics.index.rings import ring_memberships
from pveforensics.model import NodeState
from pveforensics.model.wording import sort_names
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.parts import ReplicationJob
from pveforensics.timebase import FOREVER_US


def rejoin_facts(context: StateContext, node: str, held_jobs: Collection[str] = ()) -> RepairFacts:
    """Return the facts for the guards of a node. Other repairs of the plan protect it from the `held_jobs`."""
    if context.case.history.is_standalone:
        return {"is_standalone": True}
    if context.view.remember("is pacemaker", partial(is_pacemaker_cluster, context.case)):
        return {"is_pacemaker": True}  # Such a cluster has corosync, but no replication jobs.
    jobs = context.view.remember("endangering jobs", partial(_endangering_jobs, context))
    is_outside = node in context.without_quorum or context.is_off(node)
    is_quorum_missing = bool(context.without_quorum) and not context.nodes_in(NodeState.ONLINE)
    # Without quorum anywhere, the return of any node can reconnect all of them.
    rejoining = context.nodes if is_quorum_missing else [node]
    return {
        **_separation_facts(context, rejoining),
        "returning_node": node,
        "may_be_overwritten": jobs is None or any(job not in held_jobs for job in jobs.get(node, ())),
        "is_quorum_missing": is_quorum_missing,
        "is_cluster_node": True,
        "is_member": not is_outside and _is_listed_as_member(context, node),
    }


def guard_facts(context: StateContext, node: str, held_jobs: Collection[str]) -> RepairFacts:
    """Return the facts for the guards of any repair. A single node may be a member whose peers no file names."""
    if len(context.nodes) > 1:
        return rejoin_facts(context, node, held_jobs)
    history = context.case.history
    is_membership_unknown = not history.is_standalone and node not in history.backup_servers
    return {**_separation_facts(context, [node]), "is_membership_unknown": is_membership_unknown}


def _separation_facts(context: StateContext, nodes: Iterable[str]) -> RepairFacts:
    """Return whether the cluster has other members, and the `local_nodes`, whose /etc/pve can differ from theirs."""
    cluster = context.case.history.cluster
    if cluster.is_from_corosync_conf and len(cluster.members) == len(context.nodes) == 1:
        return {"is_only_member": True}
    local_nodes = sort_names(node for node in nodes if _has_local_changes(context, node))
    return {"local_nodes": local_nodes, "are_members_unknown": len(cluster.members) < 2}


def _has_local_changes(context: StateContext, node: str) -> bool:
    """Return whether pmxcfs has run in local mode, and has not been connected to that of another node since."""
    local_starts = [at for at, _ in context.view.dated_events(node, "pmxcfs_local_mode")]
    if not local_starts:
        return False
    later = context.view.events_between(node, local_starts[-1].us, FOREVER_US, "pmxcfs_members")
    return not any("," in group.fields["members"] for _, group in later)


def _is_listed_as_member(context: StateContext, node: str) -> bool:
    """Return whether a node had quorum and a working pmxcfs when it was collected, so that jobs reach it anyway."""
    failures = context.view.remember("pmxcfs failures", partial(context.open_findings, *PMXCFS_DOWN, *PMXCFS_HUNG))
    if any(node in failure.nodes for failure in failures):
        return False
    if any(listed_service(context.view, node, unit).is_down for unit in ("pve-cluster", "corosync")):
        return False
    answers = {dump.fields.get("quorate") for dump in context.view.snapshots_of(node, "quorum_status") if dump.at}
    return answers - {None} == {"yes"}


def _endangering_jobs(context: StateContext) -> Mapping[str, Sequence[str]] | None:
    """Return the jobs that a move of their guest can have reversed, by each of their ends, or None if that is unknown."""
    configuration = context.configuration
    if configuration.jobs is None or not all(job.source for job in configuration.jobs):
        return None
    targets = ((job.target, job.id) for job in configuration.jobs if not _is_only_a_replica(context, job))
    return group_by_key((*targets, *((job.source, job.id) for job in configuration.jobs)))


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
