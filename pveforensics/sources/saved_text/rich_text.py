"""Rich text (.rtf): what WordPad and macOS save when asked to save a text."""

import re
from collections.abc import Iterator

_TOKEN = re.compile(r"\\'([0-9a-fA-F]{2})|\\([a-z]{1,32})(-?\d{1,10})? ?|\\([^a-z'])|([{}])|[\r\n]+|([^\\{}\r\n]+)")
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


def lines_of_rich_text(text: str) -> Iterator[str]:
    """The lines without their looks."""
    yield from "".join(_plain_parts(text)).split("\n")


def _plain_parts(text: str) -> Iterator[str]:
    hidden = False
    groups: list[bool] = []
    skipped = 0  # letters that stand for readers which know no Unicode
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
            yield {"~": " ", "_": "-", "\n": "\n", "\r": "\n"}.get(symbol, symbol if symbol in "\\{}" else "")
        elif code:
            yield "" if skipped else bytes((int(code, 16),)).decode("cp1252", "replace")
            skipped = 0
        elif plain:
            yield plain[skipped:]
            skipped = 0
