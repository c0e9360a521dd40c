"""Steps and whole repairs can be changed, but no step is left without what protects data from it."""

import re

import pytest
from editing import (
    STORY,
    ReportWithActivity,
    answer,
    control,
    copy,
    fenced,
    field,
    found_in,
    healthy,
    notices,
    press,
    remove,
    report_of,
    save,
    show_version,
    shown,
    words_of,
)
from msgspec.structs import replace
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import make_document

pytestmark = pytest.mark.browser


CAUTION = "Do not migrate VM 100."


def with_repairs():
    """Return an ongoing outage with a repair that saves data, and a later one that starts the guest."""

    def repair(name, goal, steps, **values):
        written = [
            schema.RepairStep(role=role, text=text, node="pve1", command=command) for role, text, command in steps
        ]
        return schema.Repair(id=name, goal=goal, steps=written, immediate=True, **values)

    saving = [("protect", "Disable the job.", "pvesr disable 100-0"), ("change", "Rename the copy.", "zfs rename a b")]
    starting = [("check", "Look for the image.", "ls /iso"), ("change", "Start the guest.", "qm start 100")]
    repairs = [
        repair("save", "Save the newer data.", saving, stage="data", cautions=[CAUTION]),
        repair("start", "Bring the guest back.", starting, cautions=["Do not reboot the node."]),
    ]
    return ReportWithActivity(replace(make_document(recording_case("iso-deleted")), repairs=repairs))


def step(page, text):
    return page.locator("#repair li", has_text=text)


def remove_repair(page, goal):
    page.locator("#repair h3", has_text=goal).get_by_role("button", name="Remove this repair").press("Enter")
    question = page.locator("dialog").inner_text()
    answer(page, "Remove" if page.locator("dialog button", has_text="Remove").is_visible() else "Cancel")
    return question


def test_a_step_is_corrected_added_and_removed(edit, tmp_path):
    page = edit(with_repairs())
    control(step(page, "Start the guest"))
    assert field(page, "Command").input_value() == "qm start 100"
    answer(page, Step="Start it on the other node.", Node="pve2", Command="qm start  100 --force", Result="It runs.")
    press(page, "Add a step")
    field(page, "Position").select_option(label="After: Look for the image.")
    answer(page, Step="Eject the image.", Command="qm set 100 -ide2 none")
    remove(page, step(page, "Look for the image"))
    text, _ = copy(page)
    assert re.search(r"3\. Eject the image. \(stated by the administrator\)\s+qm set 100 -ide2 none", text)
    assert re.search(
        r"4\. Start it on the other node. \(edited\)\s+Run on pve2:\s+qm start  100 --force\s+It runs", text
    )
    assert found_in(save(page, tmp_path / "saved.html"), ["Start the guest.", "Look for the image", "ls /iso"]) == []


def test_one_of_several_repairs_goes_with_its_cautions_after_the_editor_has_named_them(edit, tmp_path):
    page = edit(with_repairs())
    assert "Remove those first" in remove_repair(page, "Save the newer data")
    assert "Do not reboot the node." in remove_repair(page, "Bring the guest back")
    for version in ("brief", "report"):
        show_version(page, version)
        assert found_in(save(page, tmp_path / "saved.html"), ["Bring the guest back", "Do not reboot the node"]) == []
    assert found_in(shown(page, "#repair"), [CAUTION, "pvesr disable"]) == [CAUTION, "pvesr disable"]
    assert found_in(remove_repair(page, "Save the newer data"), [CAUTION, "Disable the job."]) == [
        CAUTION,
        "Disable the job.",
    ]
    assert not page.locator("#repair").is_visible()
    press(page, "Restore removed text")
    page.locator(".notices li", has_text="Bring the guest back").get_by_role("button").click()
    restored = [CAUTION, "pvesr disable", "zfs rename", "qm start"]
    assert found_in(shown(page, "#repair"), restored) == restored


