"""The report in Debian's chromium: with and without script, offline, inert, on a phone, and on paper."""

from __future__ import annotations

import re
import unicodedata

import cases
import golden_cases
import log_cases
import pytest
from msgspec.structs import replace
from printout import pdf_text
from small_cases import several_outages
from support.shared_cases import recording_case, shared_case

from pveforensics.case import document, schema
from pveforensics.report.html import report_html
from pveforensics.resources import demo_bundle

pytestmark = pytest.mark.browser

WHOLE_STORIES = {
    "demo": lambda: shared_case(demo_bundle()),
    "power-cut": lambda: recording_case("power-cut"),
    "switch-reboots": lambda: recording_case("switch-reboots"),
}
RECOVERED = {**golden_cases.GOLDEN, **WHOLE_STORIES, "weeks": several_outages}
WITH_EVERY_PART = {**cases.ALL, **WHOLE_STORIES, "ongoing": lambda: recording_case("qemu-process-killed")}


def printed_pages(page):
    return pdf_text(page.pdf(prefer_css_page_size=True))


def without_spaces(text):
    return re.sub(r"\s+", "", unicodedata.normalize("NFKC", text))


def bottom_of(part):
    box = part.bounding_box()
    return box["y"] + box["height"]


@pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])
@pytest.mark.parametrize("name", ["fenced", "planned"])
def test_all_findings_and_all_evidence_can_be_read(open_report, name, script):
    case = cases.ALL[name]()
    page = open_report(case, script=script)
    whole = document.case_document(case)
    text = page.locator("body").text_content()
    for finding in whole["findings"]:
        assert finding["title"].rstrip(". ") in text
        for key in finding["evidence"]:
            assert whole["evidence"][key]["text"] in text


def test_the_drawing_is_there_with_its_size_and_nothing_is_dead_without_script(open_report):
    page = open_report(cases.fenced(), script=False)
    box = page.locator("section.draw svg.wide").bounding_box()
    assert box["width"] > 1000
    assert box["height"] > 100
    assert page.locator("button:visible, input:visible, select:visible").count() == 0


def test_it_reads_under_the_harshest_policy(browser):
    """A ticket preview that forbids script and style: `sandbox; default-src 'none'`."""
    whole = document.case_document(cases.fenced())
    context = browser.new_context()
    page = context.new_page()
    policy = {"Content-Security-Policy": "sandbox; default-src 'none'"}
    page.route(
        "**/*",
        lambda route: route.fulfill(
            status=200, content_type="text/html; charset=utf-8", headers=policy, body=report_html(whole)
        ),
    )
    page.goto("http://report.test/report.html")
    text = page.locator("body").text_content()
    for finding in whole["findings"]:
        assert finding["title"].rstrip(". ") in text
    assert page.locator("section.draw svg.wide").bounding_box()["height"] > 100
    context.close()


def test_the_clock_of_the_page_can_be_switched_and_a_link_opens_what_it_points_into(open_report):
    page = open_report(cases.many())
    headline, local = page.locator("h1").first.inner_text(), page.locator("main").text_content()
    time = page.locator(".timed .when").first
    hour = int(time.text_content()[-8:-6])
    page.locator("#zone").click()
    # The incident is in summer, so Berlin is two hours ahead.
    assert int(time.text_content()[-8:-6]) == (hour - 2) % 24
    assert "Times in UTC" in page.locator(".top .about").first.inner_text()
    assert page.locator("h1").first.inner_text() == headline.replace("19:11", "17:11") != headline
    page.locator("#zone").click()
    assert page.locator("main").text_content() == local
    folded = page.evaluate("document.querySelector('details [id]').id")
    page.evaluate("id => { location.hash = id; }", folded)
    assert page.evaluate("id => document.getElementById(id).getClientRects().length", folded) > 0


