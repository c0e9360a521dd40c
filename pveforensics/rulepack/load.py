"""Loads and validates signatures, rules, questions and benign messages. A table lists the keys of each."""

import functools
import re
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any, TypeVar

from msgspec.structs import replace

from pveforensics.errors import RulePackError
from pveforensics.model import (
    Course,
    Criticality,
    FailureHarm,
    FindingKind,
    GuestEffect,
    Headline,
    Precondition,
    Remedy,
    RuleTraits,
)
from pveforensics.model.advice import FixAim
from pveforensics.model.scope import NetworkModel
from pveforensics.resources import rules_folder
from pveforensics.rulepack import fields, yamlfile
from pveforensics.rulepack.clause_reader import (
    parse_clause,
    parse_edge,
    parse_field_tests,
    parse_reason,
    parse_step,
    parse_steps,
    split_clause_from_rest,
)
from pveforensics.rulepack.clauses import (
    ERRORS_FILE,
    STEP_KEYS,
    BenignRule,
    CheckConditions,
    ErrorMeaning,
    ErrorSource,
    Example,
    Hypothesis,
    MergeRule,
    Question,
    ReasonedClause,
    RemedyTemplate,
    Rule,
    RuleStep,
    SecondInput,
    VerdictClause,
    Where,
    placeholders,
)
from pveforensics.rulepack.fields import Parser, Required, Table, YamlPlace
from pveforensics.rulepack.required_literals import NoLiteralError, required_literals
from pveforensics.rulepack.short_forms import find_short_forms
from pveforensics.rulepack.signatures import LONGEST_ENDING, SampleLine, Signature
from pveforensics.rulepack.taken_names import CUSTOM, Definition
from pveforensics.rulepack.vocabulary import COMPONENTS, HASTES, PREDICTIONS, SERVICES, vocabulary
from pveforensics.rulepack.yamlfile import YamlList, YamlMapping


def load_signatures(folders: Sequence[Path]) -> tuple[Signature, ...]:
    """Return the signatures in `events/` of all packs, in the order in which they are tried.

    Signatures whose lines quote other programs come first and general ones last. Otherwise, they are ordered by file
    name and position. Raises RulePackError for an unknown, missing or invalid key, a duplicate id, or an expression
    that does not compile or has no required literal.
    """
    signatures = load_entries(folders, "events/**/*.yaml", parse_signature)
    return tuple(sorted(signatures, key=lambda signature: (not signature.quoting, signature.general)))


def parse_signature(data: Any, origin: YamlPlace) -> Signature:
    """Parse a signature, which is the pattern of one known log message. Raises RulePackError.

    `routine` marks which of its lines are routine, and `storm` has its lines counted per minute, so a storm cannot be
    routine for only some line endings. Two things are derived from the expression: the literal texts that the log scan
    searches for (`anchors`), and variants that match the message without its tag or its end (`short_forms`).
    """
    values = fields.parse_mapping(_SIGNATURE, data, origin)
    for word in ("source", "since", "until", "versions"):  # These keys only document the signature.
        values.pop(word, None)
    values["everyday"] = values.pop("routine", None)
    if values["everyday"] and values.get("storm"):
        key = fields.find_written_keys(_SIGNATURE, data, origin)["routine"]
        problem = "the value must be true or false, because all lines of a storm are counted together"
        raise replace(origin, line=data.lines[key], key=key).error(problem)
    try:
        anchors = required_literals(values["match"])
    except (re.error, NoLiteralError, UnicodeEncodeError) as error:
        problem = f"invalid regular expression: {error}" if isinstance(error, re.error) else str(error)
        raise replace(origin, line=data.lines["match"], key="match").error(problem) from error
    programs = values.pop("program", ())
    values["programs"] = () if "*" in programs else tuple(name.lower() for name in programs)
    values["short_forms"] = find_short_forms(values["match"])
    return Signature(not_samples=values.pop("not", ()), anchors=anchors, path=origin.path, line=origin.line, **values)


