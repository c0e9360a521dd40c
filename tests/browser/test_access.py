"""Accessible and valid: axe-core in light, dark and without script; html-validate; contrast; the order of the tab key."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

import cases
import golden_cases
import pytest
from axe_core import AXE, COLOR_RULES, LAYOUT_RULES, VALIDATE, needed, violations
from small_cases import several_outages
from support.shared_cases import recording_case, shared_case

from pveforensics.report.html import report_html
from pveforensics.resources import demo_bundle

pytestmark = pytest.mark.browser


def ongoing_outage():
    return recording_case("qemu-process-killed")


@pytest.mark.parametrize("name", golden_cases.GOLDEN)
def test_axe_finds_nothing(open_report, name):
    """All rules run on the open page in light mode. The other states get the rules that they can affect."""
    needed(AXE)
    page = open_report(golden_cases.GOLDEN[name]())
    assert violations(page, LAYOUT_RULES) == []
    page.evaluate("document.querySelectorAll('details').forEach(e => { e.open = true; })")
    assert violations(page) == []
    page.emulate_media(color_scheme="dark")
    assert violations(page, COLOR_RULES) == []


def test_axe_finds_nothing_with_several_outages(open_report):
    needed(AXE)
    assert violations(open_report(several_outages(), appendix=True)) == []


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("width", [1280, 390])
def test_axe_finds_nothing_in_a_whole_story(open_report, scheme, width):
    needed(AXE)
    assert violations(open_report(shared_case(demo_bundle()), scheme=scheme, width=width)) == []


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_axe_finds_nothing_while_the_outage_lasts(open_report, scheme):
    needed(AXE)
    assert violations(open_report(ongoing_outage(), scheme=scheme)) == []


def test_axe_finds_nothing_with_everything_folded(open_report):
    needed(AXE)
    assert violations(open_report(golden_cases.fenced(), scheme="dark")) == []


@pytest.mark.parametrize("name", ["planned", "storage-outage"])
def test_axe_finds_nothing_without_script(browser, tmp_path, name):
    """Script is taken out of the file, since axe itself needs one."""
    needed(AXE)
    file = tmp_path / "report.html"
    html = report_html(cases.document(golden_cases.GOLDEN[name]()))
    file.write_text(re.sub(r"<script>.*?</script>", "", html, flags=re.DOTALL), encoding="utf-8")
    page = browser.new_page()
    page.goto(file.as_uri())
    assert violations(page) == []
    page.close()


def test_html_validate_finds_nothing(tmp_path):
    needed(VALIDATE)
    names = {**cases.ALL, **golden_cases.GOLDEN, "several": several_outages, "ongoing": ongoing_outage}
    names["demo"] = lambda: shared_case(demo_bundle())
    for name, case in names.items():
        (tmp_path / f"{name}.html").write_text(report_html(cases.document(case())), encoding="utf-8")
    config = {
        "extends": ["html-validate:standard"],
        "rules": {
            "long-title": "off",  # the title is the verdict
            "no-inline-style": "error",
            "require-sri": "off",
            "no-trailing-whitespace": "off",
            "void-style": "off",
            "doctype-style": "off",
            "attribute-boolean-style": "off",
            "attribute-empty-style": "off",
            "no-raw-characters": "off",
            "tel-non-breaking": "off",
        },
    }
    (tmp_path / ".htmlvalidate.json").write_text(json.dumps(config), encoding="utf-8")
    done = subprocess.run(
        ["node", str(VALIDATE), "--formatter", "json", *(f"{name}.html" for name in names)],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        timeout=80,
        check=False,
    )
    found = {
        f"{each['ruleId']}: {each['message']} ({Path(file['filePath']).name}:{each['line']})"
        for file in json.loads(done.stdout or "[]")
        for each in file["messages"]
    }
    assert sorted(found)[:12] == []


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_text_has_enough_contrast_with_its_background(open_report, scheme):
    page = open_report(cases.fenced(), scheme=scheme)
    weak = page.evaluate("""() => {
      const lum = c => { const v = c.map(x => (x /= 255) <= 0.03928 ? x / 12.92 : ((x + 0.055) / 1.055) ** 2.4); return 0.2126 * v[0] + 0.7152 * v[1] + 0.0722 * v[2]; };
      const rgb = s => (s.match(/[\\d.]+/g) || []).map(Number);
      const ground = e => { for (; e; e = e.parentElement) { const c = rgb(getComputedStyle(e).backgroundColor); if (c.length === 3 || c[3] > 0) return c; } return [255, 255, 255]; };
      const bad = [];
      for (const e of document.querySelectorAll('body *')) {
        if (e.closest('svg, script, style, details:not([open]) > :not(summary), .vh, .skip') || ![...e.childNodes].some(n => n.nodeType === 3 && n.textContent.trim())) continue;
        const a = lum(rgb(getComputedStyle(e).color)), b = lum(ground(e)), ratio = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
        if (ratio < 4.5) bad.push(e.tagName + '.' + e.className + ' ' + ratio.toFixed(2) + ' ' + e.textContent.trim().slice(0, 30));
      }
      return bad;
    }""")
    assert weak == []


FOCUS = """() => [...document.querySelectorAll('a[href], button, summary, input, textarea')].filter(e => e.checkVisibility())"""


def test_the_tab_key_goes_down_the_page_and_never_gets_stuck(open_report):
    """Through all that can be reached, each once and in the order of the page, and only then out of it."""
    page = open_report(cases.many())
    page.locator("#appendix").evaluate("appendix => { appendix.open = true; }")
    every = page.evaluate(f"({FOCUS})().length")
    assert every > 12
    places = []
    for _ in range(every + 1):
        page.keyboard.press("Tab")
        places.append(page.evaluate(f"({FOCUS})().indexOf(document.activeElement)"))
    assert places == [*range(every), -1]
    assert page.evaluate("document.activeElement.tagName") == "BODY"
