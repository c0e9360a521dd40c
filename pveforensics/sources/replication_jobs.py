"""Names the replication job behind an error in the log of a migration, whose lines do not begin with its ID."""

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.readings import MatchedLine, ScannedLog

JOB_PREFIX = LazyPattern(r"\b\d{3,9}-\d{1,9}: ")
"""The scheduler and the log of a job write this before each message."""

_MENTION = LazyPattern(r"(?:__replicate_|re-create the whole job |please delete jobid: )(\d{3,9}-\d{1,9})")


def name_jobs(scan: ScannedLog) -> ScannedLog:
    """Add the field `jobid` to such errors, if their log mentions exactly one job. A migration runs only one."""
    if not any(map(_lacks_job, scan.records)):
        return scan
    lines = (line for record in scan.records for line in (*record.before, record.text, *record.after))
    jobs = {job for line in lines for job in _MENTION.findall(line)}
    if len(jobs) != 1:
        return scan
    named = {"jobid": jobs.pop()}
    records = (replace(line, fields={**line.fields, **named}) if _lacks_job(line) else line for line in scan.records)
    return replace(scan, records=tuple(records))


def _lacks_job(record: MatchedLine) -> bool:
    """Return whether a line is a divergence in a task log that does not name its replication job."""
    if record.kind != "replication.divergence":
        return False
    is_in_task_log = not record.program
    is_of_other_tool = bool(record.fields.get("sender"))
    return is_in_task_log and not is_of_other_tool and not JOB_PREFIX.search(record.text)
