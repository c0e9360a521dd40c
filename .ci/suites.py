"""A pytest plugin that selects the short suite of `make test`.

The short suite has what `short-suite.toml` requires, and every other test that `slow-tests.tsv` does not list. A new
test is therefore in it until the next measurement.
"""

import tomllib
from collections.abc import Container, Iterable
from pathlib import Path

import pytest
from support.recordings.index import RECORDINGS, names_with_check

SLOW_TESTS = Path(__file__).with_name("slow-tests.tsv")
"""Each row has a test function that `make timings` left out, and its CPU seconds without those of shared work."""

_CHOICE = tomllib.loads(Path(__file__).with_name("short-suite.toml").read_text("utf-8"))
REQUIRED = tuple(test for tests in _CHOICE["required"].values() for test in tests)
FOR_EACH_RECORDING = tuple(_CHOICE["for_each_recording"])
LEFT_OUT = tuple(_CHOICE["left_out"])

_SLOW_FUNCTIONS = frozenset(row.partition("\t")[0] for row in SLOW_TESTS.read_text("utf-8").splitlines())
_OTHER_RECORDINGS = RECORDINGS.keys() - names_with_check("short")


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options that select a suite."""
    parser.addoption("--suite", choices=("short", "all"), default="all", help="`make test` runs the short one.")
    parser.addoption("--also", action="append", default=[], metavar="PATH", help="Add these tests to the short suite.")
    parser.addoption("--with-slow", action="store_true", help="Add the tests that slow-tests.tsv lists.")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Save the imports of files and directories that have no test of the short suite."""
    if config.getoption("suite") != "short" or not collection_path.is_relative_to(config.rootpath):
        return None
    path = collection_path.relative_to(config.rootpath).as_posix()
    is_wanted = any(path.startswith(test) or test.startswith(path) for test in (*REQUIRED, *config.getoption("also")))
    return True if path.startswith(LEFT_OUT) and not is_wanted else None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    """Deselect the tests that the short suite lacks."""
    if config.getoption("suite") != "short":
        return
    added = tuple(config.getoption("also"))
    slow_functions = () if config.getoption("with_slow") else _SLOW_FUNCTIONS
    chosen, others = [], []
    for item in items:
        is_chosen = item.nodeid.startswith(added) or is_short(item.nodeid, parameters_of(item), slow_functions)
        (chosen if is_chosen else others).append(item)
    items[:] = chosen
    config.hook.pytest_deselected(items=others)


def is_short(test: str, parameters: Iterable[object] = (), slow_functions: Container[str] = _SLOW_FUNCTIONS) -> bool:
    """Return whether `make test` runs the test with this ID."""
    choice = fixed_choice(test, parameters)
    return function_of(test) not in slow_functions if choice is None else choice


def fixed_choice(test: str, parameters: Iterable[object]) -> bool | None:
    """Return whether `short-suite.toml` puts a test in the short suite, or None if `make timings` decides."""
    if test.startswith(REQUIRED):
        return True
    if test.startswith(LEFT_OUT):
        return False
    if any(word in function_of(test) for word in _CHOICE["guard_words"]):
        return True
    # The golden reports put the directory before the name of a recording.
    names = (value.rpartition(".")[2] for value in parameters if isinstance(value, str))
    if not _OTHER_RECORDINGS.isdisjoint(names):
        return False
    return True if test.startswith(FOR_EACH_RECORDING) else None


def parameters_of(item: pytest.Function) -> Iterable[object]:
    """Return the values with which a test is parametrized."""
    return item.callspec.params.values() if hasattr(item, "callspec") else ()


def function_of(test: str) -> str:
    """Return the ID of a test without its parameters."""
    return test.partition("[")[0]
