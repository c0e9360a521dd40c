"""Converts the machine-readable output of `journalctl` (JSON in any layout, `verbose`, `export`) into log lines."""

import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, groupby
from operator import itemgetter
from typing import Any, Self

import msgspec

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats.journal_line import JournalLineWriter, author_of_entry, verified_program
from pveforensics.sources.logs.scan.line_batches import LONGEST_LINE
from pveforensics.sources.saved_text.line_changes import RecordChange, split_lines

LONGEST_ENTRY = 4 << 20
"""Text beyond this many characters is not considered part of the same entry."""

_HEAD = r"\w{2,4} \d{4}-\d\d-\d\d \d\d:\d\d:\d\d\S* \S+ \[s="
_JSON = LazyPattern(r"\s*+(?:(?:data:|\x1e|[\[,])\s*+)?\{")
_CURSOR = "__CURSOR="
_EXPORT = LazyPattern(_CURSOR)
_BEGINS = (_JSON, LazyPattern(_HEAD), _EXPORT, LazyPattern("__REALTIME_TIMESTAMP="))
"""These match the beginning of an entry in each format. The last one applies if the cursors were removed."""
_OF_JOURNAL = LazyPattern(rf'"?__(?:REALTIME_TIMESTAMP"? ?[:=] ?"?\d{{5}}|CURSOR"? ?[:=])|{_HEAD}')
_FIELD = LazyPattern(
    r"^[ \t]*+([A-Z_][A-Z0-9_]{0,63})(?:=(.*)|\n[\s\S]{8}([\s\S]*?)(?=\n[A-Z_][A-Z0-9_]*+(?:=|\n)|\Z))", re.MULTILINE
)
"""This matches a field of `verbose` or `export`. A value after an eight-byte length may span several lines."""
_MESSAGE_FIELD = LazyPattern(r"MESSAGE(?<!_MESSAGE)(?!_)")
"""This matches the name of the message field, but not names such as `MESSAGE_ID`."""
_TIME_OF_CURSOR = LazyPattern(r"\bt=([0-9a-f]{1,14});")
_BETWEEN = LazyPattern(r'(?<=[^\\]"\}),\s*+(?=\{")')
"""This matches the comma between two entries of a list. Quotation marks within a message are escaped."""
_LONGEST_NUMBER = 17


class _EntryFields(msgspec.Struct, frozen=True, gc=False):
    """The fields of an entry that make up its log line. A missing field is empty."""

    message: str = msgspec.field(default="", name="MESSAGE")
    identifier: str = msgspec.field(default="", name="SYSLOG_IDENTIFIER")
    syslog_pid: str = msgspec.field(default="", name="SYSLOG_PID")
    host: str = msgspec.field(default="", name="_HOSTNAME")
    command: str = msgspec.field(default="", name="_COMM")
    pid: str = msgspec.field(default="", name="_PID")
    unit: str = msgspec.field(default="", name="_SYSTEMD_UNIT")
    boot: str = msgspec.field(default="", name="_BOOT_ID")
    cursor: str = msgspec.field(default="", name="__CURSOR")
    received: str = msgspec.field(default="", name="__REALTIME_TIMESTAMP")
    since_boot: str = msgspec.field(default="", name="__MONOTONIC_TIMESTAMP")
    printed: str = msgspec.field(default="", name="_SOURCE_MONOTONIC_TIMESTAMP")
    sent: str = msgspec.field(default="", name="_SOURCE_REALTIME_TIMESTAMP")


_NAMES = tuple(field.encode_name for field in msgspec.structs.fields(_EntryFields))
_FIELDS = (f"{name}=(?({group})(?!)|(.*+))" for group, name in enumerate(_NAMES, 1))
"""Each of these matches a used field with a group. `(?(n)(?!)|...)` fails if group n already has a value."""
_USED_FIELD = "|".join(f"(?:{'|'.join(alike)})" for _, alike in groupby(_FIELDS, key=itemgetter(0)))
"""Within parentheses, a common first character is compared only once, and most names begin with an underscore."""
_PLAIN_ENTRY = LazyPattern(rf"(?:\n(?:{_USED_FIELD}|[A-Z0-9_]++=.*+))*+")
"""This matches lines of `NAME=value`, each after a newline. Its groups are the first values of the used fields."""
_decode_entry = msgspec.json.Decoder(_EntryFields).decode


