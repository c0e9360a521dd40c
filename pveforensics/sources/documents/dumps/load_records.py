"""Readers of load history: the Proxmox VE metrics, `sar`, `iostat`, `atop`, and manual recordings made before a crash."""

import functools
import json
import math
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.sizes import read_size
from pveforensics.metrics.columns import name_values
from pveforensics.metrics.node_load import node_load
from pveforensics.sources.documents.cut_lists import limit_rows
from pveforensics.sources.documents.dumps.command_output import CommandOutput, plain_lines, score_by_lines
from pveforensics.sources.documents.dumps.dates import find_date, iso_date, to_24_hours
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND

KIND = "load"

MOST_ROWS = 20_000
_SERIES = r"pve(?:2(?:\.3)?)?-node(?:-\d+\.\d+)?/"
_NODE = LazyPattern(rf"(?:{_SERIES}|nodes/(?=[\w.-]+/rrddata)|Linux \S+ \(|ATOP - )(?P<node>[\w-]+)", re.ASCII)
"""A path, a command or a heading that names the node."""
_NUMBER = LazyPattern(r"-?\d[\d.]*(?:e[+-]?\d+)?$", re.ASCII)
_SATURATED_PERCENT = 90.0
_ABSOLUTE_VALUES = frozenset({"load", "cpus", "left", "swapped", "latency_ms"})

Sample = tuple[str, int, Mapping[str, float | str | None]]
"""The time, the line number and the values of a sample. Values are percentages, except those in `_ABSOLUTE_VALUES`."""


def _read(samples: Callable[[DocumentPage], Iterator[Sample]], page: DocumentPage) -> DocumentReading:
    """Return one dump with a row for each sample, which has `at` and the known values."""
    rows = []
    for at, line, values in samples(page):
        measured = {
            name: f"{value:.1f}" for name, value in values.items() if isinstance(value, float) and math.isfinite(value)
        }
        summary = ", ".join(
            f"{name} {value}{'' if name in _ABSOLUTE_VALUES else ' %'}" for name, value in measured.items()
        )
        texts = {name: value for name, value in values.items() if isinstance(value, str)}
        if values:
            rows.append({"at": at, **measured, **texts, "line": str(line), "text": summary})
    output = CommandOutput(page)
    named = _NODE.search(page.data[:4096].decode("utf-8", "replace")) or _NODE.search(page.path)
    output.node = named["node"] if named else ""
    return limit_rows(output.table(KIND, sorted(rows, key=lambda row: row["at"])), MOST_ROWS, keeps_last=True)


def _sample_of_metrics(at: int, values: Mapping[str, float]) -> Iterator[Sample]:
    """Yield the sample for a set of node metrics, if it has memory values."""
    if load := node_load(name_values("node", values, values.values())):
        yield str(at), 1, load


def score_rrddata(page: DocumentPage) -> float:
    """Recognize node metrics by their names. The metrics of a guest have no load average."""
    head = page.data[:4096]
    return 0.95 if b"{" in head and all(name in head for name in (b'"time"', b'"loadavg"', b'"maxcpu"')) else 0.0


def _api_samples(page: DocumentPage) -> Iterator[Sample]:
    """Yield the samples of `pvesh get /nodes/<n>/rrddata --output-format json` (PVE::RRD).

    The typed command may precede the list.
    """
    text = page.data.decode("utf-8", "replace")
    for sample in json.JSONDecoder().raw_decode(text, text.index("["))[0]:
        values = _numbers(sample) if isinstance(sample, dict) else {}
        if "time" in values:
            yield from _sample_of_metrics(int(values["time"]), values)


_METRICS = LazyPattern(r"^(?=.*\bloadavg\b)(?=.*\bmemtotal\b)[\w\s]+$")
_FETCHED = LazyPattern(r"(?P<at>\d{9,11}):(?P<values>(?:\s+\S+)+)\s*$")


def _fetched_samples(page: DocumentPage) -> Iterator[Sample]:
    """Yield the samples of `rrdtool fetch`, whose lines have the time and one value per column."""
    names: list[str] = []
    for _, line in page.filled():
        if _METRICS.match(line):
            names = line.split()
        elif found := _FETCHED.match(line):
            yield from _sample_of_metrics(
                int(found["at"]), _numbers(dict(zip(names, found["values"].split(), strict=False)))
            )


def _numbers(values: Mapping[str, object]) -> dict[str, float]:
    """Return the values that are numbers, including those written as text."""
    return {
        name: float(value)
        for name, value in values.items()
        if isinstance(value, (int, float, str)) and _NUMBER.match(str(value))
    }


