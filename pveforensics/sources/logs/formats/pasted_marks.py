"""Skips what pasting adds to a log line: quotes, bullets, table borders, line numbers and grep's file names."""

import re

from pveforensics.common.lazy_pattern import LazyPattern

_STAMP_AHEAD = LazyPattern(
    r"(?<!\w)(?:(?:[A-Z][a-z]{2} \d{4}-\d\d-\d\d|[A-Z][a-z]{2} (?: ?\d|\d\d)|[^\W\d_]{2,10}\.? {1,2}\d{1,2}\.?|\d{1,2} ?月 {1,2}\d{1,2}(?: ?日)?) \d\d:\d\d:\d\d"
    r"|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d|\[ *\d{1,9}\.\d{6}|\[\w{2,4}\.? +\w{2,5}\.? +\d{1,2} \d\d:\d\d:\d\d \d{4}\]|\d{2}:\d{2}:\d{2}(?= ))"
)
_JUNK = LazyPattern(
    r"(?:-- Boot [0-9a-f]{32} -- |[\s>|#$*•·+~\"'`“”„«»(\[{:–—-]"
    r"|<\d{1,3}>(?:1 )?"
    r"|\d{1,8}(?:[:.)|\t-]|\s)"
    r"|[\w.@~/-]{1,250}(?<=\w):(?:\d{1,8}[:-])?"
    r"|[\w.@~/-]{1,250}-\d{1,8}-"
    r"|[\w.@~/-]{0,200}(?:/|\.log|syslog|messages)[\w.@~/-]{0,50}-"
    r")*"
)
_MARKS = LazyPattern(r"[\s>|#$*•·+~\"'`“”„«»–—-]*(?:\d{1,8}(?:[:.)|\t]|\s)\s*+(?=.))?", re.DOTALL)
_TRAILING = LazyPattern(r"(?<![\s|`\"'”«»])[\s|`\"'”«»]++,?\s*+$|$")
_TIME_DIGITS = LazyPattern(r"\d:\d\d:\d|\d\.\d{6}")


def has_time(text: str) -> bool:
    """Return whether a line may have a timestamp, by a quick search for its digits near the start."""
    return _TIME_DIGITS.search(text, 0, 160) is not None


def pasted_marks_before_stamp(text: str) -> int:
    """Return the offset of a timestamp that follows only pasted marks, or 0 if there is nothing to skip."""
    found = _STAMP_AHEAD.search(text, 0, 320)
    if found is None or not found.start():
        return 0
    junk = _JUNK.match(text, 0, found.start())
    return found.start() if junk is not None and junk.end() == found.start() else 0


def pasted_marks_before_text(text: str) -> int:
    """Return the offset of the text after any quotation marks, bullets, spaces and line number."""
    found = _MARKS.match(text)
    return found.end() if found else 0


def end_before_closing_marks(text: str, start: int) -> int:
    """Return the end of the text without the marks that close a quotation or table cell opened in `text[:start]`."""
    if not any(mark in text[:start] for mark in "|`\"'“„«"):
        return len(text)
    found = _TRAILING.search(text)
    return max(found.start(), start) if found else len(text)
