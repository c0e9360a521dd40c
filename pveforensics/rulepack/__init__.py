"""Loads a rule pack: the signatures, rules, questions and benign messages of one or more directories."""

from __future__ import annotations

import functools
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.errors import UsageError
from pveforensics.resources import hash_rule_files, rules_folder
from pveforensics.rulepack.alarms import AlarmWords
from pveforensics.rulepack.clauses import (
    ERRORS_FILE,
    BenignRule,
    CausalPath,
    ErrorMeaning,
    Question,
    Rule,
    StateClause,
)
from pveforensics.rulepack.error_structure import ErrorStructure
from pveforensics.rulepack.older_fields import accept_split_values
from pveforensics.rulepack.parsed_form import ParsedForm, PathChange, change_entry_paths
from pveforensics.rulepack.procedures import Procedure
from pveforensics.rulepack.shadowing import mark_shadowed
from pveforensics.rulepack.signatures import Signature
from pveforensics.rulepack.taken_names import TakenNames, find_taken_names, kinds_read_by

FOLDERS = ("events", "findings", "questions", "benign")
"""A pack must have at least one of these directories."""


class UnknownName(NamedTuple):
    """The id of a user's rule, question or benign message, and what it names that nothing provides."""

    entry: str
    problem: str

    def __str__(self) -> str:
        return f"The rule {self.entry} may not work as intended ({self.problem})"


class RulePack(NamedTuple):
    """Everything that is loaded from `rules/` and from additional packs."""

    signatures: tuple[Signature, ...]
    rules: tuple[Rule, ...]
    questions: tuple[Question, ...]
    benign: tuple[BenignRule, ...]
    bases: Mapping[str, Mapping[str, str]]
    """The sets of files that examples can build on, by name."""
    sha256: str
    alarms: AlarmWords = AlarmWords()
    """The words that mark a line as an error if no signature knows it."""
    consequences: tuple[CausalPath, ...] = ()
    added_errors: tuple[ErrorMeaning, ...] = ()
    """The entries that other packs add to the shipped table of errors."""
    unknown_names: tuple[UnknownName, ...] = ()
    taken: TakenNames = TakenNames()
    """The names that other packs share with the shipped one. The definitions above are already renamed."""
    error_structure: ErrorStructure = ErrorStructure()
    """The tables that give an error without a signature its subject and class."""
    folders: tuple[str, ...] = ()
    """The directories of the pack, from which the routine messages are read when a line needs them."""
    procedures: tuple[Procedure, ...] = ()

    @property
    def entries(self) -> tuple[Rule | Question | BenignRule, ...]:
        """The rules, questions and benign messages."""
        return (*self.rules, *self.questions, *self.benign)

    def rules_about(self, subject: str) -> tuple[Rule, ...]:
        """Return the rules whose first step is a state of one kind of subject, such as `ticket`."""
        return tuple(
            rule
            for rule in self.rules
            if isinstance(first := rule.find[0].clause, StateClause)
            and any(state.startswith(f"{subject}.") for state in first.states)
        )

    def only_from(self, folders: Sequence[str]) -> RulePack:
        """Return the part of the pack that was loaded from these directories, or all of it if none is given."""
        if not folders:
            return self
        roots = [Path(folder).resolve() for folder in folders]

        def is_chosen(entry: Signature | Rule | Question | BenignRule | Procedure) -> bool:
            return any(map(Path(entry.path).resolve().is_relative_to, roots))

        return self._replace(
            signatures=tuple(filter(is_chosen, self.signatures)),
            rules=tuple(filter(is_chosen, self.rules)),
            questions=tuple(filter(is_chosen, self.questions)),
            benign=tuple(filter(is_chosen, self.benign)),
            procedures=tuple(filter(is_chosen, self.procedures)),
        )


def load_pack(extra: Sequence[str] = (), *, examples: bool = True) -> RulePack:
    """Return the shipped rules and those in the `extra` directories, without parsing files that are unchanged.

    An analysis needs neither `examples` nor the samples of signatures, and loading is a third faster without them.
    Raises RulePackError with file and line, and UsageError for a path that is not a directory or contains no rules.
    """
    folders = rule_folders(extra)
    form = _FULL_PACK if examples else BARE_PACK
    return form.load(folders, hash_rule_files(folders))


def read_rule_files(folders: tuple[Path, ...], sha256: str) -> RulePack:
    """Read a pack from its files, without the cache. Raises RulePackError with file and line."""
    from pveforensics.rulepack import load, single_files, verdicts  # noqa: PLC0415 - YAML is slow.

    signatures = load.load_signatures(folders)
    findings, questions, benign = (load.load_folder(folders, name) for name in ("findings", "questions", "benign"))
    taken = TakenNames()
    if folders[1:]:
        single_files.read_routine_files(folders[1:])  # Their errors must not depend on the logs that are analyzed.
        entries = (*findings, *questions, *benign)
        taken = find_taken_names(folders[0], signatures, entries, single_files.read_bases(folders))
    findings = taken.separate(findings)
    shipped_rules = [rule for rule in findings if Path(rule.path).is_relative_to(folders[0])]
    added_paths = map(taken.separate_path, single_files.load_consequences(folders[1:]))
    pack = RulePack(
        verdicts.add_verdicts(taken.separate(signatures), verdicts.load_verdicts(folders[:1], taken), shipped_rules),
        single_files.add_known_faults(findings, taken.separate(single_files.load_known_faults(folders))),
        taken.separate(questions),
        taken.separate(benign),
        single_files.load_bases(folders),
        sha256,
        single_files.load_alarm_words(folders),
        (*single_files.load_consequences(folders[:1]), *added_paths),
        load.load_added_errors(folders),
        taken=taken,
        error_structure=single_files.load_error_structure(folders[0]),
        folders=tuple(map(str, folders)),
        procedures=_load_procedures(folders[0]),
    )
    # The first directory is the shipped pack. Only the entries of other packs need the remaining steps.
    added = [each for each in pack.entries if not Path(each.path).is_relative_to(folders[0])]
    if folders[1:]:
        pack = pack._replace(signatures=mark_shadowed(pack.signatures, folders[0]))
    if not added:
        return pack
    rules = tuple(
        each if Path(each.path).is_relative_to(folders[0]) else accept_split_values(each) for each in pack.rules
    )
    return pack._replace(
        rules=rules, signatures=_search_for_named_kinds(added, pack), unknown_names=_find_unknown_names(added, pack)
    )


