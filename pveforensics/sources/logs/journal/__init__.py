"""Reads a systemd journal as the lines that journalctl would print.

It may be a binary file, even an open or damaged one, or the table that `collect` makes of such a file.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import Any

from msgspec.structs import replace

from pveforensics.bundle.limits import size_words
from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.formats.recognize import BINARY_JOURNAL, FileKind, is_journal_table
from pveforensics.sources.logs.journal.buffer import JournalBuffer
from pveforensics.sources.logs.journal.carve import COMPACT, REGULAR, JournalObjects, as_words, best_layout
from pveforensics.sources.logs.journal.entries import (
    EntryColumns,
    EntrySink,
    FieldValues,
    JournalClockStep,
    JournalContent,
    find_boot_parts,
    read_columns,
    repair_times,
)
from pveforensics.sources.logs.journal.fields import JournalFields
from pveforensics.sources.logs.journal.header import JournalCounts, describe_losses, read_header
from pveforensics.sources.logs.journal.lines import write_lines
from pveforensics.sources.logs.journal.origins import find_origins
from pveforensics.sources.logs.journal.payload import FieldUnpacker
from pveforensics.sources.logs.journal.table import read_table
from pveforensics.sources.logs.scan import scan_log
from pveforensics.sources.readings import MatchedLine, ScannedLog, WrittenStamp

MOST = 1 << 30
"""The entries in this many bytes at the end of a journal are read. By default, journald starts a new file earlier."""

_LEAST = 8
MOST_CLOCK_STEPS = 200
CLOCK_STEP = "journal_clock_step"
"""The kind of record for a clock step, which is derived from the entries and has no line of its own."""


def scan_journal(path: str, chunks: Iterable[bytes], index: SignatureIndex, **how: Any) -> ScannedLog:
    """Read a journal like `scan_log` reads a text log.

    Entries count as lines, numbered from 1 in the order of writing. Memory use depends on the size of the file, not on
    its decompressed size. Damage is listed in `problems` and never raises an exception.
    """
    unread = iter(chunks)
    first = next(unread, b"")
    every_chunk = chain([first], unread)
    content = read_table(every_chunk, MOST) if is_journal_table(first) else _read_binary(every_chunk)
    fields, problems = content.fields, content.problems
    entries, stepped = repair_times(content.entries)
    if len(stepped) > MOST_CLOCK_STEPS:
        problems.append(f"limit: only the newest {MOST_CLOCK_STEPS} of {len(stepped):,} clock steps were examined")
    derived = [*_clock_step_records(entries, fields, stepped[-MOST_CLOCK_STEPS:]), *find_origins(entries, fields)]
    name = f"{content.form} {content.header.features}".rstrip() if content.header is not None else content.form
    entry_sink = how.pop("sink") if isinstance(how.get("sink"), EntrySink) else None
    scan = scan_log(path, write_lines(entries, fields), index, recognition=FileKind((name,), 1.0, "journal"), **how)
    if entry_sink is not None:
        entry_sink.journal(entries, fields)
    records = tuple(sorted((*derived, *scan.records), key=lambda record: record.line))
    parts = tuple(find_boot_parts(entries))
    return replace(scan, format=name, records=records, boot_parts=parts, problems=(*problems, *scan.problems))


def _read_binary(chunks: Iterable[bytes]) -> JournalContent:
    buffer = JournalBuffer(chunks, MOST)
    size, data = buffer.size, buffer.data
    header, cells = read_header(bytes(data[:4096])), as_words(data)
    problems = []
    if len(data) < size:
        problems.append(f"only the first {len(data):,} of {size:,} bytes were read, because TMPDIR is full")
    if len(cells) <= _LEAST:
        return read_table((), MOST)._replace(form=BINARY_JOURNAL, problems=problems)
    stated_layout = None
    if header is not None:
        stated_layout = COMPACT if header.compact else REGULAR
    every = best_layout(cells, stated_layout)
    found = _with_newest_entries(every)
    if older := len(every.entry) - len(found.entry):
        problems.append(f"limit: the journal exceeds {size_words(MOST)}, so its oldest {older:,} entries were not read")
    unpacker = FieldUnpacker(size)
    fields = JournalFields(found, data, unpacker)
    entries = read_columns(found, fields)
    counts = JournalCounts(size, older + len(entries.at), len(every.entry), unpacker.failed, unpacker.skipped)
    return JournalContent(BINARY_JOURNAL, header, entries, fields, [*problems, *describe_losses(header, counts)])


def _with_newest_entries(found: JournalObjects) -> JournalObjects:
    """Return the objects without the entries that are more than `MOST` bytes before the last one."""
    first = found.entry.searchsorted(found.entry.max(initial=0) - MOST // found.cells.itemsize)
    return found._replace(entry=found.entry[first:], entry_size=found.entry_size[first:])


def _clock_step_records(
    entries: EntryColumns, fields: FieldValues, steps: Sequence[JournalClockStep]
) -> Iterator[MatchedLine]:
    """Yield a record for each step of the wall clock. The monotonic clock proves it, even if no message reports it."""
    # Column 3 holds `_HOSTNAME`, following the order of `fields.NAMES`.
    hosts = fields.texts(entries.fields[[step.row for step in steps], 3])
    for step, host in zip(steps, hosts, strict=True):
        at = int(entries.at[step.row])
        text = f"(between entries {step.row} and {step.row + 1} the wall clock moved by {step.seconds:+.6f} s relative to the monotonic clock)"
        step_fields = {"seconds": f"{step.seconds:.6f}"}
        stamp = WrittenStamp(str(at), epoch_us=at, resolution_us=1)
        yield MatchedLine(
            kind=CLOCK_STEP,
            signature=CLOCK_STEP,
            line=step.row + 1,
            stamp=stamp,
            host=host,
            program="",
            pid="",
            text=text,
            fields=step_fields,
            boot_id=entries.boots[entries.boot[step.row]],
        )
