"""Keeps the newest entries of a history, such as dpkg.log, that is too long for a page. They are at its end."""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from pveforensics.sources.documents import page
from pveforensics.sources.documents.page import NewestPart
from pveforensics.sources.readings import Document


def last_lines(pieces: Iterable[bytes]) -> NewestPart:
    """Return as many complete lines from the end of a text as fit on a page."""
    end = bytearray()
    line_ends = 0
    for piece in pieces:
        line_ends += piece.count(b"\n")
        end += piece
        del end[: -page.LONGEST_DOCUMENT]
    data = bytes(end)
    if page.fits_on_page(data):
        return NewestPart(data)
    # The first line may have lost its beginning, so it is always dropped.
    surplus = max(1, end.count(b"\n") - page.MOST_LINES)
    data = data.replace(b"\n", b" ", surplus - 1).partition(b"\n")[2]
    skipped = line_ends - data.count(b"\n")
    return NewestPart(data, f"limit: the file is too long, so its oldest {skipped:,} lines were not read", skipped)


def last_records(record_size: int, pieces: Iterable[bytes]) -> NewestPart:
    """Return as many records from the end of a binary file as fit on a page."""
    end = bytearray()
    problem = ""
    for piece in pieces:
        end += piece
        surplus = (len(end) - page.LONGEST_DOCUMENT) // record_size
        if surplus > 0:
            del end[: surplus * record_size]
            problem = "limit: the file is too long, so its oldest records were not read"
    return NewestPart(bytes(end), problem)


def shift_lines(document: Document, skipped: int) -> Document:
    """Return the document of the end of a file with the line numbers of the entire file."""
    dumps = []
    for dump in document.snapshots:
        rows = tuple(_shift_row(row, skipped) for row in dump.rows)
        dumps.append(replace(dump, line=dump.line + skipped, rows=rows))
    hints = tuple(replace(hint, line=hint.line + skipped) for hint in document.hints)
    return replace(document, lines=document.lines + skipped, snapshots=tuple(dumps), hints=hints)


def _shift_row(row: Mapping[str, str], skipped: int) -> Mapping[str, str]:
    return {**row, "line": str(int(row["line"]) + skipped)} if "line" in row else row
