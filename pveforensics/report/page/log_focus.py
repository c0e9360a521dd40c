"""Chooses the line at which the logs of a story open, and says what that line is."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import time_us
from pveforensics.report.story.proofs import ProvenClaim, common_time_us, is_quotable
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

_LABELS = {
    ProvenClaim.CAUSE.value: "Evidence of the incident",
    ProvenClaim.FAILURE.value: "Evidence of the failure",
    ProvenClaim.SIGN.value: "Indirect evidence of the failure",
}
_OF_HEADLINE = "First line that the summary cites"
_OF_LIST = "Latest listed event"


class LogFocus(NamedTuple):
    """The highlighted line of a pane."""

    line: schema.ExcerptLine
    label: str


def find_focus(report: ReportContent, story: schema.Story, excerpts: Sequence[schema.LogExcerpt]) -> LogFocus | None:
    """Return the last line before an unexplained crash, or else the first line that the story cites, if any is there."""
    return _before_crash(report, story, excerpts) or next(_cited_lines(report, story, excerpts), None)


def _before_crash(report: ReportContent, story: schema.Story, excerpts: Sequence[schema.LogExcerpt]) -> LogFocus | None:
    """Return the last line of a node that went down silently. What proves that crash was logged only afterward."""
    crash = _find_crash(report, story)
    crash_us = time_us(crash.start) if crash else None
    if crash is None or crash_us is None:
        return None
    for excerpt in excerpts:
        own = (line for line in excerpt.lines if line.node in crash.nodes)
        earlier = [line for line in own if (time_us(line.at) or 0) <= crash_us + SECOND]
        if earlier and crash_us <= (time_us(excerpt.end) or 0):
            return _as_last_line(earlier[-1], excerpt, crash_us)
    return None


def _as_last_line(line: schema.ExcerptLine, excerpt: schema.LogExcerpt, crash_us: int) -> LogFocus:
    """Return the focus on a line. The time of a crash is that of the last line, so only an earlier one is in doubt."""
    may_lack_later = line.node in excerpt.incomplete_nodes and (time_us(line.at) or 0) < crash_us
    scope = " in this excerpt" if may_lack_later else ""
    return LogFocus(line, f"Last line of {line.node}{scope} before it went down")


def _find_crash(report: ReportContent, story: schema.Story) -> schema.Finding | None:
    """Return the unclean boot with which an incident began."""
    incident = report.summaries.get(story.incident)
    origin = report.findings.get(incident.cause.finding or incident.head) if incident else None
    if origin is None or origin.class_ != "unclean_boot":
        return None
    # Where only the next boot shows a crash, the finding begins with that boot, and no line precedes it.
    return origin if origin.start != origin.end else None


def _cited_lines(
    report: ReportContent, story: schema.Story, excerpts: Sequence[schema.LogExcerpt]
) -> Iterator[LogFocus]:
    lines = {(line.path, line.line): line for excerpt in excerpts for line in excerpt.lines}
    for label, keys in _list_claims(report, story):
        cited = (report.doc.evidence[key] for key in keys if key in report.doc.evidence)
        yield from (LogFocus(lines[each.path, each.line], label) for each in cited if (each.path, each.line) in lines)


def _list_claims(report: ReportContent, story: schema.Story) -> list[tuple[str, list[str]]]:
    """Return the labels with their lines. The best line of each claim comes before the second best of any."""
    if not story.proofs:
        latest_first = (key for row in reversed(story.statements) if row.at for key in row.evidence[:1])
        return [*_claims_of_headline(report, story), (_OF_LIST, list(latest_first))]
    proofs = (proof for proof in story.proofs if proof.claim in _LABELS)
    claims = [(_LABELS[proof.claim], _select_timely(report, story, proof)) for proof in proofs]
    return [*((label, keys[:1]) for label, keys in claims), *((label, keys[1:]) for label, keys in claims)]


def _claims_of_headline(report: ReportContent, story: schema.Story) -> list[tuple[str, list[str]]]:
    """Return the lines of a title without a failure. That about a known problem is an all-clear, which no error proves."""
    incident = report.summaries.get(story.incident)
    if incident and incident.long_standing:
        return []
    of_title = (key for key in story.statements[0].evidence if key in report.doc.evidence)
    return [(_OF_HEADLINE, [key for key in of_title if is_quotable(report.doc.evidence[key])])]


def _select_timely(report: ReportContent, story: schema.Story, proof: schema.StoryProof) -> list[str]:
    """Return the lines near the start. A cause can show only in its repair, which is no place to begin reading."""
    if proof.claim != ProvenClaim.CAUSE:
        return proof.evidence
    latest_us = (time_us(story.at) or FOREVER_US) + MINUTE
    return [key for key in proof.evidence if (common_time_us(report, report.doc.evidence[key]) or 0) <= latest_us]
