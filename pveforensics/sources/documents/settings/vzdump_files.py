"""Reads the hook script in vzdump.conf, and vzdump.cron, which keeps the backup jobs from before Proxmox VE 7.1."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents import reference_files
from pveforensics.sources.documents.dumps.command_output import DumpDraft
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

_JOB = LazyPattern(
    r"(?P<minute>\d+)\s+(?P<hour>\d+)\s+\*\s+\*\s+(?P<days>\*|[0-7,]+)\s+root\s+(?P<off>#?)(?P<command>vzdump .*)"
)
_DAYS = dict(zip("01234567", ("sun", "mon", "tue", "wed", "thu", "fri", "sat", "sun"), strict=True))


def score_jobs(page: DocumentPage) -> float:
    """Recognize the file by its name, if it has a job."""
    return 0.9 if page.name == "vzdump.cron" and read_jobs(page).snapshots else 0.0


def read_jobs(page: DocumentPage) -> DocumentReading:
    """Return a row for each job, with its `command`, and with `schedule` and `enabled` as in jobs.cfg."""
    rows = []
    for number, line in page.filled():
        if job := _JOB.match(line):
            days = ",".join(_DAYS[day] for day in job["days"] if day in _DAYS)
            schedule = f"{days} {job['hour']}:{job['minute']:0>2}".strip()
            options = {"command": job["command"], "schedule": schedule, "enabled": "0" if job["off"] else "1"}
            rows.append({**options, "line": str(number), "text": line[:300]})
    return DocumentReading(snapshots=(DumpDraft(rows=rows).finish("vzdump_cron"),) if rows else ())


def score_defaults(page: DocumentPage) -> float:
    """Recognize the file by its name, if it sets a hook script."""
    return 0.9 if page.name == "vzdump.conf" and read_defaults(page).snapshots else 0.0


def read_defaults(page: DocumentPage) -> DocumentReading:
    """Return a snapshot if all backups of the node run a hook script."""
    scripts = ((number, line) for number, line in page.filled() if line.startswith("script:"))
    return DocumentReading(snapshots=tuple(UndatedSnapshot("vzdump_hook", *script) for script in scripts)[:1])


# Stored inventories list both files with this kind.
READERS = (
    DocumentReader(reference_files.KIND, score_jobs, read_jobs),
    DocumentReader(reference_files.KIND, score_defaults, read_defaults),
)
