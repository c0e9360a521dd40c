"""The overview of a fleet: one page that is readable without JavaScript, and the summary that its button copies."""

from msgspec import Struct

from pveforensics.case.fleet_schema import FleetDocument
from pveforensics.common.grouping import group_by_key
from pveforensics.report.fleet import first_screen, sections
from pveforensics.report.fleet.charts import MonthAxis, draw_recurrences
from pveforensics.report.fleet.contacts import contact_for, describe_recurrence, first_contacts
from pveforensics.report.fleet.content import FleetContent, clip, version_name
from pveforensics.report.fleet.first_screen import describe_scope, headline, key_facts
from pveforensics.report.markdown import MARKDOWN
from pveforensics.report.page_parts import render_page


class OverviewLimits(Struct, frozen=True):
    """How many rows of each table are open, so that the page fits four screens of a phone, and how many are folded."""

    open_rules: int = 5
    open_versions: int = 3
    open_risks: int = 3
    rows: int = 100
    files: int = 500
    faults_per_cluster: int = 3


def overview_html(document: FleetDocument) -> str:
    """Return the page; equal documents give equal bytes."""
    content = FleetContent(document)
    headline = first_screen.headline(content)
    return render_page(
        "fleet/page.html.j2",
        content.clock,
        title=f"Fleet overview: {headline.answer}",
        markdown=fleet_markdown(content),
        extra_style=("fleet/fleet.css",),
        doc=document,
        content=content,
        scope=first_screen.describe_scope(content),
        headline=headline,
        recent=first_screen.recent_activity(content),
        facts=first_screen.key_facts(content),
        contacts=first_contacts(content),
        chart=draw_recurrences(content),
        months=MonthAxis(content),
        recurrences_by_rule=group_by_key((each.rule, each) for each in document.recurrences),
        risk_groups=sections.group_risks(content),
        has_enough_clusters=document.totals.clusters >= first_screen.ENOUGH_CLUSTERS,
        most=OverviewLimits(),
        sections=sections,
        contact_for=contact_for,
        describe_recurrence=describe_recurrence,
        version_name=version_name,
        clip=clip,
    )


def fleet_markdown(content: FleetContent) -> str:
    """Return the headline, the first contacts and the key facts."""
    blocks = [
        MARKDOWN.bold(MARKDOWN.escape(headline(content).text)),
        MARKDOWN.escape(f"Fleet overview of {describe_scope(content)}. {content.clock.day_line}."),
    ]
    if contacts := first_contacts(content):
        texts = (MARKDOWN.escape(contact.as_text(content)) for contact in contacts)
        items = (MARKDOWN.numbered(number, [text]) for number, text in enumerate(texts, 1))
        blocks += [MARKDOWN.heading("Customers to contact first"), "\n".join(items)]
    facts = (f"{MARKDOWN.bullet} {MARKDOWN.escape(f'{fact.topic}: {fact.text}')}" for fact in key_facts(content))
    blocks += [MARKDOWN.heading("Summary"), "\n".join(facts)]
    return "\n\n".join(blocks) + "\n"
