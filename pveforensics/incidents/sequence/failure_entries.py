"""The rows for the starts and the ends of an incident's findings."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.failure_edges import (
    follows_link_loss,
    is_moment_of_recovery,
    is_wait_after_boot,
    lines_of_end,
)
from pveforensics.incidents.circumstances.last_messages import is_logged_again, recurs_until_end
from pveforensics.incidents.circumstances.state_lines import lines_without_quorum
from pveforensics.incidents.failures import is_only_ticket, is_risk, lines_of, nodes_of
from pveforensics.incidents.incident_view import IncidentView, is_mirror, is_same_failure
from pveforensics.incidents.sequence.entries import Edge, Entry, FailureEdge, Weight, group_simultaneous
from pveforensics.incidents.start_times import first_seen
from pveforensics.index.evidence import distinct_lines
from pveforensics.model import Course, Criticality, Ending, Evidence, Finding
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import MINUTE, Instant, Meaning

_APPROXIMATE = "The time is approximate."
_LAST_RECORD = "This is the last record of the node before it went down."
_WHY_INFERRED = {
    Meaning.LAST_LINE: _LAST_RECORD,
    Meaning.LAST_LINE_BEFORE_LOSS: _LAST_RECORD,
    Meaning.PEER_REPORT: "The time is approximate. It is taken from another node's message.",
    Meaning.LOG_START: "The log begins at about this time, so this may have begun earlier.",
    Meaning.OUTPUT: "This is when the state was recorded. It may have begun earlier.",
}
_KINDS = {Edge.RECOVERY: RowKind.RECOVERY, Edge.SHOWN_WORKING: RowKind.RECOVERY, Edge.LAST_MESSAGE: RowKind.STATE}

_Group = Sequence[Finding]


def find_failure_entries(index: CaseIndex, view: IncidentView, root: Finding) -> Iterator[Entry]:
    """Yield the entries. The first fault and the main failure weigh most, and the repeat of a rule on a node least."""
    findings = [each for each in view.findings if _has_own_time(index, each) and not view.is_earlier_shutdown(each)]
    leading = {root.id, view.head.id}
    if view.first_report is not None:
        # The later command output would only repeat what the log has shown since then.
        findings = [each for each in findings if each is not view.head]
        leading.add(view.first_report.id)
    findings = _without_mirrors(findings, (root.id, view.head.id))
    yield from _start_entries(index, view, findings, leading)
    for end in _end_entries(index, view, findings):
        has_passed = end.findings[0].id in view.passing_failures - leading
        yield replace(end, weight=Weight.ROUTINE) if has_passed else end


def _entry(edge: Edge, at: Instant, group: _Group, lines: Sequence[Evidence], weight: Weight, why: str = "") -> Entry:
    return Entry(
        at=at,
        kind=_KINDS.get(edge, RowKind.FAILURE),
        source=FailureEdge(edge, group),
        evidence=tuple(lines),
        weight=weight,
        nodes=tuple(nodes_of(group)),
        guests=tuple(
            dict.fromkeys(guest for each in group if each.headline.about == "guests" for guest in each.guests)
        ),
        finding=group[0],
        why=why,
    )


def has_row(index: CaseIndex, finding: Finding) -> bool:
    """Return whether the start of a finding can be listed."""
    return _has_own_time(index, finding) and first_seen(index, finding) is not None


def _has_own_time(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a finding happened at a time, as opposed to a setting or a gap in the evidence."""
    is_setting = is_risk(finding) and (finding.criticality is Criticality.INFO or not index.is_from_logs(finding))
    # The finding of a ticket can be dated by the traffic of its guest, which has rows of its own.
    return finding.class_ != "evidence_gap" and not is_setting and not is_only_ticket(finding)


