"""The steps of the top of the report as they are displayed."""

import pytest

from pveforensics.report.what_to_do import AdvisedAction, group_actions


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
    (steps,) = group_actions([action(expected=expected), action("Proceed only if it is stopped.")]).values()
    assert steps[1].caution == caution
