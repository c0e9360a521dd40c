"""A pytest plugin that measures which tests are slow, and leaves those out of `make quick`.

The list has test functions, so a new test runs until the next measurement. `make test` runs all of them.
"""

from collections import defaultdict
from pathlib import Path
from statistics import fmean

import pytest

SLOW_TESTS = Path(__file__).with_name("slow-tests.txt")
SLOW_S = 0.1

_durations_s: dict[str, float] = defaultdict(float)


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options for both uses."""
    parser.addoption("--slow-only-in", action="append", metavar="PATH", help="Leave out the slow tests elsewhere.")
    parser.addoption("--store-timings", action="store_true", help="Rewrite the list of slow tests.")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the slow tests outside of the given paths."""
    if paths := config.getoption("slow_only_in"):
        slow = {name for name in SLOW_TESTS.read_text("utf-8").split() if not name.startswith(tuple(paths))}
        config.hook.pytest_deselected(items=[item for item in items if _function_of(item.nodeid) in slow])
        items[:] = [item for item in items if _function_of(item.nodeid) not in slow]


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Add up the setup, the call and the teardown of each test."""
    _durations_s[report.nodeid] += report.duration


def pytest_terminal_summary(config: pytest.Config) -> None:
    """Store the list at the end of a run, in the process that has the results of all workers."""
    if config.getoption("store_timings") and not hasattr(config, "workerinput"):
        SLOW_TESTS.write_text("".join(f"{name}\n" for name in find_slow_functions(_durations_s)), "utf-8")


def find_slow_functions(durations_s: dict[str, float]) -> list[str]:
    """Return the test functions whose cases are slow on average."""
    by_function = defaultdict(list)
    for test, seconds in durations_s.items():
        by_function[_function_of(test)].append(seconds)
    return sorted(name for name, seconds in by_function.items() if fmean(seconds) >= SLOW_S)


def _function_of(test: str) -> str:
    return test.partition("[")[0]
