"""Describes what is already down or switched off in the state from which every scenario starts."""

from collections.abc import Iterator

from pveforensics.model import NodeState, join_names
from pveforensics.model.wording import list_nodes, sort_names
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.phrases import inflect, label_guests


def describe_starting_state(state: ClusterState) -> list[str]:
    """Return one sentence for each way in which the cluster is not intact before any failure."""
    return [
        *_describe_voters(state),
        *_describe_storages(state),
        *_describe_ceph(state),
        *_describe_replication(state),
        *_describe_ha(state),
    ]


def _describe_voters(state: ClusterState) -> Iterator[str]:
    if offline := [name for name, node in state.nodes.items() if node.is_offline]:
        yield f"{list_nodes(offline)} {inflect(offline, 'is', 'are')} already offline."
    yield from _describe_lost_quorum(state)
    if state.qdevice and state.qdevice.is_offline:
        yield "The QDevice is not voting."


def _describe_lost_quorum(state: ClusterState) -> Iterator[str]:
    """Yield the nodes that are simulated as members, although they were apart from the cluster in the end."""
    taking_part = [node for node in state.nodes.values() if not node.is_offline]
    inquorate = [node.name for node in taking_part if node.last_state is NodeState.NO_QUORUM]
    if not inquorate:
        return
    lost = [node.name for node in taking_part if node.is_unreachable and node.name not in inquorate]
    contact = f" and no contact with {list_nodes(lost)}" if lost else ""
    yield f"{list_nodes(inquorate)} had no quorum{contact} at the end of the logs."
    apart = inquorate + lost
    yield f"The prediction assumes that {list_nodes(apart)} {inflect(apart, 'has', 'have')} rejoined the cluster."


def _describe_replication(state: ClusterState) -> Iterator[str]:
    if jobs := sort_names(state.failing_jobs):
        yield f"Replication {inflect(jobs, 'job', 'jobs')} {join_names(jobs)} {inflect(jobs, 'is', 'are')} failing."


def _describe_storages(state: ClusterState) -> Iterator[str]:
    """Yield the storages that are unavailable. Only `pvesm status` keeps a start on such a node from succeeding."""
    online = [name for name, node in state.nodes.items() if not node.is_offline]
    for storage in state.configuration.storages or ():
        inactive = [node for node in online if state.configuration.status_of(node, storage)[0] == "inactive"]
        if inactive:
            yield f"Storage {storage} is already inactive on {list_nodes(inactive)}."
        shared = state.shared_storages.get(storage)
        if failing := [node for node in online if shared and node in shared.offline_on and node not in inactive]:
            yield (
                f"Storage {storage} was unavailable on {list_nodes(failing)} at the end of the logs, "
                "and is assumed to have recovered."
            )


def _describe_ceph(state: ClusterState) -> Iterator[str]:
    if "blocked" in state.ceph_faults:
        yield "Ceph was blocking I/O at the end of the logs, and is assumed to have recovered."
    elif "unhealthy" in state.ceph_faults:
        yield "Ceph was not healthy at the end of the logs, and is assumed to have recovered."


def _describe_ha(state: ClusterState) -> Iterator[str]:
    if nodes := [name for name, node in state.nodes.items() if node.in_maintenance and not node.is_offline]:
        yield f"{list_nodes(nodes)} {inflect(nodes, 'is', 'are')} in maintenance mode."
    if state.ha.is_disarmed:
        yield "HA is disarmed."
    if sids := [sid for sid, status in (state.ha.services or {}).items() if status.state == "error"]:
        yield f"{label_guests(state, sids)} {inflect(sids, 'is', 'are')} in the HA error state."
