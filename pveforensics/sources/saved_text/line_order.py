"""Reverses logs that a pager, a log server or `journalctl -r` saved with the newest line first."""

import itertools
import tempfile
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats.months import month_number
from pveforensics.sources.saved_text.encodings import encode_text
from pveforensics.sources.saved_text.line_changes import LineChange

_PIECE = 16 << 20
"""This many characters are reversed at a time."""

_IN_MEMORY = 32 << 20
"""The pieces of a log with more bytes than this are kept in a temporary file."""

_ISO = LazyPattern(r"(?:[A-Z][a-z]{2} )?(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:[.,]\d+)?)")
_DAY = LazyPattern(r"([^\W\d_]{2,10})\.? +(\d{1,2})\.? (\d\d:\d\d:\d\d(?:[.,]\d+)?)")
_TIME_OF_DAY = LazyPattern(r"\d\d:\d\d:\d\d(?:[.,]\d+)?(?= )")
_UPTIME = LazyPattern(r"\[ *(\d{1,9})\.(\d{6})\]")
_NOT_A_RECORD = LazyPattern(r"-- |$")
"""This matches lines that belong to no record: empty lines and journalctl's boot separators."""
_BOOT = LazyPattern(r"-- Boot [0-9a-f]{32} --(?: (?=\S)|$)")


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that reverses the lines, if the time goes backward in nearly all places where it changes.

    It must go backward at least twice, and at least nine times as often as forward.
    """
    sample = lines[:400]
    stamps = [stamp for line in sample if (stamp := stamp_of(line))]
    if not stamps:
        stamps = [("", "", found[0]) for line in sample if (found := _TIME_OF_DAY.match(line))]
    falls = sum(before > after for before, after in itertools.pairwise(stamps))
    rises = sum(before < after for before, after in itertools.pairwise(stamps))
    return turn_lines if falls >= 2 and falls >= 9 * rises else None


def stamp_of(line: str) -> tuple[str, str, str] | None:
    """Return a sort key for the timestamp at the start of a line, or None. Keys are comparable within one file."""
    if found := _ISO.match(line):
        return found[1], "", found[2]
    if (found := _DAY.match(line)) and (month := month_number(found[1])):
        return f"{month:02}", found[2].zfill(2), found[3]
    if found := _UPTIME.match(line):
        return found[1].zfill(9), found[2], ""
    return None


def turn_lines(lines: Iterable[str]) -> Iterator[str]:
    """Yield the records in reverse order, keeping continuation lines below their record."""
    with tempfile.SpooledTemporaryFile(_IN_MEMORY) as waiting:
        ends = [0]
        for piece in _turn_pieces(lines):
            waiting.write(encode_text("\n".join(piece)))
            ends.append(waiting.tell())
        for start, end in reversed([*itertools.pairwise(ends)]):
            waiting.seek(start)
            yield from waiting.read(end - start).decode("utf-8", "surrogateescape").split("\n")


def _turn_pieces(lines: Iterable[str]) -> Iterator[Iterator[str]]:
    """Yield the log in pieces of limited size, with the records of each piece in reverse order."""
    records: list[list[str]] = []
    length = 0
    has_stamps = False
    boots = _BootMarkers()
    for line in lines:
        is_stamped = stamp_of(line) is not None
        if records and not is_stamped and _continues_record(line, has_stamps=has_stamps):
            records[-1].append(line)
        else:
            record = boots.start_record(line)
            if length > _PIECE:
                yield itertools.chain.from_iterable(reversed(records))
                records, length = [], 0
            records.append(record)
        length += len(line)
        has_stamps = has_stamps or is_stamped
    if records:
        boots.finish()
        yield itertools.chain.from_iterable(reversed(records))


def _continues_record(line: str, *, has_stamps: bool) -> bool:
    """Return whether a line without a timestamp is indented or, in a log with timestamps, was wrapped."""
    return line[:1].isspace() or (has_stamps and not _NOT_A_RECORD.match(line))


class _BootMarkers:
    """Moves each `-- Boot <id> --` prefix from the newest record of a host's boot to the oldest one."""

    def __init__(self) -> None:
        # Each host has its current marker and the record that was read last.
        self._by_host: dict[str, tuple[str, list[str]]] = {}

    def start_record(self, line: str) -> list[str]:
        """Return the record that this line begins, without its marker.

        The log is read newest first. When a host gets a new marker, its previous record was therefore the oldest of its
        boot and receives the previous marker.
        """
        found = _BOOT.match(line)
        text = line[found.end() :] if found else line
        if not text:
            # A marker on its own line names the boot above or below it, depending on whether `tac` or `journalctl`
            # reversed the log. It therefore shows only that another boot began.
            return ["-- Reboot --" if found else ""]
        record = [text]
        if found or self._by_host:
            host = " ".join(text.split(" ", 2)[1:2])
            marker, last = self._by_host.get(host, ("", record))
            if found and last is not record:
                last[0] = marker + last[0]
            self._by_host[host] = (found[0] if found else marker, record)
        return record

    def finish(self) -> None:
        """Put the marker of each host's oldest boot before its oldest record."""
        for marker, last in self._by_host.values():
            last[0] = marker + last[0]
