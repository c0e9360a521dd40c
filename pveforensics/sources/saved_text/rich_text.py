"""Extracts the text from RTF files, which WordPad and TextEdit save by default."""

from collections.abc import Iterator

from pveforensics.common.lazy_pattern import LazyPattern

_TOKEN = LazyPattern(r"\\'([0-9a-fA-F]{2})|\\([a-z]{1,32})(-?\d{1,10})? ?|\\([^a-z'])|([{}])|[\r\n]+|([^\\{}\r\n]+)")
_HIDDEN = frozenset(
    {
        "fonttbl",
        "colortbl",
        "stylesheet",
        "info",
        "pict",
        "object",
        "header",
        "footer",
        "listtable",
        "themedata",
        "generator",
    }
)
_TEXTS = {
    "par": "\n",
    "line": "\n",
    "row": "\n",
    "sect": "\n",
    "page": "\n",
    "tab": "\t",
    "cell": "\t",
    "emdash": "\u2014",
    "endash": "\u2013",
    "lquote": "'",
    "rquote": "'",
    "ldblquote": '"',
    "rdblquote": '"',
    "bullet": "*",
}
_SYMBOLS = {"~": " ", "_": "-", "\n": "\n", "\r": "\n", "\\": "\\", "{": "{", "}": "}"}
"""These are the characters that a backslash and a symbol represent. Other symbols produce no text."""


def lines_of_rich_text(text: str) -> Iterator[str]:
    """Yield the lines of an RTF document without their formatting."""
    yield from "".join(_plain_parts(text)).split("\n")


def _plain_parts(text: str) -> Iterator[str]:
    """Yield the visible text piece by piece, skipping groups such as font tables and pictures."""
    hidden = False
    groups: list[bool] = []
    skipped = 0  # A Unicode character is followed by a fallback for older programs, which is skipped.
    for found in _TOKEN.finditer(text):
        code, word, number, symbol, brace, plain = found.groups()
        if brace == "{":
            groups.append(hidden)
        elif brace == "}":
            hidden = groups.pop() if groups else False
        elif symbol == "*" or word in _HIDDEN:
            hidden = True
        elif hidden:
            continue
        elif word == "u" and number:
            yield chr(int(number) % 65536)
            skipped = 1
        elif word in _TEXTS:
            yield _TEXTS[word]
        elif symbol is not None:
            yield _SYMBOLS.get(symbol, "")
        elif code:
            yield "" if skipped else bytes((int(code, 16),)).decode("cp1252", "replace")
            skipped = 0
        elif plain:
            yield plain[skipped:]
            skipped = 0
