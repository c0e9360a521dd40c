"""A job whose target has come back since its last run only waits for its retry."""

import pytest
from support.shared_cases import recording_case

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.endings.unconfirmed_jobs import find_returned_target


@pytest.mark.parametrize(
    ("recording", "targets"), [("two-peers-lose-power", {"cedar"}), ("root-login-disabled", set())]
)
def test_only_a_target_that_came_back_explains_the_last_failed_run(recording, targets):
    case = recording_case(recording)
    index = CaseIndex(case)
    assert {find_returned_target(index, finding) for finding in case.findings} - {""} == targets
