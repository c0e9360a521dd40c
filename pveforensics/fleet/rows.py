"""What a fleet run keeps of each file and of each case document."""

from collections.abc import Callable

import msgspec

from pveforensics.case import schema


class FileRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One file that was given. `status` is analyzed, partial, duplicate or not_analyzed.

    `case_id` is unique, also for a duplicate, so that joins do not double any rows. `duplicate_of` is the `case_id` of
    the file that counts. `document` is the path of the case document below the output directory.
    """

    case_id: str
    path: str
    status: str
    customer: str = ""
    ticket: str = ""
    reason: str = ""
    duplicate_of: str = ""
    size: int | None = None
    modified_ms: int | None = None
    seconds: float | None = None
    rules: str = ""
    document: str = ""


class CaseRows(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """Everything that the tables need of one case. It can be pickled, and msgspec can encode and decode it."""

    complete: bool = True


RowReader = Callable[[FileRow], CaseRows]
"""Returns the rows of an analyzed or partial file. It is called several times for each, so it should not keep them."""


def rows_of_document(document: schema.Document) -> CaseRows:
    """Return the rows of a case."""
    return CaseRows(complete=document.complete)
