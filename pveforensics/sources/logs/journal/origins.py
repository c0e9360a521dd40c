"""Finds where a command-line tool was run, which only the field `_SYSTEMD_UNIT` of a journal shows.

The tools log every task as root@pam, whether cron, a timer or the root shell of some account ran them.
"""

import re
from collections.abc import Iterator

import numpy as np

from pveforensics.common.upid import UPID_HEAD
from pveforensics.sources.logs.journal.entries import EntryColumns, FieldValues
from pveforensics.sources.logs.journal.fields import NAMES
from pveforensics.sources.readings import MatchedLine, WrittenStamp

ORIGIN = "journal_origin"
"""The kind of record for the origin of a process, which has no line of its own."""

_TOOLS = ("pct", "pvenode", "pvesh", "qm", "vzdump")
_NEWEST_LINES = 5_000
_MOST_ORIGINS = 200
_COLUMNS = [
    NAMES.index(name) for name in (b"SYSLOG_IDENTIFIER=", b"_SYSTEMD_UNIT=", b"_PID=", b"_HOSTNAME=", b"MESSAGE=")
]
_SCRIPT_UNIT = re.compile(r"(?!pve|qmeventd|ssh|user@|run-|(?:serial-|console-|container-)?getty).+\.service")
"""Proxmox VE names its own tasks, and people log in through the other units."""
_WORK_ON_GUEST = re.compile(rf"<root@pam> (?:starting task {UPID_HEAD}[^:]+:|update (?:VM|CT) )(?P<vmid>\d+):")
_ROOT_SHELL = re.compile(r" *(?P<user>[\w.@\\-]+) : TTY=.* ; COMMAND=\S*/(?:(?:ba|da|z|fi)?sh|su)(?: -l?)?$")


def find_origins(entries: EntryColumns, fields: FieldValues) -> list[MatchedLine]:
    """Return a record for each of the newest processes of a tool that a service ran, or a shell that sudo opened."""
    programs = entries.fields[:, _COLUMNS[0]]
    # Without `return_inverse`, the imports of `unique` would take longer than this function.
    distinct, choices = np.unique(programs, return_inverse=True)
    is_wanted = np.array([text in (*_TOOLS, "sudo") for text in fields.texts(distinct)], np.bool_)
    rows = np.flatnonzero(is_wanted[choices])[-_NEWEST_LINES:]
    values = zip(*(fields.texts(entries.fields[rows, column]) for column in _COLUMNS), strict=True)
    return list(_as_records(entries, zip(rows.tolist(), values, strict=True)))[-_MOST_ORIGINS:]


def _as_records(entries: EntryColumns, rows: Iterator[tuple[int, tuple[str, ...]]]) -> Iterator[MatchedLine]:
    users: dict[tuple[str, str], str] = {}
    for row, (program, unit, pid, host, message) in rows:
        boot = entries.boots[entries.boot[row]]
        if program == "sudo":
            if shell := _ROOT_SHELL.match(message):
                users[boot, unit] = shell["user"]
            continue
        user = users.get((boot, unit), "") if unit.startswith("session-") else ""
        work = _WORK_ON_GUEST.match(message)
        if work and (user or _SCRIPT_UNIT.fullmatch(unit)):
            at = int(entries.at[row])
            yield MatchedLine(
                kind=ORIGIN,
                signature=ORIGIN,
                line=row + 1,
                stamp=WrittenStamp(str(at), epoch_us=at, resolution_us=1),
                host=host,
                program="",
                pid="",
                text=f"(entry {row + 1} is from {program}[{pid}] in {unit})",
                fields={"vmid": work["vmid"], "user": user, "unit": unit},
                boot_id=boot,
            )