_SAR_HEAD = LazyPattern(r"Linux \S+ \([\w.-]+\)\s+(?P<date>\S+)\s+\S+\s+\((?P<cpus>\d+) CPU\)", re.ASCII)
_SAR_TIME = LazyPattern(r"(?P<time>\d\d:\d\d:\d\d)(?: (?P<half>[AP]M))?\s+(?P<rest>\S.*)", re.ASCII)
_SAR_COLUMNS = LazyPattern(r"\s(?:%memused|%swpused|ldavg-1|%iowait|%util|%smem|%sio)(?!\S)")
_SAR_FIELDS = {
    "%memused": "memory",
    "%swpused": "swap",
    "ldavg-1": "load",
    "%iowait": "iowait",
    "%smem": "memory_stall",
    "%sio": "io_stall",
}

Values = dict[str, float | str | None]


def _add_disk(values: Values, disk: str, busy: float, latency_ms: float) -> None:
    """Add a disk to a sample if it is the busiest so far. Of saturated disks, the slowest counts."""
    known_busy, known_latency_ms = float(values.get("busy") or 0), float(values.get("latency_ms") or 0)
    if (min(busy, _SATURATED_PERCENT), latency_ms) > (min(known_busy, _SATURATED_PERCENT), known_latency_ms):
        values.update(disk=disk, busy=busy, latency_ms=latency_ms)


def _add_table_row(values: Values, row: Mapping[str, str]) -> None:
    """Add a row of `sar` or `iostat` to a sample, by the names of its columns."""
    values.update({_SAR_FIELDS[name]: _number(word) for name, word in row.items() if name in _SAR_FIELDS})
    if "%idle" in row:
        values["idle"] = _number(row["%idle"])
    if disk := row.get("DEV") or row.get("Device"):
        waits = (_number(word) for name, word in row.items() if name in ("await", "r_await", "w_await"))
        _add_disk(values, disk, _number(row.get("%util", "0")), max(waits, default=0.0))


def _sar_samples(page: DocumentPage) -> Iterator[Sample]:
    """Yield one sample for each time in the output of `sar`, merged from all its tables."""
    samples: dict[str, tuple[int, Values]] = {}
    date = ""
    cpus = 0.0
    columns: list[str] = []
    for number, line in page.filled():
        if head := _SAR_HEAD.search(line):
            date = iso_date(head["date"])
            cpus = float(head["cpus"])
            columns = []
        elif date and (row := _SAR_TIME.match(line)):
            parts = row["rest"].split()
            if _SAR_COLUMNS.search(line):
                columns = parts
            # Of a table by CPU, only the row for all CPUs is read.
            elif len(parts) == len(columns) and (parts[0] == "all" or columns[0] != "CPU"):
                at = f"{date} {to_24_hours(row['time'], row['half'])}"
                _, values = samples.setdefault(at, (number, {"cpus": cpus}))
                _add_table_row(values, dict(zip(columns, parts, strict=True)))
    return ((at, line, values) for at, (line, values) in samples.items())


_IOSTAT_COLUMNS = LazyPattern(r"^Device:?\s.*await\b.*%util")
_IOSTAT_TIME = LazyPattern(
    r"(?P<date>\d[\d./-]{7,9})[ T](?P<time>\d\d:\d\d:\d\d)(?: (?P<half>[AP]M))?\S*\s*$", re.ASCII
)


def _iostat_samples(page: DocumentPage) -> Iterator[Sample]:
    """Yield the samples of `iostat -x -t`. The first report is left out, because it is an average since the boot."""
    samples: list[tuple[str, int, Values]] = []
    columns: list[str] = []
    for number, line in page.filled():
        parts = line.split()
        if stamp := _IOSTAT_TIME.match(line):
            samples.append((f"{iso_date(stamp['date'])} {to_24_hours(stamp['time'], stamp['half'])}", number, {}))
        elif parts[0] == "avg-cpu:":
            columns = parts[1:]
        elif _IOSTAT_COLUMNS.match(line):
            columns = ["Device", *parts[1:]]
        elif samples and len(parts) == len(columns):
            _add_table_row(samples[-1][2], dict(zip(columns, parts, strict=True)))
    return iter(samples[1:])


