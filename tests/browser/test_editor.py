"""The editor loses no work and keeps nothing that was removed: in the saved file, the brief and the copies."""

import re

import pytest
from editing import (
    ACCOUNT,
    BACKUP,
    CHANGE,
    CLIENT,
    IS_UNSAVED,
    LOGIN,
    MARKUP,
    STORY,
    answer,
    control,
    copy,
    fenced,
    field,
    found_in,
    include,
    notices,
    open_activity,
    press,
    remove,
    report_of,
    save,
    show_version,
    shown,
    small,
    words_of,
)
from log_cases import many_with_logs
from printout import pdf_text

from pveforensics.report.brief.html import brief_html
from pveforensics.report.page_seal import SAVED_FORMAT, is_saved_by_editor
from pveforensics.sources.saved_text.own_outputs import is_own_output

pytestmark = pytest.mark.browser


def test_a_corrected_report_is_saved_reopened_and_edited_again(edit, open_report, tmp_path):
    page = edit(fenced())
    headline = words_of(page.locator("h1"))
    gone = [words_of(page.locator("[data-kind=question]").first), remove(page, page.locator(".follow-up li").last)]
    gone.append(remove(page, page.locator(".sequence li").first))
    row = words_of(page.locator(".sequence li").first)
    control(page.locator(".sequence li").first)
    row += " It was checked."
    answer(page, "Move to Other activity", What_happened=row)
    include(page, CHANGE)
    press(page, "Cause and fix")
    answer(page, What_caused=f"A cable was pulled. {MARKUP}", Headline="The node restarted itself.")
    press(page, "Add an event")
    answer(page, Time="7:30", What_happened="The rack was moved.", Mark="Cause")
    press(page, "Ticket and note")
    answer(page, Ticket="INC 7/1", Note="First line\nSecond line")
    assert "because" in headline
    assert "because" not in page.title()
    assert page.evaluate(IS_UNSAVED)
    assert row in shown(page, ".activity")
    page.locator(".activity summary").press("Enter")
    screen = shown(page)

    source = save(page, tmp_path / "saved.html")
    assert not page.evaluate(IS_UNSAVED)
    assert page.evaluate("localStorage.length + sessionStorage.length") == 0
    assert found_in(source, [headline, *gone]) == []
    assert (is_saved_by_editor(source.encode()), is_own_output(source.encode())) == (True, True)
    assert f'content="{SAVED_FORMAT}"' in source
    static = open_report(tmp_path / "saved.html", script=False)
    assert shown(static) == screen
    for words in (MARKUP, "Ticket INC 7/1", "07:30 The rack was moved. (stated by the administrator) Cause"):
        assert words in screen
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
    assert row in shown(page, ".sequence")
    page.locator(".sequence .cite").first.click()
    assert page.locator(".proof:visible").count() == 1


def test_leaving_asks_until_the_report_with_the_edits_is_saved(edit, tmp_path):
    page = edit(small())
    press(page, "Ticket and note")
    assert not page.evaluate(IS_UNSAVED)
    field(page, "Note").fill("Call the customer.")
    assert page.evaluate(IS_UNSAVED)
    answer(page)
    page.get_by_role("button", name="Undo").dblclick()
    assert "Call the customer." not in shown(page)
    press(page, "Redo")
    assert "Call the customer." in shown(page)
    show_version(page, "brief")
    save(page, tmp_path / "brief.html")
    assert "Save the report too" in shown(page, ".bar")
    assert page.evaluate(IS_UNSAVED)
    show_version(page, "report")
    save(page, tmp_path / "report.html")
    assert not page.evaluate(IS_UNSAVED)


@pytest.mark.parametrize("leave", ["Escape", "Back", "Cancel"])
def test_a_dialog_with_typed_text_is_left_only_after_a_question(edit, leave):
    page = edit(small())
    press(page, "Ticket and note")
    field(page, "Note").fill("Call the customer.")
    for discards in (False, False, True):
        asked = f"new Promise(done => {{ window.confirm = () => (done(), {str(discards).lower()}); }})"
        page.evaluate(f"() => {{ window.asked = {asked}; }}")
        if leave == "Escape":
            page.keyboard.press("Escape")
        elif leave == "Cancel":
            answer(page, "Cancel")
        else:
            page.evaluate("history.back()")
        page.evaluate("asked")
        assert page.locator("dialog").is_visible() != discards


