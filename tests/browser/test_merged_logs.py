"""The merged logs in a browser: the filter, the switches, the jump from evidence, paper and phones."""

from __future__ import annotations

import cases
import log_cases
import pytest
from axe_core import AXE, needed, violations

from pveforensics.report.page.log_pane import MOST_PRINTED

pytestmark = pytest.mark.browser

ROWS = ".pane tr[data-l]:visible"
# The element under the middle of the row is another one if the row is hidden, covered or scrolled away.
IS_IN_VIEW = """row => {
  const box = row.getBoundingClientRect();
  return row.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
}"""


def test_the_filter_and_the_switches_select_lines(open_report):
    page = open_report(log_cases.fenced_with_logs())
    rows, search = page.locator(ROWS), page.get_by_label("Filter the log lines")
    assert rows.count() == 64
    page.get_by_label("Routine lines (30)").check()
    assert rows.count() == 94
    page.get_by_label("beta", exact=True).uncheck()
    assert rows.count() == 2
    search.fill("[knet ] LINK")
    assert rows.count() == 1
    page.get_by_label("beta", exact=True).check()
    page.get_by_label("Routine lines").uncheck()
    search.fill("pmxcfs")
    assert rows.count() == 30
    search.fill("")
    assert rows.count() == 64


def test_the_pane_starts_at_the_cited_line_and_can_be_paged(open_report):
    page = open_report(log_cases.fenced_with_logs())
    assert page.evaluate("scrollY") == 0
    first = page.locator(".pane .first")
    page.locator(".pane").evaluate("pane => pane.scrollIntoView()")
    assert first.evaluate(IS_IN_VIEW)
    page.get_by_role("button", name="Earlier").click()
    assert not first.evaluate(IS_IN_VIEW)
    page.get_by_role("button", name="Later").click()
    assert first.evaluate(IS_IN_VIEW)
    page.locator("#zone").click()
    assert first.locator("td").first.inner_text() == "02:10:00"


@pytest.mark.parametrize("width", [1280, 390])
def test_a_link_shows_its_line_even_if_a_filter_hides_it(open_report, width):
    page = open_report(log_cases.fenced_with_logs(), width=width)
    page.locator(".events :has(> .proof a) > .cite").first.click()
    link = page.locator(".events a[href^='#logs']").first
    row = page.locator(link.get_attribute("href"))
    for _ in range(2):  # The second click does not change the address.
        page.get_by_label("alpha", exact=True).uncheck()
        page.get_by_label("Filter the log lines").fill("Retransmit")
        assert row.is_hidden()
        link.click()
        row.wait_for()
        assert row.evaluate(IS_IN_VIEW)
        assert row.evaluate("row => row === document.activeElement")
    assert row.get_attribute("title") in page.get_by_role("status").inner_text()
    assert page.evaluate("document.documentElement.scrollWidth") <= width


def test_without_script_all_lines_are_shown_and_links_jump(open_report):
    page = open_report(log_cases.fenced_with_logs(), script=False)
    assert page.locator(ROWS).count() == 94
    assert page.locator("button:visible, input:visible").count() == 0
    citations = page.locator(".events :has(> .proof a) > .cite").all()
    assert citations
    for citation in citations:
        citation.click()
        link = page.locator(".proof:visible a").first
        target = page.locator(link.get_attribute("href"))
        link.click()
        assert target.evaluate(IS_IN_VIEW)


@pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])
def test_paper_has_the_main_lines_whatever_the_filter_says(open_report, script):
    page = open_report(log_cases.fenced_with_logs(), script=script)
    if script:
        page.get_by_label("Filter the log lines").fill("no such line")
    page.emulate_media(media="print")
    assert page.locator(ROWS).count() == MOST_PRINTED
    assert log_cases.LINK_DOWN in page.locator(".pane .first:visible").text_content()
    assert "Excerpt from 03:08:20 to 03:10:20." in page.locator(".pane").inner_text()


def test_the_filter_takes_its_words_in_any_order(open_report):
    page = open_report(log_cases.fenced_with_logs())
    for words in ("beta lrm status", "status beta LRM"):
        page.get_by_label("Filter the log lines").fill(words)
        assert "unable to write lrm status file" in page.locator(ROWS).first.inner_text()


def test_the_story_of_another_outage_links_into_its_own_logs(open_report):
    page = open_report(log_cases.many_with_logs())
    outage = page.locator("[data-story]").nth(1)
    pane = outage.locator(".pane")
    target = outage.locator("h1 + .proof a").first.get_attribute("href")
    page.evaluate("target => { location.hash = target; }", target)
    pane.locator(".here").wait_for()
    assert pane.locator(target).evaluate(IS_IN_VIEW)


def test_hostile_lines_stay_inert(open_report):
    page = open_report(log_cases.fenced_with_logs("".join(cases.PAYLOADS[:9])))
    page.get_by_label("Filter the log lines").fill("<img src=x")
    assert page.locator(ROWS).count() == 1
    assert page.locator(".pane img, .pane svg, .pane script").count() == 0


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_axe_finds_nothing_in_the_pane(open_report, scheme):
    needed(AXE)
    page = open_report(log_cases.fenced_with_logs(), scheme=scheme)
    page.get_by_label("Routine lines").check()
    assert violations(page) == []
