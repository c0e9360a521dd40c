"""What "Not the outage on your ticket?" offers."""

import functools
import re

from msgspec.structs import replace
from small_cases import several_outages

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.report.html import report_html
from pveforensics.report.page.outage_lookup import prepare_lookup
from pveforensics.report.story.compose import StoryReport


@functools.cache
def document():
    return make_document(several_outages())


def lookup_with(**changes):
    return prepare_lookup(StoryReport(replace(document(), **changes)))


def outage(subject, day=14):
    start, end = (f"2026-03-{day:02}T02:{minute}:00.000Z" for minute in (10, 15))
    return schema.OutageRow(subject=subject, effect="down", start=start, end=end, duration_s=300)


def offered(lookup):
    return {heading: [choice.subject for choice in choices] for heading, choices in lookup.groups.items()}


def test_guests_without_an_outage_are_offered_in_the_order_of_their_ids():
    backups = [schema.GuestBackup(guest=guest, name="shop") for guest in ("vm:90001", "ct:90002", "vm:9003")]
    lookup = lookup_with(backups=backups, outages=[outage("storage:nas@alpha"), outage("no such kind")])
    assert offered(lookup)["Guests"][-3:] == ["vm:9003", "vm:90001", "ct:90002"]
    assert "node:beta" in offered(lookup)["Nodes"]
    assert {"storage:nas@alpha", "web:beta"} <= set(offered(lookup)["Other subjects"])
    assert list(lookup.periods) == ["storage:nas@alpha"]


def test_a_subject_lists_its_latest_periods_and_counts_the_others():
    periods = lookup_with(outages=[outage("vm:100", day) for day in range(1, 14)]).periods["vm:100"]
    assert [period.at[8:10] for period in periods.latest[:2]] == ["13", "12"]
    assert (len(periods.latest), periods.left_out) == (10, 3)


def test_every_time_in_a_list_has_its_date():
    page = report_html(replace(document(), outages=[outage("vm:100", 12), outage("vm:100", 14)]))
    periods = page.partition('<ul data-subject="vm:100"')[2].partition("</ul>")[0]
    assert re.findall(r"(?:From|Until): (\d+ \w+)", re.sub(r"<[^>]+>", "", periods)) == ["14 Mar"] * 2 + ["12 Mar"] * 2


def test_a_report_on_one_guest_offers_no_other():
    backups = [schema.GuestBackup(guest="vm:200", name="other")]
    lookup = lookup_with(guest_story=schema.GuestStory(guest="vm:100"), backups=backups, outages=[])
    assert offered(lookup)["Guests"] == ["vm:100"]
