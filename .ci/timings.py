"""A pytest plugin that measures the tests for `make timings`, and lists those that `make test` leaves out.

It counts CPU time, so the machine need not be idle. Shared work would make the first test that needs it look slow, and
the others fast. A shared case or fixture is therefore a piece of work of its own, which each of its users needs.
"""

import contextlib
import functools
import os
import time
import zlib
from collections import defaultdict
from collections.abc import Callable, Generator, Iterator

import coverage
import numpy
import pytest
from suite_choice import Work, choose_tests, is_scenario
from suites import SLOW_TESTS, fixed_choice, function_of, parameters_of
from support import shared_cases

_REQUIRED = "required"
"""The tests that the short suite has at any cost count as one piece of work with this name."""


class WorkMeter:
    """Measures the CPU time of each piece of work in one process, and the branches that scenarios take."""

    def __init__(self) -> None:
        self._tracer = coverage.Coverage(data_file=None, branch=True, source_pkgs=["pveforensics"], config_file=False)
        self._tracer.set_option("run:disable_warnings", ["no-data-collected", "module-not-measured"])
        # The default of Python 3.14 parses each source file again whenever the tracer restarts.
        self._tracer.set_option("run:core", "ctrace")
        self._is_tracing = False
        self._shared_fixtures: set[pytest.FixtureDef] = set()
        self._running: list[str] = []
        self._works: dict[str, Work] = defaultdict(Work)
        self._settled_at_s = _cpu_seconds()

    @contextlib.contextmanager
    def _measuring(self, name: str) -> Iterator[None]:
        self._settle()
        if self._running:
            self._works[self._running[-1]].needs.add(name)
        self._running.append(name)
        try:
            yield
        finally:
            self._settle()
            self._running.pop()

    def _settle(self) -> None:
        """Give the time and the branches since the last call to the innermost piece of work."""
        if self._running:
            work = self._works[self._running[-1]]
            work.seconds += _cpu_seconds() - self._settled_at_s
            if self._is_tracing:
                work.add_branches(self._take_branches())
        self._settled_at_s = _cpu_seconds()

    def _take_branches(self) -> numpy.ndarray:
        """Return a hash of each step from one line to another since the last call."""
        self._tracer.stop()
        data = self._tracer.get_data()
        hashes = []
        for file in data.measured_files():
            file_hash = zlib.crc32(file.encode())
            hashes += (hash((file_hash, arc)) for arc in data.arcs(file))
        data.erase()
        self._tracer.start()
        return numpy.array(hashes).astype(numpy.uint32)

    def shared_case(self, analyze: Callable, *bundles: object, **options: object) -> object:
        """Return a shared case, and measure its analysis apart from the test."""
        with self._measuring(f"case of {bundles} with {options}"):
            return analyze(*bundles, **options)

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef) -> Generator:
        """Measure a shared fixture apart from the test that happens to be its first user."""
        if fixturedef.scope == "function":
            return (yield)
        self._shared_fixtures.add(fixturedef)
        with self._measuring(_name_of(fixturedef)):
            return (yield)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_setup(self, item: pytest.Function) -> Generator:
        """Measure the fixtures of a test."""
        with self._measuring_test(item):
            return (yield)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_call(self, item: pytest.Function) -> Generator:
        """Measure the body of a test."""
        with self._measuring_test(item):
            return (yield)

    @contextlib.contextmanager
    def _measuring_test(self, item: pytest.Function) -> Iterator[None]:
        is_required = fixed_choice(item.nodeid, parameters_of(item))
        name = _REQUIRED if is_required else function_of(item.nodeid)
        for fixture in self._shared_fixtures:
            if fixture.argname in item.fixturenames and item.nodeid.startswith(fixture.baseid):
                self._works[name].needs.add(_name_of(fixture))
        self._is_tracing = is_scenario(name)
        tracing = self._tracer.collect() if self._is_tracing else contextlib.nullcontext()
        with tracing, self._measuring(name):
            yield

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_teardown(self, item: pytest.Function) -> None:
        """Attach the measurements to the test's report, which a worker sends to the main process."""
        rows = [(name, work.seconds, work.needs, work.branches.tobytes()) for name, work in self._works.items()]
        item.user_properties.append(("works", rows))
        self._works.clear()


def _cpu_seconds() -> float:
    times = os.times()
    return time.process_time() + times.children_user + times.children_system


def _name_of(fixture: pytest.FixtureDef) -> str:
    return f"fixture {fixture.baseid}::{fixture.argname}"


_works: dict[str, Work] = defaultdict(Work)


def pytest_configure(config: pytest.Config) -> None:
    """Start the meter before any test imports `shared_case`."""
    meter = WorkMeter()
    config.pluginmanager.register(meter)
    shared_cases.shared_case = functools.partial(meter.shared_case, shared_cases.shared_case)


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Add up the measurements of all workers."""
    if "PYTEST_XDIST_WORKER" in os.environ:
        return
    for name, seconds, needs, branches in dict(report.user_properties).get("works", ()):
        work = _works[name]
        work.seconds += seconds
        work.needs |= needs
        work.add_branches(numpy.frombuffer(branches, numpy.uint32))
    report.user_properties.clear()


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Store the list at the end of a run, in the process that has the results of all workers."""
    if hasattr(config, "workerinput"):
        return
    functions = sorted(name for name in _works if name.startswith("tests/"))
    chosen = choose_tests(functions, _works, _REQUIRED)
    rows = [f"{function}\t{_works[function].seconds:.2f}\n" for function in functions if function not in chosen]
    SLOW_TESTS.write_text("".join(rows), "utf-8")
    terminalreporter.write_line(f"The short suite has {len(chosen)} of these {len(functions)} test functions.")
