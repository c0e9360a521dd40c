"""Defines a page, which is a small file as the document readers see it, and the interface of a reader."""

import functools
import json
import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.readings import DocumentReading

LONGEST_LINE = 4096
"""Characters of a line that the readers look at. A reading that depends on a longer line is marked as cut."""

MOST_LINES = 1_000_000
LONGEST_DOCUMENT = 32 << 20
"""A configuration file or command output is read completely up to so many lines and bytes."""
OVERSIZED_DIVISOR = 16
"""Of a larger one, so many times less is read. It proves no absence anyway, and each line can take 1 KB of memory."""

LARGEST_JSON = 16 << 20
_LARGEST_YAML = 256 << 10
_MAX_PROMPT_LENGTH = 1000
_JSON_OR_YAML_START = re.compile(rb"^[ \t\r]*(?=[\[{]|---\s|- [a-z][\w-]*: )", re.MULTILINE)
_QUOTED = LazyPattern(r'"(?:[^"\\]|\\.)*+"')
_PROMPT = LazyPattern(r"[#$](?: |$)")
_LAST_PROMPT = LazyPattern(r"\n[^\n:]{1,80}:[^\n]{0,80}[#$]\s*$")
_ANCHOR = LazyPattern(r"(?:^|[:-]\s+)[&*]\w", re.MULTILINE)
_OPENED = LazyPattern(r"[\[{](?!\s*[\]}])|[?-]\s+(?=[?-]\s)")
_MOST_OPENED = 500
"""The limit on nested lists and objects. libyaml needs quadratic time for them and crashes if they are too deep."""

LOG_LINE = LazyPattern(
    r"\s*(?:<\d+>)?(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\S* \S+ \S+\[\d+\]:|\[ *\d+\.\d{6}\]|\[[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4})",
    re.ASCII,
)


class DocumentPage(Struct, frozen=True):
    """The bytes and lines of one file. For a symbolic link, `link_target` is set and the content is empty."""

    path: str
    data: bytes
    lines: tuple[str, ...] = ()
    link_target: str = ""

    @property
    def name(self) -> str:
        """The file name without its directory."""
        return self.path.rpartition("/")[2]

    def filled(self) -> tuple[tuple[int, str], ...]:
        """Return the non-blank lines with their numbers, which start at 1."""
        return tuple((number, line) for number, line in enumerate(self.lines, 1) if line.strip())

    def is_log(self) -> bool:
        """Return whether more than half of the first lines begin with a log timestamp."""
        first = [line for line in self.lines[:400] if line.strip()]
        return 2 * sum(1 for line in first if LOG_LINE.match(line)) > len(first)

    def line_with(self, word: str) -> int:
        """Return the number of the first line that contains `word` as a JSON string, or 1 if there is none."""
        numbers, count = _lines_of_words(self.data)
        below = len(self.lines) - count  # A file that is printed in a session starts further down.
        return below + numbers[quoted] if (quoted := json.dumps(word)) in numbers else 1

    def parse_json(self) -> Any:
        """Return the object or list in a JSON text or in the YAML of `pvesh`, or None if it is damaged or too large.

        The typed command may precede the text, and the next prompt may follow it.
        """
        return _parse_structured(self.data)


@functools.lru_cache(maxsize=1)  # A reader calls this for each entry of a list.
def _lines_of_words(data: bytes) -> tuple[Mapping[str, int], int]:
    """Return the first line number of each quoted string, and the total number of lines."""
    lines = make_page("", data).lines
    return {word: number for number, line in reversed([*enumerate(lines, 1)]) for word in _QUOTED.findall(line)}, len(
        lines
    )


@functools.lru_cache(maxsize=1)  # Several readers parse the same page in turn.
def _parse_structured(data: bytes) -> Any:
    """Return the JSON or YAML value in a file, or None if it is invalid, too large, or surrounded by other text.

    Blank lines and shell prompts may surround the value.
    """
    began = _JSON_OR_YAML_START.search(data, 0, _MAX_PROMPT_LENGTH) if len(data) <= LARGEST_JSON else None
    if began is None or not _are_prompts(data[: began.start()].decode("utf-8", "replace")):
        return None
    text = data[began.end() :].decode("utf-8", "replace")
    try:
        if text[0] not in "[{":
            return _parse_yaml(text)
        value, end = json.JSONDecoder().raw_decode(text)
    except (ValueError, RecursionError):
        return None
    return value if len(text) - end <= _MAX_PROMPT_LENGTH and _are_prompts(text[end:]) else None


