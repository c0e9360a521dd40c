"""Finds what is still worth mentioning in a bundle that shows no failure."""

from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.change_search import find_network_work
from pveforensics.model import (
    Case,
    Change,
    Interval,
)
from pveforensics.model.actions import Action
from pveforensics.setup.versions.settings import HOSTS, INTERFACES

_SHORTEST_WAIT_S = 60
"""Every CRM waits for a few rounds after it starts."""

_LONGEST_WAIT_S = 900
"""A CRM that waits longer without any other sign of trouble is most likely idle."""


class NetworkEdit(NamedTuple):
    """An edit of the interfaces of a node, and the change of its entry in /etc/hosts if there was one."""

    action: Action
    new_address: Change | None


def find_network_edit(index: CaseIndex, after_us: int, until_us: int) -> NetworkEdit | None:
    """Return the last edit of the network configuration in a period."""
    work = find_network_work(index, after_us + 1, until_us)
    edits = [action for action in work if action.resource and action.resource.name == INTERFACES]
    if not edits:
        return None
    edit = edits[-1]
    of_hosts = (change for change in index.case.history.changes if change.subject == f"file:{HOSTS}" and change.old)
    moved = (change for change in of_hosts if change.node == edit.node and change.at and change.at.us > after_us)
    return NetworkEdit(edit, next(moved, None))


def find_last_rollback(case: Case) -> Change | None:
    """Return the last rollback to a snapshot, if all rollbacks concern the same guest."""
    rollbacks = [change for change in case.history.changes if change.topic == "rollback"]
    return rollbacks[-1] if len({rollback.guest for rollback in rollbacks}) == 1 else None


def find_failed_units(case: Case) -> list[str]:
    """Return the failed units that are not among the services of Proxmox VE, sorted by name."""
    return sorted({each.fields["unit"] for each in case.history.intervals if each.state == "listed_failed"})


def count_tasks_without_end(case: Case) -> int:
    """Return the number of task logs that end without a result."""
    return sum(each.state == "breaks_off" for each in case.history.intervals)


def count_unexplained_ends(index: CaseIndex, nodes: Iterable[str]) -> int:
    """Return how often some nodes went down in an unknown manner. Only the newest of these ends have a finding."""
    ends = (end for node in nodes for end in index.intervals(f"node:{node}", "ended"))
    return sum(end.fields.get("manner") == "unknown" for end in ends)


def find_waits_after_start(index: CaseIndex, node: str) -> Iterator[int]:
    """Yield the seconds that a node's CRM spent in `wait_for_quorum` after each start, if that is 1 to 15 minutes."""
    # Each change names the state that it leaves, so the wait runs from leaving `startup` to the next change.
    changes = [(each.at, each.fields.get("from")) for each in index.events(node, "crm_status_changed") if each.at]
    for (start, first), (end, second) in pairwise(sorted(changes, key=lambda change: change[0].us)):
        seconds = round(end.seconds_since(start))
        if (first, second) == ("startup", "wait_for_quorum") and _SHORTEST_WAIT_S <= seconds <= _LONGEST_WAIT_S:
            yield seconds


def find_silent_network(index: CaseIndex) -> Interval | None:
    """Return when the guests of one network received nothing, unless the report is about a single guest."""
    return index.case.history.silent_network if index.case.guest_story is None else None
