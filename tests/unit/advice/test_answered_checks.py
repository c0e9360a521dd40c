"""The reader is not sent to look up what the report already shows."""

import pytest
from msgspec.structs import replace
from support.recordings.repaired_recordings import recorded_case

from pveforensics.advice.answered_checks import without_answered_checks
from pveforensics.model import AdvisedStep, Evidence, Purpose, Remedy


def test_the_named_holder_of_a_lock_is_stopped_instead_of_searched_for():
    case = recorded_case("shutdown-holds-lock", "during")
    commands = " ".join(step.remedy.command for step in case.steps)
    assert "pvesh delete /nodes/pve1/tasks/UPID:pve1:000012CB:0000F8B8:6B32F993:qmshutdown:100:root@pam:" in commands
    assert "fuser" not in commands
    assert "lslocks" not in commands
    assert not any("Run the task again" in step.remedy.text for step in case.steps if step.immediate)


@pytest.mark.parametrize(
    ("command", "node", "purpose", "stays"),
    [
        ("timeout -k 5 20 zpool status", "pve1", Purpose.DIAGNOSE, False),
        ("zpool status -v", "pve1", Purpose.DIAGNOSE, True),
        ("zpool status", "pve2", Purpose.DIAGNOSE, True),
        ("zpool status", "pve1", Purpose.NOW, True),
    ],
)
def test_a_command_whose_output_is_cited_is_not_advised_for_the_diagnosis(command, node, purpose, stays):
    case = recorded_case("shutdown-holds-lock", "during")
    finding = replace(case.findings[0], evidence=(Evidence("pve1/commands/zpool-status.txt", 3, "pve1", "DEGRADED"),))
    step = AdvisedStep(Remedy("Check the pool", "look", command, node=node), "cause", (finding.id,), purpose=purpose)
    assert bool(without_answered_checks(replace(case, findings=(finding,), steps=(step,)))) == stays
