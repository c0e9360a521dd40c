"""Provide Chromium and make the handwritten cases importable (the test directories are not packages)."""

from __future__ import annotations

import importlib.util
import os
from pathlib import Path

import cases
import pytest
from chromium import CHROMIUM

ARGS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--no-first-run",
    # No script runs long enough to repay the optimizing compilers.
    "--js-flags=--max-optimized-bytecode-size=0 --no-maglev --single-threaded",
]
PLAYWRIGHT = importlib.util.find_spec("playwright") is not None
MISSING = "needs " + " and ".join(
    filter(
        None,
        (
            "" if CHROMIUM else "chromium (apt install chromium)",
            "" if PLAYWRIGHT else "playwright (pip install playwright)",
        ),
    )
)


@pytest.fixture(scope="session")
def browser():
    if not (CHROMIUM and PLAYWRIGHT):
        assert os.environ.get("CI") != "true", MISSING
        pytest.skip(MISSING)
    from playwright.sync_api import sync_playwright

    with sync_playwright() as playwright:
        chromium = playwright.chromium.launch(executable_path=CHROMIUM, args=ARGS)
        yield chromium
        chromium.close()


@pytest.fixture(scope="session")
def contexts(browser):
    """One context for each way of looking, since making one takes longer than a test."""
    made = {}

    def get(**look):
        key = tuple(sorted(look.items()))
        if key not in made:
            made[key] = browser.new_context(**look)
        return made[key]

    yield get
    for context in made.values():
        context.close()


@pytest.fixture
def edit(open_report):
    """Open a report in the editor."""

    def opener(report, **look):
        page = open_report(report, **look)
        page.get_by_role("button", name="Edit", exact=True).press("Enter")
        return page

    return opener


@pytest.fixture
def open_report(contexts, tmp_path):
    """Open the report of a case, a JSON report or a saved page, and return the page. `appendix` opens that fold.

    Afterward, check that nothing was fetched, logged to the console or run.
    """
    from pveforensics.case import schema
    from pveforensics.report.html import report_html
    from pveforensics.report.story.compose import StoryReport

    opened = []

    def opener(case, *, script=True, width=1280, scheme="light", fragment="", appendix=False):
        file = case if isinstance(case, Path) else tmp_path / f"report-{len(opened)}.html"
        if file is not case:
            report = case if isinstance(case, schema.Document | StoryReport) else cases.document(case)
            file.write_text(report_html(report), encoding="utf-8")
        page = contexts(java_script_enabled=script, color_scheme=scheme).new_page()
        page.set_viewport_size({"width": width, "height": 900})
        requests, messages = [], []
        page.on("request", lambda request: requests.append(request.url))
        page.on("console", lambda message: messages.append(message.text))
        page.on("pageerror", lambda error: messages.append(str(error)))
        page.on("dialog", lambda dialog: (messages.append(f"dialog {dialog.message}"), dialog.dismiss()))
        page.goto(file.as_uri() + fragment)
        if appendix:
            page.locator("#appendix > summary").press("Enter")
        opened.append((page, file.as_uri(), requests, messages, script))
        return page

    yield opener
    for page, uri, requests, messages, script in opened:
        assert {url.partition("#")[0] for url in requests} == {uri}
        assert messages == []
        if script:
            assert page.evaluate("window.hit") is None
            page.evaluate("localStorage.clear()")
        page.close()
