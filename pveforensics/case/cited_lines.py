"""Collects the lines that a JSON report cites, each masked once and stored under its id."""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from pveforensics import model
from pveforensics.case import schema
from pveforensics.common.masking import mask_secrets
from pveforensics.common.raw_lines import shown_line, shown_with_context
from pveforensics.model import content_id

EVIDENCE_PER_PART = 60  # A finding, cause, interval or event cites at most this many lines. A storm also has its count.
_LineIdentity = tuple[str, int, str]


class CitedLines:
    """The lines that have been cited so far, masked and by id."""

    def __init__(self, known: Mapping[str, schema.Evidence] | None = None) -> None:
        self.lines = dict(known or {})
        self._ids: dict[_LineIdentity, str] = {
            (each.path, each.line, each.text): key for key, each in self.lines.items()
        }

    def has_line(self, evidence: Iterable[model.Evidence]) -> bool:
        """Return whether one of the lines has been cited."""
        return any((one.path, one.line, one.text) in self._ids for one in evidence)

    def cite(self, evidence: Iterable[model.Evidence], *, near: bool = True) -> list[str]:
        """Record the lines and return their ids, each once and in order. With `near`, their context is kept too."""
        ids: dict[str, None] = {}
        for one in evidence:
            if len(ids) >= EVIDENCE_PER_PART:
                break
            identity = one.path, one.line, one.text
            ids[self._ids.get(identity) or self._record(one, identity, near=near)] = None
        return list(ids)

    def _record(self, one: model.Evidence, identity: _LineIdentity, *, near: bool) -> str:
        """Mask and store a line, with its context if `near` is set, and return its id."""
        line = mask_evidence(one if near else replace(one, before=(), after=()))
        key = self._ids[identity] = content_id("e", line.path, line.line, line.text)
        self.lines.setdefault(key, line)
        return key


def sorted_evidence(cited: CitedLines, sources: Iterable[schema.Source]) -> dict[str, schema.Evidence]:
    """Return the cited lines by id, with those of converted files marked as such."""
    converted = {source.path for source in sources if source.converted}
    lines = sorted(cited.lines.items())
    return {key: replace(line, converted=True) if line.path in converted else line for key, line in lines}


def mask_evidence(line: model.Evidence) -> schema.Evidence:
    """Return a line and its context with the secrets masked, and with the position of its match adjusted."""
    before = len(line.before)
    around = shown_with_context(line.before, line.text, line.after)
    text = around[before]
    return schema.Evidence(
        path=mask_secrets(line.path),
        line=line.line,
        node=line.node,
        at=line.at.iso() if line.at is not None else None,
        written=line.written,
        text=text,
        match=line.match if text == line.text else _moved_match(line, text),
        before=around[:before],
        after=around[before + 1 :],
        derived=line.derived,
    )


def _moved_match(line: model.Evidence, masked: str) -> tuple[int, int] | None:
    """Return the position of the match in the masked text, or None if a secret overlaps one of its ends."""
    if line.match is None:
        return None
    begin, end = line.match
    first, last = len(shown_line(line.text[:begin])), len(masked) - (len(line.text) - end)
    is_whole = masked.startswith(shown_line(line.text[:begin])) and masked.endswith(line.text[end:]) and first <= last
    return (first, last) if is_whole else None
