"""Loads `verdicts.yaml` and `looks.yaml`, which say whether a message is harmless and what to check.

`explain` and `rules lint` read these files. An analysis uses only what `add_verdicts` takes from the shipped pack.
"""

import enum
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model import NO_FIELDS
from pveforensics.rulepack import fields
from pveforensics.rulepack.clause_reader import parse_field_tests
from pveforensics.rulepack.clauses import EventClause, Rule, Where, all_clauses, tests_of_kind
from pveforensics.rulepack.fields import Required, Table, YamlPlace
from pveforensics.rulepack.load import file_entries, load_entries, rule_files
from pveforensics.rulepack.signatures import RoutineMessage, Signature
from pveforensics.rulepack.taken_names import KIND, RULE, SIGNATURE, TakenNames

VERDICTS_FILE = "verdicts.yaml"
LOOKS_FILE = "looks.yaml"


class LineVerdict(enum.StrEnum):
    """Whether a log line is a reason for concern. The members are in the order in which `explain` prints them."""

    TROUBLE = "trouble"
    DEPENDS = "depends"
    HARMLESS = "harmless"
    UNKNOWN = "unknown"


class LookEntry(Struct, frozen=True):
    """A read-only check that can be run as it is written. `allow` names the lint checks that do not apply."""

    id: str
    text: str
    command: str
    allow: Mapping[str, str] = NO_FIELDS
    path: str = ""
    line: int = 0


class VerdictEntry(Struct, frozen=True):
    """The verdict on the lines of some event kinds or signatures whose fields pass `where`.

    `means` replaces the sentence of the signature, and `when` states the condition of the verdict `depends`.
    `no_rule_because` says why no rule is about an error.
    """

    verdict: LineVerdict
    kinds: tuple[str, ...] = ()
    signatures: tuple[str, ...] = ()
    where: Where = ()
    means: str = ""
    when: str = ""
    look: tuple[LookEntry, ...] = ()
    rules: tuple[str, ...] = ()
    no_rule_because: str = ""
    path: str = ""
    line: int = 0

    def covers(self, signature: Signature) -> bool:
        """Return whether the entry names a signature or its event kind."""
        return signature.id in self.signatures or signature.kind in self.kinds


def load_looks(folders: Sequence[Path]) -> tuple[LookEntry, ...]:
    """Return the checks of all packs in order. Raises RulePackError, also for a duplicate id."""
    return load_entries(folders, LOOKS_FILE, _parse_look)


def _parse_look(data: Any, origin: YamlPlace) -> LookEntry:
    return LookEntry(path=origin.path, line=origin.line, **fields.parse_mapping(_LOOK, data, origin))


def load_verdicts(folders: Sequence[Path], taken: TakenNames = TakenNames()) -> tuple[VerdictEntry, ...]:
    """Return the entries in the order in which they are tried, with those of added packs before the shipped ones.

    Raises RulePackError with file, line and key.
    """
    every_look = load_looks(folders)
    shipped_looks = [look for look in every_look if Path(look.path).is_relative_to(folders[0])]
    entries = (*_read_verdicts(folders[1:], every_look), *_read_verdicts(folders[:1], shipped_looks))
    return tuple(_rename_references(entry, taken) for entry in entries) if taken.names else entries


def _read_verdicts(folders: Sequence[Path], looks: Sequence[LookEntry]) -> list[VerdictEntry]:
    """Return the entries of some packs. Of two checks with the same id, they get the later one."""
    by_id = {look.id: look for look in looks}
    paths = rule_files(folders, VERDICTS_FILE)
    return [_parse_verdict(data, origin, by_id) for path in paths for data, origin in file_entries(path)]


def _rename_references(entry: VerdictEntry, taken: TakenNames) -> VerdictEntry:
    return replace(
        entry,
        kinds=taken.rename_all(KIND, entry.kinds, entry.path),
        signatures=taken.rename_all(SIGNATURE, entry.signatures, entry.path),
        rules=taken.rename_all(RULE, entry.rules, entry.path),
    )


