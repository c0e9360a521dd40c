"""The first screen of the overview as Markdown, for the Copy summary button."""

from pveforensics.report.fleet.contacts import first_contacts
from pveforensics.report.fleet.content import FleetContent
from pveforensics.report.fleet.first_screen import describe_scope, headline, key_facts
from pveforensics.report.markdown import MarkdownMarkup


def fleet_markdown(content: FleetContent) -> str:
    """Return the headline, the first contacts and the key facts."""
    markup = MarkdownMarkup()
    blocks = [
        markup.bold(markup.escape(headline(content).text)),
        markup.escape(f"Fleet overview of {describe_scope(content)}. {content.clock.day_line}."),
    ]
    if contacts := first_contacts(content):
        texts = (markup.escape(contact.as_text(content)) for contact in contacts)
        items = (markup.numbered(number, [text]) for number, text in enumerate(texts, 1))
        blocks += [markup.heading("Customers to contact first"), "\n".join(items)]
    facts = (f"{markup.bullet} {markup.escape(f'{fact.topic}: {fact.text}')}" for fact in key_facts(content))
    blocks += [markup.heading("Summary"), "\n".join(facts)]
    return "\n\n".join(blocks) + "\n"