class JournalEntries(RecordChange):
    """Turns each entry into one log line at the position of its message, and its other lines into empty ones."""

    def __init__(self) -> None:
        self._writer = JournalLineWriter()
        self._begin = _JSON

    def find_change(self, lines: list[str]) -> Self | None:
        """Return this change if the lines are journal entries."""
        if not any(map(_OF_JOURNAL.search, lines)):
            return None
        begin = next((begin for begin in _BEGINS if any(map(begin.match, lines))), None)
        self._begin = begin or self._begin
        return self if begin else None

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        """Return the converted lines. Text before the first entry becomes empty lines."""
        self.damaged, self._writer = 0, JournalLineWriter()
        return self._convert_lines(lines)

    def convert_text(self, pieces: Iterable[str]) -> Iterator[str]:
        """Convert a text that arrives in pieces, with the same result as for its lines. An item may hold several lines.

        `export` has a line for each field, so it is much faster to cut it into entries than into lines.
        """
        self.damaged, self._writer = 0, JournalLineWriter()
        unread = iter(pieces)
        rest = ""
        while self._begin is _EXPORT and len(rest) <= LONGEST_LINE and (piece := next(unread, None)) is not None:
            *entries, rest = _split_export(rest + piece)
            yield from map(self._convert_export_entry, entries)
        # This is another format, the last entry, or everything from an entry on to which the length limits may apply.
        yield from self._convert_lines(split_lines(chain([rest], unread)))

    def _convert_export_entry(self, text: str) -> str:
        """Return the log line of an entry of `export` where its message was, with as many newlines as the entry."""
        is_intact = _EXPORT.match(text) and "\r" not in text
        fields = _read_plain_export(text.rstrip("\n")) if is_intact else None
        if fields is None:
            return "\n".join(self._lines_of_entry(text.split("\n")))
        message_at = _find_message(text)
        return "\n" * text.count("\n", 0, message_at) + self._line(fields) + "\n" * text.count("\n", message_at)

    def _convert_lines(self, lines: Iterable[str]) -> Iterator[str]:
        entries = self._group_entries(_split_list(lines) if self._begin is _JSON else lines)
        return chain.from_iterable(map(self._lines_of_entry, entries))

    def _group_entries(self, lines: Iterable[str]) -> Iterator[list[str]]:
        """Yield the lines of each entry. Text that belongs to no entry forms groups of its own."""
        begins_entry = self._begin.match
        entry: list[str] = []
        length = 0
        for line in lines:
            if entry and (begins_entry(line) or length > LONGEST_ENTRY):
                yield entry
                entry, length = [], 0
            entry.append(line)
            length += len(line) + 1
        if entry:
            yield entry

    def _lines_of_entry(self, entry: list[str]) -> list[str]:
        """Return the log line of an entry where its message was, padded with empty lines to keep line numbers."""
        is_json_line = len(entry) == 1 and self._begin is _JSON
        if is_json_line and (fields := _read_plain_json(entry[0])) is not None:
            return [self._line(fields)]
        text = "\n".join(entry)
        if "\r" in text:
            text = "\n".join(line.rstrip("\r") for line in entry)
        lines = [""] * len(entry)
        if self._begin.match(entry[0]) and (found := self._read_entry(text.rstrip("\n"))):
            message_index = text.count("\n", 0, _find_message(text))
            lines[message_index : message_index + 1] = [self._line(fields) for fields in found]
        return lines

    def _read_entry(self, text: str) -> list[_EntryFields]:
        """Return the fields of each entry in the text. If a field is repeated, its first value counts.

        Nearly all entries hold only plain text, and are read several times faster by skipping their unused fields.
        """
        if self._begin is _JSON:
            text = text[text.index("{") : text.rfind("}") + 1]
            plain = _read_plain_json(text)
            found = [plain] if plain is not None else [_used_fields(each) for each in _decode_objects(text)]
            self.damaged += not found
            return found
        plain = _read_plain_export(text) if self._begin is _EXPORT else None
        return [plain if plain is not None else _read_any_fields(text)]

    def _line(self, fields: _EntryFields) -> str:
        """Return the log line for the fields of an entry, or "" if it has no time, which counts as damage.

        If the entry lacks `__REALTIME_TIMESTAMP`, the time is taken from the `t=` part of its cursor.
        """
        received = _microseconds(fields.received)
        if received is None and (stated := _TIME_OF_CURSOR.search(fields.cursor)):
            received = int(stated[1], 16)
        if received is None:
            self.damaged += 1
            return ""  # A journal entry without a time proves nothing.
        program = verified_program(fields.identifier or fields.command, fields.unit)
        printed = _microseconds(fields.printed) if fields.printed else None
        return self._writer.line(
            received,
            fields.message.replace("\n", " ").replace("\t", " "),  # An editor may have inserted tabs.
            author_of_entry(fields.host, program, fields.pid or fields.syslog_pid),
            fields.boot,
            since_boot=None if printed is None else _microseconds(fields.since_boot),
            printed=printed,
            sent=_microseconds(fields.sent),
        )


