"""Reads and writes a baseline, the masked copy of a cluster's configuration that docs/reference/changes.md describes."""

import hashlib
import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.stored_formats import require_known_format, stated_schema
from pveforensics.errors import UsageError
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "baseline"
SCHEMA = "pveforensics.baseline/1"
SUFFIX = ".baseline"
STORED = LazyPattern(r"(?:^|/)\d{8}T\d{6}Z\.baseline$")

_TITLE = "# Configuration baseline"
_PERIOD = LazyPattern(r"# seen from (?P<first>\d{1,11}) to (?P<last>\d{1,11})", re.ASCII)
_ROW = LazyPattern(r"file(?:\t[^\t]*){2}\t-?[0-9]+|set(?:\t[^\t]*){3}")
_CONTROL = LazyPattern(r"[\x00-\x1f]")


class BaselineFile(NamedTuple):
    """The values of one file by section and key. `node` is empty in /etc/pve, and `modified_s` is 0 if unknown."""

    path: str
    node: str
    modified_s: int
    settings: Mapping[tuple[str, str], str]


def write_baseline(files: Iterable[BaselineFile], first_s: int, last_s: int) -> bytes:
    """Return the baseline of files that were the same from one time to another."""
    rows = []
    for file in files:
        rows.append(["file", file.path, file.node, str(file.modified_s)])
        rows += (["set", section, key, value] for (section, key), value in file.settings.items())
    lines = ("\t".join(_CONTROL.sub(" ", cell) for cell in row) for row in rows)
    text = "\n".join([_TITLE, f"# schema: {SCHEMA}", f"# seen from {first_s} to {last_s}", *lines, ""])
    content = text.encode(errors="replace")
    return content + _trailer(content)


def stored_files(rows: Iterable[Mapping[str, str]]) -> list[tuple[BaselineFile, int]]:
    """Return each file in the rows of a baseline with the number of its line. Its settings follow, one in each line."""
    files = []
    settings: dict[tuple[str, str], str] = {}
    for row in rows:
        if "file" in row:
            settings = {}
            files.append((BaselineFile(row["file"], row["host"], int(row["modified"]), settings), int(row["line"])))
        else:
            settings[row["section"], row["key"]] = row["value"]
    return files


def _trailer(content: bytes) -> bytes:
    return f"# sha256 {hashlib.sha256(content).hexdigest()}\n".encode()


def _read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with the `first` and `last` time. No part of a damaged file is used, as it may lack keys."""
    try:
        require_known_format(stated_schema("\n".join(page.lines[:2])), SCHEMA, "the baseline")
    except UsageError as error:
        return DocumentReading(problems=(str(error),))
    content = page.data[: -len(_trailer(b""))]
    lines = content.decode(errors="replace").split("\n")[:-1]
    period = _PERIOD.fullmatch("".join(lines[2:3]))
    if period is None or not page.data.endswith(_trailer(content)) or not all(map(_ROW.fullmatch, lines[3:])):
        return DocumentReading(problems=("the baseline is damaged, so it was not used",))
    rows = tuple(_parse_row(number, line) for number, line in enumerate(lines[3:], 4))
    return DocumentReading(snapshots=(UndatedSnapshot(KIND, 1, _TITLE, fields=period.groupdict(), rows=rows),))


def _parse_row(number: int, line: str) -> dict[str, str]:
    kind, *cells = line.split("\t")
    if kind == "file":
        path, node, modified_s = cells
        return {"file": path, "host": node, "modified": str(int(modified_s[:11])), "line": str(number)}
    return dict(zip(("section", "key", "value"), cells, strict=True))


def is_baseline(page: DocumentPage) -> bool:
    """Return whether a file has the title or the name of a baseline. A damaged one may have only the name."""
    return page.lines[:1] == (_TITLE,) or STORED.search(page.path) is not None


READER = DocumentReader(KIND, lambda page: float(is_baseline(page)), _read)
