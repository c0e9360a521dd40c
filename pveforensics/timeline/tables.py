"""The timeline as Arrow tables, with one row per event or per log line. See docs/reference/timeline.md."""

import functools
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, TypeAlias

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from pveforensics.common.masking import KEY_EDGE, MAY_HOLD_SECRET, mask_lines
from pveforensics.common.raw_lines import CONTINUATION, MAY_HOLD_COMMAND, ProgramTrust, trust_in
from pveforensics.common.structure_masking import secrets_in
from pveforensics.errors import UsageError
from pveforensics.model import Event
from pveforensics.model.known_secrets import KnownSecrets, secrets_near, services_of
from pveforensics.timeline.rows import BATCH_ROWS, KEY_LINES, TIME_COLUMNS, TimelineRow, row_of_event, shown_messages
from pveforensics.timeline.selection import GuestRows, MessageFilter

TIME = pa.timestamp("us", "UTC")
WORD = pa.dictionary(pa.int32(), pa.string())

EVENTS = pa.schema(
    [
        ("time", TIME),
        ("basis", WORD),
        ("error_s", pa.float64()),
        ("node", WORD),
        ("kind", WORD),
        ("program", WORD),
        ("message", pa.string()),
        ("count", pa.int64()),
        ("last", TIME),
        ("fields", pa.string()),
        ("path", WORD),
        ("line", pa.int64()),
        ("event", pa.string()),
    ]
)

LINES = pa.schema(
    [
        ("time", TIME),
        ("basis", WORD),
        ("error_s", pa.float64()),
        ("node", WORD),
        ("kind", WORD),
        ("program", WORD),
        ("pid", pa.uint32()),
        ("message", pa.string()),
        ("path", WORD),
        ("line", pa.int64()),
    ]
)

_MOST_BEGINNINGS = 2_000


Part: TypeAlias = "pa.Array | str"
"""Either one string per row, or a single string for all rows."""


def text_array(values: Iterable[str | None]) -> pa.StringArray:
    """Return the texts as an array, with null for None. Lone surrogates, which UTF-8 cannot encode, are escaped."""
    return pa.array(
        [value.encode("utf-8", "backslashreplace") if value is not None else None for value in values], pa.string()
    )


def join_columns(*parts: Part) -> pa.StringArray:
    """Concatenate the parts of each row. The result is null if any part is null."""
    return pc.binary_join_element_wise(*parts, "")


def content(strings: pa.StringArray) -> memoryview:
    """Return the concatenated bytes of all strings."""
    whole = pa.concat_arrays([strings, pa.array([""])])  # The copy starts at offset 0 of its buffer.
    # An Arrow string array has a buffer of 32-bit offsets into its bytes, and the last offset is their total length.
    _, borders, text = whole.buffers()
    return memoryview(text)[: memoryview(borders).cast("i")[len(whole)]] if text is not None else memoryview(b"")


def stamps(moments: pa.TimestampArray, unit: str, tail: str) -> pa.StringArray:
    """Format UTC timestamps as RFC 3339 in the given unit (`ms` or `us`). `tail` is the suffix for UTC, such as `Z`."""
    plain = moments.view(pa.timestamp("us"))  # A type with a time zone would need the system's zone database.
    if unit == "ms":
        plain = pc.floor_temporal(plain, unit="millisecond").cast(pa.timestamp("ms"))
    return join_columns(pc.binary_replace_slice(plain.cast(pa.string()), 10, 11, "T"), tail)


def written_values(column: pa.Array, show: Callable[[Any], str]) -> pa.StringArray:
    """Format each value with `show`, which is called only once per distinct value. Null stays null."""
    coded = column if pa.types.is_dictionary(column.type) else column.dictionary_encode()
    return text_array(show(value) for value in coded.dictionary.to_pylist()).take(coded.indices)


def replace_odd(strings: pa.StringArray, odd: pa.BooleanArray, show: Callable[[str], str]) -> pa.StringArray:
    """Return the strings, with those that the mask `odd` selects rewritten by `show`."""
    return pc.replace_with_mask(strings, odd, text_array(show(text) for text in strings.filter(odd).to_pylist()))


def event_table(events: Sequence[Event]) -> pa.Table:
    """Return all events as one table, in the given order."""
    batches = list(event_batches(events))
    return pa.Table.from_batches(batches, EVENTS).unify_dictionaries() if batches else EVENTS.empty_table()


def event_batches(events: Sequence[Event], messages: MessageFilter = MessageFilter()) -> Iterator[pa.RecordBatch]:
    """Yield the events with these messages as batches of rows, which limits the memory use."""
    known = KnownSecrets(secrets_near(events), services_of(events))
    for begin in range(0, len(events), BATCH_ROWS):
        yield _batch_of_events(events[begin : begin + BATCH_ROWS], known, messages)


def _batch_of_events(events: Sequence[Event], known: KnownSecrets, messages: MessageFilter) -> pa.RecordBatch:
    """Return one row for each event with one of these messages, with secrets masked."""
    batch = pa.RecordBatch.from_pylist([row_of_event(event, known) for event in events], EVENTS)
    logged = batch["message"]
    shown = withhold_user_text(batch["program"], mask_messages(logged, known))
    columns = [shown if name == "message" else batch[name] for name in EVENTS.names]
    return select_rows(pa.RecordBatch.from_arrays(columns, schema=EVENTS), logged, messages)


