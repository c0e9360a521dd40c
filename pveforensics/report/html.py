"""Renders the HTML report, a single file that loads nothing from the network and is readable without JavaScript."""

from pveforensics.report.brief.drafts import BriefDrafts
from pveforensics.report.content import AnyDocument
from pveforensics.report.guest_groups import MOST_UNGROUPED
from pveforensics.report.page.layout import Page
from pveforensics.report.page.outage_lookup import prepare_lookup
from pveforensics.report.page_parts import inline_asset, render_page
from pveforensics.report.page_seal import SAVED_FORMAT
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.subject_choices import list_choices, name_guests_of

_TICKET_OPTIONS = ("guest", "at", "since", "until", "baseline")
_EDITOR_SCRIPTS = (
    *("source", "edits", "times", "rows", "impact", "echoes", "draw", "compose"),
    *("copy", "save", "dialog", "tasks", "own_outage", "pages", "editor", "served"),
)
"""They come first, because `source.js` needs the page before any script has changed it."""


def report_html(document: AnyDocument | StoryReport) -> str:
    """Return the page of a JSON report; equal reports give equal bytes. Raises UsageError if the report is damaged."""
    report = tell_report(document)
    has_many_guests = len(report.doc.impact) > MOST_UNGROUPED
    page = Page(report)
    reading = page.parts[0].reading
    lookup = prepare_lookup(report)
    choices = list_choices(report.doc, name_guests_of(report.doc))
    return render_page(
        "report.html.j2",
        report.clock,
        title=plain_prose(reading.title.text, reading.headline_clock, reading.near),
        origins=_origins(report),
        report=report,
        page=page,
        lookup=lookup,
        briefs=BriefDrafts(report),
        subjects={choice.subject: as_one_line(choice.label) for choice in choices},
        editor_style=inline_asset("editor/editor.css"),
        saved_format=SAVED_FORMAT,
        extra_style=(
            "story.css",
            "items.css",
            "log_pane.css",
            "overview.css",
            "lead_up.css",
            *(("other_downtime.css",) if report.downtime or report.doc.availability else ()),
            *(("pages.css",) if report.pages else ()),
            *(("guest_table.css",) if has_many_guests else ()),
            *(("chains.css",) if report.doc.requirements else ()),
            *(("outage_lookup.css",) if lookup else ()),
        ),
        extra_script=(
            *(f"editor/{name}.js" for name in _EDITOR_SCRIPTS),
            "activity.js",
            "log_pane.js",
            *(("guest_table.js",) if has_many_guests else ()),
            *(("outage_lookup.js",) if lookup else ()),
        ),
    )


def _origins(report: StoryReport) -> list[object]:
    """Return the input of a report, and each thing that somebody typed for it.

    The input is the files that were read. The checksum of a directory would change once the report is written into it.
    """
    document, options = report.doc, report.doc.generator.options
    statements = (each for by_incident in report.statements.values() for each in by_incident.values())
    return [
        sorted(source.sha256 for source in document.sources),
        *((name, options[name]) for name in _TICKET_OPTIONS if options.get(name)),
        *((ticket.subject, ticket.start, ticket.end) for ticket in document.reported),
        # The report on a ticket is about something else, and its command may have been copied from this one.
        *(() if document.reported else ("no ticket",)),
        *((typed.kind, typed.at, typed.text) for typed in (*document.annotations, *statements)),
    ]
