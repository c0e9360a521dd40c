"""Readers of /proc/meminfo, `free`, `top` and /proc/pressure: a node's memory, and how long tasks waited."""

import re

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.sizes import read_size
from pveforensics.sources.documents.dumps.command_output import CommandOutput, plain_lines, score_by_lines
from pveforensics.sources.documents.dumps.load_records import score_series
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

MEMORY, MEMORY_TOTAL, PRESSURE = "meminfo", "memory_total", "pressure"

_TOTAL = LazyPattern(r"^\s*MemTotal:\s+(?P<kib>[1-9]\d{0,14}) kB", re.ASCII)
_AVAILABLE = LazyPattern(r"^\s*MemAvailable:\s+(?P<kib>\d{1,15}) kB", re.ASCII)
_SWAP_TOTAL = LazyPattern(r"^\s*SwapTotal:\s+(?P<kib>\d{1,15}) kB", re.ASCII)
_RESOURCE = LazyPattern(r"\bpressure[/_-](?P<resource>cpu|io|memory|irq)\b")
_AVERAGES = LazyPattern(r"(?:^|:)\s*(?P<scope>some|full) avg10=[\d.]+ avg60=[\d.]+ avg300=(?P<percent>\d+\.\d+) total=")
_FREE_ROW = LazyPattern(r"(?a)\s*Mem:\s+(?P<size>\d{1,15}(?:[.,]\d)?)(?:(?P<unit>[KMGT])i)?(?:\s+\d\S*){4,6}\s*$")
_TOP_ROW = LazyPattern(r"(?a)\s*(?P<unit>[KMGT])iB Mem ?:\s*(?P<size>\d{1,15}(?:[.,]\d{1,3})?) total\b")
_SIZE = r"\d{1,15}(?:[.,]\d{1,3})?(?:B|[KMGT]i)?"
_TOP_AVAILABLE = LazyPattern(rf"(?a)\s(?P<size>{_SIZE}) avail Mem")
_FREE_AVAILABLE = LazyPattern(rf"(?a)\s*Mem:(?:\s+{_SIZE}){{5,6}}\s+(?P<size>{_SIZE})\s*$")
_TOP_SWAP = LazyPattern(rf"(?a)\s*[KMGT]iB Swap:\s*(?P<total>{_SIZE}) total,.* free,\s*(?P<used>{_SIZE}) used")
_FREE_SWAP = LazyPattern(rf"(?a)\s*Swap:\s+(?P<total>{_SIZE})\s+(?P<used>{_SIZE})\s")
_TOP_PROCESS = LazyPattern(
    r"(?a)\s*\d+(?:\s+\S+){6}\s+[A-Z]\s+\S+\s+(?P<percent>\d{1,3}[.,]\d)\s+\d[\d:.,hdw]+\s+(?P<name>\S{1,40})"
)
_NOTABLE_PERCENT = 10.0
_FREE_COMMAND = LazyPattern(r"(?:^|[/\s])free(?:[ _]*-(?P<unit>[bkmg]))?(?:\.txt)?$")


def read_memory(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each listing, with `total_kib`, `total_mib`, the available memory and `swap_kib`."""
    output = CommandOutput(page)
    total_kib, total_line, total_text = 0, 0, ""
    for text in output.printed():
        if found := _TOTAL.match(text):
            total_kib, total_line, total_text = int(found["kib"]), output.number, text.strip()[:300]
        elif total_kib and (found := _AVAILABLE.match(text)):
            output.begin(
                total_kib=str(total_kib),
                total_kib_line=str(total_line),
                total_kib_text=total_text,
                **_availability(total_kib, int(found["kib"])),
            )
        elif output.dumps and (found := _SWAP_TOTAL.match(text)):
            output.dumps[-1].fields["swap_kib"] = found["kib"]
    return output.reading(MEMORY, runs=True)


def score_memory_total(page: DocumentPage) -> float:
    """Recognize the memory row of `free` or `top`. The reader of a series of these outputs scores higher."""
    rows = (line for line in plain_lines(page) if "Mem" in line)
    has_row = any(_FREE_ROW.match(row) or _TOP_ROW.match(row) for row in rows)
    return 0.55 if has_row and read_memory_total(page).snapshots else 0.0


def read_memory_total(page: DocumentPage) -> DocumentReading:
    """Return a snapshot with `total_kib` for each memory row of `free` or `top` whose unit is known.

    As far as the output shows them, it also has the available memory, `swap_percent` and the largest `process`.
    Except with `-h`, `free` prints no unit, so it is taken from the typed command or from the file name.
    """
    output, command = CommandOutput(page), _FREE_COMMAND.search(page.path)
    unit = ""
    is_history = bool(score_series(page))  # The samples of a recording are not the state at the time of collection.
    for text in output:
        if output.command is not None:
            command, unit = _FREE_COMMAND.search(output.command), ""
        elif found := _FREE_ROW.match(text) or _TOP_ROW.match(text):
            unit = found["unit"] or (command["unit"] or "k" if command else "")
            if unit:
                output.begin(total_kib=f"{_kib(found['size'], unit):.0f}")
        if unit and not is_history:
            _add_usage(output.dumps[-1].fields, text, unit)
    return output.reading(MEMORY_TOTAL) if output.dumps else DocumentReading()


def _add_usage(fields: dict[str, str], text: str, unit: str) -> None:
    """Add what a line of `free` or `top` shows about the available memory, the swap or the largest process."""
    total_kib = float(fields["total_kib"]) or 1.0
    if found := _TOP_AVAILABLE.search(text) or _FREE_AVAILABLE.match(text):
        fields.update(_availability(total_kib, _kib(found["size"], unit)))
    if (found := _TOP_SWAP.match(text) or _FREE_SWAP.match(text)) and (swap_kib := _kib(found["total"], unit)):
        fields["swap_percent"] = f"{100 * _kib(found['used'], unit) / swap_kib:.0f}"
    if found := _TOP_PROCESS.match(text):
        percent = float(found["percent"].replace(",", "."))
        if percent > float(fields.get("process_percent", _NOTABLE_PERCENT)):
            fields.update(process=found["name"], process_percent=f"{percent:.0f}")


def _availability(total_kib: float, available_kib: float) -> dict[str, str]:
    """Return the fields that describe the available memory."""
    return {
        "total_mib": f"{total_kib // 1024:.0f}",
        "available_mib": f"{available_kib // 1024:.0f}",
        "available_percent": f"{100 * available_kib / total_kib:.1f}",
    }


def _kib(size: str, unit: str) -> float:
    """Return a size such as `1,5Gi` in KiB. `unit` applies if the size has none of its own."""
    return (read_size(size + unit if size[-1].isdigit() else size) or 0) / 1024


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
    return only_name(resources)


READERS = (
    DocumentReader(MEMORY, score_by_lines(_TOTAL, _AVAILABLE), read_memory, pasted=True),
    DocumentReader(MEMORY_TOTAL, score_memory_total, read_memory_total, pasted=True),
    DocumentReader(PRESSURE, score_by_lines(_AVERAGES), read_pressure, pasted=True),
)
