"""Reads the result of each replication job's last run from `pvesr status` (pve-manager:PVE/CLI/pvesr.pm).

pve-zsync runs from cron, so only its state file records a failed job.
"""

import json
import re
from collections.abc import Iterator, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.dumps.json_state import as_texts
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "pvesr_status"

_HEAD = LazyPattern(r"^\s*JobID\s+(?:Enabled\s+)?Target\s+LastSync\b")
_ROW = LazyPattern(
    r"^\s*(?P<job>\d{3,9}-\d{1,9})\s+(?:(?P<enabled>Yes|No)\s+)?(?:local/)?(?P<target>[A-Za-z][\w.-]*)\s+(?P<last_sync>-|\d{4}-\d\d-\d\d[_T ]\d\d:\d\d:\d\d)"
    r"(?:\s+(?P<next_sync>-|[a-z]+|\d+[:-]\S*))?\s+(?P<duration>-|[\d.]+(?: ?s)?)\s+(?P<fail_count>\d{1,6})\s+(?P<state>\S.*?)\s*$",
    re.ASCII,
)
_ERROR_LINES = 5
_MAIL = LazyPattern(
    r"^\s*Replication job '?(?P<job>\d{3,9}-\d{1,9})'? with target '(?P<target>[\w.-]+)' and schedule .* failed"
)
_MAIL_FIELD = LazyPattern(
    r"^\s*(?:Last successful sync: *(?P<last_sync>\d[\d-]+ [\d:]+)|Next sync try: *(?P<next_sync>\d[\d-]+ [\d:]+)"
    r"|Failure count: *(?P<fail_count>\d{1,6})|Error:(?P<state>.*))"
)
_MAIL_DEFAULTS = {
    "mail": "yes",
    "enabled": "yes",
    "last_sync": "",
    "next_sync": "",
    "duration": "-",
    "fail_count": "1",
    "state": "failed",
}
ZSYNC = "zsync_state"

_LAST_SYNC = LazyPattern(r"\d{4}-\d\d-\d\d_\d\d:\d\d:\d\d")
_GUEST_TYPES = {"qemu": "vm", "lxc": "ct"}


def read(page: DocumentPage) -> DocumentReading:
    """Return rows of `job`, `enabled`, `target`, `last_sync`, `next_sync`, `duration`, `fail_count` and `state`.

    Times are local, or `-`. People often remove the columns `Enabled` and `NextSync` to make the table fit. `state` is
    `OK`, `SYNCING`, or the error with its continuation lines.
    """
    output, error_lines_to_read = CommandOutput(page), 0
    node = ""
    for text in output:
        if _HEAD.match(text) or _ROW.match(text):
            node = output.node
        if output.command is not None or _HEAD.match(text):
            error_lines_to_read = 0
        elif found := _ROW.match(text):
            row = found.groupdict(default="")
            output.add(
                {**row, "enabled": row["enabled"].lower() or "yes", "last_sync": row["last_sync"].replace("_", " ")}
            )
            error_lines_to_read = 0 if row["state"] in ("OK", "SYNCING") else _ERROR_LINES
        elif error_lines_to_read:
            error_lines_to_read -= 1
            output.rows[-1]["state"] = f"{output.rows[-1]['state']} {text.strip()}"[:500]
    output.node = node  # A later command in the page may have run on another node.
    return output.table(KIND)


def read_mail(page: DocumentPage) -> DocumentReading:
    """Return the notification of a failed job as the row that `pvesr status` showed at that time."""
    output, error_lines_to_read = CommandOutput(page), 0
    for text in output:
        if found := _MAIL.match(text):
            output.add({**_MAIL_DEFAULTS, **found.groupdict()})
            error_lines_to_read = 0
        elif error_lines_to_read and text.strip():
            error_lines_to_read -= 1
            output.rows[-1]["state"] = f"{output.rows[-1]['state']} {text.strip()}".strip()[:1000]
        elif output.rows and (field := _MAIL_FIELD.match(text)):
            output.rows[-1].update(
                {name: value.strip() for name, value in field.groupdict().items() if value is not None}
            )
            error_lines_to_read = _ERROR_LINES if field["state"] is not None else 0
    return output.table(KIND)


def _zsync_jobs(page: DocumentPage) -> Iterator[dict[str, str]]:
    """Yield the fields of each job. The file has the jobs by their source, and then by their name."""
    by_source = page.parse_json()
    if not isinstance(by_source, dict):
        return
    for source, by_name in by_source.items():
        for name, job in by_name.items() if isinstance(by_name, dict) else ():
            recorded = as_texts(job)
            if recorded.keys() >= {"state", "lsync"}:
                yield _describe_job(source, name, recorded)


def _describe_job(source: str, name: str, recorded: Mapping[str, str]) -> dict[str, str]:
    """Return the fields of a job. A source is a VMID or a dataset, which may follow the address of another host."""
    guest_type = _GUEST_TYPES.get(recorded.get("vm_type", ""))
    last_sync = recorded["lsync"]
    return {
        "source": source,
        "name": name,
        "jobid": f"{name}/{source}",
        "state": recorded["state"],
        "guest": f"{guest_type}:{source}" if guest_type and source.isdecimal() else "",
        "last_sync": last_sync.replace("_", " ") if _LAST_SYNC.fullmatch(last_sync) else "",
    }


def _locate_source(page: DocumentPage, source: str) -> tuple[int, str]:
    """Return the number of the line that has a source, and the part of that line with its jobs."""
    for number, line in enumerate(page.lines, 1):
        _, key, rest = line.partition(json.dumps(source))
        if key:
            jobs, closing, _ = rest.partition("}}")
            return number, key + jobs + closing
    return 1, ""


def score_zsync(page: DocumentPage) -> float:
    """Recognize /var/lib/pve-zsync/sync_state by the keys of its jobs."""
    return 0.96 if b'"lsync"' in page.data and any(_zsync_jobs(page)) else 0.0


def read_zsync(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each job. Its `last_sync` is in the local time of the node."""
    snapshots = (UndatedSnapshot(ZSYNC, *_locate_source(page, job["source"]), fields=job) for job in _zsync_jobs(page))
    return DocumentReading(snapshots=tuple(snapshots))


READERS = (
    DocumentReader(KIND, score_by_lines(_HEAD, _ROW, least=1), read, pasted=True),
    DocumentReader("replication_mail", score_by_lines(_MAIL, least=1), read_mail, beside_logs=True, pasted=True),
    DocumentReader(ZSYNC, score_zsync, read_zsync),
)
