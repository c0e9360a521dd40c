"""Counts the three things that a fix for a single recording tends to add. Run this module to print the counts.

Its argument is another checkout, such as that of the last release.
"""

import ast
import re
import sys
from pathlib import Path

CHECKOUT = Path(__file__).parents[3]

_DECIDING = ("advice", "incidents", "summary")
_ANALYSIS = (*_DECIDING, "findings", "history", "outages")
_DURATION = re.compile(r"[A-Z0-9_]+_(?:US|S)")
_RULE_ID = re.compile(r"(?m)^id: (\S+)")


def count_conditions(trees, checkout=CHECKOUT):
    """Return the counts for syntax trees, which are given by their paths within the package."""
    deciding = [tree for path, tree in trees.items() if path.parts[0] in _DECIDING]
    analysis = [tree for path, tree in trees.items() if path.parts[0] in _ANALYSIS]
    rule_ids = _read_rule_ids(checkout)
    return {
        "predicates": sum(map(count_predicates, deciding)),
        "named_durations": sum(map(count_named_durations, analysis)),
        "rule_ids": sum(count_rule_ids(tree, rule_ids) for tree in trees.values()),
    }


def count_predicates(tree):
    """Count the functions, methods and properties that return `bool`."""
    functions = (node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef) and node.returns)
    return sum(ast.unparse(function.returns) == "bool" for function in functions)


def count_named_durations(tree):
    """Count the constants of a module whose names end in a unit of time."""
    targets = [target for node in tree.body if isinstance(node, ast.Assign) for target in node.targets]
    targets += (node.target for node in tree.body if isinstance(node, ast.AnnAssign))
    return sum(bool(_DURATION.fullmatch(ast.unparse(target))) for target in targets)


def count_rule_ids(tree, rule_ids):
    """Count the strings that are the ID of a finding's rule."""
    return sum(isinstance(node, ast.Constant) and node.value in rule_ids for node in ast.walk(tree))


def _read_rule_ids(checkout):
    files = (checkout / "rules" / "findings").rglob("*.yaml")
    return {rule_id for file in files for rule_id in _RULE_ID.findall(file.read_text(encoding="utf-8"))}


def _print_counts(checkout):
    package = checkout / "pveforensics"
    trees = {path.relative_to(package): ast.parse(path.read_bytes()) for path in package.rglob("*.py")}
    for name, count in count_conditions(trees, checkout).items():
        print(f'    "{name}": {count},')


if __name__ == "__main__":
    _print_counts(Path(sys.argv[1]) if sys.argv[1:] else CHECKOUT)
