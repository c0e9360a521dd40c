"""Seeded series of random edits, in Chromium and Firefox, at the width of a desk and of a phone."""

import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from axe_core import MODULES, needed
from chromium import CHROMIUM
from editing import ACCOUNT, CLIENT, MARKUP, fenced, found_in, healthy, report_of
from small_cases import several_outages
from support.variations import seeds

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html

pytestmark = pytest.mark.browser

BROWSERS = {"chrome": CHROMIUM, "firefox": shutil.which("firefox-esr") or shutil.which("firefox")}
REPORTS = (fenced, lambda: report_of("iso-deleted"), healthy, lambda: make_document(several_outages()))
TYPED = f"{ACCOUNT} typed {MARKUP} from {CLIENT} in edit"
POLICY = re.compile(r'http-equiv="Content-Security-Policy" content="([^"]+)"')


def run_series(browser, folder):
    """Return each series with the results of its two rounds."""
    needed(MODULES / "puppeteer-core")
    needed(Path(BROWSERS[browser] or browser))
    series = []
    for seed in seeds(32):
        file = folder / f"report-{seed % len(REPORTS)}.html"
        if not file.exists():
            file.write_text(report_html(REPORTS[seed % len(REPORTS)]()), encoding="utf-8")
        is_phone = (seed + seed // len(REPORTS) + (browser == "firefox")) % 2
        series.append({"seed": 7919 * (seed + 1), "file": str(file), "width": 360 if is_phone else 1280})
    job = {"browser": browser, "executablePath": BROWSERS[browser], "folder": str(folder), "series": series}
    command = ["node", Path(__file__).with_name("edit_series.js"), json.dumps(job | {"typed": TYPED})]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=60 * len(series) + 120)
    assert done.returncode == 0, done.stderr
    return zip(series, json.loads(done.stdout), strict=True)


@pytest.mark.parametrize("browser", BROWSERS)
def test_the_saved_files_say_what_the_screen_showed_and_have_nothing_that_was_removed(browser, tmp_path):
    removed, typed = set(), set()
    for series, rounds in run_series(browser, tmp_path):
        policy = POLICY.search(Path(series["file"]).read_text())[1].replace("&#39;", "'")
        sentences = set()
        for result in rounds:
            report, brief = (Path(result[version]["path"]).read_text() for version in ("report", "brief"))
            assert result["errors"] == [], series
            for saved in (result["report"], result["brief"]):
                assert saved["reopened"]["visible"] == saved["screen"]["visible"], series
                assert saved["reopened"]["hit"] is saved["screen"]["hit"] is None
                assert max(saved["reopened"]["width"], saved["screen"]["width"]) <= series["width"], series
            sentences.update(text for text in result["seen"] if text.endswith(".") and len(text) > 15)
            on_screen = "".join(result[version]["screen"]["whole"] for version in ("report", "brief"))
            gone = [text for text in sentences if "".join(text.split()) not in "".join(on_screen.split())]
            assert found_in(report.partition("<script>")[0] + brief, gone) == [], series
            assert found_in(brief.lower(), ["kofi", CLIENT]) == [], series
            assert "<img" not in report + brief
            assert POLICY.search(report)[1] == policy
            removed.update(gone)
            typed.update(found_in(result["report"]["reopened"]["visible"].replace("<", "&lt;"), [TYPED]))
    assert len(removed) > 10
    assert typed
