"""Reads the withheld parts of fields from their lines again, because conditions apply to what was logged.

Fields are withheld as soon as they are read, so that no sentence can quote a secret. The values from here are only compared.
"""

from collections.abc import Mapping, Sequence

from pveforensics.common.marks import WITHHELD
from pveforensics.model import NO_FIELDS, Evidence
from pveforensics.rulepack.shadowing import search_line
from pveforensics.rulepack.signatures import Signature

_MOST_LINES = 8


def find_logged_fields(
    fields: Mapping[str, str], lines: Sequence[Evidence], signature: Signature | None = None
) -> Mapping[str, str]:
    """Return the logged value of each field with a withheld part. `signature` is the one that matched the first line."""
    withheld = [name for name, value in fields.items() if WITHHELD in value]
    if not withheld or not lines:
        return NO_FIELDS
    groups = _groups_of(signature, lines[0]) if signature else NO_FIELDS
    return {name: groups.get(name) or _find_in_lines(fields[name], lines) for name in withheld}


def _groups_of(signature: Signature, line: Evidence) -> Mapping[str, str]:
    start = line.match[0] if line.match else 0
    match = signature.search(line.text[start:]) or search_line(signature, line.text)
    return match.groupdict("") if match else NO_FIELDS


def _find_in_lines(shown: str, lines: Sequence[Evidence]) -> str:
    """Return the text of which a state has kept the shown parts, or else those parts."""
    parts = shown.split(WITHHELD)
    candidates = (_text_through(parts, line.text) for line in lines[:_MOST_LINES])
    return next(filter(None, candidates), shown) if parts[0] else shown


def _text_through(parts: Sequence[str], text: str) -> str:
    """Return a text from the first of the parts to the last, or nothing unless it has all of them in this order."""
    end = 0
    for part in parts:
        position = text.find(part, end)
        if position < 0:
            return ""
        end = position + len(part)
    return text[text.index(parts[0]) : end if parts[-1] else None]
