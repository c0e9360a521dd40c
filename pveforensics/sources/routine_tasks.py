"""Remembers the logs of successful tasks. Most tasks write only a line or two, and the same ones each time."""

from msgspec.structs import replace

from pveforensics.sources.documents.dumps.tasks.task_files import task_start_us, upid_of_file
from pveforensics.sources.readings import Document

_SHORT_LOG = 1024
_MOST_TEXTS = 1024
"""At most this many texts are remembered, each of fewer than `_SHORT_LOG` bytes."""


class RoutineTasks:
    """Holds the document of the first task that wrote each text. Those of other tasks differ only in their UPID."""

    def __init__(self) -> None:
        self._documents: dict[bytes, Document] = {}

    def find(self, path: str, text: bytes) -> Document | None:
        """Return the document of a task log, or None if no earlier task wrote the same text."""
        document = self._documents.get(text)
        upid = _upid_unless_backup(path) if document else {}
        if document is None or not upid:
            return None
        log = document.snapshots[0]
        named = replace(log, node=upid["node"], epoch_us=task_start_us(upid), fields={**log.fields, **upid})
        return replace(document, path=path, snapshots=(named,))

    def remember(self, text: bytes, document: Document) -> None:
        """Keep the document of a short log of a successful task, if there is room."""
        is_routine = len(text) < _SHORT_LOG and (b"\n" + text).endswith(b"\nTASK OK\n") and bool(document.snapshots)
        if is_routine and len(self._documents) < _MOST_TEXTS and _upid_unless_backup(document.path):
            self._documents[text] = document


def _upid_unless_backup(path: str) -> dict[str, str]:
    """Return the parts of the UPID of a task log. The reading of a backup also depends on its guest."""
    upid = upid_of_file(path)
    return {} if upid.get("type") == "vzdump" else upid
