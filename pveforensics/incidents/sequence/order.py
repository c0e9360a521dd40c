"""Puts rows in order, and shortens a list to its limit."""

from collections.abc import Iterable, Sequence
from enum import IntEnum, auto

from msgspec.structs import replace

from pveforensics.incidents.sequence.entries import Entry, ListedActions, ListedRecoveries, Weight
from pveforensics.incidents.sequence.state_entries import order_of
from pveforensics.model import Event
from pveforensics.model.actions import HA, SYSTEMD, Verb
from pveforensics.model.sequence import RowKind, RowMark
from pveforensics.timebase import SECOND

MOST_ROWS = 15
USUAL_ROWS = 10


class _Turn(IntEnum):
    """The place of a row among those of one second."""

    EARLIER = auto()
    """It was only noticed then, or is the login from which something was done."""
    ACTION = auto()
    PRECONDITION = auto()
    """It is a boot, the link of a NIC, a stage of a fence, or a return that only its effect dates."""
    EFFECT = auto()
    REACTION = auto()
    """It is a retry by systemd, or a start by HA, which follows the fence and the recovery."""


def in_order(entries: Iterable[Entry]) -> list[Entry]:
    """Return the rows in order of time. Within a second, a cause precedes its effect."""
    return sorted(entries, key=lambda entry: (entry.at.us // SECOND, _turn_of(entry), order_of(entry)))


def _turn_of(entry: Entry) -> _Turn:
    was_earlier = entry.at.meaning.is_latest and entry.kind in (RowKind.FAILURE, RowKind.ACTION)
    if was_earlier or entry.kind is RowKind.LOGIN:
        return _Turn.EARLIER
    if entry.kind is RowKind.ACTION:
        return _turn_of_actions(entry)
    is_stage_of_node = entry.weight is Weight.SUPPORTING and not entry.guests
    is_implied_return = isinstance(entry.source, ListedRecoveries) and entry.at.meaning.is_latest
    is_link = isinstance(entry.source, Event) and entry.kind is RowKind.RECOVERY
    is_precondition = entry.is_boot or is_link or is_stage_of_node or is_implied_return
    return _Turn.PRECONDITION if is_precondition else _Turn.EFFECT


def _turn_of_actions(entry: Entry) -> _Turn:
    is_retry = any(action.actor == SYSTEMD and not action.guest for action in entry.actions)
    is_ha_start = any(action.actor == HA and action.verb is Verb.START for action in entry.actions)
    return _Turn.REACTION if is_retry or is_ha_start else _Turn.ACTION


def mark_key_rows(rows: Sequence[Entry]) -> list[Entry]:
    """Return the rows with the trigger and the fix marked like the onsets. Without a fix, the last return stands for it."""
    key = {row for row in rows if row.is_key or row.mark}
    if all(row.mark in (RowMark.NONE, RowMark.TRIGGER) for row in rows):
        repairs = [row for row in rows if isinstance(row.source, ListedActions) and row.source.result.is_credited]
        returns = [row for row in rows if row.kind is RowKind.RECOVERY or row.after_boot]
        key.update((repairs or returns)[-1:])
    return [replace(row, is_key=True) if row in key else row for row in rows]


def shorten(entries: Sequence[Entry]) -> list[Entry]:
    """Return the rows that the list has room for.

    Within one weight, the work of HA and the boots gives way first, then whatever is in the middle, and key rows last.
    """
    last = len(entries) - 1

    def rank(position: int) -> tuple[Weight, bool, bool, int]:
        entry = entries[position]
        is_routine = any(action.is_of_system and action.has_succeeded is not False for action in entry.actions)
        return entry.weight, not entry.is_key, is_routine or entry.is_boot, min(position, last - position)

    needed = sum(entry.weight <= Weight.IMPORTANT for entry in entries)
    most_rows = min(MOST_ROWS, max(needed, USUAL_ROWS))
    return [entries[position] for position in sorted(sorted(range(len(entries)), key=rank)[:most_rows])]
