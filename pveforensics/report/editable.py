"""What the editor in the browser must know about a story, as the marks that `items.html.j2` describes.

A time is in whole seconds since 1970. `reports/templates/scripts/` has the editor itself.
"""

from collections.abc import Iterable, Mapping, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import ExplanationKind, Status, StepRole
from pveforensics.model.outcomes import OutcomeStatus
from pveforensics.model.sequence import RowMark
from pveforensics.report.drawing.certainty import BarCertainty
from pveforensics.report.drawing.event_labels import EventLabel
from pveforensics.report.guest_groups import MOST_UNGROUPED
from pveforensics.report.other_downtime import DowntimeEntry
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import times_in
from pveforensics.report.repairs import CAUTIONS_ABOUT_STEPS, DisplayedRepair, DisplayedStep
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.reading import StoryReading, TeamReading
from pveforensics.report.story.statements import StatementKind, StoryPart
from pveforensics.timebase import SECOND

_ABOUT_DATA = (StatementKind.HAZARD, StatementKind.DATA_LOSS)
_STATUS = "status"
_REPLACED_BY: Mapping[str, str] = {
    StatementKind.CAUSE: "cause",
    StatementKind.QUESTION: "open-cause",
    StatementKind.TEST: "open-cause",
    StatementKind.FIX: "fix",
}
_ANSWERS_TO_QUESTIONS: Mapping[str, str] = {ExplanationKind.OPEN_FIX: "open-fix", ExplanationKind.OPEN_END: _STATUS}
_MARKS_OF_FIXES = (RowMark.FIX, RowMark.LIKELY_FIX, RowMark.WORKAROUND)
_OUTCOMES_WITH_EVIDENCE = (OutcomeStatus.POSSIBLY_ONGOING, OutcomeStatus.STILL_STOPPED, OutcomeStatus.FAILED_REQUEST)
"""These say something about the end of the logs even where the status is unknown."""

Attributes = dict[str, str | None]
"""The attributes of an element. Those that are None are left out."""


def story_attributes(reading: StoryReading) -> Attributes:
    """Return the attributes of the element that holds a story."""
    story = reading.story
    return {
        "data-story": story.incident,
        "data-day": _write_time(reading.clock.day or reading.report.end_of_logs),
        "data-end": _write_time(reading.report.end_of_logs),
        "data-outcome": "" if _is_outcome_open(reading) else as_one_line(story.outcome.name),
        "data-no-outage": _flag(is_set=not _has_outage(reading)),
    }


def status_attributes(outcome: schema.StoryOutcome) -> Attributes:
    """Return the attributes of the status, with which its dialog opens."""
    name = Status.RECOVERED.value if outcome.is_over else outcome.status
    return {"data-key": _STATUS, "data-name": name, "data-at": _write_time(time_us(outcome.end))}


def item_attributes(reading: StoryReading, statement: schema.StoryStatement) -> Attributes:
    """Return the attributes of a statement. It has the same key in the report and in the brief."""
    incident = reading.report.summaries.get(reading.story.incident)
    # The brief has other words in the same position.
    text = reading.report.story.statements[reading.story.statements.index(statement)].text
    return {
        "data-key": _key_of(reading, statement),
        "data-kind": statement.kind,
        "data-about": as_one_line(statement.incident) or None,
        "data-repair": as_one_line(statement.repair) or None,
        "data-replaced-by": _find_replacement(reading, statement),
        "data-in-repair": _flag(is_set=statement.in_repair),
        "data-warning": _flag(is_set=_is_about_data(reading, statement)),
        "data-figures": _flag(is_set=incident is not None and text in incident.guest_sentences),
    }


def row_attributes(reading: StoryReading, row: schema.StoryStatement, outside: str | None) -> Attributes:
    """Return the attributes of a row of the list. `outside` is its text for the brief, if it may appear there."""
    is_alarm = not _has_outage(reading) and not set(row.evidence).isdisjoint(reading.title.evidence)
    # Only the other activity is filtered by guest, and the IDs of hundreds on each row would swell the file.
    named = row if len(row.guests) <= MOST_UNGROUPED else replace(row, guests=[])
    return {
        "data-key": _key_of(reading, row),
        **activity_attributes(named, outside),
        "data-fix": _flag(is_set=_is_marked_as_fix(reading, row)),
        "data-alarm": _flag(is_set=is_alarm),
    }


def activity_attributes(row: schema.StoryStatement, outside: str | None) -> Attributes:
    """Return the attributes that every timed row has."""
    subjects = (*row.guests, *([f"node:{row.node}"] if row.node else []))
    return {"data-at": _write_time(time_us(row.at)), "data-about": _join(subjects), "data-outside": outside}


def label_attributes(reading: StoryReading, label: EventLabel) -> Attributes:
    """Return the attributes of a label of the chart, with the rows of the list that tell the same event."""
    citing = [row for row in reading.sequence if not set(label.evidence).isdisjoint(row.evidence)]
    at_once = [row for row in citing if abs((time_us(row.at) or 0) - label.us) < SECOND]
    rows = at_once or [row for row in citing if label.evidence[0] in row.evidence]
    return {"data-key": label.key, "data-of": _join(_key_of(reading, row) for row in rows)}


