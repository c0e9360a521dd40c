"""The overview of several outages in the browser: it follows the leading incident, and each row opens its incident."""

import pytest
from msgspec.structs import replace
from small_cases import several_outages
from test_labels import faults

from pveforensics.case import schema
from pveforensics.case.document import make_document

pytestmark = pytest.mark.browser


@pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])
@pytest.mark.parametrize("place", [".status-chart", ".outages"])
def test_one_click_opens_an_incident(open_report, place, script):
    page = open_report(several_outages(), script=script, appendix=True)
    story = page.locator("h1", has_text="beta")
    assert not story.is_visible()
    page.locator(place).get_by_role("link", name="beta was reset by its watchdog").first.click()
    assert story.is_visible()
    assert 0 <= story.bounding_box()["y"] < 900


def test_outages_follow_the_leading_incident_and_warnings_are_folded(open_report):
    page = open_report(several_outages(), appendix=True)
    assert page.locator(".outages .level").all_inner_texts() == ["Major", "Unknown"]
    assert page.locator("#overview").bounding_box()["y"] > page.locator("#this-incident").bounding_box()["y"]
    assert not page.locator("#warnings li").is_visible()
    assert page.locator(".status-lane a:not([tabindex]) .down").count() == 4
    assert page.locator(".status-lane .warning").count() == 2
    targets = [link.get_attribute("href") for link in page.locator("#overview a").all()]
    assert all(page.locator(target).count() == 1 for target in targets)


def test_the_tab_key_visits_each_incident_once_and_enter_opens_it(open_report):
    case = several_outages()
    page = open_report(case, appendix=True)
    page.locator(".status-lane a").first.focus()
    visited = []
    while page.locator(".status-lane a:focus").count():
        visited.append(page.locator(":focus").get_attribute("href"))
        page.keyboard.press("Tab")
    assert sorted(visited) == sorted(f"#{incident.incident}" for incident in case.summary.incidents)
    page.keyboard.press("Shift+Tab")
    page.keyboard.press("Enter")
    page.locator(visited[-1]).wait_for()


def test_a_mark_opens_its_incident_again_after_another_was_opened(open_report):
    page = open_report(several_outages(), appendix=True)
    mark = page.locator(".status-chart").get_by_role("link", name="beta was reset").first
    for _ in range(2):
        mark.click()
        page.get_by_role("link", name="Back to the first page").click()


def test_the_line_of_another_problem_opens_its_brief(open_report):
    document = make_document(several_outages())
    (other,) = (each for each in document.summary.incidents if each.nodes == ["beta"])
    problems = [schema.OtherProblem(text="beta is down.", incident=other.incident)]
    page = open_report(replace(document, summary=replace(document.summary, other_problems=problems)), appendix=True)
    page.locator(".problems li", has_text="beta").get_by_role("button").click()
    assert page.locator("main").inner_text().startswith("Incident brief")
    assert page.locator("h1:visible").inner_text().startswith("beta was reset")


def test_no_label_overlaps_and_a_phone_needs_no_scrolling_sideways(open_report):
    page = open_report(several_outages(), appendix=True)
    for width in (1280, 390):
        page.set_viewport_size({"width": width, "height": 900})
        assert faults(page) == []
        assert page.evaluate("document.documentElement.scrollWidth") <= width