def _parse_routine_suffix(value: Any, origin: YamlPlace) -> str | None:
    """Parse the key `routine` of a message pattern, which says which of the matching log lines are routine.

    A string means the lines that end with it, and is returned as it is. `true` means all lines and gives the empty
    suffix. `false` means no line and gives None.
    """
    if isinstance(value, bool):
        return "" if value else None
    ending: str = fields.parse_text_or_empty(value, origin)
    if len(ending) > LONGEST_ENDING or not ending.isascii():
        raise origin.expected(f"true or a suffix of up to {LONGEST_ENDING} ASCII characters", value)
    return ending


def _sample(value: Any, origin: YamlPlace) -> SampleLine:
    """Parse a sample of a signature: a line alone, or a mapping with the line and the fields that it must give."""
    if isinstance(value, str):
        return SampleLine(value, {})
    values = fields.parse_mapping(_SAMPLE, value, origin)
    return SampleLine(values["line"], values.get("fields", {}))


def _sample_fields(value: Any, origin: YamlPlace) -> dict[str, str]:
    entries = fields.parse_entries(value, origin, "fields to values")
    return {key: "" if each is None else str(each) for key, each, _ in entries}


_SAMPLE: Table = {"line": Required(fields.parse_text_or_empty), "fields": _sample_fields}

_SIGNATURE: Table = {
    "id": Required(fields.parse_text),
    "kind": Required(fields.parse_text),
    "says": Required(fields.parse_text),
    "match": Required(fields.parse_text_or_empty),  # The search for its anchors checks the syntax.
    "source": Required(fields.parse_text),
    "samples": Required(fields.parse_one_or_more(_sample)),
    "not": fields.parse_list(fields.parse_text_or_empty),
    "program": fields.parse_one_or_more(fields.parse_text),
    "pid": fields.parse_scalar,
    "severity": fields.parse_text,
    "routine": _parse_routine_suffix,
    "unused_because": fields.parse_text,
    **dict.fromkeys(("quoting", "general", "storm", "timeline", "guard", "tagged", "extends"), fields.parse_flag),
    **dict.fromkeys(("since", "until", "versions"), fields.parse_scalar),
}
"""The keys of a signature."""


Loaded = TypeVar("Loaded", bound=Definition)

_SPLITTABLE = frozenset({"routine.yaml", "verdicts.yaml"})


def rule_files(folders: Iterable[Path], pattern: str) -> list[Path]:
    """Return the files of each pack that match a pattern such as `findings/**/*.yaml`, sorted within the pack.

    A pack may split a file of `_SPLITTABLE` into a directory of the same name, whose files follow it.
    """
    patterns = [pattern]
    if pattern in _SPLITTABLE:
        patterns.append(pattern.removesuffix(".yaml") + "/**/*.yaml")
    return [path for folder in folders for glob in patterns for path in sorted(folder.glob(glob))]


def file_entries(path: Path) -> list[tuple[Any, YamlPlace]]:
    """Return the entries of a file, which holds one mapping or a list of them. Raises RulePackError."""
    return _entries_of_text(yamlfile.read_rule_text(path), path)


def _entries_of_text(text: str, path: Path) -> list[tuple[Any, YamlPlace]]:
    data = yamlfile.parse_yaml(text, str(path))
    if data is None:
        raise RulePackError(f"{path}:1: the file is empty or contains only comments; add a rule or remove the file")
    if isinstance(data, YamlList):
        return [(item, YamlPlace(str(path), line)) for item, line in zip(data, data.lines, strict=True)]
    return [(data, YamlPlace(str(path), data.line if isinstance(data, YamlMapping) else 1))]


def parse_file(path: Path, parse: Callable[[Any, YamlPlace], Loaded]) -> tuple[tuple[Loaded, YamlPlace], ...]:
    """Return the parsed entries of a file, each with its location. Raises RulePackError."""
    return _parse_text(yamlfile.read_rule_text(path), path, parse)


@functools.lru_cache(maxsize=4096)  # Linting a pack, or adding one, reads the hundreds of shipped files again.
def _parse_text(text: str, path: Path, parse: Callable[[Any, YamlPlace], Any]) -> tuple[tuple[Any, YamlPlace], ...]:
    return tuple((parse(data, origin), origin) for data, origin in _entries_of_text(text, path))


