"""Parsers for the values in rule files. Every error names the file, the line, the key and what was expected."""

import enum
import re
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import RulePackError
from pveforensics.model.outages import Aspect
from pveforensics.rulepack.clauses import RENAMED_KEYS, WORDS, placeholders, stray_braces
from pveforensics.rulepack.yamlfile import YamlList, YamlMapping

_SECONDS = {"ms": 0.001, "s": 1.0, "m": 60.0, "h": 3600.0, "d": 86_400.0}
_DURATION = LazyPattern(r"(\d{1,9}(?:\.\d{1,6})?)\s*(ms|s|m|h|d)")


class YamlPlace(Struct, frozen=True):
    """The position of a value in a rule file, and the names of the steps that it may refer to."""

    path: str
    line: int
    key: str = ""
    names: tuple[str, ...] = ()

    def error(self, message: str) -> RulePackError:
        """Return an error of the form `file:line: key: message`."""
        return RulePackError(f"{self.path}:{self.line}: {self.key + ': ' if self.key else ''}{message}")

    def expected(self, what: str, value: Any) -> RulePackError:
        """Return the error for a value of the wrong type or form."""
        shown = {YamlMapping: "a mapping", YamlList: "a list", type(None): "nothing"}.get(type(value)) or repr(value)
        return self.error(f"expected {what}; got {shown}")


Parser = Callable[[Any, YamlPlace], Any]


class Required(NamedTuple):
    """Marks the parser of a key that must be present."""

    parse: Parser


Table = Mapping[str, Parser | Required]
"""The parser for each key of a mapping."""


def parse_mapping(table: Table, data: Any, origin: YamlPlace) -> dict[str, Any]:
    """Return the parsed values of the keys that are present, under their current names.

    They are parsed in the order of the table, so that an error in a key is reported before errors that it causes in
    others.
    """
    if not isinstance(data, YamlMapping):
        raise origin.expected("a mapping", data)
    written = find_written_keys(table, data, origin)
    for key in data:
        if key not in written.values():
            raise replace(origin, line=data.lines[key], key=key).error("unknown key" + suggest_word(key, table))
    for key, field in table.items():
        if isinstance(field, Required) and key not in written:
            raise replace(origin, line=data.line, key=key).error("this key is required")
    values = {}
    for name, field in table.items():
        if name in written:
            key = written[name]
            parse = field.parse if isinstance(field, Required) else field
            values[name] = parse(data[key], replace(origin, line=data.lines[key], key=key))
    return values


def find_written_keys(table: Table, data: YamlMapping, origin: YamlPlace) -> dict[str, str]:
    """Return the name under which a mapping has each key of the table. Raises RulePackError if it has both names."""
    written = {key: key for key in data if key in table}
    for older, current in RENAMED_KEYS.items():
        if older not in data or current not in table:
            continue
        if current in data:
            problem = f"this is the older name of '{current}', which is also present; use only '{current}'"
            raise replace(origin, line=data.lines[older], key=older).error(problem)
        written[current] = older
    return written


def suggest_word(word: str, known: Mapping[str, Any] | frozenset[str] | tuple[str, ...]) -> str:
    """Return the end of an error message: the most similar known word, or else all of them."""
    import difflib  # noqa: PLC0415 - Only a mistake needs it.

    close = difflib.get_close_matches(word, list(known), 1, 0.6)
    return f"; did you mean '{close[0]}'?" if close else f"; valid values: {', '.join(sorted(known))}"


# --- scalars ---------------------------------------------------------------------------------


def accept(what: str, is_right: Callable[[Any], object], make: Callable[[Any], Any] = lambda value: value) -> Parser:
    """Return a parser that converts a value with `make` if `is_right` accepts it. `what` describes a valid value."""

    def parse(value: Any, origin: YamlPlace) -> Any:
        if not is_right(value):
            raise origin.expected(what, value)
        return make(value)

    return parse


def is_number(value: Any) -> bool:
    """Return whether a value is a number of reasonable size. Python would also count a boolean as one."""
    return isinstance(value, int | float) and not isinstance(value, bool) and abs(value) < 1e15


def accept_name(what: str, pattern: str) -> Parser:
    """Return a parser for a name that matches a regular expression."""
    return accept(what, lambda value: isinstance(value, str) and re.fullmatch(pattern, value))


parse_text = accept("a string", lambda value: isinstance(value, str) and value.strip(), str.strip)
parse_text_or_empty = accept("a string", lambda value: isinstance(value, str))
parse_identifier = accept_name("a name of lowercase letters, digits and hyphens", r"[a-z0-9]+(-[a-z0-9]+)*")
parse_step_name = accept_name(
    "a name of lowercase letters, digits and underscores other than node, nodes, times, guests",
    rf"(?!(?:{'|'.join(WORDS)})$)[a-z][a-z0-9_]*",
)
parse_number = accept("a number", is_number, float)
parse_share = accept("a number from 0 to 1", lambda value: is_number(value) and 0 <= value <= 1, float)
parse_count = accept(
    "an integer from 1 to 1000000",
    lambda value: is_number(value) and isinstance(value, int) and 1 <= value <= 1_000_000,
)
parse_signed_count = accept(
    "an integer from -1000000 to 1000000",
    lambda value: is_number(value) and isinstance(value, int) and abs(value) <= 1_000_000,
)
parse_flag = accept("true or false", lambda value: isinstance(value, bool))
parse_scalar = accept(
    "a string",
    lambda value: isinstance(value, str | int | float),
    lambda value: str(value).lower() if isinstance(value, bool) else str(value),
)
"""Parses a string, number or boolean into a string."""