def test_hostile_text_stays_inert(browser, tmp_path):
    context = browser.new_context()
    page = context.new_page()
    said = []
    page.on("console", lambda message: said.append(message.text))
    page.on("pageerror", lambda error: said.append(str(error)))
    page.on("dialog", lambda dialog: (said.append(dialog.message), dialog.dismiss()))
    page.on("request", lambda request: said.append(request.url) if not request.url.startswith("file:") else None)
    for k, payload in enumerate(cases.PAYLOADS):
        file = tmp_path / f"hostile-{k}.html"
        file.write_text(report_html(document.case_document(cases.hostile(payload))), encoding="utf-8")
        page.goto(file.as_uri())
        assert page.evaluate("window.hit") is None
        assert page.locator("img, iframe, object, form").count() == 0
        assert page.locator("main").count() == 1
    assert said == []
    context.close()


@pytest.mark.parametrize("name", WITH_EVERY_PART)
def test_the_page_never_scrolls_sideways(open_report, name):
    page = open_report(WITH_EVERY_PART[name](), width=1280)
    for is_open in (False, True):
        page.locator("#appendix").evaluate("(appendix, isOpen) => { appendix.open = isOpen; }", is_open)
        for width in (1280, 390, 320):
            page.set_viewport_size({"width": width, "height": 900})
            assert page.evaluate("document.documentElement.scrollWidth") <= width


@pytest.mark.parametrize("name", RECOVERED)
def test_the_first_screen_answers(open_report, name):
    """A phone shows what failed and whether it is over. A desktop also shows who was affected, and why."""
    page = open_report(RECOVERED[name](), script=False)
    assert page.locator("h1").first.inner_text().endswith(".")
    for width, parts in ((1280, ".top, .impact h2, .events h2"), (390, ".top")):
        page.set_viewport_size({"width": width, "height": 800})
        assert max(map(bottom_of, page.locator(parts).filter(visible=True).all())) < 800


def test_a_phone_shows_the_goal_of_the_first_repair_without_scrolling(open_report):
    report = cases.document(cases.many())
    incidents = [replace(incident, status="ongoing") for incident in report.summary.incidents]
    summary = replace(report.summary, status="ongoing", incidents=incidents)
    repair = schema.Repair(
        id="start", goal="Start VM 104.", immediate=True, steps=[schema.RepairStep(text="Start it.")]
    )
    page = open_report(replace(report, repairs=[repair], summary=summary), width=390)
    assert bottom_of(page.get_by_role("heading", name="Start VM 104.")) < 660


@pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])
def test_the_line_of_a_hazard_to_data_opens_its_repair(open_report, script):
    report = cases.document(cases.fenced())
    other = schema.Finding(id="f-other", title="Pool attic failed")
    steps = [schema.RepairStep(text="Copy the disk.")]
    hazard = schema.Repair(
        id="save", goal="Save it.", immediate=True, stage="data", findings=[other.id], guests=["vm:777"], steps=steps
    )
    page = open_report(replace(report, findings=[*report.findings, other], repairs=[hazard]), script=script)
    step = page.locator("#appendix").get_by_text("Copy the disk.").first
    assert not step.is_visible()
    assert "".join(printed_pages(page)).count("Copythedisk.") == 1
    page.locator(".alert", has_text="VM 777").get_by_role("link").click()
    step.wait_for(timeout=5000)


LINES_OF_NAME = """(part, name) => {
  const texts = document.createTreeWalker(part, NodeFilter.SHOW_TEXT), counts = [];
  while (texts.nextNode()) {
    for (const found of texts.currentNode.data.matchAll(name)) {
      const range = new Range();
      range.setStart(texts.currentNode, found.index);
      range.setEnd(texts.currentNode, found.index + name.length);
      counts.push(range.getClientRects().length);
    }
  }
  return counts;
}"""


@pytest.mark.parametrize("name", ["erp-db-01", "accountingserver", "mail-gateway-berlin-02"])
def test_a_name_stays_on_one_line(open_report, name):
    report = document.make_document(shared_case(demo_bundle()))
    story = [schema.ExplanationSentence(kind="contributing", text=f"Then {name} stopped. " * 12)]
    incidents = [replace(incident, explanation=story) for incident in report.summary.incidents]
    outages = [replace(row, name=name) if row.name else row for row in report.outages]
    page = open_report(replace(report, outages=outages, summary=replace(report.summary, incidents=incidents)))
    for width in (1280, 390):
        page.set_viewport_size({"width": width, "height": 900})
        for part in (".events", ".guests"):
            assert set(page.locator(part).first.evaluate(LINES_OF_NAME, name)) == {1}