def load_entries(
    folders: Sequence[Path], pattern: str, parse: Callable[[Any, YamlPlace], Loaded]
) -> tuple[Loaded, ...]:
    """Return the parsed entries of the files in order. Raises RulePackError, also for a duplicate id.

    The first directory is the built-in pack. The others may repeat its ids, which `TakenNames` then keeps apart.
    """
    return (*_load_unique(folders[:1], pattern, parse), *_load_unique(folders[1:], pattern, parse))


def _load_unique(folders: Sequence[Path], pattern: str, parse: Callable[[Any, YamlPlace], Loaded]) -> list[Loaded]:
    loaded: dict[str, Loaded] = {}
    for definition, origin in (entry for path in rule_files(folders, pattern) for entry in parse_file(path, parse)):
        if taken := loaded.get(definition.id):
            raise origin.error(f"id: '{definition.id}' is already used in {taken.path}:{taken.line}")
        loaded[definition.id] = definition
    return list(loaded.values())


_criticality = fields.parse_member(Criticality)


# --- parts -----------------------------------------------------------------------------------


def _remedies(step: str) -> Callable[[Any, YamlPlace], tuple[RemedyTemplate, ...]]:
    """Return a parser for the remedies of one of the `STEP_KEYS`. Each is a sentence or a mapping."""

    def parse(value: Any, origin: YamlPlace) -> RemedyTemplate:
        if isinstance(value, str):
            return RemedyTemplate(fields.parse_sentence(value, origin), step)
        values = fields.parse_mapping(_REMEDY, value, origin)
        return RemedyTemplate(
            step=step,
            haste=values.pop("urgency", ""),
            node=values.pop("on", ""),
            lasting=(during := values.pop("while", "")) == "lasting",
            while_down=during == "down",
            while_offline=during == "offline",
            while_same_boot=during == "same_boot",
            **values,
        )

    return fields.parse_list(parse)


_PRECONDITION: Table = {
    "id": fields.parse_identifier,
    **dict.fromkeys(("text", "expect"), Required(fields.parse_sentence)),
    **dict.fromkeys(("on", "otherwise"), fields.parse_sentence),
    "command": fields.parse_text,
    "quotes_command": fields.parse_flag,
}


def _precondition(value: Any, origin: YamlPlace) -> Precondition:
    """Parse a precondition, which is written as its check."""
    values = fields.parse_mapping(_PRECONDITION, value, origin)
    check = Remedy(
        values.pop("text"), "look", values.pop("command", ""), node=values.pop("on", ""), expect=values.pop("expect")
    )
    return Precondition(check, **values)


@functools.cache
def shipped_preconditions() -> dict[str, Precondition]:
    """Return the preconditions that rules can name, by id. Raises RulePackError with file, line and key."""
    entries = file_entries(rules_folder() / "preconditions.yaml")
    return {entry["id"]: _precondition(entry, origin) for entry, origin in entries}


def _requirement(value: Any, origin: YamlPlace) -> Precondition:
    """Parse `requires`, which is the id of a shipped precondition or a check of the rule's own."""
    if isinstance(value, YamlMapping):
        return replace(_precondition(value, origin), id="")
    shipped = shipped_preconditions()
    return shipped[fields.parse_one_of(shipped)(value, origin)]


_REMEDY: Table = {
    "text": Required(fields.parse_sentence),
    "on": fields.parse_sentence,
    **dict.fromkeys(("command", "caution", "expect"), fields.parse_text_or_empty),
    "aim": fields.parse_member(FixAim),
    "while": fields.parse_one_of(("lasting", "down", "offline", "same_boot")),
    "pve": fields.parse_text,
    **dict.fromkeys(("acts", "forbids"), fields.parse_list(fields.parse_text)),
    "urgency": fields.parse_one_of(HASTES),
    "follows_check": fields.parse_flag,
    "requires": _requirement,
    "explained": fields.parse_flag,
    **dict.fromkeys(("reaches", "goal", "standalone"), fields.parse_sentence),
    "cause": fields.parse_text,
    "allow": fields.parse_named_texts,
    "where": parse_field_tests,
}