def test_another_outage_has_its_chart_and_logs_and_keeps_the_ticket_and_the_note(edit, open_report, tmp_path):
    page = edit(many_with_logs())
    press(page, "Ticket and note")
    answer(page, Ticket="4711", Note="Call the customer.")
    leading = page.title()
    page.locator(".tasks select").last.select_option(index=1)
    other = page.title()
    save(page, tmp_path / "saved.html")
    assert not page.evaluate(IS_UNSAVED)
    saved = open_report(tmp_path / "saved.html", script=False)
    expected = ["Ticket 4711", other, "Call the customer.", "Timeline"]
    assert found_in(shown(saved), [*expected, leading]) == expected
    assert saved.locator(".lines").is_visible()


def test_a_removed_row_is_gone_even_after_a_rewording_and_can_be_restored(edit, tmp_path):
    page = edit(small())
    include(page, CHANGE)
    row = page.locator(".sequence li", has_text="VM 105")
    control(row)
    answer(page, What_happened="Somebody touched VM 105.")
    remove(page, row)
    page.locator(".activity li", has_text=BACKUP).get_by_role("button", name="Edit").press("Enter")
    answer(page, "Remove")
    assert found_in(save(page, tmp_path / "saved.html"), [CHANGE, "Somebody touched", BACKUP]) == []
    assert "1 event." in shown(page, ".activity summary")
    press(page, "Restore removed text")
    page.locator(".notices li", has_text="Somebody touched").get_by_role("button").click()
    assert "Somebody touched VM 105." in shown(page, ".sequence")


def test_the_editor_says_where_a_removed_name_remains_and_removes_it_there(edit, tmp_path):
    page = edit(small())
    naming = page.locator(f"{STORY} :is(.lead, .events) .words", has_text="bo@pve")
    assert naming.first.is_visible()
    while naming.count():
        naming.first.click()
        answer(page, "Remove")
    assert "Quoted log lines still name bo@pve" in notices(page)
    press(page, re.compile("Remove the logs"))
    source = save(page, tmp_path / "saved.html")
    assert ("bo@pve" in source, 'class="line"' in source) == (False, False)
    assert notices(page) == ""


def test_the_brief_and_both_copies_follow_the_edits_without_accounts(edit, tmp_path):
    page = edit(small())
    for text in (CHANGE, LOGIN):
        include(page, text)
    control(page.locator(".sequence li", has_text=CHANGE))
    answer(page, What_happened=f"{ACCOUNT} disabled the start at boot, as Kofi confirms.", Mark="Cause")
    gone = [remove(page, page.locator(".lead [data-key]").first), "-onboot 0"]
    for form in copy(page):
        assert found_in(form, [*gone, BACKUP]) == []
        assert (
            len(found_in(form, [ACCOUNT, CLIENT, "confirms. (edited)", "[Cause] (marked by the administrator)"])) == 4
        )
    assert found_in(save(page, tmp_path / "report.html"), gone) == []
    for editor in (page, edit(tmp_path / "report.html")):
        show_version(editor, "brief")
        brief = save(editor, tmp_path / "brief.html")
        for form in (brief, *copy(editor), "".join(pdf_text(editor.pdf(display_header_footer=True)))):
            assert found_in(form.lower(), ["kofi", "root@pam", CLIENT, LOGIN, BACKUP.lower()]) == []
            assert found_in(form, gone) == []
            assert found_in(form, ["[account] disabled the start at boot, as [account] confirms"])
        assert re.findall(r"<script|<button|<template| hidden=", brief) == []
        assert is_saved_by_editor(brief.encode())


def test_an_edit_in_the_brief_keeps_the_names_of_the_report_and_brings_none_into_the_brief(edit):
    page = edit(small())
    press(page, "Cause and fix")
    answer(page, What_caused=f"{ACCOUNT} and helpdesk@pve changed it from {CLIENT}.")
    show_version(page, "brief")
    control(page.locator("[data-key=cause]"))
    answer(page, What_caused=f"{field(page, 'What caused').input_value()} Twice.")
    assert "[account] and [account] changed it from [address]. Twice." in shown(page)
    show_version(page, "report")
    assert f"{ACCOUNT} and helpdesk@pve changed it from {CLIENT}. Twice." in shown(page)


def test_an_unedited_brief_is_the_static_one(open_report, tmp_path):
    page = open_report(fenced())
    press(page, "Brief")
    assert not page.evaluate(IS_UNSAVED)
    save(page, tmp_path / "saved.html")
    (tmp_path / "static.html").write_text(brief_html(fenced()), encoding="utf-8")
    saved, static = (open_report(tmp_path / name) for name in ("saved.html", "static.html"))
    assert saved.locator("main").inner_text() == static.locator("main").inner_text()
    assert len(pdf_text(saved.pdf(format="Letter"))) <= 2


