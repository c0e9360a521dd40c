"""Reads the entries of /etc/fstab that are commented out. The table `mounts` has the active ones."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents import reference_files
from pveforensics.sources.documents.dumps.command_output import DumpDraft
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

_ENTRY = LazyPattern(
    r"(?a)\s*#+\s*(?:/|(?:PART)?(?:UUID|LABEL)=|[\w.-]+:/)\S*\s+(?P<mount>/\S*)\s+[a-z][\w.-]*\s+[a-z_]\S*(?:\s+\d){0,2}\s*$"
)


def score(page: DocumentPage) -> float:
    """Recognize the file by its name, if it has such an entry."""
    return 0.55 if page.name == "fstab" and read(page).snapshots else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return a row with the `mount` point of each entry."""
    entries = ((number, _ENTRY.match(line)) for number, line in enumerate(page.lines, 1))
    rows = [
        {"mount": found["mount"], "line": str(number), "text": found[0][:300]} for number, found in entries if found
    ]
    return DocumentReading(snapshots=(DumpDraft(rows=rows).finish("disabled_mounts"),) if rows else ())


# With `pasted`, it reads the file in addition to the reader of the active entries.
READER = DocumentReader(reference_files.KIND, score, read, pasted=True)
