"""Finds the lines that show the state of a guest or node: at the end of the logs, or in a row of the outages.

The evidence of a record has all that it rests on. These functions select what a reader can check without the rest.
"""

import re
from collections.abc import Iterable, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.mentions import number_of, numbers_in_text
from pveforensics.history.nodes.last_period import SAME_TIME_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.model import Evidence, GuestAtEnd, GuestState, NodeAtEnd, NodeState, OutageRow
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.wording import sort_names
from pveforensics.timebase import MINUTE, Instant

_BARE_WORD = re.compile(r"(?<![\w\[.:])\w*(?![\w\]]|\.\d)")
_LISTED_AS = {GuestState.RUNNING: "running", GuestState.STOPPED: "stopped", GuestState.DOWN: "stopped"}


def select_naming(guest: str, lines: Iterable[Evidence]) -> list[Evidence]:
    """Return the lines that name a guest, or that are from its configuration. Listings have only its number."""
    number = number_of(guest)
    return [
        line
        for line in lines
        if line.path.endswith(f"/{number}.conf")
        or (number in line.text and (number in numbers_in_text(line.text) or number in _BARE_WORD.findall(line.text)))
    ]


def lines_of_guest_state(index: CaseIndex, state: GuestAtEnd) -> list[Evidence]:
    """Return the listings that show a guest in its last state, and then the lines in which it entered that state."""
    return [*_listed_lines(index, state), *select_naming(state.guest, state.evidence)]


def _listed_lines(index: CaseIndex, state: GuestAtEnd) -> list[Evidence]:
    listings = index.record_of(state.guest).listings
    agreeing = (listing for listing in listings if listing.fields.get("status") == _LISTED_AS.get(state.state))
    return [line for listing in agreeing for line in listing.evidence]


def summarize_listings(index: CaseIndex, states: Iterable[GuestAtEnd]) -> list[Evidence]:
    """Return a derived line for each file that lists several guests, the longest first. No single row shows a count."""
    rows = ((state, line) for state in states for line in _listed_lines(index, state)[:1])
    by_file = group_by_key((line.path, (state, line)) for state, line in rows)
    listings = sorted((listed for listed in by_file.values() if len(listed) > 1), key=len, reverse=True)
    return list(map(_summarize_listing, listings))


def _summarize_listing(rows: Sequence[tuple[GuestAtEnd, Evidence]]) -> Evidence:
    numbers = group_by_key((_LISTED_AS[state.state], number_of(state.guest)) for state, _ in rows)
    parts = (f"{len(own)} {status}: {', '.join(sort_names(own))}" for status, own in sorted(numbers.items()))
    _, first = rows[0]
    return Evidence(first.path, 0, first.node, "; ".join(parts), at=first.at, derived=True)


def lines_of_node_state(index: CaseIndex, node: NodeAtEnd) -> list[Evidence]:
    """Return what shows the last state of a node. The last line of its log shows only where that log ends."""
    last_line = index.nodes[node.name].last_line
    if node.login_problem:
        return list(node.evidence[-1:])
    if node.state is NodeState.NO_QUORUM:
        return list(lines_without_quorum(index, node.name, node.evidence))
    if node.state is not NodeState.ONLINE:
        return list(node.evidence)
    listings = reversed(index.intervals(f"node:{node.name}", "listed"))
    current = (each for each in listings if each.start and each.start >= (node.since or each.start))
    listed = [line for listing in current for line in listing.evidence]
    return listed or [line for line in node.evidence if line != last_line]


def prove_row(index: CaseIndex, row: OutageRow) -> tuple[Evidence, ...]:
    """Return the lines that show the start and the end of a row, or nothing if it follows from another outage.

    A guest that went down with its node logged no stop, so the end of that node is cited instead.
    """
    lines: Sequence[Evidence] = row.evidence
    if row.kind == "guest":
        if row.effect == "down" and row.end and (end := _lines_of_end_with_node(index, row)):
            own = (*lines_of_return(index, row, row.end), *select_naming(row.subject, row.evidence))
            return tuple(dict.fromkeys((*end[:1], *end[-1:], *own[:1])))
        lines = _lines_of_guest_row(index, row)
    elif row.kind == "node" and row.effect == "down":
        lines = (*_lines_of_shutdown(index, row), *lines)
    elif row.kind == "quorum":
        lines = lines_without_quorum(index, row.subject.partition(":")[2], lines)
    elif row.kind == "storage" and row.basis == "inferred":
        storage = row.subject.partition(":")[2].partition("@")[0]
        lines = [line for line in lines if storage in line.text and line not in index.signs_of_polls]
    return tuple(dict.fromkeys((lines[0], *_lines_of_end(index, row)[:1]))) if lines else ()


