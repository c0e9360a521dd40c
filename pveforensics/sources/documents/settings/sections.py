"""Readers of section files such as storage.cfg (`type: id` with indented keys), of mappings and of datacenter.cfg."""

import re
from collections.abc import Mapping, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.sources.documents.dumps.command_output import score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, Setting, UndatedSnapshot

_HEAD = LazyPattern(r"^(?P<type>[a-z][\w-]*(?=:\s)|vm|ct):\s*(?P<id>\S+)\s*$")  # `ha-manager config` prints `vm:101`
_INDENTED_KEY = LazyPattern(r"^\s+(?P<key>[A-Za-z][\w-]*)(?:\s+(?P<value>.*?))?\s*$")
_UNINDENTED = LazyPattern(r"[a-z][\w-]*(?:\s|$)")
_UNINDENTED_MAPPING = LazyPattern(r"[a-z][\w-]*\s+\S")
_MAPPING_HEAD = LazyPattern(r"^(?P<id>[A-Za-z][\w.-]*)\s*$", re.ASCII)
_MAP = LazyPattern(r"^\s+map\s.*\bnode=")
_FLAT = LazyPattern(r"^(?P<key>[a-z][\w-]*):\s+(?P<value>\S.*?)\s*$")

_TABLE = read_table(__file__, "sections.toml")
TYPES: Mapping[str, Sequence[str]] = _TABLE["types"]
"""Maps a file name without `.cfg` to the kind of its snapshot and to its section types.

The snapshot has a row for each section, with its keys and `_type`, `_id`, `_line` and `_text`.
"""
_FILE_OF_KEY: Mapping[str, str] = _TABLE["own_keys"]
MAPPINGS = {"pci.cfg": "pci", "usb.cfg": "usb", "directory.cfg": "directory"}
DATACENTER_KEYS = _TABLE["datacenter"]["keys"].split()


def _kind_by_name(page: DocumentPage) -> str:
    """Return the name of a known section file without `.cfg`, such as `storage`, or an empty string."""
    name = page.name.removesuffix(".cfg")
    # A copy such as `resources.cfg.bak` does not count, because it cannot prove that a section was removed.
    return name if name != page.name and name in TYPES else ""


def _kind_by_types(types: set[str]) -> str:
    """Return the name of the first known file that allows all of these section types, or an empty string."""
    return next((name for name, (_, known) in TYPES.items() if types and types.issubset(known.split())), "")


def _kind_by_keys(page: DocumentPage) -> str:
    """Return the name of the only known file that allows one of the keys, or an empty string."""
    keys = (found["key"] for line in page.lines if (found := _INDENTED_KEY.match(line)))
    return next((_FILE_OF_KEY[key] for key in keys if key in _FILE_OF_KEY), "")


def _restore_indentation(page: DocumentPage) -> DocumentPage:
    """Return the page with its keys indented again, which copying from a web page undoes."""
    first = next((line for line in page.lines if line.strip() and not line.startswith("#")), "")
    head = _HEAD.match(first)
    is_sections = head is not None and _kind_by_types({head["type"]})
    if not is_sections and page.name not in MAPPINGS:
        return page
    key = _UNINDENTED if is_sections else _UNINDENTED_MAPPING
    return replace(page, lines=tuple(f"\t{line}" if key.match(line) else line for line in page.lines))


def score_sections(page: DocumentPage) -> float:
    """Recognize the file by its section types and indented keys. The file name decides if a type is a common word."""
    page = _restore_indentation(page)
    lines = [line for line in page.lines[:5000] if line.strip() and not line.startswith("#")]
    name = _kind_by_name(page)
    if not lines:
        return 0.6 if name and page.lines else 0.0  # A file with only comments shows that there are no sections.
    types = [found["type"] for line in lines if (found := _HEAD.match(line))]
    keys = sum(1 for line in lines if _INDENTED_KEY.match(line))
    if not types or 2 * (len(types) + keys) < len(lines):
        return 0.6 if name and _has_whole_sections(lines, name) else 0.0
    return _score_types(types, keys, is_named=bool(name))


def _score_types(types: Sequence[str], keys: int, *, is_named: bool) -> float:
    """Score a text that consists of sections by their types and the number of their keys."""
    has_known_types = bool(_kind_by_types(set(types)))
    if is_named:
        return 0.9 if has_known_types else 0.6
    if not keys or not has_known_types:
        return 0.0
    return 0.9 if keys >= len(types) else 0.6


def _has_whole_sections(lines: Sequence[str], name: str) -> bool:
    """Return whether the text of a mail surrounds sections of a named file, and none has lost its indentation."""
    own_types = TYPES[name][1].split()
    below = [following for line, following in pairwise((*lines, "")) if _type_of(line) in own_types]
    return bool(below) and not any(map(_UNINDENTED.match, below))


