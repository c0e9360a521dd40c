"""Decides whether replication must be checked before a node rejoins the cluster."""

from functools import partial

from pveforensics.advice.pacemaker import is_pacemaker_cluster
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.history.cluster_config import Configuration
from pveforensics.model import NodeState


def rejoin_facts(context: StateContext, node: str) -> RepairFacts:
    """Return the facts for `before-power-on`. Only the configuration can rule out that a job overwrites the node."""
    if context.case.history.is_standalone:
        return {"is_standalone": True}
    if context.view.remember("is pacemaker", partial(is_pacemaker_cluster, context.case)):
        return {"is_pacemaker": True}  # Such a cluster has corosync, but no replication jobs.
    ends = context.view.remember("ends of reversible jobs", partial(_ends_of_reversible_jobs, context.configuration))
    return {
        "returning_node": node,
        "may_be_overwritten": "" in ends or node in ends,
        "is_quorum_missing": bool(context.without_quorum) and not context.nodes_in(NodeState.ONLINE),
    }


def _ends_of_reversible_jobs(configuration: Configuration) -> set[str]:
    """Return the sources and targets of the jobs that HA can reverse. An empty name stands for an unknown node."""
    if configuration.resources == ():
        return set()
    if configuration.jobs is None:
        return {""}
    return {node for job in configuration.jobs for node in (job.source, job.target)}
