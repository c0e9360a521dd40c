"""What the editor in the browser must know about a story. `reports/templates/editor/` has the editor itself."""

from collections.abc import Callable, Iterator

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Status
from pveforensics.report.clock import ReportClock
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.reading import StoryReading
from pveforensics.report.story.statements import StatementKind, split_sentences

_ABOUT_DATA = (StatementKind.HAZARD, StatementKind.DATA_LOSS)
_BEFORE_REASON = LazyPattern(r".*?(?=(?:, \w+ly|,)? because )|.*?\d:\d\d.*?(?=(?:, \w+ly)? after \D)")
"""A headline is stored as text, and ends with its reason. An "after" that precedes the time is part of the failure."""

Attributes = dict[str, str | None]
"""The attributes of an element. Those that are None are left out."""


def story_attributes(reading: StoryReading) -> Attributes:
    """Return the attributes of the element that holds a story."""
    story, clock = reading.story, reading.clock
    has_outage = bool(story.impact) or (bool(story.incident) and story.outcome.status != Status.NO_FAILURE)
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
        "data-in-repair": _flag(is_set=statement.in_repair),
        "data-warning": _flag(is_set=_is_about_data(reading, statement)),
    }


def row_attributes(reading: StoryReading, row: schema.StoryStatement, key: str = "") -> Attributes:
    """Return the attributes of a row of the list, or with a `key`, of one of the other activity."""
    return {
        "data-key": key or item_attributes(reading, row)["data-key"],
        "data-at": local_time(reading.clock, time_us(row.at)),
        "data-about": as_one_line(" ".join(_subjects_of(row))) or None,
    }


def title_attributes(reading: StoryReading, word: Callable[[str], str] = str) -> Attributes:
    """Return the attributes of the headline, with the forms that stay true under a stated cause or status.

    `word` prepares a text for the readers of the page.
    """
    summary = reading.report.summaries.get(reading.story.incident)
    timeless = next(map(as_sentence, split_sentences(summary.title if summary else "")), "")
    dated = _BEFORE_REASON.match(reading.title.text)
    forms = {"data-without-status": timeless, "data-without-cause": f"{dated[0]}." if dated else ""}
    shown = {name: plain_prose(word(text), reading.clock, reading.near) for name, text in forms.items() if text}
    return {"data-key": "title", **{name: as_one_line(text) for name, text in shown.items()}}


def local_time(clock: ReportClock, us: int | None) -> str | None:
    """Return a time such as `2026-03-14T02:16:05+01:00`, from which a script can write it in either time zone."""
    return None if us is None else clock.local(us).isoformat(timespec="seconds")


def _subjects_of(row: schema.StoryStatement) -> Iterator[str]:
    yield from row.guests
    if row.node:
        yield f"node:{row.node}"


def _is_about_data(reading: StoryReading, statement: schema.StoryStatement) -> bool:
    repairs = (repair for repair in reading.report.repairs if statement.repair and repair.id == statement.repair)
    return statement.kind in _ABOUT_DATA or any(repair.protects_data for repair in repairs)


def _flag(*, is_set: bool) -> str | None:
    return "" if is_set else None
