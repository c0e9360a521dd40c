"""The report and the brief in the editor: corrected, saved, reopened, copied and printed."""

import datetime
import random
import re

import pytest
from axe_core import AXE, COLOR_RULES, needed, violations
from editing import (
    ACCOUNT,
    BACKUP,
    CHANGE,
    CLIENT,
    IS_UNSAVED,
    LOGIN,
    MARKUP,
    ReportWithActivity,
    answer,
    control,
    copy,
    found_in,
    include,
    press,
    remove,
    save,
    show_version,
    words_of,
)
from msgspec.structs import replace
from printout import pdf_text
from support.bundles.repair_logs import RepairLog, failed_start
from support.shared_cases import recording_case
from support.variations import seeds

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html
from pveforensics.report.page_seal import SAVED_FORMAT, is_saved_by_editor
from pveforensics.sources.saved_text.own_outputs import is_own_output

pytestmark = pytest.mark.browser

CAUTION = "Do not reboot the node."
STORY = "main > [data-story]"
WITHOUT_CONTROLS = """() => {
  const controls = [...document.querySelectorAll("main :is(button, .hint, .buttons, .filters, .offer, .pane)")];
  for (const control of controls) control.style.display = "none";
  const text = document.querySelector("main").innerText;
  for (const control of controls) control.style.display = "";
  return text.replace(/\\s+/g, " ");
}"""


@pytest.fixture(scope="module")
def fenced():
    """A node was fenced after it lost its network, and a replica may lack data."""
    document = make_document(recording_case("fenced-after-ifdown"))
    # The browser spends most of its time on log lines, and only those with a note repeat the story.
    excerpts = [replace(each, lines=[line for line in each.lines if line.note]) for each in document.log_excerpts]
    return ReportWithActivity(replace(document, log_excerpts=excerpts))


@pytest.fixture(scope="module")
def small():
    return ReportWithActivity(make_document(failed_start().analyze()))


@pytest.fixture(scope="module")
def healthy():
    return ReportWithActivity(make_document(recording_case("healthy-node")))


@pytest.fixture
def edit(open_report):
    def opener(report, **look):
        page = open_report(report, **look)
        press(page, "Edit")
        return page

    return opener


def check_access(page):
    needed(AXE)
    assert violations(page) == []


def test_a_corrected_report_is_saved_reopened_and_edited_again(edit, open_report, fenced, tmp_path):
    page = edit(fenced)
    headline = words_of(page.locator("h1"))
    gone = [words_of(page.locator("[data-kind=question]").first), remove(page, page.locator(".follow-up li").last)]
    row = remove(page, page.locator(".sequence li").first)
    include(page, CHANGE)
    press(page, "Cause and fix")
    answer(page, What_caused=f"A cable was pulled. {MARKUP}")
    press(page, "Add an event")
    answer(page, Time="7:30", What_happened="The rack was moved.", Mark="Cause")
    press(page, "Ticket and note")
    answer(page, Ticket="INC 7/1", Note="First line\nSecond line")
    assert "because" in headline
    assert "because" not in page.title()
    assert page.evaluate(IS_UNSAVED)
    page.locator(".activity summary").press("Enter")
    shown = page.evaluate(WITHOUT_CONTROLS)

    source = save(page, tmp_path / "saved.html")
    assert not page.evaluate(IS_UNSAVED)
    assert page.evaluate("localStorage.length + sessionStorage.length") == 0
    assert found_in(source, [headline, *gone]) == []
    assert (is_saved_by_editor(source.encode()), is_own_output(source.encode())) == (True, True)
    assert f'content="{SAVED_FORMAT}"' in source
    static = open_report(tmp_path / "saved.html", script=False)
    assert static.evaluate(WITHOUT_CONTROLS) == shown
    for words in (MARKUP, "Ticket INC 7/1", "07:30 The rack was moved. (stated by the administrator) Cause"):
        assert words in shown
    assert row in static.locator(".activity").text_content()
    printed = "".join(pdf_text(static.pdf()))
    assert found_in(printed, [row, "The rack was moved. (stated by", "(edited)"])[0] != row
    assert "(edited)" in printed

    page = edit(tmp_path / "saved.html")
    include(page, row)
    added = remove(page, page.locator(".sequence li", has_text="The rack"))
    press(page, "Cause and fix")
    answer(page, What_caused="")
    assert found_in(save(page, tmp_path / "again.html"), [headline, *gone, added, "A cable was pulled"]) == []
    press(page, "Done")
    assert row in page.locator(".sequence").text_content()
    page.locator(".sequence .cite").first.click()
    assert page.locator(".proof:visible").count() == 1


