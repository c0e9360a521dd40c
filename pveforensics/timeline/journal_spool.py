"""Keeps the whole entries of each log in an anonymous temporary file, until it is known which node wrote them."""

import itertools
import re
import tempfile
from collections.abc import Iterable, Iterator

import msgspec
import numpy as np

from pveforensics.common.log_masking import LogMasker
from pveforensics.common.masking import UNIT
from pveforensics.common.raw_lines import CONTINUATION
from pveforensics.common.typed_input import omit_failed_logins
from pveforensics.errors import UsageError
from pveforensics.sources.logs.coverage import comparable_time
from pveforensics.sources.logs.formats.line import ParsedLine
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.sources.logs.journal.entries import EntryColumns, FieldValues
from pveforensics.sources.logs.journal.fields import NO_NUMBER
from pveforensics.sources.logs.scan.boot_separators import SEPARATOR
from pveforensics.timeline.line_parts import NumberedFile, decode_lines, message_start

_BLOCK_ENTRIES = 1_024
_TAG = re.compile(r" (?P<program>\S+?)(?:\[\d+\])?: ?$")
_REMARK_OF_JOURNALCTL = re.compile(r"-- (?:(?:Logs|Journal) begins? at .*|No entries) --")


class LogEntry(msgspec.Struct, array_like=True, gc=False):
    """One message with its header.

    `at` is the time on the node's clock. In a text log, it is first a value of `comparable_time` in the format with the
    number `form`. `written` is the timestamp of a text line, and is kept only if the line cannot be dated.
    """

    at: int
    host: str
    program: str
    pid: str
    message: str
    logged: str = ""
    """The message before it was masked, if that has changed it."""
    separator: str = ""
    """The line of journalctl that precedes the first entry of a boot."""
    boot: str = ""
    monotonic: int = 0
    received: int = 0
    line: int = 0
    form: int = 0
    written: str = ""


class EntrySpool:
    """Collects the masked entries of all logs. `services` are their programs and the units that they name."""

    def __init__(self, folder: str | None) -> None:
        self.files: list[SpooledLog] = []
        self.services: set[str] = set()
        self._folder = folder or tempfile.gettempdir()
        self._file = tempfile.TemporaryFile(dir=folder, buffering=0)  # noqa: SIM115 - closed by `close`
        self._decoder = msgspec.msgpack.Decoder(list[LogEntry])
        self._failed: OSError | None = None

    def open(self, path: str) -> "SpooledLog":
        """Return the sink for the file at `path`."""
        if self.files:
            self.files[-1].finish()
        self.files.append(SpooledLog(path, self))
        return self.files[-1]

    def finish(self) -> None:
        """Finish the last file. Raises UsageError if the entries could not be stored."""
        if self.files:
            self.files[-1].finish()
        if self._failed:
            raise UsageError(
                f"Cannot write a temporary file to {self._folder}: {self._failed.strerror or self._failed}. "
                "Use a directory with free space for twice the uncompressed logs, with -o or TMPDIR."
            )

    def write(self, entries: list[LogEntry]) -> tuple[int, int]:
        """Store a block, and return its offset and size. `finish` raises the error, which is not the fault of a log."""
        self.services.update(entry.program for entry in entries)
        self.services.update(UNIT.findall("\n".join({entry.message for entry in entries})))
        offset = self._file.tell()
        data = msgspec.msgpack.encode(entries)
        try:
            while data:
                data = data[self._file.write(data) :]
        except OSError as error:
            self._failed = error
        return offset, self._file.tell() - offset

    def read(self, offset: int, size: int) -> list[LogEntry]:
        """Return a stored block."""
        self._file.seek(offset)
        return self._decoder.decode(self._file.read(size))

    def close(self) -> None:
        """Close the temporary file, which frees its disk space."""
        self._file.close()