def add_verdicts(
    signatures: Sequence[Signature], entries: Sequence[VerdictEntry], rules: Sequence[Rule]
) -> tuple[Signature, ...]:
    """Return the signatures with `is_trouble` and `rules` from their verdicts.

    The rules of an error also include those whose first step names its event kind.
    """
    starting = group_by_key((kind, rule.id) for rule in rules for kind in _kinds_of_first_step(rule))
    positions = group_by_key(
        (name, position) for position, entry in enumerate(entries) for name in (*entry.kinds, *entry.signatures)
    )
    judged = []
    for signature in signatures:
        # Trying every entry on every signature would take a quarter of the time that a pack needs to load.
        naming = sorted({*positions.get(signature.kind, ()), *positions.get(signature.id, ())})
        candidates = [entries[position] for position in naming]
        judged.append(_with_verdict(signature, candidates, starting.get(signature.kind, ())))
    return tuple(judged)


def _kinds_of_first_step(rule: Rule) -> set[str]:
    first = rule.find[0].clause
    named = (kind for clause in all_clauses(first) if isinstance(clause, EventClause) for kind in clause.kinds)
    return {kind for kind in named if tests_of_kind(first, kind)}


def find_general_verdict(signature: Signature, entries: Sequence[VerdictEntry]) -> VerdictEntry | None:
    """Return the entry that applies to the lines of a signature whatever their fields."""
    return next((entry for entry in entries if entry.covers(signature) and not entry.where), None)


def _with_verdict(signature: Signature, entries: Sequence[VerdictEntry], starting: Sequence[str]) -> Signature:
    own = [entry for entry in entries if entry.covers(signature)]
    general = find_general_verdict(signature, own)
    if general is None:
        return signature
    is_trouble = all(entry.verdict is LineVerdict.TROUBLE for entry in own[: own.index(general) + 1])
    may_be_trouble = any(entry.verdict in (LineVerdict.TROUBLE, LineVerdict.DEPENDS) for entry in own)
    judged = replace(signature, is_trouble=is_trouble, may_be_trouble=may_be_trouble, is_harmless=not may_be_trouble)
    judged = replace(judged, check=next(((look.text, look.command) for look in general.look), ()))
    if not judged.is_error:
        return replace(judged, rules=general.rules if is_trouble else ())
    return replace(judged, rules=tuple(dict.fromkeys((*general.rules, *starting))))


def _parse_verdict(data: Any, origin: YamlPlace, looks: Mapping[str, LookEntry]) -> VerdictEntry:
    values = fields.parse_mapping(_VERDICT, data, origin)
    if "kinds" not in values and "signatures" not in values:
        raise origin.error("expected the key kinds or signatures")
    verdict = LineVerdict(values.pop("verdict"))
    if (verdict is LineVerdict.DEPENDS) != ("when" in values):
        raise origin.error("when: this key is required for the verdict depends, and not allowed for any other")
    look = _looks_by_name(values.pop("diagnose", ()), looks, origin)
    return VerdictEntry(verdict, look=look, path=origin.path, line=origin.line, **values)


def find_looks(message: RoutineMessage, looks: Sequence[LookEntry]) -> tuple[LookEntry, ...]:
    """Return the checks that a routine message names. Raises RulePackError for an unknown one."""
    return _looks_by_name(message.look, {look.id: look for look in looks}, YamlPlace(message.path, message.line))


def _looks_by_name(names: Sequence[str], looks: Mapping[str, LookEntry], origin: YamlPlace) -> tuple[LookEntry, ...]:
    for name in names:
        if name not in looks:
            raise origin.error(f"diagnose: '{name}' is not in {LOOKS_FILE}{fields.suggest_word(name, looks)}")
    return tuple(looks[name] for name in names)


_LOOK: Table = {
    "id": Required(fields.parse_identifier),
    **dict.fromkeys(("text", "command"), Required(fields.parse_text)),
    "allow": fields.parse_named_texts,
}

_VERDICT: Table = {
    "verdict": Required(fields.parse_one_of(("trouble", "depends", "harmless"))),
    **dict.fromkeys(("kinds", "signatures", "diagnose", "rules"), fields.parse_one_or_more(fields.parse_text)),
    "where": parse_field_tests,
    **dict.fromkeys(("means", "when", "no_rule_because"), fields.parse_text),
}
