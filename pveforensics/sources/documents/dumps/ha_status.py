"""Reader of `ha-manager status`, with `-v` too (pve-ha-manager:src/PVE/API2/HA/Status.pm)."""

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.dumps.dates import find_date
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, TimeHint

KIND = "ha_status"

_LINE = LazyPattern(
    r"^\W{0,4}(?P<type>quorum|master|fencing|lrm|service)\s+(?P<rest>(?:OK|No quorum\b|armed|standby|disarm|[\w.-]+ \(|(?:vm|ct):\d+ \().*)$"
)
_NAMED = LazyPattern(r"^(?P<name>\S+) \((?P<inside>.*)\)\s*(?P<tail>\S.*)?$")
_DATE = LazyPattern(r",\s*((?:[A-Z][a-z]{2} ){2}[ \d]?\d \d\d:\d\d:\d\d \d{4})")


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each run of the command. A prompt or a `quorum` line starts the next run.

    The newest timestamp of each run also becomes a time hint.
    """
    output, is_new_run = CommandOutput(page), True
    for text in output:
        is_new_run = is_new_run or output.command is not None
        if output.command is None and (found := _LINE.match(text)):
            if is_new_run or found["type"] == "quorum":
                output.begin()
                is_new_run = False
            row = row_of_status(found["type"], found["rest"].strip())
            output.add(row)
            output.dumps[-1].fields |= _fields_of_row(row)
    newest = [max(dump.rows, key=lambda row: (row.get("at", ""), int(row["line"]))) for dump in output.dumps]
    hints = tuple(TimeHint(int(row["line"]), "ha-manager status", local=row["at"]) for row in newest if row.get("at"))
    return replace(output.reading(KIND, runs=True), hints=hints)


def _fields_of_row(row: dict[str, str]) -> dict[str, str]:
    """Return the fields that a `quorum`, `master` or `fencing` row adds to its dump. Other rows add none."""
    if row["type"] == "quorum":
        return {"quorum": row["status"], "quorate": "yes" if row["status"] == "OK" else "no"}
    if row["type"] == "master":
        return {"master": row["name"], "master_status": row["status"]}
    return {"fencing": row["status"]} if row["type"] == "fencing" else {}


def row_of_status(kind: str, rest: str) -> dict[str, str]:
    """Return the row of a status line: `type`, `name`, `status` and, if present, `at`, `watchdog`, `node`, `detail`."""
    found = _NAMED.match(rest) if kind not in ("quorum", "fencing") else None
    if not found:
        return {"type": kind, "name": "", "status": rest}
    row = {"type": kind, "name": found["name"]}
    detail = (found["tail"] or "").strip()
    if kind == "service":
        # A service looks like `vm:101 (pve1, started)`.
        node, _, status = found["inside"].partition(", ")
        row |= {"status": status.strip(), "node": node.strip()}
    else:
        # A master or LRM looks like `pve1 (active, watchdog active, Sat Mar 14 02:14:06 2026)`.
        date = _DATE.search(found["inside"])
        before, after = (
            (found["inside"][: date.start()], found["inside"][date.end() :]) if date else (found["inside"], "")
        )
        row["status"], *more = (word.strip() for word in before.split(","))
        row |= [("watchdog", word.removeprefix("watchdog ")) for word in more if word.startswith("watchdog ")]
        detail = detail or after.strip(" ,-")
        if date and (stated := find_date(date[1])):
            row["at"] = stated.local
    return {**row, "detail": detail} if detail else row


READERS = (DocumentReader(KIND, score_by_lines(_LINE), read, pasted=True),)