class SpooledLog(NumberedFile):
    """Receives one file from the scan, either as the entries of a journal or as lines of text."""

    def __init__(self, path: str, spool: EntrySpool) -> None:
        super().__init__(path, {"": 0})
        self.is_journal = False
        self.writers: set[str] = set()
        """The host names in the entries."""
        self.last_times: dict[str, int] = {}
        """The time of the last entry of each boot in a journal, in the order of the boots."""
        self._spool = spool
        self._blocks: list[tuple[int, int]] = []
        self._masker = LogMasker()
        self._reader = LineReader()
        self._waiting: list[LogEntry] = []
        self._further_lines: list[str] = []
        self._indent = 0
        self._separator = ""
        self._separators: dict[str, str] = {}

    def blocks(self) -> Iterator[list[LogEntry]]:
        """Yield the stored entries in the order of the file."""
        return itertools.starmap(self._spool.read, self._blocks)

    def journal(self, entries: EntryColumns, fields: FieldValues) -> None:
        """Store all entries of a binary journal or of its table."""
        self.is_journal = True
        for begin in range(0, len(entries.at), _BLOCK_ENTRIES):
            block = list(_journal_entries(entries, slice(begin, begin + _BLOCK_ENTRIES), fields))
            self.last_times.update((entry.boot, entry.received) for entry in block)
            self._store(block)

    def text(self, first: int, data: bytes) -> None:
        """Add complete lines, numbered from `first`. `data` has no final newline."""
        for number, line in enumerate(decode_lines(data), first):
            # The further lines of a message can look like anything, also like a log line.
            if self._waiting and line.startswith(CONTINUATION) and line[: self._indent].isspace():
                self._further_lines.append(line[self._indent :])
            elif line.strip() and not _REMARK_OF_JOURNALCTL.fullmatch(line):
                self._add_line(number, line)

    def finish(self) -> None:
        """Store the entries that wait for further lines."""
        self._end_message()
        self._store(self._waiting)
        self._waiting = []

    def _add_line(self, number: int, text: str) -> None:
        if found := SEPARATOR.match(text):
            self._separator = f"-- Boot {found['id']} --" if found["id"] else "-- Reboot --"
            text = text[found.end() :].lstrip()
        read = self._reader.read(text)
        if read is not None and read[1].stamp is not None:
            self._begin_entry(number, text, read[1])
        elif text and self._waiting:
            self._further_lines.append(text.lstrip())

    def _begin_entry(self, number: int, text: str, line: ParsedLine) -> None:
        assert line.stamp is not None
        self._end_message()
        self._indent = message_start(text, line)
        # The parsed program is normalized, and the tag is as it was logged.
        tag = _TAG.search(text, 0, self._indent)
        entry = LogEntry(
            comparable_time(line.stamp)[1],
            line.host,
            tag["program"] if tag else line.program,
            line.pid,
            text[self._indent :],
            separator=self._take_separator(line.host),
            line=number,
            form=self._head(line)[0],
            written=line.stamp.text,
        )
        if len(self._waiting) >= _BLOCK_ENTRIES:
            self.finish()
        self._waiting.append(entry)

    def _take_separator(self, host: str) -> str:
        """Return the preceding separator if it begins a boot. A merged journal has one at each change of the host."""
        separator, self._separator = self._separator, ""
        if not separator:
            return ""
        follows_own_line = bool(self._waiting) and self._waiting[-1].host == host
        has_other_boot = self._separators.get(host, separator) != separator
        self._separators[host] = separator
        return separator if follows_own_line or has_other_boot else ""

    def _end_message(self) -> None:
        if self._further_lines:
            self._waiting[-1].message = "\n".join([self._waiting[-1].message, *self._further_lines])
            self._further_lines = []

    def _store(self, entries: list[LogEntry]) -> None:
        for entry in entries:
            self.writers.add(entry.host)
            self.hosts.setdefault(entry.host, len(self.hosts))
            masked = omit_failed_logins(self._masker.mask(entry.message))
            if masked != entry.message:
                entry.logged, entry.message = entry.message, masked
        if entries:
            self._blocks.append(self._spool.write(entries))


def _journal_entries(entries: EntryColumns, rows: slice, fields: FieldValues) -> Iterable[LogEntry]:
    """Return some entries of a journal with the time, program and PID that journalctl chooses."""
    message, name, command, host, pid, syslog_pid, _, _, sent = entries.fields[rows].T
    received, sent_at = entries.at[rows], fields.numbers(sent)
    columns = (
        np.where(sent_at == NO_NUMBER, received, sent_at).tolist(),
        fields.texts(host),
        fields.texts(np.where(name, name, command)),
        fields.texts(np.where(pid, pid, syslog_pid)),
        fields.whole_texts(message),
    )
    clocks = zip(entries.boot[rows].tolist(), entries.monotonic[rows].tolist(), received.tolist(), strict=True)
    for values, (boot, monotonic, at) in zip(zip(*columns, strict=True), clocks, strict=True):
        yield LogEntry(*values, boot=entries.boots[boot], monotonic=monotonic, received=at)
