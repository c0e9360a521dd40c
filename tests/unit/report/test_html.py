"""The HTML file without a browser: policy, escaping, ids, completeness, size, sameness."""

import base64
import hashlib
import re
from html.parser import HTMLParser

import cases
import golden_cases
import pytest

from pveforensics.case import document
from pveforensics.model import WallClock
from pveforensics.model.wording import name_guests
from pveforensics.report.clock import ReportClock
from pveforensics.report.html import report_html
from pveforensics.report.page_parts import prose_html
from pveforensics.report.safe_text import LONGEST, show_hidden_characters, split_at_match

VOID = {"meta", "br", "input", "rect", "line", "path"}
EVERY = {**cases.ALL, **golden_cases.GOLDEN}


class Page(HTMLParser):
    def __init__(self, text):
        super().__init__(convert_charrefs=True)
        self.tags, self.ids, self.text, self.stack, self.raw, self.unbalanced = [], [], [], [], {}, []
        self.feed(text)
        self.close()

    def handle_starttag(self, tag, attrs):
        self.tags.append((tag, dict(attrs)))
        self.ids += [value for key, value in attrs if key == "id"]
        if tag not in VOID:
            self.stack.append(tag)

    def handle_endtag(self, tag):
        if tag in VOID:
            return
        if not self.stack or self.stack.pop() != tag:
            self.unbalanced.append(tag)

    def handle_data(self, data):
        if self.stack[-1:] in (["style"], ["script"]):
            self.raw[self.stack[-1]] = self.raw.get(self.stack[-1], "") + data
        else:
            self.text.append(data)


def page(name):
    return Page(report_html(document.case_document(EVERY[name]())))


def test_the_policy_allows_the_style_and_the_script_of_the_file_and_nothing_else():
    parsed = page("fenced")
    policy = next(
        attrs["content"] for tag, attrs in parsed.tags if attrs.get("http-equiv") == "Content-Security-Policy"
    )
    for kind in ("style", "script"):
        digest = base64.b64encode(hashlib.sha256(parsed.raw[kind].encode()).digest()).decode()
        assert f"{kind}-src 'sha256-{digest}'" in policy
    assert policy.startswith("default-src 'none'")
    assert "unsafe" not in policy


@pytest.mark.parametrize("name", EVERY)
def test_nothing_is_fetched_and_nothing_needs_an_unsafe_policy(name):
    parsed = page(name)
    for tag, attrs in parsed.tags:
        assert tag not in ("img", "link", "iframe", "object", "embed", "base", "form", "audio", "video")
        assert not any(key == "style" or key.startswith("on") or key == "src" for key in attrs)
        assert attrs.get("href", "#").startswith(("#", "https://"))
    assert not re.search(r"url\((?!#)|@import", parsed.raw["style"])


def test_the_script_has_no_dangerous_sink():
    script = page("fenced").raw["script"]
    for word in (
        "innerHTML",
        "outerHTML =",
        "localStorage",
        "sessionStorage",
        "insertAdjacentHTML",
        "document.write",
        "eval",
        "Function(",
        "fetch",
        "XMLHttpRequest",
        "import(",
    ):
        assert word not in script


@pytest.mark.parametrize("name", EVERY)
def test_markup_is_balanced_ids_are_unique_and_links_have_targets(name):
    parsed = page(name)
    assert parsed.unbalanced == []
    assert parsed.stack == []
    assert len(parsed.ids) == len(set(parsed.ids))
    targets = {attrs["href"][1:] for tag, attrs in parsed.tags if tag == "a" and attrs.get("href", "").startswith("#")}
    assert targets <= set(parsed.ids)
    assert sum(tag == "h1" for tag, _ in parsed.tags) == 2 * sum("data-brief" in attrs for _, attrs in parsed.tags)
    assert {"header", "main", "footer"} <= {tag for tag, _ in parsed.tags}
    assert all("scope" in attrs for tag, attrs in parsed.tags if tag == "th")


@pytest.mark.parametrize("name", ["fenced", "planned", "replication-divergence"])
def test_every_finding_and_every_line_it_rests_on_is_in_the_text(name):
    whole = document.case_document(EVERY[name]())
    text = "".join(page(name).text)
    for finding in whole["findings"]:
        assert name_guests(finding["title"]).rstrip(". ") in text
        for key in finding["evidence"]:
            one = whole["evidence"][key]
            assert f"{one['path']}, line {one['line']}" in text
            assert one["text"] in text


@pytest.mark.parametrize("payload", cases.PAYLOADS, ids=range(len(cases.PAYLOADS)))
def test_hostile_text_is_text(payload):
    html = report_html(document.case_document(cases.hostile(payload)))
    html.encode("utf-8")
    parsed = Page(html)
    assert parsed.unbalanced == []
    assert not any(key.startswith("on") for _, attrs in parsed.tags for key in attrs)
    assert [tag for tag, _ in parsed.tags if tag in ("script", "style")] == ["style", "script"]
    shown = "".join(parsed.text)
    assert not re.search(
        "[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\u2028\u2029\ud800-\udfff]", shown
    )


def test_invisible_characters_are_written_out():
    assert show_hidden_characters("\x1b[31m\u202e\udcff\x00\ufeff") == "\\x1b[31m\\u202e\\xff\\x00\\ufeff"
    assert show_hidden_characters("tab\tand\nnewline, ünï, 名前") == "tab\tand\nnewline, ünï, 名前"


def test_backticks_of_a_rule_are_code_and_nothing_more():
    clock = ReportClock(WallClock(), None)
    assert prose_html(clock, "run `journalctl -b -1` <now>") == "run <code>journalctl -b -1</code> &lt;now&gt;"
    assert prose_html(clock, "`<b>`") == "<code>&lt;b&gt;</code>"
    assert prose_html(clock, "one ` only") == "one ` only"


def test_a_long_line_is_truncated_and_its_length_is_shown():
    assert show_hidden_characters("x" * 5000) == "x" * LONGEST + " … [cut: 5,000 characters]"
    before, hit, after = split_at_match("a" * 9000 + "HIT" + "b" * 9000, (9000, 9003))
    assert hit == "HIT"
    assert before.startswith("[cut: 7,976 characters] …")
    assert after.endswith("[cut: 7,976 characters]")


def test_shell_and_report_keep_their_size():
    assert len(report_html(document.case_document(cases.empty()))) < 200_000
    assert len(report_html(document.case_document(cases.many()))) < 1_500_000


def test_same_case_same_bytes():
    assert report_html(document.case_document(cases.fenced())) == report_html(document.case_document(cases.fenced()))
