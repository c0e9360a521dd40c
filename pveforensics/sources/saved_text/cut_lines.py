"""Detects lines that a pager, a narrow terminal or another format damaged beyond repair, so that the user is warned."""

import itertools

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_order import stamp_of
from pveforensics.sources.saved_text.whole_lines import STAMP, TAG, TERMINALS

_MARKS = (
    (LazyPattern(r"^(?!.*</?[\w:.-]+[^<>]*>$).*>$"), "they end with the pager's `>` mark", "--no-pager"),
    (LazyPattern("[┬┼╪┴].*[─═]$"), "the right edge of the table is missing", "--output-format json"),
    (LazyPattern(r"\S…\S.*\S$"), "they are shortened with `…`", "--no-pager --full"),
)
_TWO_PANES = LazyPattern(rf"│?{STAMP} \S+ {TAG}[^│|]*[│|] ?{STAMP} ")
_HEADER = rf"{STAMP} [^\s:\[\]]+ {TAG}"
_LOG_IN_VALUE = LazyPattern(rf"""(?:['"]|: ){_HEADER}""")
_ESCAPE = r"""\\['"]|\\$|''\w"""
_WRAPPED_REST = r"\n {1,20}(?![\w.@-]+ *[:=] )\S"
"""This matches an indented line that is not the next field. journalctl indents the rest of a message further."""
_UNRESTORED_VALUE = LazyPattern(rf"(?m){_HEADER}.*(?:{_ESCAPE}|{_WRAPPED_REST})")
_NARROWEST = 40
_MIN_LINES = 3
_ENDING = 30
"""Lines that agree in this many final characters are one complete message."""
_WITHIN_WORDS = LazyPattern(r"(?:[\w:=/,-]|\.\.\.)$")
_LAST_HEADING = LazyPattern(r"^\s*[A-Z].* (?:USED|AVAIL|REFER|WRITTEN|GUID|CREATION|VOLSIZE|RATIO|[PV]Free|%)$")
"""This matches a heading that ends with the full name of a right-aligned column, so that all rows have its width."""
_RECORD = LazyPattern(r"\s*[A-Z_]+=|(?:info|noti|warn|erro|emai) +\d+ ")
"""This matches the beginning of a journal field or of a line in the HA simulator's log."""
_CONTINUATION_INDENT = " " * 8
"""A line with this indent continues the value or message of the line above."""
_STAMPED = LazyPattern(rf"""(?<!\w){STAMP}(?: \S+ |["']?[,;|\t])""")
_NUMBER = LazyPattern(
    r"\b(?:[0-9a-f]+|\w*\d\w*|[sv]d[a-z]{1,2}|Mon|Tue|Wed|Thu|Fri|Sat|Sun|[A-Z][a-z]{2}(?= [ \d]\d )|[A-Z]{2,4}T)\b"
)
"""This matches what varies between the rows of a fixed-width table: numbers and the words of a date."""


def problems_of_cut_lines(lines: list[str], *, of_export: bool = False) -> tuple[str, ...]:
    """Return a warning if several lines are truncated at one width, with a mark or in the middle of a word.

    With `of_export`, every line counts as a record, however it begins.
    """
    filled = [line.rstrip("\r") for line in lines if line.strip()]
    pairs = itertools.zip_longest(filled, filled[1:], fillvalue="")
    last_lines = [line for line, after in pairs if not after.startswith(_CONTINUATION_INDENT)]
    widest = max(map(len, last_lines), default=0)
    if widest < _NARROWEST:
        return ()
    if sum(map(bool, map(_TWO_PANES.match, filled))) >= _MIN_LINES - 1:
        return ("the text has two panes side by side; provide each log in a file of its own",)
    if problem := _describe_truncation_marks([line for line in last_lines if len(line) >= widest - 1]):
        return (problem,)
    cut = [line for line in last_lines if len(line) == widest]
    if _is_cut_by_terminal(cut, len(last_lines)) or are_records_cut(filled, of_export=of_export):
        problem = f"{len(cut)} or more lines are exactly {widest} characters long and appear to be truncated"
        return (f"{problem}; provide the original file",)
    return ()


def _describe_truncation_marks(longest: list[str]) -> str:
    """Return a warning if most of the longest lines carry the same truncation mark, or else ""."""
    for mark, why, option in _MARKS:
        count = sum(mark.search(line) is not None for line in longest)
        if count >= _MIN_LINES and count * 2 > len(longest):
            return f"{count} or more lines are truncated ({why}); export the log again with {option}"
    return ""