_ERROR_MEANING: Table = {
    "id": Required(fields.parse_identifier),
    **dict.fromkeys(("means", "sample"), Required(fields.parse_text)),
    "match": Required(fields.parse_expression),
    "because": fields.parse_sentence,
    "general": fields.parse_flag,
    "fix": _remedies("press"),
}


def load_error_meanings(folders: Sequence[Path]) -> tuple[ErrorMeaning, ...]:
    """Return the entries of each pack's `errors.yaml` in their order. Raises RulePackError with file, line and key."""

    def parse(data: Any, origin: YamlPlace) -> ErrorMeaning:
        values = fields.parse_mapping(_ERROR_MEANING, data, replace(origin, names=("error",)))
        if not re.search(values["match"], values["sample"]):
            raise replace(origin, line=data.lines["sample"], key="sample").error("the expression does not match it")
        if Path(origin.path) == folders[0] / ERRORS_FILE:
            # The fix of an error restores what failed with it. Those of other packs declare that themselves.
            values["fix"] = tuple(replace(fix, aim=fix.aim or FixAim.RESTORE) for fix in values.get("fix", ()))
        return ErrorMeaning(path=origin.path, line=origin.line, **values)

    return load_entries(folders, ERRORS_FILE, parse)


def load_added_errors(folders: Sequence[Path]) -> tuple[ErrorMeaning, ...]:
    """Return the entries that the packs after the shipped one add. Raises RulePackError.

    Checks know some built-in errors by their ids, so an entry with such an id gets a suffix.
    """
    meanings = load_error_meanings(folders)
    shipped = [meaning for meaning in meanings if Path(meaning.path) == folders[0] / ERRORS_FILE]
    shipped_ids = {meaning.id for meaning in shipped}
    added = meanings[len(shipped) :]
    return tuple(replace(entry, id=entry.id + CUSTOM) if entry.id in shipped_ids else entry for entry in added)


def _error_source(value: Any, origin: YamlPlace) -> ErrorSource:
    """Parse the key `error` of a rule, which says where its error text is found: in a template or in log lines."""
    table: Table = {
        **dict.fromkeys(("text", "said_by"), fields.parse_sentence),
        "lines": fields.parse_one_or_more(fields.parse_one_of(tuple(origin.names))),
        "during": fields.parse_one_of(("start", "backup", "migration", "replication")),
    }
    return ErrorSource(**fields.parse_mapping(table, value, origin))


_HEADLINE: Table = {
    **dict.fromkeys(("subject", "says", "many", "since", "since_many", "now", "now_many"), fields.parse_sentence),
    **dict.fromkeys(("because", "because_many", "reason"), fields.parse_sentence),
    **dict.fromkeys(("recovered", "consequence", "detail", "lead", "mechanism", "question"), fields.parse_sentence),
    "logged": fields.parse_flag,
    "inferred": fields.parse_flag,
    "nodes_after": fields.parse_sentence,
    "node_state": fields.parse_one_of(("no_quorum", "cluster_stopped")),
    "weight": fields.parse_signed_count,
}
_SUBJECTS = {"": "nodes", "{node}": "nodes", "{nodes}": "nodes", "{guests}": "guests"}


def _headline(value: Any, origin: YamlPlace) -> Headline:
    """Parse a headline. Its `subject` decides whether it is about nodes, guests or another thing."""
    values = fields.parse_mapping(_HEADLINE, value, origin)
    return Headline(about=_SUBJECTS.get(values.get("subject", ""), "thing"), **values)


_IMPACT: Table = {
    "effect": fields.parse_one_of(("down", "hung", "unreachable", "data_lost", "unknown")),
    "text": fields.parse_sentence,
    "harm": fields.parse_member(FailureHarm),
    "interrupts": fields.parse_one_of(SERVICES),
}


def _impact(value: Any, origin: YamlPlace) -> dict[str, Any]:
    values = fields.parse_mapping(_IMPACT, value, origin)
    if "effect" in values and "text" not in values:
        raise replace(origin, line=value.line, key="text").error("this key is required")
    return values


