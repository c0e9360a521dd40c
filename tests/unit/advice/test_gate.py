"""The gate asks for the health of what a repair restores, even if the rule of the failure knows no recovery."""

import pytest

from pveforensics.advice.gate import RepairGate
from pveforensics.advice.needs import Need
from pveforensics.advice.repair_steps import StepWriter
from pveforensics.model import AdvisedStep, AtEnd, Course, Criticality, Ending, Finding, Remedy, RepairStage, StepRole
from pveforensics.model.advice import FixAim
from pveforensics.model.outages import Capability, Effect, Health, Observation
from pveforensics.outages.fold import fold_outages
from pveforensics.rulepack import load_pack
from pveforensics.timebase import HOUR, MINUTE, Instant

PROCEDURES = {procedure.id: procedure for procedure in load_pack(examples=False).procedures}
FAILED_AT = Instant(10 * MINUTE)
SOON = Instant(20 * MINUTE)
LATE = Instant(5 * HOUR)
FACTS = {"job": "100-0", "source": "a", "node": "a", "storage": "nas", "guest": "vm:100", "vmid": "100", "tool": "qm"}
RESTORING = [name for name, procedure in PROCEDURES.items() if procedure.restores]


def failure(**changes):
    keys = {"class_": "storage_failure", "start": FAILED_AT, "end": FAILED_AT, "ending": Ending.LAPSED, **changes}
    keys.setdefault("course", Course.OUTAGE)
    return Finding("a-rule", criticality=Criticality.HIGH, confidence=0.9, title="", summary="", nodes=("a",), **keys)


def admitted(name, end, *, works=False, is_ongoing=False, stage=None):
    """Return the needs that remain of one for a procedure, whose failure no rule knows to be over."""
    restored = Capability.parse(PROCEDURES[name].restores.format(**FACTS))
    seen = [Observation(restored, FAILED_AT, Effect.FAILING), *([Observation(restored, SOON)] if works else [])]
    finding = failure()
    gate = RepairGate(AtEnd(end, ongoing=(finding.id,) if is_ongoing else ()), fold_outages(seen))
    return list(gate.admit_needs([Need(name, "it", FACTS, (finding,), stage=stage)], PROCEDURES))


@pytest.mark.parametrize("name", RESTORING)
def test_what_works_gets_no_repair(name):
    assert admitted(name, LATE, works=True) == []


@pytest.mark.parametrize("name", [name for name in RESTORING if not name.startswith("guest-start")])
def test_what_is_unknown_gets_only_a_check(name):
    (need,) = admitted(name, LATE)
    writer = StepWriter(PROCEDURES)
    writer.write([need.check])
    (planned,) = writer.steps
    assert (planned.step.role, planned.step.node, bool(planned.step.command)) == (StepRole.CHECK, "a", True)


def test_a_guest_that_did_not_start_stays_down_without_further_signs():
    (need,) = admitted("guest-start-error", LATE)
    assert need.check is None


@pytest.mark.parametrize("name", RESTORING)
def test_a_log_that_ends_in_the_failure_gets_the_repair(name):
    (need,) = admitted(name, SOON)
    assert (need.check, need.facts["is_unconfirmed"]) == (None, True)


def test_what_is_known_to_fail_is_repaired_without_a_further_check():
    (need,) = admitted("diverged-replica", LATE, is_ongoing=True)
    assert (need.check, need.facts["is_unconfirmed"]) == (None, False)


@pytest.mark.parametrize("works", [True, False])
def test_a_repair_that_saves_data_bypasses_the_gate(works):
    (need,) = admitted("diverged-replica", LATE, works=works, stage=RepairStage.DATA)
    assert need.check is None


@pytest.mark.parametrize("name", [name for name, each in PROCEDURES.items() if each.restores.startswith("job:")])
def test_no_replica_is_touched_before_an_unconfirmed_failure_is_checked(name):
    first = PROCEDURES[name].steps[0]
    assert (first.include, first.when[0]) == ("check-job-still-fails", "is_unconfirmed")


@pytest.mark.parametrize(
    ("changes", "health"),
    [
        ({}, Health.UNKNOWN),
        ({"start": None, "end": None}, Health.FAILING),
        ({"recovered_by": SOON}, Health.WORKING),
        ({"ending": Ending.SILENCE}, Health.WORKING),
        ({"ending": Ending.SILENCE, "course": Course.FAULT}, Health.UNKNOWN),
    ],
)
def test_the_health_of_a_finding(changes, health):
    assert RepairGate(AtEnd(LATE), fold_outages([])).health(failure(**changes)) is health


@pytest.mark.parametrize(("ending", "is_obsolete"), [(Ending.SILENCE, False), (Ending.RECOVERY, True)])
def test_errors_that_merely_stop_end_no_precaution(ending, is_obsolete):
    gate = RepairGate(AtEnd(LATE), fold_outages([]))
    assert gate.is_obsolete(Remedy("Do not", "hold"), failure(ending=ending)) is is_obsolete


@pytest.mark.parametrize(
    ("class_", "haste", "stays"),
    [
        ("storage_failure", "off", False),
        ("storage_failure", "overwritten", True),
        ("storage_failure", "doubtful", True),
        ("storage_failure", "again", True),
        ("hardware_error", "off", True),
    ],
)
def test_the_fix_of_a_rule_ends_with_the_recovery_unless_it_protects_or_prevents(class_, haste, stays):
    over = failure(class_=class_, ending=Ending.RECOVERY)
    step = AdvisedStep(Remedy("Fix it", "press"), haste, (over.id,))
    assert list(RepairGate(AtEnd(LATE), fold_outages([])).admit_steps([step], {over.id: over})) == [step] * stays


LOOK = Remedy("Check it", "look", "pvesm status")


def is_admitted(fix, end, **changes):
    """Return whether the step of a rule passes the gate, for a storage whose errors have stopped."""
    seen = Observation(Capability.parse("storage:nas@a"), FAILED_AT, Effect.FAILING)
    finding = failure(observations=(seen,), **{"remedies": (LOOK, fix), **changes})
    gate = RepairGate(AtEnd(end), fold_outages([seen]))
    return bool(list(gate.admit_steps([AdvisedStep(fix, "off", (finding.id,))], {finding.id: finding})))


@pytest.mark.parametrize("class_", ["storage_failure", "hardware_error"])
@pytest.mark.parametrize("step", ["press", "look"])
@pytest.mark.parametrize("aim", FixAim)
def test_a_recovery_ends_only_the_fixes_that_restore_and_the_checks_that_stand_for_them(aim, step, class_):
    fix = Remedy("Repair it", step, aim=aim)
    assert is_admitted(fix, LATE, recovered_by=SOON, class_=class_) is (aim is not FixAim.RESTORE)


def test_a_fix_gives_way_to_the_check_of_its_rule_if_the_health_is_unknown():
    fix = Remedy("Repair it", aim=FixAim.RESTORE)
    assert is_admitted(fix, SOON, ending=Ending.OPEN)
    assert not is_admitted(fix, SOON)
    assert not is_admitted(fix, LATE)
    assert is_admitted(fix, LATE, remedies=(fix,))


def test_a_fix_without_an_aim_stays_while_the_health_is_unknown():
    assert is_admitted(Remedy("Repair it"), LATE)
