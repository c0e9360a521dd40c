"""Lazy patterns behave like compiled ones, and none of the package's hides a syntax error."""

import importlib
import re
import sys

from pveforensics.history.meanings import MEANINGS
from pveforensics.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats.shapes import STRICT, WEAK


def test_a_pattern_is_compiled_only_on_first_use():
    pattern = LazyPattern("quorum")
    assert "compiled" not in vars(pattern)
    assert pattern.search("no quorum")
    assert "compiled" in vars(pattern)


def test_flags_and_positions_are_passed_on():
    pattern = LazyPattern(r"vm \d+", re.IGNORECASE)
    assert pattern.search("VM 100, VM 101", 1)[0] == "VM 101"
    assert pattern.match("VM 100", 0, 4)[0] == "VM 1"
    assert pattern.fullmatch("VM 100,") is None
    assert [found.start() for found in pattern.finditer("VM 100, VM 101")] == [0, 8]
    assert pattern.sub("guest", "VM 100, VM 101", count=1) == "guest, VM 101"


def test_all_patterns_of_the_analysis_compile():
    importlib.import_module("pveforensics.pipeline")
    modules = [module for name, module in sys.modules.items() if name.startswith("pveforensics.")]
    patterns = [value for module in modules for value in vars(module).values() if isinstance(value, LazyPattern)]
    patterns += [each.pattern for each in (*STRICT, *WEAK)]
    patterns += [pattern for table in MEANINGS.values() for pattern in table.values()]
    assert len(patterns) > 100
    assert all(each.compiled.pattern == each.pattern for each in patterns)