_SECOND_INPUT: Table = {**dict.fromkeys(("kind", "name"), Required(fields.parse_text)), "nodes": fields.parse_count}
_CHECK: Table = {
    "name": Required(fields.parse_text),
    **dict.fromkeys(("fallback", "needs_backup_results"), fields.parse_flag),
    **dict.fromkeys(("tasks", "outputs"), fields.parse_one_or_more(fields.parse_text)),
    **dict.fromkeys(("denied_by_errors", "except_errors"), fields.parse_one_or_more(fields.parse_text)),
    "evaluates": fields.parse_one_of(tuple(NetworkModel)),
    "denied_by_classes": fields.parse_one_or_more(fields.parse_one_of(vocabulary().classes)),
    "second_input": fields.parse_into(SecondInput, _SECOND_INPUT),
}


def _check(value: Any, origin: YamlPlace) -> dict[str, Any]:
    """Parse `check`, which is a mapping, or a string as the short form of `name`."""
    if isinstance(value, YamlMapping):
        return fields.parse_mapping(_CHECK, value, origin)
    return {"name": fields.parse_text(value, origin)}


def _intermittent(value: Any, origin: YamlPlace) -> Where | None:
    """Return the tests that make a finding intermittent. An empty tuple means always, and None means never."""
    if isinstance(value, bool):
        return () if value else None
    return parse_field_tests(value, origin)


_MERGE: Table = {
    "within": fields.parse_duration,
    "on": fields.parse_one_of(("same", "any")),
    "subjects": fields.parse_one_of(("same", "any")),
    "edges": fields.parse_one_of(("gap", "both")),
    "by": fields.parse_one_or_more(fields.parse_text),
}


def _merge(value: Any, origin: YamlPlace) -> MergeRule:
    """Parse `merge`, which is a mapping, or a duration alone as the short form of `within`."""
    if not isinstance(value, YamlMapping):
        return MergeRule(fields.parse_duration(value, origin))
    values = fields.parse_mapping(_MERGE, value, origin)
    return MergeRule(values.pop("within", 0.0), **values)


def _hypothesis(value: Any, origin: YamlPlace) -> Hypothesis:
    values = fields.parse_mapping(_HYPOTHESIS, value, origin)
    # Packs of the first release may have this key, which is now ignored.
    values.pop("ended_by", None)
    return Hypothesis(speaks_for=values.pop("for", ()), **values)


_HYPOTHESIS: Table = {
    "name": Required(fields.parse_identifier),
    "cause": Required(fields.parse_one_of(vocabulary().causes)),
    "prior": Required(fields.parse_number),
    **dict.fromkeys(("for", "against"), fields.parse_list(parse_reason(weighted=True))),
    "asks_for": fields.parse_one_of(("node_log", "bmc_log")),
    "excluded_by": fields.parse_list(parse_reason(weighted=False)),
    "decided_by": fields.parse_text,
    "where": parse_field_tests,
    "ended_by": fields.parse_text,
}


def _hypotheses(value: Any, origin: YamlPlace) -> tuple[Hypothesis, ...]:
    """Parse a list of at least one hypothesis. Their names must differ."""
    hypotheses: tuple[Hypothesis, ...] = fields.parse_list(_hypothesis)(value, origin)
    names = [each.name for each in hypotheses]
    if len(set(names)) < len(names):
        raise origin.error("two hypotheses have the same name")
    if not names:
        raise origin.error("expected at least one hypothesis; got an empty list")
    return hypotheses


def _conditional(key: str, parse: Parser, field: str) -> Parser:
    """Return a parser for an adjustment with `when` and `because`. The value of `key` is stored in `field`."""
    table: Table = {key: Required(parse), "because": Required(fields.parse_sentence), "when": Required(parse_clause)}

    def read(value: Any, origin: YamlPlace) -> Any:
        values = fields.parse_mapping(table, value, origin)
        return ReasonedClause(values["because"], values["when"], **{field: values[key]})

    return read


def _example(value: Any, origin: YamlPlace) -> Example:
    values = fields.parse_mapping(_EXAMPLE, value, origin)
    return Example(line=value.line, **values.pop("expect"), **values)


