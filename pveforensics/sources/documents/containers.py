"""Splits files that contain other files, config.db and the output of `pvereport`, into separate documents."""

import hashlib
import re
from collections import Counter
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.evidence import TIME_LIMIT
from pveforensics.resources import read_table
from pveforensics.sources.documents import config_db, read_document
from pveforensics.sources.documents.cut_lists import mark_cut
from pveforensics.sources.documents.foreign_database import is_database
from pveforensics.sources.documents.known_paths import find_known_path
from pveforensics.sources.documents.parts_of_nodes import parts_of_nodes
from pveforensics.sources.documents.stored_outputs import may_store_outputs
from pveforensics.sources.readings import Document, UndatedSnapshot
from pveforensics.timebase import SECOND

DATABASE, REPORT, SEVERAL = "config.db", "pvereport", "outputs of several nodes"
IN_JSON = "outputs in JSON"
FAILED = "report_failure"
"""The kind of snapshot for a command that failed while the report was generated."""
SECTION = "pvereport section"
"""The kind of a report section that no reader recognizes. It is listed as a source but supports no finding."""


def kind_of_database_part(head: bytes) -> str:
    """Return `config.db`, `config.db-wal`, or an empty string."""
    if is_database(head, "tree"):
        return DATABASE
    return f"{DATABASE}-wal" if config_db.is_wal(head) else ""


def kind_of_container(head: bytes, *, is_of_one_node: bool = False) -> str:
    """Return `REPORT`, `SEVERAL` or `IN_JSON` for a decoded text that contains others, or else an empty string."""
    if is_report(head):
        return REPORT
    if not is_of_one_node and parts_of_nodes(head):
        return SEVERAL
    return IN_JSON if may_store_outputs(head) else ""


def documents_of_config_db(path: str, data: bytes, wal: bytes, mtime: float | None) -> tuple[Document, ...]:
    """Return a document for the database, followed by one for each recognized file in it.

    The first lists when and by which node each file was last changed. The others have paths below that of the database.
    """
    found = config_db.read_config_db(data, wal)
    parts = _read_files_of_database(path, found.files)
    files = sorted(found.files, key=lambda each: each.name)
    rows = tuple({"path": each.name, **_last_change(each), "size": str(len(each.data or b""))} for each in files)
    fields = {"files": str(len(rows)), "frames": str(found.frames), "whole": "no" if found.problems else "yes"}
    text, epoch = f"config.db with {len(rows)} files", None
    if head := found.head:
        fields |= _last_change(head)
        text += f", version {head.version}"
        # A time outside the years 2001 to 2099 is implausible and does not date the snapshot.
        epoch = head.mtime * SECOND if 978_307_200 <= head.mtime < 4_102_444_800 else None
    snapshot = UndatedSnapshot(
        "config_db", 1, text, epoch_us=epoch, fields=fields, rows=rows, derived_texts=frozenset({text})
    )
    own = replace(
        _bare_document(path, DATABASE, data, mtime), lines=len(rows), snapshots=(snapshot,), problems=found.problems
    )
    return (own, *parts)


def _read_files_of_database(path: str, files: Iterable[config_db.TreeRow]) -> Iterator[Document]:
    """Yield the documents of the recognized files in the order of their creation."""
    for file in sorted(files, key=lambda file: file.inode):
        if file.name.startswith(config_db.LOST):
            continue
        known = find_known_path(f"etc/pve/{file.name}")
        if known and (document := known.read(f"{path}/{file.name}", file.data or b"")):
            yield replace(document, mtime=float(file.mtime))
        elif document := read_document(f"{path}/{file.name}", file.data or b"", float(file.mtime)):
            yield document


def _last_change(row: config_db.TreeRow) -> dict[str, str]:
    return {"version": str(row.version), "writer": str(row.writer), "mtime": str(row.mtime)}


def documents_of_pvereport(path: str, data: bytes, mtime: float | None) -> tuple[Document, ...]:
    """Return a document for the report, followed by one for each section.

    The path of a section is below that of the report. It includes the node name if the file holds reports of several
    nodes. Snapshots are dated by the report's own `date -R`, if a section above shows it.
    """
    reports = _split_reports(data)
    nodes = [_node_of_report(report) for report in reports]
    several = len(set(nodes)) > 1
    documents = [replace(_bare_document(path, REPORT, data, mtime), hostname="" if several else next(iter(nodes), ""))]
    seen: Counter[str] = Counter()
    if any(len(report) > MOST_PARTS for report in reports):
        documents[0] = mark_cut(documents[0], f"limit: only the first {MOST_PARTS:,} sections of the report were read")
    for node, report in zip(nodes, reports, strict=True):
        taken_at = None
        for title, text in report[:MOST_PARTS]:
            name = f"{path}/{node}/{title}" if several and node else f"{path}/{title}"
            seen[name] += 1
            name += f" ({seen[name]})" if seen[name] > 1 else ""
            section = text.encode("utf-8", "surrogatepass")
            document = _read_section(name, section, mtime)
            if title == "date -R" and document.snapshots:
                taken_at = document.snapshots[0].epoch_us
            snapshots = [each.taken("", taken_at) for each in document.snapshots]
            # This includes a command that exceeded the limit of 10 seconds (pve-manager:PVE/Report.pm).
            if failed := failed_command(text):
                fields = {"command": title, "error": failed[1][:300]}
                snapshots.append(
                    UndatedSnapshot(FAILED, failed[0], failed[1][:300], node=node, epoch_us=taken_at, fields=fields)
                )
            documents.append(replace(document, node_hint=node, snapshots=tuple(snapshots)))
    return tuple(documents)


