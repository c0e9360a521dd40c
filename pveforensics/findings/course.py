"""Derives from a rule's matches how a finding ended, whether it was intermittent, and which lines prove it."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.findings.causes import first_evidence
from pveforensics.findings.conditions import Passes, check_fields
from pveforensics.findings.context import RuleContext, moment_of
from pveforensics.findings.index import FactMatch
from pveforensics.history.endings import ending_of_state
from pveforensics.model import LAPSED_AT, ClosedBy, Course, Ending, Evidence
from pveforensics.rulepack.clauses import Rule, SnapshotClause, ThresholdClause
from pveforensics.timebase import MINUTE, SECOND, Instant, longest_pause_us

PROOF_LINES = 3
_BACKGROUND_US = 10 * MINUTE
_PASSING_STATES = ("slow", "full")
"""Unlike other faults, these can end without a repair."""


def find_ending(rule: Rule, context: RuleContext) -> tuple[Instant | None, Ending]:
    """Return the end time of a finding (None if unknown) and how it ended, such as by a recovery or not at all.

    The time comes from the step that the `end` key of the rule names, if that step matched, and otherwise from the
    match of the first step.
    """
    first_step = rule.find[0]
    match = context.bound[first_step.name]
    end = match.end
    is_ended_by_later_step = False
    if rule.end and rule.end.name in context.bound:
        match = context.bound[rule.end.name]
        end = moment_of(rule.end, context.bound)
        is_ended_by_later_step = _is_recovery_step(rule, rule.end.name)
    elif isinstance(first_step.clause, SnapshotClause) and rule.course in (Course.OUTAGE, Course.FAULT):
        return None, Ending.OPEN  # Command output shows a state at one time, and never its end.
    elif _is_still_repeating(rule, match, context):
        return None, Ending.OPEN
    if end is None and (last_message := _find_lapse(rule, match)):
        return last_message, Ending.LAPSED
    if end is None:
        # Lines without timestamps can show a recovery by their order alone.
        is_undated_recovery = match.start is None and match.fields.get("closed_by") in (ClosedBy.UP, ClosedBy.GAINED)
        return None, Ending.RECOVERY if is_undated_recovery else Ending.OPEN
    # Only a tracked state has a subject, and it records what closed it.
    if match.subject:
        closed_by = match.fields.get("closed_by", "")
        return end, ending_of_state(match.subject, match.what, closed_by, has_length=match.start != match.end)
    return end, Ending.RECOVERY if is_ended_by_later_step else Ending.LAST_MESSAGE


def _find_lapse(rule: Rule, match: FactMatch) -> Instant | None:
    """Return the last message of an open problem whose messages stopped early. It is known to have lasted until then."""
    can_pass = rule.course is Course.OUTAGE or match.what in _PASSING_STATES
    if can_pass and LAPSED_AT in match.fields and match.start is not None:
        # A start that only a task log dates is minutes less exact than the last message.
        last_line = match.evidence[-1].at if match.evidence and match.start.is_approximate else None
        return replace(match.start, us=int(match.fields[LAPSED_AT]), error_us=(last_line or match.start).error_us)
    return None


def _is_still_repeating(rule: Rule, series: FactMatch, context: RuleContext) -> bool:
    """Return whether the messages of a lasting problem repeat up to the end of the node's log."""
    clause = rule.find[0].clause
    if not isinstance(clause, ThresholdClause) or rule.course not in (Course.OUTAGE, Course.FAULT):
        return False
    if series.start is None or series.end is None or series.start.us == series.end.us:
        return False
    silence_us = context.facts.lasts_until(series, series.end) - series.end.us
    usual_limit_us = longest_pause_us(series.start, series.end, series.count)
    return silence_us <= min(usual_limit_us, clause.within_s * SECOND)


def _is_recovery_step(rule: Rule, name: str) -> bool:
    """Return whether the step that ends a finding is a recovery. A threshold ends with its last repetition."""
    return any(step.name == name and not isinstance(step.clause, ThresholdClause) for step in rule.find[1:])


def is_intermittent(rule: Rule, primary: FactMatch) -> bool:
    """Return whether the finding's span holds several occurrences instead of one continuous outage."""
    return rule.intermittent is not None and check_fields(rule.intermittent, primary.whole_fields) is Passes.YES


def choose_proof(rule: Rule, found: Mapping[str, tuple[FactMatch, ...]]) -> tuple[Evidence, ...]:
    """Return the lines to quote first: one of each step that the rule names as `proof`, then their other lines."""
    steps = [name for name in rule.proof if found.get(name)] or [rule.find[0].name]
    lines_by_step = [_lines_of_matches(found.get(name, ())) for name in steps]
    leading = [line for lines in lines_by_step for line in lines[:1]]
    following = [line for lines in lines_by_step for line in lines[1:]]
    return tuple(dict.fromkeys(leading + following))[:PROOF_LINES]


def _lines_of_matches(matches: Sequence[FactMatch]) -> tuple[Evidence, ...]:
    """Return the lines of a step without those from long before it, such as the start of the boot that it ended in."""
    lines = first_evidence(matches)
    start = matches[0].start if matches else None
    if start is None:
        return lines
    return tuple(line for line in lines if line.at is None or start.us - line.at.us < _BACKGROUND_US) or lines