def _is_cut_by_terminal(widest_lines: list[str], line_count: int) -> bool:
    """Return whether many different rows end in the middle of a word, exactly at the width of a terminal.

    The rows must differ in more than their numbers, unless they are JSON, because one repeated message may have this
    width by chance. They must make up a third of all lines or be of at least ten kinds.
    """
    if len(widest_lines) < _MIN_LINES or len(widest_lines[0]) not in TERMINALS:
        return False
    if any(map(_LAST_HEADING.search, widest_lines)):
        return False
    within_words = [line for line in widest_lines if _WITHIN_WORDS.search(line)]
    rows = {_NUMBER.sub("", line) for line in within_words}
    are_varied = len(rows) > 1 or widest_lines[0].startswith('{"')
    are_many = len(widest_lines) * 3 >= line_count or len(rows) > 3 * _MIN_LINES
    return are_varied and are_many and len(within_words) * 2 > len(widest_lines)


def are_records_cut(lines: list[str], *, of_export: bool = False, of_wrapped: bool = False) -> bool:
    """Return whether the lines appear to have been truncated at the length of the longest line.

    Truncation makes many different messages end at exactly that length. There must be more than twice as many of them
    as at any of the three lengths below, and at least two must seem to end within a word. A line that continues on the
    next one was only wrapped and does not count.

    `of_export` means that the lines come from a log server's export, where no line continues another. `of_wrapped`
    means that the text is known to be wrapped, and requires one truncated line per five continuation lines.
    """
    width = max(map(len, lines), default=0)
    longest = [(line, after) for line, after in itertools.pairwise([*lines, ""]) if len(line) > width - 4]
    ends = [line for line, after in longest if of_export or not after or _begins_record(after)]
    at_width, *just_before = (_count_kinds_of_messages(ends, width - offset) for offset in range(4))
    required = _required_kinds(width, of_export=of_export, of_wrapped=of_wrapped)
    cut = [line for line in ends if len(line) == width]
    if _count_kinds_of_messages(_without_closed_lines(cut), width) < required or at_width <= 2 * max(just_before):
        return False
    if sum(map(bool, map(_WITHIN_WORDS.search, cut))) < 2:
        return False
    return not of_wrapped or len(cut) * 5 >= _count_continuation_lines(lines)


def _without_closed_lines(lines: list[str]) -> list[str]:
    """Omit lines that end with a closing parenthesis, such as the kernel's version, because they look complete."""
    return [line for line in lines if not line.endswith(")")]


def _count_kinds_of_messages(lines: list[str], length: int) -> int:
    """Count the different messages of this length, since one message can recur with other numbers, hosts and disks."""
    alike = [line for line in lines if len(line) == length]
    return min(len(set(map(_kind_of_message, alike))), len({line[-_ENDING:] for line in alike}))


def _required_kinds(width: int, *, of_export: bool, of_wrapped: bool) -> int:
    """Return how many different messages must end at one width. Fewer suffice at the width of a terminal."""
    if of_export:
        return 2 * _MIN_LINES
    return _MIN_LINES - 1 if width in TERMINALS and not of_wrapped else _MIN_LINES


def _count_continuation_lines(lines: list[str]) -> int:
    return sum(bool(line) and not _begins_record(line) for line in lines)


def _kind_of_message(line: str) -> str:
    """Return the program and the first word of the message, without numbers."""
    head, _, message = line.partition(": ")
    return _NUMBER.sub("", f"{head.rpartition(' ')[2]} {message.partition(' ')[0]}")


def _begins_record(line: str) -> bool:
    return bool(_STAMPED.search(line) or stamp_of(line) or _RECORD.match(line))


def problems_of_values(saved: list[str], restored: list[str]) -> tuple[str, ...]:
    """Return a warning if log lines were saved as values, as in YAML or PowerShell, and are still wrapped or escaped."""
    if any(map(_LOG_IN_VALUE.search, saved)) and _UNRESTORED_VALUE.search("\n".join(restored)):
        return ("the log was read only in part, because its lines are wrapped or escaped; provide the original file",)
    return ()


def problems_of_cut_messages(lines: list[str], *, of_export: bool) -> tuple[str, ...]:
    """Return a warning if a column or a log server truncated the messages at one length.

    In an export, the length may include the name of the program.
    """
    records = [line.split(" ", 2)[2] for line in lines if stamp_of(line) and line.count(" ") > 1] if of_export else []
    for texts in ([line.partition(": ")[2] for line in lines], records):
        if are_records_cut(texts, of_export=True):
            width = max(map(len, texts))
            problem = f"{sum(len(text) == width for text in texts)} or more messages are exactly {width} characters long and appear to be truncated"
            return (f"{problem}; provide the original log from the node or an export with complete messages",)
    return ()