def _are_prompts(text: str) -> bool:
    """Return whether a text consists only of blank lines and shell prompts."""
    return all(_PROMPT.search(line) for line in text.removeprefix("\ufeff").splitlines() if line.strip())


def _parse_yaml(text: str) -> Any:
    """Return a YAML value with all scalars as text, or None if it is invalid or unsafe to parse.

    No command prints anchors, which can expand a small text without limit, or deeply nested brackets.
    """
    if len(text) > _LARGEST_YAML or _ANCHOR.search(text) or len(_OPENED.findall(text)) > _MOST_OPENED:
        return None
    import yaml  # noqa: PLC0415 - few bundles have any

    try:
        return yaml.load(_LAST_PROMPT.sub("", text), Loader=getattr(yaml, "CBaseLoader", yaml.BaseLoader))  # noqa: S506 - makes texts, lists and objects alone
    except yaml.YAMLError:
        return None


class NewestPart(NamedTuple):
    """The part of a long history that is read. `problem` names the limit if older entries were left out."""

    data: bytes
    problem: str = ""
    skipped_lines: int = 0
    leading_lines: int = 0  # The skipped lines come after this many lines of `data`.


class DocumentReader(NamedTuple):
    """The reader of one kind of file.

    `score` returns its confidence in a page, from 0 to 1. `read` reads the page and should not raise an exception
    because of its content.

    A page that is mostly a log is offered whole only to readers with `beside_logs`. `pasted` marks readers of command
    output, which are offered the lines between its messages.
    People paste several outputs into one file, so every such reader that recognizes a page reads it.

    The reader of a history has `keep_newest`, which selects the part to read from the pieces of a long file. Of any
    other file, the beginning is read.
    """

    kind: str
    score: Callable[[DocumentPage], float]
    read: Callable[[DocumentPage], DocumentReading]
    beside_logs: bool = False
    pasted: bool = False
    keep_newest: Callable[[Iterable[bytes]], NewestPart] | None = None


def fits_on_page(data: bytes) -> bool:
    """Return whether the data is within the limits of a page."""
    return len(data) < LONGEST_DOCUMENT and data.count(b"\n") <= MOST_LINES


def within_page_limits(data: bytes) -> bytes:
    """Return the data, or only its beginning if it does not fit on a page. The cut is at the end of a line."""
    if fits_on_page(data):
        return data
    data = data[: LONGEST_DOCUMENT // OVERSIZED_DIVISOR]
    return data.removesuffix(data.split(b"\n", MOST_LINES // OVERSIZED_DIVISOR)[-1])


def exceeds_parser_limit(data: bytes) -> bool:
    """Return whether a file begins like JSON or the YAML of `pvesh`, and is too large to be parsed."""
    began = _JSON_OR_YAML_START.search(data, 0, _MAX_PROMPT_LENGTH)
    if began is None or not _are_prompts(data[: began.start()].decode("utf-8", "replace")):
        return False
    is_json = data[began.end() : began.end() + 1] in (b"[", b"{")
    return len(data) > (LARGEST_JSON if is_json else _LARGEST_YAML)


def make_page(path: str, data: bytes, link_target: str = "") -> DocumentPage:
    """Return the page of a file.

    Undecodable bytes are replaced, long lines are truncated, and stray NUL bytes are dropped. A binary file has no
    lines.
    """
    # A file counts as binary if more than 2% of its first 4 KiB are NUL bytes.
    if data[:4096].count(0) * 50 > len(data[:4096]):
        return DocumentPage(path, data, (), link_target)
    text = within_page_limits(data).decode("utf-8", "replace").replace("\0", "").removeprefix("\ufeff")
    lines = text.replace("\r\n", "\n").split("\n")
    if lines and not lines[-1]:
        lines.pop()
    if len(text) > LONGEST_LINE or "\r" in text:
        lines = [line[:LONGEST_LINE].rstrip("\r").replace("\r", " ") for line in lines]
    return DocumentPage(path, data, tuple(lines), link_target)
