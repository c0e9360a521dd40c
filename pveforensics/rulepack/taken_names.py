"""Keeps the definitions apart if the built-in pack and a user's pack use the same name.

Any release may take a name that a user's pack already has. The user's definition keeps the name, and the built-in one
becomes `builtin:NAME`. Trackers read event kinds by name, so there the user's kind becomes `NAME:custom` instead. The
references in each pack are renamed with their definitions.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any, Protocol, TypeVar

from msgspec import Struct
from msgspec.structs import asdict, replace

from pveforensics.resources import read_table
from pveforensics.rulepack.clauses import (
    BenignRule,
    CausalPath,
    EventClause,
    Example,
    KnownFault,
    Question,
    Rule,
    VerdictClause,
    all_clauses,
)
from pveforensics.rulepack.signatures import Signature

BUILTIN = "builtin:"
"""The prefix of a built-in definition whose name a user's pack has too."""
CUSTOM = ":custom"
"""The suffix of a user's name that the code would mistake for a built-in one. It keeps tests of prefixes working."""

RULE, QUESTION, BENIGN, SIGNATURE, KIND, BASE = "rule", "question", "benign message", "signature", "event kind", "base"
_CATEGORIES: Mapping[type, str] = {Rule: RULE, Question: QUESTION, BenignRule: BENIGN, Signature: SIGNATURE}

Part = TypeVar("Part")


class Definition(Protocol):
    """Anything that a pack defines under an id."""

    @property
    def id(self) -> str:
        """The name."""

    @property
    def path(self) -> str:
        """The file."""

    @property
    def line(self) -> int:
        """The line in the file."""


class TakenName(Struct, frozen=True):
    """A name that a user's pack defines at this place, and that the built-in pack has too."""

    category: str
    name: str
    path: str
    line: int

    def __str__(self) -> str:
        taken = f"the built-in pack also has the {self.category} '{self.name}'"
        if self.category == KIND:
            advice = "Rename the kind, or set `extends: true` to add this message to the built-in kind"
            return f"{taken}, so the events of this signature have the kind '{self.name}{CUSTOM}'. {advice}"
        if self.category in _CATEGORIES.values():
            return f"{taken}. Both are used, and the built-in one is called '{BUILTIN}{self.name}'"
        return f"{taken}. Each pack uses its own"


class TakenNames(Struct, frozen=True):
    """The names that users' packs share with the built-in pack, which is in the directory `builtin`."""

    builtin: str = ""
    names: tuple[TakenName, ...] = ()

    def is_builtin(self, path: str) -> bool:
        """Return whether a file belongs to the built-in pack."""
        return Path(path).is_relative_to(self.builtin)

    def in_category(self, category: str) -> frozenset[str]:
        """Return the shared names of one category, such as `RULE`."""
        return frozenset(taken.name for taken in self.names if taken.category == category)

    def rename(self, category: str, name: str, path: str) -> str:
        """Return the unambiguous form of a name that a file defines or refers to."""
        if name not in self.in_category(category):
            return name
        if category == KIND:
            return name if self.is_builtin(path) else name + CUSTOM
        return BUILTIN + name if self.is_builtin(path) else name

    def rename_all(self, category: str, names: Iterable[str], path: str) -> tuple[str, ...]:
        """Return the unambiguous form of each name."""
        return tuple(self.rename(category, name, path) for name in names)

    def separate(self, definitions: Iterable[Part]) -> tuple[Part, ...]:
        """Return signatures, entries or known faults with the unambiguous forms of their ids and references."""
        if not self.names:
            return tuple(definitions)
        return tuple(map(self._separate, definitions))

    def _separate(self, definition: Any) -> Any:
        path = definition.path
        if isinstance(definition, KnownFault):
            definition = replace(definition, rules=self.rename_all(RULE, definition.rules, path))
            return self._rename_references(definition, path)
        definition = replace(definition, id=self.rename(_CATEGORIES[type(definition)], definition.id, path))
        if isinstance(definition, Signature):
            return replace(definition, kind=self.rename(KIND, definition.kind, path))
        if isinstance(definition, Rule) and isinstance(definition.causes, str):
            definition = replace(definition, causes=self.rename(QUESTION, definition.causes, path))
        return self._rename_references(definition, path)

    def _rename_references(self, part: Any, path: str) -> Any:
        """Return any part of a definition with its event kinds, questions and bases renamed."""
        match part:
            case EventClause():
                return replace(part, kinds=self.rename_all(KIND, part.kinds, path))
            case VerdictClause():
                return replace(part, question=self.rename(QUESTION, part.question, path))
            case Example():
                return replace(part, base=self.rename(BASE, part.base, path))
            case Struct():
                values = asdict(part).items()
                return replace(part, **{name: self._rename_references(value, path) for name, value in values})
        if type(part) is tuple:
            return tuple(self._rename_references(item, path) for item in part)
        return part

    def separate_path(self, path: CausalPath) -> CausalPath:
        """Return a user's causal path whose prefixes select the user's rules during an analysis, not the built-in."""
        shared = self.in_category(RULE)

        def narrow(prefixes: Sequence[str]) -> tuple[str, ...]:
            choices = ((prefix + CUSTOM, f"{prefix}-") if prefix in shared else (prefix,) for prefix in prefixes)
            return tuple(prefix for choice in choices for prefix in choice)

        return replace(
            path,
            cause_rules=narrow(path.cause_rules),
            effect_rules=narrow(path.effect_rules),
            except_rules=narrow(path.except_rules),
        )


