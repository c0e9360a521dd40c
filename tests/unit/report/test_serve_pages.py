"""The pages of the server, rendered from hand-made API values."""

import html

import pytest

from pveforensics.report.serve_pages import PageSettings, case_page, error_page, key_page, start_page

SETTINGS = PageSettings(max_size_bytes=4 << 30, keep_s=30 * 86_400)
MARKUP = '</textarea><blink title="x">'
STATES = ("receiving", "waiting", "reading", "done", "failed")


def make_case(state, text="text", **changes):
    page = "https://reports.example.com/cases/abc"
    return {
        "id": "abc",
        "state": state,
        "status": "recovered",
        "severity": "high",
        "impact_level": "major",
        "impact_reason": text,
        "advice": None,
        "exit": 0,
        "files": [{"name": text, "size": 9, "received": 4}],
        "day": "2026-03-14",
        "uploaded": "2026-03-15T01:40:00Z",
        "until": None,
        "page": page,
        "report": f"{page}/report.html",
        "ticket": f"{page}/ticket.md",
        "document": f"{page}/case.json",
        "link": None,
        **dict.fromkeys(("sentence", "reason", "reading", "cluster", "by"), text),
        **changes,
    }


@pytest.mark.parametrize("state", STATES)
def test_markup_in_a_case_stays_text(state):
    case = make_case(state, MARKUP)
    listing = {"cases": [case], "total": 1, "query": MARKUP}
    for page in (case_page(case, SETTINGS, MARKUP), start_page(listing, SETTINGS), error_page(MARKUP)):
        assert "<blink" not in page
        assert MARKUP in html.unescape(page)


@pytest.mark.parametrize(("advice", "step"), [("password", "without a password"), (None, "to the administrator")])
def test_a_failed_case_blames_the_upload_only_with_advice(advice, step):
    assert step in case_page(make_case("failed", advice=advice), SETTINGS, None)


def test_a_long_ticket_summary_is_not_shortened():
    ticket = "A line.\n" * 1000
    assert ticket in case_page(make_case("done"), SETTINGS, ticket)


def test_an_incomplete_analysis_states_what_was_left_out():
    page = case_page(make_case("done", exit=4, reason="a.tgz is truncated"), SETTINGS, "")
    assert "<b>The analysis is incomplete.</b> a.tgz is truncated." in page


@pytest.mark.parametrize(
    ("keep_s", "sentence"),
    [(0, "kept until they are deleted"), (86_400, "after 1 day."), (36 * 3600, "after 36 hours."), (90, "90 seconds.")],
)
def test_the_start_page_states_the_limits(keep_s, sentence):
    page = start_page({"cases": [], "total": 0, "query": ""}, PageSettings(600 << 20, keep_s))
    assert sentence in page
    assert "up to 600 MiB" in page


@pytest.mark.parametrize("path", ["//other.example/", "/\\other.example", "/\t/other.example", "https://other.example"])
def test_the_key_is_never_sent_to_another_host(path):
    assert 'action="/"' in key_page(path)
    assert 'action="/cases/abc"' in key_page("/cases/abc")
