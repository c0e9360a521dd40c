"""The lines that a row of a dump, or a state, rests on."""

from collections.abc import Mapping

from pveforensics.model import Evidence, Snapshot


def whole_number(text: str | None) -> int:
    """The number that a text is; 0 for one that is none, or that is longer than any moment or count."""
    return int(text) if text and text.isascii() and text.isdigit() and len(text) < 16 else 0


def evidence_of_row(dump: Snapshot, row: Mapping[str, str]) -> Evidence | None:
    """The line that a row stands on, with its text."""
    return dump.line_of_row(row)


def distinct_lines(*lines: Evidence | None) -> tuple[Evidence, ...]:
    """The lines that are there, each once."""
    return tuple(dict.fromkeys(line for line in lines if line is not None))


def lines_of_rows(dump: Snapshot, *rows: Mapping[str, str]) -> tuple[Evidence, ...]:
    """The lines on which some rows of a dump stand."""
    return distinct_lines(*(evidence_of_row(dump, row) for row in rows))


def line_of_field(dump: Snapshot, name: str) -> tuple[Evidence, ...]:
    """Return the line that shows a field, for the fields whose line the reader keeps."""
    if f"{name}_line" not in dump.fields:
        return dump.evidence[:1]
    return lines_of_rows(dump, {"line": dump.fields[f"{name}_line"], "text": dump.fields[f"{name}_text"]})
