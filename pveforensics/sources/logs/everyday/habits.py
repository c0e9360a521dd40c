"""Habits: what a node says again and again, for days. Its lines are counted, by the hour where nothing else happens, and are no news themselves."""

import functools
import re
from collections import Counter
from collections.abc import Sequence

import numpy as np

from pveforensics.rulepack.signatures import Signature, SignatureIndex
from pveforensics.sources.logs.everyday.file_lines import EverydayLog
from pveforensics.sources.logs.everyday.gathered import Mask, Numbers, counted_signatures
from pveforensics.sources.logs.everyday.near_events import DENSE, HEAVY, NETWORK, STACK
from pveforensics.sources.readings import MatchedLine
from pveforensics.timebase import HOUR, SECOND

HABIT = 200
"""Lines of one message in a file from which on they are counted by the minute, and minutes from which on they are by the hour."""

_LONG_PAUSE_US, _PAUSE_US = 180 * SECOND, 65 * SECOND
"""The longest between two lines of one event: trackers take them for trouble that did not stop, and those of the cluster stack look closer."""

_VARYING = (rb"\[[ \d][ \d.]+\]", rb"0x(?<=[ =(:@]0x)[0-9a-f]+\b", rb"_1\d{9}__", rb"\d(?<=[ =(:@]\d)\d{4,12}\b")
"""What differs each time that one thing is said: pids but 1 and kernel seconds, addresses in memory, the time in a snapshot's name, long numbers."""

_OCCURRENCES = (
    "boot_",
    "clock_stepped",
    "clock_set_",
    "time.jump_",
    "time.stepped",
    "kernel_oops",
    "oom_",
    "host.oom_",
    "service.oom_",
    "watchdog_",
    "totem_process_pause",
    "totem_membership_",
    "corosync_",
    "pmxcfs_quorum_",
    "ha_lock_",
)
"""How kinds begin of which trackers take each line for a thing of its own, however many there are."""


def drop_varying(lines: bytes) -> bytes:
    """What is alike in all lines of a habit. Expressions that begin with a letter pass over a text many times as fast as one of all."""
    return functools.reduce(lambda text, expression: re.sub(expression, b"", text), _VARYING, lines)


def habit_from(signature: Signature) -> float:
    """How often it takes. More of what the cluster stack and network cards say: its order tells how a link flapped."""
    if signature.kind in HEAVY or signature.kind.startswith(_OCCURRENCES):
        return np.inf
    return 5 * HABIT if _is_of_stack(signature) else HABIT


def _is_of_stack(signature: Signature) -> bool:
    is_own = bool(signature.programs) and all(program.startswith(tuple(STACK)) for program in signature.programs)
    return is_own or signature.kind.startswith((*NETWORK, "bridge_", "pmxcfs_", "cfs_", "etc_pve_"))


def find_news(records: Sequence[MatchedLine], index: SignatureIndex) -> list[MatchedLine]:
    """The records near which other lines matter: of a message that is a habit the first and the last that were read."""
    often = Counter(record.signature for record in records)
    habits = {signature.id for signature in index.signatures if often[signature.id] >= habit_from(signature)}
    alike: dict[object, list[MatchedLine]] = {}
    for record in (each for each in records if each.stamp is not None):
        content = (
            drop_varying(record.text[slice(*record.match or (0, 0))].encode())
            if record.signature in habits
            else id(record)
        )
        alike.setdefault((record.signature, record.host, record.fields.get("vmid"), content), [])[1:] = [
            record
        ]  # behind the first
    return [record for ends in alike.values() for record in ends]


def count_by_hour(shelf: EverydayLog, index: SignatureIndex, places: Numbers, near: Mask) -> Numbers:
    """Those of the places that stay, each now with the count and the last moment of those that it stands for.

    Minutes `near` news stay, and so does the last one before each pause: no recovery is hidden, nor what was said last.
    """
    columns, stays = shelf.columns, np.ones(len(shelf), np.bool_)
    counted = places[counted_signatures(index)[columns.signature[places]]]
    messages = columns.writer[counted] * len(index.signatures) + columns.signature[counted]
    for message, minutes in zip(*np.unique(messages, return_counts=True), strict=True):
        signature = index.signatures[message % len(index.signatures)]
        if minutes <= habit_from(signature):
            continue
        rows = counted[messages == message]
        gaps = columns.moment[rows[1:]] - columns.last[rows[:-1]]
        longest = (
            _PAUSE_US
            if _is_of_stack(signature)
            else np.clip(4 * np.sort(gaps)[len(gaps) // 2], _PAUSE_US, _LONG_PAUSE_US)
        )
        single = near[rows] | np.append((gaps > longest) | (gaps < 0) | (np.diff(columns.boot[rows]) != 0), True)
        hours = columns.moment[rows] // HOUR
        single |= np.isin(
            hours, hours[1:][gaps < -_LONG_PAUSE_US]
        )  # an hour that comes twice is dated by the lines around each
        if signature.everyday is not None:  # single retransmits must not add up to a storm
            single |= columns.times[rows] < DENSE
        begins = np.append(True, single[:-1] | single[1:] | (np.diff(hours) != 0))
        columns.times[rows[begins]] = np.add.reduceat(columns.times[rows], np.flatnonzero(begins))
        columns.last[rows[begins]] = np.maximum.reduceat(columns.last[rows], np.flatnonzero(begins))
        stays[rows] = begins
    return places[stays[places]]