def plain_rows(batch: pa.RecordBatch) -> list[TimelineRow]:
    """Return a batch as the rows that a timeline without pyarrow has."""
    names = batch.schema.names
    # Arrow converts dictionaries and timestamps many times more slowly than strings and numbers.
    plain = {field.name: pa.string() if pa.types.is_dictionary(field.type) else field.type for field in batch.schema}
    plain |= dict.fromkeys(TIME_COLUMNS, pa.int64())
    columns = [batch[name].cast(plain[name]).to_pylist() for name in names]
    return [dict(zip(names, values, strict=True)) for values in zip(*columns, strict=True)]


def check_patterns(messages: MessageFilter) -> None:
    """Raise UsageError unless all patterns are valid in RE2."""
    for option, pattern in messages.by_option:
        try:
            pc.match_substring_regex(pa.array([""]), pattern)
        except (pa.ArrowInvalid, UnicodeEncodeError) as error:
            raise UsageError(f"{option} {pattern}: {' '.join(str(error).split())}") from error


def select_rows(
    batch: pa.RecordBatch, logged: pa.Array, messages: MessageFilter, guest: GuestRows | None = None
) -> pa.RecordBatch:
    """Return the rows about the guest that pass the filter. `logged` has their messages with nothing withheld."""
    masks = [pc.invert(_find(batch, logged, pattern)) for pattern in messages.exclude]
    if messages.grep:
        masks.append(_find(batch, logged, messages.grep))
    if masks:
        is_selected = functools.reduce(pc.and_, masks)
        batch, logged = batch.filter(is_selected), logged.filter(is_selected)
    return _rows_about(batch, logged, guest) if guest else batch


def _find(batch: pa.RecordBatch, logged: pa.Array, pattern: str) -> pa.Array:
    """Return a mask of the rows in which a pattern finds the program, or the message as shown or as `logged`."""
    texts = (batch["message"], logged, batch["program"].cast(pa.string()).fill_null(""))
    return functools.reduce(pc.or_, (pc.match_substring_regex(column, pattern) for column in texts))


def _rows_about(batch: pa.RecordBatch, logged: pa.Array, guest: GuestRows) -> pa.RecordBatch:
    """Return the rows of log lines that are about the guest."""
    wanted = pc.match_substring_regex(logged, guest.pattern).to_numpy(zero_copy_only=False)
    numbers = batch.column("line").to_numpy()
    paths = batch.column("path")
    for row in np.flatnonzero(np.isin(numbers, [number for _, number in guest.lines])).tolist():
        wanted[row] |= (paths[row].as_py(), int(numbers[row])) in guest.lines
    return batch.filter(pa.array(wanted))


def secrets_in_messages(messages: pa.Array) -> set[str]:
    """Return the secrets in a column of messages that are recognizable by their format."""
    return secrets_in(messages.filter(pc.match_substring_regex(messages, MAY_HOLD_SECRET)).to_pylist())


def mask_messages(messages: pa.Array, known: KnownSecrets | None = None) -> pa.Array:
    """Mask the secrets in messages: those recognizable by their format, and those `known` from elsewhere."""
    messages = _mask_forms(messages)
    if not known:
        return messages
    beginnings = known.beginnings
    # An expression that is too large for RE2 gives way to one that selects every message.
    pattern = "|".join(map(_for_re2, beginnings)) if len(beginnings) <= _MOST_BEGINNINGS else ""
    suspect = pc.fill_null(pc.match_substring_regex(messages, pattern, ignore_case=True), fill_value=False)
    return pc.replace_with_mask(messages, suspect, text_array(map(known.remove, messages.filter(suspect).to_pylist())))


def withhold_user_text(programs: pa.DictionaryArray, messages: pa.Array) -> pa.Array:
    """Return masked messages without their user text. Only the few rows that can have any are read in Python."""
    is_unknown = [trust_in(program) is ProgramTrust.UNKNOWN for program in programs.dictionary.to_pylist()]
    by_program = pc.fill_null(pa.array(is_unknown, pa.bool_()).take(programs.indices), fill_value=False)
    suspect = pc.or_(by_program, pc.match_substring_regex(messages, MAY_HOLD_COMMAND)).to_numpy(zero_copy_only=False)
    continues = pc.starts_with(messages, CONTINUATION).to_numpy(zero_copy_only=False)
    is_continued = np.roll(continues, -1)
    chosen = pa.array(suspect | continues | is_continued)
    shown = shown_messages(programs.filter(chosen).to_pylist(), messages.filter(chosen).to_pylist())
    return pc.replace_with_mask(messages, chosen, text_array(shown))


def _for_re2(text: str) -> str:
    """Return an RE2 pattern for a literal text. A non-ASCII character becomes a wildcard."""
    return "".join(rf"\x{{{ord(each):x}}}" if each.isascii() else "." for each in text)


def _mask_forms(messages: pa.Array) -> pa.Array:
    """Mask the secrets that are recognizable by their format.

    Nearly all messages contain none, so a fast regular expression first selects the candidates.
    """
    suspect = pc.match_substring_regex(messages, MAY_HOLD_SECRET)
    if not suspect.true_count:
        return messages
    chosen = suspect.to_numpy(zero_copy_only=False).copy()
    for row in np.flatnonzero(chosen).tolist():
        # The last line of a key does not look like a secret on its own, so the surrounding lines are included.
        if KEY_EDGE.search(messages[row].as_py()):
            chosen[max(0, row - KEY_LINES) : row + KEY_LINES] = True
    return pc.replace_with_mask(
        messages, pa.array(chosen), text_array(mask_lines(messages.filter(pa.array(chosen)).to_pylist()))
    )
