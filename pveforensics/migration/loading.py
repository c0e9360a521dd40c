"""Reads a stored JSON report of any release, and returns it in today's shape."""

import gzip
import io
import re
import zlib
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import msgspec
from msgspec.structs import replace

from pveforensics.bundle.names import is_archive_name
from pveforensics.case import schema
from pveforensics.case.document import turn_to_page
from pveforensics.case.secrets import mask_document
from pveforensics.case.withdrawals import update_unchecked_repairs, withdraw_unsafe_advice, withdraw_unsafe_repairs
from pveforensics.common.stored_formats import require_known_format
from pveforensics.common.user_text import parse_json
from pveforensics.errors import InputError, UsageError
from pveforensics.migration.asides import quote_asides
from pveforensics.migration.citations import add_citations
from pveforensics.migration.narratives import add_key_rows, add_origins, convert_narratives
from pveforensics.migration.older_keys import OlderKeys, add_missing_keys, without_nulls
from pveforensics.migration.periods import add_periods
from pveforensics.migration.sentences import (
    add_short_headlines,
    keep_original_summary,
    with_one_headline,
)
from pveforensics.migration.sequences import add_sequences
from pveforensics.migration.summaries import add_downtimes, add_news_status, add_outages, add_outcomes, complete_summary
from pveforensics.summary.missing_logs import doubt_all_clear
from pveforensics.summary.stored_incidents import add_pages

MOST_BYTES = 1 << 30  # This program never writes a report that unpacks to more.


def read_document(path: str, how_to_analyze: str) -> schema.Document:
    """Return the validated report in a file. Raises InputError if it cannot be read, and UsageError if it is no report.

    `how_to_analyze` ends the error message for a bundle, because the command line and Python need different advice.
    """
    try:
        data = Path(path).read_bytes()
    except OSError as error:
        raise InputError(f"Cannot read {path}: {error.strerror or error}") from error
    if is_archive_name(path) and not path.lower().endswith(".json.gz"):
        raise UsageError(f"{path} is a bundle, not a JSON report. To analyze it, {how_to_analyze}")
    return load_document(data, path)


def load_document(data: bytes, name: str = "The JSON report") -> schema.Document:
    """Return the validated report that `document_json` wrote. Raises UsageError if the data is anything else."""
    document = parse_json(unpack_report(data, name), name)
    if not isinstance(document, dict) or not str(document.get("schema", "")).startswith("pveforensics.case/"):
        raise UsageError(
            f"{name} is not a JSON report with the schema {schema.SCHEMA}. "
            "To create one, run: pveforensics analyze BUNDLE --json FILE"
        )
    require_known_format(document["schema"], schema.SCHEMA, name)
    return parse_document(document, name)


def unpack_report(data: bytes, name: str) -> bytes:
    """Return the content of a report's file, which may be compressed with gzip. Raises UsageError if that is damaged."""
    if not data.startswith(b"\x1f\x8b\x08"):
        return data
    try:
        # A single read would reserve memory for the entire limit, however small the report is.
        unpacked = io.BytesIO()
        with gzip.GzipFile(fileobj=io.BytesIO(data)) as compressed:
            while piece := compressed.read(min(1 << 20, MOST_BYTES - unpacked.tell())):
                unpacked.write(piece)
        return unpacked.getvalue()
    except (EOFError, OSError, zlib.error) as error:
        raise UsageError(f"{name} is damaged: {_one_line(error)}") from error


def parse_document(document: Mapping[str, Any] | schema.Document, name: str = "The JSON report") -> schema.Document:
    """Return the report as typed structs, masked and up to date. Raises UsageError if a part has the wrong type."""
    if isinstance(document, schema.Document):
        return document
    try:
        older = msgspec.convert(document, OlderKeys)
        parsed = msgspec.convert(without_nulls(document), schema.Document)
    except (msgspec.ValidationError, RecursionError) as error:
        # Times are the only strings that the schema checks with a pattern.
        problem = re.sub(r"`str` matching regex .* - at", "a time - at", str(error))
        raise UsageError(f"{name} is damaged: {_one_line(problem)}") from error
    return _migrate(parsed, older)


def _migrate(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return a report in today's shape. Whatever is derived rests on the masked text and on the advice that stands."""
    document = mask_document(add_missing_keys(_convert_statements(document, older), older))
    if any(node.periods is None for node in older.nodes):
        document = add_periods(document)
    document = complete_summary(document)
    if older.downtimes is None:
        document = add_downtimes(document)
    if older.outages is None:
        document = add_outages(document)
    if lacking := {incident.incident for incident in older.summary.incidents if incident.outcome is None}:
        document = add_outcomes(document, lacking)
    document = add_news_status(document)
    if older.stories is None:
        document = add_origins(document, older)
    if older.sequences is None:
        document = add_sequences(document)
    document = with_one_headline(document, older)
    if older.summary.without_cause is None:
        document = add_short_headlines(document)
    document = replace(document, summary=doubt_all_clear(document.summary, document.not_read))
    if older.summary.citations is None:
        document = add_citations(document)
    return add_pages(document) if older.pages is None else document


def _convert_statements(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return the report without unsafe advice, and with its retired sentences in the keys of today."""
    if any(repair.requires is None for repair in older.repairs or ()):
        document = update_unchecked_repairs(document)
    pages = [replace(page, steps=_withdraw(turn_to_page(document, page), older).steps) for page in document.pages]
    document = replace(_withdraw(document, older), pages=pages)
    document = quote_asides(keep_original_summary(document, older), older)
    return document if older.summary.narrative is None else add_key_rows(convert_narratives(document, older))


def _withdraw(document: schema.Document, older: OlderKeys) -> schema.Document:
    return withdraw_unsafe_advice(withdraw_unsafe_repairs(document), has_repairs=older.repairs is not None)


def _one_line(error: Exception | str) -> str:
    return " ".join(str(error).split())[:200] or type(error).__name__
