"""Renders the HTML report, a single file that loads nothing from the network and is readable without JavaScript."""

from functools import partial

from pveforensics.model import Status
from pveforensics.report.brief.drafts import BriefDrafts
from pveforensics.report.content import AnyDocument
from pveforensics.report.guest_groups import MOST_UNGROUPED
from pveforensics.report.labels import STATED, STATUSES
from pveforensics.report.page.layout import Page
from pveforensics.report.page.outage_lookup import prepare_lookup
from pveforensics.report.page_parts import inline_style, render_page
from pveforensics.report.page_seal import SAVED_FORMAT
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.subject_choices import list_choices, name_guests_of
from pveforensics.report.zones import list_zones

_TICKET_OPTIONS = ("guest", "at", "since", "until", "baseline")


def report_html(document: AnyDocument | StoryReport) -> str:
    """Return the page of a JSON report; equal reports give equal bytes. Raises UsageError if the report is damaged."""
    report = tell_report(document)
    has_many_guests = len(report.doc.impact) > MOST_UNGROUPED
    page = Page(report)
    reading = page.parts[0].reading
    lookup = prepare_lookup(report)
    return render_page(
        "report.html.j2",
        report.clock,
        title=plain_prose(reading.title.text, reading.headline_clock, reading.near),
        origins=_origins(report),
        report=report,
        page=page,
        lookup=lookup,
        briefs=BriefDrafts(report),
        editor_settings=partial(_write_settings, report),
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
        entry="scripts/report.js",
    )


def _write_settings(report: StoryReport, briefs: BriefDrafts) -> dict[str, object]:
    """Return the `Settings` of `scripts/page/source.js`."""
    choices = list_choices(report.doc, name_guests_of(report.doc))
    return {
        "frame": briefs.frame,
        "style": inline_style("editor.css"),
        "origin": "redacted" if report.doc.redaction else report.doc.cluster.name or "",
        "format": SAVED_FORMAT,
        "stated": STATED,
        "statuses": STATUSES | {Status.NO_FAILURE.value: "Nothing failed"},  # Only the administrator can know that.
        "subjects": {choice.subject: as_one_line(choice.label) for choice in choices},
        "standIns": briefs.stand_ins(),
        "zones": list_zones(report.clock),
    }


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
