"""The terminal summary: the content of the ticket as plain text of the terminal's width, in color only on request."""

from collections.abc import Iterator

from pveforensics.model import join_names
from pveforensics.report.clock import timestamp
from pveforensics.report.content import AnyDocument, ReportContent, describe_occurrences, location_of, read_report
from pveforensics.report.impact_table import impact_sentence
from pveforensics.report.labels import OTHER_PROBLEMS, TOPICS, label_of
from pveforensics.report.overview import overview_lines
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.repair_text import PlainRepairs, whole_command
from pveforensics.report.safe_text import VERBATIM, as_one_line, shorten, wrap_lines
from pveforensics.report.what_to_do import Action
from pveforensics.wording import count_words

WIDTH = 80
_MOST_GUESTS, _MOST_LINES, _MOST_ERRORS = 8, 5, 3
_MOST_OUTAGES, _MOST_RULES = 5, 8
_MOST_PROBLEMS = 5
_LONGEST_LINE = 220
BOLD, RED, PLAIN = "\x1b[1m", "\x1b[1;31m", "\x1b[0m"


def terminal_summary(
    document: AnyDocument | ReportContent, width: int = WIDTH, *, colour: bool = False, wraps_logs: bool = False
) -> str:
    """Return the summary. Its first paragraph is the headline alone, because scripts read it.

    `wraps_logs` is for a terminal, which would break a long log line within a word. In a file, the lines stay whole.
    """
    report = read_report(document)
    screen = _Screen(report, max(40, min(width, 100)), log_width=max(40, width) if wraps_logs else None)
    headline, status = screen.wrap(report.summary.headline), "\n".join(screen.status())
    if colour:
        headline = f"{BOLD}{headline}{PLAIN}"
        status = f"{RED if report.summary.status == 'ongoing' else BOLD}{status}{PLAIN}"
    context = screen.wrap(f"{''.join(report.subject)}. {report.clock.day_line}. {report.clock.zone_line}.")
    sections = {
        "OUTAGES": [screen.wrap(line, "-  ") for line in overview_lines(report, _MOST_OUTAGES)],
        report.story_title.upper(): list(screen.story()),
        "WHAT TO DO": list(screen.actions()),
        "IMPACT": list(screen.impact()),
        "TIMELINE": list(screen.timeline()),
        "EVIDENCE": list(screen.evidence()),
        "UNRECOGNIZED ERRORS": list(screen.unrecognized_errors()),
    }
    blocks = ["\n".join((title, *lines)) for title, lines in sections.items() if lines]
    return "\n\n".join((headline, *screen.below_headline(), f"{status}\n{context}", *blocks, *screen.rule_ids()))