def test_the_details_are_five_groups_and_a_link_opens_a_list_within_one(open_report):
    page = open_report(cases.fenced(), fragment="#all-actions")
    assert page.locator("#details > details").count() == 5
    page.locator("#all-actions li").first.wait_for()


@pytest.mark.parametrize("name", RECOVERED)
def test_a_recovered_outage_prints_on_two_pages_with_the_answer_on_the_first(open_report, name):
    page = open_report(RECOVERED[name](), script=False)
    pages = printed_pages(page)
    for part in ("h1", ".top .status"):
        assert without_spaces(page.locator(part).first.inner_text()) in pages[0]
    assert len(pages) <= 2


def test_a_story_that_is_longer_than_a_page_begins_on_the_first(open_report):
    page = open_report(shared_case(demo_bundle()), script=False)
    page.locator(".top").first.evaluate("header => { header.style.minHeight = '1000px'; }")
    assert without_spaces(page.locator(".impact thead").first.inner_text()) in printed_pages(page)[0]


@pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])
def test_the_appendix_is_printed_only_if_it_is_open(open_report, script):
    page = open_report(several_outages(), script=script)
    titles = ("Appendix", "Incidentsintheselogs")
    assert [title for title in titles if title in "".join(printed_pages(page))] == []
    page.locator("#appendix > summary").click()
    assert [title for title in titles if title not in "".join(printed_pages(page))] == []


def test_an_appendix_that_only_a_link_has_opened_is_not_printed_or_referred_to(open_report):
    page = open_report(cases.fenced(), fragment="#all-actions")
    assert page.locator("#all-actions li").first.is_visible()
    assert "ppendix" not in "".join(printed_pages(page))
    assert page.locator("#all-actions li").first.is_visible()


def test_weeks_of_outages_with_many_guests_print_on_two_pages(open_report):
    report = cases.document(log_cases.many_with_logs())
    row = cases.document(cases.fenced()).impact[0]
    others = [outage.incident for outage in report.summary.incidents if outage.incident != report.summary.incident]
    impact = [replace(row, incident=key, guest=f"vm:{number}") for key in others for number in range(100, 130)]
    page = open_report(replace(report, impact=impact))
    assert len(printed_pages(page)) <= 2


def test_the_button_of_a_command_copies_it_and_is_not_printed(open_report):
    page = open_report(cases.fenced(), fragment="#all-actions")
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.evaluate("navigator.clipboard.writeText('')")
    command = page.locator(".cmd code:visible").first.text_content()
    page.get_by_role("button", name=f"Copy command: {command}").first.press("Enter")
    page.locator("[aria-live]", has_text=re.compile("^Copied")).wait_for()
    assert page.evaluate("navigator.clipboard.readText()") == command
    page.emulate_media(media="print")
    assert page.locator(".cmd button:visible").count() == 0


@pytest.mark.parametrize("was_open", [False, True])
def test_back_leaves_the_appendix_as_it_was_before_a_link_opened_it(open_report, was_open):
    page = open_report(cases.fenced(), appendix=was_open)
    appendix = page.locator("#appendix")
    jump = "id => new Promise(done => { addEventListener('hashchange', () => done()); %s; })"
    page.evaluate(jump % "location.hash = id", "sources")
    assert appendix.evaluate("fold => fold.open")
    page.evaluate(jump % "history.back()")
    assert appendix.evaluate("fold => fold.open") == was_open


@pytest.mark.parametrize(("name", "is_green"), [("power-cut", True), ("healthy-node", False)])
def test_only_a_recovery_is_green(open_report, name, is_green):
    status = open_report(recording_case(name)).locator(".status").first
    red, green, _ = map(int, re.findall(r"\d+", status.evaluate("box => getComputedStyle(box).borderLeftColor")))
    assert (green > red) == is_green
