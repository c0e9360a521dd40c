"""Cut lines: what a pager or a narrow terminal left of them. Nothing brings the rest back, so the reader is told."""

import itertools
import re

from pveforensics.sources.saved_text.line_order import stamp_of
from pveforensics.sources.saved_text.whole_lines import STAMP, TERMINALS

_MARKS = (
    (re.compile(r"^(?!.*</?[\w:.-]+[^<>]*>$).*>$"), "they end with the pager's `>` mark", "--no-pager"),
    (re.compile("[┬┼╪┴].*[─═]$"), "the right edge of the table is missing", "--output-format json"),
    (re.compile(r"\S…\S.*\S$"), "they are shortened with `…`", "--no-pager --full"),
)
_NARROWEST = 40
_LEAST = 3
_WITHIN_WORDS = re.compile(r"(?:[\w:=/,-]|\.\.\.)$")
_RECORD = re.compile(r"\s*[A-Z_]+=|(?:info|noti|warn|erro|emai) +\d+ ")
"""How a field of the journal begins, and a line of the HA simulator's log."""
_REST = " " * 8
"""Before what goes on with a value or a message of the line above."""
_STAMPED = re.compile(rf"""(?<!\w){STAMP}(?: \S+ |["']?[,;|\t])""")
_NUMBER = re.compile(r"\b(?:[0-9a-f]+|\w*\d\w*|Mon|Tue|Wed|Thu|Fri|Sat|Sun|[A-Z][a-z]{2}(?= [ \d]\d )|[A-Z]{2,4}T)\b")
"""What differs between the rows of a table that has one width by nature: numbers, and the words of a date."""


def problems_of_cut_lines(lines: list[str], *, of_export: bool = False) -> tuple[str, ...]:
    """What to say if several lines end at one width: with the pager's mark, shortened in their middle, or in the middle of words.

    Of an export each line is a record, though it may begin in any way.
    """
    filled = [line.rstrip("\r") for line in lines if line.strip()]
    pairs = [
        (line, after)
        for line, after in itertools.zip_longest(filled, filled[1:], fillvalue="")
        if not after.startswith(_REST)
    ]
    widest = max((len(line) for line, _ in pairs), default=0)
    if widest < _NARROWEST:
        return ()
    longest = [line for line, _ in pairs if len(line) >= widest - 1]
    for mark, why, option in _MARKS:
        count = sum(mark.search(line) is not None for line in longest)
        if count >= _LEAST and count * 2 > len(longest):
            return (f"{count} or more lines are truncated ({why}); export the log again with {option}",)
    cut = [line for line, _ in pairs if len(line) == widest]
    within_words = [line for line in cut if _WITHIN_WORDS.search(line)]
    is_terminal = widest in TERMINALS
    rows = {_NUMBER.sub("", line) for line in within_words}
    is_varied = len(rows) > 1 or cut[0].startswith('{"')
    is_wide = len(cut) * 3 >= len(pairs) or len(rows) > 3 * _LEAST
    is_table = is_terminal and is_varied and len(cut) >= _LEAST and len(within_words) * 2 > len(cut) and is_wide
    if is_table or are_records_cut(filled, of_export=of_export):
        problem = f"{len(cut)} or more lines are exactly {widest} characters long and appear to be truncated"
        return (f"{problem}; provide the original file",)
    return ()


def are_records_cut(lines: list[str], *, of_export: bool = False, of_wrapped: bool = False) -> bool:
    """True if many more messages end at the width of the widest line than a little before it. What was wrapped there goes on in the next line."""
    width = max(map(len, lines), default=0)
    longest = [(line, after) for line, after in itertools.pairwise([*lines, ""]) if len(line) > width - 4]
    ends = [line for line, after in longest if of_export or not after or _begins_record(after)]
    # one message may have one width whatever its numbers are, and on several nodes
    messages = [{_kind_of_message(line) for line in ends if len(line) == width - before} for before in range(4)]
    cut = [line for line in ends if len(line) == width]
    least = 2 * _LEAST if of_export else _LEAST - (width in TERMINALS and not of_wrapped)
    if (
        len(messages[0]) < max(least, 2 * max(map(len, messages[1:])) + 1)
        or sum(map(bool, map(_WITHIN_WORDS.search, cut))) < 2
    ):
        return False
    return not of_wrapped or len(cut) * 5 >= sum(bool(line) and not _begins_record(line) for line in lines)


def _kind_of_message(line: str) -> str:
    """The program and its first word."""
    head, _, message = line.partition(": ")
    return _NUMBER.sub("", f"{head.rpartition(' ')[2]} {message.partition(' ')[0]}")


def _begins_record(line: str) -> bool:
    return bool(_STAMPED.search(line) or stamp_of(line) or _RECORD.match(line))


def problems_of_cut_messages(lines: list[str], *, of_export: bool) -> tuple[str, ...]:
    """The same for messages that a column or a log server cut at one length, in an export also with the programs' names."""
    records = [line.split(" ", 2)[2] for line in lines if stamp_of(line) and line.count(" ") > 1] if of_export else []
    for texts in ([line.partition(": ")[2] for line in lines], records):
        if are_records_cut(texts, of_export=True):
            width = max(map(len, texts))
            problem = f"{sum(len(text) == width for text in texts)} or more messages are exactly {width} characters long and appear to be truncated"
            return (f"{problem}; provide the original log from the node or an export with complete messages",)
    return ()
