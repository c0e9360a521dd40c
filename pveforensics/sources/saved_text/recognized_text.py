"""Repairs the spacing of lines that OCR read from a photo of a screen."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange, change_each, share_of_lines
from pveforensics.sources.saved_text.whole_lines import STAMP

_TAG = LazyPattern(rf"(?P<head>{STAMP} \S+ [\w./@-]+) ?\[ ?(?P<pid>\d+) ?\] ?[:;] *")
_WHOLE_TAG = LazyPattern(rf"{STAMP} \S+ [\w./@-]+\[\d+\]:(?:\s|$)")
_SUBSYSTEM = LazyPattern(r"\[ ?(MAIN|TOTEM|QUORUM|KNET|CFG|CPG|VOTEQ|SERV|WD|CMAP) ?\]")

_MAX_INTACT_SHARE = 0.8
"""A log with at most this share of intact lines comes from OCR. A single odd line is merely damage."""


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that repairs program tags and corosync subsystems, if at least one in five is malformed."""
    tagged = [line for line in lines[:50] if _TAG.match(line)]
    subsystems = [found for line in tagged if (found := _SUBSYSTEM.search(line))]
    odd = sum(found[0] != _write_subsystem(found) for found in subsystems)
    is_odd = (
        share_of_lines(tagged, _WHOLE_TAG) <= _MAX_INTACT_SHARE or 0 < (1 - _MAX_INTACT_SHARE) * len(subsystems) <= odd
    )
    return change_each(_repair_line) if tagged and is_odd else None


def _repair_line(line: str) -> str:
    repaired = line if _WHOLE_TAG.match(line) else _TAG.sub(r"\g<head>[\g<pid>]: ", line, count=1)
    return _SUBSYSTEM.sub(_write_subsystem, repaired, count=1)


def _write_subsystem(found: re.Match[str]) -> str:
    return f"[{found[1]:6}]"