def test_the_brief_and_both_copies_follow_the_edits_without_accounts(edit, small, tmp_path):
    page = edit(small)
    for text in (CHANGE, LOGIN):
        include(page, text)
    control(page.locator(".sequence li", has_text=CHANGE))
    answer(page, Text=f"{ACCOUNT} disabled the start at boot, as Kofi confirms.", Mark="Cause")
    gone = [remove(page, page.locator(".lead [data-key]").first), "-onboot 0"]
    for form in copy(page):
        assert found_in(form, [*gone, BACKUP]) == []
        assert (
            len(found_in(form, [ACCOUNT, CLIENT, "confirms. (edited)", "[Cause] (marked by the administrator)"])) == 4
        )
    save(page, tmp_path / "report.html")
    for editor in (page, edit(tmp_path / "report.html")):
        show_version(editor, "brief")
        brief = save(editor, tmp_path / "brief.html")
        for form in (brief, *copy(editor), "".join(pdf_text(editor.pdf(display_header_footer=True)))):
            assert found_in(form.lower(), ["kofi", "root@pam", CLIENT, LOGIN, BACKUP.lower()]) == []
            assert found_in(form, gone) == []
            assert found_in(form, ["An administrator disabled the start at boot"])
        assert re.findall(r"<script|<button|<template| hidden=", brief) == []
        assert is_saved_by_editor(brief.encode())


def test_an_unedited_brief_is_the_static_one(open_report, fenced, tmp_path):
    page = open_report(fenced)
    press(page, "Brief")
    assert not page.evaluate(IS_UNSAVED)
    save(page, tmp_path / "saved.html")
    (tmp_path / "static.html").write_text(brief_html(fenced), encoding="utf-8")
    saved, static = (open_report(tmp_path / name) for name in ("saved.html", "static.html"))
    assert saved.locator("main").inner_text() == static.locator("main").inner_text()
    assert len(pdf_text(saved.pdf(format="Letter"))) <= 2


def test_a_warning_about_data_only_takes_a_comment(edit, fenced, tmp_path):
    page = edit(fenced)
    hazard = page.locator(f"{STORY} [data-kind=hazard]")
    text, repair = words_of(hazard), page.locator("#repair code").all_text_contents()
    control(hazard)
    assert page.locator("dialog button").all_text_contents() == ["OK", "Cancel"]
    answer(page, Comment="No data was missing.")
    assert page.locator("#repair .control").count() == 0
    press(page, "State another outage")
    answer(page, What_was_out="*", Name="Shop", Headline="The shop was down.", Status="recovered")
    kept = [text, *repair, "No data was missing. (stated by the administrator)"]
    assert found_in(save(page, tmp_path / "saved.html"), kept) == kept


def test_a_stated_status_changes_the_headline_the_color_and_the_labels(edit, tmp_path):
    page = edit(ReportWithActivity(make_document(recording_case("iso-deleted"))))
    headline, state = words_of(page.locator("h1")), words_of(page.locator(".status [data-kind=state]").first)
    red = f"{STORY} :is(.ongoing, .bad, .alert[data-kind=still_affected], #repair)"
    assert page.locator(red).count() >= 3
    press(page, "Status")
    answer(page, Status="recovered", Time="23:58")
    assert page.locator(red).count() == 0
    status = page.locator(f"{STORY} .status.recovered").inner_text()
    assert re.search(
        r"23:58 \S+\.\s*Edit\s*\(stated by the administrator\)\s+At the end of the logs \(.+\): Ongoing", status
    )
    assert state in status
    reason = headline[headline.index(" because ") :]
    assert words_of(page.locator("h1")).endswith(reason)
    save(page, tmp_path / "saved.html")
    press(page, "Undo")
    assert page.locator(red).count() >= 3
    page = edit(tmp_path / "saved.html")
    press(page, "Cause and fix")
    answer(page, What_caused="The image was deleted.")
    assert re.search(r"\d:\d\d", page.title())
    assert found_in(save(page, tmp_path / "again.html"), [reason]) == []


