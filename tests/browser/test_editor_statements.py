"""The rest of the page follows a stated cause, fix, status or time."""

import datetime
import re
from pathlib import Path

import pytest
from editing import (
    STORY,
    ReportWithActivity,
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
    show_version,
    shown,
    small,
    words_of,
)
from msgspec.structs import replace
from support.bundles.repair_logs import RepairLog
from support.shared_cases import shared_case
from test_labels import faults

from pveforensics.case.document import make_document
from pveforensics.report.impact_table import time_cell
from pveforensics.report.phrases import time_us
from pveforensics.timebase import HOUR, MINUTE, rfc3339

pytestmark = pytest.mark.browser


def test_a_stated_status_changes_the_table_and_the_labels_and_points_to_the_headline(edit):
    page = edit(report_of("iso-deleted"))
    headline, state = words_of(page.locator("h1")), words_of(page.locator(".status [data-kind=state]").first)
    lasting = ["Ongoing", "Still affected"]
    assert found_in(shown(page, STORY), lasting) == lasting
    assert page.locator("#repair").is_visible()
    press(page, "Status")
    answer(page, Status="recovered", Time="23:58")
    assert found_in(shown(page, ".impact, .alert"), lasting) == []
    assert "23:58" in shown(page, ".impact")
    status = shown(page, ".status")
    assert re.search(r"23:58 \S+\. \(stated by the administrator\) At the end of the logs \(.+\): Ongoing", status)
    assert state in status
    assert shown(page, "h1") == headline
    remove(page, page.locator(".status > span", has_text="At the end of the logs"))
    assert "Ongoing" not in shown(page, ".status")
    assert f"The headline was written for another status: {headline}" in notices(page)
    press(page.locator(".notices"), re.compile("^Edit: The headline"))
    answer(page, Text="The VM could not be started.")
    assert "The headline" not in notices(page)
    press(page, "Undo")
    press(page, "Undo")
    press(page, "Undo")
    assert found_in(shown(page, STORY), lasting) == lasting
    assert notices(page) == ""


def test_a_changed_time_changes_the_duration_the_status_and_the_chart(edit, open_report, tmp_path):
    page = edit(fenced())
    old = words_of(page.locator(".lead > span", has_text="down for"))
    control(page.locator(".impact tbody tr").first)
    start = datetime.datetime.fromisoformat(f"2026-01-01T{field(page, 'From').input_value()}Z")
    answer(page, Until=f"{start - datetime.timedelta(minutes=5):%H:%M}")
    assert "The end is before the start" in shown(page, "dialog")
    end = f"{start + datetime.timedelta(minutes=40):%H:%M}"
    answer(page, Until=f"{end}:{start:%S}")
    for version in ("brief", "report"):
        show_version(page, version)
        assert re.search(rf"{end}:\d\d (about |up to |at least )?40 min", shown(page, ".impact tbody tr"))
        assert f"Recovered at {end}" in shown(page, "header")
        assert old in notices(page)
        assert page.get_by_role("img", name="The rows of the Impact table over time").is_visible()
    save(page, tmp_path / "saved.html")
    saved = open_report(tmp_path / "saved.html")
    ticks = shown(saved, ".bars svg:last-child text")
    press(saved, "Show UTC")
    assert set(shown(saved, ".bars svg:last-child text").split()).isdisjoint(ticks.split())
    page.locator(".impact tbody .words").first.click()
    assert field(page, "Until").input_value() == f"{end}:{start:%S}"
    answer(page, "Use the original")
    assert ("stated by" in shown(page, ".status"), notices(page)) == (False, "")


def flapping():
    """Return a report whose headline counts three outages, which are the periods of its only row."""
    report = report_of("too-many-vcpus")
    row, (title, *others) = report.story.impact[0], report.story.statements
    start_us = time_us(row.periods[0].start) // HOUR * HOUR
    edges = [rfc3339(start_us + minutes * MINUTE) for minutes in range(0, 30, 5)]
    periods = [
        replace(row.periods[0], start=start, end=end) for start, end in zip(edges[::2], edges[1::2], strict=True)
    ]
    first, last = (time_cell(edge, "exact") for edge in (edges[0], edges[-1]))
    row = replace(row, effect="Down 3 times", start=first, until=last, duration="15 min in all", periods=periods)
    title = replace(title, text=f"VM 100 went down 3 times between {first} and {last}.", phrases=[], short="")
    report.story = replace(report.story, impact=[row], statements=[title, *others])
    return report


