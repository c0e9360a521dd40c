"""A script finds the fix of a finding in its `remedies`, also if a repair provides it."""

from msgspec.structs import replace
from pveforensics.advice.finding_remedies import add_repairs_to_findings


def without_remedies(case):
    return replace(case, findings=tuple(replace(finding, remedies=()) for finding in case.findings))


def test_a_finding_has_all_commands_of_its_repair_in_order(scenario_case):
    case = scenario_case("service-in-error")
    repair = case.repairs[0]
    copies = [
        [remedy.command for remedy in finding.remedies if remedy.repair == repair.id] for finding in case.findings
    ]
    assert ["", *(step.command or "" for step in repair.steps)] in copies


def test_a_very_long_repair_is_only_referred_to(scenario_case):
    case = without_remedies(scenario_case("service-in-error"))
    repair = replace(case.repairs[0], steps=case.repairs[0].steps * 400)
    findings = add_repairs_to_findings(replace(case, repairs=(repair,))).findings
    texts = {remedy.text for finding in findings for remedy in finding.remedies}
    assert texts == {f"Follow this repair: {repair.goal.removesuffix('.')}"}


def test_each_copied_step_names_the_repair_that_must_come_first(scenario_case):
    case = without_remedies(scenario_case("service-in-error"))
    first = replace(case.repairs[0], id="r-first", goal="Restore quorum.", findings=())
    second = replace(case.repairs[0], requires=(first.id,))
    findings = add_repairs_to_findings(replace(case, repairs=(first, second))).findings
    cautions = {remedy.caution.partition(".")[0] for finding in findings for remedy in finding.remedies}
    assert cautions == {"Complete this repair first: Restore quorum"}
