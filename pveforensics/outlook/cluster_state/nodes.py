"""Finds the last known state of each node: its membership, its LRM and its memory."""

import json
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.cluster.listed_members import credible_rows
from pveforensics.history.nodes.last_period import last_logged_period
from pveforensics.index.evidence import line_of_field, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, History, Interval, Member, NodePeriod, NodeState, PeriodBasis, Snapshot
from pveforensics.outlook.cluster_state import ClusterNode, LrmStatus
from pveforensics.outlook.cluster_state.ha_manager import newest_ha_status
from pveforensics.outlook.cluster_state.network import links_of_member, subnets_of_node
from pveforensics.outlook.cluster_state.recency import StateReading, first_line, newest, quorate_dumps, time_of_dump_us
from pveforensics.outlook.cluster_state.settings import FileSettings

_OFFLINE_FOR_HA = ("unknown", "fence", "gone")
"""The states that the HA master gives a node that is not a member (pve-ha-manager:src/PVE/HA/NodeStatus.pm)."""

_LRM_OF_STATUS_WORD = {
    "active": ("active", "active"),
    "idle": ("wait_for_agent_lock", "active"),
    "wait_for_agent_lock": ("wait_for_agent_lock", "active"),
    "lost_agent_lock": ("lost_agent_lock", "active"),
    "maintenance mode": ("maintenance", "maintenance"),
    "restart mode": ("active", "restart"),
    "shutdown mode": ("active", "shutdown"),
    "disarm mode": ("wait_for_agent_lock", "disarm"),
}
"""The state and mode of an LRM for each status that `ha-manager status` prints."""


def find_nodes(view: TimelineIndex, corosync: FileSettings, history: History) -> dict[str, ClusterNode]:
    """Return the members in corosync.conf, or none if the bundle lacks that file."""
    if not view.timeline.clusters:
        return {}
    return {member.name: _node(view, corosync, member, history) for member in view.cluster.members}


def _node(view: TimelineIndex, corosync: FileSettings, member: Member, history: History) -> ClusterNode:
    name = member.name
    periods = history.node_periods.get(name, ())
    lrm = newest(_lrm_statuses(view, name))
    ha_states = list(_states_for_ha(view, name))
    # HA keeps a node in `maintenance` after it has gone down, so that state shows nothing about it.
    decisive = (state for state in ha_states if state.value != "maintenance")
    reports = [StateReading(state.at_us, state.value in _OFFLINE_FOR_HA) for state in decisive]
    reports += _offline_by_member_lists(view, member)
    offline = newest((*reports, *_returns(name, history.intervals), *_offline_by_record(periods)))
    memory = newest(_memory_sizes(view, name))
    return ClusterNode(
        name=name,
        nodeid=member.nodeid,
        votes=member.votes,
        links=links_of_member(view, corosync, member),
        evidence=corosync.line(f"nodelist.{name}.quorum_votes", f"nodelist.{name}.name"),
        lrm=lrm.value if lrm else None,
        in_maintenance=_is_in_maintenance(newest(ha_states), lrm),
        is_offline=offline is not None and offline.value,
        last_state=_last_state(periods, offline),
        is_unreachable=_is_unreachable(name, history.intervals),
        memory_bytes=memory.value if memory else None,
        memory_evidence=memory.evidence if memory else None,
        subnets=subnets_of_node(view, name),
    )


def _is_unreachable(node: str, intervals: Sequence[Interval]) -> bool:
    outages = (interval for interval in intervals if interval.subject == f"node:{node}" and interval.end is None)
    return any(outage.state == "unreachable" for outage in outages)


def _is_in_maintenance(ha_state: StateReading[str] | None, lrm: StateReading[LrmStatus] | None) -> bool:
    """Return whether a node is in maintenance according to the master, or else according to its LRM."""
    if ha_state is not None:
        return ha_state.value == "maintenance"
    return lrm is not None and lrm.value.mode == "maintenance"


def _states_for_ha(view: TimelineIndex, node: str) -> Iterator[StateReading[str]]:
    """Yield the states that the HA master gave a node, such as `online`, `maintenance` or `fence`."""
    status = newest_ha_status(view)
    for row in status.rows if status else ():
        if status and row.get("type") == "node" and row.get("name") == node:
            is_entering_maintenance = row["status"] == "online" and _is_maintenance_requested(status, node)
            state = "maintenance" if is_entering_maintenance else row["status"]
            yield StateReading(time_of_dump_us(view, status), state)
    for at, event in view.events_of_all("crm_node_state_changed"):
        if event.fields.get("node") == node:
            yield StateReading(at.us, event.fields.get("to", ""))


def _is_maintenance_requested(status: Snapshot, node: str) -> bool:
    """Return whether manager_status records an administrator's request for maintenance of the node."""
    try:
        return bool(json.loads(status.fields["node_request"])[node]["maintenance"])
    except (ValueError, LookupError, TypeError, RecursionError):
        return False


