"""Parses the clauses of rule files, with their time windows, field tests and steps."""

from collections.abc import Callable
from typing import Any

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack import clauses, fields
from pveforensics.rulepack.clauses import Clause, FieldTest
from pveforensics.rulepack.fields import Parser, Required, Table, YamlPlace
from pveforensics.rulepack.package_versions import compare, is_version
from pveforensics.rulepack.vocabulary import vocabulary
from pveforensics.rulepack.yamlfile import YamlList, YamlMapping

_EDGE = LazyPattern(r"([a-z][a-z0-9_]*)\.(start|end|at)(?:\s*([+-])\s*(\S.*))?")


def parse_edge(value: Any, origin: YamlPlace) -> clauses.WindowEdge:
    """Parse a time such as `loss.start`, `end.end + 30s` or `lock.at - 2m`."""
    found = _EDGE.fullmatch(value.strip()) if isinstance(value, str) else None
    if not found:
        raise origin.expected("a time such as loss.start, loss.end + 30s or loss.at - 2m", value)
    step, edge, sign, duration = found.groups()
    if step not in origin.names:
        suggestion = fields.suggest_word(step, origin.names) if origin.names else ""
        raise origin.error(f"'{step}' is not the name of an earlier step{suggestion}")
    offset = fields.parse_duration(duration.strip(), origin) if duration else 0.0
    return clauses.WindowEdge(step, edge, -offset if sign == "-" else offset)


def parse_between(value: Any, origin: YamlPlace) -> clauses.ClauseWindow:
    """Parse a window, which is a list of two times."""
    if not isinstance(value, YamlList) or len(value) != 2:
        raise origin.expected("a list of two times (start and end)", value)
    return clauses.ClauseWindow(parse_edge(value[0], origin), parse_edge(value[1], origin))


def parse_value(value: Any, origin: YamlPlace) -> str:
    """Parse a value for a comparison into a string. Its placeholders must name earlier steps."""
    shown: str = fields.parse_scalar(value, origin)
    fields.check_placeholders(shown, origin)
    return shown


def parse_field_test(value: Any, origin: YamlPlace) -> FieldTest:
    """Parse the test of one field: a value, a list of values, or an operator with its value."""
    if not isinstance(value, YamlMapping):
        return FieldTest("in", fields.parse_one_or_more(parse_value)(value, origin))
    if len(value) != 1 or next(iter(value)) not in _OPERATORS:
        raise origin.expected(f"one of {', '.join(sorted(_OPERATORS))} with its value", value)
    operator, wanted = next(iter(value.items()))
    return FieldTest(operator, _OPERATORS[operator](wanted, replace(origin, key=f"{origin.key}.{operator}")))


def _parse_limit(value: Any, origin: YamlPlace) -> tuple[str, ...]:
    """Parse the limit of `below` or `above`: a number, or a text with a placeholder that is filled in later."""
    if isinstance(value, str) and "{" in value:
        return (parse_value(value, origin),)
    fields.parse_number(value, origin)
    return (str(value),)


def _parse_version_range(value: Any, origin: YamlPlace) -> tuple[str, ...]:
    """Parse a range of package versions: the first one that is included and the first one that is not."""
    bounds = fields.parse_list(fields.parse_text)(value, origin)
    if len(bounds) != 2 or not all(map(is_version, bounds)) or compare(*bounds) >= 0:
        raise origin.expected("a list of two package versions in ascending order", value)
    return tuple(bounds)


_OPERATORS: dict[str, Callable[[Any, YamlPlace], tuple[str, ...]]] = {
    "not": fields.parse_one_or_more(parse_value),
    "has": fields.parse_one_or_more(parse_value),
    "contains": fields.parse_one_or_more(parse_value),
    "lacks": fields.parse_one_or_more(parse_value),
    "bit": fields.parse_one_or_more(
        fields.accept("a bit number from 0 to 63", lambda value: type(value) is int and 0 <= value < 64, str)
    ),
    "below": _parse_limit,
    "above": _parse_limit,
    "versions": _parse_version_range,
}


def parse_field_tests(value: Any, origin: YamlPlace) -> tuple[tuple[str, FieldTest], ...]:
    """Parse a mapping of field names to tests."""
    entries = fields.parse_entries(value, origin, "fields to values")
    return tuple((key, parse_field_test(each, here)) for key, each, here in entries)