def find_taken_ids(builtin: Path, category: str, definitions: Collection[Definition]) -> list[TakenName]:
    """Return the ids that both the built-in pack and another one define."""
    added = [definition for definition in definitions if not Path(definition.path).is_relative_to(builtin)]
    added_paths = {definition.path for definition in added}
    builtin_ids = {definition.id for definition in definitions if definition.path not in added_paths}
    return [TakenName(category, entry.id, entry.path, entry.line) for entry in added if entry.id in builtin_ids]


def find_taken_names(
    builtin: Path,
    signatures: Sequence[Signature],
    entries: Sequence[Rule | Question | BenignRule],
    bases: Collection[Definition] = (),
) -> TakenNames:
    """Return the shared names among the definitions of all packs."""
    names = [*find_taken_ids(builtin, BASE, bases), *_find_taken_kinds(builtin, signatures, entries)]
    definitions: list[Definition] = [*signatures, *entries]
    for type_, category in _CATEGORIES.items():
        names += find_taken_ids(builtin, category, [entry for entry in definitions if isinstance(entry, type_)])
    return TakenNames(str(builtin), tuple(names))


def kinds_read_by(entries: Sequence[Rule | Question | BenignRule]) -> set[str]:
    """Return the event kinds that the clauses of some entries name."""
    return {kind for clause in all_clauses(tuple(entries)) if isinstance(clause, EventClause) for kind in clause.kinds}


def _find_taken_kinds(
    builtin: Path, signatures: Sequence[Signature], entries: Sequence[Rule | Question | BenignRule]
) -> list[TakenName]:
    """Return the built-in event kinds that users' packs define for themselves, as opposed to those that they extend.

    A pack has no reason to invent a kind unless it reads the events or marks them for the timeline.
    """
    added = [signature for signature in signatures if not Path(signature.path).is_relative_to(builtin)]
    if not added:
        return []
    read = kinds_read_by([entry for entry in entries if not Path(entry.path).is_relative_to(builtin)])
    shipped = [signature for signature in signatures if Path(signature.path).is_relative_to(builtin)]
    first_kinds = read_table(__file__, "first_kinds.toml")["kinds"].split()
    later_kinds = {signature.kind for signature in shipped}.difference(first_kinds)
    extended = {signature.kind for signature in added if signature.extends}
    return [
        TakenName(KIND, signature.kind, signature.path, signature.line)
        for signature in added
        if signature.kind in later_kinds - extended and (signature.kind in read or signature.timeline)
    ]
