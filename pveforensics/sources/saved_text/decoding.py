"""Decodes a saved text once, before any reader sees it.

Editors, terminals and mail programs change the encoding, the line ends and the spaces of any kind of file, and a reply
quotes it. Readers get UTF-8 with newlines, ordinary spaces and no quote marks. Line numbers stay valid.
"""

import re
from collections.abc import Iterable, Iterator

from pveforensics.bundle.member import HEAD
from pveforensics.common.text_encodings import PLAIN_SPACING, SPECIAL_SPACING, decode_pieces
from pveforensics.sources.logs.formats.recognize import is_journal_file
from pveforensics.sources.members import DecodedMember, MadeMember, TextMember
from pveforensics.sources.saved_text.encodings import encode_lines, encode_text, log_encoding
from pveforensics.sources.saved_text.line_changes import LineChange, sample_lines, split_lines
from pveforensics.sources.saved_text.markings import find_quoting

_OTHER_LINE_ENDS = ("\u2028", "\u0085", "\v", "\r", r"\n")
"""These can end lines in a text without newlines: from word processors, old Macs and JSON strings."""

_RETURN_BEFORE_LINE = re.compile(r"\r(?![\r\n (]|\d+[% ])")
"""This matches a carriage return that ends a line, but not one with which a progress bar overwrites its figures."""

_MOST_QUOTE_LEVELS = 8


def decode_member(member: TextMember) -> TextMember:
    """Return a member that yields the plain text of a file, judging by its first kilobytes.

    A binary file and a plain text, which nearly all files are, are returned unchanged.
    """
    head = member.head(HEAD)
    if not head or is_journal_file(head):
        return member
    encoding = log_encoding(head)
    if encoding == "binary":
        return member
    text = "".join(decode_pieces([head], encoding or "utf-8"))
    line_end = _find_line_end(text)
    plain = "".join(_plain_pieces([text], line_end))
    unquote = _find_quote_levels(plain, is_partial=len(head) >= HEAD)
    if not encoding and plain == text and not unquote:
        return member
    pieces = _plain_pieces(decode_pieces(member.chunks(), encoding or "utf-8"), line_end)
    return DecodedMember(member, _without_quotes(pieces, unquote) if unquote else map(encode_text, pieces))


def decode_head(head: bytes) -> bytes:
    """Return the beginning of a file as `decode_member` yields it, for a file that must not be consumed yet."""
    return decode_member(MadeMember("", head, None, "")).head(HEAD)


def _find_line_end(text: str) -> str:
    """Return the string that ends the lines of a text."""
    bare = text.strip()
    # In JSON or XML, an escaped newline belongs to a string within the document.
    others = _OTHER_LINE_ENDS[:-1] if bare[:1] in ("{", "[", "<") else _OTHER_LINE_ENDS
    if "\n" not in bare and (other := next((end for end in others if end in bare), "")):
        return other
    if "\r" not in text:
        return "\n"
    if 2 * len(_RETURN_BEFORE_LINE.findall(text)) > text.count("\n"):
        return "\r"
    return "\r\n" if text.partition("\n")[0].endswith("\r") else "\n"


def _plain_pieces(pieces: Iterable[str], line_end: str) -> Iterator[str]:
    """Yield the pieces of a text with newlines as line ends, and with ordinary spaces."""
    for piece in pieces if line_end == "\n" else _with_newlines(pieces, line_end):
        has_special_spacing = not piece.isascii() and SPECIAL_SPACING.search(piece)
        yield piece.translate(PLAIN_SPACING) if has_special_spacing else piece


def _with_newlines(pieces: Iterable[str], line_end: str) -> Iterator[str]:
    """Replace the line ends in the pieces of a text. A carriage return waits for the newline that may follow it."""
    waiting = ""
    for piece in pieces:
        text = waiting + piece
        waiting = "\r" if text.endswith("\r") else ""
        yield text.removesuffix("\r").replace("\r\n", "\n").replace(line_end, "\n")
    yield "\n" if waiting else ""


def _find_quote_levels(text: str, *, is_partial: bool) -> list[LineChange]:
    """Return the changes that remove the quote marks of a mail, the outermost first."""
    if not text.startswith(">") and "\n>" not in text:
        return []
    changes: list[LineChange] = []
    lines = sample_lines(text, is_partial=is_partial)
    while len(changes) < _MOST_QUOTE_LEVELS and (change := find_quoting(lines)):
        changes.append(change)
        lines = list(change(lines))
    return changes


def _without_quotes(pieces: Iterable[str], unquote: Iterable[LineChange]) -> Iterator[bytes]:
    lines = split_lines(pieces)
    for change in unquote:
        lines = change(lines)
    return encode_lines(lines)
