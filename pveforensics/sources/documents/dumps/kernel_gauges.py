"""Readers of /proc/meminfo, `free`, `top` and /proc/pressure: a node's memory, and how long tasks waited."""

import re

from pveforensics.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, plain_lines, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

MEMORY, MEMORY_TOTAL, PRESSURE = "meminfo", "memory_total", "pressure"

_TOTAL = re.compile(r"^\s*MemTotal:\s+(?P<kib>[1-9]\d{0,14}) kB", re.ASCII)
_AVAILABLE = re.compile(r"^\s*MemAvailable:\s+(?P<kib>\d{1,15}) kB", re.ASCII)
_RESOURCE = re.compile(r"\bpressure[/_-](?P<resource>cpu|io|memory|irq)\b")
_AVERAGES = re.compile(r"(?:^|:)\s*(?P<scope>some|full) avg10=[\d.]+ avg60=[\d.]+ avg300=(?P<percent>\d+\.\d+) total=")
_FREE_ROW = LazyPattern(r"(?a)\s*Mem:\s+(?P<size>\d{1,15}(?:[.,]\d)?)(?:(?P<unit>[KMGT])i)?(?:\s+\d\S*){4,6}\s*$")
_TOP_ROW = LazyPattern(r"(?a)\s*(?P<unit>[KMGT])iB Mem ?:\s*(?P<size>\d{1,15}(?:[.,]\d{1,3})?) total\b")
_FREE_COMMAND = LazyPattern(r"(?:^|[/\s])free(?:[ _]*-(?P<unit>[bkmg]))?(?:\.txt)?$")
_KIB_PER_UNIT = {"b": 1 / 1024, "k": 1, "m": 1024, "g": 1024**2, "t": 1024**3}


def read_memory(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each listing, with `total_kib`, `total_mib`, `available_mib` and `available_percent`."""
    output = CommandOutput(page)
    total_kib, total_line, total_text = 0, 0, ""
    for text in output.printed():
        if found := _TOTAL.match(text):
            total_kib, total_line, total_text = int(found["kib"]), output.number, text.strip()[:300]
        elif total_kib and (found := _AVAILABLE.match(text)):
            available_kib = int(found["kib"])
            output.begin(
                total_kib=str(total_kib),
                total_kib_line=str(total_line),
                total_kib_text=total_text,
                total_mib=str(total_kib // 1024),
                available_mib=str(available_kib // 1024),
                available_percent=f"{100 * available_kib / total_kib:.1f}",
            )
    return output.reading(MEMORY, runs=True)


def score_memory_total(page: DocumentPage) -> float:
    """Recognize the memory row of `free` or `top`. The reader of a series of these outputs scores higher."""
    rows = (line for line in plain_lines(page) if "Mem" in line)
    has_row = any(_FREE_ROW.match(row) or _TOP_ROW.match(row) for row in rows)
    return 0.55 if has_row and read_memory_total(page).snapshots else 0.0


def read_memory_total(page: DocumentPage) -> DocumentReading:
    """Return a snapshot with `total_kib` for each memory row of `free` or `top` whose unit is known.

    Except with `-h`, `free` prints no unit, so it is taken from the typed command or from the file name.
    """
    output, command = CommandOutput(page), _FREE_COMMAND.search(page.path)
    for text in output:
        if output.command is not None:
            command = _FREE_COMMAND.search(output.command)
        elif found := _FREE_ROW.match(text) or _TOP_ROW.match(text):
            unit = found["unit"] or (command and (command["unit"] or "k"))
            if unit:
                size = float(found["size"].replace(",", "."))
                output.begin(total_kib=f"{size * _KIB_PER_UNIT[unit.lower()]:.0f}")
    return output.reading(MEMORY_TOTAL) if output.dumps else DocumentReading()


def read_pressure(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each resource (CPU, I/O, memory, IRQ) in the content of /proc/pressure.

    `percent` is the share of the last 5 minutes in which some task waited for the resource. The content does not name
    the resource, so it is taken from the file's path or from a path in the text. The pressure files of a cgroup, such
    as `io.pressure`, describe one guest and are ignored.
    """
    output = CommandOutput(page)
    resource = _only_resource(page.path)
    for text in output:
        if output.command is not None or "pressure" in text:
            resource = _only_resource(text)
        found = _AVERAGES.search(text)
        if resource and found and found["scope"] == "some":
            output.begin(resource=resource, percent=f"{float(found['percent']):.0f}")
            resource = ""
    return output.reading(PRESSURE)


def _only_resource(text: str) -> str:
    """Return the resource in a path such as `/proc/pressure/io`, or an empty string unless there is exactly one."""
    resources = _RESOURCE.findall(text)
    return resources[0] if len(resources) == 1 else ""


READERS = (
    DocumentReader(MEMORY, score_by_lines(_TOTAL, _AVAILABLE), read_memory, pasted=True),
    DocumentReader(MEMORY_TOTAL, score_memory_total, read_memory_total, pasted=True),
    DocumentReader(PRESSURE, score_by_lines(_AVERAGES), read_pressure, pasted=True),
)
