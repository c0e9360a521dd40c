"""The short suite has what it promises."""

import subprocess
import sys
from pathlib import Path

import pytest
import suites
import timings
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


def test_a_function_is_slow_by_the_sum_of_its_cases_and_its_shared_fixtures():
    part_s = 0.4 * timings.SLOW_S
    costs_s = {f"a.py::many[{number}]": (part_s, 0) for number in range(3)}
    costs_s |= {f"a.py::cheap_fixture[{number}]": (0, part_s) for number in range(3)}
    costs_s |= {"a.py::costly_fixture": (0, timings.SLOW_S), "a.py::one": (part_s, 0)}
    assert timings.find_slow_functions(costs_s) == ["a.py::costly_fixture", "a.py::many"]


def test_a_scenario_may_take_longer_than_a_unit_test():
    costs_s = {"tests/unit/a.py::test": (timings.SLOW_S, 0), "tests/scenario/a.py::test": (timings.SLOW_S, 0)}
    costs_s["tests/scenario/a.py::costly"] = (timings.SLOW_SCENARIO_S, 0)
    assert timings.find_slow_functions(costs_s) == ["tests/scenario/a.py::costly", "tests/unit/a.py::test"]


def collect(*options):
    only_list = ("--collect-only", "--snapshot-warn-unused", "--verbosity=-1")
    command = [sys.executable, "-P", "-m", "pytest", *only_list, GOLDEN, *options]
    return [line for line in subprocess.check_output(command, cwd=CHECKOUT, text=True).splitlines() if "::" in line]


def test_the_short_suite_is_a_part_of_all_tests():
    short, everything = collect("--suite=short"), collect("--suite=all")
    assert set() < set(short) < set(everything)
