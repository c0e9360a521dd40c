"""Describes what the bundle leaves open in a scenario, and which file or check would settle it."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model import NodeState
from pveforensics.model.wording import list_nodes
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.placement.checks import PlacementRow
from pveforensics.whatif.connectivity import ConnectivityDoubt, ConnectivityDoubtKind
from pveforensics.whatif.outcome import GuestOutcome, ScenarioOutcome, Uncertainty, UncertaintyKind
from pveforensics.whatif.phrases import inflect, label_guests
from pveforensics.whatif.severity import has_unknown_age

_MOST_START_REASONS = 5

_ABOUT_NODE_SETS = frozenset(
    {
        ConnectivityDoubtKind.PARTIAL_MESH,
        ConnectivityDoubtKind.CEPH_ON_NODES,
        UncertaintyKind.FENCE_ORDER,
        UncertaintyKind.LOCAL_FILE,
    }
)
"""The sentences of these kinds hold only for exactly their nodes, so different sets of nodes are not merged."""

_DOUBTS = {
    ConnectivityDoubtKind.VOTES: "The votes are unknown. A complete /etc/pve/corosync.conf would show them.",
    ConnectivityDoubtKind.PARTIAL_MESH: (
        "The membership that corosync forms is unknown, because {nodes} share no link but still reach another node."
    ),
    ConnectivityDoubtKind.SHARED_HARDWARE: (
        "The corosync links are assumed to share no switch or cable. Check the cabling to confirm that."
    ),
    ConnectivityDoubtKind.QDEVICE_HEURISTICS: (
        "The QDevice selects a partition by heuristics, whose results during the failure cannot be predicted."
    ),
    ConnectivityDoubtKind.QDEVICE_ROUTE: (
        "It is unknown whether the route from {nodes} to the QDevice uses the network of link {link}. "
        "/etc/network/interfaces and /etc/hosts would show it."
    ),
    ConnectivityDoubtKind.STORAGE_ROUTE: (
        "It is unknown whether the route from {nodes} to storage {storage} uses the network of link {link}. "
        "/etc/network/interfaces and /etc/hosts would show it."
    ),
    ConnectivityDoubtKind.CEPH_ON_NODES: (
        "It is unknown whether Ceph storage {storage} stays available without {nodes}. "
        "Run `ceph osd ok-to-stop` with their OSDs to check it."
    ),
}
_UNCERTAINTIES = {
    UncertaintyKind.SCHEDULER: (
        "The {subject} scheduler places {guests} by the load of the nodes, so only the candidates are known."
    ),
    UncertaintyKind.REBALANCING: "Automatic rebalancing may move guests again afterward.",
    UncertaintyKind.FENCE_ORDER: "The placement depends on which of {nodes} is fenced first, which is not predictable.",
    UncertaintyKind.LRM_STATUS: (
        "It is unknown whether HA is active on {nodes}, which would cause fencing. "
        "/etc/pve/nodes/*/lrm_status would show it."
    ),
    UncertaintyKind.SLOW_MEMBERSHIP: (
        "The corosync timeouts are so long that the watchdog may fence {nodes} before a new membership forms."
    ),
    UncertaintyKind.MASTER: (
        "The HA master is unknown. If it is lost, the recovery takes a minute longer. "
        "/etc/pve/ha/manager_status would show it."
    ),
    UncertaintyKind.VERSION: (
        "The version of pve-ha-manager is unknown. From 5.1.2, guests without HA also affect the placement. "
        "The output of `pveversion -v` would show it."
    ),
    UncertaintyKind.RUNNING_GUESTS: (
        "The run state of {guests} is unknown. The output of `qm list` and `pct list` would show it."
    ),
    UncertaintyKind.HA_CONFIGURATION: (
        "The HA configuration is missing or incomplete. The files in /etc/pve/ha would show what HA does."
    ),
    UncertaintyKind.LOCAL_FILE: (
        "It is unknown whether the local ISO image or snippet of {guests} also exists on {nodes}. "
        "Run `pvesm list` for its storage there to check it."
    ),
    UncertaintyKind.MEMORY: "The memory size of {nodes} is unknown. /proc/meminfo would show it.",
    UncertaintyKind.OOM_VICTIM: "It is unknown which guests the OOM killer would terminate on {nodes}.",
    UncertaintyKind.STORAGE: "It is unknown whether storage {subject} of {guests} stays available.",
}
_ASSUMED_ONLINE = {
    NodeState.UNKNOWN: "{nodes} {are} assumed to be online. The output of `pvecm status` would confirm it.",
    NodeState.NO_QUORUM: "{nodes} had no quorum at the end of the logs, and {are} assumed to have regained it.",
    NodeState.CLUSTER_STOPPED: "{nodes} had stopped corosync at the end of the logs, and {are} assumed to be online again.",
}
_FILES_FOR_ROW = {
    PlacementRow.REPLICATED: " /var/lib/pve-manager/pve-replication-state.json or `zfs list -t all` would show it.",
    PlacementRow.PCI_DEVICE: " The output of `lspci -nn` on both nodes would show it.",
    PlacementRow.RESOURCE_MAPPING: " The files in /etc/pve/mapping would show it.",
}
"""The reasons of the other rows name the missing file themselves, or no file can settle them."""


def list_not_known(state: ClusterState, outcome: ScenarioOutcome) -> list[str]:
    """Return the distinct sentences about what cannot be determined."""
    return _list_sentences(state, [outcome], outcome.unknowns)


def summarize_not_known(state: ClusterState, outcomes: Sequence[ScenarioOutcome]) -> list[str]:
    """Return the sentences for all scenarios together. Memory is left to `describe_unchecked_memory`."""
    unknowns = [each for outcome in outcomes for each in outcome.unknowns if each.kind is not UncertaintyKind.MEMORY]
    return _list_sentences(state, outcomes, unknowns)


def describe_unchecked_memory(outcomes: Iterable[ScenarioOutcome]) -> str:
    """Return a sentence on the nodes that receive guests and whose memory size is unknown, or an empty string."""
    unknowns = (each for outcome in outcomes for each in outcome.unknowns if each.kind is UncertaintyKind.MEMORY)
    nodes = {node for each in unknowns for node in each.nodes}
    if not nodes:
        return ""
    subject = f"{list_nodes(nodes)} {inflect(nodes, 'has', 'have')}"
    return f"It was not checked whether {subject} enough memory for more guests, because /proc/meminfo is missing."


def _list_sentences(
    state: ClusterState, outcomes: Sequence[ScenarioOutcome], unknowns: Iterable[Uncertainty]
) -> list[str]:
    # The checks say more about an unknown start than the uncertainty does.
    others = (each for each in unknowns if each.kind is not UncertaintyKind.START)
    doubts = (doubt for outcome in outcomes for doubt in outcome.connectivity.doubts)
    guests = [guest for outcome in outcomes for guest in outcome.guests.values()]
    sentences = (
        *_describe_assumed_nodes(state),
        *_describe_unknown_starts(state, guests),
        *_describe_unknown_ages(state, guests),
        *(_describe_uncertainty(state, each) for each in _merge_uncertainties(others)),
        *map(_describe_doubt, _merge_doubts(doubts)),
    )
    return list(dict.fromkeys(sentences))


def _describe_assumed_nodes(state: ClusterState) -> Iterator[str]:
    """Yield a sentence for the nodes that are simulated as online, although the bundle does not show them so."""
    taking_part = (node for node in state.nodes.values() if not node.is_offline)
    by_state = group_by_key((node.last_state, node.name) for node in taking_part)
    for last_state, sentence in _ASSUMED_ONLINE.items():
        if nodes := by_state[last_state]:
            yield sentence.format(nodes=list_nodes(nodes), are=inflect(nodes, "is", "are"))


def _merge_doubts(doubts: Iterable[ConnectivityDoubt]) -> Iterator[ConnectivityDoubt]:
    groups = group_by_key(((each.kind, each.link, each.storage, _fixed_nodes(each)), each) for each in doubts)
    for group in groups.values():
        yield replace(group[0], nodes=_union(each.nodes for each in group))


def _merge_uncertainties(unknowns: Iterable[Uncertainty]) -> Iterator[Uncertainty]:
    groups = group_by_key(((each.kind, each.subject, _fixed_nodes(each)), each) for each in unknowns)
    for group in groups.values():
        nodes = _union(each.nodes for each in group)
        yield replace(group[0], nodes=nodes, guests=_union(each.guests for each in group))


def _fixed_nodes(unknown: ConnectivityDoubt | Uncertainty) -> tuple[str, ...]:
    return unknown.nodes if unknown.kind in _ABOUT_NODE_SETS else ()


def _union(groups: Iterable[Iterable[str]]) -> tuple[str, ...]:
    return tuple(sorted({name for group in groups for name in group}))


def _describe_doubt(doubt: ConnectivityDoubt) -> str:
    nodes = list_nodes(doubt.nodes) or "the nodes"
    return _DOUBTS[doubt.kind].format(nodes=nodes, link=doubt.link, storage=doubt.storage)


def _describe_uncertainty(state: ClusterState, uncertainty: Uncertainty) -> str:
    return _UNCERTAINTIES[uncertainty.kind].format(
        nodes=list_nodes(uncertainty.nodes) or "the nodes",
        guests=label_guests(state, uncertainty.guests, most=3) or "the guests",
        subject=uncertainty.subject,
    )


def _describe_unknown_starts(state: ClusterState, affected: Sequence[GuestOutcome]) -> Iterator[str]:
    """Yield one sentence for each reason why a start has no verdict. Reasons beyond a limit share a sentence."""
    sids_by_reason = group_by_key(
        ((start.check.why, start.check.row), guest.sid)
        for guest in affected
        for start in guest.starts
        if start.check.verdict == "unknown"
    )
    reasons = list(sids_by_reason.items())
    for (why, row), sids in reasons[:_MOST_START_REASONS]:
        guests = label_guests(state, set(sids), most=3)
        yield f"It is unknown whether {guests} would start, because {why}.{_FILES_FOR_ROW.get(row, '')}"
    if rest := {sid for _, sids in reasons[_MOST_START_REASONS:] for sid in sids}:
        yield f"Further starts of {label_guests(state, rest, most=3)} are not certain. Their steps give the reasons."


def _describe_unknown_ages(state: ClusterState, affected: Sequence[GuestOutcome]) -> Iterator[str]:
    sids = {guest.sid for guest in affected if any(has_unknown_age(each.check) for each in guest.starts)}
    if sids:
        guests = label_guests(state, sids, most=3)
        yield f"The age of the replica of {guests} is unknown.{_FILES_FOR_ROW[PlacementRow.REPLICATED]}"
