"""One event per message: copies in several files are merged, and the lines of a node get one order."""

import heapq
from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.clocks.dating.event_drafts import EventDraft
from pveforensics.grouping import group_by_key
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import HOUR, SECOND

_SAME = (
    3 * SECOND // 2
)  # two daemons stamp one message up to a second apart (the writer and the log), and whole seconds cut the rest off
_LATE_KERNEL = (
    180 * SECOND
)  # kernel lines of a boot carry rsyslog's start in text logs: up to minutes after the true time in the journal


def merge_copies(
    drafts: Mapping[str, Sequence[EventDraft]], rotated: Sequence[Sequence[ScannedLog]]
) -> list[EventDraft]:
    """All drafts by moment, each with its `seq`; one stands for all copies of a message."""
    sources: dict[str, set[tuple[str, int]]] = defaultdict(set)
    for draft in (draft for found in drafts.values() for draft in found):
        sources[draft.node].add(draft.source)
    ordered = (draft for path in sorted(drafts) for draft in drafts[path])
    groups = group_by_key(
        (_key(draft), draft) for draft in ordered if len(sources[draft.node]) > 1
    )  # else all are events of their own
    gone: set[int] = set()
    for group in groups.values():
        if len({draft.source for draft in group}) > 1:
            gone |= _merge_boot_separators(group) if group[0].record.kind == "boot_separator" else _merge_group(group)
    distinct = {path: [draft for draft in found if id(draft) not in gone] for path, found in drafts.items()}
    _order(distinct, rotated)
    return sorted(
        (draft for found in distinct.values() for draft in found),
        key=lambda draft: (draft.at is None, draft.us, draft.seq),
    )


def _key(draft: EventDraft) -> tuple[object, ...]:
    record = draft.record
    if record.kind == "syslog_nul_bytes":
        return record.kind, draft.evidence[0].path, record.line  # a hole in each file is a hole of its own
    if record.kind == "boot_separator" and _boot_id(draft):
        return draft.node, record.kind, _boot_id(draft)
    if draft.at is None:
        return draft.node, record.kind, draft.evidence[0].path, record.line
    return draft.node, record.kind, tuple(sorted(record.fields.items()))


def _boot_id(draft: EventDraft) -> str:
    return draft.record.fields.get("boot_id") or draft.record.boot_id


def _merge_boot_separators(group: Sequence[EventDraft]) -> set[int]:
    """A boot id is one boot, however many exports of the journal name it and whether or not they date the change."""
    if not _boot_id(group[0]):
        return set()
    original, *copies = sorted(
        group, key=lambda one: (one.at is None, one.resolution_us, one.us, one.evidence[0].path, one.record.line)
    )
    original.evidence.extend(line for copy in copies for line in copy.evidence)
    return {id(copy) for copy in copies}


def _merge_group(group: list[EventDraft]) -> set[int]:
    """Merge the copies in one group; returns the ids of the drafts that went into others. Finer stamps stay."""
    sources: dict[tuple[str, int], list[EventDraft]] = defaultdict(list)
    for draft in sorted(group, key=lambda draft: draft.us):
        draft.count_copies()
        sources[draft.source].append(draft)
    ranked = sorted(
        sources.items(), key=lambda item: (min(draft.resolution_us for draft in item[1]), -len(item[1]), item[0])
    )
    originals = ranked[0][1]
    reach = _SAME + (
        _LATE_KERNEL if any(draft.record.uptime_us is not None or len(draft.moments) > 1 for draft in group) else 0
    )
    may_be_early = any(draft.record.uptime_us is not None for draft in group)
    are_points = all(draft.last is None for draft in group)
    gone: set[int] = set()
    for source, copies in ranked[1:]:
        fresh: list[EventDraft] = []
        # a node may have a log for each of ten thousand tasks
        start = bisect_left(originals, copies[0].us - reach, key=lambda draft: draft.us) if are_points else 0
        for copy in copies:
            while start < len(originals) and (
                _end(originals[start]) < copy.us - reach or _has_a_copy_in_its_file(originals[start], copy, source)
            ):
                start += 1
            original = _original(
                copy, originals[start : start + 200], reach, source
            )  # a flood beyond is matched in order
            if original is None:
                fresh.append(copy)
            else:
                _merge_into(original, copy)
                gone.add(id(copy))
        pairs = _pairs_of_early_boot_lines(originals, fresh, source) if may_be_early else []
        for pair in pairs:
            early, late = sorted(pair, key=lambda draft: draft.us)
            _merge_into(early, late)
            gone.add(id(late))
        if pairs:
            originals = sorted(
                (draft for draft in (*originals, *fresh) if id(draft) not in gone), key=lambda draft: draft.us
            )
        else:
            for draft in fresh:
                insort(originals, draft, key=lambda draft: draft.us)
    return gone


