"""Readers of `chronyc tracking` and `chronyc sources`: whether the clock follows a time source, and how closely."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

TRACKING, SOURCES = "chrony_tracking", "chrony_sources"

_OFFSET = LazyPattern(r"^\s*System time\s*: (?P<seconds>\d{1,12}\.\d+) seconds (?P<side>fast|slow) of NTP", re.ASCII)
_LEAP = LazyPattern(r"^\s*Leap status\s*: (?P<status>Normal|Insert second|Delete second|Not synchroni[sz]ed)")
_HEADER = LazyPattern(r"^\s*MS Name/IP address\s+Stratum\s+Poll\s+Reach\b")
_SOURCE = LazyPattern(
    r"^\s*[\^=#][*+?x~-]\s+(?P<source>\S+)\s+\d+\s+-?\d+\s+(?P<reach>[0-7]{1,3})\s+(?P<last_reply>\S*)", re.ASCII
)


def read_tracking(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each listing, with `synchronized`, `offset_s` and `side` (fast or slow).

    The row named `offset` and the row named `leap` are the lines that show these fields.
    """
    output = CommandOutput(page)
    for text in output.printed():
        if found := _OFFSET.match(text):
            output.begin(offset_s=f"{float(found['seconds']):.1f}", side=found["side"])
            output.add({"name": "offset"})
        elif found := _LEAP.match(text):
            is_open = bool(output.dumps) and "synchronized" not in output.dumps[-1].fields
            dump = output.dumps[-1] if is_open else output.begin()
            dump.fields["synchronized"] = "no" if found["status"].startswith("Not") else "yes"
            output.add({"name": "leap"})
    return output.reading(TRACKING, runs=True)


def read_sources(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each listing. `responding` is `none` or `some`, or `unlisted` if it has no row."""
    output = CommandOutput(page)
    for text in output.printed():
        if _HEADER.match(text):
            output.begin()
        elif output.dumps and (found := _SOURCE.match(text)):
            output.add(found.groupdict())
    for dump in output.dumps:
        responding = "some" if any(int(row["reach"]) for row in dump.rows) else "none"
        dump.fields["responding"] = responding if dump.rows else "unlisted"
    return output.reading(SOURCES, runs=True)


READERS = (
    DocumentReader(TRACKING, score_by_lines(_OFFSET, _LEAP, least=1), read_tracking, pasted=True),
    DocumentReader(SOURCES, score_by_lines(_HEADER), read_sources, pasted=True),
)
