"""Redacts the rows of a timeline."""

import json
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager

import msgspec

from pveforensics.redaction.redactor import Redactor
from pveforensics.timeline.rows import RowBatches, TimelineRow, encodable

_TEXT_COLUMNS = ("node", "program", "message", "fields", "path", "event")
_LOGGED_COLUMNS = ("program", "message")
"""In a row without a kind, no signature has found the names in these, so their unknown words are masked."""
_KEY_OF_COLUMN = {"node": "node", "path": "path", "event": "id"}
"""The key of the JSON report whose values are redacted like those of a column."""


def _learn_text(redactor: Redactor, column: str, text: str) -> None:
    """Pass a text to the redactor, so that it can collect the names in it."""
    if column == "fields":
        redactor.collector.read_fields(json.loads(text))
    elif column in ("message", "program"):
        redactor.collector.read_text(text)


def _redact_text(redactor: Redactor, column: str, text: str) -> str:
    """Return a text with secrets removed and names replaced with pseudonyms."""
    if redactor.known_secrets:  # Secrets from configuration files have not yet been removed from the lines.
        text = redactor.known_secrets.remove(text)
    if column == "fields":
        return msgspec.json.encode(redactor.rewriter.fields(json.loads(text))).decode()
    if column in _KEY_OF_COLUMN:
        return redactor.rewriter.text(text, None, _KEY_OF_COLUMN[column])
    return redactor.rewriter.quote(text)


@contextmanager
def redact_rows(batches: RowBatches, redactor: Redactor, folder: str | None) -> Iterator[Iterator[list[TimelineRow]]]:
    """Learn the names in all rows, then provide the rows with pseudonyms.

    Between the two passes, the rows are stored in an anonymous temporary file in `folder`.
    Two passes are needed because a name in the last row must also be replaced in the first.
    """
    with tempfile.TemporaryFile(dir=folder) as file:
        for batch in batches:
            for column in _TEXT_COLUMNS:
                for text in _distinct(batch, column):
                    _learn_text(redactor, column, text)
            file.write(msgspec.json.encode(batch) + b"\n")
        file.seek(0)
        yield (checked(_redact(msgspec.json.decode(line), redactor), redactor) for line in file)


def checked(batch: list[TimelineRow], redactor: Redactor) -> list[TimelineRow]:
    """Return the rows unchanged. Raises LeakError if they still contain an original name."""
    for column in _TEXT_COLUMNS:
        redactor.check("the timeline", "".join(f"{text}\n" for text in _distinct(batch, column)).encode())
    return batch


def _distinct(batch: list[TimelineRow], column: str) -> list[str]:
    return list(dict.fromkeys(row[column] for row in batch if row.get(column) is not None))


def _redact(batch: list[TimelineRow], redactor: Redactor) -> list[TimelineRow]:
    for column in _TEXT_COLUMNS:
        redacted = {text: encodable(_redact_text(redactor, column, text)) for text in _distinct(batch, column)}
        for row in batch:
            if row.get(column) is not None:
                row[column] = redacted[row[column]]
    for row in batch:
        if row.get("kind") is None:
            row |= {column: redactor.public_words.show(row[column]) for column in _LOGGED_COLUMNS if row.get(column)}
    return batch
