"""The gate asks for the health of what a repair restores, even if the rule of the failure knows no recovery."""

from types import SimpleNamespace

import pytest

from pveforensics.advice.gate import admit_needs
from pveforensics.advice.states.context import Need
from pveforensics.model import RepairStage
from pveforensics.model.outages import Capability, Effect, Observation
from pveforensics.outages.fold import fold_outages
from pveforensics.rulepack import load_pack
from pveforensics.timebase import MINUTE, Instant

PROCEDURES = {procedure.id: procedure for procedure in load_pack(examples=False).procedures}
JOB = Capability.parse("job:100-0")
FAILED = Observation(JOB, Instant(10 * MINUTE), Effect.FAILING)
WORKED = Observation(JOB, Instant(20 * MINUTE), None)
FINDING = SimpleNamespace(id="f-1", start=FAILED.at, end=FAILED.at, logged_end=None)


def admitted(observations, *, ongoing=(), stage=None):
    """Return for each admitted need whether it is unconfirmed."""
    context = SimpleNamespace(index=SimpleNamespace(ongoing=set(ongoing), outages=fold_outages(observations)))
    need = Need("diverged-replica", "100-0", {"job": "100-0"}, (FINDING,), stage=stage)
    return [each.facts["is_unconfirmed"] for each in admit_needs([need], PROCEDURES, context)]


def test_what_works_gets_no_repair():
    assert admitted([FAILED, WORKED]) == []


def test_what_is_unknown_is_checked_first():
    assert admitted([FAILED]) == [True]


def test_what_fails_is_repaired():
    assert admitted([FAILED], ongoing=["f-1"]) == [False]


def test_a_repair_that_saves_data_bypasses_the_gate():
    assert admitted([FAILED, WORKED], stage=RepairStage.DATA) == [False]


@pytest.mark.parametrize("name", [name for name, each in PROCEDURES.items() if each.restores.startswith("job:")])
def test_no_replica_is_touched_before_an_unconfirmed_failure_is_checked(name):
    first = PROCEDURES[name].steps[0]
    assert (first.include, first.when[0]) == ("check-job-still-fails", "is_unconfirmed")