def test_a_stated_recovery_folds_the_steps_but_keeps_their_cautions(edit):
    document = make_document(recording_case("iso-deleted"))
    repairs = [replace(each, cautions=[CAUTION]) for each in document.repairs]
    page = edit(ReportWithActivity(replace(document, repairs=repairs)))
    commands = page.locator("#repair code:visible")
    assert commands.count() > 0
    press(page, "Status")
    answer(page, Status="recovered")
    assert commands.count() == 0
    assert CAUTION in page.locator("#repair").inner_text()
    assert "advised for the state at the end of the logs" in page.locator(".events ~ #repair").inner_text()


def test_the_copy_has_the_story_in_the_shown_time_zone(open_report, fenced):
    page = open_report(fenced, width=320)
    press(page, "Show UTC")
    text, formatted = copy(page, "Copy summary")
    story = page.locator(f"{STORY} :is(.words, .when)").filter(visible=True).all_text_contents()
    assert found_in(text, story) == found_in(formatted, story) == story
    assert "Times in UTC." in text
    assert "<table" in formatted
    assert "pvesr disable" in text
    assert found_in(text, [*page.locator(".files samp").all_text_contents(), "**", "###"]) == []
    assert is_own_output(text.encode())


def test_an_outage_is_stated_on_a_page_without_one_by_keyboard_on_a_phone(open_report, healthy):
    page = open_report(healthy, width=320)
    press(page, "State the outage")
    dialog = page.locator("dialog")
    dialog.get_by_label("What was out").select_option("*")
    dialog.get_by_label(CHANGE).press("Space")
    check_access(page)
    answer(page, Name="Web shop", Start="9:05", End="9:30", Headline="The web shop was down.")
    cells = page.locator(".impact tbody .words")
    assert cells.all_text_contents() == ["Web shop", "Unavailable", "09:05", "09:30", "25 min"]
    assert page.title() == "The web shop was down. (stated by the administrator)"
    assert "No failure" not in page.locator("main").inner_text()
    assert CHANGE in page.locator(".sequence").inner_text()
    assert page.locator(":focus").inner_text() == "State another outage"
    assert page.evaluate("document.documentElement.scrollWidth") <= 320
    box = page.get_by_role("button", name="Save").bounding_box()
    assert box["x"] + box["width"] <= 320
    check_access(page)
    page.emulate_media(color_scheme="dark")
    assert violations(page, COLOR_RULES) == []


def test_one_statement_replaces_the_story_of_another_outage(edit, open_report, small, tmp_path):
    page = edit(small)
    dialog, headline = page.locator("dialog"), words_of(page.locator("h1"))
    at = page.locator(".activity li", has_text=BACKUP).get_attribute("data-at")
    day, time = at[:10], at[11:16]
    press(page, "State another outage")
    dialog.get_by_label("What was out").select_option("*")
    assert dialog.get_by_label(BACKUP).is_checked() is False
    dialog.get_by_label(BACKUP).check()
    answer(page, Name="The shop", Effect="Slow", Start=time, Date=day, End="0:00")
    assert dialog.get_by_label("Date").last.evaluate("field => field.validationMessage").startswith("The end is before")
    answer(page, End="23:59", What_caused="The backup filled the link.", What_fixed="It was throttled.")
    save(page, tmp_path / "saved.html")
    saved = open_report(tmp_path / "saved.html", script=False)
    assert words_of(saved.locator("h1")) == f"The shop was slow from {time} until 23:59."
    date = datetime.date.fromisoformat(day)
    assert saved.locator(".about .day").inner_text() == f"{date:%A} {date.day} {date:%B %Y}"
    assert saved.locator(".sequence .when").all_text_contents() == [at[11:19]]
    shown = saved.locator("main").inner_text()
    assert found_in(shown, [headline, "filled the link", "throttled"]) == ["filled the link", "throttled"]
    assert saved.locator(f"{STORY} :is(.proofs, .draw, #repair)").count() == 0
    assert saved.locator(f"{STORY} .pane").count() == 0
    assert "Times without a date are on" in saved.locator("#appendix").text_content()


