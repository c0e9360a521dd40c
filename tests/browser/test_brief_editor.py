"""The brief in the browser: edited in the full report, saved, copied and printed."""

import html
import re

import pytest
from axe_core import AXE, COLOR_RULES, needed, violations
from printout import pdf_text
from small_cases import several_outages
from support.bundles.repair_logs import failed_start
from support.shared_cases import recording_case

from pveforensics.case.document import add_annotations, make_document
from pveforensics.model.case import FIX, Annotation
from pveforensics.report.brief.html import brief_html
from pveforensics.report.page_seal import is_saved_by_editor

pytestmark = pytest.mark.browser

MARKUP = '<img src=x onerror="window.hit=1"><b>bold</b> $& </main>'
IS_UNSAVED = "!dispatchEvent(new Event('beforeunload', {cancelable: true}))"


@pytest.fixture(scope="module")
def report():
    return make_document(recording_case("power-cut"))


@pytest.fixture
def editor(open_report, report):
    page = open_report(report)
    page.get_by_role("button", name="Brief", exact=True).first.press("Enter")
    return page


def save(page, path):
    with page.expect_download() as download:
        page.get_by_role("button", name="Save").press("Enter")
    download.value.save_as(path)
    return path.read_text(encoding="utf-8")


def remove(item):
    """Remove an item by keyboard, and return its text."""
    text = item.locator(".words, samp").first.inner_text()
    item.get_by_role("button", name="Remove").press("Enter")
    return text


def text_of(source):
    return " ".join(html.unescape(re.sub("<[^>]+>", "", source)).split())


def check_access(page):
    needed(AXE)
    assert violations(page) == []
    page.emulate_media(color_scheme="dark")
    assert violations(page, COLOR_RULES) == []


def test_the_saved_file_has_the_edits_and_nothing_that_was_removed(editor, tmp_path):
    sheet = editor.locator(".editor main")
    row = remove(sheet.locator("tbody tr").first)
    line = remove(sheet.locator(".line").first)
    story = sheet.locator("section", has_text="What happened").locator(".item")
    step = sheet.locator("section", has_text="What was done").locator(".item").last
    sentence, restored = remove(story.first), step.locator(".words").last.inner_text()
    remove(step)
    step.get_by_role("button", name="Restore").press("Enter")
    headline = sheet.locator("h1 .words")
    old_headline = headline.inner_text()
    headline.fill("A power cut.")
    editor.get_by_label("Ticket number").fill("INC 7/1")
    editor.get_by_label("What caused it?").fill(f"The UPS failed. {MARKUP}")
    editor.get_by_label("Note").fill("First line\nSecond line")
    assert sheet.locator(".line [contenteditable]").count() == 0
    assert editor.evaluate(IS_UNSAVED)
    check_access(editor)

    source = save(editor, tmp_path / "saved.html")
    assert not editor.evaluate(IS_UNSAVED)
    assert re.findall(r"<script|<img|<button|contenteditable|hidden=", source) == []
    assert is_saved_by_editor(source.encode())
    saved = editor.context.new_page()
    messages = []
    saved.on("console", lambda message: messages.append(message.text))
    saved.goto((tmp_path / "saved.html").as_uri())
    text = saved.locator("html").text_content()
    assert [words for words in (line, sentence, old_headline, "Still unknown") if words in text] == []
    assert row not in saved.locator("table, .chart").all_text_contents()[0] + saved.locator(".chart").text_content()
    assert saved.title() == saved.locator("h1").inner_text() == "A power cut. (edited)"
    for words in (restored, "Ticket INC 7/1", MARKUP, "First line\nSecond line", "stated by the administrator"):
        assert words in text
    assert saved.locator(".edited").count() == 1
    assert messages == []
    check_access(saved)
    saved.close()


