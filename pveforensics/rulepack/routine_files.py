"""Loads `routine.yaml` and `routine/*.yaml`, whose entries are signatures with an optional condition and checks."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from pveforensics.rulepack import fields
from pveforensics.rulepack.fields import Parser, YamlPlace
from pveforensics.rulepack.load import load_entries, parse_signature
from pveforensics.rulepack.signatures import RoutineMessage
from pveforensics.rulepack.taken_names import SIGNATURE, TakenNames, find_taken_ids
from pveforensics.rulepack.yamlfile import YamlMapping

ROUTINE_FILE = "routine.yaml"

_OWN_KEYS: dict[str, Parser] = {
    "when": fields.parse_text,
    "diagnose": fields.parse_one_or_more(fields.parse_text),
    "unless": fields.parse_expression,
    "match": fields.parse_one_or_more(fields.parse_text),
}
"""The keys that a signature lacks, and `match`, which may be a list here."""


def load_routine(folders: Sequence[Path]) -> tuple[RoutineMessage, ...]:
    """Return the routine messages of all packs in the order in which they are tried. Raises RulePackError."""
    messages = read_routine_files(folders)
    if folders[1:]:
        taken = TakenNames(str(folders[0]), tuple(find_taken_ids(folders[0], SIGNATURE, messages)))
        messages = tuple(replace(message, signature=taken.separate([message.signature])[0]) for message in messages)
    return tuple(sorted(messages, key=lambda message: message.signature.general))


def read_routine_files(folders: Sequence[Path]) -> tuple[RoutineMessage, ...]:
    """Return the routine messages as they are written, with IDs that two packs may share. Raises RulePackError."""
    return load_entries(folders, ROUTINE_FILE, _parse_routine)


def _parse_routine(data: Any, origin: YamlPlace) -> RoutineMessage:
    if not isinstance(data, YamlMapping):
        raise origin.expected("a mapping", data)
    own = {
        name: _OWN_KEYS[name](data.pop(key), replace(origin, line=data.lines[key], key=key))
        for name, key in fields.find_written_keys(_OWN_KEYS, data, origin).items()
    }
    if "match" in own:
        data["match"] = "|".join(own.pop("match"))
    if "kind" not in data:
        data["kind"] = "routine"
        data.lines["kind"] = data.line
    return RoutineMessage(parse_signature(data, origin), look=own.pop("diagnose", ()), **own)
