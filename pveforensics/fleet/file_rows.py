"""Turns the ledger into the rows of the table `cases`."""

import hashlib
import os
from collections.abc import Iterable

from msgspec.structs import replace

from pveforensics.bundle.names import name_of_file, printable
from pveforensics.fleet.examine import CASE_ID_LENGTH
from pveforensics.fleet.ledger import LedgerEntry
from pveforensics.fleet.rows import FileRow
from pveforensics.fleet.tasks import BundleSource


def order_of_arrival(source: BundleSource) -> tuple[int, str]:
    """Return the sort key by which the first of several equal files counts, whichever worker is faster."""
    return source.modified_us, source.location


def row_id(source: BundleSource) -> str:
    """Return the id of a row without a JSON report. It depends on the location, since the content may not be unique."""
    return hashlib.sha256(os.fsencode(source.location)).hexdigest()[:CASE_ID_LENGTH]


def make_file_rows(entries: Iterable[LedgerEntry]) -> list[FileRow]:
    """Return one row for each entry."""
    ordered = sorted(entries, key=lambda entry: order_of_arrival(entry.source))
    originals = {each.result.case_id: each for each in reversed(ordered) if each.result.status != "duplicate"}
    return [_make_row(entry, originals.get(entry.result.case_id)) for entry in ordered]


def _make_row(entry: LedgerEntry, original: LedgerEntry | None) -> FileRow:
    source, result = entry.source, entry.result
    row = _describe_source(source)
    if result.document and entry is original:
        row = replace(row, case_id=result.case_id, status=result.status, document=result.document, rules=entry.rules)
    elif original and original.result.document:
        reason = f"same content as {_show(original.source.location)}"
        return replace(row, status="duplicate", reason=reason, duplicate_of=original.result.case_id)
    elif result.status == "duplicate":
        # Nothing counts twice if the first copy was not analyzed either.
        first_reason = original.result.reason if original else None
        return replace(row, reason=first_reason or "same content as a file that could not be read")
    return replace(row, reason=result.reason or "", seconds=round(result.seconds, 3))


def _describe_source(source: BundleSource) -> FileRow:
    is_listed = not any(file.error for file in source.files)
    return FileRow(
        case_id=row_id(source),
        path=_show(source.location),
        status="not_analyzed",
        customer=_show(source.customer or ""),
        ticket=_show(source.ticket or ""),
        size=source.size if is_listed else None,
        modified_ms=source.modified_us // 1000 or None,
    )


def _show(name: str) -> str:
    return printable(name_of_file(name))
