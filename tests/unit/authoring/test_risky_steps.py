"""A risky step of a repair follows a check in every case in which it applies."""

import pytest

from pveforensics.authoring.risky_steps import find_unchecked_steps
from pveforensics.model import StepRole
from pveforensics.rulepack.procedures import Procedure, StepTemplate


def check(when=(), unless=()):
    return StepTemplate(role=StepRole.CHECK, when=when, unless=unless)


def change(command="zfs destroy {dataset}", **keys):
    return StepTemplate(role=StepRole.CHANGE, commands=(command,), **keys)


FRAGMENTS = [
    Procedure(id="destroy", steps=(change(),)),
    Procedure(id="guard-scheduler", steps=(check(when=("has_jobs",)),)),
]
CASES = {
    "no check": ([change()], False),
    "a check first": ([check(), change()], True),
    "a check afterward": ([change(), check()], False),
    "a harmless change": ([change("systemctl start pvestatd")], True),
    "in a fragment": ([StepTemplate(include="destroy")], False),
    "a check for some cases": ([check(when=("is_ha",)), change()], False),
    "the condition of an include": ([check(when=("is_ha",)), StepTemplate(include="destroy", when=("is_ha",))], True),
    "a check for this value": ([check(when=("problem=a|b",)), change(when=("problem=a",))], True),
    "a check for one of two values": ([check(when=("problem=a",)), change(when=("problem=a|b",))], False),
    "a check except for another value": ([check(unless=("problem=b",)), change(when=("problem=a",))], True),
    "a check except for this value": ([check(unless=("problem=a|b",)), change(when=("problem=a",))], False),
    "a check for each branch": ([check(when=("is_ha",)), check(unless=("is_ha",)), change()], True),
    "an included guard": ([StepTemplate(include="guard-scheduler"), change()], True),
    "a command with a guard": ([change("systemctl start pvescheduler")], True),
    "a stated exception": ([change(allow={"check": "it works on a copy"})], True),
}


@pytest.mark.parametrize(("steps", "is_checked"), CASES.values(), ids=CASES)
def test_a_risky_step_needs_a_check(steps, is_checked):
    repair = Procedure(id="new", goal="Fix it.", steps=tuple(steps))
    assert len(list(find_unchecked_steps(repair, FRAGMENTS))) == (0 if is_checked else 1)
