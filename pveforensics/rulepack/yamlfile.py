"""Loads rule files as strict YAML with line numbers.

Plain scalars follow YAML 1.2, so `no` and `12:30:45` are strings. Duplicate keys are errors, and every mapping and list
records the lines that it came from.
"""

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.stored_formats import require_known_format, stated_schema
from pveforensics.common.user_text import decode_text, plain_spacing
from pveforensics.errors import RulePackError, UsageError

RULES_SCHEMA = "pveforensics.rules/1"

_PASTED_SYNTAX = LazyPattern(r"^[ -]*(?:[\w.-]+: *)?[\u00a0\u2000-\u200f\u202f\ufeff]", re.MULTILINE)
"""This matches a no-break space or an invisible mark where YAML needs a space: in an indentation or after a key."""


class YamlMapping(dict[str, Any]):
    """A mapping with string keys; `line` is its first line, `lines` the line of each key (counted from 1)."""

    line: int
    lines: dict[str, int]


class YamlList(list[Any]):
    """A list; `line` is its first line, `lines` the line of each element."""

    line: int
    lines: list[int]


class _Loader(yaml.CSafeLoader):
    """The C loader, with the short list of implicit types that YAML 1.2 has."""

    yaml_implicit_resolvers = {}  # noqa: RUF012 - PyYAML's own class attribute, replaced so that 1.1's list is not shared


for _tag, _pattern, _first in (
    ("null", r"~|null|Null|NULL|", ["~", "n", "N", ""]),
    ("bool", r"true|True|TRUE|false|False|FALSE", list("tTfF")),
    ("int", r"[-+]?[0-9]+", list("-+0123456789")),
    (
        "float",
        r"[-+]?(?:[0-9]+\.[0-9]*|\.[0-9]+)(?:[eE][-+]?[0-9]+)?|[-+]?[0-9]+[eE][-+]?[0-9]+",
        list("-+.0123456789"),
    ),
):
    _Loader.add_implicit_resolver(f"tag:yaml.org,2002:{_tag}", re.compile(rf"^(?:{_pattern})$"), _first)


def load_yaml(path: Path) -> Any:
    """Return the data of a YAML file. Raises RulePackError if it cannot be read or is not strict YAML."""
    return parse_yaml(read_rule_text(path), str(path))


def read_rule_text(path: Path) -> str:
    """Return the text of a rule file. Raises RulePackError if it cannot be read or is from a newer version."""
    try:
        return decode_yaml(path.read_bytes(), f"{path}:1: the file", RULES_SCHEMA)
    except UsageError as error:
        raise RulePackError(str(error)) from error
    except OSError as error:
        raise RulePackError(f"{path}:1: cannot read the file: {error.strerror or error}") from error


def decode_yaml(data: bytes, name: str, schema: str) -> str:
    """Return the text of a YAML file that has this schema or states none. Raises UsageError."""
    text = decode_text(data, name)
    if not text.isascii() and _PASTED_SYNTAX.search(text):
        text = plain_spacing(text)
    require_known_format(stated_schema(text), schema, name)
    return text


def parse_yaml(text: str | bytes, name: str = "<text>") -> Any:
    """Parse a text as `load_yaml` parses a file. Error messages use `name` as the file name."""
    try:
        loader = _Loader(text)
        try:
            node = loader.get_single_node()
        finally:
            loader.dispose()
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line = mark.line + 1 if mark else 1
        line, problem = _find_pasting_mistake(text, line) or (line, error.problem or error.context or "invalid YAML")
        raise RulePackError(f"{name}:{line}: {problem}") from error
    except (yaml.YAMLError, UnicodeError, RecursionError) as error:
        raise RulePackError(
            f"{name}:1: invalid YAML: {' '.join(str(error).split()) or type(error).__name__}"
        ) from error
    try:
        return _build(node, name, set()) if node is not None else None
    except (RecursionError, ValueError) as error:
        raise RulePackError(f"{name}:1: the data is nested too deeply, or a value does not match its tag") from error


def _find_pasting_mistake(text: str | bytes, failed_line: int) -> tuple[int, str] | None:
    """Return the line and description of a code fence or tab that explains a syntax error."""
    lines = (text.decode("utf-8", "replace") if isinstance(text, bytes) else text).removeprefix("\ufeff").split("\n")
    for number, line in enumerate(lines[:failed_line], 1):
        # An indented fence above the error may be part of a valid text, so it counts only on the line that failed.
        if _FENCE.match(line if number < failed_line else line.lstrip()):
            return number, "this line is a code fence, which is not YAML; remove the fences around the rule"
    if any(re.match(r"[ -]*\t", line) for line in lines[failed_line - 1 : failed_line]):
        return failed_line, "this line is indented with a tab; YAML allows only spaces"
    return None


_FENCE = re.compile(r"```|~~~|\[/?code\b", re.IGNORECASE)

_SCALARS: dict[str, Callable[[str], Any]] = {
    "str": str,
    "null": lambda _: None,
    "bool": lambda text: text.lower() == "true",
    "int": int,
    "float": float,
}


def _build(node: yaml.Node, name: str, seen: set[int]) -> Any:
    """Convert a YAML node and its children to Python values."""
    line = _line(node)
    if id(node) in seen:
        raise RulePackError(f"{name}:{line}: aliases (*name) are not allowed in rule files")
    seen.add(id(node))
    if isinstance(node, yaml.SequenceNode):
        items = YamlList(_build(child, name, seen) for child in node.value)
        items.line = line
        items.lines = [_line(child) for child in node.value]
        return items
    if isinstance(node, yaml.ScalarNode):
        convert = _SCALARS.get(node.tag.rpartition(":")[2])
        if convert is None:
            raise RulePackError(f"{name}:{line}: {node.tag} is not allowed here")
        return convert(node.value)
    return _build_mapping(node, name, seen)


def _build_mapping(node: yaml.Node, name: str, seen: set[int]) -> YamlMapping:
    """Convert a YAML mapping, and record the line of each key for error messages."""
    result = YamlMapping()
    result.line = _line(node)
    result.lines = {}
    for key_node, value_node in node.value:
        line = _line(key_node)
        key = str(key_node.value)
        if not isinstance(key_node, yaml.ScalarNode):
            raise RulePackError(f"{name}:{line}: a key must be a string")
        if key in result:
            raise RulePackError(f"{name}:{line}: duplicate key {key!r} (first defined on line {result.lines[key]})")
        result[key] = _build(value_node, name, seen)
        result.lines[key] = line
    return result


def _line(node: yaml.Node) -> int:
    return int(node.start_mark.line) + 1
