"""The steps of the first screen as they are displayed, and the line about the next failure."""

from types import SimpleNamespace

import pytest

from pveforensics.case import schema
from pveforensics.report.what_to_do import AdvisedAction, describe_relevant_scenario, group_actions


def action(caution="", expected=""):
    return AdvisedAction("Step.", caution, "", "", expected, None, None, is_caution=False, is_immediate=True)


@pytest.mark.parametrize(
    ("expected", "caution"),
    [
        ("Expected: it is stopped.", "Proceed only if the previous step shows the expected result."),
        ("Expected: it is running.", "Proceed only if it is stopped."),
        ("", "Proceed only if it is stopped."),
    ],
)
def test_a_condition_is_shortened_only_after_its_own_check(expected, caution):
    (group,) = group_actions([action(expected=expected), action("Proceed only if it is stopped.")])
    assert group.steps[1].caution == caution


@pytest.mark.parametrize(
    ("fail", "offline", "class_", "is_shown"),
    [
        ("link:0", (), "network_failure", True),
        ("link:0", (), "stuck_lock", False),
        ("link:0", (), "fencing", False),
        ("node:alpha", (), "fencing", True),
        ("node:alpha", (), "task_failure", False),
        ("node:alpha", ("beta",), "task_failure", True),
        ("storage:nas", (), "storage_failure", True),
    ],
)
def test_the_next_failure_is_shown_only_if_it_bears_on_the_incident(fail, offline, class_, is_shown):
    prediction = schema.NextFailure(
        text="Scenario. Count.",
        criticality="high",
        fail=(fail,),
        bad=1,
        unknown=0,
        total=9,
        scenario="Scenario.",
        offline=offline,
    )
    line = describe_relevant_scenario(prediction, [SimpleNamespace(class_=class_)])
    assert line == ("Scenario." if is_shown else "")


def test_the_steps_for_now_continue_the_repairs_without_a_heading():
    (group,) = group_actions([action()], first_number=4)
    assert (group.title, group.first_number) == ("", 4)