def test_a_row_is_edited_period_by_period_and_the_headline_only_gets_a_notice(edit):
    page = edit(flapping(), width=360)
    row, dialog, headline = page.locator(".impact tbody tr").first, page.locator("dialog"), shown(page, "h1")
    control(row)
    end = dialog.get_by_label("Until").last.input_value()
    assert not field(page, "Duration").is_editable()
    dialog.get_by_label("Until").last.fill(f"{end}:01")
    answer(page)
    assert (shown(page, "h1"), "The headline" in notices(page)) == (headline, False)
    control(row)
    for number in (2, 3):
        dialog.get_by_label(f"Count period {number} of 3").uncheck()
    answer(page)
    assert re.search(r"Down \S+:00 \S+:05 5 min$", shown(row, "td"))
    assert page.locator(".bars rect").count() == 1
    assert shown(page, "h1") == headline
    assert f"The headline still has “{end}” and “3 times”" in notices(page)

    page.locator(".activity summary").focus()
    for _ in range(12):
        page.keyboard.press("Shift+Tab")
        assert page.locator(":focus").bounding_box()["y"] >= page.locator(".bar").bounding_box()["height"]
    press(page, "Dismiss")
    press(page, "Ticket and note")
    answer(page, Note="Checked.")
    assert notices(page) == ""


def test_the_status_dialog_opens_with_the_logged_time_and_refuses_one_before_the_outage(edit):
    page = edit(fenced())
    logged = re.search(r"Recovered at (\d\d:\d\d)", shown(page, ".status"))[1]
    press(page, "Status")
    assert field(page, "Time").input_value().startswith(logged)
    answer(page, Date="2020-01-01")
    assert "That is before the outage began" in shown(page, "dialog")
    answer(page, Date="2999-01-01")
    assert "2999-01-01 is in the future" in shown(page, "dialog")


def test_an_event_that_is_marked_as_the_cause_ends_the_question_and_its_checks(edit):
    page = edit(fenced())
    headline, question = page.title(), words_of(page.locator("[data-kind=question]").first)
    press(page, "Add an event")
    answer(page, Time="7:30", What_happened="The rack was moved.", Mark="Cause")
    assert found_in(shown(page), [question, "Still unknown"]) == []
    assert page.title() == headline
    remove(page, page.locator(".sequence li", has_text="The rack"))
    assert question in shown(page)


def test_what_a_stated_cause_replaces_is_named_and_restored(edit):
    page = edit(fenced())
    headline, question = page.title(), words_of(page.locator("[data-kind=question]").first)
    press(page, "Cause and fix")
    answer(page, What_caused="A cable was pulled.", What_fixed="It was plugged in.")
    assert shown(page, ".lead").startswith("Cause: A cable was pulled.")
    assert page.title() == headline
    assert "The headline may not agree with your cause" in notices(page)
    assert question not in shown(page)
    page.locator(".notices li", has_text=question).get_by_role("button").click()
    assert question in shown(page)
    press(page, "Cause and fix")
    answer(page, Headline="The node was fenced.")
    assert (page.title(), notices(page)) == ("The node was fenced. (edited)", "")


def labels_of(page):
    return shown(page, ".draw svg text").replace(" ", "")


@pytest.mark.parametrize("width", [1280, 360])
def test_a_label_goes_only_with_its_own_row_and_can_be_reworded(edit, width):
    page = edit(fenced(), width=width)
    labels = [text.replace(" ", "") for text in page.locator(".chart-labels .words").all_inner_texts()]
    control(page.locator("h1"))
    answer(page, Text="The node restarted itself.")
    assert found_in(labels_of(page), labels) == labels
    assert notices(page) == ""
    remove(page, page.locator(".sequence li", has_text="lost quorum").first)
    lost = [label for label in labels if label not in labels_of(page)]
    assert ["lostquorum" in label for label in lost] == [True]
    assert "Label in the chart" in notices(page)
    typed = "The switch in the second rack lost its power, and with it every port that this node had. " * 2
    control(page.locator(".chart-labels li").last)
    answer(page, Text=typed)
    assert f"{typed}(edited)".replace(" ", "") in labels_of(page)
    assert faults(page) == []
    heading, chart = (page.locator(f".draw > {part}:visible").bounding_box() for part in ("h2", "svg"))
    tops = [text.bounding_box()["y"] for text in page.locator(".draw svg:visible text").all()]
    assert heading["y"] < chart["y"] <= min(tops) + 1


