"""Collects the records of one file with their neighboring lines, folds storms, and drops duplicates."""

from __future__ import annotations

import functools
import re
import sys
from bisect import bisect_left
from collections import Counter, defaultdict, deque
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.raw_lines import shown_fields
from pveforensics.model import NO_FIELDS
from pveforensics.rulepack.signatures import LONGEST_MESSAGE, Signature
from pveforensics.sources.logs.coverage import comparable_time
from pveforensics.sources.logs.formats.line import ParsedLine
from pveforensics.sources.logs.scan.cpu import require_cpu_for_numpy
from pveforensics.sources.logs.scan.state_lines import STATE_KINDS, StateLine, StateLines
from pveforensics.sources.readings import MatchedLine, WrittenStamp
from pveforensics.timebase import MINUTE, SECOND

if TYPE_CHECKING:
    from pveforensics.sources.logs.routine.gathered import RoutineCollector

LONGEST_TEXT = 4096
"""The number of characters that are kept of a record's own line."""

_LONGEST_FIELD = 16_384
"""A failed start logs the whole command line of QEMU, and only then its reason."""

LONGEST_NEIGHBOUR = 500
NEIGHBOURS = 2
FOLD_ALL_FROM = 100_000
"""The number of records in a file from which every signature is counted by the minute."""

HABIT = 1_000
"""The number of records of one signature from which identical messages are counted by the minute.

From twice as many, they are counted by ten minutes. A daemon may repeat an error every ten seconds for months.
"""

MOST_RECORDS = 300_000
_SEPARATOR = "boot_separator"
_MOUNT_POINT = re.compile(r"/mnt/pve/[\w.-]+")
_TWIN = re.compile(
    r"(?:(?P<level>emerg|alert|crit|error|warning|notice|info|debug) +)?(?P<body>\[[A-Z]+ *\].*)", re.DOTALL
)


def record_of_match(
    signature: Signature, match: re.Match[str], line: ParsedLine, number: int, text: str, offset: int, **more: Any
) -> MatchedLine:
    """Return the record for a line that a signature matches.

    `offset` is the position of the searched message in `text`.
    """
    once = sys.intern  # The same nodes and programs appear in thousands of lines.
    is_cut = match.end() == LONGEST_MESSAGE
    fields = _fields_to_end(match) if is_cut else _shared_fields(*match.groupdict().items())
    span = _shared_span(match.start() + offset, match.end() + offset)
    return MatchedLine(
        signature.kind,
        signature.id,
        number,
        line.stamp,
        once(line.host),
        once(line.program),
        once(line.pid),
        text[:LONGEST_TEXT],
        shown_fields(fields, text[: _LONGEST_FIELD + offset if is_cut else LONGEST_TEXT]),
        span if span[1] <= LONGEST_TEXT else None,
        uptime_us=line.uptime_us,
        **more,
    )


def _fields_to_end(match: re.Match[str]) -> dict[str, str]:
    """Return the groups of a match, of which the last continue past the searched part of their message."""
    groups = (name for name, value in match.groupdict().items() if value is not None)
    ends = {name: _LONGEST_FIELD if match.end(name) == LONGEST_MESSAGE else match.end(name) for name in groups}
    return {name: match.string[match.start(name) : end] for name, end in ends.items()}


@functools.lru_cache(maxsize=2**9)
def _shared_fields(*groups: tuple[str, str | None]) -> Mapping[str, str]:
    """Return one mapping for all lines with these groups, because the fields are the largest part of a record."""
    return {name: sys.intern(value) for name, value in groups if value is not None}


@functools.lru_cache(maxsize=2**9)
def _shared_span(start: int, end: int) -> tuple[int, int]:
    """Return one tuple for all matches at this position."""
    return start, end


class RecordDraft(Struct):
    """A record that may still gain following lines and repetitions.

    Repetitions with a log level are counted separately in `leveled`, because they may be corosync 2 duplicates.
    """

    record: MatchedLine
    after: list[str]
    count: int = 0
    leveled: int = 0
    last: WrittenStamp | None = None
    last_line: int = 0

    def repeat(self, times: int, line: int, stamp: WrittenStamp | None, *, leveled: bool | None = None) -> None:
        """Count `times` more occurrences of this record, the last of them at the given line and timestamp.

        Calls may come in any order. corosync 2 logs each message both with and without a log level, so the two forms
        are counted separately. `leveled` names the form. If it is None, the more frequent form so far is assumed.
        """
        if leveled is None:
            leveled = self.leveled > self.count
        if leveled:
            self.leveled += times
        else:
            self.count += times
        if stamp is not None and line >= self.last_line:
            self.last, self.last_line = stamp, line

    def finished(self) -> MatchedLine:
        """Return the finished record."""
        return replace(self.record, after=tuple(self.after), count=max(self.count, self.leveled), last=self.last)