class _Screen:
    """Writes the sections of one summary, each as wrapped paragraphs."""

    def __init__(self, report: ReportContent, width: int, log_width: int | None) -> None:
        self.report = report
        self.width = width
        self.log_width = log_width

    def quote(self, text: str) -> str:
        """Return a log line, indented. Its continuation is indented further."""
        line = verbatim_line(text)
        if self.log_width is None:
            return line
        return "\n".join(wrap_lines(line.lstrip(), self.log_width, VERBATIM, f"{VERBATIM}  "))

    def wrap(self, text: str, label: str = "", near: int | None = None) -> str:
        """Return a sentence in lines, indented behind its label."""
        plain = plain_prose(text, self.report.clock, near)
        return "\n".join(wrap_lines(plain, self.width, label, " " * len(label)))

    def below_headline(self) -> Iterator[str]:
        """Yield the paragraphs that say why this incident leads, and what else is wrong."""
        report = self.report
        if report.summary.selection:
            yield self.wrap(report.summary.selection)
        if problems := report.other_problems(_MOST_PROBLEMS):
            items = (self.wrap(problem.text, "-  ", report.near(problem.findings)) for problem in problems)
            yield "\n".join((f"{OTHER_PROBLEMS}:", *items))

    def status(self) -> Iterator[str]:
        report, at_end, end = self.report, self.report.doc.at_end, self.report.end_of_logs
        yield self.wrap(f"Status: {report.status}. Impact: {report.summary.impact_level}. {report.impact_reason}")
        when = "" if end is None else f", {report.clock.with_utc(end)}"
        yield self.wrap(f"Status at end of logs{when}: {at_end.statement} {at_end.detail}", near=end)

    def actions(self) -> Iterator[str]:
        report = self.report
        yield from PlainRepairs(report.clock, self.width).lines(report.first_repairs)
        for group in report.what_to_do:
            if group.title:
                yield self.wrap(f"{group.title}: {group.note}", near=report.end_of_logs)
            for number, action in enumerate(group.steps, group.first_number):
                yield from self._action(number, action)
            for action in group.cautions:
                yield self.wrap(f"Caution: {action.text} {action.caution}", near=action.near)
        if report.pointer_to_actions:
            yield self.wrap(report.pointer_to_actions)
        if report.relevant_next_failure:
            yield self.wrap(f"Next time: {report.relevant_next_failure}")

    def _action(self, number: int, action: Action) -> Iterator[str]:
        yield self.wrap(f"{action.text} {action.caution}", f"{number}  ", action.near)
        if action.command:
            yield from whole_command(action.node, as_one_line(action.command), self.width)
        if action.expected:
            yield self.wrap(action.expected, "   ", action.near)

    def story(self) -> Iterator[str]:
        report = self.report
        for paragraph in report.paragraphs_with_metrics:
            text = f"{paragraph.label}: {paragraph.text}" if paragraph.label else paragraph.text
            yield from wrap_lines(plain_prose(text, paragraph.clock), self.width)
        for fact in report.facts:
            text = f"{label_of(TOPICS, fact.topic)}: {fact.answer} {fact.detail}"
            yield self.wrap(text, near=report.near(fact.findings))

    def impact(self) -> Iterator[str]:
        report = self.report
        if not report.summary.impact:
            return
        yield self.wrap(report.summary.impact)
        guests = report.lead_impact
        yield from (self.wrap(impact_sentence(row), "-  ") for row in guests[:_MOST_GUESTS])
        if more := len(guests[_MOST_GUESTS:]):
            yield self.wrap(f"The full report lists {count_words(more, 'more guest')}.")

    def timeline(self) -> Iterator[str]:
        rows = [row for row in self.report.stories[self.report.lead_id] if row.key]
        clock = self.report.clock.for_list(time_us(row.at) for row in rows)
        times = [plain_prose(timestamp(row.at), clock) for row in rows]
        column = max(map(len, times), default=0)
        for time, row in zip(times, rows, strict=True):
            mark = " (inferred)" if row.basis == "inferred" else ""
            yield self.wrap(f"{row.text}{mark}", f"{time:<{column}}  ", time_us(row.at))

    def evidence(self) -> Iterator[str]:
        for line in self.report.key_evidence()[:_MOST_LINES]:
            yield from wrap_lines(f"{location_of(line)}:", self.width)
            yield self.quote(line.text)

    def unrecognized_errors(self) -> Iterator[str]:
        errors = self.report.doc.unexplained
        for error in errors[:_MOST_ERRORS]:
            yield self.wrap(describe_occurrences(error))
            yield self.quote(error.text)
        if more := len(errors[_MOST_ERRORS:]):
            yield self.wrap(f"The full report lists {count_words(more, 'more kind')}.")

    def rule_ids(self) -> Iterator[str]:
        """Yield the rules of the findings that this summary is about, as `--accept` and `rules show` need them."""
        report = self.report
        cited = [*report.summary.findings, *(key for fact in report.facts for key in fact.findings)]
        rules = dict.fromkeys(
            finding.rule for finding in report.look_up(cited) if finding.rule and not finding.accepted
        )
        if rules:
            yield self.wrap(join_names(list(rules), _MOST_RULES), "Rule ID: " if len(rules) == 1 else "Rule IDs: ")


def verbatim_line(text: str) -> str:
    """Return a line of the evidence, indented and not wrapped."""
    return VERBATIM + as_one_line(shorten(text, _LONGEST_LINE))
