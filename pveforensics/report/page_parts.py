"""What all HTML pages share: the templates, the inline assets and the markup of a sentence."""

from __future__ import annotations

import base64
import functools
import hashlib
from collections.abc import Sequence
from typing import TYPE_CHECKING

from markupsafe import Markup, escape

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.incidents.causes.root_cause import cause_name
from pveforensics.incidents.durations import word_edge
from pveforensics.report import details, editable, labels
from pveforensics.report.clock import ReportClock
from pveforensics.report.impact_table import filled_columns
from pveforensics.report.page_seal import seal_page
from pveforensics.report.prose import Piece, split_prose
from pveforensics.report.response import RESULTS
from pveforensics.report.safe_text import show_hidden_characters
from pveforensics.report.scripts import inline_script
from pveforensics.resources import templates_folder

if TYPE_CHECKING:
    from jinja2 import Environment

# In a style sheet, a line that is indented by eight spaces continues the previous one. The page has them as one line.
_CSS_CONTINUATION = "\n" + " " * 8
_CSS_COMMENT = LazyPattern(r"(?ms)^ */\*.*?\*/\n?")


def render_page(
    template: str,
    clock: ReportClock,
    *,
    title: str,
    markdown: str = "",
    origins: Sequence[object] = (),
    extra_style: tuple[str, ...] = (),
    entry: str = "scripts/other_page.js",
    **values: object,
) -> str:
    """Return a page with the style sheet, script and Content-Security-Policy that all reports share.

    A new kind of page extends `base.html.j2`. `extra_style` names the style sheets that follow the shared one, and
    `entry` the module with which its script begins. `markdown` is the text that the Copy summary button copies,
    unless the page has the editor. `origins` are what the page was made from, for its seal. Without them, that text
    identifies the page.
    """
    style = "".join(map(inline_style, ("report.css", *extra_style)))
    script = inline_script(entry)
    sources = f"style-src '{policy_hash(style)}'; script-src '{policy_hash(script)}'; img-src data:"
    page = template_environment().get_template(template)
    html = page.render(
        values,
        title=title,
        prose=functools.cache(functools.partial(prose_html, clock)),
        markdown=markdown,
        style=Markup(style),  # noqa: S704 - our own file
        script=Markup(script),  # noqa: S704 - our own file
        policy=f"default-src 'none'; {sources}; base-uri 'none'; form-action 'none'",
    )
    return seal_page(html, origins or [markdown])


@functools.lru_cache(maxsize=1024)  # The guests of a failed node have the same times in their rows.
def prose_html(clock: ReportClock, text: str, near: int | None = None, *, has_utc: bool = True) -> Markup:
    """Return a sentence as markup, with its code in `<code>` and its times ready for the Show UTC button."""
    pieces = split_prose(str(show_hidden_characters(text)), clock, near)
    pieces = pieces if has_utc else (piece._replace(utc="") for piece in pieces)
    return Markup("".join(map(_piece_html, pieces)))  # noqa: S704 - each piece is escaped


def _piece_html(piece: Piece) -> str:
    text = escape(piece.text)
    if piece.is_code:
        return f"<code>{text}</code>"
    return f'<span data-utc="{escape(piece.utc)}">{text}</span>' if piece.utc else text


@functools.cache
def template_environment() -> Environment:
    """Return the Jinja environment with the names that all templates can use."""
    from pveforensics.report.templates import make_environment  # noqa: PLC0415 - Only HTML needs Jinja.

    environment = make_environment()
    environment.globals.update(labels=labels, cause_name=cause_name, most_rows=details.MOST_ROWS, prose_on=prose_html)
    environment.globals.update(word_edge=word_edge)
    environment.globals.update(filled_columns=filled_columns, results=RESULTS, editable=editable)
    return environment


@functools.cache
def inline_style(name: str) -> str:
    """Return a style sheet exactly as it appears between its tags, which is also the text that is hashed."""
    text = (templates_folder() / name).read_text(encoding="utf-8").strip()
    joined = _CSS_COMMENT.sub("", text).replace(_CSS_CONTINUATION, " ")
    return f"\n{joined}\n"


def policy_hash(text: str) -> str:
    """Return the source expression that allows an inline style or script in a Content-Security-Policy."""
    return "sha256-" + base64.b64encode(hashlib.sha256(text.encode("utf-8")).digest()).decode("ascii")
