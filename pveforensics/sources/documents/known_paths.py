"""Lists the paths at which Proxmox VE and `collect` store files of a known kind.

A cluster has tens of thousands of such files, so they are offered to one reader instead of all. A file that is not
exactly as its program writes it is declined, and must be identified by its content.
"""

from collections.abc import Callable

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import SPECIAL_SPACING
from pveforensics.sources.documents import baseline, read_page_with
from pveforensics.sources.documents.dumps import collect_manifest
from pveforensics.sources.documents.dumps.tasks import task_files
from pveforensics.sources.documents.page import DocumentPage, DocumentReader, fits_on_page, make_page
from pveforensics.sources.documents.settings import guest_conf
from pveforensics.sources.readings import Document


class KnownPath(Struct, frozen=True):
    """A pattern for paths, the reader of the files there, and the test for a file that nobody has altered."""

    pattern: LazyPattern
    reader: DocumentReader
    is_original: Callable[[DocumentPage], bool]

    def read(self, path: str, data: bytes) -> Document | None:
        """Return the document in a file, or None if the reader declines it."""
        if not _is_plain_text(data) or not fits_on_page(data):
            return None
        page = make_page(path, data)
        return read_page_with(self.reader, page) if self.is_original(page) else None


KNOWN_PATHS = (
    KnownPath(task_files.STORED_LOG, task_files.TASK_LOGS, task_files.is_original_log),
    KnownPath(guest_conf.STORED, guest_conf.READER, guest_conf.is_original),
    KnownPath(task_files.STORED_LIST, task_files.TASK_LISTS, task_files.is_original_list),
    KnownPath(collect_manifest.STORED, collect_manifest.READER, collect_manifest.is_original),
    KnownPath(baseline.STORED, baseline.READER, baseline.is_baseline),
)
"""The most frequent kind of file comes first."""


def find_known_path(path: str) -> KnownPath | None:
    """Return the entry that matches a path, or None if the path does not reveal the kind of the file."""
    for known in KNOWN_PATHS:
        if known.pattern.search(path):
            return known
    return None


def _is_plain_text(data: bytes) -> bool:
    """Return whether a file consists of complete lines of UTF-8, without special spaces or NUL bytes."""
    try:
        text = data.decode()
    except UnicodeDecodeError:
        return False
    return text.endswith("\n") and "\0" not in text and (text.isascii() or not SPECIAL_SPACING.search(text))
