"""The timeline of an incident, from its first cause to the recovery."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import groupby
from typing import TypeVar

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.aggravations import Aggravation
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.circumstances.failure_edges import (
    follows_link_loss,
    is_moment_of_recovery,
    is_wait_after_boot,
    lines_of_end,
    peer_lines_at,
)
from pveforensics.incidents.circumstances.last_messages import is_logged_again
from pveforensics.incidents.durations import bound_of
from pveforensics.incidents.failures import failure_time, is_risk, lines_of, nodes_of
from pveforensics.incidents.incident_view import IncidentView, is_mirror, is_same_failure
from pveforensics.incidents.milestones import Milestone
from pveforensics.incidents.start_times import first_seen
from pveforensics.model import Course, Criticality, Ending, Evidence, Finding, StoryRow
from pveforensics.model.action_wording import describe_actions
from pveforensics.model.actions import Action
from pveforensics.model.changes import ChangeRole
from pveforensics.model.wording import (
    date_words,
    list_guests,
    list_nodes,
    start_with_nodes,
    time_words,
    with_actor,
    without_parentheses,
)
from pveforensics.summary.clauses import as_sentence, describe, describe_working_again, write_clause
from pveforensics.summary.last_messages import recurs_until_end
from pveforensics.summary.times import timeline_time
from pveforensics.timebase import HOUR, MINUTE, SECOND, Instant, Meaning

KEY_ROWS = 10
_FEWEST_LABELS, _MOST_LABELS = 3, 5
_TOGETHER_US = 3 * SECOND
_LINES_PER_ROW = 3
_FEWEST_MERGED = 3
_MOST_SINGLE_RESTARTS = 8
_APPROXIMATE = "The time is approximate."
_LAST_RECORD = "This is the last record of the node before it went down."
_LAST_SAVED = "This is the first time at which the new value is known to have been set."
_RECORDED_TIME = "The time is taken from the file or record that was changed."
_WHY_INFERRED = {
    Meaning.LAST_LINE: _LAST_RECORD,
    Meaning.LAST_LINE_BEFORE_LOSS: _LAST_RECORD,
    Meaning.PEER_REPORT: "The time is approximate. It is taken from another node's message.",
    Meaning.LOG_START: "The log begins at about this time, so this may have begun earlier.",
    Meaning.OUTPUT: "This is when the state was recorded. It may have begun earlier.",
}

_ESSENTIAL, _IMPORTANT, _SUPPORTING, _REPEATED, _ROUTINE = range(5)

_Item = TypeVar("_Item")


class _Entry(Struct, frozen=True):
    """A row with its priority for becoming a key row. `is_last` puts it after other rows of the same time.

    `clause` is the text without the words that qualify its time. `is_end` marks a recovery or a last message.
    `is_generic` marks a recovery for which the rule has no words.
    """

    at: Instant
    text: str
    finding: Finding
    evidence: tuple[Evidence, ...]
    priority: int
    nodes: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    why: str = ""
    is_last: bool = False
    clause: str = ""
    is_end: bool = False
    is_repeat: bool = False
    is_generic: bool = False


def write_timeline(
    index: CaseIndex,
    view: IncidentView,
    root: Finding,
    milestones: Iterable[Milestone],
    changes: Sequence[CandidateChange] = (),
    aggravations: Sequence[Aggravation] = (),
    other_work: Sequence[Action] = (),
) -> list[StoryRow]:
    """Return the rows of one incident in order of time. A row without a line behind it is left out."""
    milestones = list(milestones)
    entries = [entry for entry in _finding_entries(index, view, root) if not _was_logged_earlier(entry, milestones)]
    entries += _milestone_entries(index, milestones, entries)
    entries += _change_entries(changes)
    entries += (_entry_of_action(known.action, known.guest, root) for known in aggravations)
    entries += (_entry_of_action(action, action.guest, root) for action in other_work)
    entries = list({(each.at, each.text): each for each in entries if each.evidence}.values())
    entries.sort(key=lambda each: (each.at.us, each.is_last))
    entries = list(_merge_repeats(index, _join_equal(entries)))
    labeled = _choose_labeled(entries)
    candidates = (position for position, entry in enumerate(entries) if entry.priority != _ROUTINE)
    by_priority = sorted(candidates, key=lambda position: (position not in labeled, entries[position].priority))
    key_positions = set(by_priority[:KEY_ROWS])
    return [
        StoryRow(
            at=each.at,
            incident=view.incident.id,
            finding=each.finding.id,
            text=f"{each.text}.",
            nodes=each.nodes,
            guests=each.guests,
            basis="inferred" if each.why else "logged",
            why=each.why,
            evidence=each.evidence[:_LINES_PER_ROW],
            key=position in key_positions,
            label=without_parentheses(each.clause or each.text) if position in labeled else "",
            bound=bound_of(each.at.meaning),
            repeat=each.is_repeat,
        )
        for position, each in enumerate(entries)
    ]


def _change_entries(changes: Sequence[CandidateChange]) -> Iterator[_Entry]:
    """Yield the most relevant change. A mere candidate from long before would only stretch the chart."""
    for candidate in changes[:1]:
        at, change, failure = candidate.at, candidate.change, candidate.failure
        is_remote = failure.start is not None and failure.start.us - at.us > HOUR
        if candidate.role is ChangeRole.CANDIDATE and is_remote:
            return
        clause = as_sentence(with_actor(change.what, change.actor)).removesuffix(".")
        entry = _Entry(at, clause, failure, change.evidence, _ESSENTIAL, tuple(filter(None, [change.node])))
        if not change.is_time_exact:
            latest = replace(at, meaning=Meaning.OUTPUT)
            yield replace(entry, at=latest, text=clause + timeline_time(latest), clause=clause, why=_LAST_SAVED)
        elif any(line.at == at for line in change.evidence):
            yield entry
        else:
            yield replace(entry, why=_RECORDED_TIME)


def _entry_of_action(action: Action, guest: str, root: Finding) -> _Entry:
    why = "" if any(line.at == action.at for line in action.evidence) else _RECORDED_TIME
    text = describe_actions([action])
    return _Entry(action.at, text, root, action.evidence, _ROUTINE, guests=(guest,), why=why)


def _was_logged_earlier(entry: _Entry, milestones: Iterable[Milestone]) -> bool:
    """Return whether an entry dates a return of quorum by the collection, although each node logged the real time."""
    loss = entry.finding
    is_collected_end = entry.is_end and entry.at.meaning is Meaning.OUTPUT
    if not is_collected_end or loss.class_ != "quorum_loss" or loss.start is None:
        return False
    returns = (milestone for milestone in milestones if milestone.is_return_of_quorum)
    quorate = {milestone.node for milestone in returns if loss.start.us < milestone.at.us <= entry.at.us}
    return bool(quorate) and quorate.issuperset(entry.nodes)


def _join_equal(entries: Sequence[_Entry]) -> list[_Entry]:
    """Return the entries with only the best of those that report the same event through different findings."""
    # Ends are equal by their line, and starts by what failed.
    alike = group_by_key(
        (entry.evidence[0] if entry.is_end else entry.finding.needs_working or position, (entry.at, position))
        for position, entry in enumerate(entries)
    )
    joined: dict[int, _Entry] = {}
    for dated in alike.values():
        for _, equal in _group_simultaneous(dated, lambda one, other: _is_same_event(entries[one], entries[other])):
            best = min(equal, key=lambda position: (entries[position].is_generic, entries[position].priority))
            joined[best] = replace(entries[best], priority=min(entries[position].priority for position in equal))
    return [joined[position] for position in sorted(joined)]


def _is_same_event(one: _Entry, other: _Entry) -> bool:
    """Return whether one line ends two failures, or whether several rules report one failed task of a guest."""
    if one.is_end:
        is_same_kind = (one.nodes, one.finding.class_) == (other.nodes, other.finding.class_)
        is_same_service = is_same_kind and one.finding.class_ == "service_failure" and one.evidence == other.evidence
        return is_same_service or one.is_generic or other.is_generic
    first, second = one.finding, other.finding
    are_of_tasks = {first.class_, second.class_} <= {"task_failure", "ha_failure", "ha_replication_mismatch"}
    is_same_function = bool(first.guests and first.needs_working) and first.needs_working == second.needs_working
    return first.rule != second.rule and are_of_tasks and is_same_function


def _merge_repeats(index: CaseIndex, entries: Sequence[_Entry]) -> Iterator[_Entry]:
    """Yield the entries. The first of a run of equal ones counts the others, which are then no key rows."""
    for _, run in groupby(entries, key=lambda entry: (entry.clause or entry.text, entry.nodes)):
        first, *repeats = run
        if len(repeats) + 1 < _FEWEST_MERGED or first.is_end:
            yield from (first, *repeats)
            continue
        last = f"{date_words(repeats[-1].at, index.clock)} at {time_words(repeats[-1].at, index.clock)}"
        text = f"{first.text}. This recurred {len(repeats)} times, most recently on {last}"
        yield replace(first, text=text, clause=first.clause or first.text)
        yield from (
            entry if entry.priority == _ESSENTIAL else replace(entry, priority=_ROUTINE, is_repeat=True)
            for entry in repeats
        )


def _choose_labeled(entries: Sequence[_Entry]) -> set[int]:
    """Return the positions of the three to five entries that the chart labels. The entries are in order of time.

    These are the first fault, the main failure, and the last recoveries of a guest and of a node or component. Other
    serious failures follow while there is space, and lesser steps only if the chart would otherwise have too few labels.
    """
    chosen = _turning_points(entries)
    for position, entry in enumerate(entries):
        # A failure in the same seconds as a labeled event would point at the same spot.
        is_apart = all(abs(entry.at.us - entries[other].at.us) > _TOGETHER_US for other in chosen)
        if is_apart and _is_serious_failure(entry) and len(chosen) < _MOST_LABELS:
            chosen.append(position)
    for position in sorted(range(len(entries)), key=lambda position: entries[position].priority):
        if position not in chosen and entries[position].priority < _REPEATED and len(chosen) < _FEWEST_LABELS:
            chosen.append(position)
    return set(chosen)


def _turning_points(entries: Sequence[_Entry]) -> list[int]:
    """Return the positions of the starts of the first fault and the main failure, and of the last two recoveries."""
    starts: list[int] = []
    last_ends: dict[bool, int] = {}
    for position, entry in enumerate(entries):
        if entry.is_end and entry.priority <= _IMPORTANT:
            last_ends[bool(entry.guests)] = position
        elif entry.priority == _ESSENTIAL:
            starts.append(position)
    return [*starts, *last_ends.values()]


def _is_serious_failure(entry: _Entry) -> bool:
    """Return whether an entry starts a failure that is worth a label. The loss of a node only echoes its downtime."""
    is_serious = entry.finding.criticality.rank >= Criticality.HIGH.rank and entry.finding.class_ != "node_lost"
    return is_serious and entry.priority == _IMPORTANT and not entry.is_end


def _finding_entries(index: CaseIndex, view: IncidentView, root: Finding) -> Iterator[_Entry]:
    """Yield the entries for the starts and ends of an incident's findings.

    The root cause and the main failure have the highest priority, and a repeat of a rule on the same nodes the lowest.
    """
    findings = [each for each in view.findings if _has_own_time(index, each) and not view.is_earlier_shutdown(each)]
    leading = {root.id, view.head.id}
    if view.first_report is not None:
        # The later command output would only repeat what the log has shown since then.
        findings = [each for each in findings if each is not view.head]
        leading.add(view.first_report.id)
    findings = _without_mirrors(findings, (root.id, view.head.id))
    yield from _start_entries(index, view, findings, leading)
    for end in _end_entries(index, view, findings):
        is_passing = end.finding.id in view.passing_failures - leading
        yield replace(end, priority=_ROUTINE) if is_passing else end


def _start_entries(
    index: CaseIndex, view: IncidentView, findings: Sequence[Finding], leading: set[str]
) -> Iterator[_Entry]:
    """Yield the entries for the starts of the findings. One that passed does not make the next a repeat."""
    rules_seen: set[tuple[str, tuple[str, ...]]] = set()
    starts = [(at, each) for each in findings if (at := first_seen(index, each))]
    for at, group in _group_simultaneous(starts, is_same_failure):
        kind = (group[0].rule, group[0].nodes)
        priority = _REPEATED if kind in rules_seen else _IMPORTANT
        if is_wait_after_boot(index, group[0]) or _is_told_by_cause(view, group[0]):
            priority = _ROUTINE
        if group[0].id in view.passing_failures:
            priority = _ROUTINE
        else:
            rules_seen.add(kind)
        if any(each.id in leading for each in group):
            priority = _ESSENTIAL
        yield _start_entry(index, at, group, priority)


def _is_told_by_cause(view: IncidentView, task: Finding) -> bool:
    """Return whether a failed task is the very event by which its cause is dated, so that both rows say the same."""
    if task.class_ != "task_failure" or not task.guests:
        return False
    ids = view.causes_of.get(task.id, ())
    causes = (cause for cause in view.look_up(ids) if cause.impact.effect == "down")
    return any((cause.start, cause.guests) == (task.start, task.guests) for cause in causes)


def _without_mirrors(findings: Sequence[Finding], leading: Sequence[str]) -> list[Finding]:
    """Return the findings with only one of each pair that reports the same lost connection from opposite sides.

    The side whose id is in `leading` is preferred, because the first screen of the report names it.
    """
    losses = [finding for finding in findings if finding.class_ == "network_failure"]
    mirrors: set[str] = set()
    distinct: dict[tuple[object, ...], list[Finding]] = {}
    for loss in sorted(losses, key=lambda loss: loss.id not in leading):
        simultaneous = distinct.setdefault((loss.rule, loss.start, loss.end), [])
        if any(is_mirror(loss, other) for other in simultaneous):
            mirrors.add(loss.id)
        else:
            simultaneous.append(loss)
    return [finding for finding in findings if finding.id not in mirrors]


def _end_entries(index: CaseIndex, view: IncidentView, findings: Sequence[Finding]) -> Iterator[_Entry]:
    """Yield the entries for the ends of the findings. Only the end of the main failure is essential."""
    logged = [finding for finding in findings if finding.start and finding.end != finding.recovered_by]
    for at, group in _group_simultaneous([(each.end, each) for each in logged if each.end], is_same_failure):
        if entry := _end_entry(index, at, group, _priority_of_end(index, view, at, group)):
            yield entry
    shown_by_output = ((finding.recovered_by, finding) for finding in findings if finding.recovered_by)
    for at, group in _group_simultaneous(shown_by_output, is_same_failure):
        yield _output_entry(index, at, group, _priority_of_end(index, view, at, group))


def _priority_of_end(index: CaseIndex, view: IncidentView, at: Instant, group: Sequence[Finding]) -> int:
    """Return the priority of an end. After a long wait for quorum, a node was back in service only then."""
    if any(each.id == view.head.id for each in group):
        return _ESSENTIAL
    is_long_wait = is_wait_after_boot(index, group[0]) and at.us - start_us(group[0]) >= MINUTE
    return _IMPORTANT if is_long_wait else _SUPPORTING


def _output_entry(index: CaseIndex, at: Instant, group: Sequence[Finding], priority: int) -> _Entry:
    """Return the entry for a later success or for command output that shows a failure to be over."""
    recovery = write_clause(group, "recovered", index)
    clause = recovery or describe_working_again(group)
    if not recovery and priority != _ESSENTIAL:
        priority = _ROUTINE
    lines = tuple(line for finding in group for line in finding.recovery_proof)
    nodes = tuple(nodes_of(group))
    entry = _Entry(at, clause, group[0], lines, priority, nodes, clause=clause, is_end=True, is_generic=not recovery)
    if is_moment_of_recovery(index, at, group) and index.lines_at(at, lines):
        return replace(entry, at=at.meant_as(Meaning.ITSELF))
    shown = "the next success was logged" if at.meaning is Meaning.DETECTED else "the state was recorded"
    why = f"This is when {shown}. The problem may have ended earlier."
    recorded = at.meant_as(Meaning.OUTPUT)
    return replace(entry, at=recorded, text=clause + timeline_time(recorded), why=why)


def _has_own_time(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a finding happened at a time, as opposed to a setting or a gap in the evidence."""
    is_setting = is_risk(finding) and (finding.criticality is Criticality.INFO or not index.is_from_logs(finding))
    return finding.class_ != "evidence_gap" and not is_setting


