"""Restores the plain lines of a file in a bundle, whatever format it was saved in."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from pveforensics.bundle.member import HEAD
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import decode_pieces, is_binary
from pveforensics.sources.logs.formats.recognize import is_journal_file
from pveforensics.sources.members import TextInPieces, TextMember
from pveforensics.sources.saved_text import (
    cut_lines,
    drawn_tables,
    frames,
    guest_sessions,
    inline_markup,
    joined_lines,
    journal_entries,
    json_exports,
    labelled_lines,
    line_order,
    markings,
    notes,
    office_files,
    panic_screens,
    relay_headers,
    stamp_forms,
    table_exports,
    task_tables,
    typography,
    wrapped_lines,
    xml_exports,
)
from pveforensics.sources.saved_text.encodings import encode_lines
from pveforensics.sources.saved_text.journal_entries import JournalEntries
from pveforensics.sources.saved_text.line_changes import (
    FindChange,
    LineChange,
    RecordChange,
    sample_lines,
    share_of_lines,
    split_lines,
)
from pveforensics.sources.saved_text.numeric_dates import NumericDates
from pveforensics.sources.saved_text.whole_lines import WHOLE_LINE

_MAX_REPEATS: dict[FindChange, int] = {markings.find_change: 4, wrapped_lines.find_change: 2}
"""These changes can be nested: a quoted text may have line numbers, and a mail may wrap an already wrapped page."""

AROUND_TEXT: tuple[FindChange, ...] = (
    office_files.find_change,
    typography.find_change,
    inline_markup.find_escapes,
    notes.find_change,
    inline_markup.find_forum_tags,
    inline_markup.find_emphasis,
    markings.find_change,
    office_files.find_change,
    frames.find_change,
    guest_sessions.find_change,
)
"""These find what programs did to a text as a whole. What was done last is undone first."""


WRAPS: tuple[FindChange, ...] = (joined_lines.find_running_text, wrapped_lines.find_change)
"""These find line breaks within log lines."""
EXPORTS: tuple[FindChange, ...] = (
    drawn_tables.find_change,
    json_exports.find_change,
    table_exports.find_change,
    labelled_lines.find_change,
    xml_exports.find_change,
    stamp_forms.find_change,
    stamp_forms.find_kernel_buffer,
    panic_screens.find_change,
)
"""These find the formats that log servers and commands write instead of log lines."""

WITHIN_LINES: tuple[FindChange, ...] = (
    joined_lines.find_change,
    markings.find_tabs,
    relay_headers.find_change,
    line_order.find_change,
)
"""These find alterations of lines that are already recognizable as log lines."""

_MOVES: dict[object, str] = {
    line_order.turn_lines: "newest first",
    markings.drop_empty_lines: "spaced",
}
"""These changes move lines. The values are the entries of `ScannedLog.moved_lines`."""
_CONVERTERS = frozenset(
    module.__name__
    for module in (
        drawn_tables,
        frames,
        json_exports,
        office_files,
        panic_screens,
        table_exports,
        task_tables,
        journal_entries,
    )
)
"""These modules build new lines from records, so line numbers and quoted lines differ from those in the file."""

_PLAIN = LazyPattern(WHOLE_LINE)


class RestoredMember(TextInPieces):
    """The restored content of a file, which differs from the stored bytes."""

    def __init__(
        self, member: TextMember, lines: Iterable[str], cut: tuple[str, ...], changes: Sequence[object]
    ) -> None:
        """Wrap the `lines` that `changes` produce. `cut` describes the lines that are truncated."""
        super().__init__(member.path, member.mtime, encode_lines(lines))
        self._cut = cut
        self._records = [change for change in changes if isinstance(change, RecordChange)]
        self.is_converted = any(map(_is_conversion, changes))
        self.moved_lines = frozenset(how for change in changes if (how := _MOVES.get(_function_of(change))))

    @property
    def is_cut(self) -> bool:
        """Return whether so much is missing that absent messages prove nothing. This is final only after reading."""
        return bool(self._cut) or any(each.is_cut for each in self._records)

    @property
    def lacks_records(self) -> bool:
        """Return whether the file is known to be only part of a search result. This is final only after reading."""
        return any(change.missing_records or change.exceeds_limit for change in self._records)

    @property
    def problems(self) -> tuple[str, ...]:
        """Return descriptions of what could not be restored. They are complete only after reading."""
        return (*self._cut, *(problem for each in self._records for problem in each.problems))


def _function_of(change: object) -> object:
    """Return the function of a change, which may be a `functools.partial`."""
    return getattr(change, "func", change)


def _is_conversion(change: object) -> bool:
    return _function_of(change).__module__ in _CONVERTERS


class _Restoration(NamedTuple):
    """The changes that restore a text, in order, and the descriptions of truncation that cannot be undone."""

    changes: list[LineChange]
    problems: tuple[str, ...]


def restore_member(member: TextMember) -> TextMember | RestoredMember:
    """Return a member that yields the plain lines of a decoded file, judging its format by the first kilobytes.

    Nearly all files already consist of plain lines and are returned unchanged.
    """
    head = member.head(HEAD)
    if is_binary(head) or is_journal_file(head):
        return member
    sample = sample_lines(head.decode(errors="surrogateescape"), is_partial=len(head) >= HEAD)
    changes, problems = _plan_restoration(sample, member.mtime)
    if not changes and not problems:
        return member
    return RestoredMember(member, _apply_changes(changes, decode_pieces(member.chunks(), "utf-8")), problems, changes)


def convert_log_format(member: TextMember) -> TextMember | RestoredMember:
    """Return a member that yields the plain lines of a log that is exactly as the syslog daemon wrote it."""
    head = member.head(HEAD)
    sample = sample_lines(head.decode(errors="replace"), is_partial=len(head) >= HEAD)
    is_plain = share_of_lines(sample, _PLAIN) >= 0.5
    templates = () if is_plain else (NumericDates(member.mtime).find_change, *EXPORTS)
    # RFC 5424 puts a byte order mark before each message.
    marks = (typography.find_change,) if any("\ufeff" in line for line in sample) else ()
    changes, _ = _undo_changes((*marks, *templates, relay_headers.find_change), sample)
    if not changes:
        return member
    return RestoredMember(member, _apply_changes(changes, decode_pieces(member.chunks(), "utf-8")), (), changes)


def _apply_changes(changes: Sequence[LineChange], pieces: Iterable[str]) -> Iterator[str]:
    """Return the restored lines of a text that arrives in pieces. An item may hold several lines."""
    if len(changes) == 1 and isinstance(changes[0], JournalEntries):
        return changes[0].convert_text(pieces)
    restored = split_lines(pieces)
    for change in changes:
        restored = change(restored)
    return restored


def _plan_restoration(lines: list[str], mtime: float | None) -> _Restoration:
    """Find the changes that turn the first lines of a file back into plain log lines, in the order to apply them.

    Alterations of the whole text, such as quoting and wrapping, are undone first (`outer`). Export formats and
    alterations within lines follow (`inner`). The result also describes any truncation, which cannot be undone.
    """
    outer, lines = _undo_changes(AROUND_TEXT, lines)
    joins, joined = _undo_changes(WRAPS, lines)
    # If the text was truncated after it was wrapped, the parts of a line no longer fit together.
    if joins and not cut_lines.are_records_cut(lines, of_wrapped=True):
        outer, lines = outer + joins, joined
    problems = cut_lines.problems_of_cut_lines(lines)
    # If at least half of the lines are log lines already, the text is not an export and needs no conversion.
    if share_of_lines(lines, _PLAIN) >= 0.5:
        inner, lines = _undo_changes(WITHIN_LINES, lines)
    else:
        saved = lines
        inner, records = _undo_changes((JournalEntries().find_change,), lines)
        is_journal = bool(inner)
        if is_journal:
            conversions, lines = _undo_changes((line_order.find_change,), records)
        else:
            conversions, lines = _undo_export(records, mtime)
        if conversions and not problems and not is_journal:
            problems = cut_lines.problems_of_cut_lines(records, of_export=True)
        inner += conversions
        if not any(map(_is_conversion, inner)):
            problems = problems or cut_lines.problems_of_values(saved, lines)
    if inner:
        # JSON escapes unusual characters, so they become visible only after the conversion.
        cleanups, _ = _undo_changes((typography.find_change,), lines)
        inner += cleanups
    problems = problems or cut_lines.problems_of_cut_messages(lines, of_export=bool(inner))
    return _Restoration(outer + inner, problems)


def _undo_export(lines: list[str], mtime: float | None) -> tuple[list[LineChange], list[str]]:
    """Return the changes that turn an export into log lines, with those lines. A task list needs no further ones."""
    dates, lines = _undo_changes((NumericDates(mtime).find_change,), lines)
    conversions, lines = _undo_changes((task_tables.TaskTable().find_change,), lines)
    if not conversions:
        conversions, lines = _undo_changes((*EXPORTS, *WITHIN_LINES), lines)
    return dates + conversions, lines


def _undo_changes(forms: Iterable[FindChange], lines: list[str]) -> tuple[list[LineChange], list[str]]:
    """Apply each change that the sample lines need, and return these changes with the resulting lines."""
    changes = []
    for find_change in forms:
        for _ in range(_MAX_REPEATS.get(find_change, 1)):
            change = find_change(lines)
            if change is None:
                break
            changes.append(change)
            changed = list(change(lines))
            if changed == lines:  # The document is longer than the sample, which reveals nothing more.
                return changes, lines
            lines = changed
    return changes, lines