def _read_section(name: str, section: bytes, mtime: float | None) -> Document:
    """Return the document of a section. What a command printed before it timed out is only a part of its list."""
    document = read_document(name, section, mtime) or _bare_document(name, SECTION, section, mtime)
    if document.snapshots and _TIMEOUT.search(section):
        return mark_cut(document, TIME_LIMIT)
    return document


def _bare_document(path: str, kind: str, data: bytes, mtime: float | None) -> Document:
    return Document(path, kind, len(data), hashlib.sha256(data).hexdigest(), mtime, data.count(b"\n") + 1)


LONGEST_LINE = 65_536
MOST_PARTS = 5_000

_HEADING = LazyPattern(r"^==== (?P<title>general system info|overall system load info|info about [a-z() ]+) ====\s*$")
FIRST_HEADING = "general system info"
_CAT = LazyPattern(r"^# cat (?P<path>/[\w./@:+-]+)(?: 2>/dev/null)?\s*$", re.ASCII)
_DIRECTORY = LazyPattern(r"^# output '.*' file\(s\)\s*$")
_COMMANDS = read_table(__file__, "containers.toml")["commands"]
_COMMAND = LazyPattern(r"^# (?P<command>(?:" + "|".join(map(re.escape, _COMMANDS)) + r").*?)\s*$")
_FAILURE = LazyPattern(r"^ERROR: (command '.*' failed: .+|.*got timeout.*)$")
_TIMEOUT = re.compile(rb"^ERROR: .*got timeout", re.MULTILINE)
_ANSI = LazyPattern(r"\x1b\[[0-9;?]*[A-Za-z]")
_HOST = LazyPattern(r"[A-Za-z0-9][\w.-]{0,252}", re.ASCII)


def is_report(head: bytes) -> bool:
    """Return whether the beginning of a file contains a heading of `pvereport`."""
    return b"==== " in head and any(_HEADING.match(line) for line in head.decode("utf-8", "replace").splitlines())


def _split_reports(data: bytes) -> list[list[tuple[str, str]]]:
    """Return the sections of each report in a text, as pairs of title and content.

    The title is a command, or a path without its leading slash. Damage never raises an exception.
    """
    text = _ANSI.sub("", data.decode("utf-8", "replace"))
    reports: list[list[tuple[str, list[str]]]] = []
    inside = False
    for raw in text.split("\n"):
        line = raw.rstrip("\r")[:LONGEST_LINE]
        if heading := _HEADING.match(line):
            if heading["title"] == FIRST_HEADING or not reports:
                reports.append([])
            inside = False
        elif reports and (name := _name_of_section(line)):
            inside = True
            reports[-1].append((name, []))
        elif _DIRECTORY.match(line):
            inside = False
        elif inside:
            reports[-1][-1][1].append(line)
    return [_join_sections(report) for report in reports]


def _join_sections(report: list[tuple[str, list[str]]]) -> list[tuple[str, str]]:
    """Return the title and the text of each section that is not blank."""
    return [(name, "\n".join(lines).strip("\n") + "\n") for name, lines in report if any(map(str.strip, lines))]


def failed_command(text: str) -> tuple[int, str] | None:
    """Return the number and text of the first `ERROR:` line, or None.

    The report prints such a line for a command that failed or exceeded its limit of 10 seconds.
    """
    return next(
        ((number, found[1]) for number, line in enumerate(text.split("\n"), 1) if (found := _FAILURE.match(line))), None
    )


def _name_of_section(line: str) -> str:
    """Return the title of the section that a line of the report begins, or an empty string if it begins none.

    `# cat /etc/hosts` gives `etc/hosts`. Any other known command gives its text up to the first pipe, with `_` for each
    slash, because the title becomes part of a path.
    """
    if found := _CAT.match(line):
        return found["path"].strip("/")
    found = _COMMAND.match(line)
    return found["command"].partition(" | ")[0].replace("/", "_")[:80] if found else ""


def _node_of_report(report: list[tuple[str, str]]) -> str:
    """Return the short host name from the report's `hostname` section, or an empty string."""
    stated = next((text.strip().partition("\n")[0].strip() for name, text in report if name == "hostname"), "")
    return stated.partition(".")[0] if _HOST.fullmatch(stated) else ""
