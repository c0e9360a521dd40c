"""What must be true of the first line that a statement cites, because its link opens that line."""

import re

from pveforensics.report.phrases import time_us
from pveforensics.report.story.proofs import common_time_us
from pveforensics.report.story.statements import split_sentences
from pveforensics.timebase import SECOND

_FAILED_TASK = re.compile(r" end task UPID:\S+ (?!OK$|WARNINGS)")
_STARTED_TASK = re.compile(r"(?:starting task|(?:VM|CT) \d+:) (?P<upid>UPID:\S+)$")
_FAILED_ATTEMPT = re.compile(r"\. (?:It|Both attempts|All attempts) failed")
_AFTER_STOP = re.compile(r"(?P<unit>\d+)\.(?:scope|service): Consumed |Starting cleanup for (?P<vmid>\d+)")
_LENGTH_OF_POLL_US = 10 * SECOND


def _first_line(report, claim):
    return report.doc.evidence[claim.evidence[0]]


def _select_cited(story, *kinds):
    return [statement for statement in story.statements if statement.kind in kinds and statement.evidence]


def _select_recovery(story):
    return [story.outcome] if story.outcome.is_over and story.outcome.evidence else []


def each_sentence_has_its_own_lines(report, story):
    for incident in report.doc.summary.incidents:
        if len(incident.lines.headline) != len(split_sentences(incident.headline)):
            yield incident.headline
    if story is report.story and len(report.doc.at_end.citations) > len(split_sentences(report.status_text)):
        yield report.status_text


def the_end_of_a_log_shows_no_state(report, story):
    """A node that is online has the last line of its log as evidence, whatever that line is about."""
    ends = {key for node in report.doc.at_end.nodes if node.state == "online" for key in node.evidence}
    for statement in _select_cited(story, "state"):
        line = _first_line(report, statement)
        is_logged = line.path in report.log_paths and "Members" not in line.text
        if statement.evidence[0] in ends and is_logged and statement.text.endswith(" online."):
            yield f"{statement.text} opens {line.text}"


def no_error_shows_a_fix_or_a_recovery(report, story):
    """A task releases its lock even if it fails, so its error can show the end of that lock."""
    locks = (row for row in story.impact if any(subject.startswith("lock:") for subject in row.subjects))
    ends_with_lock = any(period.end == story.outcome.end for row in locks for period in row.periods)
    recoveries = [] if ends_with_lock else _select_recovery(story)
    for claim in (*_select_cited(story, "fix"), *recoveries):
        if _FAILED_TASK.search(_first_line(report, claim).text):
            yield _first_line(report, claim).text


def a_row_of_guests_cites_one_of_them(report, story):
    """A guest that went down with its node cites the end of that node first, and its own line second."""
    for row in (row for row in story.impact if row.is_of_guests and row.evidence):
        cited = row.evidence[: 2 if "down" in row.effect.lower() else 1]
        shown = " ".join(_with_heading(report.doc.evidence[key]) for key in cited)
        if not any(subject.partition(":")[2] in shown for subject in row.subjects):
            yield f"{row.what} opens {_first_line(report, row).text}"


def _with_heading(line):
    """The output of `qm status` has its guest only in the name of the file, or in the command above it."""
    command = line.before[-1:] if line.text.startswith("status: ") else ()
    return " ".join((line.path, *command, line.text))


def the_start_of_a_task_shows_no_result(report, story):
    """An excerpt can lack the result, so only a start counts whose end the report has."""
    texts = [line.text for line in report.doc.evidence.values()]
    rows = (row for row in story.impact if row.is_of_guests and row.evidence)
    failed = (step for step in _select_cited(story, "step") if _FAILED_ATTEMPT.search(step.text))
    for claim in (*_select_recovery(story), *rows, *failed):
        begun = _STARTED_TASK.search(_first_line(report, claim).text)
        if begun and any(f" end task {begun['upid']} " in text for text in texts):
            yield begun.string


def accounting_shows_no_stop(report, story):
    """systemd logs the CPU time of a unit, and qmeventd its cleanup, after the line about the end of the process."""
    for claim in (each for each in (*story.statements, *story.impact) if each.evidence):
        line = _first_line(report, claim)
        if (after := _AFTER_STOP.search(line.text)) and any(_is_end_of(after, near) for near in line.before):
            yield line.text


def _is_end_of(after, text):
    return re.search(rf"\b{after['unit'] or after['vmid']}\.(?:scope|service): Deactivated", text)


def a_later_sample_shows_no_recovery(report, story):
    claims = [(outcome, outcome.end) for outcome in _select_recovery(story)]
    claims += ((row, row.at) for row in _select_cited(story, "occurrence") if row.bound == "latest")
    for claim, at in claims:
        line = _first_line(report, claim)
        if line.derived and line.at and at and common_time_us(report, line) > time_us(at) + _LENGTH_OF_POLL_US:
            yield f"{at} opens {line.text}"


def no_link_opens_an_empty_line(report, story):
    for claim in (story.outcome, *story.statements, *story.impact):
        if claim.evidence and not _first_line(report, claim).text.strip():
            yield _first_line(report, claim).path


def no_line_shows_advice(_report, story):
    yield from (goal.text for goal in story.statements if goal.part == "follow_up" and goal.evidence)


LAWS_OF_LINKS = (
    each_sentence_has_its_own_lines,
    the_end_of_a_log_shows_no_state,
    no_error_shows_a_fix_or_a_recovery,
    a_row_of_guests_cites_one_of_them,
    the_start_of_a_task_shows_no_result,
    accounting_shows_no_stop,
    a_later_sample_shows_no_recovery,
    no_link_opens_an_empty_line,
    no_line_shows_advice,
)


def find_misleading_links(report):
    """Yield what is wrong with the links of the first story."""
    for law in LAWS_OF_LINKS:
        yield from (f"{law.__name__}: {fault}" for fault in law(report, report.story))
