"""Finds the lines that show the state of a guest or node: at the end of the logs, or in a row of the outages.

The evidence of a record has all that it rests on. These functions select what a reader can check without the rest.
"""

import re
from collections.abc import Iterable, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span
from pveforensics.history.guests.mentions import number_of, numbers_in_text
from pveforensics.history.nodes.last_period import SAME_TIME_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.index.evidence import distinct_lines
from pveforensics.model import Evidence, GuestAtEnd, GuestState, NodeAtEnd, NodeState, OutageRow
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.wording import sort_names
from pveforensics.timebase import MINUTE, Instant

_BARE_WORD = re.compile(r"(?<![\w\[.:])\w*(?![\w\]]|\.\d)")
_LISTED_AS = {GuestState.RUNNING: "running", GuestState.STOPPED: "stopped", GuestState.DOWN: "stopped"}
_WITH_LINE_OF_REASON = ("no_onboot", "start_at_boot_failed", "ha_disarmed")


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
        lines = lines_without_quorum(index, node.name, node.evidence)
        return [*(line for line in lines if line.text.startswith("Quorate:")), *lines]
    if node.state is not NodeState.ONLINE:
        return list(node.evidence)
    listings = reversed(index.intervals(f"node:{node.name}", "listed"))
    current = (each for each in listings if each.start and each.start >= (node.since or each.start))
    listed = [line for listing in current for line in listing.evidence]
    return listed or [line for line in node.evidence if line != last_line]


def prove_row(index: CaseIndex, row: OutageRow) -> tuple[Evidence, ...]:
    """Return the lines that show the start and the end of a row, or nothing if it follows from another outage."""
    is_downtime = row.kind == "guest" and row.effect == "down"
    lines = _prove_downtime(index, row) if is_downtime else _prove_outage(index, row)
    node = index.nodes.get(lines[0].node) if lines and row.ongoing else None
    last_us = max((at.us for at in map(index.time_of, lines) if at), default=0)
    # If nothing recent shows an open row, it lasts only because the log has no recovery up to its last line.
    is_silent = index.end is not None and last_us < index.end.us - MINUTE // 2
    return distinct_lines(*lines, node.last_line if node and is_silent else None)


def _prove_outage(index: CaseIndex, row: OutageRow) -> Sequence[Evidence]:
    lines: Sequence[Evidence] = row.evidence
    node = row.subject.partition(":")[2]
    of_node: Sequence[Evidence] = ()
    if row.kind == "guest":
        lines = _lines_of_impairment(index, row)
    elif row.kind == "node" and row.effect == "down":
        lines = (*_lines_of_shutdown(index, node, row), *lines)
        of_node = index.lines_of_node_end(node, row.start)
    elif row.kind == "quorum":
        lines = lines_without_quorum(index, node, lines)
    elif row.kind == "backup" and lines:
        lines = (*lines_of_failed_backups(index, [node], lines[0].node, (row.start_us - MINUTE, row.end_us)), *lines)
    elif row.kind == "storage" and row.basis == "inferred":
        lines = [line for line in lines if node.partition("@")[0] in line.text and line not in index.signs_of_polls]
    ends = (lines_of_row_end(index, row, row.end) if row.end else ()) or _lines_of_last_sign(index, row)
    return index.with_times((lines[0], *ends[:1], *of_node), row.start, row.end) if lines else ()


def _prove_downtime(index: CaseIndex, row: OutageRow) -> Sequence[Evidence]:
    """Return the stop of a guest with its start or its last state. With its node, it goes down without logging a stop."""
    own = _own_lines(row)
    if end := _lines_of_end_with_node(index, row):
        stop = [*end[:1], *end[-1:]]
        context = list(index.lines_of_node_end(row.facts.node_before, row.start)[:2])
    else:
        stop = _lines_of_stop(index, row, own)[:1]
        tasks = [line for line in own if row.planned and "UPID:" in line.text]
        context = [*_lines_of_shutdown(index, row.facts.node_before, row), *tasks][:1]
    if row.ongoing:
        lasting = _lines_of_lasting_downtime(index, row, own)[:1]
        reason = row.evidence[-1:] if row.facts.stays_down in _WITH_LINE_OF_REASON else ()
        return (*lasting, *stop, *context, *reason) if lasting else ()
    back = (lines_of_return(index, row, row.end) if row.end else []) or (own if end else [])
    if end and not back:
        return ()  # The end of its node does not show that the guest was there.
    return index.with_times((*stop, *back[:1], *context), row.end)


def _own_lines(row: OutageRow) -> list[Evidence]:
    """Return the lines that name the guest of a row. Its last sample while it ran only bounds the start."""
    own = select_naming(row.subject, row.evidence)
    return own[1:] if row.start_bound == "earliest" and own and own[0].derived else own


def _lines_of_last_sign(index: CaseIndex, row: OutageRow) -> Sequence[Evidence]:
    """Return the latest line that shows the failure of a row, whose end no line states."""
    near = index.dated_findings.touching(row.start_us - MINUTE, row.start_us + MINUTE)
    reports = (finding for finding in near if not set(row.evidence[:1]).isdisjoint(finding.evidence))
    dated = {line: at.us for line in (*row.evidence, *lines_of(reports)) if (at := index.time_of(line))}
    during = (line for line, us in dated.items() if row.start_us < us <= row.end_us + 2 * SAME_TIME_US)
    return sorted(during, key=dated.__getitem__, reverse=True)


