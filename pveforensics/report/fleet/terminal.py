"""The summary of a fleet as plain text of the terminal's width, in color only on request."""

from collections.abc import Iterator

from pveforensics.case.fleet_schema import FleetDocument
from pveforensics.model.wording import count_words
from pveforensics.report.fleet.contacts import describe_correlation, first_contacts
from pveforensics.report.fleet.content import FleetContent, clip, version_name
from pveforensics.report.fleet.first_screen import describe_scope, headline, key_facts
from pveforensics.report.fleet.sections import explain_correlation
from pveforensics.report.safe_text import wrap_behind, wrap_lines
from pveforensics.report.text_screen import BOLD, BULLET, NARROWEST, PLAIN, RED, WIDEST_PROSE, WIDTH

_MOST_VERSIONS = 3
_MOST_FILES = 5
_LONGEST_PATH_OR_REASON = 200
_TOPIC_WIDTH = 21


def fleet_terminal(document: FleetDocument, width: int = WIDTH, *, colour: bool = False) -> str:
    """Return the text without a final newline. Its first paragraph is the headline alone, because scripts read it."""
    content = FleetContent(document)
    width = max(NARROWEST, min(width, WIDEST_PROSE))
    first = "\n".join(wrap_lines(headline(content).text, width))
    if colour:
        first = f"{RED if content.ongoing else BOLD}{first}{PLAIN}"
    scope = wrap_lines(f"Fleet overview of {describe_scope(content)}. {content.clock.day_line}.", width)
    sections = {
        "CUSTOMERS TO CONTACT FIRST": list(_contacts(content, width)),
        "SUMMARY": list(_facts(content, width)),
        "CORRELATION WITH VERSIONS": list(_versions(content, width)),
        "FILES NOT ANALYZED": list(_unread_files(content, width)),
    }
    blocks = ["\n".join((title, *lines)) for title, lines in sections.items() if lines]
    return "\n\n".join((first, "\n".join(scope), *blocks))


def _contacts(content: FleetContent, width: int) -> Iterator[str]:
    for number, contact in enumerate(first_contacts(content), 1):
        yield from wrap_behind(f"{number}  ", contact.as_text(content), width)


def _facts(content: FleetContent, width: int) -> Iterator[str]:
    for fact in key_facts(content):
        yield from wrap_behind(fact.topic.ljust(_TOPIC_WIDTH), fact.text, width)


def _versions(content: FleetContent, width: int) -> Iterator[str]:
    versions = content.document.versions
    for version in versions[:_MOST_VERSIONS]:
        text = f"{version_name(version)} {describe_correlation(content, version)} {explain_correlation(version)}"
        yield from wrap_behind(BULLET, text, width)
    if more := len(versions[_MOST_VERSIONS:]):
        yield from wrap_lines(f"fleet.json lists {count_words(more, 'more correlation')}.", width)


def _unread_files(content: FleetContent, width: int) -> Iterator[str]:
    files = content.document.unread
    for file in files[:_MOST_FILES]:
        path, reason = clip(file.path, _LONGEST_PATH_OR_REASON), clip(file.reason, _LONGEST_PATH_OR_REASON)
        yield from wrap_behind(BULLET, f"{path}: {reason}", width)
    if more := len(files[_MOST_FILES:]):
        yield from wrap_lines(f"fleet.json lists {count_words(more, 'more file')}.", width)
