"""Chooses the follow-ups of a story: what is left, what would have prevented the outage, and the next test."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.advice.log_collection import is_log_collection
from pveforensics.advice.states.guests_down import GUEST_STOPPED
from pveforensics.case import schema
from pveforensics.model import CauseBasis, ExplanationKind, Purpose, RepairStage, Status
from pveforensics.model.sequence import RowMark
from pveforensics.model.summary import QUESTIONS
from pveforensics.model.wording import list_guests
from pveforensics.report.content import ReportContent
from pveforensics.report.impact_table import lower_first
from pveforensics.report.phrases import as_sentence
from pveforensics.report.story.repair import StoryRepair, command_of
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, split_sentences, state
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.report.what_to_do import AdvisedAction, action_of

_MOST_FOLLOW_UPS = 3
_MOST_NAMED_GUESTS = 3
_FIX_OF_START_ERROR = "guest-start-error"
"""This procedure applies the fixes that its findings have for their errors, so its own goal names none."""
_OFFLINE_STORAGE = "storage-offline"
_REPAIRS_BEFORE_STARTS = ("services-down", "requirement-mount")
_START_AT_BOOT = "leftover-no-autostart"
_END_OF_RESCUE = "read-saved-data"
"""The goal of saving the data stands for this procedure, which must not displace another follow-up."""


class FollowUp(NamedTuple):
    """A goal. A stated cause makes a test needless, and a change must not be made without its steps and cautions."""

    text: str
    is_test: bool = False
    is_change: bool = False
    is_repair: bool = False
    protects_data: bool = False
    is_next: bool = False
    repair: schema.Repair | None = None
    """The procedure that reaches it."""
    action: AdvisedAction | None = None
    """The single step that it stands for."""


def choose_follow_ups(view: Viewpoint, *, has_question: bool) -> list[FollowUp]:
    """Return the next step, if there is one, the best of the other goals, and the collection of missing logs."""
    return [*_choose_goals(view, has_question=has_question), *_find_log_collection(view.report)]


def _choose_goals(view: Viewpoint, *, has_question: bool) -> list[FollowUp]:
    report, incident = view.report, view.incident
    if not (report.is_failure(view.id) or view.is_requested_stop):
        return _for_reader(view, [*_find_checks_of_status(report), *_find_leftovers(report, incident)])
    is_cause_open = has_question or (incident.cause.basis == CauseBasis.UNKNOWN and not incident.cause.brief)
    candidates = _find_candidates(report, incident, is_open=is_cause_open and view.is_failure)
    remaining, prevention, tests = (_for_reader(view, kind) for kind in candidates)
    is_lasting = view.is_failure and view.status == Status.ONGOING
    # Data may need saving whatever the status is.
    has_next_step = bool(remaining) and remaining[0].is_repair and (is_lasting or remaining[0].protects_data)
    next_steps = [remaining.pop(0)._replace(is_next=True)] if has_next_step else []
    chosen = _choose_best(remaining, tests[:1], prevention)
    return [*next_steps, *_after_next_step(view, chosen)] if next_steps else chosen


def _after_next_step(view: Viewpoint, goals: list[FollowUp]) -> list[FollowUp]:
    """Return the goals with a reminder of the next step, which is far above them. The order can protect data."""
    if not (goals and goals[0].is_repair and goals[0].is_change):
        return goals
    # After a recovery, the only next step is to save data, and the box about that has no such label.
    condition = "Once the data is safe" if view.has_recovered else "After the next step"
    return [goals[0]._replace(text=f"{condition}, {lower_first(goals[0].text)}"), *goals[1:]]


def _for_reader(view: Viewpoint, goals: Iterable[FollowUp]) -> list[FollowUp]:
    """Return each goal once, without those that only concern other guests."""
    distinct: dict[str, FollowUp] = {}
    for goal in goals:
        distinct.setdefault(goal.text, goal)
    return [goal for goal in distinct.values() if view.concerns_reader(goal.text)]


def state_follow_up(goal: FollowUp, repair: StoryRepair) -> schema.StoryStatement:
    """Return the statement of a goal. Only a check gets its command, because a change needs the steps before it."""
    part = StoryPart.LEAD if goal.is_next else StoryPart.FOLLOW_UP
    text = f"Next step: {goal.text}" if goal.is_next else goal.text
    # A citation promises a line that shows the sentence, and none shows advice.
    return replace(
        state(part, _kind_of(goal), StoryBasis.DERIVED, text),
        repair=goal.repair.id if goal.repair else "",
        command=command_of(goal.action) if goal.action and goal.action.is_check and _is_goal(goal.action) else None,
        in_repair=goal.repair.id in repair.ids if goal.repair else goal.action in repair.steps,
    )


def _kind_of(goal: FollowUp) -> StatementKind:
    if goal.is_next:
        return StatementKind.NEXT_STEP
    if goal.is_test:
        return StatementKind.TEST
    return StatementKind.CHANGE if goal.is_change else StatementKind.GOAL


def _choose_best(remaining: list[FollowUp], tests: list[FollowUp], prevention: list[FollowUp]) -> list[FollowUp]:
    """Return the best of each kind in the order of the kinds. Only a further change outranks a test or a measure."""
    changes = [goal for goal in remaining[1:] if goal.is_change]
    by_value = (*remaining[:1], *changes, *tests, *prevention[:1], *remaining, *prevention)
    best = list(dict.fromkeys(goal.text for goal in by_value))[:_MOST_FOLLOW_UPS]
    return [goal for goal in (*remaining, *tests, *prevention) if goal.text in best]


def _find_checks_of_status(report: ReportContent) -> list[FollowUp]:
    """Return the checks that would decide an unknown status. They belong to no finding, and thus to no incident."""
    if Status.UNKNOWN not in (report.summary.status, report.doc.summary.status) or report.has_found_nothing:
        return []
    checks = (action for action in report.immediate if action.is_check and not action.finding_ids)
    return [FollowUp(check.text, action=check) for check in checks if _is_goal(check)][:_MOST_FOLLOW_UPS]


def _find_log_collection(report: ReportContent) -> list[FollowUp]:
    """Return the one goal of a bundle without system logs. It has its commands, because nothing else can answer it."""
    steps = [action for action in report.immediate if is_log_collection(action.command)]
    if not steps:
        return []
    ways = ", or ".join(f"`{step.command}` on {step.node}" for step in steps)
    is_next = steps[0].purpose == Purpose.NOW
    return [FollowUp(f"Collect the missing system logs with {ways}.", is_next=is_next, action=steps[0])]


def _find_leftovers(report: ReportContent, incident: schema.IncidentSummary) -> list[FollowUp]:
    """Return the goals that remain although nothing failed: the next boot would leave a guest down again."""
    repairs = _find_repairs(report, {key for role in incident.roles for key in role.findings})
    return [
        FollowUp(as_sentence(repair.goal), repair=repair) for repair in repairs if repair.procedure == _START_AT_BOOT
    ]


def _find_candidates(
    report: ReportContent, incident: schema.IncidentSummary, *, is_open: bool
) -> tuple[Iterator[FollowUp], ...]:
    """Return what is left, the prevention and the tests of one incident."""
    findings = {key for role in incident.roles for key in role.findings}
    own = list(filter(_is_goal, report.actions_for(findings)))
    prominent = [action for action in own if action.is_immediate]
    related = _find_other_spare_storages(report, incident) | _find_leftovers_of_guests(report, incident)
    repairs = _find_repairs(report, findings | related)
    measures = report.doc.prevention_done if incident.status != Status.ONGOING else ()
    done = [measure.text for measure in measures if measure.incident == incident.incident]
    tests = _tests(incident, own, is_open=is_open)
    sequence = report.sequences.get(incident.incident, schema.EventSequence())
    covered = {key for repair in repairs if repair.procedure == "leftover-local-disks" for key in repair.findings}
    prevention = _prevention((action for action in prominent if covered.isdisjoint(action.finding_ids)), done)
    return _left_to_do(report, repairs, prominent), prevention, _without_general(tests, sequence)


def _without_general(tests: Iterator[FollowUp], sequence: schema.EventSequence) -> Iterator[FollowUp]:
    """Return the tests that are still of use if a listed change can explain the outage. After a fix, none is."""
    if not sequence.has_suspected_change:
        return tests
    is_fixed = any(row.mark in (RowMark.FIX, RowMark.LIKELY_FIX) for row in sequence.rows)
    # Without a command, a test is general advice, such as to check the switch.
    return (test for test in tests if test.action and test.action.command and not is_fixed)


def _find_repairs(report: ReportContent, findings: set[str]) -> list[schema.Repair]:
    planned = (each for each in report.doc.repairs if not each.alternative_to and each.procedure != _END_OF_RESCUE)
    return [repair for repair in planned if not findings.isdisjoint(repair.findings)]


def _find_leftovers_of_guests(report: ReportContent, incident: schema.IncidentSummary) -> set[str]:
    """Return the findings of what was left switched off for an affected guest, if no incident claims them."""
    affected = {row.subject for row in report.outages_of(incident.incident)}
    leftovers = (repair for repair in report.doc.repairs if repair.stage == RepairStage.LEFTOVERS)
    unclaimed = (repair for repair in leftovers if len(repair.findings) == 1)
    findings = report.look_up([repair.findings[0] for repair in unclaimed])
    return {finding.id for finding in findings if not affected.isdisjoint(finding.guests)}


def _find_other_spare_storages(report: ReportContent, incident: schema.IncidentSummary) -> set[str]:
    """Return the storages without guests that have long been offline, if an all-clear is about one. It names them all."""
    if not report.has_found_nothing:
        return set()
    heads = report.look_up([known.head for known in report.summaries.values() if known.long_standing])
    spare = {head.id for head in heads if head.rule == _OFFLINE_STORAGE and not head.guests}
    return spare if incident.head in spare else set()


def _is_goal(action: AdvisedAction) -> bool:
    """Return False for a prohibition, and for advice about this tool, which is only for the team."""
    return not action.is_caution and "pveforensics" not in action.command and not is_log_collection(action.command)


def _left_to_do(
    report: ReportContent, repairs: Sequence[schema.Repair], actions: Iterable[AdvisedAction]
) -> Iterator[FollowUp]:
    """Yield the repairs in their order, and last what can wait. A step that somebody might take at once keeps its caution."""
    leftovers = [repair for repair in repairs if repair.stage == RepairStage.LEFTOVERS]
    for repair in _without_implied_starts(repair for repair in repairs if repair not in leftovers):
        protects_data = repair.stage == RepairStage.DATA
        for goal in (*_goals_of(report, repair), *_final_starts(repair)):
            yield FollowUp(goal, is_change=True, is_repair=True, protects_data=protects_data, repair=repair)
    for action in actions:
        if action.purpose == Purpose.NOW:
            yield FollowUp(action.text_with_caution, is_change=not action.is_check, is_repair=True, action=action)
    yield from (FollowUp(as_sentence(leftover.goal), is_change=True, repair=leftover) for leftover in leftovers)


def _without_implied_starts(repairs: Iterable[schema.Repair]) -> Iterator[schema.Repair]:
    """Yield the repairs except the start of guests whose storage is repaired before, which goes without saying."""
    on_repaired_storage: set[str] = set()
    for repair in repairs:
        if repair.stage == RepairStage.STORAGE:
            on_repaired_storage.update(repair.guests)
        if repair.procedure != GUEST_STOPPED or not on_repaired_storage.issuperset(repair.guests):
            yield repair


def _goals_of(report: ReportContent, repair: schema.Repair) -> list[str]:
    """Return the goal of a repair, or the more specific fix of each failed start that has one."""
    goal = as_sentence(repair.goal)
    failures = report.look_up(repair.findings) if repair.procedure == _FIX_OF_START_ERROR else []
    return [_describe_fixes(failure, repair) or goal for failure in failures] or [goal]


def _final_starts(repair: schema.Repair) -> list[str]:
    """Return the start of the guests that ends a repair of services or of a mount. Its goal alone would leave them down."""
    if repair.procedure not in _REPAIRS_BEFORE_STARTS:
        return []
    commands = {step.command for step in repair.steps}
    guests = [guest for guest in repair.guests if _start_command(guest) in commands]
    return [f"Start {list_guests(guests, _MOST_NAMED_GUESTS)}."] if guests else []


def _start_command(guest: str) -> str:
    kind, _, vmid = guest.partition(":")
    return f"{'pct' if kind == 'ct' else 'qm'} start {vmid}"


def _describe_fixes(failure: schema.Finding, repair: schema.Repair) -> str:
    """Return all fixes of a failure with their cautions, because a part of them could do harm."""
    own = (remedy for remedy in failure.remedies if remedy.step == "press" and not remedy.repair)
    fixes = [action_of(remedy, None, is_immediate=True) for remedy in own]
    guests = [guest for guest in failure.guests if guest in repair.guests]
    if not (fixes and guests):
        return ""
    text = " ".join(fix.text_with_caution for fix in fixes)
    return f"For {list_guests(guests, _MOST_NAMED_GUESTS)}, {lower_first(text)}"


def _prevention(actions: Iterable[AdvisedAction], done: Iterable[str]) -> Iterator[FollowUp]:
    """Yield the measures without the sentences that justify them, because the story does that."""
    for action in actions:
        if action.purpose == Purpose.PREVENT:
            yield from (FollowUp(goal, is_change=bool(action.caution)) for goal in split_sentences(action.text)[:1])
    yield from (FollowUp(f"Done: {as_sentence(text)}") for text in done)


def _tests(incident: schema.IncidentSummary, actions: Sequence[AdvisedAction], *, is_open: bool) -> Iterator[FollowUp]:
    """Yield the evidence that would decide between the causes, and then the checks of the first fault."""
    deciding = [sentence.text for sentence in incident.explanation if sentence.kind == ExplanationKind.NEXT_TEST]
    checks = (action for action in actions if action.purpose == Purpose.DIAGNOSE and action.is_check)
    useful = [check for check in checks if _can_tell_more(incident, check, is_open=is_open)]
    ordered = sorted(useful, key=lambda check: incident.cause.finding not in check.finding_ids)
    yield from (FollowUp(text, is_test=True) for text in deciding if is_open)
    yield from (FollowUp(check.text, is_test=True, action=check) for check in ordered)


def _can_tell_more(incident: schema.IncidentSummary, check: AdvisedAction, *, is_open: bool) -> bool:
    """Return whether a check can add to what the page says about the cause."""
    # A check of a mere side effect, such as a link that went down with a reboot, says nothing about the cause.
    if {incident.cause.finding, incident.head}.isdisjoint(check.finding_ids):
        return False
    if not check.command:
        # It looks beyond the nodes, as into the log of a switch, where a chain of linked failures began.
        is_of_first_link = incident.cause.basis == CauseBasis.LINKED and incident.cause.finding in check.finding_ids
        return is_open or is_of_first_link
    # Otherwise, a command would show the present state of what is over, or the log of an error that the page quotes.
    is_unsettled = incident.status == Status.ONGOING or any(each.kind in QUESTIONS for each in incident.explanation)
    return is_open and is_unsettled