def _lines_of_other_edge(index: CaseIndex, row: OutageRow) -> Sequence[Evidence]:
    """Return how a guest that is listed as down was stopped, or else the last sign of what has not ended."""
    if row.kind == "guest" and row.effect == "down":
        return index.lines_at(row.start, select_naming(row.subject, row.evidence)) if row.start else ()
    if row.kind == "lock":
        guest = row.subject.partition(":")[2]
        locks = [lock for lock in index.findings_of_rules(("lock-without-task",)) if guest in lock.guests]
        return select_naming(guest, lines_of(locks))
    return () if row.kind == "guest" else row.evidence[-1:]


def _lines_of_end(index: CaseIndex, row: OutageRow) -> Sequence[Evidence]:
    """Return what shows the end of a row, or its second edge if it has no end."""
    if row.end is None:
        return _lines_of_other_edge(index, row)
    name = row.subject.partition(":")[2]
    at_end = index.lines_at(row.end, row.evidence[::-1])
    if row.kind == "lock":
        actions = index.actions.on_resource(
            Resource(ResourceKind.GUEST, name), row.end_us - SAME_TIME_US, row.end_us + 1
        )
        return [line for action in actions for line in action.evidence] or at_end
    if row.kind == "quorum":
        gains = index.event_series(name, "corosync_quorum_gained").by_time.around(row.end, SAME_TIME_US)
        return [line for gain in gains for line in gain.evidence] or at_end
    if row.kind == "guest":
        return lines_of_return(index, row, row.end)
    if row.kind == "node" and row.effect == "down":
        boots = index.series(row.subject, "running").starts.around(row.end, SAME_TIME_US)
        return [line for boot in boots for line in boot.evidence]
    return at_end


def _lines_of_end_with_node(index: CaseIndex, row: OutageRow) -> list[Evidence]:
    """Return the line in which HA fenced a guest that went down with its node, and then the end of that node."""
    for outage in index.downtimes_of(row.subject).around(row.start) if row.start else ():
        down = outage.interval
        if outage.down_from == row.start and down.fields.get("start_basis") == "node_end":
            fences = (line for line in select_naming(row.subject, down.evidence) if " to 'fence'" in line.text)
            return [*fences, *down.evidence[:1]]
    return []


def _lines_of_guest_row(index: CaseIndex, row: OutageRow) -> list[Evidence]:
    """Return the listing of a lasting downtime, or the stop. A guest that logged none is shown by its next start."""
    own = select_naming(row.subject, row.evidence)
    if row.start_bound == "earliest" and own and own[0].derived:
        own = own[1:]  # The last sample of the running guest only bounds the start.
    if row.effect == "paused" and row.basis == "inferred" and row.end:
        return [*lines_of_start(index, row.subject, row.end), *own]  # Only the resume shows that it was paused.
    if row.effect != "down":
        return _lines_of_impairment(index, row, own)
    if row.ongoing:
        return _lines_of_lasting_downtime(index, row, own)
    return _lines_of_past_downtime(index, row, row.end, own) if row.end else own


def _lines_of_impairment(index: CaseIndex, row: OutageRow, own: Sequence[Evidence]) -> list[Evidence]:
    """Return what shows that a running guest was out. If a task began that, its result goes before its start."""
    # Such a guest is named only by what came later, such as the reboot that brought it back.
    follows_other_outage = row.basis == "inferred" and tuple(own[:1]) != tuple(row.evidence[:1])
    if follows_other_outage:
        return []
    tasks = _tasks_at(index, row.subject, row.start) if row.start else ()
    cited = (task for task in tasks if task.evidence[:1] == tuple(own[:1]))
    return [*(line for task in cited for line in task.result_lines), *own]


def _lines_of_past_downtime(index: CaseIndex, row: OutageRow, end: Instant, own: Sequence[Evidence]) -> list[Evidence]:
    at_start = index.lines_at(row.start, own) if row.start else ()
    returns = lines_of_return(index, row, end)
    # HA sets a guest to `started` before it tries to start it.
    meanwhile = (line for line in own if line not in returns and " to 'started'" not in line.text)
    return [*at_start, *meanwhile, *returns]


