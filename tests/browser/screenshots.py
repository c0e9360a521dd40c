"""Take screenshots of reports.

`screenshots.py DIRECTORY [NAME...]` saves each golden report in light and dark mode, at desktop and phone width.
`screenshots.py --demo FILE` saves the demo report for the README, and `brief.png` and `editor.png` next to it.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from pathlib import Path

from chromium import CHROMIUM
from editing import answer, press

sys.path.insert(0, str(Path(__file__).parents[1] / "unit" / "report"))

import cases
import golden_cases
from playwright.sync_api import Browser, sync_playwright

import pveforensics
from pveforensics.report.html import report_html

DEMO_BUNDLE = Path(__file__).parents[2] / "demo" / "demo-cluster.tgz"
DESKTOP_WIDTH, BRIEF_WIDTH, PHONE_WIDTH, HEIGHT = 1280, 840, 390, 900


def capture_demo(browser: Browser, image: Path) -> None:
    """Save the demo report with its appendix closed, its editor and its brief."""
    page = browser.new_page(viewport={"width": DESKTOP_WIDTH, "height": HEIGHT}, color_scheme="light")
    case = pveforensics.analyze(DEMO_BUNDLE)
    page.set_content(case.to_html())
    page.screenshot(path=image, full_page=True)
    press(page, "Edit")
    press(page, "Add an event")
    answer(page, Time="02:10", What_happened="A technician unplugged gamma while moving a switch.", Mark="Cause")
    page.screenshot(path=image.with_name("editor.png"))
    page = browser.new_page(viewport={"width": BRIEF_WIDTH, "height": HEIGHT}, color_scheme="light")
    page.set_content(case.to_brief())
    page.screenshot(path=image.with_name("brief.png"), full_page=True)


def capture_golden_reports(browser: Browser, directory: Path, names: Sequence[str]) -> None:
    """Save one full-page image for each report, color scheme and width."""
    directory.mkdir(parents=True, exist_ok=True)
    for name in names or golden_cases.GOLDEN:
        file = directory / f"{name}.html"
        file.write_text(report_html(cases.document(golden_cases.GOLDEN[name]())), encoding="utf-8")
        for scheme in ("light", "dark"):
            for width in (DESKTOP_WIDTH, PHONE_WIDTH):
                page = browser.new_page(viewport={"width": width, "height": HEIGHT}, color_scheme=scheme)
                page.goto(file.resolve().as_uri())
                page.screenshot(path=directory / f"{name}-{scheme}-{width}.png", full_page=True)
                page.close()


def main(arguments: Sequence[str]) -> None:
    """Start Chromium and take the requested screenshots."""
    if not arguments or (arguments[0] == "--demo" and len(arguments) != 2):
        sys.exit(__doc__)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu"])
        if arguments[0] == "--demo":
            capture_demo(browser, Path(arguments[1]))
        else:
            capture_golden_reports(browser, Path(arguments[0]), arguments[1:])
        browser.close()


if __name__ == "__main__":
    main(sys.argv[1:])