def test_an_added_impact_row_reaches_both_versions_and_can_be_removed_after_saving(edit, tmp_path):
    page = edit(small())
    press(page, "Add an impact")
    answer(page, What="VM 778 (shop)", Effect="Down", From="9:05", Until="10:30")
    for version in ("brief", "report"):
        show_version(page, version)
        added = ["VM 778 (shop) (stated by the administrator)", "Down 09:05 10:30 1 h 25 min"]
        assert found_in(shown(page, ".impact"), added) == added
        assert found_in(save(page, tmp_path / "saved.html"), added) == added
    page = edit(tmp_path / "saved.html")
    remove(page, page.locator(".impact tbody tr:not(.proof)").last)
    assert "VM 778" not in save(page, tmp_path / "again.html")


def test_a_row_of_the_other_downtime_is_changed_added_and_removed_with_the_totals(edit, tmp_path):
    page = edit(fenced())
    for fold in page.locator(".other-downtime summary").all():
        fold.click()
    rows = page.locator(".downtime tbody tr")
    assert "Availability" in shown(page, ".other-downtime")
    control(rows.first)
    answer(page, Reason="The vendor swapped a fan.")
    assert "The vendor swapped a fan. (edited)" in shown(page, ".downtime")
    assert "Availability" in shown(page, ".other-downtime")
    start = words_of(rows.last) + rows.last.locator("td").first.inner_text()
    remove(page, rows.last)
    assert "The totals of all guests" in notices(page)
    press(page, "Add other downtime")
    answer(page, What="VM 778", Reason="Patch day", From="9:05", Until="9:20")
    assert re.search(r"VM 778 \(stated by the administrator\) \d+ \w+ 09:05 15 min Patch day", shown(page, ".downtime"))
    assert found_in(save(page, tmp_path / "saved.html"), [start, "Availability is the share"]) == []


def test_a_page_saved_with_the_status_that_nothing_failed_asks_for_no_outage(edit, open_report, tmp_path):
    page = edit(healthy())
    press(page, "Status")
    answer(page, Status="no_failure", Headline="The alert was a false alarm.")
    save(page, tmp_path / "saved.html")
    saved = open_report(tmp_path / "saved.html")
    status = saved.locator(".status").inner_text()
    assert status.startswith("Nothing failed. (stated by the administrator)")
    assert "No failure found" not in status
    assert saved.title() == "The alert was a false alarm. (edited)"
    assert "Was something out" not in saved.locator("main").inner_text()


def test_a_corrected_page_repeats_no_mark_or_status_and_keeps_no_removed_evidence(edit, tmp_path):
    page = edit(fenced())
    row, pane = page.locator("[data-key=row1]"), page.locator(f"{STORY} .pane")
    control(row)
    answer(page, What="The shop", Effect="Slow", Until="23:59")
    assert row.inner_text().count("(edited)") == 1
    assert page.locator(f"{STORY} .status").inner_text().count("Recovered") == 1
    assert page.locator("h1 .cite").is_visible()
    control(page.locator("h1"))
    answer(page, Text="The shop was slow.")
    assert not page.locator("h1 .cite").is_visible()
    line = pane.locator("td > samp").nth(1).inner_text()
    control(pane)
    assert found_in(save(page, tmp_path / "saved.html").partition("<template data-brief")[0], [line]) == []


def false_alarm():
    """Return a log with a harmless error on the evening before some routine work."""
    log = RepairLog()
    log.say(-4 * 3600, "systemd[1]: backup-agent.service: State 'stop-sigterm' timed out. Killing.")
    log.update(900, 100, "-cores 2")
    return log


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
        assert re.search(rf"At the end of the logs \(.+\):.*{known}", page.locator(f"{STORY} .status").inner_text())
        for version in ("brief", "report"):
            show_version(page, version)
            source = save(page, tmp_path / "saved.html")
            assert found_in(source, [*doubts, "Recovery not confirmed"]) == []
        # This check also names the fix.
        assert step in shown(page, "#repair")