def _load_procedures(folder: Path) -> tuple[Procedure, ...]:
    """Return the repairs of the shipped pack or of its copy.

    An older copy gets the shipped ones. Its own may have steps that were withdrawn, or expect other facts.
    """
    from pveforensics.rulepack import procedure_files  # noqa: PLC0415 - YAML is slow.

    own = procedure_files.load_procedures(folder)
    if not count_missing_files(folder):
        return own
    shipped = procedure_files.load_procedures(rules_folder())
    return tuple({procedure.id: procedure for procedure in (*own, *shipped)}.values())


def _search_for_named_kinds(entries: Sequence[Rule | Question | BenignRule], pack: RulePack) -> tuple[Signature, ...]:
    """Return the signatures, with the `timeline` flag cleared for each event kind that the entries use.

    Long logs are not searched for a signature with that flag, so a user's rule would miss its events.
    """
    named = kinds_read_by(entries)
    return tuple(replace(each, timeline=False) if each.kind in named else each for each in pack.signatures)


def _find_unknown_names(entries: Sequence[Rule | Question | BenignRule], pack: RulePack) -> tuple[UnknownName, ...]:
    from pveforensics.rulepack import unknown_names  # noqa: PLC0415 - Only a cache miss needs it.

    kinds = {**unknown_names.SYNTHETIC, **unknown_names.kinds_of(pack.signatures)}
    names = unknown_names.KnownNames(kinds, {each.id: each for each in pack.questions})
    found = (UnknownName(entry.id, problem) for entry in entries for problem in names.check_entry(entry))
    return tuple(dict.fromkeys(found))


def _read_without_examples(folders: tuple[Path, ...], sha256: str) -> RulePack:
    pack = read_rule_files(folders, sha256)
    return pack._replace(
        signatures=tuple(replace(signature, samples=(), not_samples=()) for signature in pack.signatures),
        rules=tuple(replace(rule, examples=()) for rule in pack.rules),
        benign=tuple(replace(rule, examples=()) for rule in pack.benign),
        procedures=tuple(replace(procedure, examples=()) for procedure in pack.procedures),
    )


def _change_paths(pack: RulePack, change: PathChange) -> RulePack:
    rules = (replace(rule, known_faults=change_entry_paths(rule.known_faults, change)) for rule in pack.rules)
    return pack._replace(
        signatures=change_entry_paths(pack.signatures, change),
        rules=change_entry_paths(rules, change),
        questions=change_entry_paths(pack.questions, change),
        benign=change_entry_paths(pack.benign, change),
        procedures=change_entry_paths(pack.procedures, change),
        folders=tuple(map(change, pack.folders)),
    )


_FULL_PACK = ParsedForm("rules", RulePack, read_rule_files, _change_paths)
BARE_PACK = ParsedForm("bare-rules", RulePack, _read_without_examples, _change_paths)


def rule_folders(extra: Sequence[str]) -> tuple[Path, ...]:
    """Return the directories to load rules from: the shipped pack first, then each of the `extra` packs once.

    An extra directory that is a copy of the shipped pack, as in a checkout, replaces the shipped one. Raises UsageError
    for a path that is not a directory or contains no rules.
    """
    expected = ", ".join((*(f"{each}/" for each in FOLDERS), ERRORS_FILE))
    found = [rules_folder()]
    for name in extra:
        folder = Path(name)
        if not folder.is_dir():
            raise UsageError(
                f"{name}: not a directory. A rule pack is a directory that contains at least one of {expected}"
            )
        has_rules = any((folder / each).is_dir() for each in FOLDERS)
        if not has_rules and not (folder / ERRORS_FILE).is_file():
            raise UsageError(f"{name}: no rules found. The directory must contain at least one of {expected}")
        if is_shipped_pack(folder):
            found[0] = folder
        elif all(folder.resolve() != each.resolve() for each in found):
            found.append(folder)
    return tuple(found)


def is_shipped_pack(folder: Path) -> bool:
    """Return whether a directory is the shipped pack or an edited copy, which has most of the shipped files."""
    names = _names_of_rule_files(rules_folder())
    return sum((folder / name).is_file() for name in names) * 2 > len(names)


def count_missing_files(copy: Path) -> int:
    """Return how many files of the shipped pack a copy of it lacks, usually because it is from an earlier release."""
    if copy == rules_folder():
        return 0
    return sum(not (copy / name).is_file() for name in _names_of_rule_files(rules_folder()))


@functools.cache
def _names_of_rule_files(folder: Path) -> tuple[Path, ...]:
    return tuple(path.relative_to(folder) for path in folder.rglob("*.yaml"))


def find_unused_files(added: Sequence[Path]) -> list[Path]:
    """Return the repairs of additional packs, which are not loaded."""
    return [path for folder in added for path in sorted(folder.glob("repairs/**/*.yaml"))]
