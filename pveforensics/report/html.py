"""The HTML report: one file without a request, readable without script, with every text escaped in one place."""

from __future__ import annotations

import base64
import functools
import hashlib
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from markupsafe import Markup

from pveforensics.case import schema
from pveforensics.report.answers.present import span_of_logs
from pveforensics.report.answers.summary import ReportSummary, summarize
from pveforensics.report.drawing.incident import draw_incident
from pveforensics.report.drawing.weeks import draw_strip, draw_weeks
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.safe_text import escape_rule_text, show_hidden_characters
from pveforensics.resources import templates_folder

if TYPE_CHECKING:
    from jinja2 import Environment


def report_html(document: Mapping[str, Any] | schema.Document | ReportSummary) -> str:
    """The report of a case document; equal documents give equal bytes. Raises UsageError if the document is damaged."""
    summary = summarize(document)
    lead, clock, doc = summary.lead, summary.clock, summary.doc
    span = span_of_logs(doc)
    style, script = _asset("report.css"), _asset("report.js")
    template = _environment().get_template("report.html.j2")
    return template.render(
        r=summary,
        utc=summary.in_utc(),
        doc=doc,
        clock=clock,
        drawings=draw_incident(doc, clock, lead, summary.moments) if lead and summary.moments else [],
        weeks=[draw_weeks(doc, clock, summary.views, lead, wide=wide) for wide in (True, False)]
        if summary.kinds
        else [],
        strips=[draw_strip(kind, span, clock) for kind in summary.kinds] if span else [],
        markdown=markdown_summary(summary),
        style=Markup(style),  # noqa: S704 - our own file
        script=Markup(script),  # noqa: S704 - our own file
        policy=f"default-src 'none'; style-src '{_hash(style)}'; script-src '{_hash(script)}'; img-src data:; base-uri 'none'; form-action 'none'",
    )


@functools.cache
def _environment() -> Environment:
    """Jinja with everything escaped: `select_autoescape` would leave names that end in .j2 alone."""
    from jinja2 import Environment, FileSystemLoader, StrictUndefined  # noqa: PLC0415 - only where a report is drawn

    environment = Environment(
        loader=FileSystemLoader(templates_folder(), encoding="utf-8"),
        autoescape=True,
        undefined=StrictUndefined,
        finalize=show_hidden_characters,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.filters["prose"] = escape_rule_text
    return environment


@functools.cache
def _asset(name: str) -> str:
    """Style or script with a newline on both sides, byte for byte what stands between the tags and what is hashed."""
    return "\n" + (templates_folder() / name).read_text(encoding="utf-8").strip() + "\n"


def _hash(text: str) -> str:
    return "sha256-" + base64.b64encode(hashlib.sha256(text.encode("utf-8")).digest()).decode("ascii")
