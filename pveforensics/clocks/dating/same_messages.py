"""Messages that stand in several files of a node: people attach one log as text and as an export, written in two zones."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from msgspec import Struct

from pveforensics.clocks.dating.years import StampYears
from pveforensics.grouping import group_by_key
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import DAY, SECOND


class ToldMessage(NamedTuple):
    """When a message was written, by the stamp or in UTC, and by which process, if that stands there."""

    at: int
    pid: str


MessagesByWords = Mapping[tuple[str, ...], Sequence[ToldMessage]]


class ObservedOffset(NamedTuple):
    """At this local time the clock stood this far east of UTC; `what` shows it."""

    local: int
    offset: int
    what: str = ""


class MessagesOfLog(Struct, frozen=True):
    """The messages of a log by their words: those with an absolute stamp, and those in local time."""

    absolute: MessagesByWords
    local: MessagesByWords


def collect_messages(scan: ScannedLog, book: StampYears) -> MessagesOfLog:
    """The messages of a log that can be told from one another."""
    absolute: dict[tuple[str, ...], list[ToldMessage]] = defaultdict(list)
    local: dict[tuple[str, ...], list[ToldMessage]] = defaultdict(list)
    for record in scan.records:
        if record.stamp is None or not record.text or record.count > 1 or record.stamp.resolution_us > 60 * SECOND:
            continue  # a line of a task's log is known by the begin of its task alone
        content = (record.signature, *record.fields.values())
        if record.stamp.epoch_us is not None:
            absolute[content].append(ToldMessage(record.stamp.epoch_us, record.pid))
        elif record.stamp.month is not None and (at := book.at(record.line, record.stamp)) is not None:
            local[content].append(ToldMessage(at, record.pid))
    # what a log says very often tells no moments apart
    return MessagesOfLog(
        *({content: times for content, times in each.items() if len(times) <= 8} for each in (absolute, local))
    )


def join_messages(parts: Iterable[MessagesByWords]) -> dict[tuple[str, ...], list[ToldMessage]]:
    """The messages of several logs."""
    return group_by_key((content, each) for part in parts for content, times in part.items() for each in times)


def compare_messages(
    local: MessagesByWords, known: MessagesByWords, round_offset: Callable[[int, int], int | None]
) -> list[list[ObservedOffset]]:
    """For each message in local time that is `known` in UTC too the offsets that this may prove."""
    found = []
    for content in sorted(local.keys() & known.keys()):
        pairs = (
            (one, other)
            for one in local[content]
            for other in known[content]
            if not (one.pid and other.pid) or one.pid == other.pid
        )
        # two daemons stamp one message up to a second apart, and whole seconds cut the rest off
        offsets = ((one.at, round_offset(one.at - other.at, 2 * SECOND)) for one, other in pairs)
        found.append([ObservedOffset(at, offset) for at, offset in offsets if offset is not None])
    return found


def agreed_offsets(compared: Sequence[Sequence[ObservedOffset]]) -> list[ObservedOffset]:
    """Of each day the offset that most messages prove; nothing if less than half of all messages are in it."""
    votes: dict[int, Counter[int]] = defaultdict(Counter)
    for each in compared:
        for day, offset in {(seen.local // DAY, seen.offset) for seen in each}:
            votes[day][offset] += 1
    of_day = {day: min(counts, key=lambda offset: (-counts[offset], offset)) for day, counts in votes.items()}
    agreed = [next((seen for seen in each if of_day[seen.local // DAY] == seen.offset), None) for each in compared]
    found = [seen for seen in agreed if seen is not None]
    return found if 2 * len(found) >= len(compared) else []


def rank_by_trust(scans: Iterable[ScannedLog]) -> Sequence[ScannedLog]:
    """The logs, those first that the node itself wrote: `journalctl` prints in the zone of whoever asks."""
    return sorted(
        scans, key=lambda scan: ("journal" in scan.kind or "journal" in scan.path.lower(), -scan.lines, scan.path)
    )
