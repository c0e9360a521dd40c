"""A generic reader of the tables that commands print. command_tables.toml has the patterns of each table."""

import functools
import re
from collections.abc import Callable

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import join_names
from pveforensics.resources import read_table
from pveforensics.sources.documents.cut_lists import limit_rows
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, plain_lines
from pveforensics.sources.documents.dumps.dates import WrittenDate, find_date, iso_date, to_24_hours
from pveforensics.sources.documents.long_histories import last_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

MOST_ROWS = 20_000


class CommandTable(Struct, frozen=True):
    """A table that is recognized by the pattern of a row and, if it has one, of its heading.

    `columns` converts the groups of a row. `may_be_empty` is set if a heading without rows proves that there are no
    entries.
    """

    kind: str
    row: LazyPattern
    heading: LazyPattern | None
    columns: Callable[[re.Match[str]], dict[str, str]]
    may_be_empty: bool = False
    sure: float = 0.9
    beside_logs: bool = False
    is_history: bool = False

    def score(self, page: DocumentPage) -> float:
        """Return the confidence `self.sure` if the page shows this table, and 0 otherwise.

        The page needs the table's heading or, because a filter such as grep may have removed it, the filtered command.
        It also needs a row, unless it has the heading of a table that may be empty.
        """
        lines = plain_lines(page)
        has_heading = self.heading is None or any(map(self.heading.search, lines))
        if not has_heading and not any(map(self._is_printed_by, _filtered_commands(lines))):
            return 0.0
        is_heading_enough = has_heading and self.may_be_empty
        return self.sure if is_heading_enough or any(map(self.row.search, lines)) else 0.0

    def _is_printed_by(self, command: str) -> bool:
        """Return whether the command prints this table. A kind is named after its command, as `qm_list` is."""
        return f"{command} ".startswith(f"{self.kind.replace('_', ' ')} ")

    def read(self, page: DocumentPage) -> DocumentReading:
        """Return a snapshot for each table in the page."""
        output = CommandOutput(page)
        is_in_table = self.heading is None  # A table without a heading may begin in the first line.
        output.dumps = [DumpDraft()] if is_in_table else []
        for text in output:
            if output.command is not None or (self.heading and self.heading.match(text)):
                # A heading starts a table. A prompt ends it, and starts the next only if no heading is to be expected,
                # because the table has none or a filter such as grep may have removed it.
                is_in_table = (
                    output.command is None
                    or self.heading is None
                    or any(map(self._is_printed_by, _filtered_commands((output.command,))))
                )
                if is_in_table:
                    output.dumps.append(DumpDraft(node=output.node))
            elif is_in_table and (found := self.row.match(text)):
                output.add(self.columns(found))
        output.dumps = [dump for dump in output.dumps if dump.rows or self.may_be_empty]
        self._add_summaries(output.dumps)
        return limit_rows(output.reading(self.kind), MOST_ROWS, keeps_last=self.is_history)

    def _add_summaries(self, dumps: list[DumpDraft]) -> None:
        if summarize := SUMMARIES.get(self.kind):
            for dump in dumps:
                dump.fields = summarize(dump.rows)


_FILTERED = LazyPattern(r"(?:^|[#$] +)([a-z][^|#$]*?) *\| *(?:[ef]?grep|awk|tail|sed)\b")


@functools.lru_cache(maxsize=1)  # All tables examine the same page in turn.
def _filtered_commands(lines: tuple[str, ...]) -> tuple[str, ...]:
    """Return the commands whose output was piped through a filter, which may have removed the heading."""
    return tuple(found[1] for line in lines if "|" in line and (found := _FILTERED.search(line)))


_MOMENT = LazyPattern(r"(?:[^\W\d]{2,4}\.? )?\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?: [A-Z]{2,5}| [+-]\d\d(?::?\d\d)?)?")
_DIRECTIONS = {
    "Asserted": "asserted",
    "Assertion Event": "asserted",
    "Deasserted": "deasserted",
    "Deassertion Event": "deasserted",
}


def _boot(found: re.Match[str]) -> dict[str, str]:
    """Return the row of a boot. Its `first` and `last` times are followed by their zone."""
    stated = [find_date(each[0]) for each in _MOMENT.finditer(found["rest"])]
    dates = {name: one.with_zone for name, one in zip(("first", "last"), stated, strict=False) if one is not None}
    zone = next((one.zone for one in reversed(stated) if one is not None and one.zone), "")
    boot_id = (found["id"] or "").replace("-", "")
    return {"index": found["index"] or "", "boot_id": boot_id, "first": "", "last": "", **dates, "zone": zone}


