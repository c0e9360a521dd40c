"""What the editor in the browser must know about a story. `reports/templates/editor/` has the editor itself."""

from collections.abc import Callable, Iterable, Mapping, Sequence

from pveforensics.case import schema
from pveforensics.common.prefixes import shared_length
from pveforensics.model import ExplanationKind, Status
from pveforensics.model.case import CAUSE, FIX
from pveforensics.model.outcomes import OutcomeStatus
from pveforensics.model.sequence import RowMark
from pveforensics.report.clock import ReportClock
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.reading import StoryReading, TeamReading
from pveforensics.report.story.statements import StatementKind, StoryPart

_LENGTH_OF_TIME = len("2026-03-14T02:16:05")
_ABOUT_DATA = (StatementKind.HAZARD, StatementKind.DATA_LOSS)
_REPLACED_BY: Mapping[str, str] = {
    StatementKind.CAUSE: CAUSE,
    StatementKind.QUESTION: CAUSE,
    StatementKind.TEST: CAUSE,
    StatementKind.FIX: FIX,
}
"""What a stated cause or fix replaces, as it does with `--cause` and `--fix`."""
_STATUS = "status"
_ANSWERS_TO_QUESTIONS: Mapping[str, str] = {ExplanationKind.OPEN_FIX: FIX, ExplanationKind.OPEN_END: _STATUS}
_MARKS_OF_FIXES = (RowMark.FIX, RowMark.LIKELY_FIX, RowMark.WORKAROUND)
_OUTCOMES_WITH_EVIDENCE = (OutcomeStatus.POSSIBLY_ONGOING, OutcomeStatus.STILL_STOPPED, OutcomeStatus.FAILED_REQUEST)
"""These say something about the end of the logs even where the status is unknown."""

Attributes = dict[str, str | None]
"""The attributes of an element. Those that are None are left out."""


def story_attributes(reading: StoryReading) -> Attributes:
    """Return the attributes of the element that holds a story."""
    story, clock = reading.story, reading.clock
    day = clock.day or reading.report.end_of_logs
    return {
        "data-story": story.incident,
        "data-day": local_time(clock, day),
        "data-zone": None if day is None else clock.zone_name(day),
        "data-end": local_time(clock, reading.report.end_of_logs),
        "data-outcome": "" if _is_outcome_open(reading) else as_one_line(story.outcome.name),
        "data-status": Status.RECOVERED.value if story.outcome.is_over else story.outcome.status,
        "data-no-outage": _flag(is_set=not _has_outage(reading)),
    }


def item_attributes(reading: StoryReading, statement: schema.StoryStatement) -> Attributes:
    """Return the attributes of a statement. It has the same key in the report and in the brief."""
    return {
        "data-key": f"s{reading.story.statements.index(statement)}",
        "data-kind": statement.kind,
        "data-about": as_one_line(statement.incident) or None,
        "data-replaced-by": _find_replacement(reading, statement),
        "data-in-repair": _flag(is_set=statement.in_repair),
        "data-warning": _flag(is_set=_is_about_data(reading, statement)),
    }


def row_attributes(reading: StoryReading, row: schema.StoryStatement, outside: str | None) -> Attributes:
    """Return the attributes of a row of the list. `outside` is its text for the brief, if it may appear there."""
    is_alarm = not _has_outage(reading) and not set(row.evidence).isdisjoint(reading.title.evidence)
    return {
        "data-key": item_attributes(reading, row)["data-key"],
        "data-at": local_time(reading.clock, time_us(row.at)),
        "data-about": _name_subjects(row),
        "data-outside": outside,
        "data-fix": _flag(is_set=_is_marked_as_fix(reading, row)),
        "data-alarm": _flag(is_set=is_alarm),
    }


def repair_attributes(reading: TeamReading) -> Attributes:
    """Return the attributes of the repair. A stated status replaces one that only asks for that status."""
    return {
        "data-key": "repair",
        "data-warning": _flag(is_set=reading.protects_data),
        "data-replaced-by": _STATUS if _only_checks_status(reading.report) else None,
    }


def list_periods(excerpts: Iterable[schema.LogExcerpt]) -> str:
    """Return the periods that the excerpts cover, each as `start/end` in the milliseconds of JavaScript."""
    periods = ((time_us(excerpt.start), time_us(excerpt.end)) for excerpt in excerpts)
    return " ".join(f"{start // 1000}/{end // 1000}" for start, end in periods if start and end)


def activity_attributes(row: schema.StoryStatement, outside: str | None) -> Attributes:
    """Return the attributes of a row of the other activity that `pack_activity` does not cover."""
    return {"data-about": _name_subjects(row), "data-outside": outside or None}


