"""Readers of the state of systemd units.

They cover `systemctl --failed`, `show`, `list-unit-files`, `is-active` and `is-enabled`, the headers of `systemctl
status`, and the errors that tools print when their daemon is not running.
"""

import re
from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.dumps.container_blocks import containers_of_lines
from pveforensics.sources.documents.dumps.dates import find_date
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "unit_status"
OF_CONTAINER = "container_units"
"""The kind of a dump with the units of a container. Its fields are `guest` and, if it is shown, its `name`."""
LISTS_FAILED = "lists_failed"
"""The field of a dump that has all failed units of its node."""
STANDALONE = "standalone"
"""The result of corosync on a node that has no cluster configuration."""

_SUFFIX = r"service|socket|mount|target|timer|path|swap"
_UNIT_LIST_ROW = LazyPattern(
    rf"^\s*[●*x×]?\s*(?P<unit>[\w@:.\\-]+\.(?:{_SUFFIX}))\s+(?P<load>loaded|not-found|masked|bad-setting|error)\s+(?P<active>active|inactive|failed|activating|"
    r"deactivating)\s+(?P<sub>[a-z-]+)(?:\s+(?P<desc>\S.*))?$"
)
_STATUS_TITLE = LazyPattern(rf"^\s*[●○×*x↻]\s+(?P<unit>[\w@:.\\-]+\.(?:{_SUFFIX}))(?: - (?P<desc>.*))?\s*$")
_LOADED = LazyPattern(r"^\s*Loaded: (?P<load>[a-z-]+) \((?:[^;)]*; (?P<startup>[a-z-]+))?")
_ACTIVE = LazyPattern(
    r"^\s*Active: (?P<active>[a-z]+)(?: \((?:Result: (?P<result>[^)]*)|[^)]*)\))?(?: \(Result: (?P<late>[a-z-]+)\))?(?: since (?P<since>[^;]+)(?:; *(?P<age>.*))?)?\s*$"
)
_JOURNAL_LINE = LazyPattern(r"^\s*\w{3} [ \d]\d \d\d:\d\d:\d\d (?P<host>[\w.-]+) \S+: ")
_MOST_CONTAINERS = 100
_JOB = LazyPattern(r"^\s+Job: (?P<job>\d+)\s*$")
_PROPERTY = LazyPattern(r"^(?P<name>Id|ActiveState|UnitFileState|Result)=(?P<value>\S*)\s*$")
"""A line of `systemctl show`."""
_SHOW_ACTIVE_STATE = LazyPattern(r"^ActiveState=\w+\s*$")
_UNIT_FILE_ROW = LazyPattern(
    rf"^\s*(?P<unit>[\w@:.\\-]+\.(?:{_SUFFIX}))\s+(?P<startup>enabled|disabled|masked|static)(?:\s+(?:enabled|disabled|ignored|-))?\s*$"
)
"""A row of `systemctl list-unit-files`."""
_STATE_QUERY = LazyPattern(r"\bsystemctl is-(?P<what>active|enabled)(?P<units>(?: +[\w@.-]+)+)\s*$")
_ANSWER = LazyPattern(r"^(?:in)?active$|^failed$|^(?:enabled|disabled|masked|static)$")
_HEADING = LazyPattern(r"^\s*(?:UNIT\s+LOAD\s+ACTIVE\s+SUB\b|0 loaded units listed\.)")
_DAEMON_DOWN_ERRORS = {
    "corosync.service": LazyPattern(
        r"^\s*(?:Cannot initialize (?:CMAP|QUORUM|CFG) service|Could not initialize corosync configuration API error\b.*)\s*$"
    ),
    "pve-cluster.service": LazyPattern(
        r"^\s*(?:ipcc_send_rec(?:\[\d\])? failed: Connection refused|Unable to load access control list: Connection refused)\s*$"
    ),
}
"""The errors that clients print when a service is not running (corosync:tools, pve-cluster:src/PVE/IPCC.xs)."""
_NO_CLUSTER = LazyPattern(
    r"^.{0,100}(?:is this node part of a cluster\?|ConditionPathExists=/etc/corosync/corosync\.conf was not met"
    r"|cat: /etc/pve/corosync\.conf: No such file or directory)"
)
"""The messages of pvecm, systemd and `cat` on a standalone node, where corosync is not expected to run."""


def score(page: DocumentPage) -> float:
    """Recognize any of the supported forms of `systemctl` output."""
    return (
        score_by_lines(_HEADING, _UNIT_LIST_ROW, least=1, sure=0.7)(page)
        or score_by_lines(_SHOW_ACTIVE_STATE, sure=0.6)(page)
        or score_by_lines(_STATUS_TITLE, _ACTIVE, sure=0.6)(page)
        or score_by_lines(_UNIT_FILE_ROW, sure=0.6)(page)
        or score_by_lines(_STATE_QUERY, _ANSWER, sure=0.6)(page)
    )


def _row(
    unit: str, active: str, result: str = "", since: str = "", startup: str = "", *, age: str = ""
) -> dict[str, str]:
    """Return the row of a unit.

    `active` is a state such as active or failed. `since` is a local time with its zone, and `age` is text such as `2
    days ago`. `startup` is enabled, disabled or masked.
    """
    return {"unit": unit, "active": active, "result": result, "since": since, "startup": startup, "age": age}


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot of the node's units, and one for each container that was asked with `pct exec`."""
    if b"pct exec" not in page.data and b"lxc-attach" not in page.data:
        return _read_units(page)
    owners = list(containers_of_lines(page.lines))
    snapshots: list[UndatedSnapshot] = []
    for owner in list(dict.fromkeys(("", *owners)))[:_MOST_CONTAINERS]:
        lines = tuple(line if each == owner else "" for line, each in zip(page.lines, owners, strict=True))
        (units,) = _read_units(replace(page, lines=lines)).snapshots
        if units.rows:
            snapshots.append(_of_container(units, owner, lines) if owner else units)
    return DocumentReading(snapshots=tuple(snapshots))


