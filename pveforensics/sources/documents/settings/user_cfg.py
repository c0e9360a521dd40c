"""Reads user.cfg for its names alone, so that --redact finds them in other files. No report shows its content."""

import urllib.parse
from collections.abc import Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

_ENTRY = LazyPattern(r"(?:user|token|group|pool|role|acl):\S")
_COLUMNS = {
    "user": {1: "user", 4: "person", 5: "person", 6: "user", 7: "text"},
    "token": {1: "user", 4: "text"},
    "group": {1: "group", 3: "text"},
    "pool": {1: "pool", 2: "text"},
}
"""The kind of name in each column, by the type of the entry. The column with two-factor keys is never read."""


def score_users(page: DocumentPage) -> float:
    """Recognize the file by its name and its first entry."""
    first = next((line for _, line in page.filled()), "")
    return 0.9 if page.name == "user.cfg" and _ENTRY.match(first) else 0.0


def read_users(page: DocumentPage) -> DocumentReading:
    """Return the users, people, tokens, groups, resource pools and comments."""
    return DocumentReading(private_names=tuple(name for _, line in page.filled() for name in _names_in(line)))


def _names_in(line: str) -> Iterator[tuple[str, str]]:
    """Yield the kind and the decoded text of each private name in a line of user.cfg."""
    columns = line.strip().split(":")
    for number, kind in _COLUMNS.get(columns[0], {}).items():
        if number < len(columns) and columns[number]:
            yield kind, urllib.parse.unquote(columns[number])


READERS = (DocumentReader("user.cfg", score_users, read_users),)
