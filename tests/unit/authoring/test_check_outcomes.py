"""Each check of a repair says whether to continue, to skip to a named step, or to stop."""

import pytest

from pveforensics.authoring.check_outcomes import find_undecided_checks
from pveforensics.model import RepairStage, StepRole
from pveforensics.rulepack.procedures import Procedure, StepTemplate


def check(otherwise, **keys):
    return StepTemplate(role=StepRole.CHECK, otherwise=otherwise, **keys)


def change(command="touch a", **keys):
    return StepTemplate(role=StepRole.CHANGE, commands=(command,), **keys)


SKIP = check("Skip to {next_step}.", skip_past="edit")
ENABLE = Procedure(id="enable", steps=(change("pvesr enable {job}"),))
CASES = {
    "stop": ([check("Stop, and collect again."), change()], True),
    "stop for a while": ([check("Stop until it is."), change()], True),
    "correct and continue": ([check("Add the line, and continue."), change()], True),
    "correct and repeat": ([check("Add the line. Then repeat this check."), change()], True),
    "a named skip": ([SKIP, change(name="edit")], True),
    "the end of the repair": ([check("Start it there.", last=True), change()], True),
    "a remark": ([check("A later `LastSync` is no reason to stop, but disks are lost."), change()], False),
    "the stop of something else": ([check("Stop the guest."), change()], False),
    "a stop for only some results": ([check("Stop if the job is missing."), change()], False),
    "a correction without a decision": ([check("Add OSDs."), change()], False),
    "a skip without a name": ([check("Skip the next step, and continue."), change()], False),
    "such a skip in a change": ([change(text="Without a disk, skip the next step.")], False),
    "an unknown name": ([SKIP, change(name="other")], False),
    "the name of an earlier step": ([change(name="edit"), SKIP], False),
    "a target without `skip_past`": ([check("Skip to {next_step}."), change()], False),
    "`skip_past` without a target": ([check("Stop.", skip_past="edit"), change(name="edit")], False),
    "a skip to enabling": ([change("pvesr disable 1"), SKIP, change(name="edit"), change("pvesr enable 1")], True),
    "a skip past enabling": ([change("pvesr disable 1"), SKIP, StepTemplate(include="enable", name="edit")], False),
}


@pytest.mark.parametrize(("steps", "is_decided"), CASES.values(), ids=CASES)
def test_a_check_decides_how_its_repair_continues(steps, is_decided):
    repair = Procedure(id="new", goal="Fix it.", steps=tuple(steps))
    assert any(find_undecided_checks(repair, [ENABLE])) is not is_decided


@pytest.mark.parametrize(("stage", "is_decided"), [(RepairStage.LEFTOVERS, True), (RepairStage.STORAGE, False)])
def test_the_final_check_needs_a_decision_only_if_the_start_of_a_guest_can_follow(stage, is_decided):
    repair = Procedure(id="new", goal="Fix it.", stage=stage, steps=(check("Add one."),))
    assert any(find_undecided_checks(repair, [])) is not is_decided
