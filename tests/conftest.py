"""Shared test setup: the scenario bundles, shared work, the garbage collector and the Hypothesis settings."""

import gc
import inspect
import os
import tempfile

import pytest
from hypothesis import HealthCheck, settings
from support import shared_cases
from support.shared_cases import FOLDER_VARIABLE, shared_folder
from support.shared_work import keeping_memory, sharing_work
from support.simulations import compose
from support.variations import RUNS_ALL

from pveforensics.common.attempts import STRICT

# No test may depend on the current speed of the machine.
settings.register_profile("no clock", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("no clock")

# In a user's analysis, an exception in a tracker or rule only leaves a note. It must fail a test.
os.environ[STRICT] = "1"

# The command line has the same threshold. With the default, the search for cycles takes a large share of each test.
_GC_THRESHOLD = 1_000_000
_GC_THRESHOLD_BETWEEN_TESTS = 100_000
gc.set_threshold(_GC_THRESHOLD)

# These tests replace parts of the readers or the rule cache, or count the work of an analysis.
_WITHOUT_SHARED_WORK = (
    "tests/fuzz/",
    "tests/scenario/scale/test_growth.py",
    "tests/scenario/scale/test_many_nodes.py",
    "tests/scenario/inputs/test_routine_lines.py",
    "tests/unit/bundle/",
    "tests/unit/report/test_prebuild.py",
    "tests/unit/rulepack/test_cache.py",
    "tests/unit/sources/",
    "tests/unit/timeline/",
)


def pytest_configure(config):
    """Create the directory of the shared cases, unless it is inherited, as in a worker."""
    if FOLDER_VARIABLE in os.environ:
        return
    folder = tempfile.TemporaryDirectory(prefix="cases-")
    config.add_cleanup(folder.cleanup)
    os.environ[FOLDER_VARIABLE] = folder.name


@pytest.hookimpl(wrapper=True, optionalhook=True)
def pytest_xdist_auto_num_workers(config):
    """Start one more worker than there are cores for the tests that wait for a browser, a server or a timeout."""
    cores = yield
    return cores if config.getoption("suite") == "short" else cores + 1


@pytest.hookimpl(wrapper=True)
def pytest_collection():
    with sharing_work(), keeping_memory():
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtestloop():
    with keeping_memory():
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    """Share work during a test. Unlike a fixture, this hook also covers the fixtures of wider scopes."""
    # Patched code must neither be skipped for a shared result nor produce one.
    may_patch = "monkeypatch" in inspect.signature(item.function).parameters
    if may_patch or item.nodeid.startswith(_WITHOUT_SHARED_WORK):
        return (yield)
    with sharing_work():
        return (yield)


def pytest_runtest_logstart():
    """Free the garbage of earlier tests, and exempt what remains from later searches for cycles.

    Modules, rule packs and shared cases last until the end, and each search through all of them takes many seconds.
    """
    gc.set_threshold(_GC_THRESHOLD)  # The entry points that tests call set their own.
    new_objects, searches, _ = gc.get_count()
    if searches or new_objects > _GC_THRESHOLD_BETWEEN_TESTS:
        gc.collect()
        gc.freeze()


def pytest_terminal_summary(terminalreporter, config):
    if config.getoption("suite") == "short":
        terminalreporter.write_line("This was the short suite. `make test-all` runs all tests.")
    elif not RUNS_ALL:
        terminalreporter.write_line("Tests with variations ran about an eighth of them. `make test-all` runs all.")


@pytest.fixture(scope="session")
def scenarios():
    """Return a directory with the bundle of each scenario, composed for this run: `<scenario>/bundle`. Do not change it."""
    return shared_folder("scenarios", compose.write_bundles)


@pytest.fixture(scope="session")
def scenario_case(scenarios):
    """Return a function that gives the case of a scenario by its name. Each scenario is analyzed only once."""
    return lambda name: shared_cases.shared_case(scenarios / name / "bundle")