_parse_state = fields.accept_name("a state such as node.inquorate", r"[a-z]+\.[A-Za-z0-9_]+")
_ON = fields.parse_one_of(("same", "other", "any"))
_TRUE = fields.accept("true (otherwise, omit the key)", lambda value: value is True)
_PICK = fields.parse_one_of(("first", "last"))


def parse_clause(data: Any, origin: YamlPlace) -> Clause:
    """Parse one clause. The key that names its kind selects the table of its other keys."""
    result: Clause = split_clause_from_rest(data, origin, {})[1]
    return result


def split_clause_from_rest(data: Any, origin: YamlPlace, beside: Table) -> tuple[dict[str, Any], Clause]:
    """Parse a mapping into the keys listed in `beside`, such as a step's name or a weight, and the clause itself."""
    if not isinstance(data, YamlMapping):
        raise origin.expected("a mapping that contains a clause", data)
    kinds = [kind for kind in CLAUSES if kind in data]
    if len(kinds) != 1:
        instead = f"got {' and '.join(kinds)}" if kinds else f"got {', '.join(data) or 'nothing'}"
        raise replace(origin, line=data.line).error(f"expected exactly one of {', '.join(CLAUSES)}; {instead}")
    table, make = CLAUSES[kinds[0]]
    values = fields.parse_mapping({**beside, **table}, data, origin)
    aside = {key: values.pop(key) for key in beside if key in values}
    return aside, make(values, replace(origin, line=data.line))


def _build_state_clause(values: dict[str, Any], _: YamlPlace) -> clauses.StateClause:
    """Build a state clause, and add from the vocabulary which files show its states and whether peers see them."""
    states = values.pop("state")
    known = vocabulary().find_states(states)
    files = vocabulary().files
    return clauses.StateClause(
        states,
        min_s=values.pop("min", None),
        max_s=values.pop("max", None),
        shown_by={each: files[each] for state in known for each in state.shown_by.split()},
        seen_by_peers=len(known) == len(states) and all(state.seen_by == "any" for state in known),
        **values,
    )


def _build_absence_clause(values: dict[str, Any], origin: YamlPlace) -> clauses.AbsenceClause:
    """Build a clause that requires that something did not happen. Raises RulePackError for an invalid inner clause."""
    inner = values["absence"]
    parts = inner.parts if isinstance(inner, clauses.AnyClause) else (inner,)
    if not all(isinstance(part, clauses.EventClause | clauses.StateClause) for part in parts):
        raise origin.error("absence: expected an event or state clause, or an `any` clause that contains them")
    return clauses.AbsenceClause(inner, best_effort=values.get("coverage") == "best_effort")


def _build_threshold_clause(values: dict[str, Any], origin: YamlPlace) -> clauses.ThresholdClause:
    """Build a clause that requires `count` events `within` a period. Raises RulePackError for other inner clauses."""
    if not isinstance(values["threshold"], clauses.EventClause):
        raise origin.error("threshold: expected an event clause")
    return clauses.ThresholdClause(
        values["threshold"],
        values["count"],
        values["within"],
        values.get("distinct", ""),
        values.get("in_excerpt", 0),
        values.get("for_each", ""),
    )


def _build_setting_clause(values: dict[str, Any], origin: YamlPlace) -> clauses.SettingClause:
    """Build a setting clause. Raises RulePackError unless it has exactly one test."""
    asked = [key for key in ("is", "below", "above", "missing", "differs_between_nodes") if key in values]
    if len(asked) != 1:
        raise origin.error("setting: expected exactly one of is, below, above, missing, differs_between_nodes")
    operator, test = asked[0], values.get("is")
    if operator in ("below", "above"):
        test = FieldTest(operator, (str(values[operator]),))
    return clauses.SettingClause(
        values["setting"],
        test,
        missing=operator == "missing",
        differs=operator == "differs_between_nodes",
        on=values.get("on", ""),
    )


