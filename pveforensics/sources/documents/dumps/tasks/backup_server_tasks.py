"""Reads the task logs and task lists of Proxmox Backup Server, whose UPID has one more field than that of a node."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

LOG, LIST = "backup_server_log", "backup_server_tasks"

_UPID = (
    r"UPID[:_](?P<node>[A-Za-z0-9.-]+)(?:[:_][0-9A-F]{8,16}){3}[:_](?P<starttime>[0-9A-F]{8})[:_]"
    r"(?P<type>garbage_collection|verify_(?:group|snapshot)|[a-z-]+)[:_](?P<tid>[^:\s]*)[:_][^:\s]+@"
)
_IN_NAME = LazyPattern(_UPID)
_ENTRY = LazyPattern(_UPID + r"[^:\s]+:(?: (?P<end>[0-9A-F]{8}) | *[│|] *)(?P<status>[^│|]*[^│|\s])")
"""A finished task in the files `archive` and `active`, or in the table of `proxmox-backup-manager task list`."""

_STAMP = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:Z|[+-]\d\d:\d\d)"
_RESULT = LazyPattern(rf"\s*(?:(?P<time>{_STAMP}): )?TASK (?:OK\s*$|WARNINGS: \d|ERROR: (?P<error>.+))")
_OWN_LINE = LazyPattern(
    rf"\s*(?:{_STAMP}: TASK |(?:{_STAMP}: )?(?:Starting datastore \w+ |starting garbage collection on |Start GC phase"
    r"|starting new backup on datastore |verify (?:datastore |group )?[\w.-]+:(?:vm|ct|host|ns)/|sync group \S+ failed"
    r"|can't verify chunk|Failed to verify the following|Verification failed on these"
    r"|(?:Garbage collection|Synchronization|Pruning|Tape Backup) failed: "
    r"|TASK ERROR: (?:verification failed|sync failed with some|update atime failed|Start GC failed)))"
)
"""A line that no task of Proxmox VE writes."""
_LISTED_SNAPSHOT = LazyPattern(
    rf"(?:{_STAMP}:)?\s+\"?(?P<snapshot>(?:ns/[^/\s]+/)*(?:vm|ct|host)/[^/\s]+/{_STAMP})\"?\s*$"
)
_DATASTORE = LazyPattern(r"Datastore: +(?P<store>[\w.-]+)\s*$")


def _upid_of_name(page: DocumentPage) -> dict[str, str]:
    found = _IN_NAME.search(re.sub("%3[Aa]|\uf03a", ":", page.path.rpartition("/")[2]))
    return found.groupdict() if found else {}


def score_log(page: DocumentPage) -> float:
    """Recognize a task log or a notification, unless the text also has the log of a backup job on a node."""
    if _upid_of_name(page):
        return 0.98
    has_own_line = any(map(_OWN_LINE.match, page.lines[:200]))
    return 0.95 if has_own_line and b"INFO: " not in page.data else 0.0


def read_log(page: DocumentPage) -> DocumentReading:
    """Return a snapshot with the parts of the UPID, and rows for the lines that no signature can recognize.

    These are the results of tasks, which look like those of a node, and the snapshots that a verification lists as
    failed. `store` is the datastore that a notification names.
    """
    output = CommandOutput(page)
    fields = _upid_of_name(page)
    output.node = fields.get("node", "")
    is_in_list = False
    for line in output.as_written():
        if result := _RESULT.match(line):
            output.add(result.groupdict(default=""))
        elif is_in_list and (listed := _LISTED_SNAPSHOT.match(line)):
            output.add(listed.groupdict())
        elif named := _DATASTORE.match(line):
            fields["store"] = named["store"]
        elif line.strip():
            is_in_list = "Failed to verify the following" in line or "Verification failed on these" in line
    return output.table(LOG, fields=fields)


def score_list(page: DocumentPage) -> float:
    """Recognize a list of tasks by any of its first entries."""
    return 0.97 if b"UPID:" in page.data and any(map(_ENTRY.search, page.lines[:200])) else 0.0


def read_list(page: DocumentPage) -> DocumentReading:
    """Return a snapshot with a row for each finished task: the parts of its UPID, `status` and the hexadecimal `end`."""
    output = CommandOutput(page)
    for line in output.as_written():
        if (entry := _ENTRY.search(line)) and entry["status"] != "running":
            output.add(entry.groupdict(default=""))
            output.node = entry["node"]
    return output.table(LIST)


READERS = (DocumentReader(LIST, score_list, read_list), DocumentReader(LOG, score_log, read_log))
