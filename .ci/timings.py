"""A pytest plugin that measures which tests are too slow for `make test`, and lists them in `slow-tests.txt`.

It counts CPU time, so the machine need not be idle. Shared work makes the first test that needs it look slow, and the
others fast. A fixture of a module therefore counts for each function that uses it. So does the analysis of a recording,
unless the short suite has that recording anyway.
"""

import functools
import math
import os
import time
from collections import defaultdict
from collections.abc import Callable, Generator
from pathlib import Path

import pytest
from suites import SLOW_TESTS, fixed_choice, function_of, parameters_of
from support import shared_cases
from support.recordings.index import FOLDER, names_with_check, recording_path

SLOW_S = 0.15
"""A function is slow if all its cases together take this long. Lower it if `make test` outlasts the time in the README."""

SLOW_SCENARIO_S = 1.0
"""A scenario may take longer, because it runs the whole analysis, and most fixes have no other test."""

_SHORT_RECORDINGS = {recording_path(name) for name in names_with_check("short")}


class CostMeter:
    """Measures the CPU time of the tests in one process, and tells shared work from their own."""

    def __init__(self) -> None:
        self._shared_s = 0.0
        self._other_recordings = 0
        self._fixtures_s: dict[pytest.FixtureDef, float] = {}
        self._test_start = self._reading()

    def _reading(self) -> tuple[float, int]:
        times = os.times()
        own_s = time.process_time() + times.children_user + times.children_system - self._shared_s
        return own_s, self._other_recordings

    def _cost_since(self, start: tuple[float, int]) -> float:
        start_s, recordings_before = start
        now_s, recordings = self._reading()
        return math.inf if recordings > recordings_before else now_s - start_s

    def _count_as_shared(self, start: tuple[float, int]) -> None:
        self._shared_s += self._reading()[0] - start[0]

    def shared_case(self, analyze: Callable, bundle: Path, *others: Path, **options: object) -> object:
        """Return a shared case, and note if it is of a recording that the short suite lacks."""
        start = self._reading()
        case = analyze(bundle, *others, **options)
        self._count_as_shared(start)
        if Path(bundle).is_relative_to(FOLDER) and Path(bundle) not in _SHORT_RECORDINGS:
            self._other_recordings += 1
        return case

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef) -> Generator:
        """Keep the cost of a shared fixture apart from the test that happens to be its first user."""
        start = self._reading()
        value = yield
        if fixturedef.scope == "module":
            self._fixtures_s[fixturedef] = self._fixtures_s.get(fixturedef, 0) + self._cost_since(start)
        if fixturedef.scope != "function":
            self._count_as_shared(start)
        return value

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_logstart(self) -> None:
        """Begin to measure a test, after the garbage of the earlier ones is freed."""
        self._test_start = self._reading()

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_teardown(self, item: pytest.Function) -> None:
        """Attach the costs to the test's report, which a worker sends to the main process."""
        if fixed_choice(item.nodeid, parameters_of(item)) is not None:
            return
        fixtures_s = sum(
            seconds
            for fixture, seconds in self._fixtures_s.items()
            if fixture.argname in item.fixturenames and item.nodeid.startswith(fixture.baseid)
        )
        item.user_properties.append(("costs_s", (self._cost_since(self._test_start), fixtures_s)))


_costs_s: dict[str, tuple[float, float]] = {}


def pytest_configure(config: pytest.Config) -> None:
    """Start the meter before any test imports `shared_case`."""
    meter = CostMeter()
    config.pluginmanager.register(meter)
    shared_cases.shared_case = functools.partial(meter.shared_case, shared_cases.shared_case)


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Collect the costs of each test."""
    if costs_s := dict(report.user_properties).get("costs_s"):
        _costs_s[report.nodeid] = costs_s


def pytest_terminal_summary(config: pytest.Config) -> None:
    """Store the list at the end of a run, in the process that has the results of all workers."""
    if not hasattr(config, "workerinput"):
        SLOW_TESTS.write_text("".join(f"{name}\n" for name in find_slow_functions(_costs_s)), "utf-8")


def find_slow_functions(costs_s: dict[str, tuple[float, float]]) -> list[str]:
    """Return the slow test functions, given the time of each case and that of its shared fixtures."""
    own_s, shared_s = defaultdict(float), defaultdict(float)
    for test, (case_s, fixtures_s) in costs_s.items():
        function = function_of(test)
        own_s[function] += case_s
        shared_s[function] = max(shared_s[function], fixtures_s)
    return sorted(function for function in own_s if own_s[function] + shared_s[function] >= _limit_s(function))


def _limit_s(function: str) -> float:
    return SLOW_SCENARIO_S if function.startswith("tests/scenario/") else SLOW_S