def _of_container(units: UndatedSnapshot, container: str, lines: Sequence[str]) -> UndatedSnapshot:
    """Return the units as those of a container, with its name from the last lines of its journal below them."""
    hosts = (found["host"] for found in map(_JOURNAL_LINE.match, lines) if found)
    return replace(units, kind=OF_CONTAINER, fields={"guest": container, "name": next(hosts, "")})


def _read_units(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with a row for each unit, including the healthy ones."""
    unit = startup = ""
    properties: dict[str, str] = {}
    queried: list[str] = []
    output = CommandOutput(page)
    for text in output:
        if output.command is not None:
            unit = ""
            queried = _queried_units(output.command)
        elif queried and text.strip():
            # An unrecognized answer also consumes its unit, because the next line belongs to the next unit.
            _take_query_result(output, queried.pop(0), text)
        elif found := _PROPERTY.match(text):
            _take_property(output, properties, found)
        elif found := _UNIT_FILE_ROW.match(text):
            output.add(_row(found["unit"], "", startup=found["startup"]))
        elif found := _UNIT_LIST_ROW.match(text):
            output.add(_row(found["unit"], found["active"]))
        # `systemctl status` describes a unit in a title, a `Loaded:` line and an `Active:` line, which ends its row.
        elif found := _STATUS_TITLE.match(text):
            unit, startup = found["unit"], ""
        elif unit and (found := _LOADED.match(text)):
            startup = "masked" if found["load"] == "masked" else found["startup"] or ""
        elif unit and (found := _ACTIVE.match(text)):
            output.add(_row_of_status(unit, startup, found))
            unit = ""
        else:
            _take_detail(output, text)
    return output.table(KIND, fields=_fields_of_list(page))


def _fields_of_list(page: DocumentPage) -> dict[str, str]:
    """Return the mark of a page that is the complete output of `systemctl --failed`, with its command."""
    is_complete = "--failed" in page.lines[0] and any(" loaded units listed." in line for line in page.lines)
    return {LISTS_FAILED: "yes"} if is_complete else {}


def _take_detail(output: CommandOutput, text: str) -> None:
    """Read a later line of `systemctl status`: a queued `job`, or the condition that a standalone node does not meet."""
    if output.rows and (found := _JOB.match(text)):
        output.rows[-1]["job"] = found["job"]
    elif _NO_CLUSTER.search(text):
        output.add(_row("corosync.service", active="", result=STANDALONE))


def _queried_units(command: str) -> list[str]:
    """Return the arguments of `systemctl is-active` or `is-enabled`, which prints one line for each of them."""
    query = _STATE_QUERY.search(command)
    return query["units"].split() if query else []


def _take_query_result(output: CommandOutput, name: str, answer: str) -> None:
    """Add a row for one line of `systemctl is-active` or `is-enabled`."""
    unit = name if "." in name else f"{name}.service"
    if answer in ("active", "inactive", "failed"):
        output.add(_row(unit, answer))
    elif _ANSWER.match(answer):
        output.add(_row(unit, "", startup=answer))


def _take_property(output: CommandOutput, properties: dict[str, str], found: re.Match[str]) -> None:
    """Collect a property of `systemctl show`. Once a unit is complete, add its row and start over."""
    properties[found["name"]] = found["value"]
    if properties.keys() >= {"Id", "ActiveState", "UnitFileState"}:
        result = properties.get("Result", "").replace("success", "")
        output.add(_row(properties["Id"], properties["ActiveState"], result, startup=properties["UnitFileState"]))
        properties.clear()


def _row_of_status(unit: str, startup: str, active_line: re.Match[str]) -> dict[str, str]:
    """Return the row of a unit from the `Active:` line of `systemctl status`."""
    parts = active_line.groupdict(default="")
    has_result = parts["active"] in ("failed", "activating")
    result = (parts["result"] or parts["late"]) if has_result else ""
    date = find_date(parts["since"])
    since = date.with_zone if date is not None else ""
    return _row(unit, parts["active"], result, since, startup, age=parts["age"])


def read_silent(page: DocumentPage) -> DocumentReading:
    """Return a row for each daemon that a client could not reach. It counts as failed since an unknown time.

    A node that reports that it has no cluster configuration gets a row for corosync with the result `standalone`.
    """
    output = CommandOutput(page)
    for text in output.printed():
        if _NO_CLUSTER.search(text):
            output.add(_row("corosync.service", active="", result=STANDALONE))
        for unit, pattern in _DAEMON_DOWN_ERRORS.items():
            if pattern.match(text) and all((row["unit"], row["result"]) != (unit, "silent") for row in output.rows):
                output.add(_row(unit, active="failed", result="silent"))
    return output.table(KIND)


READERS = (
    DocumentReader(KIND, score, read, beside_logs=True, pasted=True),
    DocumentReader(
        KIND, score_by_lines(_NO_CLUSTER, *_DAEMON_DOWN_ERRORS.values(), least=1, sure=0.55), read_silent, pasted=True
    ),
)
