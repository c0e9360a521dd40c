"""The short suite has what it promises."""

import subprocess
import sys
from pathlib import Path

import numpy
import pytest
import suites
from suite_choice import SHARE, Work, choose_tests
from support.recordings.index import RECORDINGS, names_with_check
from support.shared_cases import recording_case

CHECKOUT = Path(__file__).parents[2]
GOLDEN = "tests/golden/test_reports.py"
MAIN_FAILURES = {
    "backup-killed-with-clients": "stuck_lock",
    "nas-dies": "storage_failure",
    "pveproxy-hangs": "service_failure",
    "ha-moves-vm-without-disk": "ha_replication_mismatch",
    "snapshot-destroyed-on-target": "replication_divergence",
    "one-of-two-nodes-off": "quorum_loss",
    "cable-pulled-plain": "network_failure",
    "fenced-after-corosync-stop-plain": "fencing",
}


def test_the_short_suite_has_a_recording_of_each_main_failure_and_form():
    short = names_with_check("short")
    assert {RECORDINGS[name].form for name in short} >= {"collected", "plain", "pvereport"}
    for name, failure in MAIN_FAILURES.items():
        assert name in short
        assert failure in {finding.class_ for finding in recording_case(name).findings}


@pytest.mark.parametrize("entry", suites.REQUIRED + suites.FOR_EACH_RECORDING + suites.LEFT_OUT)
def test_every_listed_test_exists(entry):
    file, _, function = entry.partition("::")
    assert (CHECKOUT / file).exists()
    assert not function or f"def {function}" in (CHECKOUT / file).read_text()


@pytest.mark.parametrize(
    ("test", "parameters", "choice"),
    [
        (f"{GOLDEN}::test_report[storage.nas-dies]", ["storage.nas-dies"], True),
        (f"{GOLDEN}::test_report[storage.nas-full]", ["storage.nas-full"], False),
        ("tests/cli/test_new.py::test_a_name_is_redacted[nas-full]", ["nas-full"], True),
        ("tests/cli/test_new.py::test_a_name[secret]", ["secret"], None),
        ("tests/browser/test_new.py::test_a_name_is_redacted", [], False),
        ("tests/collector/test_secret_forms.py::test_a_form", [], True),
    ],
)
def test_guards_and_recordings_do_not_depend_on_their_cost(test, parameters, choice):
    assert suites.fixed_choice(test, parameters) is choice


def test_a_new_test_is_short_until_it_is_listed_as_slow():
    assert suites.is_short("tests/unit/test_new.py::test_new")
    assert not suites.is_short(suites.SLOW_TESTS.read_text().split()[0])


def work(seconds, branches=(), needs=()):
    return Work(seconds, set(needs), numpy.array(branches, numpy.uint32))


def chosen_of(works):
    functions = sorted(name for name in works if name.startswith("tests/"))
    return choose_tests(functions, {"required": work(0)} | works, "required")


def test_shared_work_counts_for_a_test_unless_the_suite_does_it_anyway():
    works = {
        "required": work(9, needs=["short recording"]),
        "short recording": work(2),
        "other recording": work(2),
        "fixture": work(0, needs=["other recording"]),
        "tests/unit/a.py::of_short": work(0.01, needs=["short recording"]),
        "tests/unit/a.py::of_other": work(0.01, needs=["fixture"]),
        "tests/unit/a.py::slow": work(1),
    }
    assert chosen_of(works) == {"tests/unit/a.py::of_short"}


def test_a_scenario_with_new_branches_is_preferred_to_a_cheaper_repetition():
    works = {
        "tests/scenario/a.py::first": work(3, [1, 2, 3]),
        "tests/scenario/a.py::repetition": work(4, [1, 2, 3]),
        "tests/scenario/a.py::other": work(5, [4, 5, 6]),
        "tests/scenario/a.py::beyond_the_budget_of_10": work(10 / SHARE - 12, [7]),
    }
    assert chosen_of(works) == {"tests/scenario/a.py::first", "tests/scenario/a.py::other"}


def test_scenarios_pay_once_for_a_case_that_they_share():
    users = {f"tests/scenario/a.py::{name}": work(0.1, needs=["case"]) for name in ("one", "two")}
    others = {"case": work(9, [1]), "tests/scenario/a.py::beyond_the_budget_of_10": work(10 / SHARE - 9, [2])}
    assert chosen_of(users | others) == users.keys()


def collect(*options):
    only_list = ("--collect-only", "--snapshot-warn-unused", "--verbosity=-1")
    command = [sys.executable, "-P", "-m", "pytest", *only_list, GOLDEN, *options]
    return [line for line in subprocess.check_output(command, cwd=CHECKOUT, text=True).splitlines() if "::" in line]


def test_the_short_suite_is_a_part_of_all_tests():
    short, everything = collect("--suite=short"), collect("--suite=all")
    assert set() < set(short) < set(everything)
