"""Rejoins log lines that a mail program, a terminal or an editor wrapped at a fixed width."""

import functools
import itertools
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from quopri import decodestring
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.encodings import encode_text
from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.line_order import stamp_of
from pveforensics.sources.saved_text.whole_lines import STAMP, TERMINALS

_START = re.compile(
    r"\W{0,2}(?:(?:\w{3} )?\d{4}-\d\d-\d\d|\d{1,2}([/.-])\d{1,2}\1\d{2,4}[, ]|[^\W\d_]{2,10}\.? +\d{1,2}\.? +\d\d:\d\d|\d{1,9}\.\d{6}\b|\d\d:\d\d:\d\d)"
    r"|<\d{1,3}>|UPID:|(?:info|noti|warn|erro|emai) +\d+ |-- |(?!BOOT_IMAGE)[A-Z_][A-Z0-9_]*=| {4}(?: {4}|[A-Z_])|$"
)
"""This matches a line that does not continue another. journalctl indents the further lines of a message."""
_LETTERS = LazyPattern(r"[^\W\d_]+")
_DIGITS = LazyPattern(r"\d+")
_DISTINCTIVE_SHAPE = LazyPattern(r"(?=.*[a0]).*[^a.,:]")
"""This matches the shape of a first word that is unlikely to be an ordinary word of a message."""
_PREFIXED_LOG_LINE = LazyPattern(rf".{{1,120}}?(?<!\w){STAMP} \S+ ")
_SINCE = LazyPattern(r" +Active: ")
_JOB = re.compile(r"JobID\s|\d{3,9}-\d{1,9}\s")
_FIRST_KEY = LazyPattern(r"""\{(["'])[^"']{1,80}\1""")
_WIDTHS = range(36, 250)
_QUOTED_PRINTABLE = (75, 76)
"""A full line in the source of a mail has one of these lengths."""
_MIN_LINES = 3
_MOST_PARTS = 50
_MAX_TRAILING_SPACES = 3
"""This many trailing spaces can be part of a message. More are padding up to the width of a terminal."""


