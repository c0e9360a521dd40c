"""Turns the names that are also ordinary words into placeholders, in the facts from which sentences are written.

In "one lost quorum one minute later", no search can tell the node `one` from the number. So the stages that write
sentences run a second time, on facts in which each such name is a placeholder. Their sentences then show where the
names are. Only that wording is used, so a placeholder cannot change a finding, a confidence or a time.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from pveforensics import model
from pveforensics.metrics.store import MetricStore
from pveforensics.redaction import words
from pveforensics.redaction.name_map import NameMap
from pveforensics.redaction.replace import Context, Replacer, any_of
from pveforensics.redaction.sentences import SUFFIX
from pveforensics.redaction.values import WORD_FIELDS, Rewriter

_KINDS_IN_FACTS = ("host", "guest", "storage", "pool", "user", "cluster", "group", "net", "mapping")
_ITEM = re.compile(r"(?<![^,;:=@])[\w.-]+(?![^,;:@/])")
"""An item of a list, the value of an option, or the first part of a volume or dataset."""
_SECTION_NAME = re.compile(r"(setting:[^:]*:)([^.]+)(.*)")
_KEYED_BY_NAME = frozenset({"clocks", "aliases", "name_bases", "timezones", "clock_offsets"})
_HOLDS_NODES = frozenset({"in_bundle", "node_of_path", "aliases", "ids"})


def ordinary_names(name_map: NameMap) -> set[str]:
    """Return the names in a map that are also ordinary words."""
    return {name for names in name_map.names.values() for name in names if words.is_ordinary(name)}


def _texts_of_event(event: model.Event) -> Iterator[str]:
    yield from (event.node, *event.fields.values())
    for line in event.evidence:
        yield from (line.path, line.node, line.text, *line.before, *line.after)


class _MarkingReplacer(Replacer):
    """Turns the names that are ordinary words into placeholders, and leaves all other names as they are."""

    def _replace(self, text: str, context: Context) -> str:
        for end in reversed(self._ends(text, context)):
            text = text[:end] + SUFFIX + text[end:]
        return text

    def move(self, text: str, span: tuple[int, int]) -> tuple[int, int]:
        """Return the highlighted span of a log line after its names became placeholders."""
        ends = self._ends(text, Context.QUOTE)
        start, end = (edge + len(SUFFIX) * sum(position <= edge for position in ends) for edge in span)
        return start, end

    def _ends(self, text: str, context: Context) -> list[int]:
        return [hit.end for hit in self.hits(text, context) if hit.original.is_ordinary]


class Marker(Rewriter):
    """Returns copies of facts with placeholders.

    It marks more than the redaction of a field replaces, because a name that it misses would pass for a word.
    """

    def __init__(self, name_map: NameMap) -> None:
        super().__init__(_MarkingReplacer(name_map), name_map)
        names = (name for kind in _KINDS_IN_FACTS for name in name_map.names.get(kind, {}))
        self._names = frozenset(filter(words.is_ordinary, names))
        self._spellings = any_of({*self._names, *self._replacer.ordinary_spellings()})

    def value(self, value: Any, owner: Any = None, key: str = "") -> Any:
        """Return the copy of any value with placeholders."""
        if isinstance(value, str) and not self._spellings.search(value.lower()):
            return value
        if isinstance(value, MetricStore):
            return value.renamed(self._mark_items, self._path)
        if isinstance(value, model.Event) and not self._has_ordinary_name(_texts_of_event(value)):
            return value
        return super().value(value, owner, key)

    def _has_ordinary_name(self, texts: Iterable[str]) -> bool:
        """Search a part of the facts at once, because most have no such name and copying them takes long."""
        return self._spellings.search("\n".join(texts).lower()) is not None

    def text(self, text: str, owner: Any, key: str) -> str:
        """Return the text of the field `key` of the struct `owner` with placeholders."""
        if key in ("sha256", "boot", "boot_id", "programs", "program"):
            return text
        if key in _HOLDS_NODES:
            return self._replacer.replace(text, Context.NAME)
        if key in ("log", "derived_texts"):
            return self.quote(text)
        if key == "state" and isinstance(owner, model.Interval) and owner.is_about("setting"):
            return self._field(owner.subject.rpartition("/")[2].rpartition(".")[2], text)
        marked = super().text(text, owner, key)
        section = _SECTION_NAME.fullmatch(marked) if key == "subject" else None
        return section[1] + self._mark_items(section[2]) + section[3] if section else marked

    def _mapping(self, mapping: Mapping[str, Any], owner: Any, key: str) -> dict[str, Any]:
        if key in ("fields", "rows"):
            if not self._has_ordinary_name(mapping.values()):
                return dict(mapping)
            setting = mapping.get("key", "value")
            return {name: self._field(setting if name == "value" else name, text) for name, text in mapping.items()}
        if key == "node_of_path":
            return {self._path(path): self.value(node, owner, key) for path, node in mapping.items()}
        if key in _KEYED_BY_NAME:
            return {self.text(node, None, "node"): self.value(value, owner, key) for node, value in mapping.items()}
        return {name: self.value(value, owner, key) for name, value in mapping.items()}

    def _field(self, key: str, text: str) -> str:
        if key in WORD_FIELDS or key == "key" or not self._spellings.search(text.lower()):
            return text
        marked = super()._field(key, text)
        return marked if " " in marked else self._mark_items(marked)

    def _mark_items(self, text: str) -> str:
        return _ITEM.sub(lambda item: item[0] + SUFFIX if item[0].lower() in self._names else item[0], text)