class LogRecords:
    """Receives all lines as context and the matches as records, both in file order."""

    def __init__(self, *, keeps_routine: bool = False) -> None:
        """Start without records. With `keeps_routine`, routine lines are stored separately."""
        self.routine: RoutineCollector | None = None
        if keeps_routine:
            require_cpu_for_numpy()
            from pveforensics.sources.logs.routine import gathered  # noqa: PLC0415 - numpy only where a long log is read

            self.routine = gathered.RoutineCollector()
        self.drafts: list[RecordDraft] = []
        self.is_padded = False
        """Whether empty lines only keep the line numbers of a restored file, so that they are no context."""
        self.lost = 0
        self.boot_ids: dict[str, str] = {}
        """The current boot ID of each host. The empty name applies to all other hosts."""
        self._recent: deque[tuple[int, str]] = deque(maxlen=8)
        self._waiting: list[tuple[RecordDraft, int]] = []
        self._storms: dict[tuple[object, ...], RecordDraft] = {}
        self._state_lines: dict[str, StateLines] = defaultdict(StateLines)
        self._records_of: Counter[str] = Counter()
        self._twins: dict[tuple[str, str, bool], tuple[int, int]] = {}
        """The last second and the number of unpaired lines for each corosync message, with or without its level."""

    def routine_lines(self, signature: Signature, text: str) -> RoutineCollector | None:
        """Return the collector for a complete line that the signature matches, if it is stored as routine."""
        return self.routine if signature.everyday is not None and text.endswith(signature.everyday) else None

    def neighbour(self, number: int, text: str) -> None:
        """Remember a physical line as context for the records around it."""
        if self.is_padded and not text:
            return
        self._recent.append((number, text))
        if self._waiting:
            for draft, _ in self._waiting:
                draft.after.append(text[:LONGEST_NEIGHBOUR])
            self._waiting = [(draft, wanted - 1) for draft, wanted in self._waiting if wanted > 1]

    def forget_neighbours(self) -> None:
        """Forget the context after lines were skipped, because the next line is not adjacent to the earlier ones."""
        self._recent.clear()
        self._waiting.clear()

    def add(
        self,
        number: int,
        text: str,
        line: ParsedLine,
        signature: Signature,
        match: re.Match[str],
        *,
        boot: int,
        offset: int,
        count: int = 1,
    ) -> RecordDraft | None:
        """Add a line that a signature matched, and return the record that now counts it.

        To bound the number of records, frequent lines only raise the count of an earlier record of the same minute.
        This applies to messages known to come in floods (storms), to all lines once the file has very many records, and
        to identical messages of a frequent signature, which are eventually grouped by ten minutes. Lines that set a
        state are folded only by `StateLines`.

        The result is None for a line that corosync logged twice, or at the record limit. `offset` is the position of
        the searched message in `text`, and `count` is its number of occurrences.
        """
        if signature.kind in STATE_KINDS and line.stamp is not None:
            record = record_of_match(
                signature, match, line, number, text, offset, boot=boot, boot_id=self._boot_id(line.host)
            )
            return self._add_state_line(record, line, comparable_time(line.stamp)[1], count)
        is_storm = signature.storm or len(self.drafts) >= FOLD_ALL_FROM
        earlier_records = self._records_of[signature.id]
        leveled = False
        keys: list[tuple[object, ...]] = []
        if is_storm or earlier_records >= HABIT:
            leveled = is_leveled(line.program, line.message)
            # A storm is folded whatever its text. Other lines are folded only into a record with the same message.
            message = () if is_storm else (line.message,)
            widths_in_minutes = (1, 10) if message and earlier_records >= 2 * HABIT else (1,)
            # Folding the errors of different pool members, peers or mounts would hide all but the first.
            member = _member_of(match)
            keys = [
                (signature.id, line.host, line.program, boot, member, _minutes_of_stamp(line.stamp, width), *message)
                for width in widths_in_minutes
            ]
        elif self._is_second_copy(line):
            return None
        for key in keys:
            if key in self._storms:
                self._storms[key].repeat(count, number, line.stamp, leveled=leveled)
                return self._storms[key]
        draft = self._keep(
            record_of_match(signature, match, line, number, text, offset, boot=boot, boot_id=self._boot_id(line.host))
        )
        if draft is not None:
            self._records_of[signature.id] += 1
            draft.repeat(count, number, None, leveled=leveled)
            if keys:
                self._storms[keys[-1]] = draft
        return draft

    def _add_state_line(self, record: MatchedLine, line: ParsedLine, at_us: int, count: int) -> RecordDraft | None:
        if self._is_second_copy(line):
            return None
        states = self._state_lines[record.host]
        message = record.signature, record.boot, line.message
        is_frequent = self._records_of[record.signature] >= HABIT
        if is_frequent and (repeated := states.record_to_repeat(message, at_us)):
            repeated.repeat(count, record.line, record.stamp)
            return repeated
        draft = self._keep(record)
        if draft is not None:
            self._records_of[record.signature] += 1
            draft.repeat(count, record.line, None)
            self._discard(states.add(StateLine(message, at_us, draft)))
        return draft

    def _discard(self, folded: Sequence[RecordDraft]) -> None:
        """Remove records that others now count. They are among the latest ones."""
        if folded:
            first = bisect_left(self.drafts, folded[0].record.line, key=lambda draft: draft.record.line)
            unwanted = set(map(id, folded))
            self.drafts[first:] = [draft for draft in self.drafts[first:] if id(draft) not in unwanted]

    def _boot_id(self, host: str) -> str:
        return self.boot_ids.get(host) or self.boot_ids.get("", "")

    def add_boot(self, number: int, text: str, boot_id: str, boot: int, host: str) -> RecordDraft | None:
        """Add the record for a boot separator. `host` is empty if it is unknown."""
        fields = {"boot_id": boot_id} if boot_id else NO_FIELDS
        draft = self._keep(
            MatchedLine(_SEPARATOR, _SEPARATOR, number, None, host, "", "", text, fields, boot=boot, boot_id=boot_id)
        )
        if draft is not None:
            draft.repeat(1, number, None)
        return draft

    def _keep(self, record: MatchedLine) -> RecordDraft | None:
        """Store a record with its neighboring lines, or return None at the record limit."""
        if len(self.drafts) >= MOST_RECORDS:
            self.lost += 1
            return None
        before = tuple(near[:LONGEST_NEIGHBOUR] for at, near in self._recent if at < record.line)[-NEIGHBOURS:]
        after = [near[:LONGEST_NEIGHBOUR] for at, near in self._recent if at > record.line][:NEIGHBOURS]
        draft = RecordDraft(replace(record, before=before), after)
        if len(after) < NEIGHBOURS:
            self._waiting.append((draft, NEIGHBOURS - len(after)))
        self.drafts.append(draft)
        return draft

    def _is_second_copy(self, line: ParsedLine) -> bool:
        """Return whether a line is a duplicate.

        Under systemd, corosync 2 logs each line twice, once with its level (corosync pull request 368). The later line
        is the duplicate.
        """
        if line.program != "corosync" or not (found := _TWIN.match(line.message.lstrip())):
            return False
        own_key, twin_key = (
            (line.pid, found["body"].rstrip(), leveled)
            for leveled in (found["level"] is not None, found["level"] is None)
        )
        second = comparable_time(line.stamp)[1] // SECOND if line.stamp else 0
        at, unpaired = self._twins.get(twin_key, (0, 0))
        if unpaired and abs(second - at) <= 1:
            self._twins[twin_key] = at, unpaired - 1
            return True
        # Twins are at most a second apart, so old entries can be dropped to limit the memory use.
        if len(self._twins) > 4096:
            self._twins.clear()
        at, unpaired = self._twins.get(own_key, (0, 0))
        self._twins[own_key] = second, unpaired + 1 if abs(second - at) <= 1 else 1
        return False


def is_leveled(program: str, message: str) -> bool:
    """Return whether a line is the copy with a log level that corosync 2 writes to stderr in addition to syslog."""
    found = _TWIN.match(message.lstrip()) if program == "corosync" else None
    return found is not None and found["level"] is not None


def _member_of(match: re.Match[str]) -> tuple[str, ...]:
    """Return the pool member, the peer address or the mounted storage that a line is about."""
    members = tuple(match[name] for name in ("vdev", "addr") if name in match.re.groupindex)
    mount = _MOUNT_POINT.search(match.string)
    return (*members, mount[0]) if mount else members


def _minutes_of_stamp(stamp: WrittenStamp | None, width: int) -> tuple[str, int] | None:
    """Return a key that all timestamps in the same interval of `width` minutes share, or None without a timestamp."""
    if stamp is None:
        return None
    kind, value = comparable_time(stamp)
    return kind, value // (width * MINUTE)