def _offline_by_member_lists(view: TimelineIndex, member: Member) -> Iterator[StateReading[bool]]:
    """Yield whether a node is offline according to each list of members from a quorate node."""
    for dump in quorate_dumps(view, "members", "cluster_status"):
        for row in credible_rows(view, dump):
            if row.get("name") == member.name and row.get("online"):
                yield StateReading(time_of_dump_us(view, dump), row["online"] == "no")
    for dump in view.uncut_dumps("quorum_status"):
        if dump.fields.get("quorate") == "yes" and dump.rows and dump.at is not None:
            listed = {view.resolve(row.get("nodeid") or row.get("name", "")) for row in dump.rows}
            yield StateReading(dump.at.us, member.name not in listed)


def _returns(node: str, intervals: Sequence[Interval]) -> Iterator[StateReading[bool]]:
    """Yield each time that a node rejoined or regained quorum, which supersedes an older status."""
    subject = f"node:{node}"
    for outage in (interval for interval in intervals if interval.subject == subject):
        has_returned = outage.fields.get("closed_by") in (ClosedBy.JOINED, ClosedBy.GAINED)
        if has_returned and outage.end is not None:
            yield StateReading(outage.end.us, False)


def _offline_by_record(periods: Sequence[NodePeriod]) -> Iterator[StateReading[bool]]:
    """Yield since when a node is out of the cluster at the end of the logs."""
    for period in (*periods[-1:], last_logged_period(periods)):
        if period is not None and period.since is not None and _is_out_of_cluster(period):
            yield StateReading(period.since.us, True)


def _is_out_of_cluster(last: NodePeriod) -> bool:
    """Return whether a node gives no vote. After a clean stop of corosync, it is expected to be started again."""
    if last.state is NodeState.CLUSTER_STOPPED:
        return not last.planned
    has_ended = last.state.is_off or last.basis is PeriodBasis.FATAL_LINE
    return last.end is None and (last.absent or has_ended)


def _last_state(periods: Sequence[NodePeriod], offline: StateReading[bool] | None) -> NodeState:
    """Return the last recorded state of a node, unless a newer status shows it as a member."""
    last = periods[-1] if periods else NodePeriod(NodeState.UNKNOWN)
    if offline is not None and offline.value:
        return NodeState.UNKNOWN if last.state is NodeState.ONLINE else last.state
    is_member_since = offline is not None and (last.since is None or offline.at_us > last.since.us)
    return NodeState.ONLINE if is_member_since else last.state


def _lrm_statuses(view: TimelineIndex, node: str) -> Iterator[StateReading[LrmStatus]]:
    """Yield what `ha-manager status`, lrm_status and the log show about the LRM of a node."""
    files = [dump for dump in view.dumps("lrm_status") if (dump.fields.get("node") or dump.node) == node]
    for dump in files:
        lrm = LrmStatus(dump.fields.get("state", ""), dump.fields.get("mode", ""), first_line(dump.evidence))
        yield StateReading(time_of_dump_us(view, dump), lrm)
    # In any mode but `active`, the command prints the mode instead of the state, so the file is more exact.
    for dump in () if files else quorate_dumps(view, "ha_status"):
        for row in dump.rows:
            if row.get("type") == "lrm" and row.get("name") == node and row.get("status") in _LRM_OF_STATUS_WORD:
                state, mode = _LRM_OF_STATUS_WORD[row["status"]]
                yield StateReading(time_of_dump_us(view, dump), LrmStatus(state, mode, dump.line_of_row(row)))
    for at, event in view.dated_events(node, "lrm_status_changed"):
        state = event.fields.get("to", "")
        mode = "maintenance" if state == "maintenance" else "active"
        yield StateReading(at.us, LrmStatus(state, mode, first_line(event.evidence)))


def _memory_sizes(view: TimelineIndex, node: str) -> Iterator[StateReading[int]]:
    """Yield the total memory of a node in bytes from the API's list of nodes, `free`, `top` and /proc/meminfo."""
    for dump in view.dumps("node_list"):
        for row in dump.rows:
            if row.get("name") == node and (size := whole_number(row.get("maxmem"))):
                # The row cites its uptime, so the citation is put together from the value that matters here.
                line = dump.line_of_row(row)
                cited = replace(line, text=f"{node}: maxmem {size}", derived=True) if line else None
                yield StateReading(time_of_dump_us(view, dump), size, cited)
    for dump in (*view.snapshots_of(node, "memory_total"), *view.snapshots_of(node, "meminfo")):
        if size := whole_number(dump.fields.get("total_kib")) * 1024:
            yield StateReading(time_of_dump_us(view, dump), size, first_line(line_of_field(dump, "total_kib")))
