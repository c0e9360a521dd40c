"""Reads task lists that were copied from the web interface or saved as a table, with their columns in any order.

The Tasks panel has no UPID, so its rows become log lines (pve-manager:www/manager6/dc/Tasks.js). A row with a UPID
becomes an entry of /var/log/pve/tasks/index.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, Self

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.upid import UPID
from pveforensics.model import REMARK
from pveforensics.sources.logs.formats.months import month_number
from pveforensics.sources.saved_text.line_changes import RecordChange
from pveforensics.sources.saved_text.moments import read_moment
from pveforensics.sources.saved_text.table_exports import read_rows
from pveforensics.sources.task_types import TASK_PANEL
from pveforensics.timebase import SECOND, parse_local

_DELIMITERS = ("\t", ";", ",", "|", "│")
_SAMPLE = 200

_HEADINGS = {
    "node": LazyPattern(r"(?i)(?:node|host)(?: ?name)?|server|knoten|n(?:œ|oe)ud|nodo"),
    "description": LazyPattern(r"(?i)descri\w+|beschreibung|task"),
    "status": LazyPattern(r"(?i)(?:exit ?)?status|result|statut|estado|stato"),
}
"""The columns that their content alone does not always identify."""

_STAMP = r"[^\W\d_]{3,5}\.? +\d\d? \d\d:\d\d:\d\d|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\S*"
_FAILED = r"(?:Error|Fehler|Erreur|Errore?|Erro|Fout|Błąd|Ошибка) ?: "
_STATUS = LazyPattern(rf"(?:OK|Unknown|RUNNING|[Rr]unning|(?i:warnings?): \d+|ERROR)$|{_FAILED}")
_ERROR_PREFIX = LazyPattern(_FAILED)
_USER = LazyPattern(r"[^\s@\"',;|:]+(?:@[\w.-]+){1,2}(?:![\w.-]+)?")
_UPID = LazyPattern(UPID)
_HEX_TIME = LazyPattern(r"[4-9][0-9A-F]{7}")
_GUEST_TASK = LazyPattern(r"(?:VM|CT|VM/CT|HA) \d{3,9} - \S")
_SIGN_OF_TASK = LazyPattern(r"UPID:|@p(?:am|ve)\b|\d{3} - ")
"""This quick search spares most files the splitting of their lines."""
_DESCRIPTION = LazyPattern(r"Shell$|[A-Z]\S* +\S")
_NODE = LazyPattern(r"[^\W\d_][\w.\u0300-\u036f-]{0,62}")
_DURATION = LazyPattern(r"(?:<?[\d.]+ ?[dhms] ?)+")
_DAY = LazyPattern(r"\d{4}[-/]\d\d[-/]\d\d|[^\W\d_]{3,5}\.? +\d\d?")
_TIME_OF_DAY = LazyPattern(r"\d\d:\d\d(?::\d\d)?")
_BLANKS = LazyPattern(r"(?<![A-Z][a-z]{2}) {2,}| {3,}| {2}(?!\d )")
"""Syslog pads a day below 10 with a second blank, which separates no columns."""
_PANEL_ROW = LazyPattern(
    rf"\s*({_STAMP})\s+(?:({_STAMP})\s+)?(?:{_DURATION.pattern}\s+)?(?:({_NODE.pattern})\s+)?({_USER.pattern})\s+"
    rf"(\S.{{0,120}}?)\s+(OK|Unknown|Warnings?: \d+|{_FAILED}.*?)\s*"
)
"""A row in the order of the panel, in which a mail or a chat may have left only one blank between the columns."""
_LISTED_ROW = LazyPattern(
    rf"\s*(UPID:\S+) +[a-z][\w-]* +(?:\S+ +)?{_USER.pattern} +({_STAMP}|\d{{10}}) +({_STAMP}|\d{{10}}) +(\S.*?)\s*"
)
"""A row of `pvenode task list --noborder`."""
_MOST_CELLS = 8


class _CopiedTask(NamedTuple):
    """The cells of one row. `times` holds its start and, unless it was still running, its end."""

    times: Sequence[str]
    node: str
    user: str
    description: str
    status: str
    upid: str

    @property
    def is_complete(self) -> bool:
        """Whether the row says which task ran and when."""
        return bool(self.upid or (self.times and self.description and (self.user or self.is_of_guest)))

    @property
    def is_of_guest(self) -> bool:
        """Whether its description names a guest, as no other table does."""
        return _GUEST_TASK.match(self.description) is not None

    @property
    def is_of_proxmox(self) -> bool:
        """Whether a row without a UPID can only be from the Tasks panel, even if it lacks a column."""
        if self.is_of_guest:
            return bool(self.status or (self.user and self.times))
        has_result = bool(self.status if self.description else _ERROR_PREFIX.match(self.status))
        return has_result and bool(self.times) and self.user.endswith(("@pam", "@pve"))


class TaskTable(RecordChange):
    """Rewrites the rows of a task list, and leaves all other lines as they are."""

    problems: tuple[str, ...] = ()
    """After the lines are read, this holds a remark if a column that is needed is missing."""

    def find_change(self, lines: list[str]) -> Self | None:
        """Return this change if the lines have a row that only a task list of Proxmox VE can have."""
        sample = lines[:_SAMPLE]
        if not any(map(_SIGN_OF_TASK.search, sample)):
            return None
        tasks = list(filter(None, _read_tasks(_join_stacked_cells(sample))))
        has_panel_row = any(task.is_of_proxmox for task in tasks if not task.upid)
        listed = sum(bool(task.upid and task.status) for task in tasks)
        # Other tables and texts quote a UPID too.
        is_list_of_upids = 3 * listed >= sum(bool(line.strip()) for line in sample)
        return self if has_panel_row or is_list_of_upids else None

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        """Yield the lines with the rows of the panel in the order in which their tasks ended, as in a log."""
        source = iter(lines)
        joined = _join_stacked_cells(self.take_whole(source))
        tasks = list(_read_tasks(joined))
        in_order = iter(_sort_by_end([task for task in tasks if task and task.is_complete and not task.upid]))
        self.problems = _describe_gaps(tasks)
        for line, task in zip(joined, tasks, strict=True):
            if task is None or not task.is_complete:
                yield line
            else:
                yield _write_entry(task) if task.upid else _write_log_line(next(in_order))
        yield from source


def _describe_gaps(tasks: Sequence[_CopiedTask | None]) -> tuple[str, ...]:
    """Return a remark on the first row that cannot be read, or on a list without any result."""
    for number, task in enumerate(tasks, 1):
        if task is None or task.is_complete:
            continue
        if task.times:
            return (f"{REMARK}the task in line {number} has no description; include that column",)
        return (f"{REMARK}the task in line {number} has no readable time; use a form such as 2026-12-31 14:22:06",)
    if not any(task.status for task in tasks if task):
        return (f"{REMARK}no task in the list has a result; include the column Status",)
    return ()


def _join_stacked_cells(lines: Sequence[str]) -> list[str]:
    """Return the lines with each row in one of them. Some browsers copy every cell into a line of its own."""
    joined = list(lines)
    row: list[int] = []
    for index, line in enumerate(lines):
        cell = line.strip()
        if not cell:
            continue
        is_time = bool(read_moment(cell))
        follows_time = bool(row) and bool(read_moment(lines[row[-1]]))
        if is_time and not follows_time:
            row = [index]
        elif row and len(row) < _MOST_CELLS:
            row.append(index)
        if row and row[-1] == index and _STATUS.match(cell):
            for position in row:
                joined[position] = ""
            joined[row[0]] = "\t".join(lines[position].strip() for position in row)
            row = []
    return joined


def _read_tasks(lines: Iterable[str]) -> Iterator[_CopiedTask | None]:
    """Yield the task in each line, or None if it has none."""
    columns: Mapping[str, int] = {}
    width = 0
    for line in lines:
        cells = _split_cells(line)
        if headings := _find_headings(cells):
            columns, width = headings, len(cells)
            yield None
        elif len(cells) < 3:
            yield None
        else:
            # In a row of another width, an empty cell was dropped, so the headings do not apply.
            named = {name: cells[index] for name, index in columns.items()} if len(cells) == width else {}
            yield _identify_cells(cells, named)


def _split_cells(line: str) -> list[str]:
    """Return the cells of a line. An error can contain any delimiter, so the split with the most known cells counts."""
    if "\t" not in line and (found := _PANEL_ROW.fullmatch(line) or _LISTED_ROW.fullmatch(line)):
        return [cell for cell in found.groups() if cell]
    splits = [_split_at(line, delimiter) for delimiter in _DELIMITERS if delimiter in line]
    splits.append(_BLANKS.split(line.strip()))
    rows = ([_unquote(cell) for cell in cells] for cells in splits)
    return max(rows, key=lambda cells: sum(map(_is_known_cell, cells)))


def _split_at(line: str, delimiter: str) -> list[str]:
    """Return the cells of a row. Unless its delimiters have a blank after them, one that does is part of an error."""
    cells = next(read_rows([line], delimiter), [])
    if delimiter not in ",;" or all(cell.startswith(" ") for cell in cells[1:3]):
        return cells
    joined = cells[:1]
    for cell in cells[1:]:
        if cell.startswith(" ") and " " in joined[-1] and not read_moment(joined[-1]):
            joined[-1] += delimiter + cell
        else:
            joined.append(cell)
    return joined


def _unquote(cell: str) -> str:
    """Return a cell without the quotation marks that the csv module leaves, as after a blank or if they are single."""
    text = cell.strip()
    is_quoted = len(text) > 1 and text[0] == text[-1] and text[0] in "\"'"
    return text[1:-1].strip() if is_quoted else text


def _is_known_cell(cell: str) -> bool:
    patterns = (_USER, _UPID, *_HEADINGS.values())
    return any(pattern.fullmatch(cell) for pattern in patterns) or bool(_STATUS.match(cell) or read_moment(cell))


def _find_headings(cells: Sequence[str]) -> dict[str, int]:
    """Return the positions of the known columns if the cells are a header row."""
    found = {
        name: index
        for index, cell in enumerate(cells)
        for name, pattern in _HEADINGS.items()
        if pattern.fullmatch(cell)
    }
    return found if "status" in found else {}


def _identify_cells(cells: Sequence[str], named: Mapping[str, str]) -> _CopiedTask | None:
    """Return the task in a row. The `named` cells are those below a known heading."""
    rest = _join_days_with_times(list(filter(None, cells)))
    upid = _take_cell(rest, _UPID)
    times = _take_times(rest, upid)
    user = _take_cell(rest, _USER)
    status = named["status"] if "status" in named else _find_status(rest, upid)
    rest = [cell for cell in rest if cell != status and not _DURATION.fullmatch(cell)]
    description = named["description"] if "description" in named else _find_description(rest)
    node = named.get("node", "") if named else _find_node(rest, description)
    task = _CopiedTask(times, node if _NODE.fullmatch(node) else "", user, description, status, upid)
    return task if task.is_complete or task.is_of_proxmox else None


def _join_days_with_times(cells: Sequence[str]) -> list[str]:
    """Return the cells with each date and its time of day in one."""
    joined: list[str] = []
    for cell in cells:
        if joined and _TIME_OF_DAY.fullmatch(cell) and _DAY.fullmatch(joined[-1]):
            joined[-1] += f" {cell}"
        else:
            joined.append(cell)
    return joined


def _take_times(cells: list[str], upid: str) -> list[str]:
    """Remove and return the times. Only the list of a node has one in hexadecimal, next to a UPID."""
    times = [cell for cell in cells if read_moment(cell) or (upid and _HEX_TIME.fullmatch(cell))]
    for time in times:
        cells.remove(time)
    return [read_moment(time) or time for time in times]


def _take_cell(cells: list[str], pattern: LazyPattern) -> str:
    """Remove and return the first cell of a form, or return an empty string."""
    found = next(filter(pattern.fullmatch, cells), "")
    if found:
        cells.remove(found)
    return found


def _find_status(cells: Sequence[str], upid: str) -> str:
    """Return the result of a task. The API does not mark an error, but no other cell of its list has several words."""
    unmarked = (cell for cell in cells if upid and " " in cell)
    return next(filter(_STATUS.match, cells), "") or next(unmarked, "")


def _find_node(cells: Sequence[str], description: str) -> str:
    """Return the only cell that can be the name of a node, or an empty string."""
    return only_name({cell for cell in cells if cell != description and _NODE.fullmatch(cell)})


def _find_description(cells: Sequence[str]) -> str:
    return next(filter(_GUEST_TASK.match, cells), "") or next(filter(_DESCRIPTION.match, cells), "")


def _sort_by_end(tasks: Sequence[_CopiedTask]) -> list[_CopiedTask]:
    """Return the tasks from the oldest on. The panel has the newest first, and can be sorted by any column."""
    spans_new_year = _spans_new_year(tasks)
    return sorted(tasks, key=lambda task: _sort_key(_end_of(task), spans_new_year=spans_new_year))


def _spans_new_year(tasks: Sequence[_CopiedTask]) -> bool:
    return {12, 1} <= {month_number(time[:3]) for task in tasks for time in task.times}


def _end_of(task: _CopiedTask) -> str:
    """Return the later time of a row. A task fails when it ends, which may be hours after its start."""
    return max(task.times, key=lambda time: _sort_key(time, spans_new_year=_spans_new_year([task])))


def _sort_key(time: str, *, spans_new_year: bool) -> tuple[int, str]:
    """Return a key for a timestamp of `read_moment`. One that begins with a month has no year."""
    month = month_number(time[:3])
    if not month:
        return 0, time
    return month + (12 if spans_new_year and month <= 6 else 0), time[4:]


def _write_log_line(task: _CopiedTask) -> str:
    """Return a row of the panel as a log line. The history of a single guest may have no column for the node."""
    is_failure = bool(_ERROR_PREFIX.match(task.status) or (task.status and not _STATUS.match(task.status)))
    status = f"Error: {_without_prefix(task.status)}" if is_failure else task.status
    header = f"{task.node} {TASK_PANEL}: ".lstrip()
    return f"{_end_of(task)} {header}{'  '.join(filter(None, (task.user, task.description, status)))}"


def _write_entry(task: _CopiedTask) -> str:
    """Return a row with a UPID as an entry of the node's own list. `0` marks a task without a result."""
    end = _end_in_hex(task)
    if not end or task.status.lower() in ("", "running"):
        return f"{task.upid} 0"
    return f"{task.upid} {end} {_without_prefix(task.status)}"


def _without_prefix(status: str) -> str:
    prefix = _ERROR_PREFIX.match(status)
    return status[prefix.end() :] if prefix else status


def _end_in_hex(task: _CopiedTask) -> str:
    """Return the end of a task. Its row has an unknown time zone, but its UPID has the start in UTC."""
    if stated := next(filter(_HEX_TIME.fullmatch, task.times), ""):
        return stated
    times = [us for time in task.times if (us := parse_local(time[:19].replace("T", " "))) is not None]
    upid = _UPID.fullmatch(task.upid)
    if upid is None or len(times) < 2:
        return ""
    return f"{int(upid['starttime'], 16) + (max(times) - min(times)) // SECOND:08X}"
