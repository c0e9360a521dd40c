"""Finds the part that an error record of the firmware blames. Each section of a record has its own severity and part."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.index.by_node import for_every_node, group_neighbours
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval

_SECTION = "hardware.error_section"
_SEVERITIES = ("fatal", "recoverable", "", "corrected", "info")
"""The worst comes first (torvalds/linux:drivers/firmware/efi/cper.c). An excerpt can lack the line with the severity."""
_HARMLESS = ("corrected", "info")
_NAMES = ("device", "part2", "part")
"""The fields that name a part, the most exact first: a PCIe address, a memory module, and the firmware's own label."""
_RECORD_TAKES_S = 2


class _RecordSection(NamedTuple):
    severity: str
    parts: list[Event]


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` failed_part for the worst uncorrected section of each record, and for its corrected ones."""
    for record in group_neighbours(view.events_of(node, _SECTION, "hardware.error_part"), _is_same_record):
        sections = _sections(record)
        yield from _worst_part(node, [section for section in sections if section.severity not in _HARMLESS])
        yield from _worst_part(node, [section for section in sections if section.severity in _HARMLESS])


def _is_same_record(record: list[Event], line: Event) -> bool:
    """Return whether lines were logged together. The records of a previous boot all come at once, and count as one."""
    began = record[0].at
    return began is None or (line.at is not None and line.at.seconds_since(began) <= _RECORD_TAKES_S)


def _sections(record: Sequence[Event]) -> list[_RecordSection]:
    sections = [_RecordSection("", [])]
    for line in record:
        if line.kind == _SECTION:
            sections.append(_RecordSection(line.fields["severity"], []))
        else:
            sections[-1].parts.append(line)
    return sections if sections[0].parts else sections[1:]


def _worst_part(node: str, sections: Sequence[_RecordSection]) -> Iterator[Interval]:
    """Yield the part that the most severe sections name. That of a lesser section is no substitute for it."""
    severity = min((section.severity for section in sections), key=_SEVERITIES.index, default="")
    lines = [line for section in sections if section.severity == severity for line in section.parts]
    for name in _NAMES:
        if line := next((line for line in lines if _names_part(line, name)), None):
            fields = {name: line.fields[name], "severity": severity}
            yield Interval(f"node:{node}", "failed_part", line.at, line.at, fields, line.evidence[:1])
            return


def _names_part(line: Event, name: str) -> bool:
    """Return whether a field has the name of a part. Some firmware writes the kind of error in its place."""
    value = line.fields.get(name, "").lower()
    return bool(value) and "not present" not in value and not (name == "part" and "err" in value)
