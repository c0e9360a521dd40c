"""Procedures are filled safely, merged, ordered, and followed by the start of the guests."""

import shlex
from functools import cache

import pytest
from msgspec.structs import replace
from support.shared_cases import recording_case

from pveforensics.advice import repairs
from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import fill_shell, fill_text
from pveforensics.advice.repair_selection import select_repairs
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.authoring.template_lint import procedure_problems
from pveforensics.errors import RulePackError
from pveforensics.model import Repair, RepairStage, StepRole
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.procedure_files import load_procedures
from pveforensics.rulepack.procedures import ConditionalText, Procedure, StepTemplate

CHECK = StepTemplate(text="Check.", on="alpha", commands=("ls {name}",))
CHANGE = StepTemplate(role=StepRole.CHANGE, text="Change.", on="alpha", commands=("touch {name}",))
FIX = Procedure(id="fix", stage=RepairStage.STORAGE, goal="Fix.", goal_many="Fix {subjects}.", steps=(CHECK, CHANGE))
shipped_pack = cache(load_pack)


@pytest.fixture
def plan(monkeypatch):
    """Return a function that plans needs in a bundle in which VM 103 is down on alpha."""

    def plan_needs(procedures, *needs):
        pack = shipped_pack()
        example = next(procedure for procedure in pack.procedures if procedure.id == "guest-down").examples[0]
        monkeypatch.setattr(repairs, "FINDERS", (lambda _: needs,))
        return case_of_example(example, pack._replace(procedures=(*pack.procedures, *procedures))).repairs

    return plan_needs


def need(name, **keys):
    return Need("fix", name, {"name": name}, **keys)


def commands(repair):
    return [step.command for step in repair.steps]


@pytest.mark.parametrize("name", ["a b", "a;b", "$(b)", "`b`", "a'b", 'a"b', "a|b", "a&&b", ">b", "*", "~", "#", "{x}"])
def test_a_hostile_name_stays_one_quoted_argument(name):
    quoted = shlex.quote(name)
    assert fill_shell("ls {name} {names}", {"name": name, "names": ["a", name]}) == f"ls {quoted} a {quoted}"
    assert fill_shell('ls "a {name}"', {"name": name}) is None
    assert fill_text("Run `ls {name}`.", {"name": name}) in (f"Run `ls {quoted}`.", None)


@pytest.mark.parametrize("name", ["-r", "--force", "a\nb", "a\x1b[2J", "", ["a", "-r"]])
@pytest.mark.parametrize("template", ["ls {name}", "ls '{name}'", 'ls "{name}/a"'])
def test_an_option_or_control_character_gives_no_command(template, name):
    assert fill_shell(template, {"name": name}) is None


def test_an_unsafe_name_ends_the_repair_of_only_its_subject(plan):
    _, repair = plan([FIX], need("-r"), need("b"))
    assert commands(repair) == ["ls b", None, "touch b"]
    assert repair.steps[1].text.startswith("Stop here for -r.")


def test_subjects_share_a_repair_that_ends_with_the_guests_that_depend_on_it(plan):
    (repair,) = plan([FIX], need("b", nodes=("alpha",)), need("a"))
    assert commands(repair) == ["ls a", "ls b", "touch a", "touch b", "qm start 103", "qm status 103"]
    assert [step.continues for step in repair.steps[:4]] == [False, True, False, True]


@pytest.mark.parametrize(
    "changed", [{"steps": (replace(CHECK, last=True), CHANGE)}, {"forbids": (ConditionalText(text="qm start 103"),)}]
)
def test_a_guest_is_not_started_after_an_unfinished_repair_or_against_a_prohibition(plan, changed):
    (repair,) = plan([replace(FIX, **changed)], need("a", guests=("vm:103",)))
    assert "qm start 103" not in commands(repair)
    assert repair.steps[-1].text.startswith("Do not start VM 103")


def test_a_prohibition_stops_other_repairs_but_not_its_own(plan):
    save = replace(FIX, id="save", stage=RepairStage.DATA, forbids=(ConditionalText(text="touch"),))
    first, _, second = plan([FIX, save], need("a"), replace(need("b"), procedure="save"))
    assert (commands(first), commands(second)) == (["ls b", "touch b"], ["ls a", None])


OFF = replace(CHANGE, commands=("pvesr disable 100-0",))
ON = replace(CHANGE, commands=("pvesr enable 100-0",))
VERIFY = replace(CHECK, role=StepRole.VERIFY, commands=("pvesr list",))
FORCE = replace(CHANGE, commands=("pvecm expected 1",))
REPEATS = {
    "a change that is still in effect, with its verification": ((OFF, VERIFY, CHANGE), (OFF, VERIFY, ON), (ON,)),
    "a change that was undone": ((OFF, ON), (OFF, ON), (OFF, ON)),
    "a change that may not have lasted": ((FORCE, CHANGE), (FORCE, ON), (FORCE, ON)),
    "a check with no change in between": ((CHANGE, VERIFY), (VERIFY, ON), (ON,)),
    "a check after a change": ((VERIFY, CHANGE), (VERIFY, ON), (VERIFY, ON)),
}


@pytest.mark.parametrize(("first", "second", "remaining"), REPEATS.values(), ids=REPEATS)
@pytest.mark.parametrize("is_required", [True, False])
def test_a_step_is_left_out_if_a_required_repair_has_taken_it(plan, first, second, remaining, is_required):
    procedures = [replace(FIX, steps=first), replace(FIX, id="next", stage=RepairStage.SERVICES, steps=second)]
    later = replace(need("a", guests=("vm:100",) if is_required else ()), procedure="next")
    *_, repair = plan(procedures, need("a", guests=("vm:100",)), later)
    assert commands(repair) == [step.commands[0] for step in (remaining if is_required else second)]