def test_nothing_failed_takes_the_false_alarm_and_its_day_off_the_page(edit, tmp_path):
    page = edit(ReportWithActivity(make_document(false_alarm().analyze())))
    headline, day = words_of(page.locator("h1")), page.locator(".about .day").inner_text()
    alarm, remark = words_of(page.locator("[data-alarm]")), words_of(page.locator(".lead [data-key]").first)
    others = page.locator(".sequence li:not([data-alarm]) .words").all_text_contents()
    assert others
    assert page.locator("#repair").is_visible()
    press(page, "Status")
    answer(page, Status="no_failure")
    assert page.title() == "No outage occurred. (edited)"
    assert page.locator(".sequence .words").all_text_contents() == others
    open_activity(page)
    assert alarm in shown(page, ".activity")
    assert not page.locator("#repair").is_visible()
    assert found_in(notices(page), [remark, alarm]) == [remark, alarm]
    assert (day, page.locator(".about .day").inner_text()) == ("Friday 13 March 2026", "Saturday 14 March 2026")
    show_version(page, "brief")
    assert found_in(save(page, tmp_path / "brief.html"), [headline, remark, alarm, day]) == []
    show_version(page, "report")
    press(page, "Status")
    answer(page, "Use the original")
    assert (page.title(), page.locator(".about .day").inner_text()) == (headline, day)


def test_nothing_failed_keeps_a_page_that_found_no_failure(edit):
    page = edit(healthy())
    before = shown(page, ".words")
    press(page, "Status")
    answer(page, Status="no_failure")
    assert shown(page, ".words") == before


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
    assert (sentence.is_visible(), marks.all_inner_texts()) == (False, ["Trigger", "Fix"])
    assert text in notices(page)
    press(page, "Undo")
    press(page, "Cause and fix")
    answer(page, What_fixed="The cores were reduced.")
    assert (sentence.is_visible(), marks.all_inner_texts()) == (False, ["Trigger", "Fix"])
    press(page, "Undo")
    press(page, "Cause and fix")
    page.get_by_label("The fix is this row").uncheck()
    answer(page, What_fixed="A core was added.")
    assert (sentence.is_visible(), marks.all_inner_texts()) == (False, ["Trigger"])
    assert words_of(page.locator("header [data-key=fix]")) == "A core was added."


def test_a_stated_status_leaves_no_row_or_fix_that_contradicts_it(edit):
    page = edit(report_of("too-many-vcpus"))
    fix, guest = words_of(page.locator("[data-kind=fix]")), words_of(page.locator(".impact tbody tr").first)
    press(page, "Status")
    field(page, "Status").select_option("ongoing")
    page.locator("dialog").get_by_label(guest).check()
    answer(page)
    assert fix not in shown(page)
    assert "Ongoing" in shown(page, ".impact")
    press(page, "Undo")
    press(page, "Status")
    answer(page, Status="no_failure")
    assert shown(page, ".impact, .draw") == ""


def test_a_duration_is_typed_only_without_a_time_and_a_replaced_guest_is_noticed(edit):
    page = edit(report_of("too-many-vcpus"))
    control(page.locator(".impact tbody tr").first)
    answer(page, From="", Duration="about 77 min")
    assert re.search(r"Unknown .* about 77 min", shown(page, ".impact"))
    assert not page.locator(".draw").is_visible()
    control(page.locator(".impact tbody tr").first)
    answer(page, What="VM 999")
    assert "The headline still names" in notices(page)


def test_a_row_of_the_other_downtime_moves_to_the_impact(edit):
    page = edit(fenced())
    status = shown(page, ".status")
    page.locator(".other-downtime summary", has_text="requested stop").click()
    row = page.locator(".downtime tbody tr:visible").last
    what, before = words_of(row), shown(row, "td")
    control(row)
    answer(page, "Move to Impact")
    assert f"{what} (stated by the administrator) Down" in shown(page, ".impact")
    assert before not in shown(page, ".downtime td")
    assert shown(page, ".status") == status


def test_a_step_that_is_marked_as_useless_is_not_charted_as_the_one_that_restored_service(edit):
    page = edit(report_of("too-many-vcpus"))
    assert "Restored service" in shown(page, ".draw")
    control(page.locator(".sequence li:has(.act-ended)"))
    answer(page, Mark="No effect")
    for version in ("report", "brief"):
        show_version(page, version)
        assert found_in(shown(page), ["No effect (marked by", "Restored service"]) == ["No effect (marked by"]


@pytest.mark.parametrize("removed", ["[data-key=unusual1]", "[data-key=logs] h2"])
def test_an_unusual_line_can_be_removed_and_goes_with_the_logs(edit, removed):
    episode = Path(__file__).parents[1] / "drills/episodes/customers-4/55-memory-error-kills-vm/cluster.tgz"
    page = edit(make_document(shared_case(episode)))
    line = page.locator(STORY).locator(".unusual li", has_text="Machine check events logged")
    assert line.count() == 1
    control(page.locator(removed).first)
    assert line.count() == 0