def line_attributes(reading: StoryReading, line: schema.Evidence) -> Attributes:
    """Return the attributes of a line that the brief quotes. It goes with the logs, and with a row that cites it."""
    lines = reading.report.doc.evidence
    keys = {key for key, cited in lines.items() if (cited.path, cited.line) == (line.path, line.line)}
    rows = (row for row in reading.sequence if not keys.isdisjoint(row.evidence))
    return {"data-of": _join(["logs", *(_key_of(reading, row) for row in rows)])}


def impact_attributes(reading: StoryReading, row: schema.StoryImpact) -> Attributes:
    """Return the period of a row of the Impact table."""
    start_us, end_us = (next(iter(times_in(cell, reading.clock)), None) for cell in (row.start, row.until))
    has_open_end = any(period.has_open_end for period in row.periods[-1:])
    is_exact = all(each.certainty == BarCertainty.MEASURED and not each.has_open_start for each in row.periods)
    spans = [(time_us(period.start) or 0, time_us(period.end) or 0) for period in row.periods]
    return {
        **_write_period(start_us, None if has_open_end else end_us, spans),
        "data-ongoing": _flag(is_set=row.ongoing),
        "data-estimate": _flag(is_set=not is_exact),
        "data-tone": "planned" if row.planned else "down" if row.is_of_guests else "supporting",
    }


def downtime_attributes(entry: DowntimeEntry) -> Attributes:
    """Return the key and the period of a row of the other downtime."""
    ends = [total.last.end.us for total in entry.totals if total.last.end]
    end_us = max(ends) if len(ends) == len(entry.totals) else None
    spans = [(period[0].start_us, period[-1].end_us) for period in entry.totals[0].periods]
    return {
        "data-key": f"down{entry.number}",
        # The times of a row of several subjects are not those of any one.
        "data-about": as_one_line(entry.first.subject) if len(entry.totals) == 1 else None,
        **_write_period(entry.first.start.us if entry.first.start else None, end_us, spans),
        "data-ongoing": _flag(is_set=entry.is_ongoing),
        "data-estimate": _flag(is_set=entry.first.start_bound != "exact"),
    }


def repair_attributes(reading: TeamReading) -> Attributes:
    """Return the attributes of the section with the repair."""
    return {"data-group": "", "data-protects": _flag(is_set=reading.protects_data)}


def advice_attributes(reading: TeamReading, statement: schema.StoryStatement) -> Attributes:
    """Return the attributes of a caution or a step outside of a procedure. Such steps have no roles."""
    attributes = item_attributes(reading, statement)
    if _only_checks_status(reading.report):
        attributes["data-replaced-by"] = _STATUS
    if statement.kind == StatementKind.CAUTION:
        return attributes | {"data-part": "caution"}
    guards = "repair" if reading.has_protecting_step else None
    return attributes | {"data-part": "step", "data-changes": "", "data-guards": guards}


def caution_attributes(key: str, caution: str) -> Attributes:
    """Return the attributes of a caution of a procedure."""
    return {"data-key": key, "data-part": "caution", "data-about-steps": _flag(is_set=caution in CAUTIONS_ABOUT_STEPS)}


def step_attributes(key: str, repair: DisplayedRepair, step: DisplayedStep) -> Attributes:
    """Return the attributes of a step. Where anything is protected, a change is safe only after all steps before it."""
    is_guarded = repair.protects_data or any(each.role == StepRole.PROTECT for each in repair.steps)
    reach = "all" if repair.protects_data else "repair"
    return {
        "data-key": key,
        "data-part": "step",
        "data-changes": _flag(is_set=step.role in (StepRole.CHANGE, StepRole.PROTECT)),
        "data-guards": reach if is_guarded else None,
    }


def list_periods(excerpts: Iterable[schema.LogExcerpt]) -> str:
    """Return the periods that the excerpts cover."""
    periods = ((time_us(excerpt.start), time_us(excerpt.end)) for excerpt in excerpts)
    return _join(f"{start // SECOND}/{end // SECOND}" for start, end in periods if start and end) or ""


def title_attributes(reading: StoryReading) -> Attributes:
    """Return the attributes of the headline. A cause that the administrator states can contradict its reason."""
    summary = reading.report.summary
    has_reason = not summary.headline.startswith(summary.without_cause)
    return {"data-key": "title", "data-reason": _flag(is_set=has_reason)}


def _key_of(reading: StoryReading, statement: schema.StoryStatement) -> str:
    return f"s{reading.story.statements.index(statement)}"


def _write_time(us: int | None) -> str | None:
    return None if us is None else str(us // SECOND)


def _write_period(start_us: int | None, end_us: int | None, spans: Sequence[tuple[int, int]]) -> Attributes:
    pauses = (f"{earlier[1] // SECOND}/{later[0] // SECOND}" for earlier, later in pairwise(spans))
    return {"data-start": _write_time(start_us), "data-end": _write_time(end_us), "data-pauses": _join(pauses)}


def _join(values: Iterable[str]) -> str | None:
    return as_one_line(" ".join(values)) or None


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