def pack_activity(reading: StoryReading, outside: Sequence[str | None]) -> str:
    """Return the marks of all rows of the other activity, which `source.js` unpacks. A page can have hundreds.

    Each row has the end of its time, from where that differs from the one before. A star admits it to the brief.
    """
    entries, previous = [], ""
    for row, text in zip(reading.activity, outside, strict=True):
        local = local_time(reading.clock, time_us(row.at)) or ""
        # The offset comes first, because it changes least often.
        current = local[_LENGTH_OF_TIME:] + local[:_LENGTH_OF_TIME]
        change = current[shared_length(previous, current) :] if local else "?"
        entries.append(change + ("" if text is None else "*"))
        previous = current or previous
    return ",".join(entries)


def title_attributes(reading: StoryReading, word: Callable[[str], str] = str) -> Attributes:
    """Return the attributes of the headline, with the forms that stay true under a stated cause or status.

    `word` prepares a text for the readers of the page.
    """
    report, incident = reading.report, reading.report.summaries.get(reading.story.incident)
    if incident is None:
        return {"data-key": "title"}
    source = report.summary
    forms = {
        "data-without-cause": "" if source.headline.startswith(source.without_cause) else source.without_cause,
        "data-without-status": incident.without_status,
        "data-without-both": "" if incident.without_both == incident.without_status else incident.without_both,
    }
    shown = {
        name: plain_prose(word(text), reading.headline_clock, reading.near) for name, text in forms.items() if text
    }
    return {"data-key": "title", **{name: as_one_line(text) for name, text in shown.items()}}


def local_time(clock: ReportClock, us: int | None) -> str | None:
    """Return a time such as `2026-03-14T02:16:05+01:00`, from which a script can write it in either time zone."""
    return None if us is None else clock.local(us).isoformat(timespec="seconds")


def _has_outage(reading: StoryReading) -> bool:
    story = reading.story
    is_not_ruled_out = reading.report.summary.unjudged
    is_failure = bool(story.incident) and story.outcome.status != Status.NO_FAILURE and not is_not_ruled_out
    return bool(story.impact) or is_failure


def _is_outcome_open(reading: StoryReading) -> bool:
    """Return whether the outcome only says that the logs do not show it, which no stated status can contradict."""
    outcome, incident = reading.story.outcome, reading.report.summaries.get(reading.story.incident)
    has_evidence = incident is not None and incident.outcome.status in _OUTCOMES_WITH_EVIDENCE
    return outcome.status == Status.UNKNOWN and not outcome.is_over and not has_evidence


def _is_marked_as_fix(reading: StoryReading, statement: schema.StoryStatement) -> bool:
    sequence = reading.report.sequences.get(reading.story.incident, schema.EventSequence())
    fixes = ((row.at, row.evidence) for row in sequence.rows if row.mark in _MARKS_OF_FIXES)
    return bool(statement.label) and (statement.at, statement.evidence) in fixes


def _only_checks_status(report: StoryReport) -> bool:
    """Return whether the only steps are checks, which replace a repair while the outcome is open."""
    checks = {step.remedy.command for step in report.doc.steps if step.replaces_repair and not _has_fix(report, step)}
    steps = (each for each in report.story.statements if each.part == StoryPart.REPAIR)
    return not report.story.repairs and all(step.command and step.command.line in checks for step in steps)


def _has_fix(report: StoryReport, check: schema.AdvisedStep) -> bool:
    """Return whether a check quotes the fix of its finding, which an ongoing outage still needs."""
    remedies = (remedy for key in check.findings if key in report.findings for remedy in report.findings[key].remedies)
    return any(remedy.text.rstrip(".") in check.remedy.text for remedy in remedies)


def _name_subjects(row: schema.StoryStatement) -> str | None:
    nodes = [f"node:{row.node}"] if row.node else []
    return as_one_line(" ".join((*row.guests, *nodes))) or None


def _find_replacement(reading: StoryReading, statement: schema.StoryStatement) -> str | None:
    """Return the answer of the administrator that makes a statement obsolete, if there is one."""
    if statement.in_repair and _only_checks_status(reading.report):
        return _STATUS
    incident = reading.report.summaries.get(reading.story.incident)
    kind = next((each.kind for each in (incident.explanation if incident else ()) if each.text == statement.text), "")
    return _ANSWERS_TO_QUESTIONS.get(kind) or _REPLACED_BY.get(statement.kind)


def _is_about_data(reading: StoryReading, statement: schema.StoryStatement) -> bool:
    repairs = (repair for repair in reading.report.repairs if statement.repair and repair.id == statement.repair)
    return statement.kind in _ABOUT_DATA or any(repair.protects_data for repair in repairs)


def _flag(*, is_set: bool) -> str | None:
    return "" if is_set else None
