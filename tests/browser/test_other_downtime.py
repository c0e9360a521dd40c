"""The table of other downtime in the browser, which opens the page of an incident."""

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


def test_no_label_overlaps_and_a_phone_needs_no_scrolling_sideways(open_report):
    page = open_report(several_outages(), appendix=True)
    for width in (1280, 390):
        page.set_viewport_size({"width": width, "height": 900})
        assert faults(page) == []
        assert page.evaluate("document.documentElement.scrollWidth") <= width
