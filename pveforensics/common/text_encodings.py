"""Detects and decodes UTF-8, UTF-16 and UTF-32 as programs save them, for the files of a bundle."""

import codecs
import re
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern

CODE_PAGE = "code page"
"""The encoding of a text that is not Unicode. Only its content can show which code page it uses."""

_INVISIBLE = "\u00ad\u034f\u061c\u180e\u200b\u200c\u200d\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2060\u2061\u2062\u2063\u2064\u2066\u2067\u2068\u2069\ufeff"
_BLANKS = "\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000"
_LINE_ENDS = "\u0085\u2028\u2029"
PLAIN_SPACING = {**dict.fromkeys(map(ord, _INVISIBLE)), **dict.fromkeys(map(ord, _BLANKS + _LINE_ENDS), " ")}
"""This translation removes invisible marks, and turns special spaces into ordinary ones."""
SPECIAL_SPACING = LazyPattern(f"[{_INVISIBLE}{_BLANKS}{_LINE_ENDS}]")
"""This matches the characters that `PLAIN_SPACING` translates."""

_CONTROL_BYTES = bytes(code for code in range(32) if code not in (9, 10, 12, 13, 27))
_BYTE_ORDER_MARKS = (
    (b"\xff\xfe\0\0", "utf-32"),
    (b"\0\0\xfe\xff", "utf-32"),
    (b"\xff\xfe", "utf-16"),
    (b"\xfe\xff", "utf-16"),
    (b"\xef\xbb\xbf", "utf-8-sig"),
)
_WIDE = re.compile(rb"(?:\xff\xfe)?((?:[\t\r\n -\xff]\0){8,})")
_NARROW = re.compile(rb"[\t\r\n -~]{64}")
_PRINTABLE = LazyPattern("[\r\n\t -\u04ff\u2011-\u25ff]")
"""This matches letters, white space and box-drawing characters."""
_LETTERS = re.compile(rb"[\xc2-\xf4][\x80-\xbf]+")
_SAVED_AGAIN = re.compile(rb"\xef\xbb\xbf|\xff\xfe|\xfe\xff|\0?(?:[\t\n\r -~]\0){2}|> |[\t -~]*(?:\r|\xc2\xa0)")
"""This matches a byte order mark, UTF-16, and a first line with a quote mark, a carriage return or a no-break space."""


def is_saved_again(head: bytes) -> bool:
    """Return whether the first line of a file that a node wrote shows that an editor or a mail program has changed it."""
    return _SAVED_AGAIN.match(head) is not None


def is_binary(head: bytes) -> bool:
    """Return whether the bytes are not text. NUL bytes are ignored, because an unclean shutdown leaves them in logs.

    The bytes are binary if nothing else remains, or if more than 5% are control characters that text does not use.
    """
    if head[:2] in (b"\xff\xfe", b"\xfe\xff"):
        return False
    text = head.replace(b"\0", b"")
    control_bytes = len(text) - len(text.translate(None, _CONTROL_BYTES))
    return not text or control_bytes * 20 > len(text)


def encoding_of(head: bytes) -> str:
    """Return the encoding of a file, or "" for UTF-8 without a byte order mark.

    The result is `mixed` if PowerShell appended UTF-16 to plain text, `binary` if the file is not text, and
    CODE_PAGE if it is not Unicode.
    """
    if b"\0" in head and _WIDE.search(head) and _NARROW.search(head) and not is_binary(_narrow(head)):
        return "mixed"
    for mark, encoding in _BYTE_ORDER_MARKS:
        if head.startswith(mark):
            return encoding
    if head.isascii() and b"\0" not in head:
        return "" if not is_binary(head) else "binary"
    if wide := _wide_encoding(head):
        return wide
    if is_binary(head):
        return "binary"
    try:
        codecs.getincrementaldecoder("utf-8")().decode(head)
    except UnicodeDecodeError:
        # A multibyte sequence suggests damaged UTF-8 rather than a legacy code page.
        return "" if _LETTERS.search(head) else CODE_PAGE
    return ""


def _wide_encoding(head: bytes) -> str:
    """Detect UTF-16 and UTF-32 without a byte order mark, which have many NUL bytes and decode to printable characters."""
    sample = head[: min(len(head) & ~3, 4096)]
    if len(sample) < 16 or sample.count(0) * 5 < len(sample):
        return ""
    for encoding in ("utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"):
        text = sample.decode(encoding, "replace")
        if len(_PRINTABLE.findall(text)) >= 0.95 * len(text):
            return encoding
    return ""


def _narrow(data: bytes) -> bytes:
    """Convert each run of UTF-16 in the data to UTF-8."""
    return _WIDE.sub(lambda found: found[1].decode("utf-16-le").encode(), data)


def _narrow_pieces(pieces: Iterable[bytes]) -> Iterator[bytes]:
    """Convert the UTF-16 in a stream to UTF-8, splitting only at line ends so that no character is cut in two."""
    waiting = b""
    for piece in pieces:
        waiting += piece
        end = waiting.rfind(b"\n", 0, -1) + 1
        # In UTF-16, a NUL byte follows the newline and belongs to it.
        end += waiting[end : end + 1] == b"\0"
        yield _narrow(waiting[:end])
        waiting = waiting[end:]
    yield _narrow(waiting)


def decode_leniently(data: bytes) -> str:
    """Return a text without what an editor changes merely by saving it: the byte order mark and Windows line ends."""
    encoding = next((encoding for mark, encoding in _BYTE_ORDER_MARKS if data.startswith(mark)), "utf-8")
    return data.decode(encoding, "replace").replace("\r\n", "\n")


def decode_pieces(pieces: Iterable[bytes], encoding: str) -> Iterator[str]:
    """Yield the decoded text. Invalid UTF-8 is preserved, so that it can be encoded again unchanged."""
    errors = "surrogateescape" if encoding.startswith("utf-8") else "replace"
    if encoding == "mixed":
        pieces, encoding, errors = _narrow_pieces(pieces), "utf-8", "surrogateescape"
    decoder = codecs.getincrementaldecoder(encoding)(errors)
    for piece in pieces:
        yield decoder.decode(piece)
    yield decoder.decode(b"", final=True)
