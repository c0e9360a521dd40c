"""A risky repair records how it was tested, and the manual, `rules show` and the report repeat that record."""

import os
from pathlib import Path

import pytest
from msgspec.structs import replace

from pveforensics.authoring.repair_trials import describe_risks, describe_trial, trial_problems
from pveforensics.authoring.rule_page import show_entry
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.common.grouping import group_by_key
from pveforensics.report.repairs import RepairSelection, display_repairs
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.procedures import Procedure, RepairRisk, RepairTrial, StepTemplate, TrialExtent

MANUAL = Path(__file__).parents[3] / "docs/reference/repairs.md"
HEADER = "| Lab test | Repairs |\n|---|---|\n"
TESTED = RepairTrial(TrialExtent.COMMANDS, "Proxmox VE 9.1")


@pytest.fixture(scope="module")
def pack():
    return load_pack()


@pytest.mark.parametrize(
    ("step", "risks"),
    [
        (StepTemplate(commands=("cmp a b && e2fsck -f -y {device}",)), "data loss"),
        (StepTemplate(commands=("e2fsck -f -n {device}",)), ""),
        (StepTemplate(commands=("{tool} shutdown {vmid}",)), "guest downtime"),
        (StepTemplate(otherwise="Run `systemctl restart corosync`."), "node reset"),
        (StepTemplate(acts=("power on {node}",)), "data loss"),
        (StepTemplate(risks=(RepairRisk.LOCKOUT,)), "loss of access"),
    ],
)
def test_a_risky_step_in_a_fragment_calls_for_a_record(step, risks):
    fragments = [Procedure(id="part", steps=(step,))]
    repair = Procedure(id="new", goal="Fix it.", steps=(StepTemplate(include="part"),))
    assert describe_risks(repair, fragments) == risks
    assert any(trial_problems(repair, fragments)) == bool(risks)
    assert not any(trial_problems(replace(repair, tested=RepairTrial()), fragments))


def test_a_test_needs_its_version():
    (problem,) = trial_problems(Procedure(id="new", steps=(), tested=replace(TESTED, version="")), [])
    assert "`version`" in problem


@pytest.mark.parametrize(
    ("name", "trial", "is_marked"),
    [("stale-lock", RepairTrial(), True), ("stale-lock", TESTED, False), ("guest-down", None, False)],
)
def test_only_the_steps_of_an_untested_risky_repair_are_marked(pack, name, trial, is_marked):
    procedures = {procedure.id: replace(procedure, tested=trial) for procedure in pack.procedures}
    case = case_of_example(procedures[name].examples[0], pack._replace(procedures=tuple(procedures.values())))
    (shown,) = display_repairs([repair for repair in case.repairs if repair.procedure == name])
    assert ("not been tested" in " ".join(shown.cautions)) == is_marked
    assert "not been tested" not in " ".join(RepairSelection([], [shown]).other_cautions)


def test_rules_show_begins_with_the_record():
    assert "\n# Risks: data loss.\n# Lab test: " in show_entry("thin-pool-without-space")


def test_the_record_says_when_a_check_stopped_the_repair():
    trial = replace(TESTED, limits="It covered a VM.", stopped_when="the backup was running")
    assert describe_trial(trial).endswith("9.1. It covered a VM. It stopped at a check when the backup was running.")


def result_in_manual(repair):
    return describe_trial(RepairTrial(repair.tested.extent, repair.tested.version)).rstrip(".")


def test_the_manual_lists_every_risky_repair_without_a_complete_test(pack):
    risky = (repair for repair in pack.procedures if repair.goal and describe_risks(repair, pack.procedures))
    exceptions = (repair for repair in risky if repair.tested.extent is not TrialExtent.REPAIR)
    names_by_result = group_by_key((result_in_manual(repair), f"`{repair.id}`") for repair in exceptions)
    rows = [f"| {result} | {', '.join(sorted(names))} |\n" for result, names in sorted(names_by_result.items())]
    introduction, _ = MANUAL.read_text().split(HEADER)
    expected = introduction + HEADER + "".join(rows)
    if os.environ.get("UPDATE_GOLDEN"):
        MANUAL.write_text(expected)
    assert MANUAL.read_text() == expected, "Run this test with UPDATE_GOLDEN=1."
