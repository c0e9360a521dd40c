"""Readers of /proc/meminfo and /proc/pressure: how much memory was left, and how long tasks waited for resources."""

import re

from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

MEMORY, PRESSURE = "meminfo", "pressure"

_TOTAL = re.compile(r"^\s*MemTotal:\s+(?P<kib>[1-9]\d{0,14}) kB", re.ASCII)
_AVAILABLE = re.compile(r"^\s*MemAvailable:\s+(?P<kib>\d{1,15}) kB", re.ASCII)
_RESOURCE = re.compile(r"\bpressure[/_-](?P<resource>cpu|io|memory|irq)\b")
_AVERAGES = re.compile(r"(?:^|:)\s*(?P<scope>some|full) avg10=[\d.]+ avg60=[\d.]+ avg300=(?P<percent>\d+\.\d+) total=")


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
    DocumentReader(PRESSURE, score_by_lines(_AVERAGES), read_pressure, pasted=True),
)
