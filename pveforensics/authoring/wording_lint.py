"""Warn about wording in rule files that has a standard replacement. The words are listed in `rules/wording.yaml`."""

import functools
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from pveforensics.authoring.lint import LintProblem
from pveforensics.errors import RulePackError
from pveforensics.resources import rules_folder
from pveforensics.rulepack import FOLDERS
from pveforensics.rulepack.clauses import STEP_KEYS
from pveforensics.rulepack.load import rule_files
from pveforensics.rulepack.single_files import ROUTINE_FILE
from pveforensics.rulepack.verdicts import LOOKS_FILE, VERDICTS_FILE
from pveforensics.rulepack.yamlfile import YamlList, YamlMapping, load_yaml

_PROSE_KEYS = frozenset(
    {"title", "summary", "why", "text", "says", "because", "caution", "expect", "severity_reason", "check"}
    | {"goal_many", "cautions", "afterward", "otherwise"}
    | {"decided_by", "why_in_cluster", "not_to_confuse", "always_tells", "headline", "phrases", "means"}
)
"""Every string at or below these keys is shown to the reader."""

_ACTION_KEYS = frozenset({*STEP_KEYS, *STEP_KEYS.values()})
"""An action is either a plain sentence or a mapping that also holds a command."""

_DATA_KEYS = frozenset({"examples", "samples", "not", "where", "rows", "intermittent", "allow"})
"""These keys hold log lines and field values, and a field can have the same name as a prose key."""

_QUOTATION_OR_PLACEHOLDER = re.compile(r'`[^`]*`|"[^"]*"|\{[^{}]*\}')


def lint_wording(folders: Sequence[Path]) -> list[LintProblem]:
    """Return a warning for each listed word in the prose of these rule packs, sorted by file and line."""
    patterns = [*(f"{kind}/**/*.yaml" for kind in FOLDERS), LOOKS_FILE, VERDICTS_FILE, ROUTINE_FILE]
    paths = [path for pattern in patterns for path in rule_files(folders, pattern)]
    warnings = {warning for path in paths for warning in _lint_file(path)}
    return sorted(warnings, key=lambda each: (each.path, each.line, each.message))


def _lint_file(path: Path) -> Iterator[LintProblem]:
    """Yield a warning for each listed word in the prose of one file. Quotations and placeholders are exempt."""
    try:
        data = load_yaml(path)
    except RulePackError:
        return  # `lint_pack` reports the files that cannot be loaded.
    for line, key, text in _prose(data, 1, ""):
        own_words = _QUOTATION_OR_PLACEHOLDER.sub("_", " ".join(text.split()))
        for pattern, replacement in _replacements():
            if found := pattern.search(own_words):
                yield LintProblem(str(path), line, f"{key}: instead of '{found[0]}', write: {replacement}", advice=True)


def _prose(value: object, line: int, prose_key: str) -> Iterator[tuple[int, str, str]]:
    """Yield the line, key and text of each prose string. `prose_key` is the enclosing prose key, if there is one."""
    if isinstance(value, YamlMapping):
        for key, child in value.items():
            if prose_key or key in _PROSE_KEYS:
                yield from _prose(child, value.lines[key], prose_key or key)
            elif key in _ACTION_KEYS and isinstance(child, YamlList):
                yield from _action_prose(child, key)
            elif key not in _DATA_KEYS:
                yield from _prose(child, value.lines[key], "")
    elif isinstance(value, YamlList):
        for child, child_line in zip(value, value.lines, strict=True):
            yield from _prose(child, child_line, prose_key)
    elif isinstance(value, str) and prose_key:
        yield line, prose_key, value


def _action_prose(actions: YamlList, key: str) -> Iterator[tuple[int, str, str]]:
    """Yield the prose of a list of actions: a plain sentence as a whole, and only the prose keys of a mapping."""
    for action, line in zip(actions, actions.lines, strict=True):
        yield from _prose(action, line, key if isinstance(action, str) else "")


@functools.cache
def _replacements() -> tuple[tuple[re.Pattern[str], str], ...]:
    """Return the patterns with their replacements. A word that is part of a path or an option does not match."""
    return tuple(
        (re.compile(rf"(?<![\w/-])(?:{row['word']})(?![\w/-])", re.IGNORECASE), row["write"])
        for row in load_yaml(rules_folder() / "wording.yaml")
    )
