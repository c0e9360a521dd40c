"""The briefs that the editor in the report opens, and what it needs to keep accounts out of them."""

from collections.abc import Iterator

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import name_guests
from pveforensics.report.brief.content import Brief
from pveforensics.report.brief.html import render_body, render_frame
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.accounts import WORDS_OF_REPORTS
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.reading import StoryReading

_NAME = LazyPattern(r"\b(?:VM|CT) \d+|\w[\w.@!:+-]*\w")
_PART_OF_NAME = LazyPattern(r"\w[\w.-]*\w")
_WITH_REALM = LazyPattern(r"(?<![\w./-])\w[\w.-]*@[\w.-]*\w")


class BriefDrafts:
    """`frame` is a page without title and content, and `bodies` has the content by incident."""

    def __init__(self, report: StoryReport) -> None:
        self._report = report
        self._private = Anonymizer(report)
        self._hidden: set[str] = set()
        self.frame = render_frame()
        self._pages = (report, *report.pages.values())
        self.bodies = {page.lead_id: render_body(Brief(page, self._private), is_draft=True) for page in self._pages}

    def outside_text(self, reading: StoryReading, row: schema.StoryStatement) -> str | None:
        """Return the words of a row in the brief: empty if they are the same, and None if it must stay out."""
        text = self._anonymize(row)
        if row.is_internal or self._report.focus.is_about_others(row.text):
            return None
        return "" if text == row.text else as_one_line(plain_prose(text, reading.clock, time_us(row.at)))

    def stand_ins(self) -> dict[str, str]:
        """Return what a brief has in place of each name in lower case, for what the administrator types.

        This comes after all rows were written, so that it lists no name that the page does not show anyway.
        """
        for page in self._pages:
            for statement in page.story.statements:
                self._anonymize(statement)
        candidates = sorted(self._hidden.union(self._accounts_in_logs()))
        replaced = {name: role for name in candidates if (role := self._private.stand_in(name)) != name}
        without_realm = {name.partition("@")[0]: role for name, role in replaced.items()}
        names = {name.lower(): role for name, role in (without_realm | replaced).items()}
        return {name: role for name, role in names.items() if name not in WORDS_OF_REPORTS}

    def _accounts_in_logs(self) -> Iterator[str]:
        """Yield what can be an account in the log lines, because not everybody there has a row."""
        doc = self._report.doc
        texts = [line.text for excerpt in doc.log_excerpts for line in excerpt.lines]
        texts += [line.text for line in doc.evidence.values()]
        return (name for text in texts if "@" in text for name in _WITH_REALM.findall(text))

    def _anonymize(self, statement: schema.StoryStatement) -> str:
        text = self._private.word(self._report.private_names.mark(statement))
        if text != statement.text:
            self._hidden.update(set(_names_in(statement.text)).difference(_names_in(text)))
        return text


def _names_in(text: str) -> Iterator[str]:
    """Yield what can be a name, such as `kofi@pve`, and its parts."""
    shown = name_guests(text)
    yield from _NAME.findall(shown)
    yield from _PART_OF_NAME.findall(shown)