def test_the_editor_begins_with_both_questions_and_takes_a_step_as_the_fix_by_keyboard(editor, tmp_path):
    editor.keyboard.type("The UPS failed.")
    editor.keyboard.press("Tab")
    editor.keyboard.type("Bypassed it.")
    answer, step = editor.get_by_label("What fixed it?"), editor.locator(".editor .steps .words").last
    both = f"Bypassed it. {' '.join(step.inner_text().split())}"
    step.focus()
    editor.keyboard.press("Tab")
    for expected in (both, "Bypassed it.", both):
        editor.keyboard.press("Space")
        assert answer.input_value() == expected
        assert editor.get_by_role("button", name="Use as fix", pressed=True).count() == (expected == both)
    check_access(editor)
    saved = save(editor, tmp_path / "saved.html")
    assert re.findall(r'data-field="(\w+)">([^<]*)', saved) == [("cause", "The UPS failed."), ("fix", both)]
    editor.set_viewport_size({"width": 320, "height": 700})
    assert editor.evaluate("document.documentElement.scrollWidth") <= 320


def test_a_typed_fix_replaces_the_one_from_the_logs(open_report, tmp_path):
    page = open_report(make_document(failed_start().analyze()))
    page.get_by_role("button", name="Brief", exact=True).first.click()
    for answer, count in (("Used fewer cores.", 0), ("", 1)):
        page.get_by_label("What fixed it?").fill(answer)
        assert save(page, tmp_path / "saved.html").count("found-fix") == count


def test_a_stored_fix_is_the_first_answer_and_leaves_no_gap_once_it_is_deleted(open_report, report, tmp_path):
    page = open_report(add_annotations(report, [Annotation(None, MARKUP, report.summary.incident, FIX)]))
    page.get_by_role("button", name="Brief", exact=True).first.click()
    assert page.get_by_label("What fixed it?").input_value() == MARKUP
    heading = page.locator(".editor section:has(.steps) h2").inner_text()
    for step in page.locator(".editor .steps li").all():
        remove(step)
    assert heading in save(page, tmp_path / "answered.html")
    page.get_by_label("What fixed it?").fill(" ")
    unanswered = save(page, tmp_path / "unanswered.html")
    assert heading not in unanswered
    assert "data-field=" not in unanswered


def test_an_unedited_brief_is_the_static_one(editor, report, tmp_path):
    assert not editor.evaluate(IS_UNSAVED)
    save(editor, tmp_path / "saved.html")
    (tmp_path / "static.html").write_text(brief_html(report), encoding="utf-8")
    page = editor.context.new_page()
    texts = []
    for name in ("saved.html", "static.html"):
        page.goto((tmp_path / name).as_uri())
        texts.append(page.locator("main").inner_text())
    assert texts[0] == texts[1]
    assert len(pdf_text(page.pdf(format="Letter"))) <= 2
    page.set_viewport_size({"width": 320, "height": 700})
    assert page.evaluate("document.documentElement.scrollWidth") <= 320
    page.close()


def test_pasted_markup_stays_text_and_copy_and_print_give_the_edited_brief(editor):
    editor.context.grant_permissions(["clipboard-read", "clipboard-write"])
    editor.evaluate(
        """markup => navigator.clipboard.write([new ClipboardItem({
          "text/html": new Blob(["<b>bold</b>"], {type: "text/html"}),
          "text/plain": new Blob([markup], {type: "text/plain"})
        })])""",
        MARKUP,
    )
    words = editor.locator(".editor h1 .words")
    words.focus()
    for key in ("Control+a", "Control+v", "Control+b", "Enter", "x"):
        editor.keyboard.press(key)
    assert words.text_content() == f"{MARKUP}x"
    assert words.locator("img, b, br, div").count() == 0
    line = remove(editor.locator(".editor .line").first)
    editor.get_by_role("button", name="Copy").press("Enter")
    editor.get_by_role("status").filter(has_text="Copied").wait_for()
    copied, printed = editor.evaluate("navigator.clipboard.readText()"), "".join(pdf_text(editor.pdf()))
    for text in (re.sub(r"\s", "", copied), printed):
        assert "x(edited)" in text
        assert [each for each in (line, "Remove", "Findings and evidence") if re.sub(r"\s", "", each) in text] == []


