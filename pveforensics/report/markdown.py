"""The ticket summary: the page's answers as Markdown of at most 4,000 characters, safe wherever it is pasted."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from pveforensics.case import schema
from pveforensics.report.answers.headline import Sentence
from pveforensics.report.answers.rest import place_unexplained
from pveforensics.report.answers.summary import ReportSummary, summarize
from pveforensics.report.safe_text import as_one_line

LIMIT = 4_000
_SPECIAL = re.compile(r"([\\`*_\[\]<>|#~!&@$])")
_COMES_ALIVE = re.compile(
    r"(?i)(?<=:)(?=//)|(?<=\bwww)(?=\.)|(?<=@)(?=[\w-]+\.\w)|(?<=(?<!\w)@)(?=\w)|(?<=(?<!\w)[#!$&~%])(?=\d)"
)
"""Where an address, a mention or a reference has to be parted: GitHub and GitLab look for them after the backslashes are gone."""

_UNEXPLAINED = 3


def markdown_summary(document: Mapping[str, Any] | schema.Document | ReportSummary) -> str:
    """The summary; whole blocks are left out at the end rather than cut in the middle. Raises UsageError if the document is damaged."""
    summary = summarize(document)
    name = summary.doc.cluster.name
    answers = [f"| {answer.question} | **{_cell(answer.short)}** {_cell(answer.more)} |" for answer in summary.answers]
    blocks = [
        _sentence(summary.sentence),
        f"{f'Cluster {_plain(name, 60)}, ' if name else ''}{summary.day_line}. The full report is attached.",
        _now(summary),
        _steps(summary),
        "\n".join(("### In short", "", "| | |", "|---|---|", *answers)),
        _moments(summary),
        _lines(summary),
        _unexplained(summary),
    ]
    fitting: list[str] = []
    spare = LIMIT - 1
    for block in filter(None, blocks):
        if len(block) + 2 > spare:
            break
        fitting.append(block)
        spare -= len(block) + 2
    return "\n\n".join(fitting)[: LIMIT - 1].rstrip() + "\n"


def _sentence(sentence: Sentence) -> str:
    """The strong parts in bold; the blank between two parts stays outside of the stars, where Markdown wants it."""
    marked = ""
    for part in sentence:
        text = _plain(part.text)
        lead, end = " " * part.text.startswith(" "), " " * part.text.endswith(" ")
        marked += f"{lead}**{text}**{end}" if part.strong and text else f"{lead}{text}{end}"
    return re.sub(r" {2,}", " ", marked).replace("****", "").strip()


def _shortened(text: str, most: int) -> str:
    line = as_one_line(text)
    return line if len(line) <= most else line[: most - 1] + "…"


def _plain(text: str, most: int = 500) -> str:
    """Text from the evidence, so long at most, as Markdown that shows it literally."""
    return _escape(_shortened(text, most))


def _escape(line: str) -> str:
    """The line as Markdown that renders no markup, link or mention: all text outside of code passes here."""
    return _SPECIAL.sub(r"\\\1", _COMES_ALIVE.sub("\u200b", line))


def _prose(text: str) -> str:
    """A sentence of a rule: what stands between backticks is a code span, all else is shown literally."""
    parts = as_one_line(text).split("`")
    if len(parts) % 2 == 0:
        return _plain(text)
    return "".join(_code(part) if k % 2 else _escape(part) for k, part in enumerate(parts))


def _fence(texts: Sequence[str], least: int) -> str:
    """Backticks that no run of them in the texts can end."""
    return "`" * max([least, *(len(run) + 1 for text in texts for run in re.findall("`+", text))])


def _code(text: str, most: int = 200) -> str:
    line = _shortened(text, most)
    pad, fence = " " * ("`" in (line[:1], line[-1:])), _fence([line], 1)
    return f"{fence}{pad}{line}{pad}{fence}" if line else ""


def _now(summary: ReportSummary) -> str:
    at, clock = summary.now.at, summary.clock
    when = (
        "" if at is None else f" ({clock.time(at)}{'' if clock.is_utc else f', {clock.utc(at)} UTC'}, end of the logs)"
    )
    return f"**Now**{when}: {' '.join(_plain(part.text) for part in summary.now_words)}"


def _steps(summary: ReportSummary) -> str:
    if not summary.steps and summary.dont is None:
        return "### Do this first\n\nNothing."
    lines = ["### Do this first", ""]
    for number, step in enumerate(summary.steps, 1):
        remedy = step.remedy
        lines.append(f"{number}. **{_prose(remedy.text)}.**{f' {_prose(remedy.caution)}' if remedy.caution else ''}")
        if remedy.command:
            lines.append(f"   {f'On {_plain(remedy.node, 80)}: ' if remedy.node else ''}{_code(remedy.command, 400)}")
        if remedy.expect:
            lines.append(f"   {_prose(remedy.expect)}")
    if summary.dont:
        lines += ["", f"**Mind:** {_prose(summary.dont.remedy.text)}."]
    return "\n".join(lines)


def _cell(text: str) -> str:
    """A table's cell ends at a bar, also in a code span: there are none here."""
    return _plain(text.replace("`", ""), 300)


def _moments(summary: ReportSummary) -> str:
    clock = summary.clock
    rows = [f"| {clock.label} |{'' if clock.is_utc else ' UTC |'} |", f"|---|{'' if clock.is_utc else '---|'}---|"]
    for each in summary.moments:
        utc = "" if clock.is_utc else f" {clock.utc(each.at, seconds=True)} |"
        day = (
            ""
            if clock.same_day(summary.moments[0].at, summary.moments[-1].at)
            else f"{clock.day(each.at, year=False)}, "
        )
        rows.append(f"| {day}{clock.time(each.at, seconds=True)} |{utc} {_plain(each.long, 200)} |")
    return "\n".join(("### What happened", "", *rows)) if summary.moments else ""


def _lines(summary: ReportSummary) -> str:
    lines = [line for card in summary.cards for line in card.lines[:1]][:4]
    quoted = [
        f"{as_one_line(line.location)}: {as_one_line(line.before + line.telling + line.after)[:220]}" for line in lines
    ]
    fence = _fence(quoted, 3)
    return "\n".join(("The lines that prove it:", "", fence, *quoted, fence)) if lines else ""


def _unexplained(summary: ReportSummary) -> str:
    lines = summary.doc.unexplained
    rows = [f"- {_code(line.text)}: {_plain(place_unexplained(line, summary.clock))}" for line in lines[:_UNEXPLAINED]]
    more = [f"The first {_UNEXPLAINED} of {len(lines)} kinds:", ""] if len(lines) > _UNEXPLAINED else []
    return "\n".join(("### Lines that sound like trouble and that no rule explains", "", *more, *rows)) if lines else ""