def _bmc_record(found: re.Match[str]) -> dict[str, str]:
    """Return the row of a BMC record, with `at`, `sensor`, `event` and `direction`.

    `at` is on the BMC's clock and includes the zone if one is printed. It is empty for an invalid date.
    """
    date = iso_date(found["date"]) or "{1} {0} {2}".format(*found["date"].split("-"))  # `Mar-14-2026`
    stated = find_date(f"{date} {to_24_hours(found['time'], found['half'])}")
    sensor, *event = (part.strip() for part in found["rest"].split("|"))
    direction = _DIRECTIONS.get(event[-1], "") if event else ""
    message = " | ".join(event[:-1] if direction else event)[:300]
    at = WrittenDate(stated.local, found["zone"] or "").with_zone if stated else ""
    return {"at": at, "sensor": sensor, "event": message, "direction": direction}


def _backup(found: re.Match[str]) -> dict[str, str]:
    """Return the row of a backup, with `vmid` and its start `at` (local time, or UTC if it ends in `Z`)."""
    if found["moment"]:
        return {"vmid": found["guest"], "at": found["moment"]}
    return {"vmid": found["vmid"], "at": f"{found['date'].replace('_', '-')} {found['time'].replace('_', ':')}"}


def _node_metrics(found: re.Match[str]) -> dict[str, str]:
    """Return the row of a node, with the `time` of its last metrics and, if sent, `uptime`, `booted` and `cpus`.

    The row of a guest has its `vmid` and `status`, and an empty `name`.
    """
    if found["vmid"]:
        return {"name": "", "time": found["sent"], "vmid": found["vmid"], "status": found["status"]}
    since = (
        {"uptime": found["uptime"], "booted": str(int(found["time"]) - int(found["uptime"]))} if found["uptime"] else {}
    )
    cpus = {"cpus": found["cpus"]} if found["cpus"] else {}
    return {"name": found["name"], "time": found["time"], **since, **cpus}


_RAID_STATES = (
    ("offline", LazyPattern(r"OfLn|Failed")),
    ("degraded", LazyPattern(r"P?[Dd]gr?d|Interim Recovery|Ready for Rebuild|Recovering")),
)


def _raid_volume(found: re.Match[str]) -> dict[str, str]:
    """Return the row of a RAID volume, with `volume`, its optional `name`, and `state` (offline, degraded or empty)."""
    stated = found["state"] or found["state2"]
    state = next((state for state, pattern in _RAID_STATES if pattern.match(stated)), "")
    return {"volume": found["volume"] or found["volume2"], "name": found["name"] or "", "state": state}


def _fullest_osd(rows: list[dict[str, str]]) -> dict[str, str]:
    fullest = max(rows, key=lambda row: float(row["use"]))
    return {"fullest": fullest["osd"], "use": fullest["use"]}


def _unarchived_crashes(rows: list[dict[str, str]]) -> dict[str, str]:
    """Return the number of crashes that nobody has archived, their `daemons`, and the ID and `date` of the `newest`."""
    crashes = [row for row in rows if row["new"]]
    if not crashes:
        return {"unarchived": "0"}
    newest = max(row["id"] for row in crashes)
    daemons = join_names(sorted({row["daemon"] for row in crashes}))
    return {"unarchived": str(len(crashes)), "daemons": daemons, "newest": newest, "date": newest[:10]}


SUMMARIES = {"ceph_osds": _fullest_osd, "ceph_crashes": _unarchived_crashes}
"""The fields that are derived from the rows of a table, because the sentences of a rule cannot show rows."""
COLUMNS: dict[str, Callable[[re.Match[str]], dict[str, str]]] = {
    "metrics": _node_metrics,
    "backup_list": _backup,
    "raid_volumes": _raid_volume,
    "ceph_osds": lambda found: {"osd": f"osd.{found['id']}", "use": found["use"], "state": found["state"] or ""},
    "sel": _bmc_record,
    "boot_list": _boot,
}
"""Converters for the tables whose columns are not simply the groups of the row pattern."""
TABLES = tuple(
    CommandTable(
        kind,
        LazyPattern(table.pop("row")),
        LazyPattern(table.pop("heading")) if "heading" in table else None,
        COLUMNS.get(kind, lambda found: found.groupdict(default="")),
        **table,
    )
    for kind, table in read_table(__file__, "command_tables.toml").items()
)

READERS = tuple(
    DocumentReader(
        table.kind,
        table.score,
        table.read,
        table.beside_logs,
        pasted=True,
        keep_newest=last_lines if table.is_history and table.heading is None else None,
    )
    for table in TABLES
)
