"""The result of `pveforensics.whatif`."""

from msgspec import Struct

from pveforensics.api.arguments import AnyPath
from pveforensics.api.cases import return_or_write
from pveforensics.case.document import document_json
from pveforensics.report.whatif.html import whatif_html
from pveforensics.report.whatif.markdown import whatif_markdown
from pveforensics.whatif.schema import RankedFix, Scenario, WhatIfDocument


class Prediction(Struct, frozen=True, kw_only=True):
    """What a cluster would do after each failure.

    Each output is written to `path`, or returned as text if there is none. A file is written atomically with mode 0600.
    UsageError is raised if it would replace evidence.
    """

    document: WhatIfDocument
    input_paths: tuple[str, ...] = ()

    @property
    def scenarios(self) -> tuple[Scenario, ...]:
        """The scenarios, the worst first. The key `from` of a guest is the attribute `from_`."""
        return tuple(self.document.scenarios)

    @property
    def fixes(self) -> tuple[RankedFix, ...]:
        """The fixes in the order in which to apply them."""
        return tuple(self.document.fixes)

    @property
    def complete(self) -> bool:
        """False if a file in the bundle was damaged, was unsafe or exceeded a limit."""
        return self.document.complete

    def to_html(self, path: AnyPath | None = None) -> str | None:
        """Return or write the self-contained page."""
        return return_or_write(whatif_html(self.document), path, self.input_paths)

    def to_markdown(self, path: AnyPath | None = None) -> str | None:
        """Return or write the result as Markdown."""
        return return_or_write(whatif_markdown(self.document), path, self.input_paths)

    def to_json(self, path: AnyPath | None = None) -> str | None:
        """Return or write the result as JSON."""
        return return_or_write(document_json(self.document).decode(), path, self.input_paths)

    def __repr__(self) -> str:
        """Summarize the result in one line, because all of its fields would be far too long."""
        return f"<Prediction: {self.document.headline}>"