def test_a_stated_outage_proposes_only_the_work_on_its_subject_in_its_period(edit, small):
    page = edit(small)
    dialog, at = page.locator("dialog"), page.locator(".activity li", has_text=CHANGE).get_attribute("data-at")
    press(page, "State another outage")

    def proposed(subject, day):
        dialog.get_by_label("What was out").select_option(subject)
        dialog.get_by_label("Start").first.fill(at[11:16])
        dialog.get_by_label("Date").first.fill(day)
        return [text for text in (BACKUP, LOGIN, CHANGE) if dialog.get_by_label(text).is_checked()]

    assert proposed("node:alpha", at[:10]) == [CHANGE]
    assert proposed("web:alpha", at[:10]) == []
    assert proposed("node:alpha", "2030-01-01") == []


def test_the_other_activity_is_filtered_by_guest_and_node(edit, small):
    page = edit(small)
    fold = page.locator(".activity")
    fold.locator("summary").press("Enter")
    fold.get_by_label("Node").select_option("node:alpha")
    assert fold.locator("li:visible").count() == 2
    control(fold.locator("li", has_text=LOGIN))
    assert CHANGE in fold.locator("li:visible").inner_text()
    assert fold.locator(":focus").inner_text() == "Include"


def test_the_mark_of_a_cause_removes_nothing_and_what_a_cause_replaces_is_named_and_restored(edit, fenced):
    page = edit(fenced)
    headline, before = words_of(page.locator("h1")), page.evaluate(ALL_WORDS)
    question = words_of(page.locator("[data-kind=question]").first)
    for position, mark in enumerate(("Cause", "Cause")):
        control(page.locator(".sequence li").nth(position))
        answer(page, Mark=mark)
    press(page, "Status")
    answer(page, Status="recovered", Time="23:58")
    assert page.evaluate(ALL_WORDS) == before
    assert page.locator(".marked .mark").all_text_contents() == ["Cause", "Cause"]
    assert page.locator(".losses").is_hidden()
    press(page, "Cause and fix")
    answer(page, What_caused="A cable was pulled.", What_fixed="It was plugged in.")
    assert words_of(page.locator("h1 + p")) == "A cable was pulled."
    assert "because" not in page.title()
    assert page.locator("[data-kind=question], [data-kind=test]").count() == 0
    page.locator(".losses li", has_text=question).get_by_role("button").click()
    assert words_of(page.locator("[data-kind=question]")) == question
    page.locator(".losses li", has_text=headline).get_by_role("button").click()
    assert page.title() == headline
    press(page, "Status")
    answer(page, Status="ongoing")
    assert page.title() == f"{page.locator('h1 .words').text_content()} (edited)" != headline
    assert "because" in page.title()


def test_the_chart_loses_only_what_was_changed_and_the_editor_says_so(edit, fenced):
    page = edit(fenced)
    labels, row = page.locator("svg.wide path[data-of=labels]"), page.locator("[data-key=row1]")
    count = labels.count()
    remove(page, page.locator(".follow-up li").last)
    control(row)
    answer(page, What=f"{words_of(row)} and its shop")
    assert labels.count() == count > 1
    remove(page, page.locator(".sequence li", has_text="link").first)
    assert 0 < labels.count() < count
    assert page.locator(".losses li", has_text="Label in the chart").count() == count - labels.count()
    control(row)
    answer(page, Until="23:59")
    assert page.locator("[data-key=chart]").count() == 0
    page.locator(".losses li", has_text="Timeline chart").get_by_role("button").click()
    assert page.locator("[data-key=chart]").is_visible()


def test_an_added_impact_row_reaches_both_versions_and_can_be_removed_after_saving(edit, small, tmp_path):
    page = edit(small)
    rows = page.locator(".impact tbody tr:not(.proof)").count()
    press(page, "Add an impact")
    answer(page, What_was="VM 778 (shop)", Start="9:05", End="10:30")
    assert page.locator(".losses").is_hidden()
    for version in ("brief", "report"):
        show_version(page, version)
        assert page.locator(".impact tbody tr:not(.proof)").count() == rows + 1
        added = ["VM 778 (shop) (stated by the administrator)", "Down 09:05 10:30 1 h 25 min"]
        assert found_in(save(page, tmp_path / "saved.html"), added) == added
    page = edit(tmp_path / "saved.html")
    remove(page, page.locator(".impact tbody tr:not(.proof)").last)
    assert "VM 778" not in save(page, tmp_path / "again.html")


