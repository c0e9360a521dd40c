"""The one place where text from the evidence is made harmless for every output: what cannot be seen is written out."""

import re
import textwrap

from markupsafe import Markup

LONGEST = 4_096  # characters of one value that are shown; the rest is cut and its length told

# Control characters but tab and newline, C1 controls, soft hyphen, zero-width and bidi controls, line and paragraph
# separators, variation and tag characters that hide text, surrogates (undecodable bytes), and noncharacters.
_HIDDEN = re.compile(
    "[\x00-\x08\x0b-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff0-\uffff\ud800-\udfff\U000e0000-\U000e0fff]"
)


def show_hidden_characters(value: object) -> object:
    r"""The value with hidden characters as escapes (`\x1b`, `\u202e`) and overlong text cut; markup and numbers pass."""
    if isinstance(value, Markup) or not isinstance(value, str):
        return value
    if len(value) > LONGEST + 64:  # what `shorten` shortened has its note already
        value = shorten(value)
    return _HIDDEN.sub(_escape, value)


def as_one_line(value: str) -> str:
    """The visible form of a text in one line, for the terminal and for Markdown."""
    return re.sub(r"\s+", " ", str(show_hidden_characters(value))).strip()


def show_whole_name(value: str) -> str:
    """The visible form of a file's name or of a text with names in it: one line, in which blanks stay as they are."""
    return str(show_hidden_characters(value)).replace("\n", "\\n").replace("\t", "\\t")


def wrap_lines(text: str, width: int, first: str = "", rest: str = "") -> list[str]:
    """The text in lines of a terminal; commands and names are not broken at their hyphens."""
    return textwrap.wrap(as_one_line(text), width, initial_indent=first, subsequent_indent=rest, break_on_hyphens=False)


def _escape(found: re.Match[str]) -> str:
    code = ord(found[0])
    if 0xDC80 <= code <= 0xDCFF:  # a byte that was no UTF-8, as Python's surrogateescape keeps it
        code -= 0xDC00
    return f"\\x{code:02x}" if code < 0x100 else f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"


def split_at_match(text: str, match: tuple[int, int] | None, longest: int = LONGEST) -> tuple[str, str, str]:
    """The line in three parts, the middle one being what a rule matched (empty if unknown); overlong parts are cut."""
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
    """The text, or its beginning with its length told."""
    return text if len(text) <= longest else f"{text[:longest]} … [cut: {len(text):,} characters]"