class _Break(NamedTuple):
    """Two consecutive lines that may be the parts of one wrapped line."""

    before: str
    after: str


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that joins wrapped lines, or None if the lines do not appear to be wrapped."""
    sample = [line.rstrip("\r") for line in lines[:200]]
    if _is_quoted_printable(sample):
        return _decode_quoted_printable
    pairs = [_Break(before, after) for before, after in itertools.pairwise(sample) if before and after.strip()]
    if change := _find_wrapped_table(sample, pairs):
        return change
    if [line[:2] for line in sample if line[:1] == "{"] == ['{"']:
        return None  # This is a single JSON document, in which line breaks mean nothing.
    start = next(filter(None, map(_start_of_records, sample[:3])), _START)
    breaks = [pair for pair in pairs if not start.match(pair.after)]
    if sum(_PREFIXED_LOG_LINE.match(pair.after) is not None for pair in breaks) * 2 > len(breaks):
        return None  # These are log lines after line numbers or file names, possibly truncated at one width.
    if start is _START:
        return _find_wrapped_text(sample, breaks)
    return _find_wrapped_records(start, breaks)


def _is_quoted_printable(sample: list[str]) -> bool:
    """Return whether the lines are the source of a mail, in which a full line ends with `=`."""
    soft_breaks = sum(line.endswith("=") and len(line) in _QUOTED_PRINTABLE for line in sample)
    if soft_breaks >= _MIN_LINES:
        return True
    return soft_breaks > 0 and any("=3D" in line or line.endswith("=20") for line in sample)


def _find_wrapped_table(sample: list[str], pairs: list[_Break]) -> LineChange | None:
    """Return a change that joins the rows of a table that is slightly wider than the terminal or the mail.

    A terminal breaks rows exactly at its width, so their parts are joined directly. A mail program breaks them between
    words, which must affect at least 40% of the lines, and the parts are joined with a space.
    """
    widest = max(map(len, sample), default=0)
    full = [pair for pair in pairs if len(pair.before) == widest]
    is_broken_by_terminal = widest in TERMINALS and _are_rests_of_rows([pair.after for pair in full], widest)
    if is_broken_by_terminal and not all(_begins_record(pair.before) for pair in full):
        return functools.partial(join_parts, "", lambda parts, _: len(parts[-1]) == widest)
    rests = [after for before, after in pairs if has_no_room(before, after, widest)]
    if any(map(stamp_of, rests)):
        return None  # Two messages that alternate only look like rows and their rests.
    if widest in _WIDTHS and len(rests) * 5 >= len(pairs) * 2 and _are_rests_of_rows(rests, widest):
        return functools.partial(join_parts, " ", lambda parts, line: has_no_room(parts[-1], line, widest))
    return None


def _find_wrapped_records(start: re.Pattern[str], breaks: list[_Break]) -> LineChange | None:
    """Return a change that rejoins wrapped JSON objects or rows of `pvesr status`, or None if they are intact.

    Each record begins with `start`, and `breaks` are the pairs of lines whose second line does not. Lines that were cut
    at a fixed width are joined directly. Otherwise they are joined with a space, if nearly all of them lack a closing
    brace.
    """
    # A break after an opening brace or a bracket is the normal layout of JSON, not wrapping.
    breaks = [pair for pair in breaks if pair.before[-1] not in "{[]"]
    if len(breaks) < _MIN_LINES:
        return None
    width = max(len(pair.before) for pair in breaks)
    if _is_hard_wrap(breaks, width):
        return _join_at_width(start, width)
    unfinished = sum(pair.before[-1] != "}" for pair in breaks)
    return _join_at_spaces(start) if _is_nearly_all(unfinished, breaks) else None


def _find_wrapped_text(sample: list[str], breaks: list[_Break]) -> LineChange | None:
    """Return a change that joins a text that was wrapped as a whole or, failing that, only the records in it."""
    if len(breaks) < _MIN_LINES:
        return None
    width = max((len(pair.before) for pair in breaks if " " in pair.before), default=0)
    if _is_plausible_width(width, sample, breaks):
        if _is_hard_wrap(breaks, width):
            return _join_at_width(_START, width)
        if _is_word_wrap(breaks, width):
            return _join_at_spaces(_START)
    return _find_wrapped_log(breaks, sample) or _find_wrapped_export(sample)


def _is_plausible_width(width: int, sample: list[str], breaks: list[_Break]) -> bool:
    """Return whether the text has enough record starts, and few enough longer lines, to be wrapped at `width`.

    There must be a record start for every five breaks, and at most 5% of the lines may be longer. Lines without a space
    are exempt, because they cannot be wrapped between words.
    """
    starts = sum(bool(line.strip() and line[0] != " " and _START.match(line)) for line in sample)
    longer = sum(len(line) > width and " " in line for line in sample)
    return width in _WIDTHS and starts * 5 >= len(breaks) and longer * 20 <= len(sample)


def _is_hard_wrap(breaks: list[_Break], width: int) -> bool:
    """Return whether the lines were broken exactly at `width`, even within words, as a terminal does."""
    return _is_nearly_all(sum(len(pair.before) == width for pair in breaks), breaks)


def _is_word_wrap(breaks: list[_Break], width: int) -> bool:
    """Return whether the lines were broken before the first word that exceeded `width`, as a mail program does."""
    # Lines of one word, such as those of /etc/pve/.rrd, are long by nature and were not broken between words.
    has_words = any(" " in pair.before for pair in breaks)
    return has_words and _is_nearly_all(sum(has_no_room(before, after, width) for before, after in breaks), breaks)


def _is_nearly_all(count: int, breaks: list[_Break]) -> bool:
    """Return whether `count` is at least 95% of the breaks."""
    return count * 20 >= len(breaks) * 19


def _join_at_width(start: re.Pattern[str], width: int) -> LineChange:
    """Return a change that appends a line to a full line above it, unless it starts a record."""
    return functools.partial(join_parts, "", lambda parts, line: len(parts[-1]) == width and not start.match(line))


def _join_at_spaces(start: re.Pattern[str]) -> LineChange:
    """Return a change that appends every line that does not start a record to the line above it, after a space."""
    return functools.partial(join_parts, " ", lambda _, line: not start.match(line))


def _decode_quoted_printable(lines: Iterable[str]) -> Iterator[str]:
    """Decode the source of a mail, in which `=` ends a continued line or precedes the code of a byte."""
    parts = join_parts("\n", lambda parts, _: parts[-1].rstrip("\r").endswith("="), lines)
    return (decodestring(encode_text(line)).decode("utf-8", "replace") for line in parts)


def _find_wrapped_log(breaks: list[_Break], sample: list[str]) -> LineChange | None:
    """Return a change that rejoins wrapped log lines amid other text, as in `systemctl status`, or None.

    `breaks` are the pairs of consecutive lines in `sample` whose second line does not start a record. The longest log
    line gives the width. The log counts as wrapped if the first line of every such pair that is a log line is full:
    exactly that wide, or without space for the next word.
    """
    width = max(map(len, filter(_begins_record, sample)), default=0)
    labels = _find_page_labels(breaks, width)
    log_breaks = [pair for pair in breaks if _begins_record(pair.before) and _first_word(pair.after) not in labels]
    if len(log_breaks) < _MIN_LINES or width not in _WIDTHS:
        return None
    # One or two recurring messages may fill their lines by chance, so several different endings are required.
    endings = {_DIGITS.sub("0", pair.before[-10:]) for pair in log_breaks}
    splits_words = len(endings) >= _MIN_LINES and all(len(pair.before) == width for pair in log_breaks)
    if not splits_words and not all(has_no_room(before, after, width) for before, after in log_breaks):
        return None

    def is_rest(parts: list[str], line: str) -> bool:
        is_full = len(parts[-1]) == width if splits_words else has_no_room(parts[-1], line, width)
        if not is_full or _START.match(line) or _first_word(line) in labels:
            return False
        return _begins_record(parts[0]) or _SINCE.match(parts[0]) is not None

    return functools.partial(join_parts, "" if splits_words else " ", is_rest)


def _find_page_labels(breaks: list[_Break], width: int) -> set[str]:
    """Return the first words of the lines that a page shows below each record.

    Such a word often starts a line although it would have fit on the line above.
    """
    counts = Counter(_first_word(after) for before, after in breaks if not has_no_room(before, after, width))
    return {word for word, count in counts.items() if count >= _MIN_LINES}


def _first_word(line: str) -> str:
    """Return the first word with each number as `0`, so that labels with different numbers compare equal."""
    return _DIGITS.sub("0", line.split(None, 1)[0]) if line.strip() else ""


def _find_wrapped_export(sample: list[str]) -> LineChange | None:
    """Return a change that rejoins the wrapped records of an unknown format, or None if they are not wrapped.

    The most common shape of a first word, such as letters, a slash and digits, is taken as the start of a record. All
    other lines count as continuations, provided that nearly all the lines above them are full.
    """
    filled = [line for line in sample if line.strip()]
    if _is_table(filled):
        return None
    shape = Counter(map(_shape_of_beginning, filled)).most_common(1)[0][0]
    breaks, record_ends = _classify_line_ends(filled, shape)
    if not _DISTINCTIVE_SHAPE.match(shape) or len(breaks) < _MIN_LINES:
        return None
    width = max(len(pair.before) for pair in breaks)
    # Wrapped records usually end before the margin, whereas the rows of a table all reach it.
    short_ends = sum(not has_no_room(before, after, width) for before, after in record_ends)
    if width not in _WIDTHS or short_ends * 2 < len(record_ends):
        return None
    splits_words = _is_hard_wrap(breaks, width)
    if not splits_words and not _is_word_wrap(breaks, width):
        return None
    return functools.partial(
        join_parts,
        "" if splits_words else " ",
        lambda _, line: bool(line.strip()) and _shape_of_beginning(line) != shape,
    )


def _classify_line_ends(lines: list[str], shape: str) -> tuple[list[_Break], list[_Break]]:
    """Return the line breaks within records and those between records, which begin with a word of this shape."""
    within: list[_Break] = []
    between: list[_Break] = []
    for before, after in itertools.pairwise(lines):
        group = between if _shape_of_beginning(after) == shape else within
        group.append(_Break(before, after))
    return within, between


def _is_table(lines: list[str]) -> bool:
    """Return whether the lines have a nearly constant number of columns, like the output of `df`."""
    columns = {len(line.split()) for line in lines}
    return len(columns) <= 2 and min(columns) >= 4


def _shape_of_beginning(line: str) -> str:
    """Return the first word with each run of letters as `a` and each number as `0`: `pve1/12` gives `a0/0`."""
    return _DIGITS.sub("0", _LETTERS.sub("a", " ".join(line[:40].split()[:1])))


def _begins_record(line: str) -> bool:
    return line[:1].isalnum() and _START.match(line) is not None


def _start_of_records(line: str) -> re.Pattern[str] | None:
    """Return the pattern that starts each record if the line begins JSON or the output of `pvesr status`.

    These formats need their own pattern, because a date can appear anywhere in them.
    """
    if found := _FIRST_KEY.match(line):
        return re.compile(re.escape(found[0]) + r"|\]")
    return _JOB if _JOB.match(line) else None


def has_no_room(before: str, after: str, width: int) -> bool:
    """Return whether the first word of `after` is too long to follow `before` within `width`, but fits on a line."""
    written = len(before.rstrip())
    written += min(len(before) - written, _MAX_TRAILING_SPACES)
    gap = 3 if after.startswith("[") else 1  # corosync puts three spaces before its subsystem.
    return bool(after.strip()) and written + gap + len(word := after.split(None, 1)[0]) > width >= len(word)


def _are_rests_of_rows(rests: list[str], width: int) -> bool:
    """Return whether the lines are the short remainders of table rows that are slightly wider than `width`."""
    return len(rests) >= _MIN_LINES and all(0 < len(rest) * 2 < width and "=" not in rest for rest in rests)


def join_parts(between: str, is_rest: Callable[[list[str], str], bool], lines: Iterable[str]) -> Iterator[str]:
    """Join each line for which `is_rest(parts so far, line)` is true to the previous one, separated by `between`.

    Empty lines replace the joined parts, so that line numbers stay valid. They are never inserted within a record.
    """
    parts: list[str] = []
    owed_empty_lines = 0
    for line in itertools.chain(lines, [None]):
        if parts and (line is None or len(parts) == _MOST_PARTS or not is_rest(parts, line)):
            # An empty line ends a record, so the padding waits until a line clearly begins a new one.
            if owed_empty_lines and (parts[0][:1] in ("", "{") or stamp_of(parts[0])):
                yield from [""] * owed_empty_lines
                owed_empty_lines = 0
            rests = (part.lstrip() for part in parts[1:]) if between == " " else parts[1:]
            yield between.join(part.rstrip() if between else part.rstrip("\r") for part in (parts[0], *rests))
            owed_empty_lines += len(parts) - 1
            parts = []
        if line is not None:
            parts.append(line)
    yield from [""] * owed_empty_lines
