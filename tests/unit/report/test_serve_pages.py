"""The pages of the server, rendered from hand-made API values."""

import html
import re

import pytest

from pveforensics.report.serve_pages import PageSettings, case_page, error_page, key_page, start_page
from pveforensics.serve.case_options import LABELS
from pveforensics.serve.record import OUTPUTS

SETTINGS = PageSettings(max_size_bytes=4 << 30, keep_s=30 * 86_400, field_labels=LABELS)
MARKUP = '</textarea><blink title="x">'
STATES = ("receiving", "waiting", "reading", "done", "failed")


def make_case(state, text="text", **changes):
    page = "https://reports.example.com/cases/abc"
    return {
        "id": "abc",
        "state": state,
        "status": "recovered",
        "outcome": None,
        "alerts": [text],
        "node": None,
        "severity": "high",
        "impact_level": "major",
        "impact_reason": text,
        "advice": None,
        "complete": True,
        "source": None,
        "analysis": 1,
        "files": [{"name": text, "size": 9, "received": 4}],
        "day": "2026-03-14",
        "uploaded": "2026-03-15T01:40:00Z",
        "until": None,
        "page": page,
        **{field: f"{page}/{name}" for field, name in OUTPUTS.items()},
        "link": None,
        **dict.fromkeys(("sentence", "reason", "reading", "cluster", "by", "ticket_number", "guest", "timezone"), text),
        **dict.fromkeys(("logs_since", "logs_until", "outage", "at", "ended", "accept", "notes"), text),
        **changes,
    }


@pytest.mark.parametrize("state", STATES)
def test_markup_in_a_case_stays_text(state):
    case = make_case(state, MARKUP)
    listing = {"cases": [case], "total": 1, "query": MARKUP}
    for page in (case_page(case, SETTINGS, MARKUP, MARKUP, [case]), start_page(listing, SETTINGS), error_page(MARKUP)):
        assert "<blink" not in page
        assert MARKUP in html.unescape(page)


@pytest.mark.parametrize(("advice", "step"), [("password", "without a password"), (None, "to the administrator")])
def test_a_failed_case_blames_the_upload_only_with_advice(advice, step):
    assert step in case_page(make_case("failed", advice=advice), SETTINGS, None)


def test_an_error_page_has_only_the_problem_as_its_heading():
    page = error_page("The time zone is unknown. Use a name such as Europe/Berlin.")
    assert "<h1>The time zone is unknown.</h1>\n<p>Use a name such as Europe/Berlin.</p>" in page


def test_a_long_accept_file_is_sent_again_in_full():
    accept = "- rule: one-corosync-link\n  reason: Known\n" * 500
    assert f">\n{accept}</textarea>" in case_page(make_case("done", accept=accept), SETTINGS, None)


def test_a_long_ticket_summary_is_not_shortened():
    ticket = "A line.\n" * 1000
    assert ticket in case_page(make_case("done"), SETTINGS, ticket)


def test_an_incomplete_analysis_states_what_was_left_out():
    page = case_page(make_case("done", complete=False, reason="a.tgz is truncated"), SETTINGS, "")
    assert "so the status may be wrong.</b> a.tgz is truncated." in page


def pages_of(case):
    return case_page(case, SETTINGS, ""), start_page({"cases": [case], "total": 1, "query": ""}, SETTINGS)


@pytest.mark.parametrize("is_complete", [True, False])
def test_the_status_of_an_incomplete_analysis_is_always_marked(is_complete):
    for page in pages_of(make_case("done", complete=is_complete)):
        assert ('Recovered</b> <b class="state incomplete">Incomplete</b>' in page) != is_complete


def test_the_badge_is_that_of_the_shown_outage_and_hides_no_other():
    outcome = {"status": "recovered", "name": "Running again"}
    for page in pages_of(make_case("done", status="ongoing", outcome=outcome, alerts=["VM 103 is down."])):
        assert re.findall('<b class="state (.*?)">(.*?)</b>', page) == [("recovered", "Running again")]
        assert "VM 103 is down." in page


@pytest.mark.parametrize(("level", "is_shown"), [("unknown", False), ("minor", True), ("none", True)])
def test_only_a_known_impact_is_shown_beside_the_headline(level, is_shown):
    for page in pages_of(make_case("done", impact_level=level, impact_reason="The reason.")):
        assert (f"Impact: {level}." in page, "The reason." in page) == (is_shown, is_shown)


@pytest.mark.parametrize(
    ("at", "shown"),
    [
        ("2027-01-05T07:17:00.000Z", "2027-01-05 07:17 UTC"),
        ("2027-01-05T09:17:02+02:00", "2027-01-05 09:17:02 UTC+02:00"),
        ("2027-01-05 08:17", "2027-01-05 08:17 Europe/Berlin"),
        ("07:17 UTC", "07:17 UTC"),
    ],
)
def test_each_stated_time_is_shown_with_the_one_zone_that_applies(at, shown):
    case = make_case("done", outage="411", at=at, ended="08:20", outage_timezone="Europe/Berlin")
    for page in pages_of(case):
        assert f"outage of 411 since {shown} until 08:20 Europe/Berlin" in page


def test_a_failed_case_keeps_its_options_and_marks_the_wrong_one():
    wrong_file = case_page(make_case("failed", advice="empty", at="22:00"), SETTINGS, None)
    assert 'id="upload-at" name="at" value="22:00"' in wrong_file
    assert 'aria-invalid="true"' not in wrong_file.partition("<script>")[0]
    wrong_subject = case_page(make_case("failed", advice="options", field="outage", reason="No such."), SETTINGS, None)
    assert re.search(r'id="again-outage"[^>]* aria-invalid[^>]*><p class="mistake"[^>]*>No such', wrong_subject)


@pytest.mark.parametrize(
    ("reason", "shown"),
    [
        ("a.tgz: The file is empty.", ">The file is empty.<"),
        ("a.tgz: no file was recognized (a.tgz: empty file). Provide a log file.", ">Empty file.<"),
        ("The analysis exceeded the time limit.", ">The analysis exceeded the time limit.<"),
    ],
)
def test_a_failure_has_one_name_and_one_reason(reason, shown):
    for page in pages_of(make_case("failed", "a.tgz", reason=reason)):
        assert "a.tgz could not be analyzed." in page
        assert shown in page


@pytest.mark.parametrize(
    ("keep_s", "sentence"),
    [(0, "kept until they are deleted"), (86_400, "after 1 day."), (36 * 3600, "after 36 hours."), (90, "90 seconds.")],
)
def test_the_start_page_states_the_limits(keep_s, sentence):
    page = start_page({"cases": [], "total": 0, "query": ""}, PageSettings(600 << 20, keep_s, LABELS))
    assert sentence in page
    assert "up to 600 MiB" in page


@pytest.mark.parametrize("path", ["//other.example/", "/\\other.example", "/\t/other.example", "https://other.example"])
def test_the_key_is_never_sent_to_another_host(path):
    assert 'action="/"' in key_page(path)
    assert 'action="/cases/abc"' in key_page("/cases/abc")


def test_markup_in_the_query_of_the_sign_in_page_stays_text():
    page = key_page("/", [(MARKUP, MARKUP)])
    assert ("<blink" in page, html.unescape(page).count(MARKUP)) == (False, 2)