def _without_mirrors(findings: _Group, leading: Sequence[str]) -> list[Finding]:
    """Return the findings with only one of each pair that reports the same lost connection from opposite sides.

    The side whose ID is in `leading` is preferred, because the top of the report names it.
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


def _start_entries(index: CaseIndex, view: IncidentView, findings: _Group, leading: set[str]) -> Iterator[Entry]:
    """Yield the entries for the starts of the findings. One that passed does not make the next a repeat."""
    rules_seen: set[tuple[str, tuple[str, ...]]] = set()
    starts = [(at, each) for each in findings if (at := first_seen(index, each))]
    for at, group in group_simultaneous(starts, is_same_failure):
        kind = (group[0].rule, group[0].nodes)
        weight = Weight.REPEATED if kind in rules_seen else Weight.IMPORTANT
        if is_wait_after_boot(index, group[0]) or _is_event_of_cause(view, group[0]):
            weight = Weight.ROUTINE
        if group[0].id in view.passing_failures:
            weight = Weight.ROUTINE
        else:
            rules_seen.add(kind)
        if any(each.id in leading for each in group):
            weight = Weight.ESSENTIAL
        yield (_loss_entry if index.fence_by_peers(group[0]) else _start_entry)(index, at, group, weight)


def _is_event_of_cause(view: IncidentView, task: Finding) -> bool:
    """Return whether a failed task is the very event by which its cause is dated, so that both rows say the same."""
    if task.class_ != "task_failure" or not task.guests:
        return False
    ids = view.causes_of.get(task.id, ())
    causes = (cause for cause in view.look_up(ids) if cause.impact.effect == "down")
    return any((cause.start, cause.guests) == (task.start, task.guests) for cause in causes)


def _start_entry(index: CaseIndex, at: Instant, group: _Group, weight: Weight) -> Entry:
    """Return an entry that cites the lines of its time, and all others too if that time is inferred."""
    first = group[0]
    lines = index.lines_at(at, lines_of(group))
    if first.is_node_end and first.course is Course.EVENT and at.meaning is not Meaning.ITSELF:
        lines = lines or index.cited_lines_at(at, first.nodes, "unreachable")
    if first.class_ == "quorum_loss" and first.nodes:
        lines = tuple(lines_without_quorum(index, first.nodes[0], lines))
    why = _why_start_is_inferred(first, at, has_line=bool(lines))
    others = index.lines_of_failures(group) if why or not lines else []
    evidence = distinct_lines(*lines, *(others[:3] if first.is_node_end else others))
    if first.impact.effect == "hung" and any(each.first.fields.get("state") == "unresponsive" for each in first.facts):
        at = at.meant_as(Meaning.DETECTED)  # A command times out only after the VM has stopped responding.
    return _entry(Edge.START, at, group, evidence, weight, why)


def _why_start_is_inferred(finding: Finding, at: Instant, *, has_line: bool) -> str:
    """Return what the time of a start rests on, or nothing if a line states it or its words have a caveat."""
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


def _loss_entry(index: CaseIndex, at: Instant, group: _Group, weight: Weight) -> Entry:
    """Return the first stage of a fence that only the HA manager reports. The later stages are milestones."""
    if at.meaning is Meaning.FENCE_ORDER:
        return _entry(Edge.LOSS_BEFORE_FENCE, at, group, lines_of(group), weight, "The loss itself is not in the logs.")
    edge = Edge.DROPOUT if follows_link_loss(index, tuple(nodes_of(group)), at) else Edge.LOSS
    lines = index.lines_at(at, lines_of(group)) or index.cited_lines_at(at, group[0].nodes, "unreachable")
    return _entry(edge, at, group, lines or lines_of(group), weight, "" if lines else _APPROXIMATE)


def _end_entries(index: CaseIndex, view: IncidentView, findings: _Group) -> Iterator[Entry]:
    logged = [finding for finding in findings if finding.start and finding.end != finding.recovered_by]
    for at, group in group_simultaneous([(each.end, each) for each in logged if each.end], is_same_failure):
        if entry := _end_entry(index, at, group, _weight_of_end(index, view, at, group)):
            yield entry
    shown_by_output = ((finding.recovered_by, finding) for finding in findings if finding.recovered_by)
    for at, group in group_simultaneous(shown_by_output, is_same_failure):
        yield _working_entry(index, at, group, _weight_of_end(index, view, at, group))


def _weight_of_end(index: CaseIndex, view: IncidentView, at: Instant, group: _Group) -> Weight:
    """Return the weight of an end. After a long wait for quorum, a node was back in service only then."""
    if any(each.id == view.head.id for each in group):
        return Weight.ESSENTIAL
    is_long_wait = is_wait_after_boot(index, group[0]) and at.us - start_us(group[0]) >= MINUTE
    return Weight.IMPORTANT if is_long_wait else Weight.SUPPORTING


def _end_entry(index: CaseIndex, at: Instant, group: _Group, weight: Weight) -> Entry | None:
    """Return the entry for a recovery, or for the last message of a failure that lasted at least a minute.

    There is none for a single event, for a failure that was interrupted, or if the same message keeps being logged.
    """
    first = group[0]
    if first.start is None or (first.course is Course.EVENT and not first.intermittent):
        return None
    if first.ending is Ending.RECOVERY:
        # Several nodes recover with the last of them.
        at = at.meant_as(Meaning.DETECTED) if len(group) == 1 and len(first.nodes) > 1 else at
        lines = lines_of_end(index, at, group)
        return _entry(Edge.RECOVERY, at, group, lines, weight) if first.headline.recovered else None
    if not _is_last_of_long_series(first, at):
        return None
    if any(is_logged_again(index, each) or recurs_until_end(index, each) for each in group):
        return None
    at = max((each.end for each in group if each.end), default=at)
    return _entry(Edge.LAST_MESSAGE, at, group, lines_of_end(index, at, group), weight)


def _is_last_of_long_series(failure: Finding, end: Instant) -> bool:
    is_message = failure.ending is not Ending.INTERRUPTED and not end.meaning.is_earliest
    # One message can date a failure back, and is no series.
    first = min((line.at for line in failure.evidence if line.at), default=end)
    return is_message and failure.start is not None and end.us - max(first, failure.start).us >= MINUTE


def _working_entry(index: CaseIndex, at: Instant, group: _Group, weight: Weight) -> Entry:
    """Return the entry for a later success or for command output that shows a failure to be over."""
    if not group[0].headline.recovered and weight is not Weight.ESSENTIAL:
        weight = Weight.ROUTINE
    lines = [line for finding in group for line in finding.recovery_proof]
    if is_moment_of_recovery(index, at, group) and index.lines_at(at, lines):
        return _entry(Edge.SHOWN_WORKING, at.meant_as(Meaning.ITSELF), group, lines, weight)
    shown = "the next success was logged" if at.meaning is Meaning.DETECTED else "the state was recorded"
    why = f"This is when {shown}. The problem may have ended earlier."
    return _entry(Edge.SHOWN_WORKING, at.meant_as(Meaning.OUTPUT), group, lines, weight, why)