def _group_simultaneous(
    dated: Iterable[tuple[Instant, _Item]], is_equal: Callable[[_Item, _Item], bool]
) -> list[tuple[Instant, list[_Item]]]:
    """Group equal findings or milestones that are only seconds apart, under the time of the first."""
    groups: list[tuple[Instant, list[_Item]]] = []
    for at, item in sorted(dated, key=lambda pair: pair[0].us):
        # Only the last 20 groups are searched, which keeps the time linear in the number of items.
        recent = (group for first, group in reversed(groups[-20:]) if at.us - first.us <= _TOGETHER_US)
        group = next((group for group in recent if is_equal(group[0], item)), None)
        if group is None:
            groups.append((at, [item]))
        else:
            group.append(item)
    return groups


def _start_entry(index: CaseIndex, at: Instant, group: Sequence[Finding], priority: int) -> _Entry:
    """Return the entry for the start of a group of equal findings.

    An entry whose time is inferred cites all lines of the group, and any other only the lines written at that time.
    """
    first = group[0]
    if index.fence_by_peers(first):
        return _loss_entry(index, at, group, priority)
    lines = index.lines_at(at, lines_of(group))
    is_node_end = first.is_node_end and first.course is Course.EVENT
    if is_node_end and at.meaning is not Meaning.ITSELF:
        lines = _last_line_first(index, group, lines) or peer_lines_at(index, first, at)
    is_state = at.meaning is Meaning.OUTPUT
    clause = describe(group, index, is_state=is_state)
    text = clause if is_state else _with_time_of_start(clause, at, group)
    why = _why_start_is_inferred(first, at, has_line=bool(lines))
    evidence = tuple(dict.fromkeys((*lines, *lines_of(group)))) if why or not lines else lines
    nodes = tuple(nodes_of(group))
    return _Entry(at, text, first, evidence, priority, nodes, why=why, is_last=is_node_end, clause=clause)


