"""An outage that the administrator states gets a whole page."""

import datetime
import re
from pathlib import Path

import pytest
from axe_core import AXE, COLOR_RULES, needed, violations
from editing import (
    BACKUP,
    CHANGE,
    LOGIN,
    STORY,
    answer,
    control,
    fenced,
    field,
    found_in,
    healthy,
    notices,
    open_activity,
    press,
    remove,
    report_of,
    save,
    shown,
    small,
    words_of,
)
from support.shared_cases import shared_case

from pveforensics.case.document import make_document

pytestmark = pytest.mark.browser

EPISODES = Path(__file__).parents[1] / "drills/episodes/customers-3"


def check_access(page):
    needed(AXE)
    assert violations(page) == []


def test_an_outage_is_stated_on_a_page_without_one_by_keyboard_on_a_phone(open_report):
    page = open_report(healthy(), width=320)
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
    assert page.locator(":focus").inner_text() == "Change the outage"
    assert page.evaluate("document.documentElement.scrollWidth") <= 320
    assert page.get_by_role("img", name="The rows of the Impact table over time").is_visible()
    box = page.get_by_role("button", name="Save").bounding_box()
    assert box["x"] + box["width"] <= 320
    check_access(page)
    page.emulate_media(color_scheme="dark")
    assert violations(page, COLOR_RULES) == []


def time_of(page, text):
    """Return the date and the time of a row of the other activity, as its dialog shows them."""
    open_activity(page)
    page.locator(".activity li", has_text=text).get_by_role("button", name="Edit").press("Enter")
    day, time = field(page, "Date").input_value(), field(page, "Time").input_value()
    answer(page, "Cancel")
    return day, time[:5]


def test_one_statement_replaces_the_story_of_another_outage(edit, open_report, tmp_path):
    page = edit(small())
    dialog, headline = page.locator("dialog"), words_of(page.locator("h1"))
    day, time = time_of(page, BACKUP)
    press(page, "State another outage")
    dialog.get_by_label("What was out").select_option("*")
    assert dialog.get_by_label(BACKUP).is_checked() is False
    dialog.get_by_label(BACKUP).check()
    answer(page, Name="The shop", Effect="Slow", Start=time, Date=day, End="0:00")
    assert "The end is before the start" in shown(page, "dialog")
    answer(page, End="23:59", What_caused="The backup filled the link.", What_fixed="It was throttled.")
    save(page, tmp_path / "saved.html")
    saved = open_report(tmp_path / "saved.html", script=False)
    assert words_of(saved.locator("h1")) == f"The shop was slow from {time} until 23:59."
    date = datetime.date.fromisoformat(day)
    assert saved.locator(".about .day").inner_text() == f"{date:%A} {date.day} {date:%B %Y}"
    assert shown(saved, ".sequence .when").startswith(time)
    assert found_in(shown(saved), [headline, "filled the link", "throttled"]) == ["filled the link", "throttled"]
    assert shown(saved, "#repair, .lines") == ""
    assert "The shop" in shown(saved, ".draw")
    saved.locator("#appendix > summary").click()
    assert "Times without a date are on" in shown(saved, "#appendix")


def test_a_stated_outage_proposes_only_the_work_on_its_subject_in_its_period(edit):
    page = edit(small())
    dialog, (day, time) = page.locator("dialog"), time_of(page, CHANGE)
    press(page, "State another outage")

    def proposed(subject, day):
        dialog.get_by_label("What was out").select_option(subject)
        dialog.get_by_label("Start").first.fill(time)
        dialog.get_by_label("Date").first.fill(day)
        return [text for text in (BACKUP, LOGIN, CHANGE) if dialog.get_by_label(text).is_checked()]

    assert proposed("node:alpha", day) == [CHANGE]
    assert proposed("web:alpha", day) == []
    assert proposed("node:alpha", "2030-01-01") == []


def test_several_rows_are_included_and_moved_at_once(edit):
    page = edit(small())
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
    answer(page, "Move with all earlier rows")
    assert rows.all_text_contents() == before[2:]
    open_activity(page)
    assert found_in(shown(page, ".activity"), before[:2]) == before[:2]


@pytest.mark.parametrize("is_same", [True, False])
def test_a_stated_outage_has_the_logs_of_its_period_and_lists_a_displaced_one_as_other_downtime(edit, is_same):
    page = edit(fenced())
    control(page.locator(".impact tbody tr").first)
    day, time = field(page, "Date").input_value(), field(page, "From").input_value()
    answer(page, "Cancel")
    press(page, "State another outage")
    answer(page, What_was_out="*", Name="The shop", Start=time, Date=day if is_same else "2020-01-01", End="23:59")
    assert "The chart of the analysis" in notices(page)
    assert "The shop" in shown(page, ".draw")
    assert page.locator(f"{STORY} .lines").is_visible() == is_same
    assert ("lost the cluster network" in shown(page, ".other-downtime")) != is_same