def _lines_of_lasting_downtime(index: CaseIndex, row: OutageRow, own: Sequence[Evidence]) -> list[Evidence]:
    state = find_state_of_guest(index, row.subject)
    of_state = lines_of_guest_state(index, state) if state.state is not GuestState.RUNNING else []
    lines = [*select_naming(row.subject, of_state), *own, *of_state]  # `qm status` does not name its guest.
    # An inferred downtime also cites what shows that its guest had been running.
    return [line for line in lines if row.basis != "inferred" or not _precedes(index, line, row)]


def _precedes(index: CaseIndex, line: Evidence, row: OutageRow) -> bool:
    at = index.time_of(line)
    return at is not None and at.us < row.start_us - SAME_TIME_US


def lines_of_return(index: CaseIndex, row: OutageRow, end: Instant) -> list[Evidence]:
    """Return what shows that a guest was back at the end of its row."""
    if row.effect in ("down", "paused"):
        starts = lines_of_start(index, row.subject, end)
    else:
        starts = [line for task in _tasks_at(index, row.subject, end) for line in task.result_lines]
    own = [*starts, *select_naming(row.subject, reversed(row.evidence[1:]))]
    # The kernel's line about the port of a container dates its start, but only the task says what happened.
    return sorted((*index.lines_at(end, own), *starts), key=lambda line: " kernel: " in line.text)


def _tasks_at(index: CaseIndex, guest: str, moment: Instant) -> list[Action]:
    """Return the successful tasks of a guest that were running at a moment."""
    resource = Resource(ResourceKind.GUEST, guest)
    begun = index.actions.on_resource(resource, moment.us - MINUTE, moment.us + SAME_TIME_US)
    return [task for task in begun if task.has_succeeded and task.last_us >= moment.us - SAME_TIME_US]


def lines_of_start(index: CaseIndex, guest: str, started: Instant) -> list[Evidence]:
    """Return the result of the task that started or resumed a guest at a time."""
    actions = index.actions.on_resource(Resource(ResourceKind.GUEST, guest), started.us - MINUTE, started.us + 1)
    attempts = (action for action in actions if action.verb in (Verb.START, Verb.RESUME))
    starts = [attempt for attempt in attempts if attempt.has_succeeded is not False]
    return lines_of_result(index, starts[-1]) if starts else []


def lines_of_result(index: CaseIndex, task: Action) -> list[Evidence]:
    """Return the line with the result of a guest's task, and then its own lines. A start at boot logs no result."""
    # The log of a task ends with a bare `TASK OK`.
    naming = select_naming(task.guest, task.result_lines)
    return [*(naming or _lines_of_launch(index, task) or task.result_lines), *task.evidence]


def _lines_of_launch(index: CaseIndex, task: Action) -> list[Evidence]:
    """Return the line in which a start task reports the process of its VM, or systemd the start of its container."""
    if task.verb is not Verb.START or not task.guest:
        return []
    number = number_of(task.guest)
    span = task.at.us, task.end.us + SAME_TIME_US if task.end else task.at.us + MINUTE
    processes = index.event_series(task.node, "task.vm_started").by_time.touching(*span)
    units = index.event_series(task.node, "service.started").by_time.touching(*span)
    launches = [process for process in processes if process.fields.get("vmid") == number]
    launches += (unit for unit in units if unit.fields.get("unit") == f"pve-container@{number}")
    return [line for launch in launches[:1] for line in launch.evidence[:1]]


def lines_without_quorum(index: CaseIndex, node: str, lines: Sequence[Evidence]) -> Sequence[Evidence]:
    """Return the lines of a node without quorum. If it never had any since corosync started, no line states a loss."""
    at = index.time_of(lines[0]) if lines else None
    starts = index.event_series(node, "corosync_started").by_time.around(at, SAME_TIME_US) if at else ()
    if at is None or not any(lines[0] in start.evidence for start in starts):
        return index.with_lost_quorum_first(lines)
    listed = [line for line in lines if not (line.written and line.written in line.text)]
    rings = index.event_series(node, "corosync_members").by_time.touching(at.us, at.us + MINUTE)
    # The first list of members is empty, because it precedes the first membership.
    return [*listed, *(line for ring in rings if ring.fields.get("n") != "0" for line in ring.evidence[:1]), *lines]


def _lines_of_shutdown(index: CaseIndex, row: OutageRow) -> list[Evidence]:
    """Return the request for the shutdown that a row cites. The row itself begins with the units that were stopped."""
    stops = index.dated_findings.around(row.start) if row.start and (row.planned or row.during_repair) else ()
    planned = (stop for stop in stops if stop.class_ == "planned_shutdown")
    return [line for stop in planned if not set(stop.evidence).isdisjoint(row.evidence[:1]) for line in stop.proof]