def _expect(value: Any, origin: YamlPlace) -> dict[str, Any]:
    """Parse the `expect` of an example into fields of `Example`, where `could_not_check` becomes `fires=None`."""
    values = fields.parse_mapping({"fires": _fires, "could_not_check": fields.parse_flag}, value, origin)
    if len(values) != 1 or values.get("could_not_check") is False:
        raise origin.expected("fires, or could_not_check: true", value)
    expected: dict[str, Any] = values.get("fires", {"fires": None})
    return expected


def _fires(value: Any, origin: YamlPlace) -> dict[str, Any]:
    """Parse `fires` into fields of `Example`. It is a boolean, or a mapping that describes the expected finding."""
    if isinstance(value, bool):
        return {"fires": value}
    table: Table = {
        "nodes": fields.parse_one_or_more(fields.parse_text),
        "cause": fields.parse_one_of(vocabulary().causes),
        "criticality": _criticality,
        "at_least": fields.parse_share,
        "count": fields.parse_count,
    }
    return {"fires": True, **fields.parse_mapping(table, value, origin)}


_EXAMPLE: Table = {
    "name": Required(fields.parse_text),
    "base": fields.parse_identifier,
    "outage": fields.parse_text,
    **dict.fromkeys(("lines", "files"), fields.parse_named_texts),
    "expect": Required(_expect),
}

# --- whole files -----------------------------------------------------------------------------


def _phrases(value: Any, origin: YamlPlace) -> dict[str, dict[str, str]]:
    """Parse a rule's `phrases`, which give the wording to print in place of a field's raw value.

    The result maps a placeholder such as `loss.fields.votes` or `guests` to a mapping from value to wording.
    """
    phrases: dict[str, dict[str, str]] = {}
    for name, readings, here in fields.parse_entries(value, origin, "fields such as loss.fields.votes to phrases"):
        if name != "guests" and not any(part.startswith("fields.") for _, part in placeholders(f"{{{name}}}")):
            raise here.error("expected a step's field such as loss.fields.votes, or guests")
        fields.check_placeholders(f"{{{name}}}", here)
        phrases[name] = {
            value: fields.parse_sentence(text, here) for value, text in fields.parse_named_texts(readings, here).items()
        }
    return phrases


_APPLIES: Table = {"because": Required(fields.parse_text), "when": Required(parse_clause)}
_RULE: Table = {
    "find": Required(parse_steps),
    "id": Required(fields.parse_identifier),
    "class": Required(fields.parse_one_of(vocabulary().classes)),
    **dict.fromkeys(("title", "summary", "why"), Required(fields.parse_sentence)),
    "criticality": Required(_criticality),
    "criticality_when": fields.parse_list(_conditional("to", _criticality, "criticality")),
    "confidence": fields.parse_share,
    "confidence_when": fields.parse_list(_conditional("add", fields.parse_number, "weight")),
    "applies": lambda value, origin: ReasonedClause(*fields.parse_mapping(_APPLIES, value, origin).values()),
    "per": fields.parse_one_of(("node", "cluster")),
    "nodes": fields.parse_one_or_more(fields.parse_text),
    **dict.fromkeys(("guests", "storages", "jobs"), fields.parse_one_or_more(fields.parse_sentence)),
    "merge": _merge,
    **dict.fromkeys(("start", "end"), parse_edge),
    "causes": lambda value, origin: (fields.parse_identifier if isinstance(value, str) else _hypotheses)(value, origin),
    **{key: _remedies(step) for step, key in STEP_KEYS.items()},
    "headline": _headline,
    "error": _error_source,
    "course": fields.parse_member(Course),
    "kind": fields.parse_member(FindingKind),
    "intermittent": _intermittent,
    "reading": fields.parse_flag,
    "severity_reason": fields.parse_sentence,
    "impact": _impact,
    "breaks": fields.parse_one_or_more(fields.parse_capability),
    "weighed_as": fields.parse_one_or_more(fields.parse_one_of(vocabulary().causes)),
    "split_from": fields.parse_one_or_more(fields.parse_identifier),
    "predicts": fields.parse_one_of(PREDICTIONS),
    "proof": fields.parse_one_or_more(fields.parse_text),
    "check": _check,
    "why_in_cluster": fields.parse_text,
    "component": fields.parse_one_of(COMPONENTS),
    "phrases": _phrases,
    **dict.fromkeys(("not_to_confuse", "references"), fields.parse_list(fields.parse_text)),
    "always_tells": fields.parse_text,
    "examples": fields.parse_list(_example),
}