def test_a_stated_outage_outside_of_the_excerpts_has_the_lines_of_its_rows(edit, tmp_path):
    page = edit(fenced())
    text = words_of(page.locator(".sequence li").first)
    page.locator(".sequence .cite").first.click()
    line = page.locator(".proof:visible samp").first.inner_text()
    press(page, "State another outage")
    field(page, "What was out").select_option("*")
    page.locator("dialog").get_by_label(text).first.uncheck()
    page.locator("dialog").get_by_label(text).first.check()
    answer(page, Name="The shop", Start="9:05", Date="2020-01-01")
    assert line in shown(page, "section:has(h2:text('Logs'))")
    save(page, tmp_path / "saved.html")
    page = edit(tmp_path / "saved.html")
    remove(page, page.locator(".sequence li", has_text=text).first)
    assert line not in shown(page)


def test_a_stated_outage_follows_its_status_and_reopens_with_its_values_also_after_saving(edit, tmp_path):
    page = edit(healthy())
    press(page, "State the outage")
    answer(page, What_was_out="*", Name="The shop", Start="3:33", End="3:35", What_caused="A rule.")
    for end, length in (("03:50", "17 min"), ("04:33", "1 h")):
        press(page, "Status")
        answer(page, Time="3:10")
        assert "That is before the outage began" in shown(page, "dialog")
        answer(page, Time=end)
        assert words_of(page.locator("h1")) == f"The shop was unavailable from 03:33 until {end}."
        assert f"03:33 {end} {length}" in shown(page, ".impact")
        press(page, "Change the outage")
        values = [field(page, label).input_value() for label in ("Name", "Start", "End", "What caused")]
        assert values == ["The shop", "03:33", end, "A rule."]
        answer(page)
        save(page, tmp_path / f"{length}.html")
        page = edit(tmp_path / f"{length}.html")
    control(page.locator(".impact tbody tr"))
    answer(page, Status="ongoing")
    assert shown(page, "h1").startswith("The shop has been unavailable since 03:33.")
    assert shown(page, ".status").startswith("Ongoing.")


def test_the_status_dialog_shows_a_typed_headline_because_its_words_cannot_follow(edit):
    page = edit(healthy())
    press(page, "State the outage")
    answer(page, What_was_out="*", Name="Shop", Start="3:33", End="3:35", Headline="Out until 03:35 (2 min).")
    press(page, "Status")
    field(page, "Time").fill("3:50")
    assert field(page, "Headline").input_value() == "Out until 03:35 (2 min)."
    answer(page)
    assert "The headline still has “03:35” and “2 min”" in notices(page)
    press(page, "Status")
    assert "Nothing failed" not in field(page, "Status").inner_text()
    answer(page, Status="ongoing", Headline="Still out.")
    assert shown(page, "h1").startswith("Still out.")
    assert "The headline" not in notices(page)


def test_stating_the_outage_that_was_found_keeps_its_list_its_marks_and_its_advice(edit):
    page = edit(report_of("too-many-vcpus"))
    kept = ".sequence :is(.words, .mark), .follow-up"
    before, row = shown(page, kept), page.locator(".impact tbody tr").first
    guest = words_of(row)
    control(row)
    day, start, end = (field(page, label).input_value() for label in ("Date", "From", "Until"))
    answer(page, "Cancel")
    press(page, "State another outage")
    field(page, "What was out").select_option(label=guest)
    answer(page, Start=start, Date=day, End=end)
    assert "Likely fix" in before
    assert shown(page, kept) == before


def test_the_dialog_points_to_the_page_that_a_subject_already_has(edit):
    page = edit(make_document(shared_case(EPISODES / "05-stop-mode-job-in-office-hours" / "cluster.tgz")))
    press(page, "State another outage")
    pointer = page.locator("dialog .hint")
    field(page, "What was out").select_option("ct:411")
    assert "select it in the list “Outage”: “CT 411" in " ".join(pointer.inner_text().split())
    field(page, "What was out").select_option("vm:402")
    assert not pointer.is_visible()


def test_a_logged_stop_becomes_the_outage_with_its_times_and_the_other_stops_stay(edit):
    page = edit(fenced())
    for fold in page.locator(".other-downtime summary").all():
        fold.click()
    rows = page.locator(".downtime tbody tr:visible")
    before = rows.all_inner_texts()
    guest = next(name for name in rows.locator("th .words").all_inner_texts() if re.fullmatch(r"\w\w \d+ \S+", name))
    press(page, "State another outage")
    field(page, "What was out").select_option(label=guest)
    field(page, "Use a logged period").select_option(index=1)
    start = field(page, "Start").input_value()
    answer(page)
    assert start in shown(page, "h1")
    assert [guest in text for text in set(before) - set(rows.all_inner_texts())] == [True]


@pytest.mark.parametrize(("report", "is_kept"), [(fenced, False), (healthy, True)])
def test_a_stated_outage_drops_the_state_of_the_guests_of_a_recovered_one(edit, report, is_kept):
    page = edit(report())
    state = words_of(page.locator(".status [data-kind=state]").last)
    press(page, re.compile("^State (the|another) outage"))
    answer(page, What_was_out="*", Name="The shop", Start="3:33", End="3:35")
    assert (state in shown(page, ".status")) == is_kept
    assert ("At the end of the logs" in shown(page, ".status")) == is_kept
    assert (state in notices(page)) != is_kept