def lines_of_row_end(index: CaseIndex, row: OutageRow, end: Instant) -> Sequence[Evidence]:
    """Return what shows that the subject of a row was back at its end."""
    if row.kind == "guest":
        return lines_of_return(index, row, end)
    name, _, node = row.subject.partition(":")[2].partition("@")
    if row.kind == "lock":
        returns = index.actions.on_resource(Resource(ResourceKind.GUEST, name), end.us - SAME_TIME_US, end.us + 1)
        lines = [line for action in returns for line in (*action.result_lines, *action.evidence)]
    elif row.kind == "quorum":
        lines = _lines_of_events(index, name, "corosync_quorum_gained", end)
    elif row.kind == "service":
        lines = [line for line in _lines_of_events(index, node, "service.started", end) if name in line.text]
    elif row.kind == "node":
        boots = index.series(row.subject, "running").starts.around(end, SAME_TIME_US)
        lines = [*index.join_lines_at(name, end), *(line for boot in boots for line in boot.evidence)]
    else:
        lines = []
    return lines or index.lines_at(end, row.evidence[::-1])


def _lines_of_events(index: CaseIndex, node: str, kind: str, at: Instant) -> list[Evidence]:
    events = index.event_series(node, kind).by_time.around(at, SAME_TIME_US)
    return [line for event in events for line in event.evidence[:1]]


def lines_of_failed_backups(index: CaseIndex, guests: Iterable[str], node: str, span: Span) -> list[Evidence]:
    """Return the first error in a span of time that names each guest of a backup. The result of a job names none."""
    errors = index.event_series(node, "backup.guest_failed").by_time.touching(*span)
    by_number = {error.fields.get("vmid"): error.evidence[:1] for error in reversed(errors)}
    return [line for guest in guests for line in by_number.get(number_of(guest), ())]


def _lines_of_end_with_node(index: CaseIndex, row: OutageRow) -> list[Evidence]:
    """Return the line in which HA fenced a guest that went down with its node, and then the end of that node."""
    for outage in index.downtimes_of(row.subject).around(row.start) if row.start else ():
        down = outage.interval
        if outage.down_from == row.start and down.fields.get("start_basis") == "node_end":
            fences = (line for line in select_naming(row.subject, down.evidence) if " to 'fence'" in line.text)
            return [*fences, *down.evidence[:1]]
    return []


def _lines_of_impairment(index: CaseIndex, row: OutageRow) -> list[Evidence]:
    """Return what shows that a running guest was out. If a task began that, its result goes before its start."""
    own = _own_lines(row)
    if row.effect == "paused" and row.basis == "inferred" and row.end:
        pauses = (line for line in own if "io-error" in line.text)  # Without these, only the resume shows the pause.
        return [*pauses, *lines_of_start(index, row.subject, row.end), *own]
    # Such a guest is named only by what came later, such as the reboot that brought it back.
    follows_other_outage = row.basis == "inferred" and tuple(own[:1]) != tuple(row.evidence[:1])
    if follows_other_outage:
        return []
    tasks = _tasks_at(index, row.subject, row.start) if row.start else ()
    cited = (task for task in tasks if task.evidence[:1] == tuple(own[:1]))
    return [*(line for task in cited for line in task.result_lines), *own]


def _lines_of_stop(index: CaseIndex, row: OutageRow, own: Sequence[Evidence]) -> list[Evidence]:
    at_start = index.lines_at(row.start, own) if row.start else ()
    returns = lines_of_return(index, row, row.end) if row.end else ()
    # HA sets a guest to `started` before it tries to start it.
    meanwhile = (line for line in own if line not in returns and " to 'started'" not in line.text)
    return [line for line in (*at_start, *meanwhile) if not _precedes_inference(index, line, row)]


def _lines_of_lasting_downtime(index: CaseIndex, row: OutageRow, own: Sequence[Evidence]) -> list[Evidence]:
    state = find_state_of_guest(index, row.subject)
    of_state = lines_of_guest_state(index, state) if state.state is not GuestState.RUNNING else []
    lines = [*select_naming(row.subject, of_state), *own, *of_state]  # `qm status` does not name its guest.
    return [line for line in lines if not _precedes_inference(index, line, row)]


def _precedes_inference(index: CaseIndex, line: Evidence, row: OutageRow) -> bool:
    """Return whether a line of an inferred downtime only shows that its guest had been running."""
    at = index.time_of(line)
    return row.basis == "inferred" and at is not None and at.us < row.start_us - SAME_TIME_US


def lines_of_return(index: CaseIndex, row: OutageRow, end: Instant) -> list[Evidence]:
    """Return what shows that a guest was back at the end of its row."""
    if row.effect in ("down", "paused"):
        starts = lines_of_start(index, row.subject, end, row.start_us)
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


def lines_of_start(index: CaseIndex, guest: str, started: Instant, stopped_us: int = 0) -> list[Evidence]:
    """Return the result of the task that started or resumed a guest at a time."""
    first_us = max(started.us - MINUTE, stopped_us - SAME_TIME_US)
    actions = index.actions.on_resource(Resource(ResourceKind.GUEST, guest), first_us, started.us + 1)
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


def _lines_of_shutdown(index: CaseIndex, node: str, row: OutageRow) -> list[Evidence]:
    """Return the request for the shutdown of a node during which a row began."""
    stops = index.dated_findings.around(row.start) if row.start and (row.planned or row.during_repair) else ()
    planned = (stop for stop in stops if stop.class_ == "planned_shutdown" and node in stop.nodes)
    return [line for stop in planned for line in stop.proof]
