"""The part of every narrative that says when the nodes came back or the failure ended."""

from collections.abc import Sequence

from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.milestones import Milestone
from pveforensics.model import (
    Course,
    Ending,
    Finding,
    NarrativeRole,
)
from pveforensics.model.wording import list_nodes, start_with_nodes
from pveforensics.summary.clauses import as_sentence, write_clause
from pveforensics.summary.stories.statements import Statement, lines_of
from pveforensics.summary.times import sentence_time
from pveforensics.timebase import SECOND, Instant, Meaning


def time_of_last(times: Sequence[Instant]) -> Instant:
    """Return the last of some times, as an upper bound if they differ."""
    last = max(times)
    return last.meant_as(Meaning.DETECTED) if last.us - min(times).us >= SECOND else last


def describe_return(logs: LogContext, milestones: Sequence[Milestone]) -> Statement:
    """Return the last of these milestones, for all nodes that reached it in the same way."""
    last = max(milestones, key=lambda milestone: milestone.at)
    in_order = sorted(milestones, key=lambda milestone: milestone.at)
    times = {milestone.node: milestone.at for milestone in in_order if milestone.sentences == last.sentences}
    singular, plural = ("{} booted again",) * 2 if last.is_boot else last.sentences
    pattern = singular if len(times) == 1 else plural
    at = time_of_last(list(times.values()))
    text = start_with_nodes(f"{pattern.format(list_nodes(times, logs.count_nodes(at)))} {sentence_time(at)}.")
    return Statement(NarrativeRole.RECOVERY, text, (last.line,), pattern.partition("{} ")[2], at)


def describe_end(logs: LogContext, group: Sequence[Finding]) -> Statement | None:
    """Return the recovery from a failure, if a line or later command output shows it for all its findings."""
    ends = [(at, finding) for finding in group if (at := _time_of_recovery(finding))]
    if len(ends) < len(group):
        return None
    at, last = max(ends, key=lambda end: end[0])
    if len(last.nodes) > 1 or len({moment.us // SECOND for moment, _ in ends}) > 1:
        at = at.meant_as(Meaning.DETECTED)
    clause = write_clause(group, "recovered", logs) or "The problem had ended"
    lines = last.recovery_proof or logs.lines_at(at, reversed(lines_of([last]))) or last.evidence[-1:]
    text = as_sentence(f"{clause} {sentence_time(at)}")
    return Statement(NarrativeRole.RECOVERY, text, lines, last.headline.recovered, at)


def _time_of_recovery(finding: Finding) -> Instant | None:
    """Return when a line or later command output shows a lasting failure to be over."""
    if finding.recovered_by is not None:
        return finding.recovered_by.meant_as(Meaning.OUTPUT)
    # A replication job that succeeded later ends with its last failed run, which is not the time of its recovery.
    if finding.jobs:
        return None
    is_lasting = finding.course is not Course.EVENT or finding.intermittent
    return finding.end if is_lasting and finding.ending is Ending.RECOVERY else None