_ATOP_HEAD = LazyPattern(r"ATOP - [\w.-]+\s+(?P<date>\d{4}/\d\d/\d\d)\s+(?P<time>\d\d:\d\d:\d\d)", re.ASCII)
_ATOP_PART = LazyPattern(r"\|\s*(?P<name>[a-z]+\d*)\s+(?P<value>\d+(?:\.\d+)?[KMGTP]?)", re.ASCII)
_ATOP_DISK = LazyPattern(
    r"DSK \|\s*(?P<name>\S+) \| busy\s+(?P<busy>\d+)%.*\bavio\s+(?P<latency>\d+(?:\.\d+)?) ?(?P<unit>\S?s)\b"
)
_ATOP_STALLS = {"memsome": "memory_stall", "iosome": "io_stall"}
_MILLISECONDS = {"s": 1000.0, "ms": 1.0}


def _atop_samples(page: DocumentPage) -> Iterator[Sample]:
    """Yield the samples in the text output of `atop`."""
    samples: list[tuple[str, int, Values]] = []
    for number, line in page.filled():
        if head := _ATOP_HEAD.search(line):
            samples.append((f"{head['date'].replace('/', '-')} {head['time']}", number, {}))
        elif samples and (disk := _ATOP_DISK.match(line)):
            latency_ms = float(disk["latency"]) * _MILLISECONDS.get(disk["unit"], 0.001)
            _add_disk(samples[-1][2], disk["name"], float(disk["busy"]), latency_ms)
        elif samples and line[:3] in ("MEM", "SWP", "CPL", "CPU", "PSI"):
            parts = {part["name"]: _size(part["value"]) for part in _ATOP_PART.finditer(line)}
            samples[-1][2].update(_atop_values(line[:3], parts))
    return iter(samples)


def _atop_values(label: str, parts: Mapping[str, float]) -> Mapping[str, float]:
    """Return the used memory (`MEM`), swap (`SWP`), load (`CPL`), CPU time (`CPU`) or pressure (`PSI`) of an `atop` line.

    Cache and buffers do not count as used memory. A line without the required values gives an empty mapping.
    """
    if label == "PSI":
        return {name: parts[part] for part, name in _ATOP_STALLS.items() if part in parts}
    if label == "CPU":
        return _atop_cpu_shares(parts)
    total = parts.get("tot", 0.0)
    if label in ("MEM", "SWP") and total and "free" in parts:
        cached = sum(parts.get(name, 0.0) for name in ("cache", "buff")) if label == "MEM" else 0.0
        return {"memory" if label == "MEM" else "swap": 100 * (total - parts["free"] - cached) / total}
    return {"load": parts["avg1"], "cpus": parts.get("numcpu", math.nan)} if label == "CPL" and "avg1" in parts else {}


def _atop_cpu_shares(parts: Mapping[str, float]) -> Mapping[str, float]:
    """Return the idle and I/O wait shares of all CPUs. `atop` counts 100 % for each CPU."""
    total = sum(parts.get(name, 0.0) for name in ("sys", "user", "irq", "idle", "wait", "steal"))
    if not total or "wait" not in parts or "idle" not in parts:
        return {}
    return {"idle": 100 * parts["idle"] / total, "iowait": 100 * parts["wait"] / total}


_FREE_HEAD = LazyPattern(r"\s*total\s+used\s+free\b")
_VMSTAT_HEAD = LazyPattern(r"\br\s+b\s+swpd\s+free\s+buff\s+cache\b")
_TOP_HEAD = LazyPattern(
    r"top - (?P<time>\d\d:\d\d:\d\d) up +(?:(?P<days>\d+) days?, +)?(?:(?P<hours>\d+):)?(?P<minutes>\d+)(?: min)?,.*"
    r"load average: (?P<load>\d+[.,]\d+)",
    re.ASCII,
)
_TOP_PART = LazyPattern(r"(?P<value>\d+(?:[.,]\d+)?)[%kKMG]?\s*(?P<name>total|free|used|avail|id|wa)\b", re.ASCII)


def score_series(page: DocumentPage) -> float:
    """Recognize repeated output of `top` or `free`, or any output of `vmstat`, whose heading may appear once."""
    lines = plain_lines(page)
    tops = sum(1 for line in lines if _TOP_HEAD.match(line))
    frees = sum(1 for line in lines if _FREE_HEAD.match(line))
    return 0.9 if tops > 1 or frees > 1 or any(map(_VMSTAT_HEAD.search, lines)) else 0.0


