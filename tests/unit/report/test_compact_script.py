"""The scripts lose their layout and nothing else."""

import pytest

from pveforensics.report.compact_script import compact_script


@pytest.mark.parametrize(
    "literal",
    [
        '"a, b // c"',
        "'it is \" : '",
        r'"a \" , b"',
        "`a, ${b ? `c : ${d}` : { e: 1 }.e} ; f`",
        "`a,\n  b`",
        r"/[/ ,] (a | b)\/ ?/g",
    ],
)
def test_a_literal_is_unchanged(literal):
    assert compact_script(f"  f(1, {literal}, 2); // It's done.\n") == f"f(1,{literal},2);\n"


def test_only_spaces_that_separate_nothing_are_dropped():
    source = "// A comment.\nconst a = b - -c / 2 + +d / 3;\n\n  return a in e ? f : g;\n"
    assert compact_script(source) == "const a=b - -c / 2 + +d / 3;\nreturn a in e?f:g;\n"
