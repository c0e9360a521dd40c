"""The parts of the status that sum up many things: the failed services of a node, quorum, and the running guests."""

from collections import Counter
from collections.abc import Collection, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.model import AtEnd, Finding, GuestState, NodeState, join_names
from pveforensics.model.wording import count_words, list_nodes, sort_names

_RULES_OF_FAILED_UNITS = ("base-service-failed", "daemon-crashed", "daemon-start-limit")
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
    return failure.subject_name


def has_regained_quorum(index: CaseIndex, at_end: AtEnd, leading: Sequence[Finding]) -> bool:
    """Return whether quorum was lost, and later command output shows every node of the cluster with quorum."""
    lost = max((loss.start for loss in leading if loss.class_ == "quorum_loss" and loss.start), default=None)
    online = [node.name for node in at_end.nodes if node.state is NodeState.ONLINE]
    if lost is None or not 1 < len(online) == index.count_nodes():
        return False
    outputs = (index.working.get(f"quorum@{name}") for name in online)
    return all(output and output.start and output.start > lost for output in outputs)


def _find_all_guests(index: CaseIndex) -> set[str]:
    """Return the guests of the whole cluster, or none if the bundle may have those of only some nodes."""
    existing = [record for record in index.guests.values() if record.configured_on or record.listings]
    hosts = {record.configured_on for record in existing} - {""}
    if len(hosts) != index.size.nodes:
        return set()
    return {record.guest for record in existing if not record.is_template}


def count_running_guests(index: CaseIndex, explained: Collection[str], *, has_undecided: bool) -> str:
    """Return a clause such as `7 of 8 guests are running`, where the others are the `explained` guests.

    Any other stopped guest is left out, because it would read as a larger outage. The result is empty if the state of
    a guest is unknown. With `has_undecided`, nothing shows how many were running before.
    """
    guests = _find_all_guests(index)
    if len(guests) < _FEWEST_COUNTED_GUESTS or not guests.issuperset(explained):
        return ""
    states = {guest: find_state_of_guest(index, guest).state for guest in guests}
    unexplained = Counter(state for guest, state in states.items() if guest not in explained)
    if unexplained.keys() - {GuestState.RUNNING, GuestState.STOPPED}:
        return ""
    running = unexplained[GuestState.RUNNING]
    if running == len(guests):
        return f"all {running:,} guests are running"
    if not running:
        return "no guest is running"
    verb = "is" if running == 1 else "are"
    if not explained or has_undecided:
        return f"{count_words(running, 'guest')} {verb} running"
    counted = "active guests" if unexplained[GuestState.STOPPED] else "guests"
    return f"{running:,} of {running + len(explained):,} {counted} {verb} running"
