"""The fold "Not the outage on your ticket?": the outages of a subject, their pages, and the command."""

import shlex

import pytest
from msgspec.structs import replace
from small_cases import several_outages
from support.shared_cases import recording_case, shared_case

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html
from pveforensics.resources import demo_bundle
from pveforensics.timebase import parse_moment

pytestmark = pytest.mark.browser


def open_lookup(page):
    page.locator("#appendix > summary").press("Enter")
    lookup = page.locator("#outage-lookup")
    lookup.locator("summary").press("Enter")
    return lookup


def options_in_command(lookup):
    words = shlex.split(lookup.locator(".cmd code").inner_text())
    options = words[words.index("--outage") :]
    return dict(zip(options[::2], options[1::2], strict=True))


def test_a_subject_shows_its_outages_and_opens_their_pages(open_report):
    document = make_document(shared_case(demo_bundle()))
    page = open_report(document)
    lookup = open_lookup(page)
    assert lookup.locator("li:visible").count() == 0
    page.keyboard.press("Tab")
    page.keyboard.type("Node gamma")
    rows = [row for row in document.outages if row.subject == "node:gamma"]
    assert lookup.locator("li:visible").count() == len(rows) > 0

    lookup.get_by_role("button", name="Use these times").first.press("Enter")
    options = options_in_command(lookup)
    assert options["--outage"] == "node:gamma"
    assert parse_moment(options["--at"]).iso()[:19] == max(row.start for row in rows)[:19]
    lookup.get_by_role("link", name="Details").first.press("Enter")
    assert "gamma" in page.locator("h1:visible").inner_text()


def test_one_of_400_guests_is_found_on_a_phone_and_typed_text_stays_text(open_report):
    document = make_document(shared_case(demo_bundle()))
    guest_row = next(row for row in document.outages if row.subject.startswith("vm:"))
    stops = (replace(guest_row, subject=f"vm:{1000 + number}", name=f"app{number}") for number in range(400))
    page = open_report(replace(document, outages=[*document.outages, *reversed(list(stops))]), width=390)
    lookup = open_lookup(page)
    page.keyboard.press("Tab")
    page.keyboard.type("APP31")
    assert lookup.get_by_label("What was out").locator("optgroup option").count() == 11
    (period,) = lookup.locator("li:visible").all_inner_texts()
    assert period.startswith("VM 1031 (app31)")

    typed = "<img src=x onerror=window.hit=1> '; reboot $(id)"
    lookup.get_by_label("Until when").fill(typed)
    assert options_in_command(lookup) == {"--outage": "vm:1031", "--at": "TIME", "--ended": typed}
    page.context.grant_permissions(["clipboard-read"])
    lookup.get_by_role("button", name="Copy command: pveforensics analyze").click()
    assert page.evaluate("navigator.clipboard.readText()") == lookup.locator(".cmd code").text_content()
    assert page.evaluate("document.documentElement.scrollWidth") <= 390

    lookup.get_by_label("Find a guest or node").fill("no such guest")
    assert (lookup.locator("li:visible").count(), options_in_command(lookup)["--outage"]) == (0, "GUEST_OR_NODE")
    lookup.get_by_label("Find a guest or node").fill("")
    assert lookup.get_by_label("What was out").locator("option").count() > 400


def test_another_subject_keeps_typed_times_but_not_those_of_a_listed_period(open_report):
    lookup = open_lookup(open_report(make_document(shared_case(demo_bundle()))))
    subject = lookup.get_by_label("What was out")
    subject.select_option("node:gamma")
    lookup.get_by_role("button", name="Use these times").first.press("Enter")
    subject.select_option("web:alpha")
    assert options_in_command(lookup) == {"--outage": "web:alpha"}
    lookup.get_by_label("Since when").fill("02:10")
    subject.select_option("node:gamma")
    assert options_in_command(lookup) == {"--outage": "node:gamma", "--at": "02:10"}


def test_without_script_the_fold_has_only_the_command(open_report):
    lookup = open_lookup(open_report(several_outages(), script=False))
    assert lookup.locator("select:visible, input:visible, li:visible").count() == 0
    assert options_in_command(lookup)["--outage"] == "GUEST_OR_NODE"


def test_a_page_without_an_outage_links_to_the_form_only_as_the_report_of_a_case(contexts):
    html = report_html(make_document(recording_case("healthy-node")))
    with contexts().new_page() as page:
        page.route("**", lambda route: route.fulfill(body=html, content_type="text/html"))
        for path, targets in (("cases/abc/report.html", ["/cases/abc#again"]), ("out/abc", []), ("report.html", [])):
            page.goto(f"http://localhost/{path}")
            assert [link.get_attribute("href") for link in page.locator(".offer a").all()] == targets
