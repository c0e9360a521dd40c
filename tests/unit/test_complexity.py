"""A function has a cyclomatic complexity of at most 15, as radon counts it, or 25 if it is a flat series of cases.

Ruff's C901 is no substitute, because it ignores `and`, `or` and conditional expressions.
"""

import ast

from radon.visitors import ComplexityVisitor
from support.package_sources import syntax_trees

LIMIT = 15
LIMIT_OF_FLAT_CASES = 25
FLAT_CASES = set()
"""The functions that may have the higher limit, each written like `findings/sentences.py:SentenceWords._value`."""


def functions_in(blocks, prefix):
    for block in blocks:
        name = f"{prefix}{block.name}"
        yield name, block.complexity
        yield from functions_in(block.closures, f"{name}.")


def complexities():
    measured = {}
    for path, tree in syntax_trees().items():
        module = f"{path.as_posix()}:"
        visitor = ComplexityVisitor.from_ast(tree)
        measured.update(functions_in(visitor.functions, module))
        for class_ in visitor.classes:
            measured.update(functions_in(class_.methods, f"{module}{class_.name}."))
    return measured


def test_no_function_is_more_complex_than_allowed():
    above_limit = {name: value for name, value in complexities().items() if value > LIMIT}
    assert above_limit.keys() == FLAT_CASES
    assert max(above_limit.values(), default=0) <= LIMIT_OF_FLAT_CASES


def test_every_module_has_a_docstring():
    assert [path for path, tree in syntax_trees().items() if tree.body and not ast.get_docstring(tree)] == []
