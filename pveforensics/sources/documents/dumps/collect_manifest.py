"""Reads the manifest of `pveforensics collect`, and the heading and trailer that it writes around each output."""

import re
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.bundle.names import printable
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.stored_formats import require_known_format, stated_schema
from pveforensics.model import LIMIT, NO_SPACE_TO_COLLECT, NOT_COLLECTED, NotRead, join_names
from pveforensics.model.evidence import TIME_LIMIT
from pveforensics.sources.documents.cut_lists import mark_cut
from pveforensics.sources.documents.dumps.command_output import prompt_command
from pveforensics.sources.documents.dumps.dates import WrittenDate, find_date
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import Document, DocumentReading, TimeHint, UndatedSnapshot

KIND = "collect_manifest"
MANIFEST_SCHEMA = "pveforensics.collect/2"
_WITH_BINARY_JOURNALS = "pveforensics.collect/1"
FAILED_COMMAND, OTHER_COMMAND = "failed_command", "command_output"
"""The kinds of collected output that no reader recognizes.

The first is for a command that failed or was stopped. The second is for output that is meant only for people.
"""

STORED = LazyPattern(r"collect/manifest\.tsv$")
"""The path at which the script stores its manifest."""

_TITLE = LazyPattern(r"# pveforensics collect (?P<version>\S+)(?: on (?P<node>\S+))?")
_MOMENT = LazyPattern(r"# (began|ended) ")
_ETC_PVE_TIMEOUT = LazyPattern(r"/etc/pve (?:does not respond|could not be read \(find exit status 1(?:24|37)\))")
_CURRENT_LOG = LazyPattern(r"var/log/syslog|(?:var|run)/log/journal/\w+/system\.journal(?:\.txt|\.tsv)?")
_SSH_PROBLEMS = {
    "Host key verification failed": "host_key",
    "Permission denied (": "login",
    "output of a login script": "login_output",
    "port 22: Connection refused": "refused",
    "port 22: Connection timed out": "no_reply",
}
_LOGIN_PROBLEMS = {
    "--login-limit": "hung",
    "Host key verification failed": "host_key",
    "Permission denied (": "login",
    "Connection refused": "refused",
    "ssh: connect to host": "no_reply",
    "during banner exchange": "no_reply",
    "Connection closed": "closed",
    "Connection reset": "closed",
    "closed by remote host": "closed",
}
"""Why a node could not be collected. Any other reason, such as a full disk, may lie with the collecting node."""
_ONLY_PRIVATE = "it could not be masked, so it is only in the archive whose name ends with .PRIVATE.tgz"
_MOST_NAMED_LOGS = 2
_COLUMNS = "outcome\twhat\twhy"


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with `collector`, `schema`, `node`, `began`, `ended`, and rows of `outcome`, `what` and `why`.

    `ended` is empty if the script was stopped.
    """
    title = _TITLE.match(page.lines[0])
    fields = {
        "collector": title["version"] if title else "",
        "schema": _schema_of(page),
        "node": (title["node"] or "") if title else "",
        "began": "",
        "ended": "",
    }
    rows: list[dict[str, str]] = []
    for number, line in page.filled():
        cells = line.split("\t")
        if found := _MOMENT.match(line):
            stated = find_date(line)
            fields[found[1]] = stated.with_zone if stated else ""
        elif len(cells) == 3 and line != _COLUMNS:
            # Every node lists the configuration of every guest.
            row = _manifest_row(*map(sys.intern, cells))
            row["line"] = sys.intern(str(number))
            row["text"] = sys.intern(" ".join(cells)[:300])
            rows.append(row)
    began = find_date(fields["began"])
    epoch = began.epoch_us if began else None
    snapshot = UndatedSnapshot(
        KIND, 1, page.lines[0][:200], node=fields["node"], epoch_us=epoch, fields=fields, rows=tuple(rows)
    )
    hints = (_time_of_collection(began),) if began and epoch is not None else ()
    problems = (*_describe_missing_end(rows), *_describe_missing_logs(rows))
    return DocumentReading(snapshots=(snapshot,), hints=hints, problems=problems)


def _describe_missing_end(rows: Iterable[Mapping[str, str]]) -> tuple[str, ...]:
    """Return a problem if no current system log fit into the archive. The report may then miss the newest failure."""
    current = [row for row in rows if _CURRENT_LOG.fullmatch(row["what"])]
    if not current or not all(row["outcome"] == "left out" and _is_over_size_limit(row) for row in current):
        return ()
    limit = "the free space" if _lacked_space(current[0]) else "--max-size"
    return (f"{LIMIT}the newest log, {current[0]['what']}, was not collected because it exceeded {limit}",)


def _lacked_space(row: Mapping[str, str]) -> bool:
    return row["why"].endswith("(free space)")


def _is_over_size_limit(row: Mapping[str, str]) -> bool:
    """Return whether a row is about a log that was shortened or left out because the archive was full."""
    return row.get("outcome") in ("cut", "left out") and row.get("why", "").endswith(("(--max-size)", "(free space)"))


def _describe_missing_logs(rows: Iterable[Mapping[str, str]]) -> tuple[str, ...]:
    """Return one remark on the logs that did not fit into the archive. Task logs are many, so they are named last."""
    missing = sorted(filter(_is_over_size_limit, rows), key=lambda row: "/pve/tasks/" in row["what"])
    if not missing:
        return ()
    clauses = []
    for outcome, prefix in (("cut", "the older lines of "), ("left out", "")):
        if paths := [row["what"] for row in missing if row["outcome"] == outcome]:
            clauses.append(prefix + join_names(paths, _MOST_NAMED_LOGS))
    reason = NO_SPACE_TO_COLLECT if _lacked_space(missing[0]) else NOT_COLLECTED
    return (f"{reason}the bundle lacks {', as well as '.join(clauses)}",)


def _manifest_row(outcome: str, what: str, why: str) -> dict[str, str]:
    """Return a row with the `command` that ran, whether it `timed_out`, and whether it opened a file `on_etc_pve`."""
    row = {"outcome": outcome, "what": what, "why": why, "command": "", "timed_out": "", "on_etc_pve": ""}
    if outcome == "missing":
        row["login_problem"] = next((problem for text, problem in _LOGIN_PROBLEMS.items() if text in why), "")
    if row.get("login_problem") == "hung":
        return row | {"login_hung": "yes"}  # In the manifest of a cluster archive, `what` is a node.
    if outcome in ("missing", "collected"):
        row["ssh_problem"] = next((problem for text, problem in _SSH_PROBLEMS.items() if text in why), "")
    if _ETC_PVE_TIMEOUT.search(why):
        return row | {"command": "find etc/pve", "timed_out": "yes", "on_etc_pve": "yes"}
    if not what.startswith("commands/") or outcome not in ("ok", "failed", "limit", "hangs"):
        return row
    command = why.partition(": ")[0]
    timed_out = "yes" if outcome in ("limit", "hangs") else ""
    return row | {"command": command, "timed_out": timed_out, "on_etc_pve": "yes" if "etc/pve/" in command else ""}


def is_original(page: DocumentPage) -> bool:
    """Return whether a page begins with the title of the script, and its column names or a schema that has others."""
    has_title = any(map(_TITLE.match, page.lines[:1]))
    return has_title and (_COLUMNS in page.lines[1:4] or bool(_schema_of(page)))


def _schema_of(page: DocumentPage) -> str:
    return stated_schema("\n".join(page.lines[:10])) or ""


def require_known_manifests(documents: Iterable[Document]) -> None:
    """Raise UsageError if a newer script collected the files, because their meaning may have changed."""
    for document in documents:
        for dump in document.snapshots:
            if dump.kind == KIND and dump.fields.get("schema") != _WITH_BINARY_JOURNALS:
                require_known_format(dump.fields.get("schema"), MANIFEST_SCHEMA, printable(document.path))


def find_private_logs(documents: Iterable[Document], paths: Collection[str]) -> Iterator[NotRead]:
    """Yield the logs that a manifest lists as private, unless their archive was given too. `paths` are all files."""
    for document in documents:
        folder = STORED.sub("", document.path)
        for dump in document.snapshots:
            logs = [row["what"] for row in dump.rows if row["outcome"] == "private"] if dump.kind == KIND else []
            for log in logs:
                if not any(path.endswith(f"{dump.node}/{log}") for path in paths):
                    yield NotRead(folder + log, _ONLY_PRIVATE)


READER = DocumentReader(KIND, lambda page: 0.95 if is_original(page) else 0.0, read)
READERS = (READER,)


_COMMAND_LINE = LazyPattern(r"### \[(?P<node>[A-Za-z0-9-]{1,63})\] (?P<command>\S.{0,400}) ###", re.ASCII)
_BEGAN_LINE = LazyPattern(r"# began (?P<moment>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[+-]\d{4}), limit \d+ s", re.ASCII)
_ENDED_LINE = LazyPattern(r"# ended \S+, (?P<outcome>\w+), exit (?P<code>\w+)", re.ASCII)
_UNFINISHED = {
    "cut": "the output is cut off before the end of the command",
    "limit": TIME_LIMIT,
    "hangs": "the command hung, so its output is incomplete",
}


class Heading(NamedTuple):
    """The script's record of a command.

    `began` is on the node's clock, and `outcome` is `cut` if the trailer is missing.
    """

    node: str
    command: str
    began: WrittenDate
    outcome: str = "cut"
    code: str = ""


def is_heading(lines: Sequence[str]) -> bool:
    """Return whether lines begin with the two that the script writes above the output of a command."""
    return len(lines) >= 2 and bool(_COMMAND_LINE.fullmatch(lines[0]) and _BEGAN_LINE.fullmatch(lines[1]))


def split_heading(page: DocumentPage) -> tuple[Heading | None, DocumentPage]:
    """Separate the lines that `pveforensics collect` writes around a command's output from the output itself.

    The first two lines state the node, the command and the start time, and the last line states the outcome. Return
    them as a Heading, with a page in which they are blank so that line numbers stay the same. The first line is not
    blanked if readers recognize it as a prompt. A page without these lines is returned unchanged, with None.
    """
    if len(page.lines) < 2:
        return None, page
    first = _COMMAND_LINE.fullmatch(page.lines[0])
    second = _BEGAN_LINE.fullmatch(page.lines[1])
    last = _ENDED_LINE.fullmatch(page.lines[-1])
    began = find_date(second["moment"]) if second else None
    if not first or not began or began.epoch_us is None:
        return None, page
    lines = [page.lines[0] if prompt_command(page.lines[0]) is not None else "", "", *page.lines[2:]]
    if last:
        lines[-1] = ""
    ending = last.groups() if last else ()
    heading = Heading(first["node"], first["command"], began, *ending)
    return heading, replace(page, lines=tuple(lines))


def reading_of_heading(heading: Heading, page: DocumentPage) -> DocumentReading | None:
    """Return a snapshot of the heading for output that no reader recognizes, or None if the output is a log."""
    if heading.outcome == "ok" and page.is_log():
        return None
    kind = OTHER_COMMAND if heading.outcome == "ok" else FAILED_COMMAND
    fields = {"command": heading.command, "outcome": heading.outcome, "code": heading.code}
    text = f"### [{heading.node}] {heading.command} ###"[:200]
    return DocumentReading(snapshots=(UndatedSnapshot(kind, 1, text, node=heading.node, fields=fields),))


def mark_unfinished(reading: DocumentReading, heading: Heading) -> DocumentReading:
    """Return the reading of a command's output, marked as cut if the command did not run to its end."""
    problem = _UNFINISHED.get(heading.outcome)
    return mark_cut(reading, problem) if problem else reading


def date_by_heading(reading: DocumentReading, heading: Heading) -> DocumentReading:
    """Return the reading with its undated dumps dated by the heading, and a hint that proves the node's UTC offset."""
    began = heading.began
    snapshots = tuple(each.taken(heading.node, began.epoch_us) for each in reading.snapshots)
    return replace(reading, snapshots=snapshots, hints=(*reading.hints, _time_of_collection(began)))


def _time_of_collection(began: WrittenDate) -> TimeHint:
    return TimeHint(2, "time of collection", None, began.epoch_us, began.local, began.zone, exact=True)
