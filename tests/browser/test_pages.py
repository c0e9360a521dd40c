"""The pages of several incidents in one file, and the proofs that open in place."""

import pytest
from editing import answer, control, copy, found_in, press, save, show_version, words_of
from msgspec.structs import replace
from printout import pdf_text
from small_cases import several_outages
from support.shared_cases import recording_case, shared_case

from pveforensics.case.document import make_document
from pveforensics.resources import demo_bundle

pytestmark = pytest.mark.browser

WITH_AND_WITHOUT_SCRIPT = pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])


def open_other_page(page):
    """Open the outage of beta from the chart in the appendix, and return both headlines."""
    leading = words_of(page.locator("h1:visible"))
    page.locator(".status-chart").get_by_role("link", name="beta was reset").first.click()
    other = page.locator("h1:visible", has_text="beta was reset")
    other.wait_for()
    return leading, words_of(other)


@WITH_AND_WITHOUT_SCRIPT
def test_one_page_is_shown_and_printed_at_a_time_with_its_part_of_the_appendix(open_report, script):
    page = open_report(several_outages(), script=script, appendix=True)
    leading, other = open_other_page(page)
    assert 0 <= page.locator("h1:visible").bounding_box()["y"] < 200
    assert "beta" in page.locator("div[data-page] > section:visible").text_content()
    assert page.locator("#appendix > summary").inner_text().count("sources") == 1
    page.locator("#appendix > summary").click()
    assert found_in("".join(pdf_text(page.pdf())), [leading, other]) == [other]
    page.go_back()
    page.locator("h1:visible", has_text=leading).wait_for()


def test_copy_editor_brief_and_file_follow_the_open_page(open_report, tmp_path):
    page = open_report(several_outages(), appendix=True)
    leading, other = open_other_page(page)
    assert page.title() == other
    forms = copy(page, "Copy summary")
    press(page, "Edit")
    assert page.get_by_role("button", name="Undo").is_disabled()
    forms.append(save(page, tmp_path / "saved.html"))
    show_version(page, "brief")
    forms.append(save(page, tmp_path / "brief.html"))
    for form in forms:
        assert found_in(form, [leading, other]) == [other]
    press(page, "Done")
    assert words_of(page.locator("h1:visible")) == other
    saved = open_report(tmp_path / "saved.html")
    assert words_of(saved.locator("h1:visible")) == other
    assert found_in(copy(saved, "Copy summary")[0], [other]) == [other]


@pytest.fixture(scope="module")
def demo():
    return make_document(shared_case(demo_bundle()))


@WITH_AND_WITHOUT_SCRIPT
@pytest.mark.parametrize("width", [1280, 390])
def test_a_link_opens_its_lines_below_its_statement(open_report, demo, script, width):
    page = open_report(demo, script=script, width=width)
    assert page.locator(".proof:visible").count() == 0
    for part in ("h1", ".status", ".impact", ".sequence"):
        link = page.locator(f"{part} .cite").first
        link.click()
        above, below = link.bounding_box(), page.locator(link.get_attribute("href")).bounding_box()
        assert 0 <= above["y"] < below["y"] < min(above["y"] + 200, 900)
        assert page.evaluate("document.documentElement.scrollWidth") <= width
    assert page.locator(".proof:visible").count() == (4 if script else 1)


def test_a_proof_is_no_part_of_the_copied_or_edited_words_and_goes_with_its_statement(open_report, tmp_path):
    page = open_report(make_document(recording_case("fenced-after-ifdown")))
    item = page.locator("p.lead > [data-key]").filter(has=page.locator(".cite")).first
    words, target = words_of(item), item.locator(".cite").get_attribute("href")
    item.locator(".cite").click()
    line = page.locator(f"{target} samp").first.text_content()
    story = copy(page, "Copy summary")[0].partition("EVIDENCE")[0]
    assert found_in(story, [words, line]) == [words]
    press(page, "Edit")
    control(item)
    assert page.locator("dialog textarea").input_value() == words
    answer(page, "Remove")
    assert f'id="{target[1:]}"' not in save(page, tmp_path / "saved.html")
    control(page.locator("[data-key=logs] h2"))
    assert page.locator(".proof, .cite").filter(visible=True).count() == 0
    show_version(page, "brief")
    assert 'class="proof' not in save(page, tmp_path / "brief.html")


@pytest.mark.parametrize("option", ["since", "until", None])
def test_the_copy_has_the_totals_only_for_a_time_range(open_report, demo, option):
    options = demo.generator.options | ({option: demo.at_end.at} if option else {})
    page = open_report(replace(demo, generator=replace(demo.generator, options=options)))
    texts = [page.locator("[data-key=totals]:visible > summary").inner_text(), "Without requested: "]
    assert found_in(copy(page, "Copy summary")[0], texts) == (texts if option else [])


def test_the_copy_quotes_only_lines_of_its_own_incident(open_report):
    page = open_report(several_outages())
    quoted = copy(page, "Copy summary")[0].partition("EVIDENCE")[2].strip().partition("\n\n")[0].splitlines()
    for link in page.locator(".cite:visible").all():
        link.click()
    assert quoted
    assert found_in(page.locator("[data-story]:visible").inner_text(), quoted) == quoted
