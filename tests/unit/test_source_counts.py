"""The analysis gains no predicates, named durations or rule IDs, which is how fixes for single recordings pile up.

`python tests/support/checks/source_counts.py` prints the current counts in the form of `LIMITS`.
"""

import ast

from support.checks.source_counts import count_conditions, count_named_durations, count_predicates, count_rule_ids
from support.package_sources import syntax_trees

LIMITS = {
    "predicates": 876,
    "named_durations": 503,
    "rule_ids": 327,
}
"""Lower a limit when its count falls. Never hide a condition to stay below one."""


def test_no_count_has_risen():
    counts = count_conditions(syntax_trees())
    assert {name: count for name, count in counts.items() if count > LIMITS[name]} == {}
    assert all(counts.values())


def test_what_is_counted():
    tree = ast.parse(
        "_NEAR_US = 5 * MINUTE\n"
        "GRACE_S: int = 30\n"
        "_MOST_LINES = 3\n"
        "class Stop:\n"
        "    def is_fence(self) -> bool:\n"
        "        return self.rule in ('self-fence', 'no rule')\n"
        "def name() -> str:\n"
        "    return 'self-fence'\n"
    )
    assert (count_predicates(tree), count_named_durations(tree), count_rule_ids(tree, {"self-fence"})) == (1, 2, 2)
