"""Finds the command outputs that a script, such as a health check, stored as strings in a JSON document."""

import itertools
import json
import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.terminal_session import path_shown_by

MOST_OUTPUTS = 1000
"""A document with more strings of several lines is usually an export of records, not a collection of outputs."""

_DEEPEST = 12
_JSON_START = re.compile(rb'\s*(?:\[\s*)?\{\s*"')
_SEVERAL_LINES = re.compile(rb'\\n|"\s*:\s*\[\s*"[^"]* [^"]*"\s*,')
_STRING = re.compile(rb'"(?:[^"\\]++|\\.)*+"?', re.DOTALL)
_HOST = LazyPattern(r"[A-Za-z][\w.-]{0,252}", re.ASCII)
_NODE_KEYS = ("host", "hostname", "node", "nodename", "node_name")
_NODE_LISTS = ("hosts", "nodes", "servers")
_COMMAND_KEYS = ("command", "cmd", "path", "file", "name")
_TEXT_KEYS = frozenset({"output", "out", "stdout", "stdout_lines", "lines", "text", "content", "result"})
_NUMBERED_NAME = LazyPattern(r"[A-Za-z][\w.-]*\d")


class StoredOutput(NamedTuple):
    """One output with the node that the document names for it, if any. `name` is its command or its path."""

    node: str
    name: str
    text: str


class TooManyOutputsError(Exception):
    """A JSON document has more texts of several lines than are read."""


def may_store_outputs(head: bytes) -> bool:
    """Return whether a file begins like JSON that has a text of several lines, as a string or as a list."""
    return _JSON_START.match(head) is not None and _SEVERAL_LINES.search(head) is not None


def find_stored_outputs(data: bytes) -> list[StoredOutput]:
    """Return each text of several lines in a JSON document, or in one JSON object per line, once for each node.

    Raise TooManyOutputsError if there are more than `MOST_OUTPUTS`.
    """
    found = _outputs_in(_parse(data.decode("utf-8", "replace")), "", "output", 0)
    outputs = list(itertools.islice(found, MOST_OUTPUTS + 1))
    if len(outputs) > MOST_OUTPUTS:
        raise TooManyOutputsError
    # Ansible stores each output both as a string and as a list.
    return list(dict.fromkeys(outputs))


def sample_outputs(data: bytes) -> Iterator[bytes]:
    """Yield the first strings of several lines in a JSON document that is too large to be parsed, or is cut."""
    strings = (found[0] for found in _STRING.finditer(data) if rb"\n" in found[0])
    for string in itertools.islice(strings, MOST_OUTPUTS):
        text = _parse(string.decode("utf-8", "replace"))
        if isinstance(text, str):
            yield text.encode("utf-8", "replace")


def _parse(text: str) -> Any:
    """Return the value of a JSON document or the list of its lines' values, or None if it is damaged."""
    records = ",".join(line for line in text.split("\n") if line.strip())
    for candidate in (text, f"[{records}]"):
        try:
            return json.loads(candidate, strict=False)
        except (ValueError, RecursionError):
            continue
    return None


def _outputs_in(value: Any, node: str, name: str, depth: int) -> Iterator[StoredOutput]:
    """Yield the outputs in a value. `node` and `name` are what the enclosing objects state about it."""
    if isinstance(value, list) and all(isinstance(item, str) for item in value):
        value = "\n".join(value)
    if isinstance(value, str) and "\n" in value.strip():
        yield StoredOutput(node, _file_name(name), value.strip("\n") + "\n")
    elif isinstance(value, list) and depth < _DEEPEST:
        for item in value:
            yield from _outputs_in(item, node, name, depth + 1)
    elif isinstance(value, dict) and depth < _DEEPEST:
        yield from _outputs_in_object(value, node, name, depth)


def _outputs_in_object(found: Mapping[str, Any], node: str, name: str, depth: int) -> Iterator[StoredOutput]:
    """Yield the outputs in an object, whose keys are node names, commands, or fields that describe one command."""
    if _has_object_per_node(found, name):
        for key, value in found.items():
            yield from _outputs_in(value, _node_name(key), "output", depth + 1)
        return
    node_keys = (*_NODE_KEYS, "name") if name in _NODE_LISTS else _NODE_KEYS
    own_node = _node_name(_first_text(found, node_keys)) or node
    command = _first_text(found, _COMMAND_KEYS) or name
    for key, value in found.items():
        if key not in _COMMAND_KEYS:
            yield from _outputs_in(value, own_node, command if key in _TEXT_KEYS else key, depth + 1)


def _has_object_per_node(found: Mapping[str, Any], name: str) -> bool:
    """Return whether the keys are nodes, by the `name` of their object or as a series such as `pve1` and `pve2`."""
    if not all(isinstance(value, dict) for value in found.values()):
        return False
    stems = {key.rstrip("0123456789") for key in found}
    is_series = len(found) > 1 and len(stems) == 1 and all(map(_NUMBERED_NAME.fullmatch, found))
    return is_series or name in _NODE_LISTS


def _first_text(found: Mapping[str, Any], keys: tuple[str, ...]) -> str:
    return next((found[key] for key in keys if isinstance(found.get(key), str)), "")


def _node_name(text: str) -> str:
    return text.partition(".")[0] if _HOST.fullmatch(text) else ""


def _file_name(command: str) -> str:
    """Return the relative path for an output: that of the file which it shows, or else its command."""
    path = command if command.startswith("/") else path_shown_by(command)
    parts = path.split("/") if path else [command.replace("/", "_")]
    names = (" ".join(part.split())[:80] for part in parts if part.strip(". "))
    return "/".join(names) or "output"
