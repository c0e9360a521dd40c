"""Chooses the rows that a chart marks, and the few of them that it labels."""

from collections.abc import Sequence

from pveforensics.incidents.sequence.entries import TOGETHER_US, Entry, Weight
from pveforensics.model import Criticality
from pveforensics.model.sequence import RowKind

KEY_ROWS = 10
_FEWEST_LABELS, _MOST_LABELS = 3, 5


def choose_key_entries(entries: Sequence[Entry], labeled: Sequence[Entry]) -> list[Entry]:
    """Return the labeled entries and the weightiest others."""
    candidates = (entry for entry in entries if entry.weight is not Weight.ROUTINE)
    return sorted(candidates, key=lambda entry: (entry not in labeled, entry.weight))[:KEY_ROWS]


def choose_labeled(entries: Sequence[Entry]) -> list[Entry]:
    """Return three to five of these entries, which are in order of time.

    These are the first fault, the main failure, and the last recoveries of a guest and of a node or component. Other
    serious failures follow while there is space, and lesser steps only if the chart would otherwise have too few labels.
    """
    chosen = _turning_points(entries)
    for entry in filter(_is_serious_failure, entries):
        # A failure in the same seconds as a labeled event would point at the same spot.
        is_apart = all(abs(entry.at.us - other.at.us) > TOGETHER_US for other in chosen)
        if is_apart and len(chosen) < _MOST_LABELS:
            chosen.append(entry)
    for entry in sorted(entries, key=lambda entry: entry.weight):
        if len(chosen) < _FEWEST_LABELS and entry.weight < Weight.REPEATED and entry not in chosen:
            chosen.append(entry)
    return chosen


def _turning_points(entries: Sequence[Entry]) -> list[Entry]:
    """Return the starts of the first fault and the main failure, and the last two recoveries."""
    starts: list[Entry] = []
    last_ends: dict[bool, Entry] = {}
    for entry in entries:
        is_end = entry.kind in (RowKind.RECOVERY, RowKind.STATE)
        if is_end and entry.weight <= Weight.IMPORTANT:
            last_ends[bool(entry.guests)] = entry
        elif entry.weight is Weight.ESSENTIAL:
            starts.append(entry)
    return [*starts, *last_ends.values()]


def _is_serious_failure(entry: Entry) -> bool:
    """Return whether an entry starts a failure that is worth a label. The loss of a node only echoes its downtime."""
    if entry.kind is not RowKind.FAILURE or entry.weight is not Weight.IMPORTANT:
        return False
    failure = entry.findings[0]
    return failure.criticality.rank >= Criticality.HIGH.rank and failure.class_ != "node_lost"
