"""Chooses the follow-ups of a brief: what is left, what would have prevented the outage, and the next test."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import zip_longest
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import NarrativeTopic, Purpose, RepairStage, Status
from pveforensics.model.wording import list_guests
from pveforensics.report.brief.privacy import split_sentences
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import as_sentence
from pveforensics.report.what_to_do import AdvisedAction, action_of

_MOST_FOLLOW_UPS = 3
_MOST_NAMED_GUESTS = 3
_FIX_OF_START_ERROR = "guest-start-error"
"""This procedure applies the fixes that its findings have for their errors, so its own goal names none."""


class FollowUp(NamedTuple):
    """A goal. A stated cause makes a test needless, and a change must not be made without its steps and cautions."""

    text: str
    is_test: bool = False
    is_change: bool = False
    is_repair: bool = False
    protects_data: bool = False


def choose_follow_ups(
    report: ReportContent, incident: schema.IncidentSummary, concerns_reader: Callable[[str], bool], *, is_open: bool
) -> list[FollowUp]:
    """Return the best of each kind, and further ones while there is space. `is_open` applies to the cause."""
    remaining, prevention, tests = (
        [goal for goal in dict.fromkeys(kind) if concerns_reader(goal.text)]
        for kind in _find_candidates(report, incident)
    )
    if incident.status == Status.ONGOING and remaining:
        prevention = []  # It must not displace a repair.
    tests = tests[:1] if is_open else []
    in_turns = [goal for turn in zip_longest(remaining, prevention, tests) for goal in turn if goal]
    return [goal for goal in (*remaining, *tests, *prevention) if goal in in_turns[:_MOST_FOLLOW_UPS]]


def find_checks_of_status(report: ReportContent) -> list[str]:
    """Return the checks that would decide an unknown status. They belong to no finding, and thus to no incident."""
    if report.summary.status != Status.UNKNOWN:
        return []
    checks = (action for action in report.immediate if action.is_check and not action.finding_ids)
    return [check.text for check in checks if _is_goal(check)][:_MOST_FOLLOW_UPS]


def _find_candidates(report: ReportContent, incident: schema.IncidentSummary) -> tuple[Iterator[FollowUp], ...]:
    """Return what is left, the prevention and the tests of one incident."""
    findings = {key for role in incident.roles for key in role.findings}
    own = list(filter(_is_goal, report.actions_for(findings)))
    # Only the leading incident has steps on the first screen.
    is_lead = incident.incident == report.lead_id
    prominent = [action for action in own if action.is_immediate or not (is_lead or action.is_check)]
    repairs = [repair for repair in report.doc.repairs or () if not findings.isdisjoint(repair.findings)]
    done = [measure.text for measure in report.doc.prevention_done if measure.incident == incident.incident]
    return _left_to_do(report, repairs, prominent), _prevention(prominent, done), _tests(incident, own)


def _is_goal(action: AdvisedAction) -> bool:
    """Return False for a prohibition, and for advice about this tool, which is only for the team."""
    return not action.is_caution and "pveforensics" not in action.command


def _left_to_do(
    report: ReportContent, repairs: Iterable[schema.Repair], actions: Iterable[AdvisedAction]
) -> Iterator[FollowUp]:
    """Yield the repairs in their order. A step that somebody might take at once keeps its caution."""
    for repair in repairs:
        if not repair.alternative_to:
            for goal in _goals_of(report, repair):
                yield FollowUp(goal, is_change=True, is_repair=True, protects_data=repair.stage == RepairStage.DATA)
    for action in actions:
        if action.purpose == Purpose.NOW and _stands_alone(action):
            yield FollowUp(action.text_with_caution, is_change=not action.is_check, is_repair=True)


def _stands_alone(action: AdvisedAction) -> bool:
    """Return False for a check or a risky change that quotes a command. Code of one word is only a name."""
    has_command = any(" " in code for code in action.text_with_caution.split("`")[1::2])
    return not (has_command and (action.is_check or action.caution))


def _goals_of(report: ReportContent, repair: schema.Repair) -> list[str]:
    """Return the goal of a repair, or the more specific fix of each failed start that has one."""
    goal = as_sentence(repair.goal)
    failures = report.look_up(repair.findings) if repair.procedure == _FIX_OF_START_ERROR else []
    return [_describe_fixes(failure, repair) or goal for failure in failures] or [goal]


def _describe_fixes(failure: schema.Finding, repair: schema.Repair) -> str:
    """Return all fixes of a failure with their cautions, or an empty string, because a part of them could do harm."""
    own = (remedy for remedy in failure.remedies if remedy.step == "press" and not remedy.repair)
    fixes = [action_of(remedy, None, is_immediate=True) for remedy in own]
    guests = [guest for guest in failure.guests if guest in repair.guests]
    if not (fixes and guests and all(map(_stands_alone, fixes))):
        return ""
    text = " ".join(fix.text_with_caution for fix in fixes)
    return f"For {list_guests(guests, _MOST_NAMED_GUESTS)}, {text[0].lower()}{text[1:]}"


def _prevention(actions: Iterable[AdvisedAction], done: Iterable[str]) -> Iterator[FollowUp]:
    """Yield the measures without the sentences that justify them, because the story does that."""
    for action in actions:
        if action.purpose == Purpose.PREVENT:
            yield from (FollowUp(goal, is_change=bool(action.caution)) for goal in split_sentences(action.text)[:1])
    yield from (FollowUp(f"Done: {as_sentence(text)}") for text in done)


def _tests(incident: schema.IncidentSummary, actions: Sequence[AdvisedAction]) -> Iterator[FollowUp]:
    """Yield the evidence that would decide between the causes, and then the checks of the first fault."""
    deciding = (sentence.text for sentence in incident.narrative if sentence.topic == NarrativeTopic.NEXT_TEST)
    checks = (action for action in actions if action.purpose == Purpose.DIAGNOSE and action.is_check)
    # A check of a mere side effect, such as a link that went down with a reboot, says nothing about the cause.
    relevant = (check for check in checks if not {incident.cause.finding, incident.head}.isdisjoint(check.finding_ids))
    ordered = sorted(relevant, key=lambda check: incident.cause.finding not in check.finding_ids)
    yield from (FollowUp(text, is_test=True) for text in (*deciding, *(check.text for check in ordered)))
