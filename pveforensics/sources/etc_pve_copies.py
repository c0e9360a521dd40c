"""Remembers the documents in /etc/pve. All nodes share that directory, so each node's archive has the same files."""

import hashlib
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.shared_rows import SharedRows
from pveforensics.sources.members import TextMember
from pveforensics.sources.readings import Document, UndatedSnapshot

MOST_BYTES = 8 << 20
"""The total size of the files whose documents are remembered. Copies of further files are parsed again."""

_LARGEST_FILE = 1 << 20
"""This is the limit of pmxcfs for a file."""

_CLUSTER_WIDE = frozenset({"collect_manifest", "ha_status", "manager_status", "metrics", "pvesr_list", "vmlist"})
"""These dumps list the guests of the whole cluster. Many rows are equal on all nodes, even if the files differ."""


class CopyKey(NamedTuple):
    """Everything that the document of a file depends on: its path within /etc/pve and the hash of its content."""

    path: str
    digest: bytes


def key_of_copy(member: TextMember) -> CopyKey | None:
    """Return the key that all copies of a file share, or None unless it is a short regular file in /etc/pve."""
    _, directory, path = f"/{member.path}".partition("/etc/pve/")
    if not directory or member.link_target:
        return None
    data = member.head(_LARGEST_FILE)
    return CopyKey(path, hashlib.sha256(data).digest()) if len(data) < _LARGEST_FILE else None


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


class SharedContent:
    """Keeps what all nodes have in memory once. A worker returns its own copy with each archive."""

    def __init__(self) -> None:
        self._first_by_hash: dict[str, Document] = {}
        self._rows = SharedRows()

    def share(self, document: Document) -> Document:
        """Return an equal document, which refers to the content of an earlier copy if there is one."""
        if document.kind in _CLUSTER_WIDE:
            document = replace(document, snapshots=tuple(map(self._share_rows, document.snapshots)))
        return self._share_file(document) if "etc/pve/" in document.path else document

    def _share_rows(self, dump: UndatedSnapshot) -> UndatedSnapshot:
        return replace(dump, rows=tuple(map(self._rows.share, dump.rows)))

    def _share_file(self, document: Document) -> Document:
        first = self._first_by_hash.setdefault(document.sha256, document)
        shared = replace(document, snapshots=first.snapshots, settings=first.settings, series=first.series)
        # The path can also affect the content, as with the ID of a guest.
        return shared if shared == document else document
