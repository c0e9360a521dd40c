"""Collects the names in the rows of command output, by what each column holds."""

import re
from collections.abc import Mapping

from pveforensics.common.masking import mask_secrets
from pveforensics.redaction.collect import FORMS, KIND_OF_FIELD, Collector
from pveforensics.sources.documents.dumps.queries import QUERY_COLUMNS

_QUERY_FILE = re.compile(r"\bcommands/([a-z-]+)\.txt$")
_KNOWN_COLUMNS = frozenset(FORMS["public_columns"].split()).union(KIND_OF_FIELD)
_KINDS_BY_SOURCE: Mapping[str, Mapping[str, str]] = FORMS["columns"] | {
    query: {column: "words" for column in columns if column not in _KNOWN_COLUMNS} | FORMS["columns"].get(query, {})
    for query, columns in QUERY_COLUMNS.items()
}
"""A column that nobody has classified counts as private, so that a new query cannot leak a name."""


def collect_from_columns(kind: str, row: Mapping[str, str], collector: Collector) -> None:
    """Collect the names in one row of a snapshot of this kind."""
    columns = _KINDS_BY_SOURCE.get(kind, {})
    is_device = row.get("path", "").startswith("/dev/")
    for column, value in row.items():
        if kind == "unit_properties" and column == "text":
            continue  # The line is cut, and the start of `pveproxy.service` would be taken for a domain.
        if columns.get(column) and not is_device:
            collector.add(columns[column], mask_secrets(value))
        collector.read_field("" if column in columns else column, value)


def collect_from_cited_row(path: str, text: str, collector: Collector) -> None:
    """Collect the names in a cited line if it is the row of a query, because a stored report has no snapshots."""
    file = _QUERY_FILE.search(path)
    kind = file[1].replace("-", "_") if file else ""
    if kind in QUERY_COLUMNS:
        _, *cells = re.split(rf"(?:^| )({'|'.join(QUERY_COLUMNS[kind])})=", text)
        collect_from_columns(kind, dict(zip(cells[::2], cells[1::2], strict=True)), collector)