def parse_expression(value: Any, origin: YamlPlace) -> str:
    """Return a regular expression as a string, after checking that it compiles."""
    text: str = parse_text_or_empty(value, origin)
    try:
        re.compile(text)
    except re.error as error:
        raise origin.error(f"invalid regular expression: {error}") from error
    return text


def parse_sentence(value: Any, origin: YamlPlace) -> str:
    """Return a sentence, after checking that its placeholders name steps of the rule."""
    sentence: str = parse_text(value, origin)
    check_placeholders(sentence, origin)
    if stray_braces(sentence):
        raise origin.error(
            "expected placeholders such as {node}, {loss.start} or {loss.fields.votes}; got a stray brace"
        )
    return sentence


def check_placeholders(sentence: str, origin: YamlPlace) -> None:
    """Raise RulePackError if a sentence of a rule has an invalid placeholder.

    A placeholder with a part, such as `{loss.start}`, must name a step of the rule. One without a part, such as
    `{node}`, must be one of the general `WORDS`.
    """
    for name, part in placeholders(sentence):
        known = origin.names if part else (*WORDS, *origin.names)
        if name not in known or (not part and name not in WORDS):
            hint = "needs a part such as .start" if name in origin.names else "does not refer to a step of this rule"
            raise origin.error(f"placeholder {{{name}{'.' + part if part else ''}}} {hint}")


def parse_duration(value: Any, origin: YamlPlace) -> float:
    """Return the seconds of a duration such as 30s, 5m or 2h."""
    found = _DURATION.fullmatch(value) if isinstance(value, str) else None
    if not found:
        raise origin.expected("a duration such as 500ms, 30s, 5m, 2h, 1d", value)
    return float(found[1]) * _SECONDS[found[2]]


def parse_one_of(choices: Mapping[str, Any] | frozenset[str] | tuple[str, ...]) -> Parser:
    """Return a parser that accepts only these words."""
    return accept(f"one of {', '.join(sorted(choices))}", lambda value: isinstance(value, str) and value in choices)


def parse_member(kind: type[enum.StrEnum]) -> Parser:
    """Return a parser that accepts the values of an enumeration and gives its members."""
    parse = parse_one_of(tuple(kind))
    return lambda value, origin: kind(parse(value, origin))


# --- lists and mappings ----------------------------------------------------------------------


def parse_list(parse: Parser) -> Parser:
    """Return a parser for a list whose items are read by `parse`."""

    def parse_list(value: Any, origin: YamlPlace) -> tuple[Any, ...]:
        if not isinstance(value, YamlList):
            raise origin.expected("a list", value)
        return tuple(parse(item, replace(origin, line=line)) for item, line in zip(value, value.lines, strict=True))

    return parse_list


def parse_one_or_more(parse: Parser) -> Parser:
    """Return a parser for a single value or a non-empty list of values."""

    def parse_some(value: Any, origin: YamlPlace) -> tuple[Any, ...]:
        if not isinstance(value, YamlList):
            return (parse(value, origin),)
        if not value:
            raise origin.error("expected at least one value; got an empty list")
        return tuple(parse_list(parse)(value, origin))

    return parse_some


def parse_into(make: Callable[..., Any], table: Table) -> Parser:
    """Return a parser for a mapping whose keys are the arguments of `make`."""
    return lambda value, origin: make(**parse_mapping(table, value, origin))


def parse_entries(value: Any, origin: YamlPlace, what: str) -> list[tuple[str, Any, YamlPlace]]:
    """Return the key, value and position of each entry of a mapping. `what` describes the mapping in an error."""
    if not isinstance(value, YamlMapping):
        raise origin.expected(f"a mapping of {what}", value)
    return [(key, each, replace(origin, line=value.lines[key], key=key)) for key, each in value.items()]


def parse_named_texts(value: Any, origin: YamlPlace) -> dict[str, str]:
    """Parse a mapping of names to strings."""
    return {
        key: parse_text_or_empty(each, here) for key, each, here in parse_entries(value, origin, "names to strings")
    }


def parse_capability(value: Any, origin: YamlPlace) -> str:
    """Parse the template of a capability, such as `service:{unit}@{node}`. Raises RulePackError."""
    text: str = parse_text(value, origin)
    aspect = re.split("[:@]", text, maxsplit=1)[0]
    if aspect not in tuple(Aspect) and not aspect.startswith("{"):
        raise origin.error(f"'{aspect}' is not a capability. Use one of: {', '.join(sorted(Aspect))}")
    return text