CLAUSES: dict[str, tuple[Table, Callable[[dict[str, Any], YamlPlace], Clause]]] = {
    "event": (
        {
            "event": fields.parse_one_or_more(fields.parse_text),
            "where": parse_field_tests,
            "on": _ON,
            "between": parse_between,
            "count": fields.parse_count,
            "dependency": _TRUE,
            "pick": _PICK,
        },
        lambda values, _: clauses.EventClause(values.pop("event"), **values),
    ),
    "state": (
        {
            "state": fields.parse_one_or_more(_parse_state),
            "where": parse_field_tests,
            "on": _ON,
            "between": parse_between,
            "min": fields.parse_duration,
            "max": fields.parse_duration,
            "count": fields.parse_count,
            "dependency": _TRUE,
            "pick": _PICK,
        },
        _build_state_clause,
    ),
    "absence": (
        {"absence": parse_clause, "coverage": fields.parse_one_of(("required", "best_effort"))},
        _build_absence_clause,
    ),
    "setting": (
        {
            "setting": fields.parse_text,
            "is": parse_field_test,
            "below": fields.parse_number,
            "above": fields.parse_number,
            "on": _ON,
            **dict.fromkeys(("missing", "differs_between_nodes"), _TRUE),
        },
        _build_setting_clause,
    ),
    "snapshot": (
        {
            "snapshot": fields.parse_one_or_more(fields.parse_text),
            "where": parse_field_tests,
            "rows": parse_field_tests,
            "on": _ON,
            "between": parse_between,
            "pick": _PICK,
        },
        lambda values, _: clauses.SnapshotClause(values.pop("snapshot"), **values),
    ),
    "threshold": (
        {
            "threshold": parse_clause,
            "count": Required(fields.parse_count),
            "within": Required(fields.parse_duration),
            "distinct": fields.parse_text,
            "in_excerpt": fields.parse_count,
            "for_each": fields.parse_text,
        },
        _build_threshold_clause,
    ),
    "verdict": (
        {
            "verdict": fields.parse_text,
            "is": Required(fields.parse_one_or_more(fields.parse_text)),
            "at_least": fields.parse_share,
            "on": _ON,
            "between": parse_between,
        },
        lambda values, _: clauses.VerdictClause(values.pop("verdict"), values.pop("is"), **values),
    ),
    "all": ({"all": fields.parse_list(parse_clause)}, lambda values, _: clauses.AllClause(values["all"])),
    "any": ({"any": fields.parse_list(parse_clause)}, lambda values, _: clauses.AnyClause(values["any"])),
}
"""For each kind of clause, the table of its keys and the function that builds it."""


def parse_step(data: Any, origin: YamlPlace) -> clauses.RuleStep:
    """Parse one step of `find`, or the `about` of a question."""
    aside, clause = split_clause_from_rest(data, origin, _STEP)
    return clauses.RuleStep(aside["as"], clause, aside.get("optional", False))


_STEP: Table = {"as": Required(fields.parse_step_name), "optional": fields.parse_flag}


def parse_steps(value: Any, origin: YamlPlace) -> tuple[clauses.RuleStep, ...]:
    """Parse the steps of a rule. Each may refer to the names of the earlier ones."""
    if not isinstance(value, YamlList) or not value:
        raise origin.expected("a list of steps", value)
    read_steps: list[clauses.RuleStep] = []
    for data, line in zip(value, value.lines, strict=True):
        names = tuple(each.name for each in read_steps)
        here = replace(origin, line=line, names=names)
        each = parse_step(data, here)
        if each.name in names:
            raise here.error(f"the name '{each.name}' is already used by an earlier step")
        read_steps.append(each)
    first = read_steps[0]
    if isinstance(first.clause, clauses.AbsenceClause | clauses.AllClause) or first.optional:
        raise replace(origin, line=value.lines[0]).error(
            "the first step must be a single required clause and cannot be an absence"
        )
    return tuple(read_steps)


_ABOVE_ZERO = fields.accept(
    "a number greater than 0 (list contradicting evidence under `against`)",
    lambda value: fields.is_number(value) and value > 0,
    float,
)


def parse_reason(*, weighted: bool) -> Parser:
    """Return a parser for one reason for or against a possible cause: a clause and the sentence `because`.

    If `weighted`, the reason must also have a positive `weight`, and may have the flags `stated` and `disproves`.
    """
    weights: Table = {"weight": Required(_ABOVE_ZERO), "stated": fields.parse_flag, "disproves": fields.parse_flag}
    beside: Table = {**(weights if weighted else {}), "because": Required(fields.parse_sentence)}

    def parse(data: Any, origin: YamlPlace) -> clauses.ReasonedClause:
        aside, clause = split_clause_from_rest(data, origin, beside)
        return clauses.ReasonedClause(clause=clause, **aside)

    return parse
