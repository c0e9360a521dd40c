"""Removes the markings that programs put around lines: quote marks, numbers, indents, fences, and tabs for spaces."""

import functools
import itertools
import re
from collections.abc import Iterable, Iterator
from operator import methodcaller

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import prompt_command
from pveforensics.sources.saved_text.line_changes import LineChange, change_each, share_of_lines
from pveforensics.sources.saved_text.line_order import stamp_of
from pveforensics.sources.saved_text.wrapped_lines import has_no_room, join_parts

_QUOTE = LazyPattern(r"^(?:> ?)+")
_SPACED_QUOTE = LazyPattern(r">(?:[ >]|\s*$)")
_ABOVE_OWN_MARKS = LazyPattern(r"(?:---|\d+(?:,\d+)?a\d+(?:,\d+)?)\s*$|.*<<-? ?['\"]?\w")
"""This matches the line above the added lines of `diff`, and the beginning of a here-document."""
_NUMBERED = r"^\s*(\d{1,8})(?: *│(?!.*│\s*$)|[:.)|\t]|(?= )|$)"
_NUMBER = LazyPattern(_NUMBERED + "( *)")
_FENCE = LazyPattern(
    r"^\s*(?:```|~~~)[\w.-]{0,20}\s*$|^\[(?:code|pre)\b[^\]]{0,40}\]|\[/(?:code|pre)\]\s*$", re.IGNORECASE
)
_CELL = LazyPattern(r'^"((?:[^"]|"")*)"\s*$')
_TABBED = LazyPattern(r"^([^\t]{0,48}\d\d:\d\d:\d\d[^\t ]{0,24}) *\t+ *([^\s]{1,80})(?:\t+| +)(?=\S)")
_TABBED_DATE = LazyPattern(r"^(?=[^:]{0,12}\t)[^\s\d]{3,4}\.?[\t ]+\d{1,2}[\t ]+\d\d:\d\d:\d\d")
_TABBED_TAG = LazyPattern(r"\[[A-Z]{2,6} *\t\s*\]|:\t+ *\[[A-Z]{2,6} *\]")
_BMC_ROW = LazyPattern(r"\s*\d{1,6} *\| *(?:\d\d[/.]\d\d[/.]\d{2,4}|[A-Z][a-z]{2}-\d\d-\d{4}|Pre-Init\b)")
"""This matches a row of a BMC event log, whose number is part of the record."""
_FIREWALL_SECTION = LazyPattern(r"\[(?:OPTIONS|RULES|ALIASES|IPSET |group )")
"""Proxmox VE itself double-spaces a short firewall configuration, and repairs name its lines by their numbers."""
_CODE = LazyPattern(r"^`(.*)`\s*$")
_INDENT = LazyPattern(r"\t| {4}")
_MIN_LINES = 3
_INDENTS = ("\t", " " * 8, " " * 4)
"""These are the indents of a code block. Shorter ones are kept, because some commands indent all their output."""


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that removes one kind of marking: a fence, double spacing, or a mark on every line."""
    filled = [line for line in lines[:400] if line.strip()]
    if not filled:
        return None
    if any(map(_FENCE.match, filled)):
        return change_each(functools.partial(_FENCE.sub, ""))
    is_double_spaced = len(filled) >= _MIN_LINES and not any(map(str.strip, lines[1::2]))
    if is_double_spaced and not all(map(stamp_of, filled)) and not _FIREWALL_SECTION.match(filled[0]):
        return drop_empty_lines
    if change := _find_wrapped(filled) or _find_visible_line_ends(filled) or _find_quote_marks(lines):
        return change
    for find in (_find_line_numbers, _find_backticks, _find_cells_or_indent):
        if change := find(filled):
            return change
    return None


def find_quoting(lines: list[str]) -> LineChange | None:
    """Return a change that rejoins the wrapped lines of a quoted mail, or else removes one level of its quote marks."""
    filled = [line for line in lines[:400] if line.strip()]
    begins_quoted = bool(filled) and filled[0].startswith(">")
    return (_find_wrapped(filled) if begins_quoted else None) or _find_quote_marks(lines)


def _find_visible_line_ends(filled: list[str]) -> LineChange | None:
    """Return a change that undoes `cat -A`, which shows line ends as `$` or `^M$` and tabs as `^I`."""
    marked = sum(line.rstrip("\r").endswith("$") for line in filled)
    if len(filled) < _MIN_LINES or marked * 10 < len(filled) * 9:
        return None
    return change_each(lambda line: line.rstrip("\r").removesuffix("$").removesuffix("^M").replace("^I", "\t"))


def _find_quote_marks(lines: list[str]) -> LineChange | None:
    """Return a change that removes one level of `>` from a mail. The words of the reply around the quotation stay."""
    if not _has_quotation(lines):
        return None
    is_spaced = all(_SPACED_QUOTE.match(line) for line in lines if line.startswith(">"))
    return change_each(functools.partial(re.compile("^> ?" if is_spaced else "^>").sub, ""))


def _has_quotation(lines: list[str]) -> bool:
    """Return whether a text is quoted as a whole, or has a block of quoted lines.

    A shell and `diff` also begin lines with `>`, and a loop may print `>>> pve1` as a heading.
    """
    filled = (line for line in lines if line.strip())
    blocks = [list(block) for _, block in itertools.groupby(filled, methodcaller("startswith", ">"))]
    above = ""
    for block in blocks:
        if block[0].startswith(">"):
            is_introduced = above.rstrip().endswith(":") and block[0].startswith("> ")
            is_output = _ABOVE_OWN_MARKS.match(above) or prompt_command(above)
            if len(blocks) == 1 or ((is_introduced or len(block) >= _MIN_LINES) and not is_output):
                return True
        above = block[-1]
    return False


def _find_line_numbers(filled: list[str]) -> LineChange | None:
    """Return a change that removes line numbers and the spaces that follow all of them, keeping further indentation."""
    if not _counts_up(filled) or _BMC_ROW.match(filled[0]):
        return None
    gaps = [len(found[2]) for line in filled if (found := _NUMBER.match(line)) and found.end() < len(line.rstrip())]
    number = re.compile(f"{_NUMBERED} {{0,{min(gaps, default=0)}}}")
    return change_each(functools.partial(number.sub, ""))


def _find_backticks(filled: list[str]) -> LineChange | None:
    """Return a change that removes the backticks around every line."""
    return change_each(functools.partial(_CODE.sub, r"\1")) if all(map(_CODE.match, filled)) else None


def _find_cells_or_indent(filled: list[str]) -> LineChange | None:
    """Return a change that removes a spreadsheet's quotation marks or, if no line has any, a common indent."""
    if quoted := [line for line in filled if line.startswith('"')]:
        return change_each(_unquote_cell) if all(map(_CELL.match, quoted)) else None
    for indent in _INDENTS:
        if all(line.startswith(indent) for line in filled):
            return change_each(methodcaller("removeprefix", indent))
    return None