def _split_export(text: str) -> list[str]:
    """Split a text before each line that begins an entry of `export`. The newlines at the cuts are dropped."""
    first, *others = text.split(f"\n{_CURSOR}")
    return [first, *(_CURSOR + other for other in others)]


def _find_message(entry: str) -> int:
    """Return the position of the message field in an entry, or 0 if it has none."""
    message = _MESSAGE_FIELD.search(entry)
    return message.start() if message else 0


def _read_plain_json(text: str) -> _EntryFields | None:
    """Return the fields of a single intact JSON object, or None unless all used fields are strings."""
    try:
        return _decode_entry(text)
    except (msgspec.DecodeError, RecursionError, UnicodeError):
        return None


def _read_plain_export(text: str) -> _EntryFields | None:
    """Return the fields of an entry of `export`, or None unless each of its lines is `NAME=value`."""
    entry = _PLAIN_ENTRY.fullmatch(f"\n{text}")
    return _EntryFields(*entry.groups("")) if entry else None


def _read_any_fields(text: str) -> _EntryFields:
    """Return the fields of an entry of `verbose` or `export`, which may be indented, binary or incomplete."""
    fields = {name: value or more for name, value, more in reversed(_FIELD.findall(text))}
    # `verbose` has no field for the time of receipt, but the cursor in its first line states it in hexadecimal.
    if stated := _TIME_OF_CURSOR.search(text.partition("\n")[0]):
        fields.setdefault("__REALTIME_TIMESTAMP", str(int(stated[1], 16)))
    return _used_fields(fields)


def _used_fields(fields: Mapping[str, Any]) -> _EntryFields:
    """Return the fields that make up a log line, each as text."""
    return _EntryFields(*(_field_text(fields.get(name)) for name in _NAMES))


def _microseconds(text: str) -> int | None:
    """Return the value of a time field, or None if it is missing or damaged."""
    return int(text) if text.isdecimal() and len(text) <= _LONGEST_NUMBER else None


def _split_list(lines: Iterable[str]) -> Iterator[str]:
    """Put each entry of a long single-line JSON list on its own line. Such a line arrives in several pieces."""
    begun = ""
    for line in lines:
        is_piece = len(line) >= LONGEST_LINE
        if not begun and not is_piece:
            yield line
            continue
        *entries, rest = _BETWEEN.split(begun + line)
        yield from entries
        begun = rest if is_piece and len(rest) <= LONGEST_ENTRY else ""
        if not begun:
            yield rest
    if begun:
        yield begun


def _field_text(value: Any) -> str:
    """Return the value of a field as text.

    journalctl writes binary data as a list of bytes, a repeated field as a list of which the first value counts, and an
    oversized value as null.
    """
    if isinstance(value, list) and value:
        if isinstance(value[0], int):
            return bytes(code & 255 for code in value if isinstance(code, int)).decode("utf-8", "replace")
        return _field_text(value[0])
    return str(value) if isinstance(value, str | int) else ""


def _decode_objects(text: str) -> list[Mapping[str, Any]]:
    """Decode JSON objects that are separated by commas. Return [] if any of them is damaged."""
    try:
        found: list[Mapping[str, Any]] = msgspec.json.decode(f"[{text}]", type=list[dict[str, Any]])
    except (msgspec.DecodeError, RecursionError, UnicodeError):
        return []
    return found
