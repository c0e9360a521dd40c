"""The overview of several outages in the browser: it follows the leading incident, and each row opens its incident."""

import pytest
from small_cases import several_outages
from test_labels import faults

pytestmark = pytest.mark.browser


@pytest.mark.parametrize("script", [True, False], ids=["script", "no script"])
def test_a_row_opens_its_incident(open_report, script):
    page = open_report(several_outages(), script=script)
    story = page.locator(".incident .told", has_text="beta")
    assert not story.is_visible()
    page.locator("#overview").get_by_role("link", name="beta was reset by its watchdog").click()
    assert story.is_visible()
    assert 0 <= story.bounding_box()["y"] < 900


def test_outages_follow_the_leading_incident_and_warnings_are_folded(open_report):
    page = open_report(several_outages())
    assert page.locator(".outages .level").all_inner_texts() == ["Major", "Unknown"]
    actions = page.get_by_role("heading", name="What to do")
    assert page.locator("#overview").bounding_box()["y"] > actions.bounding_box()["y"]
    assert not page.locator("#warnings li").is_visible()
    assert page.locator("#overview svg.wide rect.down").count() == 4
    assert page.locator("#overview svg.wide circle").count() == 2
    targets = [link.get_attribute("href") for link in page.locator("#overview a").all()]
    assert all(page.locator(target).count() == 1 for target in targets)


def test_no_label_overlaps_and_a_phone_needs_no_scrolling_sideways(open_report):
    page = open_report(several_outages())
    for width in (1280, 390):
        page.set_viewport_size({"width": width, "height": 900})
        assert faults(page) == []
        assert page.evaluate("document.documentElement.scrollWidth") <= width
