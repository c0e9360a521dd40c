"""Hundreds of guests in the browser: grouped by outcome, all listed, and searchable on a phone too."""

import pytest
from many_guests import report_with_guests
from printout import pdf_text
from support.simulations.fenced_cluster import fenced_cluster_case

from pveforensics.case.document import make_document

pytestmark = pytest.mark.browser


def visible_names(page):
    return page.locator(".guest-list tbody tr:visible .guest-name").all_inner_texts()


@pytest.mark.parametrize("width", [1280, 390])
def test_the_table_can_be_searched_filtered_and_sorted(open_report, width):
    page = open_report(report_with_guests(320), appendix=True)
    page.set_viewport_size({"width": width, "height": 900})
    table = page.locator(".guest-list")
    table.locator("summary").click()
    assert len(visible_names(page)) == 320
    table.get_by_label("Show").select_option("Still down")
    assert table.locator("output").inner_text() == "80 of 320 guests"
    table.get_by_label("Search").fill("PROD app31")
    table.get_by_label("Sort by").select_option("ID")
    assert visible_names(page) == ["app31", "app311", "app315", "app319"]
    table.get_by_label("Sort by").select_option("Duration")
    assert visible_names(page) == ["app319", "app315", "app311", "app31"]
    assert page.evaluate("document.documentElement.scrollWidth") <= width
    page.emulate_media(media="print")
    assert len(visible_names(page)) == 320


def test_a_fence_of_the_cluster_prints_its_guests_only_if_their_list_is_open(open_report):
    page = open_report(make_document(fenced_cluster_case()))
    pages = pdf_text(page.pdf(prefer_css_page_size=True))
    assert len(pages) <= 2
    assert "VM405wasstarted" not in "".join(pages)
    page.locator("#appendix > summary").click()
    page.get_by_text("List of 80 guests").click()
    assert "VM405" in "".join(pdf_text(page.pdf(prefer_css_page_size=True))).partition("Listof80guests")[2]