def _recorded_samples(page: DocumentPage) -> Iterator[Sample]:
    """Yield the samples of a loop that recorded `top`, `vmstat`, or `date` and `free`.

    A heading of `top` or a date ends the current sample and begins the next, which the lines below it fill. Samples may
    be empty. `top` prints the time without a date, so its samples have `time` and `up` (seconds) instead of a
    timestamp.
    """
    at, first_line = "", 0
    values: Values = {}
    columns: Sequence[str] = ()
    for number, line in page.filled():
        tokens = line.split()
        date = find_date(line)
        if head := _TOP_HEAD.match(line):
            yield at, first_line, values
            at, first_line, values = "", number, _top_heading_values(head)
        elif _FREE_HEAD.match(line):
            columns = tokens
        elif heading := _VMSTAT_HEAD.search(line):
            # The heading may end with the time zone, which is in uppercase and is not a column of numbers.
            columns = [word for word in line[heading.start() :].split() if word.islower()]
        # The first column of `vmstat` is `r`, and each of its dated lines is a complete sample.
        elif date and columns and columns[0] == "r":
            yield date.with_zone, number, _vmstat_values(_vmstat_row(columns, tokens))
        elif date:
            yield at, first_line, values
            at, first_line, values = date.with_zone, number, {}
        # Only a sample of `top` has an uptime.
        elif "up" in values:
            values.update(_top_values(line))
        elif at and tokens[0] in ("Mem:", "Swap:"):
            sizes = dict(zip(columns, map(_size, tokens[1:]), strict=False))
            values.update(_free_values(tokens[0], sizes))
    yield at, first_line, values


def _top_heading_values(head: re.Match[str]) -> Values:
    """Return the load, the time of day and the uptime in seconds from the first line of `top`."""
    uptime_us = int(head["days"] or 0) * DAY + int(head["hours"] or 0) * HOUR + int(head["minutes"]) * MINUTE
    return {"load": _number(head["load"]), "time": head["time"], "up": str(uptime_us // SECOND)}


def _vmstat_row(columns: Sequence[str], tokens: Sequence[str]) -> dict[str, float]:
    """Return the numbers of a `vmstat` line by column. The last ones count, because a leading date has numbers too."""
    numbers = [float(word) for word in tokens if word.isdecimal()]
    return dict(zip(columns, numbers[-len(columns) :], strict=False))


def _number(text: str) -> float:
    return float(text.replace(",", "."))


def _size(text: str) -> float:
    """Return the value of a size such as `1.5Gi`, or NaN for any other text. A bare number is not scaled."""
    size = read_size(text)
    return math.nan if size is None else size


def _vmstat_values(row: Mapping[str, float]) -> dict[str, float]:
    """Return the values of a `vmstat` row. It shows only the remaining memory and not the total."""
    if "wa" not in row:
        return {}
    return {
        "left": row["free"] + row["buff"] + row["cache"],
        "swapped": row["swpd"],
        "idle": row["id"],
        "iowait": row["wa"],
    }


def _free_values(name: str, row: Mapping[str, float]) -> dict[str, float]:
    """Return the used memory or swap in percent from a row of `free`. Memory that is `available` is not used."""
    total = row.get("total", 0.0)
    used = total - row["available"] if "available" in row else row.get("used", math.nan)
    key = "memory" if name == "Mem:" else "swap"
    return {key: 100 * used / total} if total else {}


def _top_values(line: str) -> dict[str, float]:
    """Return the idle and I/O wait shares, or the used memory or swap in percent, from a summary line of `top`."""
    parts = {part["name"]: _number(part["value"]) for part in _TOP_PART.finditer(line)}
    if "id" in parts:
        return {"idle": parts["id"], "iowait": parts.get("wa", math.nan)}
    if not parts.get("total") or "used" not in parts:
        return {}
    return {"swap" if "Swap" in line else "memory": 100 * parts["used"] / parts["total"]}


def _reader(
    score: Callable[[DocumentPage], float], samples: Callable[[DocumentPage], Iterator[Sample]], **options: Any
) -> DocumentReader:
    return DocumentReader(KIND, score, functools.partial(_read, samples), **options)


READERS = (
    _reader(score_rrddata, _api_samples),
    _reader(score_by_lines(_SAR_HEAD, _IOSTAT_COLUMNS, sure=0.92), _iostat_samples, pasted=True),
    _reader(score_by_lines(_SAR_HEAD, _SAR_COLUMNS), _sar_samples, beside_logs=True, pasted=True),
    _reader(score_by_lines(_METRICS, _FETCHED), _fetched_samples, pasted=True),
    _reader(score_by_lines(_ATOP_HEAD), _atop_samples, beside_logs=True, pasted=True),
    _reader(score_series, _recorded_samples, beside_logs=True, pasted=True),
)