def test_a_page_saved_with_the_status_that_nothing_failed_asks_for_no_outage(edit, open_report, healthy, tmp_path):
    page = edit(healthy)
    press(page, "Status")
    answer(page, Status="no_failure", Headline="The alert was a false alarm.")
    save(page, tmp_path / "saved.html")
    saved = open_report(tmp_path / "saved.html")
    status = saved.locator(".status").inner_text()
    assert status.startswith("Nothing failed. (stated by the administrator)")
    assert "No failure found" not in status
    assert saved.title() == "The alert was a false alarm. (edited)"
    assert saved.locator(".offer").count() == 0


def test_several_rows_are_included_and_removed_at_once(edit, small):
    page = edit(small)
    press(page, "State another outage")
    dialog = page.locator("dialog")
    dialog.get_by_label("What was out").select_option(index=1)
    for text in (BACKUP, LOGIN, CHANGE):
        dialog.get_by_label(text).check()
    answer(page, Headline="The shop was down.")
    rows = page.locator(".sequence .words")
    before = rows.all_text_contents()
    assert found_in("".join(before), [BACKUP, LOGIN, CHANGE]) == [BACKUP, LOGIN, CHANGE]
    control(page.locator(".sequence li").nth(1))
    answer(page, "Remove this and all earlier rows")
    assert rows.all_text_contents() == before[2:]
    assert found_in(page.locator(".activity").text_content(), before[:2]) == before[:2]


def test_a_corrected_page_repeats_no_mark_or_status_and_keeps_no_removed_evidence(edit, fenced, tmp_path):
    page = edit(fenced)
    row, pane = page.locator("[data-key=row1]"), page.locator(f"{STORY} .pane")
    control(row)
    answer(page, What="The shop", Effect="Slow", Until="23:59")
    assert row.locator(".edited").count() == 1
    press(page, "Status")
    answer(page, Status="recovered", Time="23:59")
    assert page.locator(f"{STORY} .status").inner_text().count("Recovered") == 1
    assert page.locator("h1 .cite").count() == 1
    control(page.locator("h1"))
    answer(page, Text="The shop was slow.")
    assert page.locator("h1 .cite").count() == 0
    name = pane.get_attribute("id")
    control(pane)
    assert re.findall(f'(?:id="|#){name}\\b', save(page, tmp_path / "saved.html")) == []


def report_of(recording):
    return ReportWithActivity(make_document(recording_case(recording)))


def false_alarm():
    """Return a log with a harmless error on the evening before some routine work."""
    log = RepairLog()
    log.say(-4 * 3600, "systemd[1]: backup-agent.service: State 'stop-sigterm' timed out. Killing.")
    log.update(900, 100, "-cores 2")
    return log


def list_losses(page):
    return " ".join(page.locator(".losses li:visible").all_text_contents())


def test_a_stated_status_answers_the_doubts_about_the_outcome(edit, tmp_path):
    page = edit(report_of("shell-banner-breaks-replication"))
    doubts = [words_of(page.locator(f"{STORY} [data-kind=question]").first)]
    step, known = "Check whether replication job", words_of(page.locator(f"{STORY} [data-kind=state]").last)
    press(page, "Cause and fix")
    answer(page, What_caused="A banner was added.")
    press(page, "Status")
    answer(page, Status="unknown")
    assert found_in(page.locator(STORY).inner_text(), [*doubts, step]) == [*doubts, step]
    for status in ("ongoing", "recovered"):
        press(page, "Status")
        answer(page, Status=status)
        assert re.search(rf"At the end of the logs \(.+\):\s.*{known}", page.locator(f"{STORY} .status").inner_text())
        for version in ("brief", "report"):
            show_version(page, version)
            source = save(page, tmp_path / "saved.html")
            assert found_in(source, [*doubts, "Recovery not confirmed"]) == []
            # This check also names the fix.
            assert bool(found_in(source, [step])) == (status == "ongoing")


