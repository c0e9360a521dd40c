"""What must be true of the first line that a statement cites, because its link opens that line."""

import re

from pveforensics.report.story.statements import split_sentences

_FAILED_TASK = re.compile(r" end task UPID:\S+ (?!OK$|WARNINGS)")


def _first_line(report, claim):
    return report.doc.evidence[claim.evidence[0]]


def _select_cited(story, *kinds):
    return [statement for statement in story.statements if statement.kind in kinds and statement.evidence]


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
    recoveries = [story.outcome] if story.outcome.is_over and story.outcome.evidence else []
    for claim in (*_select_cited(story, "fix"), *recoveries):
        if _FAILED_TASK.search(_first_line(report, claim).text):
            yield _first_line(report, claim).text


def a_row_of_guests_cites_one_of_them(report, story):
    for row in (row for row in story.impact if row.is_of_guests and row.evidence):
        line = _first_line(report, row)
        if line.text.startswith("status: "):
            continue  # The command above this output names the guest.
        if not any(subject.partition(":")[2] in f"{line.path} {line.text}" for subject in row.subjects):
            yield f"{row.what} opens {line.text}"


LAWS_OF_LINKS = (
    each_sentence_has_its_own_lines,
    the_end_of_a_log_shows_no_state,
    no_error_shows_a_fix_or_a_recovery,
    a_row_of_guests_cites_one_of_them,
)


def find_misleading_links(report):
    """Yield what is wrong with the links of the first story."""
    for law in LAWS_OF_LINKS:
        yield from (f"{law.__name__}: {fault}" for fault in law(report, report.story))