def test_the_copy_has_the_story_in_the_shown_time_zone(open_report):
    page = open_report(fenced(), width=320)
    press(page, "Show UTC")
    text, formatted = copy(page, "Copy summary")
    story = page.locator(f"{STORY} :is(.words, .when):not(.pane *)").filter(visible=True).all_text_contents()
    assert found_in(text, story) == found_in(formatted, story) == story
    assert "Times in UTC." in text
    assert "<table" in formatted
    assert "pvesr disable" in text
    assert found_in(text, [*page.locator(".files samp").all_text_contents(), "**", "###"]) == []
    assert is_own_output(text.encode())


def test_a_note_of_several_lines_is_typed_and_copied_as_such(edit):
    page = edit(small())
    press(page, "Ticket and note")
    field(page, "Note").press_sequentially("One\nTwo")
    field(page, "Note").press("Control+Enter")
    text, formatted = copy(page)
    assert ("One\nTwo" in text, "One<br>Two" in formatted) == (True, True)


def test_a_blank_event_is_refused_with_the_reason(edit):
    page = edit(small())
    press(page, "Add an event")
    answer(page, Time="7:30", What_happened="  ")
    assert "Fill in “What happened”." in shown(page, "dialog")
    answer(page, Time="7.30", What_happened="The rack was moved.")
    assert "“7.30” is no time" in shown(page, "dialog")


def test_ok_in_an_untouched_dialog_changes_nothing(edit):
    page = edit(fenced())
    before = shown(page)
    for item in ("h1", ".status", ".impact tbody tr", ".sequence li", ".follow-up li", ".chart-labels li"):
        control(page.locator(item).first)
        answer(page)
    press(page, "Cause and fix")
    answer(page)
    assert shown(page) == before
    assert page.get_by_role("button", name="Undo").is_disabled()


def test_restore_lists_what_earlier_edits_removed(edit):
    page = edit(small())
    text = remove(page, page.locator(".lead [data-key]").first)
    assert notices(page) == ""
    press(page, "Restore removed text")
    assert text in notices(page)
    page.locator(":focus").press("Enter")
    assert text in shown(page, ".lead")


def test_a_link_opens_its_lines_in_order_of_time_and_the_search_finds_a_copied_one(open_report):
    page = open_report(fenced())
    for link in page.locator(f"{STORY} :is(h1, .impact) .cite").all():
        link.click()
    for proof in page.locator(".proof:visible").all():
        times = re.findall(r"(?m)^\d\d:\d\d:\d\d", proof.inner_text())
        assert times == sorted(times)
    page.locator(".proof:visible span:has(> a)", has_text=re.compile(r"\[\d+\]: ")).first.select_text()
    copied = page.evaluate("getSelection().toString()")
    page.locator(f"{STORY} .pane").get_by_label("Filter the log lines").fill(copied)
    assert "Showing 1 of" in page.locator(f"{STORY} .shown").inner_text()


def test_the_copy_has_no_heading_for_other_downtime_without_a_row(open_report):
    report = report_of("too-many-vcpus")
    report.downtime = []
    page = open_report(report)
    assert shown(page, f"{STORY} .other-downtime").startswith("Other downtime")
    assert not re.search(r"OTHER DOWNTIME\s+(EVIDENCE|$)", copy(page, "Copy summary")[0])


def test_the_log_filter_outlasts_a_dialog(edit):
    page = edit(fenced())
    pane = page.locator(f"{STORY} .pane")
    pane.get_by_label("Filter the log lines").fill("link")
    pane.locator(".node").first.uncheck()
    shown = pane.locator(".shown").inner_text()
    press(page, "Status")
    page.keyboard.press("Escape")
    assert page.locator("dialog").count() == 0
    assert pane.get_by_label("Filter the log lines").input_value() == "link"
    assert pane.locator(".shown").inner_text() == shown


@pytest.mark.parametrize("is_editing", [False, True])
def test_the_other_activity_is_filtered_by_guest_and_node(open_report, edit, is_editing):
    page = (edit if is_editing else open_report)(small())
    open_activity(page)
    fold = page.locator(".activity")
    fold.get_by_label("Node").select_option("node:alpha")
    assert found_in(shown(fold, "li"), [BACKUP, LOGIN, CHANGE]) == [LOGIN, CHANGE]
    if is_editing:
        control(fold.locator("li", has_text=LOGIN))
        assert fold.locator(":focus").inner_text() == "Include"
    else:
        fold.get_by_label("Guest").select_option("vm:105")
    assert found_in(shown(fold, "li"), [BACKUP, LOGIN, CHANGE]) == [CHANGE]
