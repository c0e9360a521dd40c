"""Reads the backup logs in the mail of a job and next to an archive, whose lines begin with a VMID or a time."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import score_by_lines
from pveforensics.sources.documents.dumps.tasks.task_files import LOG, read_task_log
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

_PREFIX = LazyPattern(r"^\s*(?:\d{3,9}: )?(?P<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) (?=(?:INFO|WARN|ERROR): )")
_FAILED = LazyPattern(rf"{_PREFIX.pattern}ERROR: Backup of VM (?P<vmid>\d+) failed")
_STARTED = LazyPattern(rf"{_PREFIX.pattern}INFO: Starting Backup of VM ")


def read(page: DocumentPage) -> DocumentReading:
    """Return the snapshot of a task log for each guest whose backup failed, so that each has its own reason."""
    return DocumentReading(snapshots=tuple(_failed_backups(page)))


def _failed_backups(page: DocumentPage) -> Iterator[UndatedSnapshot]:
    first = 0
    for index, line in enumerate(page.lines):
        if _STARTED.match(line):
            first = index
        elif failed := _FAILED.match(line):
            # An error that ends in a colon continues in the next line.
            last = index + 1 if line.rstrip().endswith(":") else index
            backup = _read_backup(failed["vmid"], page.lines[first : last + 1])
            reason_line = int(backup.fields["line"]) + first if backup.fields["text"] else 0
            # The snapshot is dated by the failure itself, not by the start of the job.
            fields = {**backup.fields, "line": str(reason_line), "failed_after_s": "0"}
            if reason_line:
                fields["text"] = page.lines[reason_line - 1].strip()[:300]
            yield replace(backup, line=index + 1, text=line.strip()[:300], local=failed["time"], fields=fields)
            first = index + 1


def _read_backup(vmid: str, lines: Sequence[str]) -> UndatedSnapshot:
    """Return what the lines of one guest show once they look like those of a task log."""
    plain = tuple(_PREFIX.sub("", line) for line in lines)
    data = "\n".join(plain).encode("utf-8", "replace")
    return read_task_log(DocumentPage(f"task-vzdump-{vmid}", data, plain)).snapshots[0]


READERS = (DocumentReader(LOG, score_by_lines(_FAILED, sure=0.95), read, pasted=True),)
