"""Lazy patterns behave like compiled ones, and none of the package's hides a syntax error."""

import importlib
import re
import sys

import pytest

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.meanings import MEANINGS
from pveforensics.sources.logs.formats.shapes import STRICT, WEAK


def test_a_pattern_is_compiled_only_on_first_use():
    pattern = LazyPattern("quorum")
    assert "compiled" not in vars(pattern)
    assert pattern.search("no quorum")
    assert "compiled" in vars(pattern)


@pytest.mark.parametrize(
    ("method", "arguments", "options"),
    [
        ("search", ["VM 100, VM 101"], {"pos": 1}),
        ("match", ["VM 100", 0], {"endpos": 4}),
        ("fullmatch", ["VM 100,"], {"endpos": 5}),
        ("findall", ["VM 100, VM 101"], {"pos": 1}),
        ("finditer", ["VM 100, VM 101"], {"endpos": 12}),
        ("split", ["VM 100, VM 101"], {"maxsplit": 1}),
        ("sub", ["guest", "VM 100, VM 101"], {"count": 1}),
    ],
)
def test_the_first_and_later_calls_pass_on_flags_and_arguments(method, arguments, options):
    def call(pattern):
        result = getattr(pattern, method)(*arguments, **options)
        return repr(list(result) if method == "finditer" else result)

    lazy = LazyPattern(r"vm \d+", re.IGNORECASE)
    assert call(lazy) == call(lazy) == call(re.compile(r"vm \d+", re.IGNORECASE))


def test_all_patterns_of_the_analysis_compile():
    importlib.import_module("pveforensics.pipeline")
    modules = [module for name, module in sys.modules.items() if name.startswith("pveforensics.")]
    patterns = [value for module in modules for value in vars(module).values() if isinstance(value, LazyPattern)]
    patterns += [each.pattern for each in (*STRICT, *WEAK)]
    patterns += [pattern for table in MEANINGS.values() for pattern in table.values()]
    assert len(patterns) > 100
    assert all(each.compiled.pattern == each.pattern for each in patterns)
