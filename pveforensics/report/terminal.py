"""The terminal view: the page's answers as plain text of the terminal's width, in colour only where that is wanted."""

from collections.abc import Iterator, Mapping
from typing import Any

from pveforensics.case import schema
from pveforensics.report.answers.headline import in_utc, plain_text
from pveforensics.report.answers.rest import place_unexplained
from pveforensics.report.answers.summary import ReportSummary, summarize
from pveforensics.report.phrases import count_words
from pveforensics.report.safe_text import as_one_line, wrap_lines

WIDTH = 80
_UNEXPLAINED, _LONGEST = 3, 160
_BOLD, _RED, _PLAIN = "\x1b[1m", "\x1b[1;31m", "\x1b[0m"


def terminal_summary(
    document: Mapping[str, Any] | schema.Document | ReportSummary, width: int = WIDTH, *, colour: bool = False
) -> str:
    """The first sentence, how it is now, what to do first, and the five answers."""
    summary = summarize(document)
    width = max(40, min(width, 100))
    answers = zip(
        ("Again tonight?", "Changed before?", "Who was hit?", "How sure?", "Missing?"), summary.answers, strict=True
    )
    at, clock = summary.now.at, summary.clock
    end = "" if at is None else f", {clock.time(at)}{plain_text(in_utc(clock, at))}, end of the logs"
    blocks = [
        _wrap(plain_text(summary.sentence), width),
        _wrap(f"Now{end}: {plain_text(summary.now_words)}", width),
        "\n".join(_steps(summary, width)),
        "\n".join(
            _wrap(f"{each.short} {each.more}".replace("`", ""), width, f"{name:<17}", " " * 17)
            for name, each in answers
        ),
        *(["\n".join(_unexplained(summary, width))] if summary.doc.unexplained else []),
    ]
    if colour:
        blocks[0] = f"{_BOLD}{blocks[0]}{_PLAIN}"
        blocks[1] = f"{_RED if summary.now.is_bad else _BOLD}{blocks[1]}{_PLAIN}"
    return "\n\n".join(blocks)


def _wrap(text: str, width: int, first: str = "", rest: str = "") -> str:
    return "\n".join(wrap_lines(text, width, first, rest))


def _steps(summary: ReportSummary, width: int) -> Iterator[str]:
    yield "DO THIS FIRST"
    if not summary.steps:
        yield "Nothing."
    for number, step in enumerate(summary.steps, 1):
        remedy = step.remedy
        yield _wrap(f"{remedy.text.replace('`', '')}.", width, f"{number}  ", "   ")
        if remedy.caution:
            yield _wrap(remedy.caution.replace("`", ""), width, "   ", "   ")
        if remedy.command:  # whole, so that it can be copied
            yield f"     {f'on {as_one_line(remedy.node)}:  ' if remedy.node else ''}{as_one_line(remedy.command)}"
    if summary.dont:
        yield _wrap(f"Mind: {summary.dont.remedy.text.replace('`', '')}.", width)


def _unexplained(summary: ReportSummary, width: int) -> Iterator[str]:
    lines = summary.doc.unexplained
    yield "NO RULE EXPLAINS"
    for line in lines[:_UNEXPLAINED]:
        yield _wrap(f"{line.text[:_LONGEST]} ({place_unexplained(line, summary.clock)})", width, "-  ", "   ")
    if len(lines) > _UNEXPLAINED:
        yield f"and {count_words(len(lines) - _UNEXPLAINED, 'more kind')} of lines, in the report."
