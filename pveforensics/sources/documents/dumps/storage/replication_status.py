"""Reads the result of each replication job's last run from `pvesr status` (pve-manager:PVE/CLI/pvesr.pm)."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "pvesr_status"

_HEAD = re.compile(r"^\s*JobID\s+(?:Enabled\s+)?Target\s+LastSync\b")
_ROW = re.compile(
    r"^\s*(?P<job>\d{3,9}-\d{1,9})\s+(?:(?P<enabled>Yes|No)\s+)?(?:local/)?(?P<target>[A-Za-z][\w.-]*)\s+(?P<last_sync>-|\d{4}-\d\d-\d\d[_T ]\d\d:\d\d:\d\d)"
    r"(?:\s+(?P<next_sync>-|[a-z]+|\d+[:-]\S*))?\s+(?P<duration>-|[\d.]+(?: ?s)?)\s+(?P<fail_count>\d{1,6})\s+(?P<state>\S.*?)\s*$",
    re.ASCII,
)
_ERROR_LINES = 5
_MAIL = re.compile(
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


READERS = (
    DocumentReader(KIND, score_by_lines(_HEAD, _ROW, least=1), read, pasted=True),
    DocumentReader("replication_mail", score_by_lines(_MAIL, least=1), read_mail, beside_logs=True, pasted=True),
)
