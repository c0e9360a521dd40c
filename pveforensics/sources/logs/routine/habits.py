"""Handles habits, which are messages that a node repeats for days.

Their lines do not count as separate events. They are counted by the minute, or by the hour while nothing else happens.
"""

import functools
import re
from collections import Counter
from collections.abc import Sequence

import numpy as np

from pveforensics.rulepack.signatures import Signature, SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Mask, Numbers, counted_signatures
from pveforensics.sources.logs.routine.near_events import DENSE, HEAVY, NETWORK, STACK
from pveforensics.sources.logs.scan.state_lines import STATE_KINDS
from pveforensics.sources.readings import MatchedLine
from pveforensics.timebase import HOUR, SECOND

HABIT = 200
"""The number of lines from which a message is counted by the minute, and of minutes from which by the hour."""

_LONG_PAUSE_US, _PAUSE_US = 180 * SECOND, 65 * SECOND
"""The longest pause between two lines of one ongoing problem, as the trackers see it.

The shorter limit applies to the cluster stack.
"""

_VARYING = (rb"\[[ \d][ \d.]+\]", rb"0x(?<=[ =(:@]0x)[0-9a-f]+\b", rb"_1\d{9}__", rb"\d(?<=[ =(:@]\d)\d{4,12}\b")
"""The parts of a message that vary between repetitions.

These are PIDs other than 1, kernel uptimes, memory addresses, the time in a snapshot name, and long numbers.
"""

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
    "corosync_",
    "recorder.",
)
"""Prefixes of the event kinds for which trackers treat every line as a separate event, however many there are."""


def drop_varying(lines: bytes) -> bytes:
    """Remove the parts that vary between the lines of a habit.

    Separate patterns that each begin with a literal are many times faster than one combined pattern.
    """
    return functools.reduce(lambda text, expression: re.sub(expression, b"", text), _VARYING, lines)


def habit_from(signature: Signature) -> float:
    """Return how often a message must repeat to be treated as background noise (a habit) instead of as events.

    The result is infinite for messages of which every line matters, such as a boot or a change of a state. It is five
    times higher for the other messages of the cluster stack and of NICs.
    """
    if signature.kind in HEAVY or signature.kind in STATE_KINDS or signature.kind.startswith(_OCCURRENCES):
        return np.inf
    return 5 * HABIT if _is_of_stack(signature) else HABIT


def _is_of_stack(signature: Signature) -> bool:
    """Return whether a signature is about the cluster stack or the network, by its programs or by its event kind."""
    is_own = bool(signature.programs) and all(program.startswith(tuple(STACK)) for program in signature.programs)
    return is_own or signature.kind.startswith((*NETWORK, "bridge_", "pmxcfs_", "cfs_", "etc_pve_"))


def find_news(records: Sequence[MatchedLine], index: SignatureIndex) -> list[MatchedLine]:
    """Return the dated log records that count as events, around which routine lines are worth keeping.

    Every record counts, except for a message that repeats so often that it is background noise (a habit). Its records
    are grouped by host, guest and text, without varying parts such as PIDs, and only the first and last of a group
    count.
    """
    habits = _find_habits(records, index)
    alike: dict[object, list[MatchedLine]] = {}
    for record in (each for each in records if each.stamp is not None):
        content = (
            drop_varying(record.text[slice(*record.match or (0, 0))].encode())
            if record.signature in habits
            else id(record)
        )
        # The slice keeps the first record and replaces the last one.
        alike.setdefault((record.signature, record.host, record.fields.get("vmid"), content), [])[1:] = [record]
    return [record for ends in alike.values() for record in ends]


def _find_habits(records: Sequence[MatchedLine], index: SignatureIndex) -> set[str]:
    """Return the IDs of the signatures that a log repeats so often that they are background noise."""
    if len(records) < HABIT:  # This spares each of thousands of task logs a pass over all signatures.
        return set()
    often = Counter(record.signature for record in records)
    return {signature.id for signature in index.signatures if often[signature.id] >= habit_from(signature)}


def count_by_hour(log: RoutineLog, index: SignatureIndex, places: Numbers, near: Mask) -> Numbers:
    """Merge the per-minute rows of messages that repeat for a long time into one row per hour.

    `places` are the positions of the selected rows in the log, and those that remain are returned. The count and the
    last time of each remaining row are updated in place. Rows that are `near` an event are not merged, nor is the last
    one before a pause or a reboot, so that neither a recovery nor the last message is hidden.
    """
    columns, stays = log.columns, np.ones(len(log), np.bool_)
    counted = places[counted_signatures(index)[columns.signature[places]]]
    # Each pair of writer and signature is encoded as one number.
    messages = columns.writer[counted] * len(index.signatures) + columns.signature[counted]
    for message, minutes in zip(*np.unique(messages, return_counts=True), strict=True):
        signature = index.signatures[message % len(index.signatures)]
        if minutes <= habit_from(signature):
            continue
        rows = counted[messages == message]
        gaps = columns.moment[rows[1:]] - columns.last[rows[:-1]]
        # Outside the cluster stack, a pause is a gap of more than four times the median, within fixed bounds.
        longest_pause = (
            _PAUSE_US
            if _is_of_stack(signature)
            else np.clip(4 * np.sort(gaps)[len(gaps) // 2], _PAUSE_US, _LONG_PAUSE_US)
        )
        stays_unfolded = near[rows] | np.append(
            (gaps > longest_pause) | (gaps < 0) | (np.diff(columns.boot[rows]) != 0), True
        )
        hours = columns.moment[rows] // HOUR
        # An hour that occurs twice is not folded, because the surrounding lines must date each occurrence.
        stays_unfolded |= np.isin(hours, hours[1:][gaps < -_LONG_PAUSE_US])
        if signature.everyday is not None:  # Isolated retransmits must not add up to a storm.
            stays_unfolded |= columns.times[rows] < DENSE
        begins_group = np.append(True, stays_unfolded[:-1] | stays_unfolded[1:] | (np.diff(hours) != 0))
        columns.times[rows[begins_group]] = np.add.reduceat(columns.times[rows], np.flatnonzero(begins_group))
        columns.last[rows[begins_group]] = np.maximum.reduceat(columns.last[rows], np.flatnonzero(begins_group))
        stays[rows] = begins_group
    return places[stays[places]]
