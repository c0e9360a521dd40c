"""A new failure with its link and repair takes only the YAML that CONTRIBUTING.md shows."""

import re
from pathlib import Path

import pytest
from msgspec.structs import replace
from support.checks.case_facts import explanation_of, listed_rows

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.authoring.template_lint import step_fact_problems
from pveforensics.findings.matched_facts import read_part
from pveforensics.model import StepMatch
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.clauses import Example
from pveforensics.rulepack.load import load_folder
from pveforensics.rulepack.procedure_files import load_procedures
from pveforensics.rulepack.single_files import load_consequences
from pveforensics.rulepack.unknown_names import KnownNames

GUIDE = Path(__file__).parents[3] / "CONTRIBUTING.md"
TASK = "UPID:alpha:0000128F:000BE618:69B4C376:qmstart:103:root@pam:"
LOG = f"""\
Mar 14 02:09:30 alpha systemd[1]: zfs-load-key@tank.service: Failed with result 'exit-code'.
Mar 14 02:09:58 alpha pvedaemon[731]: <root@pam> starting task {TASK}
Mar 14 02:10:02 alpha pvedaemon[731]: <root@pam> end task {TASK} start failed: QEMU exited with code 1
"""


@pytest.fixture
def folder(tmp_path):
    for name, text in re.findall(r"```yaml\n# rules/(\S+)\n(.*?)```", GUIDE.read_text(), re.DOTALL):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    return tmp_path


def test_the_documented_files_give_a_finding_with_its_link_and_repair(folder):
    shipped = load_pack(examples=False)
    pack = shipped._replace(
        rules=(*shipped.rules, *load_folder([folder], "findings")),
        consequences=(*load_consequences([folder]), *shipped.consequences),
        procedures=(*shipped.procedures, *load_procedures(folder)),
    )
    case = case_of_example(Example(name="locked", fires=True, lines={"alpha": LOG}), pack)
    links = [link.why for incident in case.incidents for link in incident.links]
    assert any("cannot open a locked dataset" in why for why in links)
    assert "could not load its ZFS keys" in listed_rows(case)[0].text
    assert explanation_of(case, "mechanism") == ["Encrypted datasets stay locked until their keys are loaded."]
    assert case.repairs[0].steps[0].command == "systemctl restart zfs-load-key@tank.service"


@pytest.mark.parametrize(
    ("change", "problems"),
    [
        ({}, []),
        ({"goal": "{load.fields.nuit}"}, ["the step 'load' has no field 'nuit'"]),
        ({"when": ("laod.fields.unit=a",)}, ["its rules have no step 'laod'"]),
        ({"rules": ("other",)}, ["unknown rule 'other'; valid values: keys-not-loaded"]),
    ],
)
def test_lint_finds_a_fact_that_the_rule_cannot_supply(folder, change, problems):
    rules = {rule.id: rule for rule in load_folder([folder], "findings")}
    repair = replace(load_procedures(folder)[0], **change)
    assert list(step_fact_problems(repair, rules, KnownNames({"service.failed": frozenset({"unit"})}, {}))) == problems


def test_a_field_on_which_the_matches_differ_is_unknown_but_can_be_listed():
    matches = [StepMatch("alpha", fields={"pool": "tank", "disk": disk}) for disk in ("sda", "sdb")]
    parts = ("node", "fields.pool", "fields.disk", "words.disk")
    assert [read_part(matches, part) for part in parts] == ["alpha", "tank", "", ["sda", "sdb"]]
