"""The parts of the status that sum up many things: the failed services of a node, quorum, and the running guests."""

from collections import Counter
from collections.abc import Sequence

from pveforensics.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.guests_at_end import find_state_of_guest
from pveforensics.model import AtEnd, Finding, GuestState, NodeState, join_names
from pveforensics.wording import list_nodes, sort_names

_RULES_OF_FAILED_UNITS = ("daemon-crashed", "daemon-start-limit")
_UNIT_BEHIND_RULE = {"lrm-dead": "pve-ha-lrm"}
"""The findings that add nothing once this unit of their node is listed as failed."""
_FEWEST_LISTED_UNITS = 3
_MOST_LISTED_UNITS = 8
_FEWEST_COUNTED_GUESTS = 3


def list_failed_units(failures: Sequence[Finding]) -> tuple[str, list[Finding]]:
    """Return a sentence on the nodes with the longest list of failed units, and the failures that it leaves out."""
    failed = (failure for failure in failures if failure.rule in _RULES_OF_FAILED_UNITS)
    by_node = group_by_key((node, _unit_of(failure)) for failure in failed for node in failure.nodes)
    units = max((sort_names(names) for names in by_node.values()), key=len, default=[])
    if len(units) < _FEWEST_LISTED_UNITS:
        return "", list(failures)
    nodes = {node for node, names in by_node.items() if sort_names(names) == units}
    others = [failure for failure in failures if _unit_of(failure) not in units or not nodes.issuperset(failure.nodes)]
    return f"On {list_nodes(nodes)}, {join_names(units, _MOST_LISTED_UNITS)} are not running.", others


def _unit_of(failure: Finding) -> str:
    """Return the unit whose failure a finding amounts to, such as `ceph-osd@1`, or an empty string."""
    if failure.rule not in _RULES_OF_FAILED_UNITS:
        return _UNIT_BEHIND_RULE.get(failure.rule, "")
    return failure.subject.removeprefix("service:").rsplit("@", 1)[0]


def has_regained_quorum(index: CaseIndex, at_end: AtEnd, leading: Sequence[Finding]) -> bool:
    """Return whether quorum was lost, and later command output shows every node of the cluster with quorum."""
    lost = max((loss.start for loss in leading if loss.class_ == "quorum_loss" and loss.start), default=None)
    online = [node.name for node in at_end.nodes if node.state is NodeState.ONLINE]
    if lost is None or not 1 < len(online) == index.count_nodes():
        return False
    outputs = (index.working.get(f"quorum@{name}") for name in online)
    return all(output and output.start and output.start > lost for output in outputs)


def count_running_guests(index: CaseIndex) -> str:
    """Return a clause such as `7 of 8 guests are running`, or nothing unless the state of every guest is known."""
    existing = (record for record in index.guests.values() if record.configured_on or record.listings)
    records = [record for record in existing if not record.is_template]
    # A bundle may have the guests of only some nodes, and their number would be read as that of the cluster.
    covers_cluster = len({record.configured_on for record in records} - {""}) == index.size.nodes
    if len(records) < _FEWEST_COUNTED_GUESTS or not covers_cluster or index.case.guest_story is not None:
        return ""
    guests = {record.guest for record in records}
    guests.update(state.guest for state in index.case.at_end.guests if state.state is not GuestState.STOPPED)
    states = Counter(find_state_of_guest(index, guest).state for guest in guests)
    # A guest that hangs has a process, so it would be wrong on either side of the count.
    if states[GuestState.UNKNOWN] or states[GuestState.HUNG]:
        return ""
    running = states[GuestState.RUNNING]
    if running == len(guests):
        return f"all {running:,} guests are running"
    if not running:
        return "no guest is running"
    return f"{running:,} of {len(guests):,} guests {'is' if running == 1 else 'are'} running"
