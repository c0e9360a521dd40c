"""The option --note of `analyze` and `render`."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from pveforensics.errors import UsageError

if TYPE_CHECKING:
    from pveforensics.case.schema import Document

Notes = Annotated[
    list[str] | None,
    typer.Option(
        "--note",
        metavar="TEXT",
        help="Add what no log shows, such as '01:05 Replaced the cable'. The time is optional. Can be repeated.",
    ),
]


def checked_notes(notes: Sequence[str] | None) -> tuple[str, ...]:
    """Return the notes. Raises UsageError for an invalid one, so that it does not have to wait for a collection."""
    from pveforensics.clocks.dating.typed_notes import check_notes

    check_notes(notes or ())
    return tuple(notes or ())


def add_notes(document: "Document", notes: Sequence[str]) -> "Document":
    """Return a stored report with these notes in addition to its own. Raises UsageError."""
    from pveforensics.case.document import add_annotations
    from pveforensics.case.restore import restore_case, restore_summary
    from pveforensics.summary.annotations import make_annotations
    from pveforensics.summary.migration import complete_document

    if document.redaction is not None:
        raise UsageError(
            "--note cannot be added to a redacted report, because the names in it could not be replaced. "
            "Use the original report or the bundle with --redact."
        )
    document = complete_document(document)
    return add_annotations(document, make_annotations(restore_summary(restore_case(document), document), notes))