def test_many_subjects_give_one_procedure_and_a_sorted_table(plan):
    names = [f"disk{number}" for number in range(200)]
    _, repair = plan([replace(FIX, table={"Disk": "name"})], *map(need, reversed(names)))
    assert commands(repair) == ["ls disk0", "touch disk0"]
    assert [name for (name,) in repair.table] == ["Disk", *names]


def test_subjects_share_a_table_only_if_its_values_turn_the_first_command_into_theirs(plan):
    step = replace(CHANGE, commands=("{tool} set {vmid} --tags {name}",))
    procedure = replace(FIX, steps=(step,), table={"Guest": "guest", "Tag": "name"})
    guests = [*(("ct", "pct", vmid) for vmid in range(200, 210)), *(("vm", "qm", vmid) for vmid in range(300, 312))]
    needs = [
        Need("fix", f"{kind}:{vmid}", {"guest": f"{kind}:{vmid}", "tool": tool, "vmid": str(vmid), "name": f"t{vmid}"})
        for kind, tool, vmid in guests
    ]
    planned = [repair for repair in plan([procedure], *needs) if repair.procedure == "fix"]
    assert [(commands(repair), [row[0] for row in repair.table[1:]]) for repair in planned] == [
        (["pct set 200 --tags t200"], [f"CT {vmid}" for vmid in range(200, 210)]),
        (["qm set 300 --tags t300"], [f"VM {vmid}" for vmid in range(300, 312)]),
    ]


def test_a_subject_with_a_value_that_its_table_lacks_gets_its_own_commands(plan):
    procedure = replace(FIX, steps=(replace(CHANGE, commands=("touch {folder}/{name}",)),), table={"Disk": "name"})
    folders = {f"disk{number}": "/mnt" if number == 7 else "/srv" for number in range(12)}
    needs = [Need("fix", name, {"name": name, "folder": folder}) for name, folder in folders.items()]
    planned = [repair for repair in plan([procedure], *needs) if repair.procedure == "fix"]
    assert [(commands(repair), len(repair.table[1:])) for repair in planned] == [
        (["touch /srv/disk0"], 11),
        (["touch /mnt/disk7"], 0),
    ]


def test_a_repair_that_protects_data_has_the_commands_for_all_of_many_subjects(plan):
    names = [f"disk{number}" for number in range(20)]
    repair, _ = plan([replace(FIX, stage=RepairStage.DATA, table={"Disk": "name"})], *map(need, names))
    assert commands(repair)[-1].split("; ") == [f"touch {name}" for name in names]


@pytest.mark.parametrize(("leading", "expected"), [("guests", ["data", "quorum", "guests"]), ("other", ["data"])])
def test_the_first_screen_has_the_leading_repair_what_it_requires_and_what_protects_data(leading, expected):
    planned = {stage: Repair(id=stage, goal="", stage=stage, findings=(stage,)) for stage in RepairStage}
    planned["guests"] = replace(planned["guests"], requires=("quorum",))
    assert [repair.id for repair in select_repairs(list(planned.values()), {leading}) if repair.immediate] == expected


def test_only_the_start_of_a_killed_guest_is_left_to_do_now():
    shown = [step for step in recording_case("qemu-process-killed").steps if step.immediate]
    assert [step.remedy.command for step in shown if step.purpose == "now"] == ["qm start 103", "qm status 103"]
    assert [step.purpose for step in shown if not step.repair] == ["diagnose"]


@pytest.mark.parametrize(("included", "error"), [("a", "includes itself"), ("b", "unknown procedure")])
def test_a_wrong_include_is_reported_with_its_line(tmp_path, included, error):
    (tmp_path / "repairs").mkdir()
    (tmp_path / "repairs/a.yaml").write_text(f"id: a\nsteps:\n  - include: {included}\n")
    with pytest.raises(RulePackError, match=f"a.yaml:3: .*{error}"):
        load_procedures(tmp_path)


def test_a_check_must_be_read_only_and_have_two_outcomes():
    procedure = replace(FIX, steps=(replace(CHECK, commands=("{tool} unlock {vmid}",)),))
    messages = " ".join(message for _, message in procedure_problems(procedure))
    assert all(phrase in messages for phrase in ("examples", "`expect`", "`otherwise`", "not read-only"))


SKIPPING = replace(CHECK, otherwise="Skip to {next_step}.", skip_past="change")
VERIFY = StepTemplate(role=StepRole.VERIFY, text="Verify the file, which is new.", commands=("stat {name}",))


@pytest.mark.parametrize(
    ("later", "names", "target"),
    [
        ((VERIFY,), "a", "the step “Verify the file”"),
        ((replace(CHANGE, text="Other.", when=("unset",)), VERIFY), "a", "the step “Verify the file”"),
        ((), "a", "the end of this repair"),
        ((VERIFY,), "ab", "the step “Verify the file” for that one only"),
    ],
)
def test_a_skip_names_the_next_step_that_is_printed(plan, later, names, target):
    procedure = replace(FIX, steps=(SKIPPING, replace(CHANGE, name="change"), *later))
    (repair,) = (each for each in plan([procedure], *map(need, names)) if each.procedure == "fix")
    assert repair.steps[0].otherwise == f"Skip to {target}."


def test_a_failed_verification_stops_only_the_changes_that_follow_it(plan):
    procedure = replace(FIX, steps=(VERIFY, CHANGE, VERIFY))
    (repair,) = (each for each in plan([procedure], need("a")) if each.procedure == "fix")
    assert [step.otherwise.startswith("Stop") for step in repair.steps] == [True, False, False]