def test_an_ongoing_outage_needs_no_step_that_only_checks_for_its_end(edit, tmp_path):
    page, step = edit(report_of("root-login-disabled")), "Check whether replication job"
    assert step in page.locator("#repair").inner_text()
    press(page, "Status")
    answer(page, Status="ongoing")
    assert found_in(save(page, tmp_path / "saved.html"), [step]) == []


def test_nothing_failed_takes_the_false_alarm_and_its_day_off_the_page(edit, tmp_path):
    page = edit(ReportWithActivity(make_document(false_alarm().analyze())))
    headline, day = words_of(page.locator("h1")), page.locator(".about .day").inner_text()
    alarm, remark = words_of(page.locator("[data-alarm]")), words_of(page.locator(".lead [data-key]").first)
    others = page.locator(".sequence li:not([data-alarm]) .words").all_text_contents()
    assert others
    assert page.locator("#repair").count() == 1
    press(page, "Status")
    answer(page, Status="no_failure")
    assert page.title() == "No outage occurred. (edited)"
    assert page.locator(".sequence .words").all_text_contents() == others
    assert alarm in page.locator(".activity").text_content()
    assert page.locator("#repair").count() == 0
    assert found_in(list_losses(page), [remark, alarm]) == [remark, alarm]
    assert (day, page.locator(".about .day").inner_text()) == ("Friday 13 March 2026", "Saturday 14 March 2026")
    show_version(page, "brief")
    assert found_in(save(page, tmp_path / "brief.html"), [headline, remark, alarm, day]) == []
    show_version(page, "report")
    press(page, "Status")
    answer(page, "Use the original")
    assert (page.title(), page.locator(".about .day").inner_text()) == (headline, day)


def test_nothing_failed_keeps_a_page_that_found_no_failure(edit, healthy):
    page = edit(healthy)
    before = page.evaluate(ALL_WORDS)
    press(page, "Status")
    answer(page, Status="no_failure")
    assert page.evaluate(ALL_WORDS) == before


def test_a_stated_cause_can_leave_the_reason_in_the_headline(edit, fenced):
    page = edit(fenced)
    headline = page.title()
    press(page, "Cause and fix")
    assert "A blank field keeps" in page.locator("dialog").inner_text()
    page.get_by_label("Keep the reason in the headline").check()
    answer(page, What_caused="A cable was pulled.")
    assert page.title() == headline
    press(page, "Cause and fix")
    page.get_by_label("Keep the reason in the headline").uncheck()
    answer(page)
    assert "because" not in page.title()
    assert headline in list_losses(page)


def test_another_fix_replaces_the_suggested_one_but_a_confirmation_does_not(edit):
    page = edit(report_of("too-many-vcpus"))
    sentence, marks = page.locator(f"{STORY} [data-kind=fix]"), page.locator(".sequence .mark")
    text = words_of(sentence)
    control(page.locator("[data-fix]"))
    answer(page, Mark="Fix")
    assert words_of(sentence) == text
    press(page, "Undo")
    control(page.locator(".sequence li").last)
    answer(page, Mark="Fix")
    assert (sentence.count(), marks.all_text_contents()) == (0, ["Trigger", "Fix"])
    assert text in list_losses(page)
    press(page, "Undo")
    press(page, "Cause and fix")
    answer(page, What_fixed="A core was added.")
    assert (sentence.count(), marks.all_text_contents()) == (0, ["Trigger"])
    assert words_of(page.locator("header [data-key=fix]")) == "A core was added."


def test_a_stated_outage_names_what_it_removes_and_keeps_the_logs_of_its_period(edit, fenced):
    page = edit(fenced)
    pane, at = page.locator(f"{STORY} .pane"), page.locator(STORY).get_attribute("data-day")
    for day, has_logs in ((at[:10], True), ("2020-01-01", False)):
        press(page, "State another outage")
        answer(page, What_was_out="*", Name="The shop", Start=at[11:19], Date=day, End="23:59")
        assert "Timeline chart" in list_losses(page)
        assert ("Logs of all nodes" in list_losses(page), pane.count()) == (not has_logs, has_logs)
        if has_logs:
            assert not re.search(r"\d:\d\d", pane.locator("h2").inner_text())
        press(page, "Undo")


