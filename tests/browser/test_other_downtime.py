"""The table of other downtime and the chart of all incidents in the browser. Both open the page of an incident."""

import pytest
from small_cases import several_outages
from support.growth.growing_guests import repeated_failovers
from support.shared_cases import shared_case
from support.simulations.cluster_simulation import write_tree
from test_labels import faults

from pveforensics.case.document import make_document

pytestmark = pytest.mark.browser


@pytest.fixture(scope="module")
def failovers(tmp_path_factory):
    folder = tmp_path_factory.mktemp("failovers")
    write_tree(repeated_failovers(2, 2), folder)
    return make_document(shared_case(folder))


@pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])
def test_a_row_of_the_table_opens_its_incident(open_report, failovers, script):
    page = open_report(failovers, script=script)
    leading = page.locator("h1:visible").inner_text()
    table = page.locator(".other-downtime:visible")
    assert table.bounding_box()["y"] > page.locator(".status:visible").bounding_box()["y"]
    for fold in table.locator("summary").all():
        fold.click()
    table.get_by_role("link", name="Open this incident").first.click()
    other = page.locator("h1:visible", has_not_text=leading.partition(" ")[0])
    other.wait_for()
    assert 0 <= other.bounding_box()["y"] < 900


def test_each_link_of_the_chart_has_one_target(open_report):
    page = open_report(several_outages(), appendix=True)
    assert page.locator(".status-lane a:not([tabindex]) .down").count() == 4
    assert page.locator(".status-lane .warning").count() == 2
    targets = [link.get_attribute("href") for link in page.locator(".status-lane a").all()]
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


def test_no_label_overlaps_and_a_phone_needs_no_scrolling_sideways(open_report):
    page = open_report(several_outages(), appendix=True)
    for width in (1280, 390):
        page.set_viewport_size({"width": width, "height": 900})
        assert faults(page) == []
        assert page.evaluate("document.documentElement.scrollWidth") <= width
