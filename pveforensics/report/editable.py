"""What the editor in the browser must know about a story. `reports/templates/editor/` has the editor itself."""

from collections.abc import Callable, Mapping, Sequence
from os.path import commonprefix

from pveforensics.case import schema
from pveforensics.model import Status
from pveforensics.model.case import CAUSE, FIX
from pveforensics.report.clock import ReportClock
from pveforensics.report.completeness import is_unjudged
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.reading import StoryReading
from pveforensics.report.story.statements import StatementKind
from pveforensics.summary.stories.kinds import OPEN_FIX

_LENGTH_OF_TIME = len("2026-03-14T02:16:05")
_ABOUT_DATA = (StatementKind.HAZARD, StatementKind.DATA_LOSS)
_REPLACED_BY: Mapping[str, str] = {
    StatementKind.CAUSE: CAUSE,
    StatementKind.QUESTION: CAUSE,
    StatementKind.TEST: CAUSE,
    StatementKind.FIX: FIX,
}
"""What a stated cause or fix replaces, as it does with `--cause` and `--fix`."""

Attributes = dict[str, str | None]
"""The attributes of an element. Those that are None are left out."""


def story_attributes(reading: StoryReading) -> Attributes:
    """Return the attributes of the element that holds a story."""
    story, clock = reading.story, reading.clock
    is_not_ruled_out = story.incident == reading.report.lead_id and is_unjudged(reading.report.doc)
    is_failure = bool(story.incident) and story.outcome.status != Status.NO_FAILURE and not is_not_ruled_out
    has_outage = bool(story.impact) or is_failure
    day = clock.day or reading.report.end_of_logs
    return {
        "data-story": story.incident,
        "data-day": local_time(clock, day),
        "data-zone": None if day is None else clock.zone_name(day),
        "data-end": local_time(clock, reading.report.end_of_logs),
        "data-outcome": as_one_line(story.outcome.name),
        "data-status": Status.RECOVERED.value if story.outcome.is_over else story.outcome.status,
        "data-no-outage": _flag(is_set=not has_outage),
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
    return {
        "data-key": item_attributes(reading, row)["data-key"],
        "data-at": local_time(reading.clock, time_us(row.at)),
        "data-about": _name_subjects(row),
        "data-outside": outside,
    }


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
        shared = commonprefix([previous, current])  # noqa: RUF071 - These are no paths.
        change = current.removeprefix(shared) if local else "?"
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
    source = report.summary if incident.incident == report.lead_id else incident
    forms = {
        "data-without-cause": "" if source.headline.startswith(source.without_cause) else source.without_cause,
        "data-without-status": incident.without_status,
        "data-without-both": "" if incident.without_both == incident.without_status else incident.without_both,
    }
    shown = {name: plain_prose(word(text), reading.clock, reading.near) for name, text in forms.items() if text}
    return {"data-key": "title", **{name: as_one_line(text) for name, text in shown.items()}}


def local_time(clock: ReportClock, us: int | None) -> str | None:
    """Return a time such as `2026-03-14T02:16:05+01:00`, from which a script can write it in either time zone."""
    return None if us is None else clock.local(us).isoformat(timespec="seconds")


def _name_subjects(row: schema.StoryStatement) -> str | None:
    nodes = [f"node:{row.node}"] if row.node else []
    return as_one_line(" ".join((*row.guests, *nodes))) or None


def _find_replacement(reading: StoryReading, statement: schema.StoryStatement) -> str | None:
    """Return the answer of the administrator that makes a statement obsolete, if there is one."""
    incident = reading.report.summaries.get(reading.story.incident)
    narrative = incident.narrative if incident else ()
    asks_for_fix = any(each.kind == OPEN_FIX.name and each.text == statement.text for each in narrative)
    return FIX if asks_for_fix else _REPLACED_BY.get(statement.kind)


def _is_about_data(reading: StoryReading, statement: schema.StoryStatement) -> bool:
    repairs = (repair for repair in reading.report.repairs if statement.repair and repair.id == statement.repair)
    return statement.kind in _ABOUT_DATA or any(repair.protects_data for repair in repairs)


def _flag(*, is_set: bool) -> str | None:
    return "" if is_set else None