def test_restore_lists_what_earlier_edits_removed(edit, small):
    page = edit(small)
    text = remove(page, page.locator(".lead [data-key]").first)
    assert list_losses(page) == ""
    press(page, "Restore removed text")
    assert text in list_losses(page)
    page.locator(":focus").press("Enter")
    assert text in page.locator(".lead").first.text_content()


def test_the_log_filter_outlasts_a_dialog(edit, fenced):
    page = edit(fenced)
    pane = page.locator(f"{STORY} .pane")
    pane.get_by_label("Filter the log lines").fill("link")
    pane.locator(".node").first.uncheck()
    shown = pane.locator(".shown").inner_text()
    press(page, "Status")
    page.keyboard.press("Escape")
    assert page.locator("dialog").count() == 0
    assert pane.get_by_label("Filter the log lines").input_value() == "link"
    assert pane.locator(".shown").inner_text() == shown


def test_the_proposed_headline_is_a_sentence_for_any_effect(edit, small):
    page = edit(small)
    press(page, "State another outage")
    dialog = page.locator("dialog")
    dialog.get_by_label("Name").fill("The job")
    for effect, words in (("Down", "down"), ("Failed", "failing"), ("Packet loss", "affected (Packet loss)")):
        dialog.get_by_label("Effect").fill(effect)
        assert dialog.get_by_label("Headline").input_value() == f"The job was {words}."


RANDOM_EDIT = """([choices, text]) => {
  const pick = list => list[Math.floor(choices.pop() * list.length)];
  const all = selector => [...document.querySelectorAll(selector)].filter(each => !each.closest("[hidden]"));
  if (choices.pop() < 0.1) {
    const field = document.querySelector("[name=version]");
    field.value = pick(["report", "brief"]);
    field.dispatchEvent(new Event("change"));
  }
  pick(all(choices.pop() < 0.7 ? ".control" : ".tasks button:not([data-do=stateOutage]), [data-do=undo]")).click();
  const dialog = document.querySelector("dialog");
  if (!dialog) return;
  for (const field of all("dialog :is(textarea, input:not([type=date]), select)")) {
    if (field.matches("select")) field.value = pick([...field.options]).value;
    else if (field.type === "checkbox") field.checked = choices.pop() < 0.5;
    else if (field.pattern) field.value = `${Math.floor(choices.pop() * 24)}:15`;
    else if (field.required || choices.pop() < 0.7) field.value = text;
  }
  pick(all("dialog button").slice(0, -1)).click();
}"""
ALL_WORDS = """() => [...document.querySelectorAll("main > :first-child .words")].map(words => words.textContent)"""


@pytest.mark.parametrize("seed", seeds(8))
def test_after_random_edits_the_saved_files_say_what_the_screen_showed(edit, open_report, fenced, seed, tmp_path):
    generator, page, seen = random.Random(seed), edit(fenced), set()
    for number in range(20):
        seen.update(page.evaluate(ALL_WORDS))
        page.evaluate(RANDOM_EDIT, [[generator.random() for _ in range(40)], f"Typed <i>sentence</i> {number} here."])
        assert page.locator("dialog").count() == 0
    screens, sources = {}, {}
    for version in ("report", "brief"):
        show_version(page, version)
        screens[version] = page.locator("main").text_content()
        sources[version] = save(page, tmp_path / f"{version}.html")
        saved = open_report(tmp_path / f"{version}.html", script=False)
        assert saved.evaluate(WITHOUT_CONTROLS) == page.evaluate(WITHOUT_CONTROLS)
    # A headline that nobody reworded keeps the forms that a later cause or status needs.
    forms = page.locator("h1 > span").evaluate("title => Object.values(title.dataset)")
    assert len(forms) == 1 or "Typed" not in page.title()
    sentences = [text for text in seen if text.endswith(".") and text not in forms]
    on_screen = found_in("".join(screens.values()).replace("<", "&lt;"), sentences)
    assert set(found_in(sources["report"] + sources["brief"], sentences)) <= set(on_screen)