def _find_wrapped(filled: list[str]) -> LineChange | None:
    """Return a change that rejoins lines that got a prefix, such as `> ` or a number, and were then wrapped.

    The remainder of such a line lacks the prefix. The text counts as wrapped only if every line without the prefix
    follows a full line: either one of the greatest length, which means that words were split, or one without space for
    the next word. Otherwise the result is None.
    """
    for mark in _possible_prefixes(filled):
        if not mark.match(filled[0]) or sum(map(bool, map(mark.match, filled))) < _MIN_LINES:
            continue
        width = max(map(len, filled))
        remainders = [(before, rest) for before, rest in itertools.pairwise(filled) if not mark.match(rest)]
        splits_words = len(remainders) >= _MIN_LINES and all(len(before) == width for before, _ in remainders)
        min_remainders = _MIN_LINES if mark is _INDENT else 1  # Right-aligned text also begins with spaces.
        if len(remainders) >= min_remainders and (
            splits_words or all(has_no_room(f"{before} ", rest, width) for before, rest in remainders)
        ):
            return functools.partial(join_parts, "" if splits_words else " ", functools.partial(_lacks_mark, mark))
    return None


def _possible_prefixes(filled: list[str]) -> tuple[LazyPattern, ...]:
    """Return the prefixes to look for. A BMC record has none, and its hexadecimal ID only sometimes looks like one."""
    if len(filled) <= _MIN_LINES or _BMC_ROW.match(filled[0]):
        return ()
    return (_QUOTE, _NUMBER, _INDENT)


def _lacks_mark(mark: LazyPattern, _: list[str], line: str) -> bool:
    return bool(line) and not mark.match(line)


def drop_empty_lines(lines: Iterable[str]) -> Iterator[str]:
    """Drop the empty lines of a double-spaced text."""
    return (line for index, line in enumerate(lines) if index % 2 == 0 or line.strip())


def _unquote_cell(line: str) -> str:
    """Remove the quotation marks that a spreadsheet puts around a line with commas or quotes."""
    return _CELL.sub(lambda found: found[1].replace('""', '"'), line)


def find_tabs(lines: list[str]) -> LineChange | None:
    """Return a change that replaces tabs with spaces between timestamp, host and program, or in corosync's tags."""
    tabbed = [line for line in lines[:200] if "\t" in line]
    if not tabbed or (share_of_lines(tabbed, _TABBED, _TABBED_DATE) < 0.5 and not any(map(_TABBED_TAG.search, tabbed))):
        return None
    return change_each(lambda line: _TABBED.sub(r"\1 \2 ", line).replace("\t", " "))


def _counts_up(filled: list[str]) -> bool:
    """Return whether the lines begin with consecutive numbers.

    Either all lines count from 1, or there are more than three numbers, on 95% of the lines, and 90% of the steps
    between them are 1. A single line counts only if it begins with `1:` or with 1 and a tab.
    """
    filled = [line for line in filled if not line.lstrip().startswith(("─", "│"))]  # `bat` draws a frame.
    numbers = [int(found[1]) for line in filled if (found := _NUMBER.match(line))]
    counts_from_one = bool(numbers) and numbers == [*range(1, len(filled) + 1)]
    if counts_from_one and (len(filled) > 1 or re.match(r"\s*1[:\t]", filled[0])):
        return True
    steps = [after - before for before, after in itertools.pairwise(numbers)]
    nearly_all_are_numbered = len(numbers) * 20 >= len(filled) * 19
    most_steps_are_one = steps.count(1) * 10 >= len(steps) * 9
    return len(numbers) > _MIN_LINES and nearly_all_are_numbered and most_steps_are_one
