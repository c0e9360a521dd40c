"""Writes a node that is known only by its corosync id as `corosync node 2`, because `node2` reads like a host name."""

import re
from typing import Any

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.structure_masking import change_texts

_NUMBERED = re.compile(r"\bnode\d+\b")
# Code and quotations come first, so that a name inside them is matched as a part of them and stays as it is.
_IN_PROSE = LazyPattern(r"`[^`]*`|“[^”]*”|(?<![\w/.-])node(\d+)(?![\w/-])")
_VERBATIM = frozenset({"command", "evidence", "events", "sources", "bundles", "generator", "not_read"})


def describe_unnamed_nodes(document: schema.Document) -> schema.Document:
    """Return the report for display. The JSON report keeps the names `node<id>`, which are released."""
    unnamed = _find_unnamed(document)
    described: schema.Document = _describe(document, unnamed) if unnamed else document
    return described


def describe_in_headline(document: schema.Document) -> schema.Document:
    """Return the JSON report with the same headline as the page. All of its other keys keep the names."""
    headline = _describe(document.summary.headline, _find_unnamed(document))
    return replace(document, summary=replace(document.summary, headline=headline))


def _find_unnamed(document: schema.Document) -> set[str]:
    """Return the names like `node2` that no file uses. A host may really have such a name."""
    texts = [node.name for node in document.nodes]
    texts += (name for part in document.partitions for group in part.groups for name in group.nodes)
    texts += (each.subject for each in document.intervals)
    texts += (text for each in document.findings for text in (each.title, each.summary))
    candidates = set(_NUMBERED.findall(" ".join(texts)))
    if not candidates:
        return candidates
    stated = [node.name for node in document.nodes if node.in_bundle or node.name_basis not in ("", "id")]
    stated += (source.node for source in document.sources)
    stated += (line.text for line in document.evidence.values())
    return candidates - set(_NUMBERED.findall(" ".join(stated)))


def _describe(value: Any, unnamed: set[str]) -> Any:
    """Return any part of a report with `corosync node 2` in place of each `unnamed` name like `node2`.

    Code, quotations and the fields in `_VERBATIM` are left unchanged.
    """

    def describe_name(found: re.Match[str]) -> str:
        return f"corosync node {found[1]}" if found[0] in unnamed else found[0]

    def describe_text(text: str) -> str:
        return _IN_PROSE.sub(describe_name, text) if "node" in text else text

    return change_texts(value, describe_text, _VERBATIM, sorted(unnamed))