def _last_line_first(index: CaseIndex, group: Sequence[Finding], lines: Sequence[Evidence]) -> tuple[Evidence, ...]:
    """Put the latest of the nodes' own lines first, because a node was still running when it wrote that line."""
    nodes = nodes_of(group)
    own = [(at.us, line.line, line) for line in lines if line.node in nodes and (at := index.time_of(line))]
    latest = [line for _, _, line in sorted(own, key=lambda each: each[:2])[-1:]]
    return tuple(dict.fromkeys((*latest, *lines)))


def _with_time_of_start(text: str, at: Instant, group: Sequence[Finding]) -> str:
    """Return the timeline text for the start of a group of findings. A time that is not exact is qualified in it."""
    when = timeline_time(at)
    if group[0].staggered:
        return f"{text}, the first of them{when or ' at about this time'}"
    return text + (when or _spread_words(filter(None, map(failure_time, group))))


def _why_start_is_inferred(finding: Finding, at: Instant, *, has_line: bool) -> str:
    """Return what the time of a start rests on, or nothing if a line states it or the text already has a caveat.

    `has_line` means that a cited line was written at the time `at`.
    """
    if finding.class_ == "fencing" and at.meaning.is_earliest:
        return "A reset leaves no log line."
    if at.meaning in _WHY_INFERRED:
        return _WHY_INFERRED[at.meaning]
    if finding.staggered or at.meaning is Meaning.TASK_START:
        return ""
    # Task lists and task logs state when a task failed, but the cited line often has no timestamp of its own.
    is_task = finding.class_ == "task_failure" and finding.course is not Course.FAULT
    is_stated = has_line or (is_task and at == finding.end)
    return "" if is_stated and not at.is_approximate else _APPROXIMATE


