"""The charts of the metrics on a desktop, on a phone, in dark mode and on paper."""

import pytest
from axe_core import AXE, needed, violations
from lead_up_cases import busy_lead_up, report_with

from pveforensics.report.html import report_html

pytestmark = pytest.mark.browser


def test_the_charts_fit_every_medium_without_script(contexts):
    with contexts(java_script_enabled=False, color_scheme="light").new_page() as page:
        page.set_content(report_html(report_with(busy_lead_up())))
        page.locator("#appendix > summary").click()
        for media, width, rows in (("screen", 1280, 1), ("screen", 768, 2), ("screen", 320, 4), ("print", 688, 1)):
            page.emulate_media(media=media)
            page.set_viewport_size({"width": width, "height": 900})
            boxes = [plot.bounding_box() for plot in page.locator("#this-incident .lead-up .plot").all()]
            assert len({box["y"] for box in boxes}) == rows
            assert all(box["width"] > 150 and box["x"] + box["width"] <= width + 1 for box in boxes)


def test_dark_mode_is_accessible_and_prints_in_the_light_colors(contexts):
    needed(AXE)
    with contexts(java_script_enabled=True, color_scheme="dark").new_page() as page:
        page.set_content(report_html(report_with(busy_lead_up())))
        page.locator("#appendix > summary").click()
        assert violations(page) == []
        read_color = "getComputedStyle(document.querySelector('path.first')).stroke"
        on_screen = page.evaluate(read_color)
        page.emulate_media(media="print")
        assert on_screen != page.evaluate(read_color) == "rgb(11, 110, 117)"