def test_a_protecting_step_only_takes_a_comment_until_what_it_guards_is_gone(edit):
    page = edit(with_repairs())
    for guard in (step(page, "Disable the job"), page.locator(".dont", has_text=CAUTION)):
        control(guard)
        assert page.locator("dialog button").all_inner_texts() == ["OK", "Cancel"]
        answer(page, Comment="Done at noon.")
        assert "Done at noon. (stated by the administrator)" in guard.inner_text()
    for text in ("Start the guest", "Rename the copy"):
        remove(page, step(page, text))
    control(step(page, "Disable the job"))
    answer(page, Step="Leave the job alone.")
    assert "Leave the job alone." in shown(page, "#repair")
    press(page, "Restore removed text")
    page.locator(".notices li", has_text="Rename the copy").get_by_role("button").click()
    assert found_in(shown(page, "#repair"), ["Leave the job", "Disable the job.", "Rename"]) == [
        "Disable the job.",
        "Rename",
    ]
    assert "A restored step needs the original words" in notices(page)


@pytest.mark.parametrize("task", ["Status", "State another outage"])
def test_a_repair_outlasts_a_stated_recovery_or_outage_until_it_is_removed(edit, task):
    page = edit(with_repairs())
    repair = page.locator("#repair .words").all_text_contents()
    press(page, task)
    outage = {} if task == "Status" else {"What_was_out": "*", "Name": "The shop", "Start": "9:05", "End": "9:30"}
    answer(page, Status="recovered", **outage)
    assert found_in(shown(page, "#repair"), repair) == repair
    assert "advised for the state at the end of the logs" in shown(page, "#repair")
    show_version(page, "brief")
    press(page, re.compile("^Remove: The report keeps the repair"))
    answer(page, "Remove")
    show_version(page, "report")
    assert (shown(page, "#repair"), "keeps the repair" in notices(page)) == ("", False)


def test_a_page_without_a_repair_gets_a_step_and_a_follow_up(edit, tmp_path):
    page = edit(healthy())
    press(page, "Add a step")
    answer(page, Step="Check the port.", Node="pve1", Command="ethtool eno1")
    press(page, "Add a follow-up")
    answer(page, What_is_left="Order a cable.")
    assert re.search("Follow-up Order a cable.* What to do Check the port.* on pve1 ethtool eno1", shown(page))
    show_version(page, "brief")
    assert found_in(save(page, tmp_path / "brief.html"), ["Order a cable.", "ethtool"]) == ["Order a cable."]


def test_a_warning_about_data_only_takes_a_comment(edit, tmp_path):
    page = edit(fenced())
    hazard = page.locator(f"{STORY} [data-kind=hazard]")
    text, repair = words_of(hazard), page.locator("#repair .repair").first.locator("code").all_text_contents()
    control(hazard)
    assert page.locator("dialog button").all_inner_texts() == ["OK", "Cancel"]
    answer(page, Comment="No data was missing.")
    press(page, "State another outage")
    answer(page, What_was_out="*", Name="Shop", Headline="The shop was down.", Status="recovered")
    kept = [text, *repair, "No data was missing. (stated by the administrator)"]
    assert found_in(save(page, tmp_path / "saved.html"), kept) == kept


def test_an_ongoing_outage_needs_no_step_that_only_checks_for_its_end(edit, tmp_path):
    page, step = edit(report_of("root-login-disabled")), "Check whether replication job"
    assert step in page.locator("#repair").inner_text()
    press(page, "Status")
    answer(page, Status="ongoing")
    assert found_in(save(page, tmp_path / "saved.html"), [step]) == []


def test_the_steps_in_a_warning_go_only_with_their_whole_repair(edit, tmp_path):
    page = edit(fenced())
    warning = words_of(page.locator(f"{STORY} [data-kind=hazard]"))
    assert "pvesr disable" in shown(page, ".alert")
    assert "Disable replication, because" in shown(page, ".alert")
    control(page.locator("#repair > h2"))
    assert "These cautions and protecting steps go with it" in page.locator("dialog").inner_text()
    answer(page, "Remove")
    assert "pvesr disable" not in shown(page, ".alert")
    # The return to the saved disks is another repair, and keeps its own step that disables the job.
    assert found_in(save(page, tmp_path / "saved.html"), [warning, "Disable replication, because", "Then finish"]) == [
        warning
    ]