def _type_of(line: str) -> str:
    return found["type"] if (found := _HEAD.match(line)) else ""


def read_sections(page: DocumentPage) -> DocumentReading:
    """Return every key, known or not, as a setting `<file>.<type>:<id>.<key>`. A key without a value is `1`."""
    page = _restore_indentation(page)
    types = {found["type"] for line in page.lines if (found := _HEAD.match(line))}
    base = _kind_by_name(page) or _kind_by_keys(page) or _kind_by_types(types) or page.name.removesuffix(".cfg")
    settings: list[Setting] = []
    rows: list[dict[str, str]] = []
    for number, line in page.filled():
        text = line.strip()[:300]
        if found := _HEAD.match(line):
            section = f"{base}.{found['type']}:{found['id']}"
            settings.append(Setting(section, found["type"], number, text))
            rows.append({"_type": found["type"], "_id": found["id"], "_line": str(number), "_text": text})
        elif rows and (found := _INDENTED_KEY.match(line)):
            value = found["value"] or "1"
            settings.append(Setting(f"{section}.{found['key']}", value, number, text))
            rows[-1].setdefault(found["key"], value)
    text = page.lines[0].strip()[:200] if page.lines else ""
    snapshot = UndatedSnapshot(TYPES.get(base, ("section_cfg",))[0], 1, text, fields={"file": base}, rows=tuple(rows))
    return DocumentReading(settings=tuple(settings), snapshots=(snapshot,))


def score_mappings(page: DocumentPage) -> float:
    """Recognize `map ...,node=...` lines below mapping names. The file name raises the score."""
    return score_by_lines(_MAPPING_HEAD, _MAP, sure=0.9 if page.name in MAPPINGS else 0.6)(_restore_indentation(page))


def read_mappings(page: DocumentPage) -> DocumentReading:
    """Return the devices or directories that nodes provide under a common name (Proxmox VE 8 and later).

    Each `map` line is a row with `_id`, `_line`, `_text`, `node` and its other properties. Other keys give rows without
    a node.
    """
    page = _restore_indentation(page)
    rows, name = [], ""
    for number, line in page.filled():
        if found := _MAPPING_HEAD.match(line):
            name = found["id"]
        elif (found := _INDENTED_KEY.match(line)) and name:
            key, value = found["key"], found["value"] or ""
            pairs = value.split(",") if key == "map" else [f"{key}={value or 1}"]
            split_pairs = (pair.partition("=") for pair in pairs)
            known = {key.strip(): value.strip() for key, equals, value in split_pairs if equals}
            rows.append({"_id": name, "_line": str(number), "_text": line.strip()[:300], **known})
    # A PCI address such as `0000:01:00.0` has a colon and a dot. It decides if the file name does not.
    is_pci = any(":" in row.get("path", "") and "." in row.get("path", "") for row in rows)
    fields = {"type": MAPPINGS.get(page.name) or ("pci" if is_pci else "usb")}
    return DocumentReading(
        snapshots=(UndatedSnapshot("mapping", 1, page.lines[0].strip()[:200], fields=fields, rows=tuple(rows)),)
    )


def score_datacenter(page: DocumentPage) -> float:
    """Recognize the file by its name, or by at least two keys that all belong to datacenter.cfg."""
    content = [line for line in page.lines[:500] if line.strip() and not line.startswith("#")]
    keys = [found["key"] for line in content if (found := _FLAT.match(line))]
    known = len(set(keys) & set(DATACENTER_KEYS))
    is_named = page.name == "datacenter.cfg"
    if not content or len(keys) < 0.8 * len(content):
        return 0.6 if is_named and known else 0.0
    if is_named:
        return 0.9
    return 0.7 if known >= 2 and known == len(set(keys)) else 0.0


def read_datacenter(page: DocumentPage) -> DocumentReading:
    """Return every key as a setting `datacenter.<key>`.

    Each property in a value such as `ha: shutdown_policy=migrate` also becomes `datacenter.<key>.<property>`.
    """
    settings = []
    for number, line in page.filled():
        found = None if line.startswith("#") else _FLAT.match(line)
        if not found:
            continue
        key, value, text = f"datacenter.{found['key']}", found["value"], line.strip()[:300]
        settings.append(Setting(key, value, number, text))
        for word in value.split(","):
            name, equals, inner = word.partition("=")
            if equals and re.fullmatch(r"[\w-]+", name.strip()):
                settings.append(Setting(f"{key}.{name.strip()}", inner.strip(), number, text))
    return DocumentReading(settings=tuple(settings))


READERS = (
    DocumentReader("datacenter.cfg", score_datacenter, read_datacenter),
    DocumentReader("section config", score_sections, read_sections),
    DocumentReader("mapping", score_mappings, read_mappings),
)