def parse_rule(data: Any, origin: YamlPlace) -> Rule:
    """Parse a finding rule. Raises RulePackError."""
    find = data.get("find") if isinstance(data, YamlMapping) else None
    names = _names(find if isinstance(find, YamlList) else ())
    values = fields.parse_mapping(_RULE, data, replace(origin, names=names))
    # The confidence must have exactly one source: a verdict in the first step, or the key `confidence`.
    if isinstance(values["find"][0].clause, VerdictClause) == ("confidence" in values):
        problem = "omit this key, because the verdict sets it" if "confidence" in values else "this key is required"
        raise replace(origin, line=data.lines.get("confidence", data.line), key="confidence").error(problem)
    for key in ("nodes", "proof"):
        for name in values.get(key, ()):
            if name not in names:
                raise replace(origin, line=data.lines[key], key=key).error(f"'{name}' is not a step of this rule")
    remedies = tuple(remedy for key in STEP_KEYS.values() for remedy in values.pop(key, ()))
    impact = values.pop("impact", {})
    check = values.pop("check", {})
    traits = RuleTraits(
        harm=impact.pop("harm", None),
        interrupts=impact.pop("interrupts", ""),
        weighed_as=values.pop("weighed_as", ()),
        split_from=values.pop("split_from", ()),
        predicts=values.pop("predicts", ""),
    )
    return Rule(
        class_=values.pop("class"),
        impact=GuestEffect(**impact),
        traits=traits,
        check=check.pop("name", ""),
        check_conditions=CheckConditions(**check),
        remedies=remedies,
        path=origin.path,
        line=origin.line,
        **values,
    )


def _names(steps: Iterable[Any]) -> tuple[str, ...]:
    """Return the names of steps that are not parsed yet, so that any key of the rule can refer to them."""
    return tuple(each["as"] for each in steps if isinstance(each, YamlMapping) and isinstance(each.get("as"), str))


_QUESTION: Table = {
    "id": Required(fields.parse_identifier),
    "about": Required(lambda value, origin: parse_step(value, replace(origin, names=()))),
    "hypotheses": Required(_hypotheses),
    "references": fields.parse_list(fields.parse_text),
}


def parse_question(data: Any, origin: YamlPlace) -> Question:
    """Parse a question. Raises RulePackError."""
    names = _names([data.get("about")] if isinstance(data, YamlMapping) else ())
    values = fields.parse_mapping(_QUESTION, data, replace(origin, names=names))
    return Question(values["id"], values["about"], values["hypotheses"], origin.path, origin.line)


def parse_benign(data: Any, origin: YamlPlace) -> BenignRule:
    """Parse a benign rule, which is a clause with an id, a text and a reason. Its match is named `line`.

    Raises RulePackError.
    """
    inside = replace(origin, names=("line",))
    beside: Table = {
        "id": Required(fields.parse_identifier),
        **dict.fromkeys(("text", "why"), Required(fields.parse_sentence)),
        "unless": parse_clause,
        "references": fields.parse_list(fields.parse_text),
        "examples": fields.parse_list(_example),
    }
    values, found = split_clause_from_rest(data, inside, beside)
    return BenignRule(step=RuleStep("line", found), path=origin.path, line=origin.line, **values)


PARSERS: dict[str, Callable[[Any, YamlPlace], Rule | Question | BenignRule]] = {
    "findings": parse_rule,
    "questions": parse_question,
    "benign": parse_benign,
}
"""The parser for the entries of each directory."""


def load_folder(folders: Sequence[Path], name: str) -> tuple[Any, ...]:
    """Return the entries in this directory of all packs, sorted by id. Raises RulePackError with file, line and key."""
    return tuple(sorted(load_entries(folders, f"{name}/**/*.yaml", PARSERS[name]), key=lambda each: each.id))