def test_what_must_be_stated_cannot_be_removed_or_emptied(editor):
    status = editor.locator(".editor .status .always")
    assert not status.get_by_role("button", name="Remove").is_visible()
    original = status.locator(".words").inner_text()
    status.locator(".words").fill("")
    editor.keyboard.press("Tab")
    assert status.locator(".words").inner_text() == original


def test_another_outage_has_its_own_brief_and_edits_outlast_a_look_at_the_report(open_report):
    page = open_report(several_outages(), appendix=True)
    page.locator(".outages").get_by_role("link", name="beta was reset by its watchdog").click()
    button = page.locator(".incident:has(:target)").get_by_role("button", name="Brief", exact=True)
    button.click()
    assert page.locator(".editor h1").inner_text().startswith("beta was reset")
    page.get_by_label("Note").fill("Kept")
    page.get_by_role("button", name="Back to the report").click()
    assert page.locator("#overview").is_visible()
    page.keyboard.press("Enter")
    assert page.get_by_label("Note").input_value() == "Kept"


def test_a_printed_brief_has_its_own_title_and_the_report_gets_its_title_back(open_report):
    page = open_report(several_outages(), appendix=True)
    report_title = page.title()
    page.locator(".outages").get_by_role("link", name="beta was reset by its watchdog").click()
    page.locator(".incident:has(:target)").get_by_role("button", name="Brief", exact=True).click()
    headline = page.locator(".editor h1 .words")
    assert page.title() == " ".join(headline.inner_text().split()) != report_title
    headline.fill("A node restarted.")
    for printed in pdf_text(page.pdf(display_header_footer=True, margin={"top": "2cm", "bottom": "2cm"})):
        assert "Anoderestarted.(edited)" in printed
        assert re.sub(r"\s", "", report_title)[:30] not in printed
    page.get_by_role("button", name="Back to the report").click()
    assert page.title() == report_title


def test_a_removed_sentence_stays_removed_when_an_answer_is_taken_back(editor, tmp_path):
    question = editor.locator(".editor .search").first
    sentence = " ".join(remove(question).split())
    for answer in ("x", ""):
        editor.get_by_label("What caused it?").fill(answer)
    assert sentence not in text_of(save(editor, tmp_path / "removed.html"))
    question.get_by_role("button", name="Restore").click()
    assert sentence in text_of(save(editor, tmp_path / "restored.html"))


def test_a_removed_fix_stays_removed_when_a_step_is_used_as_the_fix_twice(open_report, tmp_path):
    page = open_report(make_document(failed_start().analyze()))
    page.get_by_role("button", name="Brief", exact=True).first.click()
    remove(page.locator(".editor .found-fix"))
    page.get_by_role("button", name="Use as fix").last.dblclick()
    assert page.get_by_label("What fixed it?").input_value() == ""
    assert "found-fix" not in save(page, tmp_path / "saved.html")


@pytest.mark.parametrize("is_removed", [True, False], ids=["removed", "corrected"])
def test_a_step_that_was_used_as_the_fix_leaves_no_copy(editor, is_removed, tmp_path):
    step, answer = editor.locator(".editor .steps li").last, editor.get_by_label("What fixed it?")
    words = step.locator(".words").last
    text = " ".join(words.inner_text().split())
    answer.fill("Bypassed it.")
    step.get_by_role("button", name="Use as fix").click()
    assert text in answer.input_value()
    if is_removed:
        remove(step)
    else:
        words.press("Control+a")
        editor.keyboard.type("Power returned.")
    assert answer.input_value() == "Bypassed it."
    saved = text_of(save(editor, tmp_path / "saved.html"))
    assert text not in saved
    assert ("Power returned." in saved) != is_removed
