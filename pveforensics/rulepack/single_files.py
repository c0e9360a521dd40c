"""The single files at the root of a pack, such as `alarms.yaml`, `known-faults.yaml` and `consequences.yaml`."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.rulepack import fields
from pveforensics.rulepack.alarms import AlarmWords, HarmlessPhrase
from pveforensics.rulepack.clause_reader import parse_clause, parse_field_tests
from pveforensics.rulepack.clauses import CausalPath, KnownFault, Rule
from pveforensics.rulepack.error_structure import PROGRAM, STRUCTURE_FILE, ClassSign, ErrorStructure, SubjectPattern
from pveforensics.rulepack.fields import Parser, Required, Table, YamlPlace
from pveforensics.rulepack.load import file_entries, load_entries, parse_signature, rule_files
from pveforensics.rulepack.package_versions import compare, is_version
from pveforensics.rulepack.signatures import RoutineMessage
from pveforensics.rulepack.taken_names import BUILTIN, SIGNATURE, TakenNames, find_taken_ids
from pveforensics.rulepack.vocabulary import vocabulary
from pveforensics.rulepack.yamlfile import YamlMapping

KNOWN_FAULTS = "known-faults.yaml"
ROUTINE_FILE = "routine.yaml"

_ROUTINE_KEYS: dict[str, Parser] = {
    "when": fields.parse_text,
    "diagnose": fields.parse_one_or_more(fields.parse_text),
    "unless": fields.parse_expression,
    "match": fields.parse_one_or_more(fields.parse_text),
}
"""An entry of `routine.yaml` is a signature with these further keys. Its `match` may be a list."""


def load_known_faults(folders: Sequence[Path]) -> tuple[KnownFault, ...]:
    """Return the known bugs of all packs in file order. Raises RulePackError with file, line and key."""
    return load_entries(folders, KNOWN_FAULTS, _parse_fault)


def add_known_faults(rules: Sequence[Rule], faults: Sequence[KnownFault]) -> tuple[Rule, ...]:
    """Return the rules, each with the known bugs that its findings may match."""
    return tuple(replace(rule, known_faults=tuple(each for each in faults if rule.id in each.rules)) for rule in rules)


def _parse_fault(data: Any, origin: YamlPlace) -> KnownFault:
    """Parse an entry of `known-faults.yaml`: a bug in the package versions from `since` until the fix in `cured`.

    Its clauses may refer to the finding's first match by the step name `trouble`. Raises RulePackError.
    """
    values = fields.parse_mapping(_FAULT, data, replace(origin, names=("trouble",)))
    fault = KnownFault(path=origin.path, line=origin.line, **values)
    for since, cured in ((fault.since, fault.cured), *fault.other_series):
        if cured and compare(since, cured) >= 0:
            raise origin.error(f"cured: expected a version after {since}; got '{cured}'")
    return fault


def _parse_series(data: Any, origin: YamlPlace) -> tuple[str, str]:
    series = fields.parse_mapping({"since": Required(_version), "cured": Required(_version)}, data, origin)
    return series["since"], series["cured"]


_version = fields.accept("a quoted package version", lambda value: isinstance(value, str) and is_version(value))

_FAULT: Table = {
    "id": Required(fields.parse_identifier),
    "package": Required(fields.parse_one_or_more(fields.parse_text)),
    "since": Required(_version),
    "cured": _version,
    "cured_release": _version,
    "other_series": fields.parse_list(_parse_series),
    "rules": Required(fields.parse_one_or_more(fields.parse_identifier)),
    "where": parse_field_tests,
    "trace": parse_field_tests,
    "when": parse_clause,
    "says": Required(fields.parse_text),
    "until": fields.parse_text,
    "sources": Required(fields.parse_list(fields.parse_text)),
}


_CLASSES = fields.parse_one_or_more(fields.parse_one_of(vocabulary().classes))
_BEGINNINGS = fields.parse_one_or_more(fields.parse_text)
_SHARED = ("same", "other", "any", "guest", "vmid", "storage", "job", "device", "unit", "line", "dependency", "server")
_CONSEQUENCE: Table = {
    **dict.fromkeys(("causes", "effects"), Required(_CLASSES)),
    "shared": Required(fields.parse_one_of(_SHARED)),
    "because": Required(fields.parse_text),
    "effect_error": fields.parse_text,
    **dict.fromkeys(("within", "logged_late", "lasted", "after_recovery"), fields.parse_duration),
    **dict.fromkeys(("cause_rules", "effect_rules", "except_rules", "cause_units", "effect_units"), _BEGINNINGS),
    **dict.fromkeys(
        ("while_it_lasts", "standing", "blocks_io", "undated", "only_related", "until_reset"), fields.parse_flag
    ),
}


def load_consequences(folders: Sequence[Path]) -> tuple[CausalPath, ...]:
    """Return the causal paths of all packs. Raises RulePackError with file, line and key."""
    return tuple(path for file in rule_files(folders, "consequences.yaml") for path in _read_causal_paths(file))


def _read_causal_paths(file: Path) -> list[CausalPath]:
    rows = [fields.parse_mapping(_CONSEQUENCE, data, origin) for data, origin in file_entries(file)]
    paths = [CausalPath(**row) for row in rows]
    if any("after_recovery" in row for row in rows):
        return paths
    # The file may be older than that key, when `within` also applied to a cause that had ended.
    return [replace(path, after_recovery=path.within) for path in paths]


def load_alarm_words(folders: Sequence[Path]) -> AlarmWords:
    """Return the combined alarm words of all packs. Raises RulePackError with file, line and key."""
    alarms = AlarmWords()
    for path in rule_files(folders, "alarms.yaml"):
        for data, origin in file_entries(path):
            more = fields.parse_mapping(_WORDS, data, origin)
            alarms = replace(alarms, **{name: (*getattr(alarms, name), *values) for name, values in more.items()})
    return alarms


_PHRASE: Table = {"because": Required(fields.parse_text), "match": Required(fields.parse_expression)}
_LOWER_CASE = fields.accept(
    "a lowercase string", lambda value: isinstance(value, str) and value.strip() and value == value.lower()
)
_NAMES = fields.parse_list(_LOWER_CASE)
_WORDS: Table = {
    "broken": _NAMES,
    "failed": _NAMES,
    "negations": _NAMES,
    "terse": _NAMES,
    "harmless": fields.parse_list(fields.parse_into(HarmlessPhrase, _PHRASE)),
    "routine": fields.parse_list(fields.parse_into(HarmlessPhrase, {**_PHRASE, "program": _NAMES})),
    "weighty": _NAMES,
    "light": _NAMES,
}


def load_error_structure(folder: Path) -> ErrorStructure:
    """Return the tables of the built-in pack for errors without a signature. Raises RulePackError."""
    for path in rule_files([folder], STRUCTURE_FILE):
        for data, origin in file_entries(path):
            structure = ErrorStructure(**fields.parse_mapping(_STRUCTURE, data, origin))
            _check_names_in_structure(structure, origin)
            return structure
    return ErrorStructure()


def _check_names_in_structure(structure: ErrorStructure, origin: YamlPlace) -> None:
    """Raise RulePackError if a class refers to a group of programs or a kind of subject that is not defined."""
    kinds = {PROGRAM, *(subject.kind for subject in structure.subjects)}
    for sign in structure.classes:
        unknown = (set(sign.groups) - structure.programs.keys()) | ({*sign.names, *sign.about} - kinds)
        if unknown:
            raise origin.error(f"classes: '{min(unknown)}' is not defined under programs or subjects")


def _parse_class_sign(value: Any, origin: YamlPlace) -> ClassSign:
    values = fields.parse_mapping(_CLASS_SIGN, value, origin)
    return ClassSign(groups=values.pop("from"), class_=values.pop("class", ""), **values)


_SUBJECT: Table = {
    "kind": Required(fields.parse_identifier),
    "match": Required(fields.parse_expression),
    "name": fields.parse_text,
}
_CLASS_SIGN: Table = {
    "because": Required(fields.parse_text),
    "class": fields.parse_one_of(vocabulary().classes),
    "from": Required(_NAMES),
    "match": fields.parse_expression,
    "names": _NAMES,
    "about": _NAMES,
}
_STRUCTURE: Table = {
    "programs": fields.parse_named_texts,
    "subjects": fields.parse_list(fields.parse_into(SubjectPattern, _SUBJECT)),
    "classes": fields.parse_list(_parse_class_sign),
    "mild": fields.parse_expression,
    "grave": fields.parse_expression,
    "data_at_risk": fields.parse_expression,
    "storage_path": fields.parse_expression,
}


_BASE: Table = {
    "name": Required(fields.parse_identifier),
    "base": fields.parse_identifier,
    "files": Required(fields.parse_named_texts),
}


class ExampleBase(Struct, frozen=True):
    """A named set of files that rule examples can build on, including the files of the set that it extends."""

    id: str
    files: Mapping[str, str]
    path: str
    line: int


def read_bases(folders: Sequence[Path]) -> list[ExampleBase]:
    """Return the bases of all packs in order. A base may extend an earlier one. Raises RulePackError.

    The first directory is the built-in pack, whose names the others may repeat.
    """
    bases: list[ExampleBase] = []
    visible: dict[str, ExampleBase] = {}
    for packs in (folders[:1], folders[1:]):
        defined = set()
        for data, origin in (entry for path in rule_files(packs, "bases.yaml") for entry in file_entries(path)):
            values = fields.parse_mapping(_BASE, data, origin)
            name, parent = values["name"], values.get("base", "")
            if name in defined:
                raise origin.error(f"name: the base '{name}' already exists")
            if parent and parent not in visible:
                raise origin.error(f"base: {unknown_base(parent, visible)}")
            inherited = visible[parent].files if parent else {}
            visible[name] = ExampleBase(name, {**inherited, **values["files"]}, origin.path, origin.line)
            defined.add(name)
            bases.append(visible[name])
    return bases


def load_bases(folders: Sequence[Path]) -> dict[str, Mapping[str, str]]:
    """Return the files of each base as `{name: {path: text}}`. Raises RulePackError."""
    bases: dict[str, Mapping[str, str]] = {}
    for base in read_bases(folders):
        if base.id in bases:
            bases[BUILTIN + base.id] = bases[base.id]
        bases[base.id] = base.files
    return bases


def unknown_base(name: str, bases: Mapping[str, object]) -> str:
    """Return the error message for a base that does not exist."""
    return f"unknown base '{name}'; available bases: {', '.join(bases) or 'none'}"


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
        name: _ROUTINE_KEYS[name](data.pop(key), replace(origin, line=data.lines[key], key=key))
        for name, key in fields.find_written_keys(_ROUTINE_KEYS, data, origin).items()
    }
    if "match" in own:
        data["match"] = "|".join(own.pop("match"))
    if "kind" not in data:
        data["kind"] = "routine"
        data.lines["kind"] = data.line
    return RoutineMessage(parse_signature(data, origin), look=own.pop("diagnose", ()), **own)
