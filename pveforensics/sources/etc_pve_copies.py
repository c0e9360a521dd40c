"""Remembers the documents in /etc/pve. All nodes share that directory, so each node's archive has the same files."""

import hashlib
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.bundle.member import HEAD
from pveforensics.sources.members import TextMember
from pveforensics.sources.readings import Document

MOST_BYTES = 8 << 20
"""The total size of the files whose documents are remembered. Copies of further files are parsed again."""


class CopyKey(NamedTuple):
    """Everything that the document of a file depends on: its path within /etc/pve and the hash of its content."""

    path: str
    digest: bytes


def key_of_copy(member: TextMember) -> CopyKey | None:
    """Return the key that all copies of a file share, or None unless it is a short regular file in /etc/pve."""
    _, directory, path = f"/{member.path}".partition("/etc/pve/")
    if not directory or member.link_target:
        return None
    data = member.head(HEAD)
    return CopyKey(path, hashlib.sha256(data).digest()) if len(data) < HEAD else None


class EtcPveCopies:
    """Holds the document of the first copy of each file."""

    def __init__(self) -> None:
        self._documents: dict[CopyKey, Document] = {}
        self._bytes = 0

    def find(self, key: CopyKey, path: str) -> Document | None:
        """Return the document of an earlier copy with the given path, or None if there was no such copy."""
        document = self._documents.get(key)
        return replace(document, path=path) if document is not None else None

    def remember(self, key: CopyKey, document: Document) -> None:
        """Keep a document for later copies, if there is room."""
        if self._bytes + document.size <= MOST_BYTES:
            self._bytes += document.size
            self._documents[key] = document
