"""Renders the brief, as a static page or as the parts from which the editor in the report makes one."""

import functools

from markupsafe import Markup

from pveforensics.report.brief.chart import draw_brief
from pveforensics.report.brief.content import Brief
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import AnyDocument
from pveforensics.report.page_parts import inline_style, policy_hash, prose_html, template_environment
from pveforensics.report.prose import plain_prose
from pveforensics.report.story.compose import StoryReport, tell_report


def brief_html(document: AnyDocument | StoryReport) -> str:
    """Return the brief about the leading incident of a JSON report. Raises UsageError if the report is damaged."""
    brief = Brief(tell_report(document))
    return render_frame(plain_prose(brief.title.text, brief.headline_clock, brief.near), render_body(brief))


def render_frame(title: str = "", body: str = "") -> str:
    """Return the page of a brief, which has no script."""
    style = inline_style("brief/brief.css") + inline_style("items.css")
    policy = f"default-src 'none'; style-src '{policy_hash(style)}'; base-uri 'none'; form-action 'none'"
    page = template_environment().get_template("brief/page.html.j2")
    return page.render(title=title, body=body, policy=policy, style=Markup(style))  # noqa: S704 - our own file


def render_body(brief: Brief, *, is_draft: bool = False) -> Markup:
    """Return the content of a brief. A draft also has the hidden places for what the administrator states."""
    body = template_environment().get_template("brief/body.html.j2")
    return Markup(  # noqa: S704 - The template escapes every value.
        body.render(
            brief=brief,
            is_draft=is_draft,
            chart=draw_brief(brief),
            prose=functools.partial(_local_prose, brief.clock, near=brief.near),
            headline_prose=functools.partial(_local_prose, brief.headline_clock, near=brief.near),
            dated=functools.partial(_local_prose, brief.downtime_clock, near=brief.near),
            story_prose=functools.partial(_local_prose, brief.events_clock, near=brief.near),
            row_time=functools.partial(_local_prose, brief.sequence_clock, near=brief.near),
            cell=functools.partial(_local_prose, brief.list_clock, near=brief.near),
        )
    )


def _local_prose(clock: ReportClock, text: str, near: int | None) -> Markup:
    return prose_html(clock, text, near, has_utc=False)