def _loss_entry(index: CaseIndex, at: Instant, group: Sequence[Finding], priority: int) -> _Entry:
    """Return the first stage of a fence that only the HA manager reports. The later stages are milestones."""
    nodes = tuple(nodes_of(group))
    names = list_nodes(nodes, index.count_nodes(at)) or "The node"
    if at.meaning is Meaning.FENCE_ORDER:
        clause = start_with_nodes(f"{names} had been lost")
        text = clause + timeline_time(at)
        why = "The loss itself is not in the logs."
        return _Entry(at, text, group[0], tuple(lines_of(group)), priority, nodes, why=why, clause=clause)
    # If the loss of its links has a row of its own, this one is about the later change of the membership.
    has_own_row = follows_link_loss(index, nodes, at)
    text = start_with_nodes(f"{names} {'dropped out of the cluster' if has_own_row else 'became unreachable'}")
    text += _spread_words(filter(None, map(failure_time, group)))
    lines = index.lines_at(at, lines_of(group)) or peer_lines_at(index, group[0], at)
    why = "" if lines else _APPROXIMATE
    return _Entry(at, text, group[0], lines or tuple(lines_of(group)), priority, nodes, why=why)


def _spread_words(moments: Iterable[Instant]) -> str:
    """Return ` (within 3 s)` for a row that joins events from different seconds."""
    seconds = [moment.us // SECOND for moment in moments]
    spread = max(seconds, default=0) - min(seconds, default=0)
    return f" (within {spread + 1} s)" if spread else ""


def _end_entry(index: CaseIndex, at: Instant, group: Sequence[Finding], priority: int) -> _Entry | None:
    """Return the entry for a recovery, or for the last message of a failure that lasted at least a minute.

    There is none for a single event, for a failure that was interrupted, or if the same message keeps being logged.
    """
    first = group[0]
    if first.start is None or (first.course is Course.EVENT and not first.intermittent):
        return None
    text = clause = ""
    if first.ending is Ending.RECOVERY:
        clause = write_clause(group, "recovered", index)
        at, when = _time_of_recovery(at, group)
        text = clause + when
    elif first.ending is not Ending.INTERRUPTED and at.us - first.start.us >= MINUTE:
        if any(is_logged_again(index, each) or recurs_until_end(index, each) for each in group):
            return None
        at = max((each.end for each in group if each.end), default=at)
        clause = "Last logged occurrence"
        text = f"{describe(group, index)} (last logged occurrence)"
    if not clause:
        return None
    lines = lines_of_end(index, at, group)
    return _Entry(at, text, first, lines, priority, tuple(nodes_of(group)), clause=clause, is_end=True)


def _time_of_recovery(at: Instant, group: Sequence[Finding]) -> tuple[Instant, str]:
    """Return when a group recovered, and the words that qualify that. Several nodes recover with the last of them."""
    if len(group) == 1 and len(group[0].nodes) > 1:
        latest = at.meant_as(Meaning.DETECTED)
        return latest, timeline_time(latest)
    return at, _spread_words(each.end for each in group if each.end)


def _without_repeated_recoveries(milestones: Iterable[Milestone], entries: Sequence[_Entry]) -> Iterator[Milestone]:
    """Yield the milestones, except a return of a node that the end of a finding reports from the same line."""
    losses = (entry for entry in entries if entry.finding.class_ == "quorum_loss")
    ends = (entry for entry in losses if entry.finding.ending is Ending.RECOVERY)
    reported = {(node, line) for entry in ends for node in entry.nodes for line in entry.evidence}
    for milestone in milestones:
        if not milestone.is_recovery or milestone.guest or (milestone.node, milestone.line) not in reported:
            yield milestone


def _milestone_entries(index: CaseIndex, milestones: Iterable[Milestone], entries: Sequence[_Entry]) -> list[_Entry]:
    """Return the milestones, with those that several nodes or guests reached together as one entry."""
    dated = ((milestone.at, milestone) for milestone in _without_repeated_recoveries(milestones, entries))
    groups = _group_simultaneous(dated, lambda one, other: one.sentences == other.sentences)
    return _condense_restarts([_joint_entry(group, index.count_nodes(at)) for at, group in groups])


def _condense_restarts(entries: list[_Entry]) -> list[_Entry]:
    """Return the milestones. If many guests were restarted, the first and the last stand for all of them."""
    restarts = [entry for entry in entries if entry.is_end and entry.guests]
    count = len({guest for restart in restarts for guest in restart.guests})
    if min(count, len(restarts)) <= _MOST_SINGLE_RESTARTS:
        return entries
    first, *between, last = restarts
    return [
        *(entry for entry in entries if not (entry.is_end and entry.guests)),
        replace(first, text=f"{first.text}. Many more guests followed", clause=first.text),
        *(replace(entry, priority=_ROUTINE) for entry in between),
        last,
    ]


def _joint_entry(group: Sequence[Milestone], cluster_size: int) -> _Entry:
    """Return one entry that names all nodes or guests that reached the same milestone together."""
    first = group[0]
    nodes = tuple(dict.fromkeys(each.node for each in group if each.node))
    guests = tuple(dict.fromkeys(each.guest for each in group if each.guest))
    names = list_guests(guests) if guests else list_nodes(nodes, cluster_size)
    singular, plural = first.sentences
    text = (plural if len(guests or nodes) > 1 else singular).replace("{}", names)
    text += _spread_words(each.at for each in group)
    lines = tuple(each.line for each in group)
    priority = _IMPORTANT if first.is_recovery else _SUPPORTING
    why = next((each.why for each in group if each.why), "")
    text = start_with_nodes(text)
    return _Entry(first.at, text, first.finding, lines, priority, nodes, guests, why=why, is_end=first.is_recovery)
