"""Makes text from the evidence safe for every output by escaping invisible characters and limiting its length."""

import re
import textwrap

from markupsafe import Markup

from pveforensics.common.lazy_pattern import LazyPattern

LONGEST = 4_096  # A value with more characters is truncated, with a note that gives its length.
VERBATIM = " " * 5  # The indentation of commands and log lines. Commands are never wrapped, so that they can be copied.

# These are the control characters except tab and newline, the soft hyphen, zero-width and bidi controls, line and
# paragraph separators, variation and tag characters that hide text, surrogates (undecodable bytes), and noncharacters.
_HIDDEN = LazyPattern(
    "[\x00-\x08\x0b-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e"
    "\u2060-\u206f\ufeff\ufff0-\uffff\ud800-\udfff\U000e0000-\U000e0fff]"
)


def show_hidden_characters(value: object) -> object:
    r"""Escape invisible characters, as in `\x1b`, and truncate long text. Markup and other types are not changed."""
    if isinstance(value, Markup) or not isinstance(value, str):
        return value
    if len(value) > LONGEST + 64:  # The margin keeps the result of `shorten` from being truncated again.
        value = shorten(value)
    return _HIDDEN.sub(_escape, value)


def as_one_line(value: str) -> str:
    """Return the escaped text with each run of white space as one space, for the terminal and for Markdown."""
    return re.sub(r"\s+", " ", str(show_hidden_characters(value))).strip()


def show_whole_name(value: str) -> str:
    """Return the escaped text on one line with all its spaces, because they can be part of a file name."""
    return str(show_hidden_characters(value)).replace("\n", "\\n").replace("\t", "\\t")


def show_command(command: str) -> str:
    """Return the escaped command on one line. It keeps its spaces and its length, or it would be another command."""
    return _HIDDEN.sub(_escape, command).replace("\n", "\\n").replace("\t", "\\t")


def wrap_lines(text: str, width: int, first: str = "", rest: str = "") -> list[str]:
    """Wrap the escaped text for a terminal, without breaking commands and names at their hyphens."""
    return textwrap.wrap(as_one_line(text), width, initial_indent=first, subsequent_indent=rest, break_on_hyphens=False)


def wrap_behind(label: str, text: str, width: int) -> list[str]:
    """Wrap the escaped text so that all of its lines are indented behind a label."""
    return wrap_lines(text, width, label, " " * len(label))


def _escape(found: re.Match[str]) -> str:
    """Return a hidden character as the shortest Python escape sequence of its code."""
    code = ord(found[0])
    if 0xDC80 <= code <= 0xDCFF:  # Python's surrogateescape stores a byte that is not valid UTF-8 in this range.
        code -= 0xDC00
    if code < 0x100:
        return f"\\x{code:02x}"
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"


def split_at_match(text: str, match: tuple[int, int] | None, longest: int = LONGEST) -> tuple[str, str, str]:
    """Return the text before, within and after the match of a rule, each truncated if the line is too long.

    Without a valid match, the whole line is in the first part.
    """
    if match is None or not 0 <= match[0] < match[1] <= len(text):
        return shorten(text, longest), "", ""
    start, end = match
    before, hit, after = text[:start], text[start:end], text[end:]
    if len(text) > longest:
        side = longest // 4
        before = before if len(before) <= side else f"[cut: {len(before) - side:,} characters] … {before[-side:]}"
        after = after if len(after) <= side else f"{after[:side]} … [cut: {len(after) - side:,} characters]"
        hit = shorten(hit, longest // 2)
    return before, hit, after


def shorten(text: str, longest: int = LONGEST) -> str:
    """Return the text, truncated to `longest` characters with a note that gives its full length."""
    return text if len(text) <= longest else f"{text[:longest]} … [cut: {len(text):,} characters]"