def _pairs_of_early_boot_lines(
    originals: Sequence[EventDraft], fresh: Sequence[EventDraft], source: tuple[str, int]
) -> list[tuple[EventDraft, EventDraft]]:
    """Pairs by order of lines that the kernel buffered in early boot, if both sides hold as many: a wrong pair would join two boots."""
    pairs = list(
        zip([draft for draft in originals if source not in draft.counts and draft.count == 1], fresh, strict=False)
    )
    return pairs if len(pairs) == len(fresh) and all(_same_boot_line(one, other) for one, other in pairs) else []


def _same_boot_line(one: EventDraft, other: EventDraft) -> bool:
    uptimes = {draft.record.uptime_us for draft in (one, other)} - {None}
    early = len(uptimes) == 1 and all(uptime is not None and uptime <= 300 * SECOND for uptime in uptimes)
    return early and _same_sender(one, other) and abs(one.us - other.us) <= _LATE_KERNEL and one.log != other.log


def _end(draft: EventDraft) -> int:
    return max(draft.us, draft.last.us if draft.last is not None else 0)


def _has_a_copy_in_its_file(original: EventDraft, copy: EventDraft, source: tuple[str, int]) -> bool:
    """True if another line of the same log is the copy of this one: two equal lines of one log are two events."""
    return source in original.counts and original.count == 1 == copy.count


def _original(
    copy: EventDraft, originals: Sequence[EventDraft], reach: int, source: tuple[str, int]
) -> EventDraft | None:
    """The draft of which this one is a copy: of the same words, not yet matched by another line of its file, nearest in time."""
    best: EventDraft | None = None
    best_rank = (2, 0, 0, 0)
    for original in originals:
        if original.us > _end(copy) + reach or best_rank == (0, 0, 0, 0):
            break
        distance = _distance(original, copy)
        if distance is not None and distance <= _SAME and not _has_a_copy_in_its_file(original, copy, source):
            rank = (
                original.matched != copy.matched,
                source in original.counts,
                distance,
                abs(original.count - copy.count),
            )
            if rank < best_rank:
                best, best_rank = original, rank
    return best


def _distance(original: EventDraft, copy: EventDraft) -> int | None:
    """Microseconds between two drafts that can be the same message; None if they cannot."""
    if not _same_sender(original, copy) or (original.at is None) != (copy.at is None):
        return None
    if original.log == copy.log and (
        original.evidence[0].written != copy.evidence[0].written or original.record.text != copy.record.text
    ):
        return None
    if original.count > 1 or copy.count > 1:
        return max(original.us - _end(copy), copy.us - _end(original), 0)
    return min((abs(one - other) for one in original.moments for other in copy.moments), default=0)


def _same_sender(original: EventDraft, copy: EventDraft) -> bool:
    """False if process number or program differ where both are written."""
    one, other = original.record, copy.record
    if one.pid and other.pid and one.pid != other.pid:
        return False
    return not (one.program and other.program) or one.program.lower() == other.program.lower()


def _merge_into(original: EventDraft, copy: EventDraft) -> None:
    """Let the original stand for the copy too: it gets its evidence, and the larger of the counts of both files."""
    original.evidence.extend(copy.evidence)
    for each, count in copy.counts.items():
        original.counts[each] = original.counts.get(each, 0) + count
    original.count = max(original.count, *original.counts.values())
    original.moments |= copy.moments
    one, other = original.record, copy.record
    uptime = one.uptime_us if one.uptime_us is not None else other.uptime_us
    program, pid, boot_id = one.program or other.program, one.pid or other.pid, one.boot_id or other.boot_id
    original.record = replace(one, program=program, pid=pid, boot_id=boot_id, uptime_us=uptime)
    if copy.last is not None and (original.last is None or copy.last > original.last):
        original.last = copy.last


def _order(drafts: Mapping[str, list[EventDraft]], rotated: Sequence[Sequence[ScannedLog]]) -> None:
    """Number the drafts of each node: lines of one file keep their order, files are merged by time."""
    streams: dict[str, list[list[EventDraft]]] = defaultdict(list)
    for series in rotated:
        for node, stream in group_by_key(
            (draft.node, draft) for scan in reversed(series) for draft in drafts[scan.path]
        ).items():
            _set_sort_keys(stream)
            streams[node].append(stream)
    for of_node in streams.values():
        # at an equal stamp the file that began earlier comes first: a log may be rotated in the middle of a second
        of_node.sort(key=lambda stream: (_sort_key(stream[0]), stream[0].evidence[0].path))
        for number, draft in enumerate(heapq.merge(*of_node, key=_sort_key), 1):
            draft.seq = number


def _set_sort_keys(stream: Sequence[EventDraft]) -> None:
    """Give each draft its turn: its own moment, but not before the line above unless the clock fell back far; without one its neighbour's."""
    key = next((draft.at.us for draft in stream if draft.at is not None), None)
    for draft in stream:
        if draft.at is not None and key is not None and not key - HOUR <= draft.at.us <= key:
            key = draft.at.us
        draft.key = key


def _sort_key(draft: EventDraft) -> int:
    return draft.key if draft.key is not None else 1 << 62
